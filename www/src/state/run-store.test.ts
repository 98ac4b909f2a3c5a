import { expect, test } from 'vitest';
import { MARKS_MAX } from '../engine/protocol';
import { openApp } from './test-engine';

test('a rewind drops later events, and a replay brings each back once', async () => {
  const { run, playback } = await openApp();
  await playback.seek(3000);
  const { marks } = run;
  await playback.seek(1500);
  expect(run.marks.length).toBeLessThan(marks.length);
  expect(run.marks).toEqual(marks.filter(({ at_ms }) => at_ms <= 1500));
  await playback.seek(3000);
  expect(run.marks).toEqual(marks);
});

test('only the newest events are stored', async () => {
  const { run } = await openApp();
  const marks = Array.from({ length: MARKS_MAX + 1 }, (_, id) => ({ ...run.marks[0]!, id }));
  run.takeSnapshot({ ...run.snap!, marks });
  expect([run.marks.length, run.marks[0]?.id]).toEqual([MARKS_MAX, 1]);
});

test('an unchanged ring keeps its identity, so that views can skip it', async () => {
  const { run } = await openApp();
  const before = run.snap!;
  run.takeSnapshot(structuredClone(before));
  expect(run.snap?.ring).toBe(before.ring);
});
