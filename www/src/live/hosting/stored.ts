/** The two rings that this browser founds by itself. Their names and secrets are in `localStorage`. */

import type { RingSettings } from '../../../shared/generated/api';
import { newSecret, type RingLink, readLink, writeLink } from '../../engine/link';
import { forgetActors } from '../../engine/peer/actor-store';
import type { LocalNodes } from '../../engine/peer/local-nodes';
import { letters } from '../../engine/peer/names';
import { RingStore } from '../../engine/peer/ring-store';
import { ZoneStore } from '../../engine/peer/zone-store';
import { forget, requestPersistence } from '../../state/rings';
import { SHOP_ZONES } from '../observing/zone-order';
import { StartMark } from './unfinished-start';
import { WindowMarks } from './window-marks';

const NO_STORAGE =
  'Real nodes need storage for their journals, but the browser denies it here, as it does in ' +
  'embedded frames and some private windows. Allow this site to store data, or open it in its ' +
  'own tab.';

/** What Start over offers. */
export interface RingPlan {
  nodes: number;
  /** The first nodes take turns through them. */
  zones: string[];
  /** Without them, the ring has the defaults. */
  settings?: RingSettings;
}

interface StoredRing<Link> extends RingPlan {
  link: Link;
  /** Whether all of its first nodes have started. */
  isFounded: boolean;
  /** Whether each node stands at the position of its letter. Otherwise the ring has strategy 3. */
  hasLetterTokens?: boolean;
  /** The earlier rings whose journals have not been deleted yet. */
  obsolete: Link[];
}

export class OwnRing {
  /** New rings of up to `lettersMax` nodes get letter tokens. */
  constructor(
    readonly storedAs: string,
    private readonly defaults: RingPlan,
    private readonly lettersMax = 0,
  ) {}

  /** Returns the stored ring, or stores a new one. */
  get(): StoredRing<RingLink> {
    return this.#read() ?? this.replace(this.defaults);
  }

  is(link: RingLink): boolean {
    return this.#read()?.link.ring === link.ring;
  }

  hasReplaced(link: RingLink): boolean {
    return this.#read()?.obsolete.some(({ ring }) => ring === link.ring) ?? false;
  }

  /** Stores a new ring, and marks the journals of the previous one for deletion. */
  replace({ nodes, zones, settings }: RingPlan): StoredRing<RingLink> {
    const previous = this.#read();
    const name = `live-${newSecret().slice(0, 6)}`;
    const link = { ring: name, secret: newSecret(), via: '', as: '', without: [] };
    const obsolete = previous ? [...previous.obsolete, previous.link] : [];
    // Only strategy 3 can balance the load of zones.
    const hasLetterTokens = nodes <= this.lettersMax && zones.length === 0;
    const plan = { nodes, zones, settings, hasLetterTokens };
    return this.#write({ link, isFounded: false, obsolete, ...plan });
  }

  /** Founds the ring, or starts its stored nodes. This tab ran `former` before a reload. */
  async start(local: LocalNodes, former: readonly string[]): Promise<void> {
    const { link, isFounded, nodes, zones } = this.get();
    const names = letters();
    const founders = Array.from({ length: nodes }, (): string => names.next().value);
    if (isFounded) await local.resume(former);
    else {
      await local.found(founders, zones);
      requestPersistence();
    }
    if (local.journals.length === 0) {
      throw new Error('The browser has deleted this ring’s journals. Start over for a new ring.');
    }
    // A founder that another tab holds may still be waiting for its turn, and have no journal.
    if (!isFounded && local.names.length < nodes) await local.list();
    const isComplete = founders.every((name) => local.journals.includes(name));
    if (isComplete && this.is(link)) this.#write({ ...this.get(), isFounded: true });
    // Journals that a suspended tab holds wait until a later visit.
    void Promise.allSettled(this.get().obsolete.map((one) => this.#delete(one)));
  }

  async #delete(link: RingLink): Promise<void> {
    const [zones, windows] = [new ZoneStore(link.ring), new WindowMarks(link.ring)];
    forget(link.ring);
    new StartMark(link.ring).clear();
    for (const zone of zones.read().values()) windows.set(zone, null);
    await new RingStore(link, true).remove();
    zones.clear();
    forgetActors(link.ring);
    const ring = this.get();
    this.#write({ ...ring, obsolete: ring.obsolete.filter((one) => one.ring !== link.ring) });
  }

  #read(): StoredRing<RingLink> | null {
    try {
      const stored = JSON.parse(
        localStorage.getItem(this.storedAs) ?? 'null',
      ) as StoredRing<string>;
      const link = readLink(stored.link);
      const obsolete = stored.obsolete.flatMap((one) => readLink(one) ?? []);
      return link && { ...this.defaults, ...stored, link, obsolete };
    } catch {
      return null;
    }
  }

  #write(ring: StoredRing<RingLink>): StoredRing<RingLink> {
    const stored = { ...ring, link: writeLink(ring.link), obsolete: ring.obsolete.map(writeLink) };
    try {
      localStorage.setItem(this.storedAs, JSON.stringify(stored));
    } catch (cause) {
      throw new Error(NO_STORAGE, { cause });
    }
    return ring;
  }
}

export const CART_RING = new OwnRing('dynamo.live', { nodes: 6, zones: [] }, 12);
export const SHOP_RING = new OwnRing('dynamo.live-shop', {
  nodes: 12,
  zones: SHOP_ZONES,
});

export const ownRingOf = (link: RingLink): OwnRing | undefined =>
  [CART_RING, SHOP_RING].find((ring) => ring.is(link));
