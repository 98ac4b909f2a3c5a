import { expect, test } from 'vitest';
import { type Acts, branchesOf, lineName } from './branches';
import type { KeptRun } from './runs';

const OWN = { at_ms: 9000, heal: {} };
const crash = (at_ms: number, node: string) => ({ at_ms, crash: { node } });
const scenario = (script: object[], seed = 'heron-7'): string =>
  JSON.stringify({ version: 1, seed, script });
const run = (text: string, end_ms = 12_000): KeptRun => ({
  name: 'Carts',
  scenario: text,
  given: 1,
  at_ms: end_ms,
  end_ms,
});
const acts: Acts = {
  [lineName(crash(1500, 'D'))]: 'D crashed',
  [lineName(crash(4000, 'E'))]: 'E crashed',
};

test('another future is named by what only it has, or else by what it lacks', () => {
  const plain = scenario([OWN]);
  const without = branchesOf([run(plain)], scenario([OWN, crash(1500, 'D')]), acts);
  expect(without.futures).toMatchObject([
    { from_ms: 1500, to_ms: 12_000, name: 'without “D crashed”' },
  ]);
  const other = scenario([OWN, crash(1500, 'D')]);
  expect(branchesOf([run(other)], plain, acts).futures).toMatchObject([
    { from_ms: 1500, name: 'with “D crashed”' },
  ]);
  // Both have an act of their own, and part at the earlier one.
  const late = scenario([OWN, crash(4000, 'E')]);
  const both = [
    { from_ms: 1500, name: 'with “E crashed”' },
    { from_ms: 1500, name: 'without “D crashed”' },
  ];
  expect(branchesOf([run(late), run(plain)], other, acts).futures).toMatchObject(both);
});

test('a run of another ring is no future of this one', () => {
  const elsewhere = run(scenario([OWN], 'teal-3'));
  const { futures, others } = branchesOf([elsewhere], scenario([OWN]), acts);
  expect(futures).toEqual([]);
  expect(others).toEqual([{ run: elsewhere, name: 'Carts' }]);
});

test('the same run is offered once, and futures of another ring are told apart', () => {
  const plain = scenario([OWN]);
  expect(branchesOf([run(plain)], plain, acts)).toEqual({ futures: [], others: [] });
  const killed = scenario([OWN, crash(1500, 'D')]);
  const { others } = branchesOf([run(plain), run(killed), run(plain)], scenario([], 'x'), acts);
  expect(others.map(({ name }) => name)).toEqual(['Carts', 'Carts, with “D crashed”']);
});

test('an act whose words are not known leaves the run its own name', () => {
  const unknown = run(scenario([OWN, crash(2000, 'A')]));
  expect(branchesOf([unknown], scenario([OWN]), acts).futures[0]?.name).toBe('Carts');
});

test('runs that differ only in their seeds are numbered, also if a stored name has the seed', () => {
  const stored = { ...run(scenario([OWN], 'eider-7')), name: 'Carts, eider-7' };
  const { others } = branchesOf([run(scenario([OWN], 'teal-3')), stored], scenario([OWN]), acts);
  expect(others.map(({ name }) => name)).toEqual(['Carts, run 2', 'Carts, run 1']);
});
