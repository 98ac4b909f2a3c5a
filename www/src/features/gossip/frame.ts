/** One still picture of a spread. The drawing, the counts and the sentence are all made from it. */

import type { GossipEvent, GossipRules, Means } from '../../engine/types';
import type { Knowledge } from '../../state/gossip-knowledge';
import type { Absence, Faults, GossipNode } from '../../state/shop/gossip';
import type { Spread, SpreadKind } from './spread';

export interface NodeFrame extends GossipNode {
  absence?: Absence;
  /** The newest heartbeat that it has of the followed node, and how long it has had that. */
  number?: number;
  age_ms: number;
  /** Whether that number belongs to an earlier incarnation, so that a lower one supersedes it. */
  isBeforeRestart: boolean;
  hasHeard: boolean;
  isUnreachable: boolean;
  suspicion?: { isTimeout: boolean; at_ms: number };
}

export interface Hearing {
  node: number;
  at_ms: number;
  means: Means;
  number: number;
  from?: number;
  caller?: number;
  /** Whether this frame is the first to show it. */
  isFresh: boolean;
}

export interface Frame {
  kind: SpreadKind;
  /** `waiting` precedes the first news, and `ended` is the time limit of a simulated run. */
  phase: 'waiting' | 'opening' | 'spreading' | 'settled' | 'ended';
  isReplay: boolean;
  from_ms: number;
  at_ms: number;
  /** Suspicions that have begun after this time are new in this frame. */
  newSince_ms: number;
  subject: NodeFrame;
  nodes: NodeFrame[];
  /** The other nodes that run and report. Only they are counted. */
  audience: NodeFrame[];
  hearings: Hearing[];
  /** The followed heartbeat. */
  number?: number;
  faults: Faults;
  faultsBefore?: Faults;
  rules?: GossipRules;
}

export interface Scene
  extends Pick<Frame, 'phase' | 'isReplay' | 'at_ms' | 'newSince_ms' | 'rules'> {
  subject: GossipNode;
  members: readonly GossipNode[];
  knowledge: Knowledge;
  spread: Spread;
  fresh: readonly GossipEvent[];
}

export function frameOf({ subject, members, knowledge, spread, fresh, ...rest }: Scene): Frame {
  const [{ faults }, { kind, from_ms, faultsBefore }] = [knowledge, spread];
  const unreachable = knowledge.unreachable(members.map(({ id }) => id));
  const nodeOf = (node: GossipNode): NodeFrame => {
    const absence = faults.down[node.id];
    const heard = absence ? undefined : knowledge.heartbeats.get(node.id);
    // A suspicion would take the place of the number that is being followed. They are shown next.
    const isShown = !absence && kind !== 'last-heartbeat';
    const suspicion = isShown ? knowledge.suspicions.get(node.id) : undefined;
    return {
      ...node,
      absence,
      number: heard?.heartbeat.incarnation ? heard.heartbeat.number : undefined,
      age_ms: heard ? Math.max(0, rest.at_ms - heard.at_ms) : 0,
      isBeforeRestart: heard !== undefined && knowledge.isBeforeRestart(heard.heartbeat),
      hasHeard: !absence && spread.heard.has(node.id),
      isUnreachable: unreachable.has(node.id),
      suspicion: suspicion && { isTimeout: suspicion.by === 'timeout', at_ms: suspicion.at_ms },
    };
  };
  const hearings = [...spread.heard.values()].map((event): Hearing => {
    const { node, at_ms, from, call, heartbeat, means = 'unrecorded' } = event;
    const isFresh = fresh.includes(event);
    return { node, at_ms, from, means, isFresh, caller: call?.caller, number: heartbeat.number };
  });
  // A node that is leaving still gossips.
  const involved = new Set([subject.id, ...hearings.flatMap(({ node, from }) => [node, from])]);
  const nodes = members.filter(({ id, hasLeft }) => !hasLeft || involved.has(id)).map(nodeOf);
  return {
    ...{ ...rest, kind, from_ms, faults, faultsBefore, nodes, hearings },
    subject: nodeOf(subject),
    audience: nodes.filter((it) => it.id !== subject.id && !it.absence && !it.hasLeft),
    number: spread.heartbeat?.number,
  };
}

export const isAboutMembers = ({ kind }: Pick<Frame, 'kind'>): boolean =>
  kind === 'join' || kind === 'leave';

/** Whether the frame counts suspicions, because the followed node sends no heartbeat. */
export const isAboutSilence = ({ kind, subject }: Frame): boolean =>
  kind === 'fault' && subject.absence !== undefined;

export const suspecting = ({ audience }: Frame): NodeFrame[] =>
  audience.filter((it) => it.suspicion);

/** Returns the hearings of the nodes that are counted. */
export function counted({ audience, hearings }: Frame): Hearing[] {
  const ids = new Set(audience.map(({ id }) => id));
  return hearings.filter(({ node }) => ids.has(node));
}

/** Whether every node has learned what it can learn. */
export function isComplete(frame: Frame): boolean {
  return frame.audience.every(({ hasHeard, isUnreachable, suspicion }) => {
    if (isAboutMembers(frame)) return hasHeard;
    if (frame.kind !== 'fault') return hasHeard || isUnreachable;
    return isUnreachable || isAboutSilence(frame) ? suspicion : hasHeard && !suspicion;
  });
}
