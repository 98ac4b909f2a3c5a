/** Formats vote counts as CSV (RFC 4180): one row for each choice of each round. */

import type { Poll } from './polls';

const COLUMNS = ['time', 'lesson', 'step', 'question', 'round', 'answer', 'correct', 'votes'];
/** Makes Excel read the file as UTF-8. */
const BOM = '\ufeff';
/** A formula at the start of a cell. In some locales a semicolon starts a new cell. */
const FORMULA = /(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g;

/** Lessons come from anywhere, so a spreadsheet must never evaluate their text. */
function cell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = value.replace(/[\s\p{Cc}]+/gu, ' ').replace(FORMULA, "$1'");
  return `"${text.replaceAll('"', '""')}"`;
}

function rowsOf({ lesson, step, question, choices, correct, rounds }: Poll): (string | number)[][] {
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
  BOM + [COLUMNS, ...polls.flatMap(rowsOf)].map((row) => `${row.map(cell).join(',')}\r\n`).join('');
