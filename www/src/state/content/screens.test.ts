import { expect, test } from 'vitest';
import type { Screen, Step, Table } from './format';
import { screenOf } from './screens';

const tableOf = (cell: string): Table => ({ columns: ['Node'], rows: [{ cells: [cell] }] });

test.each<[string, Omit<Screen, 'say'>]>([
  ['a table', { table: tableOf('B') }],
  ['a look', { look: { view: 'clocks' } }],
])('a screen with %s shows only that, and one without shows its step’s picture', (_, picture) => {
  const own = { say: 'Own.', ...picture };
  const ofStep = { look: { view: 'ring' }, table: tableOf('A') } as const;
  const step: Step = { say: 'Step.', ...ofStep, before: [own], after: [{ say: 'Bare.' }, own] };
  expect([-1, 1, 2].map((number) => screenOf(step, number))).toEqual([
    own,
    { say: 'Bare.', ...ofStep },
    own,
  ]);
});
