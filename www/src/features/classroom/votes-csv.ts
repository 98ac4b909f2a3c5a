/** Formats vote counts as CSV: one row for each choice of each round. */

import { type Cell, csv } from '../../../shared/csv.ts';
import { save } from '../../ui/save';
import type { Poll } from './polls';

const COLUMNS = ['time', 'lesson', 'step', 'question', 'round', 'answer', 'correct', 'votes'];

/** `lastRounds` has each question's latest number, because several polls can be about one question. */
function rowsOf(poll: Poll, lastRounds: Map<string, number>): Cell[][] {
  const { lesson, step, question, choices, correct, rounds } = poll;
  const id = JSON.stringify([lesson, step, question]);
  const earlier = lastRounds.get(id) ?? 0;
  const verdict = (i: number) => (correct === undefined ? '' : i === correct ? 'yes' : 'no');
  return rounds.flatMap(({ opened, counts }, round) => {
    if (!counts?.some(Boolean)) return [];
    const [unsure = 0, ...votes] = counts;
    const number = earlier + round + 1;
    lastRounds.set(id, number);
    const head = [opened, lesson, step, question, number];
    return [
      ...choices.map((answer, i) => [...head, answer, verdict(i), votes[i] ?? 0]),
      [...head, 'Not sure', '', unsure],
    ];
  });
}

export const hasVotes = (polls: readonly Poll[]): boolean =>
  polls.some(({ rounds }) => rounds.some(({ counts }) => counts?.some(Boolean)));

export function votesCsv(polls: readonly Poll[]): string {
  const lastRounds = new Map<string, number>();
  return csv([COLUMNS, ...polls.flatMap((poll) => rowsOf(poll, lastRounds))]);
}

export const downloadVotes = (name: string, polls: readonly Poll[]): void =>
  save(`votes-${name}.csv`, new Blob([votesCsv(polls)], { type: 'text/csv' }));
