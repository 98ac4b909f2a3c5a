import { afterEach, expect, test, vi } from 'vitest';
import { fetchScenario } from './scenario-files';

afterEach(() => vi.unstubAllGlobals());

function fetchBytes(bytes: number[]): Promise<string> {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' });
  vi.stubGlobal('fetch', async () => new Response(new Uint8Array(bytes)));
  return fetchScenario('monday.json');
}

test('a fetched scenario may be UTF-16 with a byte order mark', async () => {
  expect(await fetchBytes([0xff, 0xfe, 0x7b, 0, 0x7d, 0])).toBe('{}');
});

test('a fetched scenario that is not text is refused with its address', () =>
  expect(fetchBytes([0x7b, 0xeb, 0x7d])).rejects.toThrow(
    'http://localhost/monday.json: it is not text in UTF-8',
  ));
