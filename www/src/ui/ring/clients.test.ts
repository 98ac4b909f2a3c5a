import { expect, test } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { openApp } from '../../state/test-engine';
import { isCutOff, seated } from './clients';
import { measure, nodeAt } from './geometry';
import { clientLabels } from './labels';
import { boxAround } from './placement';

const g = measure({ width: 800, height: 600, phone: false }, 6, 6);

test.each([5, 6])('in lesson %i, each client keeps a half of its own', async (number) => {
  const app = await openApp();
  await app.actions.load(LESSONS[number - 1]?.scenario ?? {});
  const places = new Set<string>();
  for (let ms = 1500; ms < 22_000; ms += 1000) {
    await app.playback.seek(ms);
    for (const { of, isLow } of seated(app.run, g, clientLabels(app.run.snap?.ops ?? [], false))) {
      places.add(`${of} ${isLow}`);
    }
  }
  // The first client uses C, in the lower half.
  expect([...places].map((place) => place.endsWith('true'))).toEqual([true, false]);
});

test('a card has no arrow to a node beyond a network partition', async () => {
  const app = await openApp();
  await app.actions.command({ cut: { from: ['A', 'B'], to: ['C', 'D', 'E', 'F'] } });
  const reached = (beside: number) => {
    const card = boxAround(nodeAt(g, beside), { width: 40, height: 40 });
    return [0, 1, 2, 3, 4, 5].filter((node) => !isCutOff(app.run, g, card, node));
  };
  expect([reached(0), reached(5)]).toEqual([
    [0, 1],
    [2, 3, 4, 5],
  ]);
});
