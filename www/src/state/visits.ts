/** The places that this tab has left, so that each resumes where it was, also after a reload. */

import { isSameSubject, type Subject } from './content/subject';
import type { Place } from './place';
import { isRun, type KeptRun } from './runs';
import type { Teaching } from './teaching';

export interface Visit extends Omit<Place, 'page'> {
  run: KeptRun;
  /** The parameters of its views, such as the state of a figure. */
  asked: Record<string, unknown>;
  isPlaying?: boolean;
  /** The key that the user has selected. */
  key?: string;
  story?: object;
  teaching?: Teaching;
  /** A checksum of the file from which the run was fetched. */
  checksum?: string;
}

const STORED_AS = 'dynamo-playground.places';
export const VISITS_MAX = 40;
/** Browsers store about five million characters for a site. */
export const CHARACTERS_MAX = 2_000_000;

function isVisit(value: unknown): value is Visit {
  const { run, subject, view, asked } = (value ?? {}) as Partial<Visit>;
  return isRun(run) && Boolean(subject?.kind && asked) && typeof view === 'string';
}

/** Sorts by what a loss would cost. A lesson can reopen at its step, from the stored progress. */
function byValue(visits: readonly Visit[]): Visit[] {
  const rank = (visit: Visit): number => {
    if (visit === visits[0]) return 0;
    if (visits.find(({ subject }) => isSameSubject(subject, visit.subject)) !== visit) return 3;
    return visit.run.reading ? 2 : 1;
  };
  return [...visits].sort((one, other) => rank(one) - rank(other));
}

function withNewest(visit: Visit, visits: readonly Visit[]): Visit[] {
  const all = [visit, ...visits.filter(({ run }) => run.id !== visit.run.id)];
  const kept = byValue(all).slice(0, VISITS_MAX);
  return all.filter((one) => kept.includes(one));
}

export class Visits {
  /** The latest one first. */
  all: readonly Visit[] = [];

  constructor(private readonly store: Pick<Storage, 'getItem' | 'setItem'> | null) {
    try {
      this.all = (JSON.parse(store?.getItem(STORED_AS) ?? '[]') as unknown[]).filter(isVisit);
    } catch {
      // Every place then starts from its beginning.
    }
  }

  add(visit: Visit): void {
    this.all = withNewest(visit, this.all);
  }

  remove(visit: Visit): void {
    this.all = this.all.filter((one) => one !== visit);
  }

  /** Returns the visit to a subject that has this run, or else the latest one. */
  find(subject: Subject, run?: string): Visit | undefined {
    const visits = this.all.filter((visit) => isSameSubject(visit.subject, subject));
    return visits.find((visit) => visit.run.id === run) ?? visits[0];
  }

  /** Stores as many visits as fit, together with the current one. */
  save(current: Visit | null): void {
    const all = current ? withNewest(current, this.all) : this.all;
    let room = CHARACTERS_MAX;
    const fitting = byValue(all).filter((visit) => {
      const size = JSON.stringify(visit).length + 2;
      if (size > room) return false;
      room -= size;
      return true;
    });
    try {
      this.store?.setItem(STORED_AS, JSON.stringify(all.filter((one) => fitting.includes(one))));
    } catch {
      // The visits then last as long as the page.
    }
  }
}
