import { once } from 'node:events';
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serveSite } from './site.ts';

const outer = mkdtempSync(join(tmpdir(), 'site-'));
const folder = join(outer, 'dist');
const SCRIPT = 'assets/main-Ab_3-x9Z.js';
const script = 'console.log("a ring");\n'.repeat(100);
const server = createServer();

beforeAll(async () => {
  mkdirSync(join(folder, 'assets'), { recursive: true });
  writeFileSync(join(outer, 'secret'), 'not of the page');
  // Windows lets any account create a junction, but not a symbolic link.
  symlinkSync(outer, join(folder, 'linked'), 'junction');
  writeFileSync(join(folder, 'index.html'), '<h1>A ring</h1>');
  writeFileSync(join(folder, SCRIPT), script);
  writeFileSync(join(folder, 'assets/a b.wasm'), Buffer.from([0, 97, 115, 109]));
  server.on('request', serveSite(folder));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterAll(async () => {
  server.close();
  await rm(outer, { recursive: true });
});

/** Not by `fetch`, which unpacks, and makes paths plain. */
async function ask(path: string, headers = {}, method = 'GET') {
  const { port } = server.address() as AddressInfo;
  const asked = request({ port, host: '127.0.0.1', path, headers, method }).end();
  const [answer] = await once(asked, 'response');
  const body = Buffer.concat(await answer.toArray());
  return { status: answer.statusCode, headers: answer.headers, body };
}

test('the page is asked for again, and what is named by its content is kept', async () => {
  const page = await ask('/?lesson=2');
  expect(page.status).toBe(200);
  expect(page.body.toString()).toBe('<h1>A ring</h1>');
  expect(page.headers['content-type']).toBe('text/html; charset=utf-8');
  expect(page.headers['cache-control']).toBe('no-cache');
  const { headers } = await ask(`/${SCRIPT}`);
  expect(headers['content-type']).toBe('text/javascript; charset=utf-8');
  expect(headers['cache-control']).toContain('immutable');
  expect((await ask('/assets/a%20b.wasm')).headers['content-type']).toBe('application/wasm');
});

test('a client gets the packing that it takes', async () => {
  const unpacked = async (accepted: string, unpack = (bytes: Buffer) => bytes) => {
    const { headers, body } = await ask(`/${SCRIPT}`, { 'Accept-Encoding': accepted });
    expect(Number(headers['content-length'])).toBe(body.length);
    expect(unpack(body).toString()).toBe(script);
    return headers['content-encoding'];
  };
  expect(await unpacked('gzip, deflate, br', brotliDecompressSync)).toBe('br');
  expect(await unpacked('gzip;q=0.5, br;q=0', gunzipSync)).toBe('gzip');
  expect(await unpacked('')).toBe(undefined);
});

test('HEAD tells the length without a body, and 304 that nothing has changed', async () => {
  const whole = await ask(`/${SCRIPT}`);
  const head = await ask(`/${SCRIPT}`, {}, 'HEAD');
  expect(head.body.length).toBe(0);
  expect(head.headers['content-length']).toBe(String(script.length));
  const again = { 'If-None-Match': `"other", W/${whole.headers.etag}` };
  const same = await ask(`/${SCRIPT}`, again);
  expect([same.status, same.body.length, same.headers.etag]).toEqual([304, 0, whole.headers.etag]);
  // Another packing is another body.
  expect((await ask(`/${SCRIPT}`, { ...again, 'Accept-Encoding': 'br' })).status).toBe(200);
});

test('no path leads out of the folder, and other methods are refused', async () => {
  for (const path of [
    '/../secret',
    '/%2e%2e/secret',
    '/..%2fsecret',
    '/linked/secret',
    '/%',
    '/x',
  ]) {
    expect((await ask(path)).status, path).toBe(404);
  }
  const { status, headers } = await ask('/', {}, 'POST');
  expect([status, headers.allow]).toEqual([405, 'GET, HEAD']);
});

test('a folder without a page is refused by name', () => {
  expect(() => serveSite(outer)).toThrow('found no index.html');
});
