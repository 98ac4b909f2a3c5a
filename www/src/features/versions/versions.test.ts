import { expect, test } from 'vitest';
import { cellsOf, depths } from './graph';

const from = (...covers: number[][]) => covers.map((one) => ({ covers: one }));

test('siblings stand side by side, and what covers both comes after them', () => {
  const made = from([], [0], [0], [1, 2]);
  expect(depths(made)).toEqual([0, 1, 1, 2]);
  const cells = cellsOf(made, 4);
  expect(cells[2]).toEqual({ column: 1, row: 1, rows: 2 });
  expect(cells[3]).toEqual({ column: 2, row: 0, rows: 1 });
});

test('where there is no room the newest are drawn', () => {
  expect(cellsOf(from([], [0], [1]), 2)).toEqual([
    null,
    { column: 0, row: 0, rows: 1 },
    { column: 1, row: 0, rows: 1 },
  ]);
  const beside = cellsOf(from([], [], [], [], []), 4);
  expect(beside.map((cell) => cell?.row)).toEqual([undefined, undefined, 0, 1, 2]);
});
