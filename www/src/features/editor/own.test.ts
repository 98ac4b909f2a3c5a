import { expect, onTestFinished, test, vi } from 'vitest';
import { keepOwn, newOwn } from './own';

test('a scenario that is too large to store leaves the other drafts stored', () => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const stored = () =>
    JSON.parse(items.get('dynamo-playground.own') ?? '').map((one: { title: string }) => one.title);

  keepOwn(newOwn('draft', '{}'));
  keepOwn(newOwn('large', ' '.repeat(1_000_000)));
  keepOwn(newOwn('too large', ' '.repeat(1_500_001)));
  expect(stored()).toEqual(['large', 'draft']);
  keepOwn(newOwn('newer', ' '.repeat(1_000_000)));
  expect(stored()).toEqual(['newer', 'draft']);
});
