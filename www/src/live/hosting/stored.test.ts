import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import type { LocalNodes } from '../../engine/peer/local-nodes';
import { CART_RING, ownRingOf, SHOP_RING } from './stored';
import { CLOSED, WindowMarks } from './window-marks';

const SAMPLE = new URL('../../../../tests/fixtures/live-shop.json', import.meta.url);

afterEach(() => vi.unstubAllGlobals());

test('a stored shop opens with its size and its closed window, apart from the six nodes', () => {
  const items = new Map(Object.entries(JSON.parse(readFileSync(SAMPLE, 'utf8'))));
  vi.stubGlobal('localStorage', {
    getItem: (key) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  expect(CART_RING.get()).toMatchObject({ nodes: 6, zones: [], isFounded: false, obsolete: [] });
  const { link, ...shop } = SHOP_RING.get();
  expect(shop).toEqual({ nodes: 24, zones: ['West', 'East'], isFounded: true, obsolete: [] });
  expect(ownRingOf(link)).toBe(SHOP_RING);
  expect(shop.zones.map((zone) => new WindowMarks(link.ring).get(zone))).toEqual([null, CLOSED]);
});

test.each([
  [3, [], true],
  [12, [], true],
  [13, [], false],
  [6, ['West', 'East'], false],
])('a new ring of %i nodes in the zones %j has letter tokens: %s', (nodes, zones, expected) => {
  vi.stubGlobal('localStorage', { getItem: () => null, setItem() {} });
  expect(CART_RING.replace({ nodes, zones }).hasLetterTokens).toBe(expected);
  expect(SHOP_RING.replace({ nodes, zones }).hasLetterTokens).toBe(false);
});

test('a tab asks for persistent storage when it founds a ring, and not at later visits', async () => {
  const items = new Map<string, string>();
  const persist = vi.fn().mockRejectedValue(new Error('denied'));
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  vi.stubGlobal('navigator', { storage: { persist } });
  const names = [...'ABCDEF'];
  const local = { names, journals: names, found() {}, resume() {} } as unknown as LocalNodes;
  for (let visit = 0; visit < 2; visit++) {
    await CART_RING.start(local, []);
    expect(persist).toHaveBeenCalledOnce();
  }
});
