/** The columns of the table. In each of them, less is better. */

import type { LatencyPercentiles, Outcomes } from '../../engine/types';
import {
  answeredReads,
  failedChanges,
  failedRequests,
  percent,
  type Share,
  servedRequests,
  staleReads,
  sumOf,
  wholeMs,
} from '../../state/shop/outcomes';
import { figure } from '../../state/text';
import type { Mark } from '../../ui/marks';
import { elapsed } from '../../ui/shop/health-words';
import type { Trial } from './replay';

export interface Cell {
  /** NaN if nothing was measured. */
  value: number;
  text: string;
  /** The counts behind a share. */
  detail: string;
  /** The same figure for reads. */
  note?: string;
  /** The length of its bar, from 0 to 1, if that is not given by the value. */
  fill?: number;
}

export interface Metric {
  title: string;
  /** What the column counts, for a newcomer. */
  meaning: string;
  mark?: Mark;
  /** What follows a figure in a sentence. Only latencies have it. */
  unit?: string;
  /** How a sentence says that a design has less of it, and more. */
  less: string;
  more: string;
  /** The smallest difference that is worth naming. */
  noise: number;
  /** The least value that fills a bar, so that a trifle never looks large. */
  scale: number;
  cellOf(trial: Trial): Cell;
}

/** One value is clearly above another if it is at least so many times as large. */
const CLEAR_RATIO = 1.25;

export const isClearlyMore = ({ cellOf, noise }: Metric, one: Trial, other: Trial): boolean => {
  const [more, less] = [cellOf(one).value, cellOf(other).value];
  return more > less + noise && more >= less * CLEAR_RATIO;
};

function share(noun: string, shareOf: (trial: Trial) => Share) {
  const cellOf = (trial: Trial): Cell => {
    const { part, whole } = shareOf(trial);
    return {
      value: part / whole,
      text: percent({ part, whole }),
      detail: `${figure(part)} of ${figure(whole)}`,
    };
  };
  return { less: `fewer ${noun}`, more: `more ${noun}`, noise: 0, scale: 0.4, cellOf };
}

/** Fewer successes may all have begun before the fault, so they give no latency. */
const SUCCESSES_MIN = 10;

function latency(percentile: keyof LatencyPercentiles) {
  const cellOf = ({ during }: Trial): Cell => {
    const of = (times: LatencyPercentiles | null, successes: number) =>
      successes < SUCCESSES_MIN ? undefined : times?.[percentile];
    const write = of(during.write_latency, during.writes.acknowledged);
    const read = of(during.read_latency, answeredReads(during));
    return {
      value: write ?? Number.NaN,
      text: wholeMs(write),
      detail: '',
      note: `(${wholeMs(read)})`,
    };
  };
  return { meaning: 'write (read), ms', unit: ' ms', scale: 0, cellOf };
}

/** A design can favour reads over writes, and its stale reads are a share of the answered ones. */
function failures(noun: string, shareOf: (during: Outcomes) => Share) {
  const metric = share(noun, ({ during }) => shareOf(during));
  const cellOf = (trial: Trial): Cell => {
    const [cell, { reads }] = [metric.cellOf(trial), trial.during];
    const note = `(reads ${percent({ part: reads.failed, whole: sumOf(reads) })})`;
    return cell.value > 0 || reads.failed > 0 ? { ...cell, note } : cell;
  };
  return { ...metric, cellOf };
}

function total(noun: string, field: 'writesLost' | 'itemsReturned') {
  const cellOf = (trial: Trial): Cell => ({
    value: trial[field],
    text: figure(trial[field]),
    detail: '',
  });
  return { less: `fewer ${noun}`, more: `more ${noun}`, noise: 0, scale: 50, cellOf };
}

const RETURNED: Metric = {
  title: 'Items back',
  meaning: 'after checkout',
  mark: 'returned',
  ...total('items back', 'itemsReturned'),
};

const FAILED_CHANGES: Metric = {
  title: 'Failed changes',
  meaning: 'refused or timed out',
  mark: 'failed',
  ...failures('failed changes', failedChanges),
};

/** For a workload without carts. */
const FAILED_REQUESTS: Metric = {
  ...FAILED_CHANGES,
  title: 'Failed requests',
  ...failures('failed requests', failedRequests),
};

/** The measure of a rush. Its value is the share that was not served. */
export const SERVED: Metric = {
  title: 'Served',
  meaning: 'requests',
  mark: 'succeeded',
  less: 'more requests served',
  more: 'fewer requests served',
  noise: 0.02,
  scale: 0.4,
  cellOf({ during }) {
    const served = servedRequests(during);
    return {
      value: 1 - served.part / served.whole,
      fill: served.part / served.whole,
      text: percent(served),
      detail: `${figure(served.part)} of ${figure(served.whole)}`,
    };
  },
};

export const RECOVERY: Metric = {
  title: 'Recovery',
  meaning: 'after the last fault',
  less: 'a quicker recovery',
  more: 'a slower recovery',
  noise: 3000,
  scale: 0,
  cellOf: ({ recovery_ms, hasRecovered }) => ({
    value: recovery_ms,
    text: `${hasRecovered ? '' : '>'}${elapsed(recovery_ms)}`,
    detail: '',
  }),
};

const ANOMALIES: readonly Metric[] = [
  {
    title: 'Stale reads',
    meaning: 'missed a write',
    mark: 'stale',
    ...share('stale reads', ({ during }) => staleReads(during)),
  },
  {
    title: 'Siblings',
    meaning: 'reads to merge',
    mark: 'siblings',
    ...share('siblings', ({ siblings }) => siblings),
    noise: 0.005,
  },
  {
    title: 'Lost writes',
    meaning: 'acknowledged',
    mark: 'lost',
    ...total('lost writes', 'writesLost'),
  },
];

const LATENCIES: readonly Metric[] = [
  {
    title: 'Median',
    less: 'faster writes',
    more: 'slower writes',
    noise: 2,
    ...latency('median_ms'),
  },
  {
    title: 'Slowest 1%',
    less: 'a shorter tail',
    more: 'a longer tail',
    noise: 10,
    ...latency('p99_ms'),
  },
];

/** The recovery time has a column only if it differs among `custom`, whose repair may differ. */
export function columnsOf(
  hasCarts: boolean,
  custom: readonly Trial[] = [],
  isRush = false,
): readonly Metric[] {
  const differs = custom.some((one) => custom.some((other) => isClearlyMore(RECOVERY, one, other)));
  return [
    isRush ? SERVED : hasCarts ? FAILED_CHANGES : FAILED_REQUESTS,
    ...ANOMALIES,
    ...(hasCarts ? [RETURNED] : []),
    ...LATENCIES,
    ...(differs ? [RECOVERY] : []),
  ];
}

/** The article's table. */
export const BRIEF = {
  designs: ['dynamo', 'majority', 'one-copy'],
  columns: [
    { ...FAILED_CHANGES, ...share('failed changes', ({ during }) => failedChanges(during)) },
    ...ANOMALIES.slice(0, 1),
  ],
};
