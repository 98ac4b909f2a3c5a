/** Fills the store from which the ring is drawn: with one key, the whole shop, or a story's step. */

import type { Reports } from '../engine/peer/reports';
import type { ShownKey, Snapshot } from '../engine/protocol';
import type { KeyCopies, KeyReport, PageLosses, Ring, RunAction, Version } from '../engine/types';
import type { RingClass } from '../state/classroom';
import { CART } from '../state/content/scenarios';
import type { RunStore } from '../state/run-store';
import { isSame } from '../state/same';
import { spreadAt } from '../state/shop/news';
import type { RecoveryPlayer } from '../state/shop/recovery';
import { SHOP } from '../state/shop/scenario';
import type { Shoppers } from './acting/shoppers';
import { boardRequests, type RequestSources } from './board-requests';
import { withWatchedKeys } from './board-snapshot';
import { isCartKey } from './observing/carts';
import type { Deliveries } from './observing/deliveries';
import type { LiveDetection } from './observing/detection';
import type { Exchanges } from './observing/exchanges';
import type { Follower } from './observing/follower';
import { formerMembersOf } from './observing/members';
import type { ObservedRing } from './observing/observed-ring';
import { Picture, type Sources } from './observing/picture';
import type { Sample } from './observing/sample';
import { Tints } from './observing/tints';
import type { ZoneOrder } from './observing/zone-order';

interface StagedRing extends ObservedRing, RequestSources {
  readonly run: RunStore;
  readonly deliveries: Deliveries;
  readonly losses: PageLosses;
  readonly sample: Sample;
  readonly exchanges: Exchanges;
  readonly recovery: Pick<RecoveryPlayer, 'showing'>;
  readonly follower: Follower;
  readonly shoppers: Shoppers;
  readonly room: RingClass | null;
  readonly zones: ZoneOrder;
  readonly actions: readonly RunAction[];
  readonly key: string;
  readonly quorums: Partial<Pick<Ring, 'r' | 'w'>>;
  readonly isShop: boolean;
  readonly hasBoard: boolean;
  readonly detection: LiveDetection;
}

const NO_REPLAY: Sources['replay'] = {
  requests: [],
  handoff: null,
  news: null,
};

export class Stage {
  /** The whiteboard's keys, as far as the picture has shown their changes. */
  views = new Map<string, ShownKey>();
  readonly #tints = new Tints();
  #picture: Picture | null = null;

  constructor(private readonly live: StagedRing) {}

  /** As last reported, whereas the cards wait for the slowed-down messages. Undefined for another key. */
  get cartVersions(): Version[] | undefined {
    const { run, reports } = this.live;
    return reports && run.snap?.key?.key === CART
      ? this.#picture?.masked(this.#copies(reports, CART, false).newest)
      : undefined;
  }

  /** Whether the picture is replaying a recorded exchange. */
  get isReplaying(): boolean {
    const { replay, key } = this.live;
    return replay.isPlaying && key !== '' && this.#showsReplay(key);
  }

  /** Moves the messages in flight. Returns whether there are any. The shop draws none. */
  advance(realNow: number): boolean {
    const { replay, holding, run, isShop } = this.live;
    const now = holding?.now ?? replay.pausedAt ?? realNow;
    const all = holding?.flights ?? replay.flights(now);
    const flights = isShop ? [] : all;
    if (this.#picture) run.frame.take(this.#picture.frame(flights, now));
    return flights.length > 0;
  }

  /** `ring` is the newest view. */
  draw(reports: Reports, ring: Ring): void {
    const { run, ui, isShop, situation, follower, detection } = this.live;
    const sources = this.#sources(reports, ring);
    const { key, mask } = sources;
    this.#picture = new Picture(sources);
    let snap = { ...this.#picture.snapshot(), ...(isShop && this.#shop(reports)) };
    if (this.live.hasBoard && !follower.story) snap = this.#withBoard(reports, this.#picture, snap);
    // During a partition, who suspects one of the running nodes is no news.
    const isFalseAlarm =
      snap.news?.kind === 'failure' && sources.members[snap.news.about]?.state === 'up';
    if (isShop && (isFalseAlarm || !situation)) snap.news = null;
    const about = sources.members[snap.news?.about ?? -1]?.name ?? '';
    if (snap.news?.kind !== 'join' && detection.follows(about)) snap.news = null;
    // A story's sentence names a replica that has recorded nothing, so that needs no card.
    if (follower.story && snap.key) {
      snap.key.walk = snap.key.walk.filter(({ node }) => !snap.key?.unreported?.includes(node));
    }
    const tab = ui.selection.node < 0 ? 'key' : 'node';
    ui.selection = { ...ui.selection, tab, key: key && mask(key) };
    ui.spotlight = follower.step?.spotlight ?? null;
    run.acted = true;
    const { versioning } = reports.view?.settings ?? {};
    const hasCarts = isShop && situation && (situation.noun === 'cart' || isCartKey(key));
    const config = { versioning, hinted_handoff: situation?.hasHandoff };
    run.source = { script: hasCarts ? SHOP.script : [], config };
    this.advance(performance.now());
    if (isSame(run.snap, snap)) return;
    run.spots.clear();
    run.marks = [];
    run.takeSnapshot(snap);
  }

  /** With `isDelayed`, a node's copies are those before its first change that is yet to be shown. */
  #copies({ nodes, observer }: Reports, key: string, isDelayed: boolean): KeyCopies {
    const { members, replay } = this.live;
    // A node that is leaving is not drawn, but may have the newest version.
    const all = new Set([...members.map(({ id }) => id), ...nodes.keys()]);
    const reporting = [...all].filter(
      (id) => nodes.get(id)?.report?.node || nodes.get(id)?.report?.killed,
    );
    const before = Float64Array.from(reporting, (id) =>
      isDelayed ? replay.firstUnshown(id, key) : 0,
    );
    const copies = observer.copies(key, Uint32Array.from(reporting), before);
    copies.unreported.push(...[...all].filter((id) => !reporting.includes(id)));
    return copies;
  }

  #placement(key: string): KeyReport | undefined {
    const reports = this.live.members.flatMap(({ observed }) => {
      const report = observed?.named.find((named) => named.key === key);
      return report ? { report, revision: observed?.view?.revision ?? 0 } : [];
    });
    return reports.sort((a, b) => b.revision - a.revision)[0]?.report;
  }

  /** The shop replays a visitor's requests, but not those of its shoppers. */
  #showsReplay(key: string): boolean {
    const { isShop, follower, client } = this.live;
    return !isShop || !key || (!follower.story && client.requests[0]?.key === key);
  }

  #sources(reports: Reports, ring: Ring): Sources {
    const { faultAt, room, isShop, shoppers, follower, replay, holding } = this.live;
    const { story, step } = follower;
    const members = story?.members ?? this.live.members;
    const key = story?.write.key ?? this.live.key;
    const showsReplay = this.#showsReplay(key);
    const { r = ring.r, w = ring.w } = isShop ? {} : this.live.quorums;
    return {
      ...{ members, key, faultAt, isShop },
      formerMembers: formerMembersOf(reports, members),
      ring: story?.ring ?? { ...ring, r, w },
      placement: story?.placement ?? this.#placement(key),
      // On a held ring, a card is its node's latest report.
      copies: step?.copies ?? this.#copies(reports, key, showsReplay && !holding),
      fateOf: (exchange) => reports.observer.fateOfExchange(exchange),
      names: reports.names,
      actions: this.live.actions,
      replay: showsReplay ? replay : NO_REPLAY,
      tints: this.#tints.of(members.map(({ name }) => name)),
      zones: this.live.zones.names,
      hasShoppers: shoppers.areRunning,
      mask: (text) => room?.mask?.(text) ?? text,
    };
  }

  #withBoard(reports: Reports, picture: Picture, snap: Snapshot): Snapshot {
    const { members, deliveries, holding, situation, losses } = this.live;
    const dots = { ...snap.dots };
    const views = [...new Set([this.live.key, ...reports.furtherKeys])].flatMap((key) => {
      const copies = this.#copies(reports, key, !holding);
      Object.assign(dots, copies.dots);
      return picture.keyView(snap.ring, { key, copies, placement: this.#placement(key) }) ?? [];
    });
    this.views = new Map(views.map((view) => [view.key, view]));
    const ops = boardRequests(this.live, snap.ops);
    const { shown_until_ms = 0 } = ops[0] ?? {};
    return {
      ...withWatchedKeys(snap, { reports, members, deliveries, views }),
      ops,
      dots,
      now: Math.max(snap.now, Number.isFinite(shown_until_ms) ? shown_until_ms : 0),
      health: situation ? { ...situation.report, ...losses } : undefined,
    };
  }

  #shop({ observer, reportedAt, intervalMs }: Reports): Partial<Snapshot> {
    const { situation, sample, members, faultAt, shoppers } = this.live;
    sample.add(observer.takeRoutes(reportedAt));
    const spread = observer.newsSpread(performance.now());
    const isReplay = this.live.recovery.showing !== undefined;
    const answers = {
      requestSample: sample.current(members, faultAt),
      gossipExchanges: isReplay ? [] : this.live.exchanges.among(members),
      newsSpread: spread && situation && isReplay ? spreadAt(spread, situation.now) : spread,
    };
    const common = { actions: [shoppers.action], answers, delay_ms: isReplay ? 0 : intervalMs };
    return situation ? { ...common, health: situation.report, now: situation.now } : common;
  }
}
