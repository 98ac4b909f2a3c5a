import { expect, test } from 'vitest';
import { pausedShop } from './paused-shop.test-support';
import { openApp } from './test-engine';

test('play continues after a seek, and stops after a single step', async () => {
  const { run, playback } = await openApp();
  playback.play();
  await playback.seek(1500);
  expect([run.frame.now, playback.player.playing]).toEqual([1500, true]);
  await playback.step();
  expect(playback.player.playing).toBe(false);
});

test('play stops at the end of the scenario', async () => {
  const { run, playback } = await openApp();
  playback.play();
  while (run.frame.now < 10_000) await playback.advance(playback.limit);
  expect(playback.player.playing).toBe(false);
});

test('a goal limits time and is reported only when it is reached', async () => {
  const { run, playback } = await openApp();
  playback.goal = { at_ms: 50 };
  expect(await playback.advance(20)).toBe(false);
  expect(await playback.advance(playback.limit)).toBe(true);
  expect(run.frame.now).toBe(50);
});

test.each([50.000_000_4, 50.000_000_6])(
  'a goal at %d ms, between two nanoseconds, is reached',
  async (at_ms) => {
    const { playback } = await openApp();
    playback.goal = { at_ms };
    expect(await playback.advance(playback.limit)).toBe(true);
  },
);

test('the previous marker is the latest notable event', async () => {
  const { run, playback } = await openApp();
  await playback.seek(2100);
  await playback.marker(-1);
  expect(run.frame.now).toBe(2000);
});

test('a step that is hurried still reports a goal on its way', async () => {
  const { run, playback } = await openApp();
  await playback.seek(999);
  const reached: number[] = [];
  playback.goal = { until: { counter: { name: 'puts_acknowledged', at_least: 1 } } };
  playback.on('goal', () => {
    reached.push(run.frame.now);
    playback.goal = null;
  });
  // The second press comes before the step's first frame.
  playback.player.follow = () => void playback.beats.next();
  while (run.frame.now < 2000) await playback.beats.next();
  expect(reached).toHaveLength(1);
  expect(reached[0]).toBeLessThan(2000);
});

test('after a pause, the shop resumes in real time and not step by step', async () => {
  const { playback } = (await pausedShop()).app;
  playback.go();
  expect([playback.player.playing, playback.beats.isGoing]).toEqual([true, false]);
  await playback.pause();
});
