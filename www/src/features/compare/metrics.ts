/** The columns of the table. In each of them, less is better. */

import type { Outcomes } from '../../engine/types';
import {
  failedRequests,
  latencyText,
  percent,
  readsWithSiblings,
  type Share,
  staleReads,
  sumOf,
} from '../../state/outcomes';
import { figure } from '../../state/text';
import { elapsed } from '../../ui/health-words';
import type { Trial } from './replay';

export interface Cell {
  /** NaN if nothing was measured. */
  value: number;
  text: string;
  detail: string;
  /** A breakdown, which the table shows instead of `detail`. */
  parts?: string[];
}

export interface Metric {
  title: string;
  /** What the column counts, for a newcomer. */
  meaning: string;
  look: string;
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

function share(noun: string, shareOf: (outcomes: Outcomes) => Share) {
  const cellOf = ({ outcomes }: Trial): Cell => {
    const { part, whole } = shareOf(outcomes);
    const detail = `${figure(part)} of ${figure(whole)}`;
    return { value: part / whole, text: percent({ part, whole }), detail };
  };
  return { less: `fewer ${noun}`, more: `more ${noun}`, noise: 0, scale: 0.4, cellOf };
}

const FAILURES = share('failed requests', failedRequests);

/** A design can favour reads over writes, which their sum would hide. */
function failuresCell(trial: Trial): Cell {
  const [cell, { reads, writes }] = [FAILURES.cellOf(trial), trial.outcomes];
  const parts = [
    `${percent({ part: reads.failed, whole: sumOf(reads) })} of reads`,
    `${percent({ part: writes.failed, whole: writes.failed + writes.acknowledged })} of writes`,
  ];
  return cell.value > 0 ? { ...cell, parts } : cell;
}

export const RECOVERY: Metric = {
  title: 'Recovery',
  meaning: 'after the last fault',
  look: '',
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

export const METRICS: readonly Metric[] = [
  {
    title: 'Failed requests',
    meaning: 'refused or timed out',
    look: 'saw-failed',
    ...FAILURES,
    cellOf: failuresCell,
  },
  {
    title: 'Stale reads',
    meaning: 'missed an earlier write',
    look: 'saw-stale',
    ...share('stale reads', staleReads),
  },
  {
    title: 'Reads with siblings',
    meaning: 'versions to merge',
    look: 'saw-siblings',
    ...share('reads with siblings', readsWithSiblings),
    noise: 0.005,
  },
  {
    title: 'Lost writes',
    meaning: 'though acknowledged',
    look: 'saw-lost',
    less: 'fewer lost writes',
    more: 'more lost writes',
    noise: 0,
    scale: 50,
    cellOf: ({ outcomes: { writes_lost } }) => ({
      value: writes_lost,
      text: figure(writes_lost),
      detail: '',
    }),
  },
  {
    title: 'A write takes',
    meaning: 'median',
    look: '',
    less: 'faster writes',
    more: 'slower writes',
    noise: 2,
    scale: 0,
    cellOf: ({ outcomes: { write_latency: writes, read_latency: reads } }) => ({
      value: writes?.median_ms ?? Number.NaN,
      text: writes ? latencyText(writes.median_ms) : '–',
      detail: reads ? `read ${latencyText(reads.median_ms)}` : '',
    }),
  },
  RECOVERY,
];

/** The recovery time has a column only where it differs. */
export function columnsOf(trials: readonly Trial[]): readonly Metric[] {
  const differs = trials.some((one) => trials.some((other) => isClearlyMore(RECOVERY, one, other)));
  return METRICS.filter((metric) => metric !== RECOVERY || differs);
}
