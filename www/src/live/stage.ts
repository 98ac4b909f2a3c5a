/** Fills the store from which the ring is drawn: with one key, the whole shop, or a story's step. */

import type { Snapshot } from '../engine/protocol';
import type { Ring, Version } from '../engine/types';
import type { RingClass } from '../state/classroom';
import { CART, FIRST_MINUTE } from '../state/content/scenarios';
import type { RunStore } from '../state/run-store';
import { isSame } from '../state/same';
import { SHOP } from '../state/shop/scenario';
import type { Client } from './acting/client';
import type { HeldRequest } from './acting/held-request';
import type { Shoppers } from './acting/shoppers';
import { isCartKey } from './observing/carts';
import type { LiveDetection } from './observing/detection';
import type { Follower } from './observing/follower';
import type { LastReports } from './observing/last-reports';
import type { ObservedRing } from './observing/observed-ring';
import { Picture, type Sources } from './observing/picture';
import type { Replay } from './observing/replay';
import { Sample } from './observing/sample';
import { Tints } from './observing/tints';
import type { ZoneOrder } from './observing/zone-order';

interface StagedRing extends ObservedRing {
  readonly run: RunStore;
  readonly replay: Replay;
  readonly holding: HeldRequest | undefined;
  readonly lastReports: LastReports;
  readonly follower: Follower;
  readonly client: Client;
  readonly shoppers: Shoppers;
  readonly room: RingClass | null;
  readonly zones: ZoneOrder;
  readonly key: string;
  readonly isShop: boolean;
  readonly isNarrated: boolean;
  readonly detection: LiveDetection;
}

const NO_REPLAY: Sources['replay'] = {
  requests: [],
  handoff: null,
  news: null,
  copiesBefore: () => undefined,
};

export class Stage {
  readonly #tints = new Tints();
  readonly #sample = new Sample();
  #picture: Picture | null = null;

  constructor(private readonly live: StagedRing) {}

  /** Undefined while the picture shows another key. */
  get cartVersions(): Version[] | undefined {
    return this.live.run.snap?.key?.key === CART ? this.#picture?.reportedVersions() : undefined;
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
  draw(ring: Ring): void {
    const { run, ui, isShop, isNarrated, situation, follower, detection } = this.live;
    const sources = this.#sources(ring);
    const { key, mask } = sources;
    this.#picture = new Picture(sources);
    const snap = { ...this.#picture.snapshot(), ...(isShop && this.#shop()) };
    // During a partition, who suspects one of the running nodes is no news.
    const isFalseAlarm =
      snap.news?.kind === 'failure' && sources.members[snap.news.about]?.state === 'up';
    if (isShop && (isFalseAlarm || !situation)) snap.news = null;
    const about = sources.members[snap.news?.about ?? -1]?.name ?? '';
    if (snap.news?.kind !== 'join' && detection.follows(about)) snap.news = null;
    // A story's sentence names a replica that has recorded nothing, so that needs no card.
    if (follower.story && snap.key) {
      snap.key.walk = snap.key.walk.filter(({ node }) => !snap.live?.unreported.includes(node));
    }
    ui.selection = { ...ui.selection, tab: 'key', key: key && mask(key) };
    ui.spotlight = follower.step?.spotlight ?? null;
    run.acted = true;
    // Ann and her empty cart are drawn from the start, as on the simulator's first screen.
    run.source = isNarrated ? FIRST_MINUTE : {};
    run.subject = { kind: isNarrated ? 'first-minute' : 'own' };
    if (isShop && situation) {
      const script = situation.noun === 'cart' || isCartKey(key) ? SHOP.script : [];
      run.source = { script, config: { hinted_handoff: situation.hasHandoff } };
    }
    this.advance(performance.now());
    if (isSame(run.snap, snap)) return;
    run.marks = [];
    run.spots.clear();
    run.takeSnapshot(snap);
  }

  /** On a held ring, a card is its node's latest report. */
  #replayFor(key: string): Sources['replay'] {
    const { replay, holding } = this.live;
    if (!this.#showsReplay(key)) return NO_REPLAY;
    if (!holding) return replay;
    const { requests, handoff, news } = replay;
    return { requests, handoff, news, copiesBefore: () => undefined };
  }

  /** The shop replays a visitor's requests, but not those of its shoppers. */
  #showsReplay(key: string): boolean {
    const { isShop, follower, client } = this.live;
    return !isShop || !key || (!follower.story && client.requests[0]?.key === key);
  }

  #sources(ring: Ring): Sources {
    const { reports, faultAt, room, isShop, shoppers, follower } = this.live;
    const { lastReports, client } = this.live;
    const { story, step } = follower;
    const [members, key] = [step?.members ?? this.live.members, story?.write.key ?? this.live.key];
    const leavingCopies = [...(reports?.nodes.values() ?? [])].flatMap(
      ({ id, report, key: held }) =>
        report && held?.key === key && members.every((one) => one.id !== id) ? held.copies : [],
    );
    return {
      ...{ members, key, leavingCopies, faultAt, isShop },
      ring: story?.ring ?? ring,
      names: reports?.names ?? new Map(),
      outdated: members.flatMap((it) => (lastReports.isOutdated(it, client.requests) ? it.id : [])),
      replay: this.#replayFor(key),
      tints: this.#tints.of(members.map(({ name }) => name)),
      zones: this.live.zones.names,
      hasShoppers: shoppers.areRunning,
      mask: (text) => room?.mask?.(text) ?? text,
    };
  }

  #shop(): Partial<Snapshot> {
    const { situation, recorder, reports, members, faultAt, shoppers } = this.live;
    this.#sample.add(recorder.collect(reports?.intervalMs ?? 0));
    const answers = { requestSample: this.#sample.current(members, faultAt) };
    const common = { actions: [shoppers.action], answers };
    return situation ? { ...common, health: situation.report, now: situation.now } : common;
  }
}
