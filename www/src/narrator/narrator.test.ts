/** The story's path. Random visitors in tests/screen check that each statement is true. */

import { expect, test } from 'vitest';
import type { Snapshot } from '../engine/protocol';
import { CART, FIRST_MINUTE } from '../state/content/scenarios';
import { openApp } from '../state/test-engine';
import { narrate } from './narrator';
import { labelOf, listOf, sentenceOf } from './sentences';

async function firstMinute() {
  const { run, ui, actions, session, playback } = await openApp();
  await actions.load(FIRST_MINUTE);
  ui.select({ tab: 'key', key: CART });
  await session.pull();
  const told = () => narrate(run, run.snap as Snapshot);
  const act = async (command: object) => {
    await actions.command(command);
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
      await act(action.command);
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
    'Restart C',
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
  expect(caption()).not.toContain('lost');
  await act({ crash: { node: 'C', disk: 'lose' } });
  expect(caption()).toContain('it is lost');
});

test('both hints are named', async () => {
  const { act, follow, caption } = await firstMinute();
  for (const node of 'BC') await act({ crash: { node } });
  await follow(1);
  expect(caption()).toMatch(/without [BC] and [BC]: D and E store hinted replicas/);
});

test('a long list of names is counted', () => {
  expect([listOf([...'ABCDEF']), listOf([...'ABCDEFG'])]).toEqual([
    'A, B, C, D, E and F',
    'A, B, C, D, E and 2 others',
  ]);
});
