/**
 * Records failure detection in the first minute. A copy of the run goes ahead, so the record also
 * tells when every node will suspect the one that was killed, and when each will trust it again.
 */

import { ROUNDING_MS } from '../engine/actions';
import { hasLeft } from '../engine/members';
import type { Snapshot } from '../engine/protocol';
import type { GossipRules, GossipTrace, NodeOpinion } from '../engine/types';
import { CART } from '../state/content/scenarios';
import {
  byInterest,
  type Detection,
  EXCHANGE_MS,
  type Followed,
  followedOf,
  isSuspectedByAll,
  limitOf,
  type Outage,
  outagesOf,
} from '../state/detection';
import { isInFlight } from '../state/in-flight';
import { AHEAD_MS, type Engine } from '../state/outlook/outlook';
import type { RunView } from '../state/run-store';
import { Cart } from './cart';

/** The record reaches back this far from a node's return, or else from the present. */
const BEHIND_MS = 30_000;
/** A command takes effect this long after the moment at which it is issued. */
const COMMAND_MS = 0.1;
/** The news of a return is drawn for this long, which plays slowly. */
const ARRIVAL_MS = 10;

interface Track extends Outage {
  /** Each change of an opinion, in the order of time. */
  opinions: NodeOpinion[];
  rules?: GossipRules;
}

/** The time from a kill until every running node suspects its victim. */
export interface Passage {
  node: string;
  hasLostDisk: boolean;
  from_ms: number;
  to_ms: number;
}

/** The record drops the suspicions of a node once that has been removed. */
const outagesIn = ({ actions, now, ring }: Snapshot): Outage[] =>
  outagesOf(actions, now).filter(
    ({ name, to_ms = now }) => now - to_ms < AHEAD_MS && !hasLeft(ring, name),
  );

/**
 * Returns the latest move, if that was the kill of one node between two requests, which a passage
 * follows. The kill of a second replica has none, so that the next write meets a timeout.
 */
export function passageKill(run: RunView, cart: Cart): Outage | undefined {
  const { actions, ops, ring } = cart.snap;
  const [kill] = byInterest(outagesIn(cart.snap), cart.replicas);
  if (!kill || kill.to_ms !== undefined || run.settings.failure_detection === 'local')
    return undefined;
  const moves = [...actions.map((it) => it.from_ms), ...ops.map((it) => it.started_ms)];
  const isLatest = moves.filter((at_ms) => at_ms >= kill.from_ms).length === 1;
  const isOnlyFault =
    cart.replicas.every((replica) => replica === kill.name || cart.isUp(replica)) &&
    cart.nodes('paused').length === 0 &&
    !ring.cuts?.length;
  return isLatest && isOnlyFault && !hitsRequest(kill, cart) ? kill : undefined;
}

const opinionAt = ({ opinions }: Track, node: number, at_ms: number): NodeOpinion | undefined =>
  opinions.findLast((it) => it.node === node && it.at_ms <= at_ms + ROUNDING_MS);

export class CartGossip {
  private constructor(
    private readonly run: RunView,
    private readonly tracks: readonly Track[],
    /** The end of the record. */
    private readonly to_ms: number,
  ) {}

  static async record(run: RunView, session: Engine): Promise<CartGossip> {
    const { snap, frame } = run;
    const now = frame.now;
    const to_ms = Math.min(frame.until, now + AHEAD_MS);
    const outages = snap ? byInterest(outagesIn(snap), new Cart(run, snap).replicas) : [];
    const tracks: Track[] = [];
    for (const outage of outages) {
      const from_ms = Math.max(outage.from_ms, (outage.to_ms ?? now) - BEHIND_MS);
      const start = ['traceGossip', run.nodeIndex(outage.name), from_ms, CART] as const;
      let progress = await session.ask('replay', { slot: 'outlook', start: [...start], to_ms });
      while (progress.result === undefined)
        progress = await session.ask('replay', { slot: 'outlook', to_ms });
      const trace = progress.result as GossipTrace | null;
      if (trace) tracks.push({ ...outage, opinions: trace.opinions, rules: trace.rules });
    }
    return new CartGossip(run, tracks, to_ms);
  }

  /** Returns what the nodes know at the time of the cart's snapshot. */
  at(cart: Cart): Detection {
    const { now } = cart.snap;
    const tracks = now <= this.to_ms ? this.tracks : [];
    const followed = tracks.map((track) => this.#followed(track, cart));
    const [first] = followed;
    const limit_ms = limitOf(tracks[0]?.rules);
    const [track] = tracks;
    const isAgeing = track && first?.isDown && limit_ms && hasTimePassed(track, now);
    const isSilent = isAgeing && !isSuspectedByAll(first) && !hitsRequest(track, cart);
    const exchanges = this.run.marks
      .filter(({ kind, at_ms }) => kind === 'gossip' && now - at_ms < EXCHANGE_MS)
      .map(({ node = -1, peer = -1, at_ms }) => ({
        from: this.run.nodeName(node),
        to: this.run.nodeName(peer),
        age_ms: now - at_ms,
      }));
    const silent = isSilent ? first : undefined;
    return { followed, silent, limit_ms, exchanges, recent_ms: now - ARRIVAL_MS + ROUNDING_MS };
  }

  /** Returns the passage that follows the latest move, if it has one, and that ends within the record. */
  passage(cart: Cart): Passage | undefined {
    const kill = passageKill(this.run, cart);
    const [track] = this.tracks;
    if (!kill || track?.name !== kill.name || !limitOf(track.rules)) return undefined;
    const { name, hasLostDisk, from_ms } = kill;
    const running = cart.nodes('up').map((node) => this.run.nodeIndex(node));
    const last = track.opinions.find(
      ({ at_ms, suspicion }) =>
        suspicion &&
        running.length > 0 &&
        running.every((node) => opinionAt(track, node, at_ms)?.suspicion),
    );
    return last && { node: name, hasLostDisk, from_ms, to_ms: last.at_ms + COMMAND_MS };
  }

  /** Returns the spans in which the news of a return is drawn arriving, once at each node. */
  get arrivals(): [number, number][] {
    return this.tracks.flatMap(({ opinions, to_ms = Infinity }) => {
      const trusts = opinions.flatMap(({ trust }) => (trust && trust.at_ms >= to_ms ? trust : []));
      return trusts
        .filter((one) => one === trusts.find(({ node }) => node === one.node))
        .map(({ at_ms }): [number, number] => [at_ms, at_ms + ARRIVAL_MS]);
    });
  }

  #followed(track: Track, cart: Cart): Followed {
    const { run } = this;
    const { now } = cart.snap;
    const { name, to_ms = Infinity } = track;
    const others = cart.nodes('up').filter((node) => node !== name);
    const answers = others
      .flatMap((node) => opinionAt(track, run.nodeIndex(node), now) ?? [])
      .map(({ at_ms, age_ms, delivered_ms, ...rest }) => ({
        ...rest,
        at_ms: now,
        age_ms: age_ms === null ? null : Math.max(0, age_ms + now - at_ms),
        // A handoff just before the failure may be acknowledged after it.
        delivered_ms: delivered_ms !== null && delivered_ms >= to_ms ? delivered_ms : null,
      }));
    return {
      ...followedOf(track, answers, (node) => run.nodeName(node)),
      isDown: !cart.isUp(name),
    };
  }
}

export const hasTimePassed = ({ from_ms }: Pick<Outage, 'from_ms'>, now: number): boolean =>
  now > from_ms + COMMAND_MS;

const hitsRequest = ({ from_ms }: Outage, cart: Cart): boolean =>
  cart.snap.ops.some((op) => op.started_ms < from_ms && isInFlight(op, from_ms, cart.run.settings));
