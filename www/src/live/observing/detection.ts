/** Chooses the outages that Ann's cart follows, and asks the observer how the nodes notice them. */

import type { Reports } from '../../engine/peer/reports';
import type { RunAction } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import {
  byInterest,
  type Detection,
  EXCHANGE_MS,
  type Followed,
  followedOf,
  isSuspectedByAll,
  limitOf,
  outagesOf,
} from '../../state/detection';
import { runningIds } from './faults';
import type { Member } from './members';

interface WatchedRing {
  readonly reports: Reports | null;
  readonly members: readonly Member[];
  readonly actions: readonly RunAction[];
  readonly isSettled: boolean;
  /** Whether the picture is the one of Ann's cart. */
  readonly isNarrated: boolean;
  /** Whether the whiteboard needs the nodes' exchanges and heartbeats anyway. */
  readonly hasBoard: boolean;
}

/** The news of a return is drawn for this long. */
const ARRIVAL_MS = 3_000;

/** Whether every node has reported its final opinion. */
const isAtRest = ({ isDown, opinions }: Followed): boolean =>
  opinions.every(({ isPending, suspicion }) => !isPending && Boolean(suspicion) === isDown);

export class LiveDetection {
  #answers: Omit<Detection, 'recent_ms'> = { followed: [], exchanges: [] };

  constructor(private readonly live: WatchedRing) {}

  get current(): Detection | undefined {
    const recent_ms = performance.now() - ARRIVAL_MS;
    return this.live.isNarrated ? { ...this.#answers, recent_ms } : undefined;
  }

  /** Whether the picture has this member's marks. */
  follows(name: string): boolean {
    return this.#answers.followed.some((one) => one.name === name);
  }

  /** Call it when the members have reported. */
  update(): void {
    const { reports, members, isSettled, isNarrated } = this.live;
    if (!reports || !isSettled) return;
    // The erasure of a disk whose node is down already begins no fault.
    const faults = this.live.actions.filter(({ fault }) => fault);
    const all = outagesOf(faults, performance.now()).flatMap((outage) =>
      members.flatMap(({ id, name }) => (name === outage.name ? { ...outage, id } : [])),
    );
    const { observer, names } = reports;
    const nameOf = (id: number): string => names.get(id) ?? 'another node';
    const key = members.find(({ observed }) => observed?.key?.key === CART)?.observed?.key;
    const outages = isNarrated ? byInterest(all, key?.replicas.map(nameOf) ?? []) : [];
    const running = runningIds(members);
    const followed = outages.map((outage) =>
      followedOf(outage, observer.opinions(outage.id, outage.from_ms, CART, running), nameOf),
    );
    observer.askForGossipTables(followed.length > 0 || this.live.hasBoard);
    reports.keepPolling('detection', !followed.every(isAtRest));
    const [first] = followed;
    const limit_ms = first && limitOf(observer.gossipRules() ?? undefined);
    const silent = first?.isDown && limit_ms && !isSuspectedByAll(first) ? first : undefined;
    const exchanges = (silent ? observer.exchanges(running) : [])
      .filter(({ is_greeting, age_ms }) => !is_greeting && age_ms < EXCHANGE_MS)
      .map(({ from, to, age_ms }) => ({ from: nameOf(from), to: nameOf(to), age_ms }));
    this.#answers = { followed, silent, limit_ms, exchanges };
  }
}
