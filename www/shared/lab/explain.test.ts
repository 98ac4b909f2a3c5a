import { expect, test } from 'vitest';
import type { Explanation } from './explanation.ts';
import { type Lab, parseLab } from './file.ts';
import { STARTER } from './source.ts';
import { CART, check, solution } from './test-support.ts';

const TAGGED = solution('tagged-adds');
const only = (index: number): Lab => ({
  ...CART,
  cases: CART.cases.slice(index, index + 1),
  random: undefined,
  laws: undefined,
});
const explained = async (source: string, lab: Lab) =>
  (await check(source, lab)).tests[0]?.explanation as Explanation;

test('cards name the operations, and have the items that the solution returns', async () => {
  const { cards, wrong } = await explained(STARTER, only(1));
  expect(cards.map(({ title, items, parents }) => [title, items, parents.toSorted()])).toEqual([
    ['Ann adds eggs', ['eggs'], []],
    ['Ann removes eggs', [], [0]],
    ['Bob adds jam', ['eggs', 'jam'], [0]],
    ['Ann merges 2 siblings', ['eggs', 'jam'], [1, 2]],
  ]);
  expect(wrong).toMatchObject({ card: 3, expected: ['jam'] });
});

test.each([
  [
    solution('two-sets'),
    2,
    2,
    'add(), the cart has no eggs, although Ann added that item in step 3',
  ],
  [solution('two-sets'), 3, 3, 'Ann’s remove in step 3 had not seen Bob’s add in step 4'],
  [TAGGED.replace('...seen]', ']'), 1, 1, 'remove(), the cart contains eggs, although Ann removed'],
  [
    STARTER.replace('[...new Set(siblings.flat())]', 'siblings.flat()'),
    0,
    3,
    'milk more than once',
  ],
  [`${STARTER}\nmerge = (all) => all[0] ?? ['tea'];`, 0, 0, 'merge(), the cart contains tea'],
  [`${STARTER}\nitems = (cart) => cart[0].length && cart;`, 1, 0, 'items() threw TypeError'],
])('the first wrong cart is found and explained (%#)', async (source, index, card, sentence) => {
  const { wrong } = await explained(source, only(index));
  expect(wrong).toMatchObject({ card, sentence: expect.stringContaining(sentence) });
});

test('a case that does not expect the add-wins result is judged only at its end', async () => {
  const steps = ['eggs', 'jam'].map((add) => ({ add, via: 'A' }));
  const lab = parseLab(
    JSON.stringify({ lab: 1, cases: [{ name: 'Mine', steps, items: ['jam'] }] }),
  );
  const { cards, wrong } = await explained(`${STARTER}\nadd = () => ['tea'];`, lab);
  expect(wrong.card).toBe(cards.length - 1);
  expect(wrong.sentence).toContain('has no jam, although this test expects that item');
});
