import { afterEach, expect, test, vi } from 'vitest';
import { preparePrints } from './print';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  [1400, 500],
  [700, 1000],
  [360, 300],
])(
  'a picture of %i by %i fills its box on paper in one direction, and fits in the other',
  (width, height) => {
    const [page, properties] = [new EventTarget(), new Map()];
    vi.stubGlobal('window', page);
    const style = { setProperty: (name, value) => properties.set(name, value) };
    const view = { clientWidth: width, clientHeight: height, style };
    const host = {
      dataset: {},
      shadowRoot: { querySelector: () => view },
      hasAttribute: () => true,
      toggleAttribute() {},
    };
    preparePrints(host, new AbortController().signal);
    page.dispatchEvent(new Event('beforeprint'));
    const fit = Number(properties.get('--fit'));
    expect(Math.max((fit * width) / 710, (fit * height) / 500)).toBeCloseTo(1);
  },
);
