import { expect, test } from 'vitest';
import { divergenceBy } from './divergence';

const NAMES = [...'ABCDE'];

/** A and B are on the first side, and have not heard that E has joined the second. */
function ring({ isTotal = true, first = {}, observed = {}, second = {} } = {}) {
  const partition = {
    sides: [
      [0, 1],
      [2, 3, 4],
    ],
    isTotal,
  };
  return NAMES.map((name, id) => {
    const isFirst = id < 2;
    const nodes = NAMES.slice(0, isFirst ? 4 : 5).map((known) => ({ name: known }));
    const view = { revision: nodes.length, ring: { nodes } };
    const report = { partition, partitionSerial: 1 };
    const member = { id, name, state: 'up', isLinked: true, ...(isFirst ? first : second) };
    return { ...member, observed: { view, report, ...(isFirst && observed) } };
  });
}

test.each([
  ['a node of the outdated side', 'A', {}, true],
  ['a node of the side that is shown', 'C', {}, false],
  [
    'a node without a link, which either side may record',
    'C',
    { second: { isLinked: false } },
    true,
  ],
  ['a node whose side has lost its views', 'A', { observed: { isViewLost: true } }, false],
  ['a node whose whole side is down', 'A', { first: { state: 'killed' } }, false],
  ['a node in a partition that does not list every member', 'A', { isTotal: false }, false],
])('the removal of %s', (_, node, options, isRefused) => {
  expect(divergenceBy([{ leave: { node } }], ring(options)) !== '').toBe(isRefused);
});

test('a node may join the side that is shown', () => {
  expect(divergenceBy([{ join: { name: '' } }], ring())).toBe('');
});
