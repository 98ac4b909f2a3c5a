/** What a story shows of two versions, under each versioning. */

import { expect, test } from 'vitest';
import { plainText } from '../../state/node-marks';
import { whyConcurrent } from './clocks';
import { shopAfter } from './test-support';

const put = (value: string, via: string) => ({ put: { key: 'k', value, via } });

/** Two clients write without a context: through one of the key's replicas, or through two. */
async function comparisonAfter(versioning: string, isSameNode: boolean) {
  const shop = await shopAfter({ versioning }, 1000);
  const { walk } = await shop.app.session.ask('read', { question: ['key', 'k'] });
  const [one, other] = walk
    .map(({ node }) => shop.app.run.nodeName(node))
    .slice(0, 2)
    .sort();
  await shop.run(put('tea', one), 500, put('jam', isSameNode ? one : other), 500);
  const find = await shop.finder();
  const story = await (find.moment.report.discarded.length > 0
    ? find.example('lost')
    : find.key('k'));
  const { comparison } = story.steps.find((step) => step.comparison) ?? {};
  const rows = comparison?.rows.map(({ value, entries, dot = '', unseen = '' }) => {
    const marked = entries.map(({ text, isAhead }) => (isAhead ? `[${text}]` : text));
    const row = [value, ...marked, dot, unseen].join(' ').trim();
    return row.replaceAll(one, 'X').replaceAll(other, 'Y');
  });
  return { comparison, rows, one, other };
}

test.each(['dotted', 'vector-clock'])('under %s, each clock is ahead in one entry', async (it) => {
  const { comparison, rows, one, other } = await comparisonAfter(it, false);
  expect(rows).toEqual(['“tea” [X:1] Y:0', '“jam” X:0 [Y:1]']);
  expect(plainText(whyConcurrent(comparison))).toContain(
    `ahead at ${one}, and the other at ${other}`,
  );
});

test('dotted siblings of one coordinator are told apart by their dots', async () => {
  const { comparison, rows } = await comparisonAfter('dotted', true);
  expect(rows).toEqual(['“tea” X:1 X:1 X:2', '“jam” [X:2] X:2 X:1']);
  expect(plainText(whyConcurrent(comparison))).toContain('the other’s dot');
});

test('last write wins shows the timestamps, and marks the later', async () => {
  const { comparison, rows } = await comparisonAfter('last-write-wins', false);
  expect([comparison.title, `${rows}`]).toEqual([
    'Timestamps',
    expect.stringMatching(/^“tea” 1\.0\d\d s,“jam” \[1\.5\d\d s\]$/),
  ]);
});
