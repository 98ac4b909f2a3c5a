/** Says what was replayed, and what one design has traded against another. */

import { listed } from '../../../shared/prose.ts';
import { isCrash, nodeOf } from '../../engine/actions';
import type { RunAction } from '../../engine/types';
import { failedChanges } from '../../state/shop/outcomes';
import { asZones, type Zone } from '../../state/shop/zones';
import { count } from '../../state/text';
import { groupOf } from '../../ui/node-groups';
import { elapsed, listOf } from '../../ui/shop/health-words';
import { isClearlyMore, type Metric } from './metrics';
import type { Disturbances, Plan } from './plan';
import type { Trial } from './replay';

export interface Contender {
  name: string;
  /** One for each seed. The first has the run's own seed, and gives the figures. */
  trials: readonly Trial[];
}

const FAULTS_NAMED = 4;

/** Rounds away the nanoseconds by which a command follows the time on the clock. */
export const time = (ms: number): string => elapsed(Math.round(ms));

/** A crash that loses a disk has two phrases. */
const kindsOf = (cause: RunAction): string[] =>
  cause.fault && isCrash(cause)
    ? ['crashed', ...(cause.kind === 'kill' ? [] : [cause.kind])]
    : [cause.kind];

/** Names what has disturbed the ring. Causes of one kind share a phrase. */
export function causesText({ causes, rushes }: Disturbances, zones: readonly Zone[] = []): string {
  const peak = Math.max(...rushes.map((rush) => rush.peak));
  const named = (nodes: string[]) =>
    (nodes.length > 1 && listOf(asZones(zones, nodes))) || groupOf(nodes);
  const others = [...new Set(causes.flatMap(kindsOf))].flatMap((kind) => {
    const group = causes.filter((cause) => kindsOf(cause).includes(kind));
    const nodes = named([...new Set(group.map(nodeOf))]);
    const texts: Record<string, string | string[]> = {
      cut: group.map(
        ({ nodes, others }) => `${named(nodes.length > others.length ? others : nodes)} cut off`,
      ),
      crashed: `${nodes} down`,
      erase: `disk loss on ${nodes}`,
      restore: `old backup on ${nodes}`,
      join: `join of ${nodes}`,
      leave: `removal of ${nodes}`,
    };
    return texts[kind] ?? group.map(({ fault = '' }) => fault);
  });
  const rush = rushes.length > 0 ? [`up to ${count(peak, 'request')} a second`] : [];
  const phrases = [...new Set([...rush, ...others])];
  return (
    phrases.length > FAULTS_NAMED ? [...phrases.slice(0, FAULTS_NAMED), 'and more'] : phrases
  ).join('; ');
}

/** `own` is the replay of this run. */
export function planText(plan: Required<Plan>, own: Trial, zones: readonly Zone[] = []): string {
  const { from_ms, end_ms, to_ms, heals } = plan;
  const [period, causes] = [`${time(from_ms)} to ${time(end_ms)}`, causesText(plan, zones)];
  if (!causes) return `This run has no fault yet. Counted from ${period}.`;
  const { whole } = failedChanges(own.during);
  const sample = whole ? ` Sample: ${count(whole, 'change')}.` : '';
  return (
    `Counted ${period}: ${causes}. ${heals ? 'The replays then end all faults. ' : ''}` +
    `Siblings, items and losses count until ${time(to_ms)}, ${own.hasRecovered ? 'after' : 'without a full'} recovery.${sample}`
  );
}

/** Returns the metrics of which `one` has clearly more than `other` with every seed. */
export function costsOf(one: Contender, other: Contender, metrics: readonly Metric[]): Metric[] {
  const costs = metrics.filter((metric) =>
    one.trials.every((trial, seed) => isClearlyMore(metric, trial, other.trials[seed] as Trial)),
  );
  // The sentence names a latency only where nothing weighs more.
  return costs.filter(({ unit }, i) => !unit || i === 0);
}

export function tradeOff(one: Contender, other: Contender, columns: readonly Metric[]): string {
  const phrase = (metrics: readonly Metric[], direction: 'less' | 'more') =>
    listed(
      metrics.map((metric) => {
        const [own, others] = [one, other].map(({ trials }) => metric.cellOf(trials[0] as Trial));
        // Two small shares may round to the same text.
        const form = own?.text === others?.text ? 'detail' : 'text';
        return `${metric[direction]} (${own?.[form]} against ${others?.[form]}${metric.unit ?? ''})`;
      }),
    );
  const gains = phrase(costsOf(other, one, columns), 'less');
  const costs = phrase(costsOf(one, other, columns), 'more');
  if (!gains && !costs) {
    return `This run does not separate ${one.name} from ${other.name}: no clear difference holds with all three seeds.`;
  }
  const trade = gains && costs ? `${gains}, but ${costs}` : gains || costs;
  return `Compared with ${other.name}, ${one.name} had ${trade}.`;
}
