import { afterEach, expect, test, vi } from 'vitest';
import { repositoryOf } from './repository';

afterEach(() => void vi.unstubAllGlobals());

test('an embed does not take its host page’s repository for its own', () => {
  const href = 'https://git.example/ann/playground';
  vi.stubGlobal('document', { querySelector: () => ({ href }) });
  expect([true, false].map((isWhole) => repositoryOf({ isWhole }))).toEqual([href, undefined]);
});
