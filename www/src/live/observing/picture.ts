/** Turns the nodes' reports into the snapshot and the frame from which the ring is drawn. */

import { dotOf, newestVersions } from '../../../pkg/dynamo_peer.js';
import { FrameHead, FrameLost, FrameMessage, FrameNode } from '../../../pkg/frame.js';
import { HEADER, LAYOUT, STRIDE } from '../../engine/frame';
import type { News } from '../../engine/news';
import type { Snapshot } from '../../engine/protocol';
import { rangesOf } from '../../engine/ranges';
import type {
  Holder,
  KeyView,
  LogEvent,
  OpView,
  ReportedCopy,
  Ring,
  Value,
  Version,
  WorldState,
} from '../../engine/types';
import { UNNAMED_CLIENT } from '../../narrator/sentences';
import { isCartKey } from './carts';
import { HOSTS, type Member, partitionOf } from './members';
import { FLIGHT_MS, type Flight, type Replay, type ShownRequest } from './replay';
import { withoutHiddenTombstones } from './stored';

export interface Sources {
  /** The newest view that a node has reported. */
  ring: Ring;
  members: readonly Member[];
  /** The ids of the killed members that may have stored a write of the key after their last report. */
  outdated?: readonly number[];
  /** What the nodes that are leaving store of the key. They are not drawn. */
  leavingCopies: readonly ReportedCopy[];
  replay: Pick<Replay, 'requests' | 'handoff' | 'news' | 'copiesBefore'>;
  /** The name of every node that has been a member, by its id. */
  names: ReadonlyMap<number, string>;
  key: string;
  /** The number of each member's colour. */
  tints: number[];
  zones: string[];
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
  /** One object for each version, because nodes may name the actors in its clock differently. */
  readonly #versions = new Map<string, Version>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  snapshot(): Snapshot {
    const { members, replay, key, faultAt, mask, isShop } = this.#sources;
    const ring = this.#ring();
    const copies = members.map((member) => this.#copies(member));
    const view = this.#keyView(ring, copies);
    const ops = replay.requests.filter(isDrawn).map((request) => this.#op(request));
    const news = this.#news();
    const shownAt = [replay.requests[0], replay.handoff].map((one) => one?.shownAt ?? 0);
    const list = view?.walk.map(({ node }) => node) ?? [];
    const spot = view && {
      angle: view.angle,
      partition: view.partition,
      list,
      first: list[0] ?? -1,
    };
    return {
      revision: 0,
      ring,
      ops,
      news,
      key: view,
      node: null,
      marksTo: 0,
      beliefs: [],
      recent: [],
      loads: [],
      failed: [],
      // The picture's time stands still between activities, so that the last one stays in view.
      now: Math.max(faultAt, news?.updated_ms ?? 0, ...shownAt),
      state: this.#state(view),
      marks: this.#handoff(),
      actions: [],
      // The picture uses only the time of the latest change.
      faults: faultAt
        ? [{ kind: 'kill', nodes: [], others: [], from_ms: faultAt, is_own: true }]
        : [],
      spots: spot ? { [mask(key)]: spot } : {},
      live: {
        places: members.map(({ host }) => (host && !isShop ? HOSTS[host].word : '')),
        unreported: members.flatMap((_, node) => (copies[node] ? [] : node)),
        dots: this.#dots(),
        tints: this.#sources.tints,
        zones: this.#sources.zones,
      },
    };
  }

  /** The key's newest versions as last reported. The snapshot waits for the slowed-down messages. */
  reportedVersions(): Version[] | undefined {
    const { members, key } = this.#sources;
    const copies = members.map(({ observed }) =>
      observed?.key?.key === key ? observed.key.copies : [],
    );
    return this.#keyView(this.#ring(), copies)?.alive;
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

  #name(id: number): string {
    return this.#sources.names.get(id) ?? 'another node';
  }

  #ring(): Ring {
    const { ring, members, isShop } = this.#sources;
    const ranges = rangesOf(ring);
    const indices = (ids: number[]) => ids.map((id) => this.#index(id)).filter((at) => at >= 0);
    const [from = [], to = []] = partitionOf(members)?.sides.map(indices) ?? [];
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

  /** Returns what to draw of a node's copies of the key, or nothing if it has not reported them. */
  #copies({ id, state, observed }: Member): ReportedCopy[] | undefined {
    const { replay, key, outdated } = this.#sources;
    if (observed?.report?.killed?.isDiskLost) return [];
    if (outdated?.includes(id)) return undefined;
    if (state === 'unknown' || observed?.key?.key !== key) return undefined;
    return replay.copiesBefore(id, key) ?? observed.key.copies;
  }

  #keyView(ring: Ring, copies: (ReportedCopy[] | undefined)[]): KeyView | null {
    const { members, leavingCopies, key, mask } = this.#sources;
    const reporters = members.flatMap(({ observed }) =>
      observed?.key?.key === key ? observed : [],
    );
    const newest = reporters.sort((a, b) => (b.view?.revision ?? 0) - (a.view?.revision ?? 0));
    const placement = newest[0]?.key;
    if (!placement) return null;
    const { angle } = placement;
    const partition = Math.max(0, ring.ends?.findIndex((end) => end >= angle) ?? 0);
    const clockwise = ring.owners.map((_, i) => (partition + i) % ring.partitions);
    const walk = placement.replicas.flatMap((id, i) => {
      const node = this.#index(id);
      const range = clockwise.find((at) => ring.owners[at] === node) ?? partition;
      return node < 0 ? [] : { node, place: i + 1, partition: range };
    });
    const holders = copies.flatMap((held = [], node) =>
      held.map((copy): Holder => {
        const hint = copy.hint_for !== null && { hint_for: this.#index(copy.hint_for) };
        const versions = this.#siblings(copy);
        return { node, kind: hint ? 'hint' : 'replica', ...hint, state: 'up', versions };
      }),
    );
    for (const copy of leavingCopies) this.#siblings(copy);
    const all = [...copies.flatMap((held) => held ?? []), ...leavingCopies];
    const stamps = [...new Set(all.flatMap(({ versions }) => versions.map(({ stamp }) => stamp)))];
    // A hidden tombstone still supersedes older copies, so it is dropped only afterwards.
    const latest = newestVersions(stamps).flatMap((stamp) => this.#versions.get(stamp) ?? []);
    const alive = [
      ...withoutHiddenTombstones(latest),
      ...placeholders(Math.max(0, ...all.map(({ omitted }) => omitted))),
    ];
    return { key: mask(key), position: '', angle, partition, walk, alive, holders, superseded: [] };
  }

  #siblings({ versions, omitted }: ReportedCopy): Version[] {
    const reported = versions.map(({ stamp, version }) => {
      const value = version.value === undefined ? {} : { value: this.#masked(version.value) };
      const known = this.#versions.get(stamp) ?? { ...version, ...value };
      this.#versions.set(stamp, known);
      return known;
    });
    return [...withoutHiddenTombstones(reported), ...placeholders(omitted)];
  }

  /** A clock names a node's later actors `A~2` and so on. The dot's counter tells them apart. */
  #dots(): Record<string, string> {
    const dots = [...this.#versions].flatMap(([stamp, version]) => {
      const [node = -1, counter] = dotOf(stamp);
      const entry = Object.entries(version.clock).findLast(
        ([actor, highest]) => highest === counter && actor.split('~')[0] === this.#name(node),
      );
      return entry ? [[version.id, entry.join(':')]] : [];
    });
    return Object.fromEntries(dots);
  }

  #masked(value: Value): Value {
    return typeof value === 'string' ? this.#sources.mask(value) : value;
  }

  #op(request: ShownRequest): OpView {
    const { exchange, client, op, key, value, need, outcome, shownAt, found } = request;
    const latency_ms = request.isHeld ? undefined : request.latencyMs;
    const written = value === null ? null : this.#masked(value);
    const answers = request.acknowledgements.map(({ node, standsInFor }) => ({
      node: this.#name(node),
      at_ms: shownAt,
      ...(standsInFor !== null && { stands_in_for: this.#name(standsInFor) }),
    }));
    const text = written === null ? undefined : typeof written === 'string' ? written : '(binary)';
    // The nodes do not report the clock of a write.
    const stored =
      text !== undefined && outcome === 'ok' ? [{ id: exchange, clock: {}, value: text }] : [];
    const unnamed = this.#sources.hasShoppers && isCartKey(key) ? 'A shopper' : UNNAMED_CLIENT;
    return {
      id: exchange,
      kind: op,
      key: this.#sources.mask(key),
      need,
      outcome,
      answers,
      client: client === undefined ? unnamed : this.#sources.mask(client),
      via: this.#name(request.via),
      coordinator: need > 0 ? this.#name(request.via) : undefined,
      value: text,
      // It ends when it was shown, which is later than the activities that were shown before it.
      started_ms: shownAt - (latency_ms ?? 0),
      latency_ms,
      error: request.error ?? undefined,
      got: answers.length,
      versions: found ? this.#siblings(found) : stored,
    };
  }

  #handoff(): LogEvent[] {
    const { handoff } = this.#sources.replay;
    if (!handoff) return [];
    const [node, peer] = [this.#index(handoff.from), this.#index(handoff.to)];
    const event = { id: 0, at_ms: handoff.shownAt, cause: null, notable: true, text: '' };
    const key = this.#sources.mask(handoff.key);
    return node < 0 || peer < 0 ? [] : [{ ...event, kind: 'hint-delivered', node, peer, key }];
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
  #state(view: KeyView | null): WorldState {
    const { members, replay, faultAt } = this.#sources;
    const nodes: WorldState['nodes'] = {};
    for (const [node, { name, state }] of members.entries()) {
      const hints = (view?.holders ?? []).flatMap((holder) => {
        const owner = members[holder.hint_for ?? -1];
        return holder.node === node && owner ? { for: owner.name, key: view?.key ?? '' } : [];
      });
      if (state === 'unknown') continue;
      nodes[name] = { state: state === 'up' ? 'up' : 'crashed', keys: {}, hints, partitions: 0 };
    }
    // The first minute ends with a handoff that follows a fault, and begins again after it.
    const since = Math.max(faultAt, replay.requests[0]?.shownAt ?? 0);
    const isEnd = faultAt > 0 && (replay.handoff?.shownAt ?? 0) > since;
    const counters = { hints_delivered: Number(isEnd) };
    return {
      digest: '',
      now_ms: 0,
      events: 0,
      ops: {},
      nodes,
      counters,
      invariants: [],
      expects: [],
    };
  }
}

const isDrawn = ({ outcome, shownAt, isHeld }: ShownRequest): boolean =>
  outcome !== 'pending' || isHeld || performance.now() - shownAt < PENDING_MS;

/** Stands for siblings that a report only counts. */
const placeholders = (count: number): Version[] =>
  Array.from({ length: count }, (_, i) => ({
    id: `omitted-${i}`,
    clock: { omitted: i },
    value: '',
  }));

function nodeRow({ state, presumed, observed }: Member): Record<number, number> {
  return {
    [FrameNode.State]: STATE_CODES[presumed === 'up' ? 'up' : state],
    [FrameNode.Slow]: 1,
    [FrameNode.Keys]: observed?.report?.node?.keys ?? 0,
    [FrameNode.Hints]: observed?.report?.node?.hints ?? 0,
    [FrameNode.Disk]: Number(observed?.report?.killed?.isDiskLost ?? false),
  };
}
