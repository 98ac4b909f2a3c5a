/** Selects the latest join, leave, failure or recovery, and says which nodes know of it. */

import type { Sim } from '../../pkg/dynamo_playground.js';
import { isCrash } from './actions';
import type { LearnedBy, NewsKind, Ring, RunAction, WorldState } from './types';

export interface Informed {
  node: number;
  /** Absent if unknown, as for a node that never suspected the recovered one. */
  by?: LearnedBy;
  /** The peer that told it. Only gossip has one. */
  from?: number;
  at_ms?: number;
}

export interface News {
  kind: NewsKind;
  about: number;
  /** When the last node learned it, or else when it happened. */
  updated_ms: number;
  /** For a join or leave: the time from the first node that learned it to the latest. */
  spread_ms: number;
  informed: Informed[];
  /** The other running nodes. */
  uninformed: number[];
}

interface Subject {
  kind: News['kind'];
  name: string;
  at_ms: number;
}

interface World {
  ring: Ring;
  actions: readonly RunAction[];
  state: WorldState;
  now: number;
  /** The selected node. Its join or removal is preferred until other news has come after its spread. */
  selected?: number;
}

/** A ring of 250, and a few nodes that join it. */
const NODES_MAX = 256;
const AGE_MAX_MS = 60_000;

/** Returns the latest change of membership, and the failures and recoveries. */
function subjectsOf({ ring, actions, now }: World): Subject[] {
  const subjects = (ring.changes ?? []).slice(0, 1).map(({ change, node, at_ms }): Subject => {
    return { kind: change === 'joined' ? 'join' : 'leave', name: node, at_ms };
  });
  for (const {
    fault,
    nodes: [name],
    from_ms,
    to_ms = Infinity,
  } of actions.filter(isCrash)) {
    if (!fault || !name) continue;
    if (to_ms <= now) subjects.push({ kind: 'recovery', name, at_ms: to_ms });
    else subjects.push({ kind: 'failure', name, at_ms: from_ms });
  }
  return subjects.sort((a, b) => a.at_ms - b.at_ms);
}

export function latestNews(sim: Sim, world: World): News | null {
  const { nodes } = world.ring;
  const subjects = nodes.length <= NODES_MAX ? subjectsOf(world) : [];
  const selected = nodes[world.selected ?? -1]?.name;
  const own = subjects.find(
    ({ kind, name }) => name === selected && (kind === 'join' || kind === 'leave'),
  );
  const latest = newsOf(sim, world, subjects.at(-1));
  const news = own === subjects.at(-1) ? null : newsOf(sim, world, own);
  if (!news?.informed.length) return latest;
  return news.uninformed.length > 0 || news.updated_ms > (latest?.updated_ms ?? 0) ? news : latest;
}

function newsOf(sim: Sim, world: World, subject?: Subject): News | null {
  const { nodes } = world.ring;
  if (!subject || world.now - subject.at_ms > AGE_MAX_MS) return null;
  const { kind, name } = subject;
  const about = nodes.findIndex((node) => node.name === name);
  const isChange = kind === 'join' || kind === 'leave';
  // The ring dates a change by a node's clock, which may be skewed. A founder has no such action.
  const since = isChange
    ? world.actions.findLast((it) => it.kind === kind && it.nodes[0] === name)?.from_ms
    : subject.at_ms;
  if (about < 0 || since === undefined) return null;
  const learnings = sim.learnings(about).filter((it) => it.kind === kind && it.at_ms >= since);
  const learned = new Map(learnings.map((it) => [it.node, it]));
  const suspecting = new Set(isChange ? [] : sim.node(about).suspected_by);
  // If nobody noticed a failure, its end is no news.
  if (kind !== 'failure' && suspecting.size + learned.size === 0) return null;
  const audience = nodes.filter(
    ({ name, index }) => index !== about && world.state.nodes[name]?.state === 'up',
  );
  const knows = ({ name, index }: Ring['nodes'][number]) =>
    isChange ? learned.has(index) : suspecting.has(name) === (kind === 'failure');
  const times = learnings.map(({ at_ms }) => at_ms);
  return {
    kind,
    about,
    updated_ms: Math.max(subject.at_ms, ...times),
    spread_ms: isChange ? Math.max(...times) - Math.min(...times) : 0,
    informed: audience.filter(knows).map(({ index }) => learned.get(index) ?? { node: index }),
    uninformed: audience.filter((node) => !knows(node)).map(({ index }) => index),
  };
}
