import { afterEach, expect, test, vi } from 'vitest';
import { type RingLink, readLink, writeLink } from '../../engine/link';
import { linkAs, newRing } from './link';

afterEach(() => void vi.unstubAllGlobals());

test('a node dials the room with its pass, and the link that it shares has none', () => {
  vi.stubGlobal('location', { origin: 'https://class.example' });
  const ring = newRing('482193');
  const own = readLink(linkAs(ring, '482193', 'W', 'W-0-abc')) as RingLink;
  expect(own.via).toBe('wss://class.example/rooms/482193/ring?pass=W-0-abc');
  expect(writeLink(own)).toBe(ring);
});
