/** The ring that `?live` opens in this browser. Its name and secret are in `localStorage`. */

import type { RingSettings } from '../../../shared/generated/api';
import { newSecret, type RingLink, readLink, writeLink } from '../../engine/link';
import { RingStore } from '../../engine/peer/ring-store';
import { ZoneStore } from '../../engine/peer/zone-store';
import { forget } from '../../state/rings';

export const STORED_AS = 'dynamo.live';

const NO_STORAGE =
  'Real nodes need storage for their journals, but the browser denies it here, as it does in ' +
  'embedded frames and some private windows. Allow this site to store data, or open it in its ' +
  'own tab.';

interface StoredRing {
  link: string;
  /** Whether all of its first nodes have started. */
  isFounded: boolean;
  /** The links of earlier rings whose journals have not been deleted yet. */
  obsolete: string[];
  /** The settings chosen in Start over. Without them, the ring has the defaults. */
  settings?: RingSettings;
  /** The zones chosen there, through which the first nodes take turns. */
  zones?: string[];
}

export interface OwnRing {
  link: RingLink;
  isFounded: boolean;
  obsolete: RingLink[];
  settings?: RingSettings;
  zones?: string[];
}

function read(): OwnRing | null {
  try {
    const stored = JSON.parse(localStorage.getItem(STORED_AS) ?? 'null') as StoredRing;
    const link = readLink(stored.link);
    const obsolete = stored.obsolete.flatMap((one) => readLink(one) ?? []);
    const { isFounded, settings, zones } = stored;
    return link && { link, isFounded, obsolete, settings, zones };
  } catch {
    return null;
  }
}

function write(ring: OwnRing): OwnRing {
  const { link, isFounded, obsolete, settings, zones } = ring;
  const stored: StoredRing = {
    link: writeLink(link),
    isFounded,
    obsolete: obsolete.map(writeLink),
    settings,
    zones,
  };
  try {
    localStorage.setItem(STORED_AS, JSON.stringify(stored));
  } catch (cause) {
    throw new Error(NO_STORAGE, { cause });
  }
  return ring;
}

/** Returns the stored ring, or stores a new one. */
export const ownRing = (): OwnRing => read() ?? replaceOwnRing();

export const isOwnRing = (link: RingLink): boolean => read()?.link.ring === link.ring;

/** Whether this is the stored ring, and all of its first nodes have started. */
export const isFounded = (link: RingLink): boolean => isOwnRing(link) && ownRing().isFounded;

export const isObsolete = (link: RingLink): boolean =>
  read()?.obsolete.some(({ ring }) => ring === link.ring) ?? false;

/** Stores a new ring, and marks the journals of the previous one for deletion. */
export function replaceOwnRing(settings?: RingSettings, zones?: string[]): OwnRing {
  const previous = read();
  const link = { ring: `live-${newSecret().slice(0, 6)}`, secret: newSecret(), via: '' };
  const obsolete = previous ? [...previous.obsolete, previous.link] : [];
  return write({
    link: { ...link, as: '', without: [] },
    isFounded: false,
    obsolete,
    settings,
    zones,
  });
}

export function markFounded(link: RingLink): void {
  const ring = read();
  if (ring?.link.ring === link.ring) write({ ...ring, isFounded: true });
}

/** Deletes the journals of earlier rings. Those that a suspended tab holds wait until later. */
export async function deleteObsolete(): Promise<void> {
  const remove = async (link: RingLink): Promise<void> => {
    forget(link.ring);
    await new RingStore(link, true).remove();
    new ZoneStore(link.ring).clear();
    markDeleted(link);
  };
  await Promise.allSettled((read()?.obsolete ?? []).map(remove));
}

function markDeleted(link: RingLink): void {
  const ring = read();
  if (ring) write({ ...ring, obsolete: ring.obsolete.filter((one) => one.ring !== link.ring) });
}
