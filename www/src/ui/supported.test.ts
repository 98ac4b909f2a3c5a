import { afterEach, expect, test, vi } from 'vitest';
import { isSupported } from './supported';

const CURRENT = {
  DecompressionStream: class {},
  document: { adoptedStyleSheets: [] },
  HTMLElement: { prototype: { popover: null } },
  IDBFactory: { prototype: { databases: null } },
  CSS: { supports: () => true },
};

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['a current browser', {}, true],
  ['a browser with IndexedDB turned off', { IDBFactory: undefined }, true],
  ['Safari 16.6', { HTMLElement: { prototype: {} } }, false],
  ['Firefox 125', { IDBFactory: { prototype: {} } }, false],
  ['Chrome 116', { CSS: { supports: (_: string, value = '') => value !== 'subgrid' } }, false],
])('%s', (_, differences, expected) => {
  for (const [name, value] of Object.entries({ ...CURRENT, ...differences })) {
    vi.stubGlobal(name, value);
  }
  expect(isSupported()).toBe(expected);
});
