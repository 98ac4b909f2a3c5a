import { expect, test } from 'vitest';
import type { App } from '../../state/app';
import { pausedShop } from '../../state/paused-shop.test-support';
import { kill } from '../../state/shop.test-support';
import { Still } from './still';

test('content holds until a refresh, a fault, another subject or a pause', async () => {
  const { app, play } = await pausedShop();
  const player = { playing: true };
  const still = new Still<number>({ ...app, playback: { player } as App['playback'] });
  const isCurrent = async (subject: string, ...commands: object[]) => {
    await play(1000, ...commands);
    return still.get(subject, () => app.run.frame.now) === app.run.frame.now;
  };
  expect([await isCurrent('a'), await isCurrent('a')]).toEqual([true, false]);
  still.refresh();
  expect([await isCurrent('a'), await isCurrent('a', kill('E'))]).toEqual([true, true]);
  expect([await isCurrent('b'), await isCurrent('b')]).toEqual([true, false]);
  player.playing = false;
  expect(await isCurrent('b')).toBe(true);
});
