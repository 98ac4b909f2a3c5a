import { expect, test } from 'vitest';
import { CALM_MS, type Motion, restMs } from './rest';

const [PUT, GOSSIP] = [3, 10];

function resting(kinds: number[], more: Partial<Motion> = {}): number {
  const frame = { messages: kinds.length, kind: (i: number) => kinds[i] ?? 0, lost: 0 };
  return restMs({ playing: true, waiting: false, sinceChangeMs: 60_000, frame, ...more });
}

test('gossip alone is drawn a few times a second, and a request in every frame', () => {
  expect(resting([GOSSIP, GOSSIP])).toBe(CALM_MS);
  expect(resting([GOSSIP, PUT])).toBe(0);
  expect(resting([])).toBe(CALM_MS);
});

test('while time stands still nothing is drawn, once all is told and drawn', () => {
  expect(resting([PUT], { playing: false })).toBe(Number.POSITIVE_INFINITY);
  expect(resting([PUT], { playing: false, waiting: true })).toBe(0);
  expect(resting([PUT], { playing: false, sinceChangeMs: 100 })).toBe(0);
});
