/**
 * What this document remembers for the life of its tab, and whether it should resume from it.
 *
 * All frames of one origin share the tab's `sessionStorage`, so each frame stores its entries in a
 * record of its own (`www/src/state/README.md`).
 */

export type Store = Pick<Storage, 'getItem' | 'setItem'>;

/** How a document was opened. */
export interface Opening {
  address: string;
  /** Whether a reload, Back or Forward opened it, or the page around it. */
  isRevisit: boolean;
  /** The state of its history entry. */
  entry: { frame?: string; run?: string } | null;
  /** Where a frame is in the page around it. Empty if that is unknown, and null outside a frame. */
  position: string | null;
  /** When the page around a frame was loaded, if the frame may know. */
  hostLoadedAt?: number;
}

export interface TabMemory {
  /** Null where the browser allows no storage. */
  store: Store | null;
  /** The id of a frame's record. History entries carry it. */
  frame?: string;
  /** Whether the user has come back, as opposed to asking for this address. */
  isReturn: boolean;
}

interface FrameRecord {
  id: string;
  position: string;
  /** The frame's first address, which a reload of the page around it opens again. */
  address: string;
  hostLoadedAt?: number;
  items: Record<string, string>;
}

const FRAMES_KEY = 'dynamo-playground.frames';
const HANDOVER_KEY = 'dynamo-playground.handover';
/** Older records are dropped beyond this size, to leave room for the page around the frames. */
export const FRAME_CHARACTERS_MAX = 1_500_000;

function read(session: Store, key: string): unknown {
  try {
    return JSON.parse(session.getItem(key) ?? '');
  } catch {
    return null;
  }
}

/** Returns the records, with the most recently written one first. */
function recordsIn(session: Store): FrameRecord[] {
  const records = read(session, FRAMES_KEY);
  return Array.isArray(records) ? records.filter((record) => record?.id && record.items) : [];
}

function frameStore(session: Store, own: FrameRecord, fallback: Store | null): Store {
  return {
    getItem: (key) => own.items[key] ?? fallback?.getItem(key) ?? null,
    setItem(key, value) {
      own.items[key] = value;
      let room = FRAME_CHARACTERS_MAX - JSON.stringify(own).length;
      const others = recordsIn(session).filter((record) => {
        if (record.id === own.id) return false;
        room -= JSON.stringify(record).length;
        return room >= 0;
      });
      session.setItem(FRAMES_KEY, JSON.stringify([own, ...others]));
    },
  };
}

export function openMemory(
  session: Store & Pick<Storage, 'removeItem'>,
  { address, isRevisit, entry, position, hostLoadedAt }: Opening,
): TabMemory {
  const handover = read(session, HANDOVER_KEY) as { address: string; frame?: string } | null;
  const isHandedOver = handover?.address === address;
  if (isHandedOver) session.removeItem(HANDOVER_KEY);
  const isReturn = isRevisit || isHandedOver || entry?.run !== undefined;
  if (position === null) return { store: session, isReturn };

  const id = entry?.frame ?? (isHandedOver ? handover.frame : undefined);
  // When the page around a frame reloads, Chromium gives the frame a new history entry.
  const records = recordsIn(session);
  const previous = records.find((one) => one.position === position && one.address === address);
  const isReloaded = isRevisit && position !== '' && previous?.hostLoadedAt !== hostLoadedAt;
  const stored = records.find((one) => (id ? one.id === id : isReloaded && one === previous));
  const own = stored ?? { id: Math.random().toString(36).slice(2), position, address, items: {} };
  // Up to 0.7.0, a frame used the tab's own entries.
  const fallback = entry?.run && !entry.frame ? session : null;
  return {
    store: frameStore(session, { ...own, hostLoadedAt }, fallback),
    frame: own.id,
    isReturn,
  };
}

/** Returns a frame's index in each window around it. A frame in a shadow root has none. */
function indicesOf(frame: Window): number[] {
  const { parent } = frame;
  if (parent === frame) return [];
  const siblings = Array.from({ length: parent.length }, (_, i) => parent[i]);
  return [...indicesOf(parent), siblings.indexOf(frame)];
}

const isRevisited = ({ performance }: Window): boolean =>
  performance.getEntriesByType('navigation').some((one) => Reflect.get(one, 'type') !== 'navigate');

function currentOpening(): Opening {
  const own = { address: location.href, entry: history.state, isRevisit: isRevisited(window) };
  if (parent === window) return { ...own, position: null };
  const indices = indicesOf(window);
  try {
    if (!top || indices.includes(-1)) return { ...own, position: '' };
    return {
      ...own,
      isRevisit: own.isRevisit || isRevisited(top),
      position: `${top.location.pathname}${top.location.search} ${indices.join('.')}`,
      hostLoadedAt: top.performance.timeOrigin,
    };
  } catch {
    // In a page of another origin, a reload looks the same as the next chapter.
    return { ...own, position: '' };
  }
}

let memory: TabMemory | undefined;

export function tabMemory(): TabMemory {
  try {
    memory ??= openMemory(sessionStorage, currentOpening());
  } catch {
    // In a sandbox, even reading `sessionStorage` throws.
    memory = { store: null, isReturn: false };
  }
  return memory;
}

/** Call it before the playground opens one of its own addresses, so that its places resume there. */
export function handOver(to: string): void {
  const handover = { address: new URL(to, location.href).href, frame: tabMemory().frame };
  try {
    sessionStorage.setItem(HANDOVER_KEY, JSON.stringify(handover));
  } catch {
    // Without storage there is nothing to resume.
  }
}
