/** Chooses the figure in the centre of the shop's ring: the one that matters now. */

import { plural } from '../../../shared/prose.ts';
import { hasLeft } from '../../engine/members';
import type { HealthReport, SideOutcomes } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { failedChanges, percent, staleReads } from '../../state/shop/outcomes';
import { type Progress, progressOf, wordsOfWork } from '../../state/shop/progress';
import { nounOf } from '../../state/shop/scenario';
import { hasSentTraffic, isUnderLoad, servedShare, shoppersOf } from '../../state/shop/traffic';
import { count, figure } from '../../state/text';
import { KEY_STATES } from '../shop/key-states';

export interface LargeNumber {
  /** The side of a partition that it counts. */
  title?: string;
  value: string;
  words: string;
  /** Replaces the words in a narrow ring. */
  brief: string;
  /** The price of the changes that did not fail. */
  staleReads?: number;
}

/** A ring that is `compared` with another keeps an incident's cost after the incident. */
export type Purpose = 'shop' | 'story' | 'compared';

const share = (part: number, whole: number): string => `${figure(part)} of ${figure(whole)}`;

export const hasFault = ({ incident }: RunView, { health, recovery }: HealthReport): boolean =>
  health.status === 'degraded' ||
  (recovery?.recovery_ms === null &&
    Boolean(incident?.causes.some((it) => it.to_ms === undefined)));

function failures({ outcomes }: HealthReport, purpose: Purpose): LargeNumber {
  const { part, whole } = failedChanges(outcomes);
  const stale = staleReads(outcomes).part;
  return {
    value: share(part, whole),
    words: 'cart changes failed',
    brief: 'changes failed',
    staleReads: stale > 0 || purpose === 'compared' ? stale : undefined,
  };
}

/** Returns one side's figures, for a design whose partition is drawn on one ring. */
export function sideNumber(name: string, { changes, stale_reads }: SideOutcomes): LargeNumber {
  const value = share(changes.failed, changes.failed + changes.acknowledged);
  const words = 'changes failed';
  return { title: name, value, words, brief: words, staleReads: stale_reads };
}

/** Counts the nodes that have yet to notice that a fault has ended. */
export function stillSuspecting(run: RunView, { health, suspicions }: HealthReport): LargeNumber {
  const { suspicious } = health.outstanding;
  const suspects = [...new Set(suspicions.map(({ whom }) => run.nodeName(whom)))].sort();
  const whom = suspects.length === 1 || suspects.length === 2 ? suspects.join(' or ') : 'others';
  const brief = `still ${plural(suspicious, 'suspects', 'suspect')} ${whom}`;
  return { value: count(suspicious, 'node'), words: brief, brief };
}

function served(run: RunView, report: HealthReport, asked: number): LargeNumber {
  const rate = figure(asked);
  if (!hasSentTraffic(run.actions, run.snap?.now ?? 0))
    return { value: rate, words: 'requests a second to serve', brief: 'a second to serve' };
  return {
    value: `${percent({ part: servedShare(report, run.incident), whole: 1 })} served`,
    words: `of ${rate} requests a second`,
    brief: `of ${rate} a second`,
  };
}

function caughtUp({ kind, done, total }: Progress, noun: string): LargeNumber {
  const [what, verb] = wordsOfWork(kind, noun);
  const words = `${plural(total ?? done, what)} ${verb}`;
  return { value: total === null ? figure(done) : share(done, total), words, brief: words };
}

export function largeNumber(run: RunView, report: HealthReport, purpose: Purpose): LargeNumber {
  const [{ keys, status }, nouns] = [report.health, `${nounOf(run)}s`];
  const total = KEY_STATES.reduce((sum, state) => sum + keys[state], 0);
  const asked = shoppersOf(run.actions)?.requests_per_second ?? 0;
  const hasChanges = (asked > 0 && nouns === 'carts') || failedChanges(report.outcomes).whole > 0;
  if (purpose !== 'story') {
    if (asked > 0 && status !== 'degraded' && isUnderLoad(report, run.incident))
      return served(run, report, asked);
    if (purpose === 'compared' && hasChanges) return failures(report, purpose);
    if (status !== 'recovering' && keys.lost > 0 && report.outcomes.writes_lost > 0)
      return { value: share(keys.lost, total), words: `${nouns} lost`, brief: `${nouns} lost` };
    if (hasChanges && hasFault(run, report)) return failures(report, purpose);
  }
  // A removed node's hints are readdressed to all of a key's replicas, so their number says little.
  const isReaddressed = report.recovery?.hints.some(
    ({ target }) => run.snap && hasLeft(run.snap.ring, run.nodeName(target)),
  );
  const countsHints = run.settings.hinted_handoff && !(isReaddressed && report.rebalancing);
  const progress = status === 'recovering' && progressOf(report, countsHints);
  if (progress) return caughtUp(progress, nounOf(run));
  return {
    value: share(keys.replicated, total),
    words: `${nouns} fully replicated`,
    brief: 'replicated',
  };
}
