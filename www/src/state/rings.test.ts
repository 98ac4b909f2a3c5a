import { expect, onTestFinished, test, vi } from 'vitest';
import { rememberWatched, watchedRings } from './rings';

const [released = {}] = Object.values(
  import.meta.glob<Record<string, string>>(
    '../../../tests/fixtures/released/browser/watched-rings.json',
    { eager: true, import: 'default' },
  ),
);

test('the watched rings that release 0.6.0 stored are read, and written back unchanged', () => {
  const items = new Map(Object.entries(released));
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const [link] = watchedRings();
  expect(link).toMatchObject({ ring: 'edge', secret: '00112233445566778899aabbccddeeff' });
  if (link) rememberWatched(link);
  expect(Object.fromEntries(items)).toEqual(released);
});
