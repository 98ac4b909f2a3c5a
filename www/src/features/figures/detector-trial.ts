/** Lets A watch B, which pauses three times, and C, which dies (§4.8.3 and deviation D1). */

import { upTo } from './parts';
import type { RunTrial, Script } from './trial';

/** All times are in seconds. */
export type Span = readonly [from: number, to: number];

export const END = 40;
/** C dies just as B's longest pause begins. */
export const DEATH = 22;
export const PAUSES: readonly Span[] = [
  [4, 6],
  [11, 15],
  [DEATH, 29],
];

export interface DetectorSetup {
  /** Whether A ignores heartbeats, as in the paper. */
  isLocal: boolean;
  /** How old a heartbeat may be. */
  timeout: number;
  /** The time between client requests; null if there are none. */
  interval: number | null;
}

/** What A observed of one node. */
export interface Watch {
  /** When a new heartbeat arrived. Empty under local detection, which ignores them. */
  heartbeats: number[];
  requests: { at: number; isAnswered: boolean }[];
  suspicions: Span[];
}

export interface Detection {
  setup: DetectorSetup;
  pausing: Watch;
  dead: Watch;
  /** From the death to the suspicion; null if there is none. */
  delay: number | null;
}

/**
 * With the figures' seed, the watched node gossips this long into each second, just after A has
 * checked it. Faults keep to that rhythm, so that a silence is exactly as long as its pause.
 */
const PHASE_MS = 869;
/** A fault begins when that second's heartbeat has arrived. */
const SETTLE_MS = 20;
const SAMPLE_MS = 500;

const msOf = (seconds: number): number => PHASE_MS + seconds * 1000;
const secondsOf = (ms: number): number => Math.round((ms - PHASE_MS) / 100) / 10;

/** Each node is alone with A, so that its heartbeats do not depend on random peers. */
async function watch(trial: RunTrial, setup: DetectorSetup, faults: Script): Promise<Watch> {
  const { isLocal, timeout, interval } = setup;
  const detector = isLocal ? { failure_detection: 'local' } : { suspect_after_ms: timeout * 1000 };
  const config = {
    ...detector,
    nodes: 2,
    n: 2,
    r: 2,
    w: 1,
    anti_entropy: false,
    request_timeout_ms: 200,
    network: { latency_ms: [2, 2] },
  };
  const times = interval ? upTo(Math.ceil(END / interval)).map((i) => i * interval + 0.5) : [];
  const gets = times.map((at) => ({ at_ms: msOf(at), get: { as: `${at}`, key: 'k', via: 'A' } }));
  const scenario = { config, script: [...faults, ...gets], until_ms: msOf(END) + SETTLE_MS };
  const [marks, { ops }] = await trial(scenario, [['marks', 0, 1000], ['state']]);
  const timesOf = (wanted: string) =>
    marks
      .filter(({ kind, node }) => kind === wanted && node === 0)
      .map(({ at_ms }) => secondsOf(at_ms));
  const suspicions = timesOf('suspect').map((from, i): Span => [from, timesOf('trust')[i] ?? END]);
  // A sends no requests to a node that it suspects.
  const requests = times
    .filter((at) => !suspicions.some(([from, to]) => from < at && at < to))
    .map((at) => ({ at, isAnswered: ops[at]?.outcome === 'ok' }));
  if (isLocal) return { heartbeats: [], requests, suspicions };

  const samples = upTo((END * 1000) / SAMPLE_MS + 1).map(
    (i) => msOf(0) + SETTLE_MS + i * SAMPLE_MS,
  );
  const ages = await trial(
    scenario,
    samples.flatMap((ms) => [['seek', ms], ['ages']] as const),
  );
  const arrivals = samples.map((ms, i) => secondsOf(ms - (ages[2 * i + 1]?.[0]?.[1] ?? 0)));
  return { heartbeats: [...new Set(arrivals)], requests, suspicions };
}

export async function runDetector(trial: RunTrial, setup: DetectorSetup): Promise<Detection> {
  const watched = { node: 'B' };
  const pauses = PAUSES.flatMap(([from, to]) => [
    { at_ms: msOf(from) + SETTLE_MS, pause: watched },
    { at_ms: msOf(to), resume: watched },
  ]);
  const pausing = await watch(trial, setup, pauses);
  const dead = await watch(trial, setup, [{ at_ms: msOf(DEATH) + SETTLE_MS, crash: watched }]);
  const [suspicion] = dead.suspicions;
  return { setup, pausing, dead, delay: suspicion ? suspicion[0] - DEATH : null };
}
