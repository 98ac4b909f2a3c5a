/** Formats vote counts as CSV: one row for each choice of each round. */

import { type Cell, csv } from '../../../shared/csv.ts';
import { save } from '../../ui/save';
import type { Poll } from './polls';

const COLUMNS = ['time', 'lesson', 'step', 'question', 'round', 'answer', 'correct', 'votes'];

function rowsOf({ lesson, step, question, choices, correct, rounds }: Poll): Cell[][] {
  const verdict = (i: number) => (correct === undefined ? '' : i === correct ? 'yes' : 'no');
  return rounds.flatMap(({ opened, counts }, round) => {
    if (!counts?.some(Boolean)) return [];
    const [unsure = 0, ...votes] = counts;
    const head = [opened, lesson, step, question, round + 1];
    return [
      ...choices.map((answer, i) => [...head, answer, verdict(i), votes[i] ?? 0]),
      [...head, 'Not sure', '', unsure],
    ];
  });
}

export const hasVotes = (polls: readonly Poll[]): boolean =>
  polls.some(({ rounds }) => rounds.some(({ counts }) => counts?.some(Boolean)));

export const votesCsv = (polls: readonly Poll[]): string =>
  csv([COLUMNS, ...polls.flatMap(rowsOf)]);

export const downloadVotes = (name: string, polls: readonly Poll[]): void =>
  save(`votes-${name}.csv`, new Blob([votesCsv(polls)], { type: 'text/csv' }));
