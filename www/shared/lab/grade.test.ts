import { describe, expect, test } from 'vitest';
import { type Lab, parseLab } from './file.ts';
import type { Report } from './report.ts';
import { STARTER } from './source.ts';
import { CART, check, Sim, solution } from './test-support.ts';

const TAGGED = solution('tagged-adds');
const FIXED: Lab = { ...CART, random: undefined, laws: undefined };
const RANDOM = 4;
const passes = ({ tests }: Report) =>
  tests.map(({ passed }) => (passed ? 'ok' : 'fails')).join(' ');
const labOf = (steps: object[], more = {}) =>
  parseLab(JSON.stringify({ lab: 1, cases: [{ name: 'Mine', steps }], ...more }));

describe('the cart lab', () => {
  // The four fixed cases, the random histories, and the three laws.
  test.each([
    ['first sibling', solution('first-sibling'), 'fails fails ok ok fails fails ok ok', 4],
    ['union', STARTER, 'ok fails ok ok fails ok ok ok', 6],
    ['two sets', solution('two-sets'), 'ok ok fails fails fails ok ok ok', 7],
    ['counters', solution('counters'), 'ok ok ok ok fails ok ok ok', 9],
    ['tagged adds', TAGGED, 'ok ok ok ok ok ok ok ok', 15],
  ])('grades %s', async (_, source, expected, score) => {
    const report = await check(source);
    expect([passes(report), report.score, report.maxScore]).toEqual([expected, score, 15]);
  });

  test('a solution that special-cases the fixed inputs fails the random histories', async () => {
    const cheat = `${STARTER}
      items = (cart) => ([...cart].sort().join() === 'eggs,jam' ? ['jam'] : cart);`;
    expect(passes(await check(cheat))).toMatch(/^ok ok ok ok fails/);
  });

  test.each([
    ['removes only one tag', '...seen]', '...seen.slice(0, 1)]'],
    ['forgets earlier removes', '[...cart.removed, ...seen]', 'seen'],
    [
      'skips the add of an item that is there',
      'id) {',
      'id) { if (items(cart).includes(item)) return cart;',
    ],
  ])('random histories catch a solution that %s', async (_, right, wrong) => {
    const { tests } = await check(TAGGED.replace(right, wrong), { ...CART, laws: undefined });
    expect(tests[RANDOM]?.message).toMatch(/^Expected .*; got /);
    expect(tests[RANDOM]?.trace?.length).toBeLessThanOrEqual(8);
  });

  test('a failing history is shrunk to the fewest steps that show the fault', async () => {
    const { tests } = await check(STARTER, { ...CART, laws: undefined });
    const verbs = tests[RANDOM]?.trace?.map(({ action }) => action.split(' ')[0]);
    expect(verbs).toHaveLength(6);
    expect(verbs).toEqual(expect.arrayContaining(['Add', 'Network', 'Remove', 'The', 'Read']));
  });

  test('a failed case is a scenario without code that replays its siblings', async () => {
    const { message, scenario = '', trace } = (await check(STARTER, FIXED)).tests[1] ?? {};
    expect(message).toBe('Expected jam; got eggs, jam.');
    expect(scenario).not.toContain('function');
    const sim = new Sim(scenario);
    sim.seek(JSON.parse(scenario).until_ms);
    const lastGet = sim.ops().find(({ kind }) => kind === 'get');
    expect(lastGet?.versions.map(({ value }) => value)).toEqual(trace?.at(-1)?.read);
    expect(lastGet?.versions).toHaveLength(2);
  });
});

describe('the laws', () => {
  const laws = async (source: string) =>
    (await check(source, { ...CART, random: undefined })).tests.slice(-3);

  test('a merge of only two siblings is not associative', async () => {
    const [, law] = await laws(TAGGED.replace('const adds', 'siblings.splice(2); const adds'));
    expect(law?.message).toMatch(/^merge\(\[merge\(\[a, b\]\), c\]\) gives .*merge\(\[a, b, c\]\)/);
    expect(law?.carts).toHaveLength(3);
  });

  test('concatenation is not idempotent', async () => {
    const found = await laws(STARTER.replace('[...new Set(siblings.flat())]', 'siblings.flat()'));
    expect(found.map(({ passed }) => passed)).toEqual([true, true, false]);
  });

  test.each(['hidden', 'after_due_date'])('a visible law quotes no %s test', async (visibility) => {
    const steps = (item: string) => [{ add: item, via: 'A' }];
    const secret = { name: 'Secret', steps: steps('caviar'), visibility };
    const open = { name: 'Open', steps: steps('tea') };
    const grade = async (source: string, cases: object[]) =>
      (await check(source, labOf([], { cases, laws: {} }))).tests.slice(-3);
    const doubles = STARTER.replace('[...new Set(siblings.flat())]', 'siblings.flat()');
    const throws = `${STARTER} merge = (all) => { if (all[1]) throw all; return all.flat(); };`;
    for (const source of [doubles, throws]) {
      const [alone, both] = [await grade(source, [secret]), await grade(source, [secret, open])];
      expect(JSON.stringify([alone, both])).not.toContain('caviar');
      expect([alone[2]?.passed, both[2]?.message]).toEqual([false, expect.stringContaining('tea')]);
    }
    expect((await grade(TAGGED, [secret])).map(({ passed }) => passed)).toEqual([true, true, true]);
  });

  test('a cart that is always empty earns nothing', async () => {
    expect((await check(`${STARTER} items = () => [];`)).score).toBe(0);
  });
});

describe('a teacher’s lab', () => {
  test('without items, add-wins semantics give the expected cart', async () => {
    const steps = [
      { add: 'tea', via: 'A' },
      { crash: { node: 'A' } },
      { add: 'figs', via: 'B' },
      { restart: { node: 'A' } },
      { remove: 'tea', via: 'C' },
    ];
    const { tests } = await check(`${STARTER} remove = (cart) => cart;`, labOf(steps));
    expect(tests.map(({ message }) => message)).toEqual(['Expected figs; got figs, tea.']);
  });

  const alone = { cut: { from: ['A'], to: ['B', 'C', 'D', 'E', 'F'] } };
  test.each([
    [[{ add: 'tea', via: 'Z' }], {}, /^cases\[0\]\.steps\[0\]: .*"Z"/],
    [[{ cut: { from: 'A' } }], {}, /^cases\[0\]\.steps\[0\]: .*cut/],
    [[alone, { add: 'tea', via: 'A' }], {}, /^cases\[0\]\.steps\[1\]: the ring failed the get/],
    [[{ heal: {} }], { config: { w: 9 } }, /^config\.w: found 9/],
    [[{ ad: 'tea' }], {}, /^cases\[0\]\.steps\[0\]: found an unknown field "ad"/],
    [[{ add: 'tea' }], {}, /^cases\[0\]\.steps\[0\]\.via: found nothing/],
    [[{ heal: {} }], { lab: 2 }, /^lab: found 2, allowed 1$/],
    [[{ heal: {} }], { random: { histories: 0 } }, /^random\.histories: found 0/],
  ])('is refused even when the solution cannot load: %j %j', async (steps, more, error) => {
    await expect(async () => check('(', labOf(steps, more))).rejects.toThrow(error);
  });
});
