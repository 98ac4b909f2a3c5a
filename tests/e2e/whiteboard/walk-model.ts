/** What a walk among the places expects to see. It reads nothing from the page. */

export type RingPlace = 'Whiteboard' | 'Shop';
export type Engine = 'Simulated' | 'Real nodes';

export const VIEWS = ['Ring', 'Sequence', 'Versions', 'Merkle', 'Membership', 'Compare'] as const;
export type View = (typeof VIEWS)[number];

export interface RingStop {
  place: RingPlace;
  engine: Engine;
  view: View;
  hasEditor: boolean;
}

/** What one history entry shows. */
export type Stop = RingStop | { place: 'Course'; page: 'first minute' | 'map' };

type RingName = `${RingPlace}, ${Engine}`;

const QUERIES: Record<RingName, string> = {
  'Whiteboard, Simulated': 'whiteboard',
  'Whiteboard, Real nodes': 'live',
  'Shop, Simulated': 'explore',
  'Shop, Real nodes': 'live=shop',
};

export const ringOf = ({ place, engine }: RingStop): RingName => `${place}, ${engine}`;

export function queryOf(stop: Stop): string {
  if (stop.place === 'Course') return stop.page === 'map' ? '?course' : '';
  const view = stop.view === 'Ring' ? '' : `&view=${stop.view.toLowerCase()}`;
  return `?${QUERIES[ringOf(stop)]}${view}${stop.hasEditor ? '&editor' : ''}`;
}

/** Returns the parts of the title that precede the site's name. */
export function titleOf(stop: Stop): string[] {
  if (stop.place === 'Course') return stop.page === 'map' ? ['Course'] : [];
  if (stop.engine === 'Real nodes') return [`${stop.place} on real nodes`];
  const parts = [stop.hasEditor ? 'Editor' : '', stop.view === 'Ring' ? '' : stop.view, stop.place];
  return parts.filter(Boolean);
}

/** Each real node is a worker. */
export function nodeWorkersOf(stop: Stop): number {
  if (stop.place === 'Course' || stop.engine === 'Simulated') return 0;
  return stop.place === 'Shop' ? 12 : 6;
}

export class Model {
  stop: Stop = { place: 'Course', page: 'first minute' };
  readonly #engines: Record<RingPlace, Engine> = { Whiteboard: 'Simulated', Shop: 'Simulated' };
  readonly #left = new Map<RingName, RingStop>();
  readonly #keys = new Map<RingName, string[]>();

  arrive(stop: Stop): void {
    this.stop = stop;
    if (stop.place === 'Course') return;
    this.#engines[stop.place] = stop.engine;
    this.#left.set(ringOf(stop), stop);
  }

  /** Returns a place as it was left, by default on the engine that it last had. */
  resumed(place: RingPlace, engine: Engine = this.#engines[place]): RingStop {
    const fresh: RingStop = { place, engine, view: 'Ring', hasEditor: false };
    return this.#left.get(ringOf(fresh)) ?? fresh;
  }

  /** Returns the keys whose writes this ring has acknowledged. */
  keysOf(stop: RingStop): string[] {
    return this.#keys.get(ringOf(stop)) ?? [];
  }

  acknowledge(stop: RingStop, key: string): void {
    this.#keys.set(ringOf(stop), [...this.keysOf(stop), key].sort());
  }
}
