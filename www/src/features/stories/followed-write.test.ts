/** Which write is followed, and what its story says of a strict quorum. */

import { expect, test } from 'vitest';
import { plainText } from '../../state/node-marks';
import { EAST_CUT_OFF, kill } from '../../state/shop.test-support';
import { strictVerdict } from '../../state/strict-verdict';
import { isBookmark } from './query';
import { shopAfter, textOf } from './test-support';

const SLOW = 120_000;
const SAVED =
  'A strict quorum would have refused this write: W = 2, but only 1 replica could be reached. The sloppy quorum saved it.';
const ALIKE =
  'With 2 replicas, a strict quorum would have accepted this write too. The hint still matters: it is an extra copy';

test.each([
  ['two neighbours', {}, [kill('F'), kill('E'), 4000], SAVED],
  ['two neighbours, when every cart has a hint', {}, [kill('E'), kill('F'), 100_000], SAVED],
  ['a partition', {}, [EAST_CUT_OFF, 4000], SAVED],
  ['one kill', {}, [kill('E'), 4000], `${ALIKE}, from which E will catch up.`],
  ['two distant kills', { hinted_handoff: false }, [kill('E'), kill('K'), 4000], `${ALIKE}.`],
  [
    'a strict quorum',
    { quorum: 'strict' },
    [kill('E'), kill('F'), 4000],
    'Only a sloppy quorum would count hints toward W.',
  ],
])(
  'the write adds an item to a cart without a hint: %s',
  async (_, settings, script, ending) => {
    const { app, stories } = await shopAfter(settings, 3000, ...script);
    const keys = [];
    for (const open of [() => stories.followWrite(), () => stories.anotherOffer().act()]) {
      await open();
      const { key, steps } = stories.story;
      expect(plainText(steps.at(-1).text).slice(-ending.length)).toBe(ending);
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
    expect(textOf(await (await finder()).clearestWrite(103_000))).toContain(SAVED);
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
    expect(textOf(stories.story)).toContain(SAVED);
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
      expect(textOf(stories.story)).toMatch(new RegExp(`arrives at [${names}] `));
      await stories.leave();
    }
  },
  SLOW,
);

test('the verdict needs a hint, and claims a refusal only for unreachable replicas', () => {
  const write = {
    w: 2,
    acknowledged: 1,
    reachable: 1,
    hints: 2,
    absent: 'E and F',
    hasHandoff: true,
  };
  const verdict = (changes) => strictVerdict({ ...write, ...changes });
  expect([{ hints: 0 }, { reachable: 2 }, { reachable: undefined }].map(verdict)).toEqual([
    '',
    '',
    '',
  ]);
  expect(verdict({ w: 3, acknowledged: 0, reachable: 0 })).toContain('W = 3, but no replica could');
  expect(verdict({ w: 1 })).toMatch(
    /^With 1 replica, .* they are extra copies, from which E and F will/,
  );
  expect(verdict({ acknowledged: 3 })).toMatch(/^With 3 replicas/);
});
