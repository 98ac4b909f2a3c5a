import { expect, test } from 'vitest';
import { laidOut } from './text';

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
