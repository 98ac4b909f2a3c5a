/** Says who knows of a join or a removal, and how the others have noticed a fault. */

import { hasFaultAt } from '../engine/actions';
import { hasLeft } from '../engine/members';
import type { Belief, MembershipChange } from '../state/outlook/outlook';
import type { Claim } from './claims';
import { unique } from './copies';
import type { Facts } from './facts';
import { absentOf, areSeparated, hasLostDiskSince, isReachable } from './reach';
import type { Forms } from './sentences';
import type { Reason } from './words-ring';

const nameOf = ({ snap }: Facts, index: number): string => snap.ring.nodes[index]?.name ?? '';

/** Returns the running nodes other than one. */
const audienceOf = ({ snap }: Facts, node: string): string[] =>
  Object.entries(snap.state.nodes).flatMap(([name, { state }]) =>
    state === 'up' && name !== node ? name : [],
  );

export const uninformedOf = (facts: Facts, { node, informed }: MembershipChange): string[] =>
  audienceOf(facts, node).filter((name) => !informed.includes(name));

/** Returns who knows, and then how the news has spread or what it waits for. */
export function newsOf(facts: Facts, change: MembershipChange): [Claim, Claim] {
  const { kind, node, at_ms, learnings } = change;
  const all = audienceOf(facts, node).length;
  const uninformed = uninformedOf(facts, change);
  const known: Claim = { is: 'news', kind, node, count: all - uninformed.length, all };
  if (uninformed.length > 0) return [known, obstacleOf(facts, change, uninformed)];
  const ofOthers = learnings.filter((one) => nameOf(facts, one.node) !== node);
  const took_ms = Math.max(at_ms, ...ofOthers.map((one) => one.at_ms)) - at_ms;
  const origin = learnings.find(({ by }) => by === 'command')?.node ?? -1;
  const count = new Set(learnings.flatMap((one) => (one.from === origin ? one.node : []))).size;
  const relay = { node: nameOf(facts, origin), count };
  const isRelayed = count > 0 && !isReachable(facts, relay.node);
  return [known, { is: 'last-heard', kind, took_ms, ...(isRelayed && { relay }) }];
}

function obstacleOf(facts: Facts, change: MembershipChange, uninformed: string[]): Claim {
  const knowing = change.informed;
  const isCutOff = (name: string): boolean =>
    knowing.every((one) => areSeparated(facts, one, name));
  if (knowing.length > 0)
    return { is: uninformed.every(isCutOff) ? 'news-cut-off' : 'news-spreading' };
  if (change.learnings.length === 0) return { is: 'news-unsent' };
  const keepers = change.learnings.flatMap(({ node, at_ms }) => {
    const name = nameOf(facts, node);
    return isReachable(facts, name) || hasLostDiskSince(facts, name, at_ms) ? [] : name;
  });
  if (keepers.length === 0) return { is: 'news-lost' };
  const absent = absentOf(facts, unique(keepers));
  return { is: 'blocked', work: 'news', absent, isTold: absent.nodes.join() === facts.node };
}

const REASONS: Reason[] = ['old_heartbeat', 'timeout'];

/** Says how the others have noticed a node's fault, or its end, since a time. A brief sentence has no figure. */
export function noticeOf(
  facts: Facts,
  node: string,
  noticed: readonly Belief[],
  from_ms: number,
  isBrief: boolean,
): Forms {
  const audience = audienceOf(facts, node);
  const own = noticed.filter((one) => audience.includes(nameOf(facts, one.node)));
  const hasFault = hasFaultAt(facts.snap.actions, node, Number(facts.snap.state.now_ms));
  const count = own.length;
  if (count === 0)
    return hasFault && !hasLeft(facts.snap.ring, node)
      ? { is: 'noticed', node, isSuspected: false }
      : undefined;
  const isRecovery = own[0]?.kind === 'recovery';
  if (isBrief) return isRecovery ? undefined : { is: 'noticed', node, isSuspected: true };
  const after_ms = Math.max(from_ms, ...own.map(({ at_ms }) => at_ms)) - from_ms;
  if (isRecovery) return { is: 'trusted', node, count, after_ms };
  const reasons = REASONS.filter((reason) => own.some(({ by }) => by === reason));
  const claim: Claim = { is: 'suspected', node, count, all: audience.length, after_ms, reasons };
  return [claim, { ...claim, reasons: [] }];
}
