import { expect, test } from 'vitest';
import { type Caller, clientAddress, isLocal, isSameSite } from './access.ts';

const DIRECT = { secret: '' };
const PUBLISHED = { secret: '', publicOrigin: 'https://class.example' };
const BROWSER = {
  host: '127.0.0.1:5173',
  origin: 'http://127.0.0.1:5173',
  connection: 'keep-alive',
};

const caller = (headers: Record<string, string | undefined>, address = '127.0.0.1'): Caller => ({
  address,
  header: (name) => ({ ...BROWSER, ...headers })[name] ?? null,
});

test('only a page or a program that connects directly on this machine is local', () => {
  expect(isLocal(caller({ connection: 'keep-alive' }), DIRECT)).toBe(true);
  expect(isLocal(caller({ origin: undefined }), DIRECT)).toBe(true);
  expect(isLocal(caller({}, '192.168.1.7'), DIRECT)).toBe(false);
  expect(isLocal(caller({}), PUBLISHED)).toBe(false);
});

test.each([
  { 'x-forwarded-for': '127.0.0.1' },
  { 'x-forwarded-proto': 'https' },
  { forwarded: 'for=192.0.2.7' },
  { via: '1.1 proxy' },
  { connection: 'close' },
  // nginx 1.29.7 and later; the second forges the origin of the server's own page.
  { origin: undefined, connection: undefined },
  { connection: undefined },
  { origin: undefined, connection: 'close' },
  { origin: undefined, host: 'class.example' },
  { origin: 'http://127.0.0.1:8080' },
  { host: 'class.example', origin: 'http://class.example' },
])('a request with %o is not local', (headers) => {
  expect(isLocal(caller(headers), DIRECT)).toBe(false);
});

test('a page behind a TLS proxy belongs to the server; a page of another site does not', () => {
  const origin = 'https://class.example';
  expect(isSameSite(caller({ origin, host: 'class.example' }), DIRECT)).toBe(true);
  expect(isSameSite(caller({ origin, 'x-forwarded-host': 'class.example' }), DIRECT)).toBe(true);
  expect(isSameSite(caller({ origin, forwarded: 'for=a;host=class.example' }), DIRECT)).toBe(true);
  expect(isSameSite(caller({ origin }), PUBLISHED)).toBe(true);
  expect(isSameSite(caller({ origin }), DIRECT)).toBe(false);
  expect(isSameSite(caller({ origin: 'https://other.example' }), PUBLISHED)).toBe(false);
});

test('rate limits use the address that a local proxy appended', () => {
  const headers = { 'x-forwarded-for': '10.0.0.1, 192.0.2.7' };
  expect(clientAddress(caller(headers))).toBe('192.0.2.7');
  expect(clientAddress(caller(headers, '192.168.1.7'))).toBe('192.168.1.7');
  expect(clientAddress(caller({}))).toBe('127.0.0.1');
});
