import { expect, test } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { openApp } from '../../state/test-engine';
import { undecidedPredictions } from './undecided';

const { session } = await openApp();

function predicting(...counts: number[]) {
  const choices = counts.map((count) => ({ text: `${count}`, when: { hints: { count } } }));
  return { say: 'Wait.', at_ms: 500, ask: { question: 'Hints?', choices, right: 'R', wrong: 'W' } };
}

async function errorsIn(...guide: object[]): Promise<string[]> {
  const text = JSON.stringify({ version: 1, until_ms: 900, guide });
  const errors = await undecidedPredictions(session, JSON.parse(text), text);
  for (const { place } of errors) expect(text.slice(0, place[0])).toMatch(/"choices":$/);
  return errors.map(({ path, found }) => `${path}: ${found}`);
}

test.each([
  [[0, 1], []],
  [[0, 1, 0], ['guide[0].ask.choices: that choices 1 and 3 hold']],
  [[1, 2], ['guide[0].ask.choices: that no choice holds']],
])('a prediction of %j hints needs exactly one true choice', async (counts, errors) => {
  expect(await errorsIn(predicting(...counts))).toEqual(errors);
});

test('a prediction that depends on the reader’s commands is not judged', async () => {
  const kill = { say: 'Kill C.', until: { counter: { name: 'crashes', at_least: 1 } } };
  expect(await errorsIn(kill, predicting(1, 2))).toEqual([]);
});

test.each(process.env.ALL_SEEDS ? LESSONS : LESSONS.slice(5, 6))(
  'lesson $number has no such error',
  async ({ scenario }) => expect(await undecidedPredictions(session, scenario, '')).toEqual([]),
  60_000,
);
