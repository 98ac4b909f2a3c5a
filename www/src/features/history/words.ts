/** The labels and sentences of the History view. */

import type { History, HistoryRequest, HistoryState } from '../../engine/types';
import { count, duration, seconds } from '../../state/text';
import {
  type Guarantee,
  type UncertainWrite,
  uncertaintyOf,
  type Verdict,
  verdictOn,
  writeToExplain,
} from './statements';

const SHOWN_MAX = 2;

const joined = (values: readonly (string | null)[], none: string): string =>
  values.length > SHOWN_MAX
    ? `${values.length} siblings`
    : values.map((value) => (value ?? none) || '(empty)').join(' | ');

export function requestText({ kind, outcome, values }: HistoryRequest): string {
  if (kind === 'delete') return 'delete';
  if (kind === 'put') return `write ${values[0] || '(empty)'}`;
  if (outcome !== 'ok') return 'read';
  return `read → ${joined(values, values.length > 1 ? 'tombstone' : 'nothing')}`;
}

/** How the request ended, or else how long it took. */
export function endingText(request: HistoryRequest): string {
  const { outcome, start, end } = request;
  const failure = { pending: 'waiting', timeout: 'timed out', refused: 'refused', ok: '' }[outcome];
  const ending = failure || duration((end?.ms ?? 0) - start.ms);
  const reason = uncertaintyOf(request)?.reason;
  if (!reason) return ending;
  return `${ending}, ${reason === 'sent again' ? reason : 'may take effect'}`;
}

export function stateText({ values, is_hint, is_down, disk }: HistoryState): string {
  if (is_down) return { intact: 'down', lost: 'disk lost', restored: 'restored from backup' }[disk];
  return values.length ? `${is_hint ? '✉ ' : ''}${joined(values, 'tombstone')}` : 'empty';
}

/** What a violating read did wrong, in a few words. */
export function violationText({ violation, values }: HistoryRequest): string {
  if (violation?.read_your_writes) return 'misses its own write';
  if (violation?.monotonic_reads) return 'goes back in time';
  if (violation?.acknowledged_writes) return 'stale';
  return values.length > 1 ? 'siblings' : 'not linearizable';
}

/** The second line of a request's bar. */
export const noteText = (request: HistoryRequest): string =>
  request.violation ? `✕ ${violationText(request)}` : endingText(request);

const NAMES: Record<Guarantee, string> = {
  linearizability: 'Linearizable',
  acknowledged_writes: 'No stale reads',
  read_your_writes: 'Read-your-writes',
  monotonic_reads: 'Monotonic reads',
};

export const NOT_CHECKED =
  'The check could not tell whether an earlier value is older than what these reads returned.';

export const headlineText = (status: Verdict['status']): string =>
  ({ met: 'Linearizable', broken: 'Not linearizable', 'not checked': 'Undecided' })[status];

/** Returns the name of the guarantee, and the result of its check. */
export function verdictText(verdict: Verdict): [name: string, result: string] {
  const name = NAMES[verdict.guarantee];
  if (verdict.status === 'met') return [name, 'met'];
  const result = verdict.status === 'broken' ? 'broken by' : 'not checked for';
  return [name, `${result} ${count(verdict.reads, 'read')}`];
}

function uncertaintyText({ reason, write }: UncertainWrite): string {
  const { client, kind, values, resent } = write;
  const what = kind === 'delete' ? 'delete' : `write of "${values[0]}"`;
  const subject = `${client ? `${client}'s` : 'The'} ${what}`;
  if (reason === 'timed out') {
    return `${subject} timed out. Such a write may still take effect later, or never.`;
  }
  const effect = write.outcome === 'ok' ? 'a second time' : 'whatever the first response was';
  const when = `${seconds(resent?.ms ?? 0)} s`;
  return `${subject} was sent again at ${when}. A retry may take effect ${effect}.`;
}

/** Returns the sentences that follow the headline. */
export function explanation(history: History, selected?: HistoryRequest): string {
  const { status } = verdictOn(history, 'linearizability');
  const write = writeToExplain(history, selected);
  const isOverwritable = status === 'met' && selected?.violation?.acknowledged_writes;
  const sentences = [
    history.undecided && `The check of this key stopped: ${history.undecided}.`,
    selected?.violation?.text,
    isOverwritable && 'A single copy could have overwritten that write.',
    write && uncertaintyText(write),
  ];
  return sentences.filter(Boolean).join(' ');
}
