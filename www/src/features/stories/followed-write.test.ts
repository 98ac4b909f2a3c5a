/** Which write is followed, and what its story says of a strict quorum. */

import { expect, test } from 'vitest';
import { EAST_CUT_OFF, kill } from '../../state/shop.test-support';
import { isBookmark } from './query';
import { shopAfter } from './test-support';

const SLOW = 120_000;
const SAVED = { is: 'step-strict-refuses', need: 2, reachable: 1 };
const ALIKE = { is: 'step-strict-accepts', acknowledged: 2, hasHandoff: true };
const STRICT = { is: 'step-fallbacks', isSloppy: false };

const endingOf = ({ steps }) => steps.at(-1).statements[0];

test.each([
  ['two neighbours', {}, [kill('F'), kill('E'), 4000], SAVED],
  ['two neighbours, when every cart has a hint', {}, [kill('E'), kill('F'), 100_000], SAVED],
  ['a partition', {}, [EAST_CUT_OFF, 4000], SAVED],
  ['one kill', {}, [kill('E'), 4000], { ...ALIKE, absent: ['E'] }],
  [
    'two distant kills',
    { hinted_handoff: false },
    [kill('E'), kill('K'), 4000],
    { ...ALIKE, hasHandoff: false },
  ],
  ['a strict quorum', { quorum: 'strict' }, [kill('E'), kill('F'), 4000], STRICT],
])(
  'the write adds an item to a cart without a hint: %s',
  async (_, settings, script, ending) => {
    const { app, stories } = await shopAfter(settings, 3000, ...script);
    const keys = [];
    for (const open of [() => stories.followWrite(), () => stories.anotherOffer().act()]) {
      await open();
      const { key, steps } = stories.story;
      expect(endingOf(stories.story)).toMatchObject(ending);
      const before = app.run.snap.key;
      expect(before.holders.filter(({ kind }) => kind === 'hint')).toEqual([]);
      await stories.player.move(steps.length - 1);
      const items = ({ alive }) =>
        alive.map(({ value }) => value.split(',').filter(Boolean).length);
      expect(items(app.run.snap.key)).toEqual([items(before)[0] + 1]);
      keys.push(key);
    }
    expect(keys[0]).not.toBe(keys[1]);
  },
  SLOW,
);

test(
  'without a cart that lacks a hint, the write still needs a fallback node',
  async () => {
    const { finder } = await shopAfter({}, 3000, kill('E'), kill('F'), 100_000);
    expect(endingOf(await (await finder()).clearestWrite(103_000))).toEqual(SAVED);
  },
  SLOW,
);

test(
  'a released link follows the next affected write, and a damaged one is refused',
  async () => {
    const { finder, stories } = await shopAfter({}, 3000, kill('E'), kill('F'), 20_000);
    const { steps } = await (await finder()).nextWrite();
    const link = { query: { is: 'write' }, at_ms: 23_000, step: 0 };
    await stories.reopen(link);
    expect(stories.story.steps).toEqual(steps);
    await stories.leave();
    await stories.reopen({ query: { is: 'write', after_ms: 0 }, at_ms: 23_000, step: 0 });
    expect(endingOf(stories.story)).toEqual(SAVED);
    expect(isBookmark({ ...link, query: { is: 'write', after_ms: 'x' } })).toBe(false);
  },
  SLOW,
);

test(
  'a link with `via` follows a write that arrived on that side of a partition',
  async () => {
    const { stories } = await shopAfter({}, 3000, EAST_CUT_OFF, 6000);
    const sides = { CFIL: [2, 5, 8, 11], ABDEGHJK: [0, 1, 3, 4, 6, 7, 9, 10] };
    for (const [names, via] of Object.entries(sides)) {
      await stories.reopen({ query: { is: 'write', via }, at_ms: 9000, step: 0 });
      expect(names).toContain(stories.story.steps[0].statements.at(-1).node);
      await stories.leave();
    }
  },
  SLOW,
);
