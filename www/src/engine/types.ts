/** The engine's results, generated from `src/api`, and the arguments of the page's queries. */

import type { Version } from '../../shared/generated/api.js';

export type * from '../../shared/generated/api.js';

export type Clock = Version['clock'];
export type StepKind = 'event' | 'message' | 'round';

/** What "Why?" is asked about; nodes by their index. */
export type About =
  | { event: number }
  | { op: string }
  | { hint: { holder: number; target: number; key: string } }
  | { belief: { node: number; whom: number } }
  /** With `isState`, the question is about its replicas, and otherwise about its versions. */
  | { key: string; isState?: boolean };

/** A load of the run so far, as the scenario format writes it. */
export interface LoadAct {
  at_ms: number;
  workload: { clients: number; ops_per_second?: number; for_ms: number; cart?: boolean };
}

/** A network of the literature, and N, R and W in it. */
export interface StaleCase {
  network: string;
  n: number;
  r: number;
  w: number;
}
