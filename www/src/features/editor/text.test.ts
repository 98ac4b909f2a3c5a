import { expect, test } from 'vitest';
import { laidOut, repairOf } from './text';

test('what fits into a line stands in one, and it is the same JSON', () => {
  const json = {
    version: 1,
    title: 'two\nlines',
    config: { nodes: 6, n: 3 },
    script: [
      { at_ms: 1, put: { key: 'cart:ann', value: 'milk, eggs, jam, tea, and so on' } },
      { at_ms: 2, heal: {} },
    ],
  };
  const text = laidOut(json);
  expect(JSON.parse(text)).toEqual(json);
  expect(text.split('\n')).toContain('  "config": { "nodes": 6, "n": 3 },');
  expect(text.split('\n')).toContain('    { "at_ms": 2, "heal": {} }');
});

test('a repair is offered where one number is the nearest', () => {
  const repair = (found: string, allowed: string) =>
    repairOf({ path: 'config.w', found, allowed, place: [0, 1] });
  expect(repair('4', '1 to 3 (N is 3)')).toBe('3');
  expect(repair('-1', 'a number from 0 to 36000000')).toBe('0');
  expect(repair('1.5', '1 to 3')).toBe('');
  expect(repair('"four"', '1 to 3')).toBe('');
  expect(repair('3', 'the number of nodes, 2')).toBe('');
});
