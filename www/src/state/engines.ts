/** Which engine the whiteboard and the shop last had in this tab, and the address of each. */

import { knownRings, tabLink, watchedRings } from './rings';
import { tabMemory } from './tab-memory';

export type RingPlace = 'whiteboard' | 'shop';
export type Engine = 'simulated' | 'real';

/** The ring of `edge` or of a link. It takes the place of the browser's own rings. */
export interface LinkedRing {
  name: string;
  /** Whether this tab runs one of its nodes. */
  isJoined: boolean;
}

interface Choices extends Partial<Record<RingPlace, Engine>> {
  ring?: LinkedRing;
  /** The place that was last opened on real nodes. */
  latest?: RingPlace;
}

const KEY = 'dynamo-playground.engines';

const QUERIES = {
  whiteboard: { simulated: 'whiteboard', real: 'live' },
  shop: { simulated: 'explore', real: 'live=shop' },
};

function read(): Choices {
  try {
    return JSON.parse(tabMemory().store?.getItem(KEY) ?? '') ?? {};
  } catch {
    return {};
  }
}

function write(change: Choices): void {
  const before = read();
  const text = JSON.stringify({ ...before, ...change });
  try {
    if (text !== JSON.stringify(before)) tabMemory().store?.setItem(KEY, text);
  } catch {
    // Without storage, both places open in the simulator.
  }
}

export const engineOf = (place: RingPlace): Engine => read()[place] ?? 'simulated';

export const rememberEngine = (place: RingPlace, engine: Engine): void =>
  write({ [place]: engine, ...(engine === 'real' && { latest: place }) });

/** Call it when real nodes open. A new linked ring opens in both places. */
export function rememberRing(ring: LinkedRing | undefined): void {
  const isNew = ring && ring.name !== read().ring?.name;
  write({ ring, ...(isNew && { whiteboard: 'real', shop: 'real', latest: undefined }) });
}

/** The address of a ring that this tab has joined names no place, so this does. */
export const latestRealPlace = (): RingPlace | undefined => read().latest;

/** Returns the query and the fragment of a place's address. */
export function addressOf(place: RingPlace, engine: Engine): [query: string, fragment?: string] {
  const { ring } = read();
  const query = QUERIES[place][engine];
  if (engine === 'simulated' || !ring) return [query];
  const hasSecret =
    tabLink(ring.name) || [...knownRings(), ...watchedRings()].some((it) => it.ring === ring.name);
  return hasSecret ? [ring.isJoined ? '' : query, `#ring=${ring.name}`] : [query];
}
