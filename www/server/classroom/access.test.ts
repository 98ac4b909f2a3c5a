import { expect, test } from 'vitest';
import { type Caller, checkPresenter, clientAddress, isSameSite } from './access.ts';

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

test('a page on the server’s own machine needs the secret too', () => {
  const secret = 'ab'.repeat(16);
  const open = (headers: HeadersInit) => () =>
    checkPresenter(new Request(`${BROWSER.origin}/rooms`, { headers }), caller({}), { secret });
  const unauthorized = expect.objectContaining({ status: 401 });
  expect(open({})).toThrow(unauthorized);
  expect(open({ Authorization: `Bearer ${'cd'.repeat(16)}` })).toThrow(unauthorized);
  expect(open({ Authorization: `Bearer ${secret}` })).not.toThrow();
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
