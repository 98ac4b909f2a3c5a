/** What a script sees and does while the reader of a lesson is on a detour. */

import { expect, test, vi } from 'vitest';
import { openLesson } from '../features/lessons/lesson.test-support';
import { face } from './face';

vi.stubGlobal('dynamoAnimations', 'hold');

async function opened({ isOnDetour }) {
  const app = await openLesson(1, 2);
  const playground = face(() => app);
  if (isOnDetour) {
    await app.actions.act({ crash: { node: 'A' } });
    expect((await playground.state()).nodes.A.state).toBe('crashed');
  }
  return { app, playground };
}

test('the scenario is the lesson’s own, and asking for it leaves the detour open', async () => {
  const lesson = await (await opened({ isOnDetour: false })).playground.scenario();
  const { app, playground } = await opened({ isOnDetour: true });
  expect(await playground.scenario()).toBe(lesson);
  expect(JSON.parse(lesson).guide).toBeDefined();
  expect(app.guide.detour).not.toBeNull();
});

test.each([
  ['seek', (playground) => playground.seek(1030)],
  ['step', (playground) => playground.step('event')],
])('%s moves the lesson’s own run', async (_, move) => {
  const digests = [];
  for (const isOnDetour of [false, true]) {
    const { app, playground } = await opened({ isOnDetour });
    await move(playground);
    expect(app.guide.detour).toBeNull();
    digests.push(await playground.digest());
  }
  expect(digests[1]).toBe(digests[0]);
});

test('run plays the lesson’s own run', async () => {
  const { app, playground } = await opened({ isOnDetour: true });
  await playground.run();
  expect([app.guide.detour, app.playback.player.playing]).toEqual([null, true]);
  expect((await playground.state()).nodes.A.state).toBe('up');
});

test('a seek leaves a replay without first returning to the present', async () => {
  const { app, playground } = await opened({ isOnDetour: false });
  const endings = [];
  await app.excursions.begin({ kind: 'replay', close: (ending) => void endings.push(ending) });
  await playground.seek(1030);
  expect(endings).toEqual(['seek']);
});
