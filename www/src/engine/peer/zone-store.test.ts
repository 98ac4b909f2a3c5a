import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { ZoneStore } from './zone-store';

const SAMPLE = new URL('../../../../tests/fixtures/zones/local-storage.json', import.meta.url);
const RING = 'live-0a1b2c';

afterEach(() => vi.unstubAllGlobals());

test('stored zones are read, and the changes of two tabs add up', () => {
  const items = new Map<string, string>(Object.entries(JSON.parse(readFileSync(SAMPLE, 'utf8'))));
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
  const [one, other] = [new ZoneStore(RING), new ZoneStore(RING)];
  expect(Object.fromEntries(one.read())).toEqual({ A: 'West', B: 'East' });
  other.write([['C', 'West']]);
  one.write([['A', '']]);
  expect(Object.fromEntries(other.read())).toEqual({ B: 'East', C: 'West' });
  one.clear();
  expect([[...items.keys()], other.read().size]).toEqual([['dynamo.live'], 0]);
});

test('without storage, a page remembers the zones that it has written', () => {
  vi.stubGlobal('localStorage', undefined);
  const store = new ZoneStore(RING);
  store.write([['A', 'West']]);
  expect(store.read().get('A')).toBe('West');
});
