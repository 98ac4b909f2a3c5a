/** Runs the nodes that belong in this tab during one visit to a live ring. */

import type { RingLink } from '../../engine/link';
import { LocalNodes } from '../../engine/peer/local-nodes';
import type { Reports } from '../../engine/peer/reports';
import type { RingClass } from '../../state/classroom';
import { forget, formerNames, knownRings, remember, rememberNames } from '../../state/rings';
import { strandedOf } from '../observing/members';
import type { ObservedRing } from '../observing/observed-ring';
import { RemovedNodes, shareWithNodes } from './joining';
import { OtherTabs } from './other-tabs';
import type { StartProgress } from './start-progress';
import { CART_RING, type OwnRing, ownRingOf, SHOP_RING } from './stored';
import { StartMark } from './unfinished-start';
import { Windows } from './windows';

/**
 * `own`: this browser's ring, which `?live` opens. `watch`: the ring of a link, of which this tab
 * need not run a node. `join`: the same, and this tab is one of its nodes. With `isShop`, the
 * page opens on the shop's screen, and its own ring is that of `?live=shop`.
 */
export type Visit = { isShop?: boolean } & (
  | { kind: 'own' }
  | { kind: 'watch' | 'join'; link: RingLink; isClass: boolean }
);

interface VisitedRing extends ObservedRing {
  readonly visit: Visit;
  readonly room: RingClass | null;
  readonly startProgress: StartProgress;
}

interface TabEvents {
  /** A node has started or stopped in this tab, or the journals have been listed again. */
  changed(): void;
  /** Replaces this visit with a new one to the same ring. */
  reopen(): void;
}

export class TabNodes {
  readonly link: RingLink;
  readonly own: OwnRing | undefined;
  readonly local: LocalNodes;
  readonly windows: Windows;
  readonly otherTabs: OtherTabs;
  ownName = '';
  /** Whether nodes of this ring have run in this browser before. */
  readonly #hasRun: boolean;
  readonly #startMark: StartMark;
  readonly #removed = new RemovedNodes();
  #isStranded = false;
  #isStopped = false;

  /** Throws if the browser denies the storage for its own ring. */
  constructor(
    private readonly ring: VisitedRing,
    private readonly events: TabEvents,
  ) {
    const { visit, ui } = ring;
    const link =
      visit.kind === 'own' ? (visit.isShop ? SHOP_RING : CART_RING).get().link : visit.link;
    this.link = link;
    this.own = ownRingOf(link);
    this.#startMark = new StartMark(link.ring);
    this.#hasRun = this.own?.get().isFounded || knownRings().some((it) => it.ring === link.ring);
    const changed = (): void => {
      rememberNames(link.ring, this.local.names);
      events.changed();
    };
    this.local = new LocalNodes(link, { changed, warn: ui.say }, this.#hasRun);
    this.local.settings = this.own?.get().settings;
    this.local.hasLetterTokens = this.own?.get().hasLetterTokens ?? false;
    this.windows = new Windows(link.ring, {
      local: this.local,
      hasJoined: visit.kind === 'join',
      onEnded: (names) => {
        for (const name of names) ring.reports?.forget(ring.member(name)?.id ?? -1);
      },
      guard: ui.guard,
      changed: () => ring.update(),
    });
    this.otherTabs = new OtherTabs({
      local: this.local,
      members: () => ring.members,
      // A hidden page does not poll, and a device in a class runs only its own node.
      isWatching: () => !document.hidden && !ring.room,
      changed: () => ui.changed(),
      takenChanged: () => {
        const text = this.otherTabs.takenCaption;
        ui.say(text);
        // The other tab had also replaced this one's connection to the class.
        if (!text && ring.room) events.reopen();
      },
    });
  }

  /** Resolves once the page is `observing` and the nodes have reported, so that commands reach them. */
  async start(observing: Promise<void>): Promise<void> {
    const { link, local, ring } = this;
    const [{ kind }, former] = [ring.visit, formerNames(link.ring)];
    if (kind !== 'join') this.#startMark.check();
    if (kind === 'join') {
      this.ownName = await local.join(former[0] ?? '');
      remember(link);
    } else if (kind === 'watch') {
      // Watching a ring elsewhere needs neither workers nor storage.
      await local.resume(former).catch((error: Error) => (link.via ? null : Promise.reject(error)));
    } else await this.own?.start(local, former);
    await observing;
    // A node that could not start waits for the user, who may be about to erase its disk.
    const unclaimed = local.journals.filter((name) => !local.failed.has(name));
    this.otherTabs.start(kind === 'join' ? [] : unclaimed);
    const hasReported = (name: string) =>
      ring.reports?.nodes.get(local.supervisor(name)?.started?.id ?? -1)?.report;
    while (!this.#isStopped && !local.names.every(hasReported)) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    if (!this.#isStopped) this.#startMark.finish();
  }

  /** Call it whenever the members have reported. */
  update(reports: Reports): void {
    const [{ local }, { members, situation, startProgress, ui }] = [this, this.ring];
    startProgress.update(local, members, situation !== null, this.#hasRun);
    this.#startMark.update(startProgress);
    for (const name of this.#removed.find(local, reports)) {
      ui.guard(local.delete(name));
      if (name === this.ownName) forget(this.link.ring);
    }
    shareWithNodes(local, reports, members, ui);
    this.#listForRemoval();
  }

  stop(): void {
    this.#isStopped = true;
    this.otherTabs.stop();
    this.windows.stop();
    this.local.stop();
  }

  /** This browser may have the journal of a node that a removal waits for. */
  #listForRemoval(): void {
    const wasStranded = this.#isStranded;
    this.#isStranded = strandedOf(this.ring.members) !== null;
    // Without storage, there is no such journal.
    if (this.#isStranded && !wasStranded) this.local.list().then(this.events.changed, () => {});
  }
}
