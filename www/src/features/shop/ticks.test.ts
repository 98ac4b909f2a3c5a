import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tabMemory } from '../../state/tab-memory';
import { LIVE_TICKS, loadTicks, SIMULATED_TICKS, saveTicks } from './ticks';

const SAMPLE = new URL('../../../../tests/fixtures/live-shop.json', import.meta.url);

function store(text: string) {
  const items = new Map([['dynamo-playground.tried', text]]);
  tabMemory().store = {
    getItem: (key) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  };
  return items;
}

test('stored ticks are read, and written in the same format', () => {
  const sample =
    '{"Lose a disk":"Every cart had its replicas again in 4.2 s.","Split it under a majority":"50% of requests failed, but no read was stale."}';
  const items = store(sample);
  const ticks = loadTicks(SIMULATED_TICKS);
  items.clear();
  saveTicks(ticks, SIMULATED_TICKS);
  expect(JSON.parse(items.get('dynamo-playground.tried') ?? '')).toEqual(JSON.parse(sample));
});

test.each(['null', '{', '{"Kill a node":1}'])('the damaged entry %s ticks nothing', (text) => {
  store(text);
  expect(loadTicks(SIMULATED_TICKS).size).toBe(0);
});

test('the real shop has ticks of its own', () => {
  const items = store('{"Kill a node":"Done."}');
  for (const entry of Object.entries(JSON.parse(readFileSync(SAMPLE, 'utf8')))) items.set(...entry);
  expect([...loadTicks(LIVE_TICKS).keys()]).toEqual(['Close a data centre']);
  saveTicks(new Map(), LIVE_TICKS);
  expect([loadTicks(LIVE_TICKS).size, loadTicks(SIMULATED_TICKS).size]).toEqual([0, 1]);
});
