/** Builds a question for the search from the run that is open in Explore. */

import type { ScenarioJson } from '../../state/content/scenarios';
import { withDefaults } from '../../state/settings';
import {
  asQuestion,
  asRequest,
  type Claim,
  type FaultKind,
  faultCount,
  GOALS,
  type Question,
} from './question';

/** The bounds of the search. */
export const NODES_MAX = 6;
export const REQUESTS_MAX = 4;
export const WINDOW_MS = 5000;
const WRITE_AT_MS = 100;
const FLIGHT_MS = 100;

/** How many reads follow the write of a standard question. */
export const READS: Record<Claim, number> = {
  kept: 0,
  writable: 0,
  fresh: 1,
  single: 1,
  linearizable: 2,
};

/** The changeable words of the question. */
export interface Words {
  claim: Claim;
  faults: FaultKind[];
  at_most: number;
  /** One write and one read on a new ring, or the last requests of this run. */
  requests: 'standard' | 'own';
  /** Whether the ring is replaced by one that is small enough. */
  isShrunk: boolean;
}

/** More would take minutes in a browser. */
export const faultsMax = (kinds: readonly FaultKind[]): number =>
  kinds.length > 1 ? 2 : kinds[0] === 'cut' ? 1 : 3;

export const requestCount = ({ script = [] }: ScenarioJson): number =>
  Math.min(REQUESTS_MAX, script.flatMap(asRequest).length);

export function questionOf(run: ScenarioJson, key: string, words: Words): Question {
  const { claim, faults, at_most } = words;
  const config = { ...run.config };
  if (words.isShrunk) {
    config.nodes = NODES_MAX;
    delete config.hash_space;
  }
  const timeout = withDefaults(config).request_timeout_ms;
  const isOwn = words.requests === 'own' && !words.isShrunk && requestCount(run) > 0;
  const { script, from_ms } = isOwn ? ownRequests(run) : standardRequests(config, key, claim);
  const last = Math.max(...script.map(({ at_ms }) => at_ms));
  const until_ms = Math.min(last + timeout + FLIGHT_MS, from_ms + WINDOW_MS);
  const search = { claim, faults, at_most, from_ms };
  return { version: 1, seed: run.seed, config, script, until_ms, search };
}

/** The read comes after the write has had time for its retries. */
function standardRequests(config: Record<string, unknown>, key: string, claim: Claim) {
  const retries = 3 * withDefaults(config).replica_timeout_ms;
  const write = { at_ms: WRITE_AT_MS, put: { client: 'Ann', key, value: 'milk' } };
  const at_ms = WRITE_AT_MS + Math.min(retries, WINDOW_MS / 2);
  const read = { at_ms, get: { client: 'Bob', key } };
  // The second read starts before the first one's coordinator gives up on a replica.
  const again = { at_ms: at_ms + (at_ms - WRITE_AT_MS) / 6, get: { client: 'Cy', key } };
  const script = [write, read, again].slice(0, 1 + READS[claim]);
  return { script, from_ms: WRITE_AT_MS - 1 };
}

/** As many of the last requests as the bounds allow; all that comes before is history. */
function ownRequests(run: ScenarioJson) {
  const lines = (run.script ?? []).filter((line) => !line.expect);
  const times = lines.flatMap(asRequest).map(({ line }) => line.at_ms);
  times.sort((a, b) => a - b);
  const last = times.at(-1) ?? 0;
  const fits = (ms: number) =>
    ms >= last - WINDOW_MS * 0.7 && times.filter((other) => other >= ms - 1).length <= REQUESTS_MAX;
  const from_ms = Math.max(0, (times.find(fits) ?? last) - 1);
  return { script: lines.filter(({ at_ms }) => at_ms <= last), from_ms };
}

/** The same question, for the learner to try first. */
export function asPuzzle(question: Question): Question {
  const { claim, faults, at_most } = question.search;
  const puzzle = {
    goal: `Can ${faultCount(faults, at_most)} ${GOALS[claim as Claim]}?`,
    hint: 'Ask which nodes must reply to each request, and what they know at that time.',
    explanation: 'Open the whiteboard, and show the whole run, to follow it event by event.',
  };
  return asQuestion({ ...question, title: 'Your ring', search: { ...question.search, puzzle } });
}
