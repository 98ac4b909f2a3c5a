/** Turns the nodes' reports into the snapshot and the frame from which the ring is drawn. */

import { keyHash } from '../../../pkg/dynamo_peer.js';
import { FrameHead, FrameLost, FrameMessage, FrameNode } from '../../../pkg/frame.js';
import { HEADER, LAYOUT, STRIDE } from '../../engine/frame';
import type { News } from '../../engine/news';
import type { Handoff, NodeState, ShownKey, Snapshot, Spot } from '../../engine/protocol';
import { rangesOf } from '../../engine/ranges';
import type {
  Holder,
  KeyCopies,
  KeyReport,
  KeyView,
  OpView,
  RequestFate,
  Ring,
  RunAction,
  Version,
} from '../../engine/types';
import { UNNAMED_CLIENT } from '../../state/clients';
import { isCartKey } from './carts';
import { type FormerMember, HOSTS, type Member, partitionOf } from './members';
import { FLIGHT_MS, type Flight, type Replay, type ShownRequest } from './replay';

export interface KeySources {
  key: string;
  /** Where the newest view places the key, once a node has reported that. */
  placement: KeyReport | undefined;
  copies: KeyCopies;
}

export interface Sources extends KeySources {
  /** The newest view that a node has reported. */
  ring: Ring;
  members: readonly Member[];
  formerMembers: readonly FormerMember[];
  fateOf(exchange: string): RequestFate;
  replay: Pick<Replay, 'requests' | 'handoff' | 'news'>;
  /** The name of every node that has been a member, by its id. */
  names: ReadonlyMap<number, string>;
  /** The number of each member's colour. */
  tints: number[];
  zones: string[];
  actions: readonly RunAction[];
  /** When a node was last killed or restarted, or the network was partitioned or healed. */
  faultAt: number;
  /** The shop colours nodes by their zones, and its cards say where they run. */
  isShop: boolean;
  hasShoppers: boolean;
  /** Hides text that somebody typed. */
  mask(text: string): string;
}

const STATE_CODES = { up: 0, killed: 1, unknown: 4 };
/** A request whose response has not been reported for this long is no longer drawn. */
const PENDING_MS = 6_000;
/** How much of its way a lost message travels. */
const LOST_AT = 0.8;

export class Picture {
  readonly #sources: Sources;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  snapshot(): Snapshot {
    const { members, replay, key, copies, faultAt, mask, isShop, tints, zones } = this.#sources;
    const { formerMembers } = this.#sources;
    const ring = this.#ring();
    const view = this.keyView(ring, this.#sources);
    const news = this.#news();
    const [requestAt, handoffAt] = [replay.requests[0]?.shownAt ?? 0, replay.handoff?.shownAt ?? 0];
    return {
      ring,
      news,
      key: view,
      actions: [...this.#sources.actions],
      ops: replay.requests.filter(isDrawn).map((request) => this.#op(request)),
      // The picture's time stands still between activities, so that the last one stays in view.
      now: Math.max(faultAt, news?.updated_ms ?? 0, requestAt, handoffAt),
      state: { nodes: this.#nodes(view) },
      spots: view ? { [mask(key)]: spotOf(view) } : {},
      tints,
      zones,
      fault_ms: faultAt,
      places: members.map(({ host }) => (host && !isShop ? HOSTS[host].word : '')),
      // A killed node may have stored a write after its last report.
      unreported: [...members.filter(mayStoreMore), ...formerMembers].map(({ name }) => name),
      leavers: formerMembers.flatMap(({ name, isTransferring }) => (isTransferring ? name : [])),
      dots: copies.dots,
      handoff: this.#handoff() ?? null,
    };
  }

  /** Returns the frame in the layout of the engine's own; see `FrameView`. */
  frame(flights: readonly Flight[], now: number): Float64Array {
    const { members } = this.#sources;
    const begun = flights.filter(
      ({ from, to, sentAt }) => sentAt <= now && this.#index(from) >= 0 && this.#index(to) >= 0,
    );
    const [lost, flying] = [true, false].map((is) => begun.filter(({ isLost }) => isLost === is));
    const rows = [
      ...members.map(nodeRow),
      ...(flying ?? []).map((flight) => this.#messageRow(flight)),
      ...(lost ?? []).map((flight) => this.#lostRow(flight)),
    ];
    const frame = new Float64Array(HEADER + STRIDE * rows.length);
    Object.assign(frame, {
      [FrameHead.Layout]: LAYOUT,
      [FrameHead.Now]: now,
      [FrameHead.Handled]: begun.at(-1)?.id ?? 0,
      [FrameHead.Nodes]: members.length,
      [FrameHead.Messages]: flying?.length,
      [FrameHead.InFlight]: flying?.length,
      [FrameHead.Lost]: lost?.length,
    });
    for (const [i, row] of rows.entries()) Object.assign(frame.subarray(HEADER + STRIDE * i), row);
    return frame;
  }

  #messageRow({ id, from, to, kind, hintFor, sentAt }: Flight): Record<number, number> {
    return {
      [FrameMessage.Id]: id,
      [FrameMessage.From]: this.#index(from),
      [FrameMessage.To]: this.#index(to),
      [FrameMessage.Kind]: kind,
      [FrameMessage.Sent]: sentAt,
      [FrameMessage.Arrives]: sentAt + FLIGHT_MS,
      [FrameMessage.Letter]: this.#index(hintFor ?? to),
      [FrameMessage.Op]: -1,
    };
  }

  #lostRow({ id, from, to, kind, sentAt, lostAt }: Flight): Record<number, number> {
    return {
      [FrameLost.Id]: id,
      [FrameLost.From]: this.#index(from),
      [FrameLost.To]: this.#index(to),
      [FrameLost.Kind]: kind,
      [FrameLost.Sent]: sentAt,
      [FrameLost.Died]: lostAt ?? sentAt + FLIGHT_MS / 2,
      [FrameLost.Fraction]: lostAt === undefined ? LOST_AT : (lostAt - sentAt) / FLIGHT_MS,
    };
  }

  #index(id: number): number {
    return this.#sources.members.findIndex((member) => member.id === id);
  }

  #indices(ids: readonly number[]): number[] {
    return ids.map((id) => this.#index(id)).filter((index) => index >= 0);
  }

  #name(id: number): string {
    return this.#sources.names.get(id) ?? 'another node';
  }

  #ring(): Ring {
    const { ring, members, isShop } = this.#sources;
    const ranges = rangesOf(ring);
    const [from = [], to = []] = partitionOf(members)?.sides.map((ids) => this.#indices(ids)) ?? [];
    return {
      ...ring,
      nodes: members.map(({ name, id, zone }, index) => ({
        name,
        id,
        index,
        zone: isShop ? zone : '',
        weight: 1,
      })),
      partitions: ranges.length,
      ends: ranges.map(({ end }) => end),
      owners: ranges.map(({ owner }) =>
        owner === null ? null : this.#index(ring.nodes[owner]?.id ?? -1),
      ),
      cuts: from.length > 0 && to.length > 0 ? [{ from, to, one_way: false }] : [],
    };
  }

  /** Describes any key on `ring`, which is that of this picture's snapshot. */
  keyView(ring: Ring, { key, placement, copies }: KeySources): ShownKey | null {
    const { mask } = this.#sources;
    if (!placement) return null;
    const { angle } = placement;
    const partition = Math.max(0, ring.ends?.findIndex((end) => end >= angle) ?? 0);
    const clockwise = ring.owners.map((_, i) => (partition + i) % ring.partitions);
    const walk = placement.replicas.flatMap((id, i) => {
      const node = this.#index(id);
      const range = clockwise.find((at) => ring.owners[at] === node) ?? partition;
      return node < 0 ? [] : { node, place: i + 1, partition: range };
    });
    const holders = copies.copies.flatMap(({ node: id, hint_for, versions }): Holder[] => {
      const hint = hint_for !== null && { hint_for: this.#index(hint_for) };
      const holder = { ...hint, versions: this.masked(versions) };
      const kind = hint ? 'hint' : 'replica';
      return this.#indices([id]).map((node) => ({
        ...holder,
        node,
        kind,
        state: this.#stateOf(node),
      }));
    });
    const alive = this.masked(copies.newest);
    const position = keyHash(key);
    const unreported = this.#indices(copies.unreported);
    const stored = { alive, holders, superseded: [], unreported };
    return { key: mask(key), position, angle, partition, walk, ...stored };
  }

  /** Hides what a class's participants have typed, as the presenter has chosen. */
  masked(versions: readonly Version[]): Version[] {
    return versions.map((it) =>
      typeof it.value === 'string' ? { ...it, value: this.#sources.mask(it.value) } : it,
    );
  }

  #op(request: ShownRequest): OpView {
    const { exchange, client, op, key, value, need, outcome, shownAt, coordinator } = request;
    const { mask, hasShoppers, fateOf } = this.#sources;
    const { made, is_stale } = fateOf(exchange);
    const latency_ms = request.isHeld ? undefined : request.latencyMs;
    const answers = request.acknowledgements.map(({ node, standsInFor }) => ({
      node: this.#name(node),
      at_ms: shownAt,
      ...(standsInFor !== null && { stands_in_for: this.#name(standsInFor) }),
    }));
    const unnamed = hasShoppers && isCartKey(key) ? 'A shopper' : UNNAMED_CLIENT;
    return {
      id: exchange,
      kind: op,
      key: mask(key),
      need,
      outcome,
      answers,
      client: client === undefined ? unnamed : mask(client),
      via: this.#name(request.via),
      coordinator: coordinator === undefined ? undefined : this.#name(coordinator),
      value: value === null ? undefined : typeof value === 'string' ? mask(value) : '(binary)',
      // It ends when it was shown, which is later than the activities that were shown before it.
      started_ms: shownAt - (latency_ms ?? 0),
      latency_ms,
      error: request.error ?? undefined,
      got: answers.length,
      versions: this.masked(request.versions),
      made: made ?? undefined,
      stale: (is_stale && outcome === 'ok') || undefined,
    };
  }

  #handoff(): Handoff | undefined {
    const { replay, mask } = this.#sources;
    if (!replay.handoff) return undefined;
    const { from, to, key, shownAt } = replay.handoff;
    const [node, peer] = this.#indices([from, to]);
    return peer === undefined ? undefined : { node, peer, key: mask(key), at_ms: shownAt };
  }

  #news(): News | null {
    const { members, replay } = this.#sources;
    const { news } = replay;
    const about = news ? this.#index(news.about) : -1;
    // A node that has left is no longer on the ring, so there is nothing to point at.
    if (!news || about < 0) return null;
    const knows = ({ observed }: Member): boolean => {
      const isListed = observed?.view?.ring.nodes.some((one) => one.id === news.about);
      const isSuspected = observed?.report?.node?.suspects.includes(news.about);
      const knowledge = {
        join: isListed,
        leave: !isListed,
        failure: isSuspected,
        recovery: !isSuspected,
      };
      return Boolean(knowledge[news.kind]);
    };
    const audience = members.filter(({ id, state }) => id !== news.about && state === 'up');
    const informed = audience
      .filter(knows)
      .map(({ id }) => ({ node: this.#index(id), by: news.evidence.get(id) }));
    const uninformed = audience.filter((one) => !knows(one)).map(({ id }) => this.#index(id));
    return { kind: news.kind, about, updated_ms: news.shownAt, spread_ms: 0, informed, uninformed };
  }

  /** A node that does not report is left out. Only the selected key's hints are known. */
  #nodes(view: KeyView | null): Snapshot['state']['nodes'] {
    const { members } = this.#sources;
    const nodes = members.flatMap(({ name, state, isLinked, observed }, node) => {
      const hints = (view?.holders ?? []).flatMap((holder) => {
        const owner = members[holder.hint_for ?? -1];
        return holder.node === node && owner ? { for: owner.name, key: view?.key ?? '' } : [];
      });
      const { runtime, acceptsFaults, node: own } = observed?.report ?? {};
      const reported: NodeState = {
        state: this.#stateOf(node),
        hints,
        runtime,
        isRefilling: own?.is_refilling,
        isJoining: own?.membership === 'joining',
        isUnlinked: !isLinked,
        refusesFaults: !acceptsFaults,
      };
      return state === 'unknown' ? [] : [[name, reported]];
    });
    return Object.fromEntries(nodes);
  }

  #stateOf(node: number): Holder['state'] {
    return this.#sources.members[node]?.state === 'killed' ? 'crashed' : 'up';
  }
}

export function spotOf({ angle, partition, walk }: KeyView): Spot {
  const list = walk.map(({ node }) => node);
  return { angle, partition, list, first: list[0] ?? -1 };
}

const mayStoreMore = ({ state, observed }: Member): boolean =>
  state !== 'up' && !observed?.report?.killed?.isDiskLost;

const isDrawn = ({ outcome, shownAt, isHeld }: ShownRequest): boolean =>
  outcome !== 'pending' || isHeld || performance.now() - shownAt < PENDING_MS;

function nodeRow({ state, presumed, observed }: Member): Record<number, number> {
  return {
    [FrameNode.State]: STATE_CODES[presumed === 'up' ? 'up' : state],
    [FrameNode.Slow]: 1,
    [FrameNode.Keys]: observed?.report?.node?.keys ?? 0,
    [FrameNode.Hints]: observed?.report?.node?.hints ?? 0,
    [FrameNode.Disk]: Number(observed?.report?.killed?.isDiskLost ?? false),
  };
}
