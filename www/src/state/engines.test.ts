import { readFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { addressOf, engineOf, latestRealPlace, rememberEngine, rememberRing } from './engines';

const stored = vi.hoisted(() => new Map<string, string>());
const store = {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => stored.set(key, value),
};
vi.mock('./tab-memory', () => ({ tabMemory: () => ({ store }) }));

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('sessionStorage', store);
  store.setItem('dynamo.link.teal', '#ring=teal.secret');
});

const engines = () => [engineOf('whiteboard'), engineOf('shop')];
const realShop = () => addressOf('shop', 'real').join('');

test('the sample of the stored form opens, and a damaged entry counts as none', () => {
  const sample = new URL('../../../tests/fixtures/engines.json', import.meta.url);
  store.setItem('dynamo-playground.engines', readFileSync(sample, 'utf8'));
  expect([...engines(), latestRealPlace()]).toEqual(['simulated', 'real', 'shop']);
  // An address with `live` would watch the ring, and leave this tab's node down.
  expect(realShop()).toBe('#ring=teal');
  store.setItem('dynamo-playground.engines', '{');
  expect([...engines(), realShop()]).toEqual(['simulated', 'simulated', 'live=shop']);
});

test('only a new linked ring changes the engine of the other place', () => {
  const teal = { name: 'teal', isJoined: false };
  rememberRing(teal);
  expect(engines()).toEqual(['real', 'real']);
  rememberEngine('shop', 'simulated');
  rememberRing(teal);
  expect([...engines(), realShop()]).toEqual(['real', 'simulated', 'live=shop#ring=teal']);
  expect(addressOf('shop', 'simulated')).toEqual(['explore']);
  rememberRing(undefined);
  expect(realShop()).toBe('live=shop');
});

test('a ring whose secret is forgotten gives way to the browser’s own', () => {
  rememberRing({ name: 'other', isJoined: true });
  expect(realShop()).toBe('live=shop');
});
