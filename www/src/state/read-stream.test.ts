import { expect, test } from 'vitest';
import { readUpTo } from './read-stream';

test('a stream of exactly the limit is read whole', async () => {
  const bytes = await readUpTo(new Blob(['ab', 'cd']).stream(), 4);
  expect(new TextDecoder().decode(bytes as Uint8Array)).toBe('abcd');
});

test('reading an endless stream stops at the limit', async () => {
  const endless = new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(1000)) });
  expect(await readUpTo(endless, 10_000)).toBe(null);
});
