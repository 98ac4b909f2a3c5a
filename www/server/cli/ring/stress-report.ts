/** The output of `ring stress`. */

import type { RingSettings } from '../../../shared/generated/api.ts';
import { settingsText } from '../../../shared/ring-settings.ts';
import { type Failure, type Figures, failuresOf } from '../../../shared/stress/checker.ts';
import type { FaultPeriod } from '../../../shared/stress/history.ts';
import type { StressRing } from '../../../shared/stress/ring.ts';
import type { StressTest } from '../../../shared/stress/stress-test.ts';
import { count } from './progress.ts';

/** What `--json` prints. */
export interface StressReport extends Omit<Figures, 'failedButPresent' | 'latencyMs' | 'notSent'> {
  nodes: string[];
  /** Null if no node has reported them. */
  settings: RingSettings | null;
  clients: number;
  /** The nodes that had clients. */
  client_nodes: string[];
  seed: string;
  faults: { kind: FaultPeriod['kind']; nodes: string[]; from_ms: number; to_ms: number }[];
  failed_but_present: number | null;
  not_sent: number;
  failures: Failure[];
  latency_ms: Figures['latencyMs'];
  /** Why there is no verdict, or null. */
  unjudged: string | null;
  /** The keys that could not be deleted, or that may come back. */
  leftover_keys: string[];
}

const tenths = (number: number): number => Math.round(10 * number) / 10;

export function reportOf(test: StressTest, ring: StressRing): StressReport {
  const { failedButPresent, latencyMs: latency, notSent, ...figures } = test.figures;
  const unsettled = test.unsettled && `the ring did not settle: ${test.unsettled}`;
  const idle = figures.acknowledged === 0 ? 'no write was acknowledged' : null;
  return {
    nodes: ring.members.map(({ name }) => name),
    settings: ring.view?.settings ?? null,
    clients: test.plan.clients,
    client_nodes: [...new Set(test.history.writes.map(({ node }) => node))].sort(),
    seed: test.plan.seed,
    faults: test.history.faults.map(({ kind, nodes, fromMs, toMs }) => {
      return { kind, nodes, from_ms: Math.round(fromMs), to_ms: Math.round(toMs) };
    }),
    ...figures,
    failed_but_present: failedButPresent,
    not_sent: notSent,
    failures: failuresOf(test.history.writes),
    latency_ms: latency && {
      median: tenths(latency.median),
      p99: tenths(latency.p99),
      max: tenths(latency.max),
    },
    unjudged: unsettled || idle,
    leftover_keys: test.leftovers,
  };
}

/** A violation counts even in a run that was interrupted. */
export function exitStatusOf(report: StressReport, isInterrupted: boolean): number {
  const hasViolation = Boolean(report.lost || report.failed_but_present);
  return hasViolation ? 1 : isInterrupted ? 130 : report.unjudged ? 3 : 0;
}

const faultText = ({ kind, nodes }: Pick<FaultPeriod, 'kind' | 'nodes'>): string =>
  kind === 'kill' ? `${nodes.join(', ')} killed` : `${nodes.join(', ')} partitioned from the rest`;

export function progressText(test: StressTest): string {
  if (test.phase === 'settling') return 'Waiting for the ring to settle';
  if (test.phase !== 'writing') return 'Deleting the keys';
  const { writes, faults } = test.history;
  const fault = faults.find(({ toMs }) => toMs === Infinity);
  const time = `${Math.floor(test.now() / 1_000)} of ${test.plan.durationMs / 1_000} s`;
  return `${time}, ${count(writes.length, 'write')}${fault ? `; ${faultText(fault)}` : ''}`;
}

/** Rounds down, so that 100% means all, and keeps a share above zero from showing as 0%. */
function percentOf(share: number): string {
  return share > 0 && share < 0.001 ? 'below 0.1%' : `${Math.floor(1_000 * share) / 10}%`;
}

export function reportText(report: StressReport): string {
  const { nodes, settings, acknowledged, lost, availability, latency_ms: latency } = report;
  const row = (name: string, number: number | null, note = ''): string =>
    `  ${name.padEnd(14)}${(number?.toLocaleString('en') ?? '?').padStart(9)}  ${note}`.trimEnd();
  const reasons = (wanted: Failure['outcome']): string[] =>
    report.failures
      .filter(({ outcome }) => outcome === wanted)
      .map(({ count, reason }) => `      ${count.toLocaleString('en')} × ${reason}`);
  const present = report.failed_but_present;
  const ring = `${count(nodes.length, 'node')}${settings ? ` (${settingsText(settings)})` : ''}`;
  const faults = report.faults.map(({ from_ms, to_ms, ...fault }) => {
    return `  ${tenths(from_ms / 1_000)} s to ${tenths(to_ms / 1_000)} s: ${faultText(fault)}`;
  });
  const lines = [
    `${count(report.clients, 'client')} on ${ring}, seed ${report.seed}`,
    `  The clients were on ${report.client_nodes.join(', ') || 'no node'}.`,
    ...faults,
    '',
    row('acknowledged', acknowledged),
    row('lost', lost, lost ? `${percentOf(lost / acknowledged)} of the acknowledged` : ''),
    row('failed', report.failed, present ? `${present} took effect all the same` : ''),
    ...reasons('failed'),
    row('unknown', report.unknown, report.unknown ? 'no response; may have taken effect' : ''),
    ...reasons('unknown'),
    row(
      'not sent',
      report.not_sent,
      report.not_sent ? 'due while the client was still waiting' : '',
    ),
    '',
  ];
  if (availability !== null) lines.push(`Availability: ${percentOf(availability)}`);
  if (latency) {
    const { median, p99, max } = latency;
    lines.push(
      `Latency of a read and its write: median ${median} ms, 99% ${p99} ms, max ${max} ms`,
    );
  }
  const [leftover] = report.leftover_keys;
  if (leftover) lines.push(`May remain: the keys that begin with ${leftover.replace(/\d+$/, '')}`);
  return [...lines, verdictOf(report)].join('\n');
}

function verdictOf({ unjudged, lost, failed_but_present: present }: StressReport): string {
  const violations = [
    lost ? `The ring lost ${count(lost, 'acknowledged write')}.` : '',
    present ? `${count(present, 'definite failure')} took effect.` : '',
  ].filter(Boolean);
  if (violations.length > 0) return `✕ ${violations.join(' ')}`;
  if (unjudged) return `– No verdict, because ${unjudged}.`;
  return '✓ No acknowledged write was lost, and no definite failure took effect.';
}
