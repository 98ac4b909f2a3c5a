/** The story's path. Random visitors in tests/screen check that each statement is true. */

import { expect, test } from 'vitest';
import type { Snapshot } from '../engine/protocol';
import { CART, FIRST_MINUTE } from '../state/content/scenarios';
import { listOf } from '../state/name-lists';
import { openApp } from '../state/test-engine';
import { narrateFirstMinute } from './disturbance';
import { labelOf } from './first-words';
import { sentenceOf } from './sentences';
import { commandsOf } from './statements';

async function firstMinute(settings = {}) {
  const { run, ui, actions, session, playback } = await openApp();
  await actions.load({ ...FIRST_MINUTE, config: { ...FIRST_MINUTE.config, ...settings } });
  ui.select({ tab: 'key', key: CART });
  await session.pull();
  const told = () => narrateFirstMinute(run, run.snap as Snapshot);
  const act = async (command: object, ...further: object[]) => {
    await actions.command(command, further);
    while (told().action?.do === 'continue') {
      const beat = await session.ask('beat', {});
      if (!beat) break;
      await playback.seek(beat.to_ms);
    }
  };
  /** Presses the main button until it leaves the first minute. Returns its labels. */
  const follow = async (most: number) => {
    const labels: string[] = [];
    for (let { action } = told(); action && labels.length < most; { action } = told()) {
      labels.push(labelOf(action));
      if (!('command' in action)) break;
      await act(...commandsOf(action));
    }
    return labels;
  };
  return { act, follow, caption: () => sentenceOf(told().statement) };
}

test('the main button tells the story of hinted handoff', async () => {
  const { follow, caption } = await firstMinute();
  expect(await follow(9)).toEqual([
    'Add milk',
    'Kill C',
    'Add eggs',
    'Kill B too',
    'Add jam',
    'Restart both',
    'Take the course',
  ]);
  expect(caption()).toContain('That was hinted handoff');
});

test.each(['A', 'AB', 'ABC', 'CD', 'DEF', 'ABCD', 'BCDEF', 'ABCDEF'])(
  'the offered actions reach a handoff after killing %s',
  async (killed) => {
    const { act, follow } = await firstMinute();
    for (const node of killed) await act({ crash: { node } });
    expect((await follow(12)).at(-1)).toBe('Take the course');
  },
);

test('the main button makes siblings across a partition, and merges them', async () => {
  const { act, follow, caption } = await firstMinute();
  await follow(1);
  await act({ cut: { from: ['A', 'B'], to: ['C', 'D', 'E', 'F'] } });
  const expected = ['Add eggs', 'Bob adds jam on the other side', 'Heal the network'];
  expect(await follow(3)).toEqual(expected);
  expect(caption()).toContain('2 concurrent versions');
  expect(await follow(2)).toEqual(['Read the cart', 'Add tea']);
});

test('a write is said to be lost once all its disks are', async () => {
  const { act, follow, caption } = await firstMinute();
  await follow(1);
  for (const node of 'AB') await act({ crash: { node, disk: 'lose' } });
  expect(caption()).not.toContain('it is lost');
  await act({ crash: { node: 'C', disk: 'lose' } });
  expect(caption()).toContain('it is lost');
});

test('both hints are named', async () => {
  const { act, follow, caption } = await firstMinute();
  for (const node of 'BC') await act({ crash: { node } });
  await follow(1);
  await act({ crash: { node: 'F' } });
  expect(caption()).toMatch(
    /without B and C\. A stores it, and D and E keep hints until B and C return/,
  );
});

test('the sloppy quorum is named where a majority would refuse', async () => {
  const { follow, caption } = await firstMinute();
  const after = (presses: number) => follow(presses).then(caption);
  expect([await after(3), await after(1), await after(1)]).toEqual([
    'A and B acknowledged the write first (W = 2). D stores a hinted replica until C recovers.',
    'With only 1 of 3 replicas up, a majority quorum would refuse a write. Can Ann still add to her cart?',
    expect.stringMatching(
      /^A majority quorum would have refused this write\. .* sloppy .* fallback node [DE] toward W = 2\.$/,
    ),
  ]);
});

test.each([
  [{}, 'A', /^A is down/, /^B and C acknowledged/, 'Kill C too'],
  [{}, 'CEF', /^C is down/, /first \(W = 2\)\. D stores/, 'Kill B too'],
  [{}, 'ABC', /^With no replica up/, /fallback nodes . and . toward/, 'Restart all 3'],
  [{}, 'BCEF', /^With only 1 of 3/, /fallback node D toward/, 'Restart both'],
  [{ quorum: 'strict' }, 'C', /^C is down/, /first \(W = 2\)\. D stores/, 'Restart C'],
  [{ quorum: 'strict' }, 'BC', /^B and C are down/, /timed out|failed/, 'Restart B'],
  [{ w: 3 }, 'C', /^With only 2 of 3 replicas up, a strict/, /^A strict .* W = 3/, 'Restart C'],
  [{ n: 2, r: 1, w: 1 }, 'B', /^B is down/, /first \(W = 1\)\. C/, 'Restart B'],
  [{ n: 4 }, 'C', /^C is down/, /first \(W = 2\)/, 'Restart C'],
  [{ n: 4 }, 'BC', /^B and C are down/, /first \(W = 2\)/, 'Restart both'],
])('a write with %o while %s are down', async (settings, killed, before, after, label) => {
  const { act, follow, caption } = await firstMinute(settings);
  await follow(1);
  for (const node of killed) await act({ crash: { node } });
  expect(caption()).toMatch(before);
  await follow(1);
  expect(caption()).toMatch(after);
  expect(await follow(1)).toEqual([label]);
});

test('a run with one kill still reaches the ending', async () => {
  const { act, follow } = await firstMinute();
  await follow(3);
  await act({ restart: { node: 'C' } });
  expect(await follow(1)).toEqual(['Take the course']);
});

test('a long list of names is counted', () => {
  expect([listOf([...'ABCDEF']), listOf([...'ABCDEFG'])]).toEqual([
    'A, B, C, D, E and F',
    'A, B, C, D, E and 2 others',
  ]);
});

test('a repair that came before the hint is not called hinted handoff', () => {
  const repair = { mechanism: 'anti_entropy', from: 'B', to: 'A', wasEmpty: false, at_ms: 1 };
  expect(
    sentenceOf({
      is: 'handed-off',
      subject: { key: CART },
      repaired: { recoveries: [repair], emptied: [] },
    }),
  ).toMatch(/^Anti-entropy updated A from B\. Hinted handoff has ended too: every replica/);
});
