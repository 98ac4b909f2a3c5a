/** Stores which actors each real ring has had, so that their short names outlast a reload. */

export interface StoredActors {
  ring: string;
  /** A short hash of the secret. Two rings of one name, as `edge` founds them, share no actors. */
  tag: string;
  /** Their full names. Each node's are in the order of their numbers. */
  actors: string[];
}

const KEY = 'dynamo.actors';
/** The browser's own two rings, the sixteen whose links it remembers, and a few classes. */
const RINGS_MAX = 24;

/** Returns the entry as text, which is cheap to compare with an earlier one. */
export function storedText(): string {
  try {
    return localStorage.getItem(KEY) ?? '';
  } catch {
    return '';
  }
}

/** The ring that was stored last is first. Damaged entries are left out. */
export function ringsIn(text: string): StoredActors[] {
  try {
    return (JSON.parse(text) as StoredActors[]).filter(
      (one) => Array.isArray(one?.actors) && one.actors.every((name) => typeof name === 'string'),
    );
  } catch {
    return [];
  }
}

export function storeActors(own: StoredActors): void {
  const isOther = ({ ring, tag }: StoredActors): boolean => ring !== own.ring || tag !== own.tag;
  write([own, ...ringsIn(storedText()).filter(isOther)]);
}

export function forgetActors(ring: string): void {
  const all = ringsIn(storedText());
  if (all.some((one) => one.ring === ring)) write(all.filter((one) => one.ring !== ring));
}

function write(rings: StoredActors[]): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(rings.slice(0, RINGS_MAX)));
  } catch {
    // The names then last until a reload.
  }
}
