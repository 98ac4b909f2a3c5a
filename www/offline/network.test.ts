import { expect, test, vi } from 'vitest';
import type { OfflineCopy } from './copy.ts';
import { networkFirst } from './network.ts';

vi.mock('./copy.ts', () => ({ stored: async () => undefined }));

const [MAIN, LATER, LAST] = [
  'assets/a-12345678.js',
  'assets/b-12345678.js',
  'assets/c-12345678.js',
] as const;
const text = (body: string) => () => new Response(body);
const status = (code: number) => () => new Response('', { status: code });
const homePage = () => new Response('', { headers: { 'Content-Type': 'text/html' } });
const silence = () => {
  throw new DOMException('', 'TimeoutError');
};

type Host = Record<string, () => Response>;

const DEPLOYED: Host = {
  page: text(`<script src="./${MAIN}">`),
  'offline.js': text(JSON.stringify([MAIN, LATER, LAST])),
};

test.each<[string, 'host' | 'copy', Host]>([
  ['a whole release', 'host', {}],
  ['a missing page', 'copy', { page: status(404) }],
  ['a request to sign in', 'host', { page: status(401) }],
  ['a page that replaces the site', 'host', { page: text('We have moved.'), [LATER]: status(404) }],
  ['a missing first script', 'copy', { [MAIN]: status(404) }],
  ['the home page in place of a script', 'copy', { [MAIN]: homePage }],
  ['a stall after the page', 'copy', { [MAIN]: silence }],
  ['a missing later script', 'copy', { [LATER]: status(404), [LAST]: silence }],
  ['a link too slow to confirm later scripts', 'host', { [LAST]: silence }],
  [
    'the list of another release',
    'host',
    { 'offline.js': text(`"${LATER}"`), [LATER]: status(404) },
  ],
])('with %s, the %s responds', async (_, expected, changes) => {
  const host = { ...DEPLOYED, ...changes };
  vi.stubGlobal('fetch', async (path: string) => (host[path] ?? status(200))());
  const stored = new Response('');
  const copy = { read: async () => stored, owns: async () => false } as unknown as OfflineCopy;
  const response = await networkFirst('page' as unknown as Request, './', copy);
  expect(response === stored ? 'copy' : 'host').toBe(expected);
});
