// @ts-expect-error The page has no types for Node, on which this test runs.
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { FIGURE } from './difference';
import { shortHash } from './difference-trees';
import type { Replicas } from './difference-trial';
import { upTo } from './parts';
import { show } from './test-support';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const pathOf = (branch: number): number[] => (branch ? [...pathOf(branch >> 1), branch] : []);

/** The branches whose digits on screen differ. */
const unequal = ({ leaves, sides: [one, other] }: Replicas): number[] =>
  upTo(2 * leaves).filter((branch) => shortHash(one, branch) !== shortHash(other, branch));

test('any set of changed carts changes exactly the MD5 hashes above them', async () => {
  for (const bits of upTo(256).slice(1)) {
    const changed = upTo(8).filter((leaf) => bits & (1 << leaf));
    const { result, caption } = await show(FIGURE, 0, { changed });
    const above = new Set(changed.flatMap((leaf) => pathOf(8 + leaf)));
    expect(new Set(unequal(result))).toEqual(above);
    expect(caption).toContain(`so did ${above.size} of 15 hashes`);
    const [, root, left, right] = result.sides[0].hashes;
    expect(root).toBe(md5(`${left}${right}`));
  }
}, 60_000);

test.each([0, 1, 2])('difference %i takes 13 hashes, and a wrong turn two more', async (hidden) => {
  const [, ...path] = unequal((await show(FIGURE, 1, { hidden })).result);
  expect(path).toHaveLength(6);
  for (const [depth, branch] of path.entries()) {
    const open = (last: number) =>
      show(FIGURE, 1, { hidden, opened: [...path.slice(0, depth), last] });
    const [right, wrong] = [await open(branch), await open(branch ^ 1)];
    const sent = Math.min(13, 5 + 2 * depth);
    expect(right.picture).toMatch(RegExp(`^${sent} hashes sent ${64 - (32 >> depth)} of 64`));
    expect(wrong.picture).toMatch(RegExp(`^${sent} hashes sent ${64 - (64 >> depth)} of 64`));
    expect(wrong.caption).toContain('the same hash');
    expect([right.isReached, wrong.isReached]).toEqual([depth === 5, false]);
  }
});

test.each([
  [0, ['[A:1]', '[A:1, B:1]'], 'B'],
  [1, ['[A:2]', '[A:1, B:1]'], 'both'],
  [2, ['[A:2]', '[A:1]'], 'A'],
])('in difference %i, of %j anti-entropy keeps %s', async (hidden, clocks, kept) => {
  for (const choice of ['A', 'B', 'both'] as const) {
    const { picture, isReached } = await show(FIGURE, 2, { hidden, choice });
    expect([picture.match(/\[.*?\]/g), isReached]).toEqual([clocks, choice === kept]);
  }
});
