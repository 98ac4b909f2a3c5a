/**
 * Failure detection on the ring of Ann's cart, at one moment. It is a view of the observer's
 * answers, which the narrator and the drawing both read. Nodes are given by their names.
 */

import type { GossipRules, Means, NodeOpinion } from '../engine/types';

/** What has ended a suspicion. */
export interface Trust {
  at_ms: number;
  means: Means;
  /** The sender of the message. */
  from: string;
}

/** What one running node thinks of a followed node. */
export interface Opinion {
  node: string;
  /** How long ago it last had news of that node. Absent if it has none, or has not reported it. */
  age_ms?: number;
  suspicion?: { at_ms: number; isTimeout: boolean };
  trust?: Trust;
  /** Set if a real node has not reported its opinion, or the cause of that is not reported yet. */
  isPending?: boolean;
}

/** A node that is down, or has just returned. */
export interface Followed {
  name: string;
  isDown: boolean;
  /** The time up to which the record is complete. */
  recorded_ms: number;
  opinions: Opinion[];
  /** The nodes that have delivered a hinted replica of the cart to it since its return. */
  deliveredBy: string[];
}

export interface Ends {
  from: string;
  to: string;
}

/** One node has begun a gossip exchange with another. */
export interface Exchange extends Ends {
  age_ms: number;
}

export interface Detection {
  /** In the order of `byInterest`. */
  followed: Followed[];
  /** The one whose age is shown, while some node has yet to suspect it. */
  silent?: Followed;
  /** At this age a node suspects another. Absent if the ring has another kind of detector. */
  limit_ms?: number;
  exchanges: Exchange[];
  /** The calls of the latest write that have timed out, because their receivers were not suspected. */
  timeouts?: Ends[];
  /** A trust from this time on is new enough to be drawn. */
  recent_ms: number;
}

/** A mark has room for this many names. */
export const FOLLOWED_MAX = 3;
/** An exchange stays in the picture for one round of gossip. */
export const EXCHANGE_MS = 1_000;

export interface Outage {
  name: string;
  from_ms: number;
  /** Absent while the node is down. */
  to_ms?: number;
}

/** Returns the outages to follow: nodes that are down first, then the replica that failed first. */
export function byInterest<O extends Outage>(
  outages: readonly O[],
  replicas: readonly string[],
): O[] {
  const isOver = ({ to_ms }: O): number => Number(to_ms !== undefined);
  const isBystander = ({ name }: O): number => Number(!replicas.includes(name));
  const compare = (one: O, other: O): number =>
    isOver(one) - isOver(other) ||
    isBystander(one) - isBystander(other) ||
    (isBystander(one) ? other.from_ms - one.from_ms : one.from_ms - other.from_ms);
  return [...outages].sort(compare).slice(0, FOLLOWED_MAX);
}

export const limitOf = (rules: GossipRules | undefined): number | undefined =>
  rules?.judges_age && !rules.is_adaptive ? rules.suspect_after_ms : undefined;

/** Names the nodes in the observer's answers about one outage. */
export function followedOf(
  { name, to_ms }: Outage,
  answers: readonly NodeOpinion[],
  nameOf: (node: number) => string,
): Followed {
  const opinions = answers.map(({ node, age_ms, suspicion, trust, is_reported }) => ({
    node: nameOf(node),
    age_ms: age_ms ?? undefined,
    suspicion: suspicion
      ? { at_ms: suspicion.at_ms, isTimeout: suspicion.by === 'timeout' }
      : undefined,
    trust: trust
      ? {
          at_ms: trust.at_ms,
          means: trust.means ?? 'unrecorded',
          from: nameOf(trust.from ?? trust.about),
        }
      : undefined,
    isPending: !is_reported,
  }));
  const deliveredBy = answers.flatMap((it) => (it.delivered_ms === null ? [] : nameOf(it.node)));
  const recorded_ms = Math.min(...answers.map(({ at_ms }) => at_ms));
  return { name, isDown: to_ms === undefined, recorded_ms, opinions, deliveredBy };
}

export const suspectersOf = ({ opinions }: Followed): string[] =>
  opinions.flatMap(({ node, suspicion }) => (suspicion ? node : []));

export const isSuspectedByAll = ({ opinions }: Followed): boolean =>
  opinions.length > 0 && opinions.every(({ suspicion }) => suspicion);

export function opinionIn(detection: Detection, node: string, about: string): Opinion | undefined {
  const followed = detection.followed.find(({ name }) => name === about);
  return followed?.opinions.find((opinion) => opinion.node === node);
}
