import { expect, test, vi } from 'vitest';
import { desktopOf, placement, sharesStorage } from './desktop';

/** On a second screen, from 2000 to 4000. A card is 80 high, and the sentence begins at 700. */
const placed = (left: number, right: number, cardTop = 300, cardWidth = 280) =>
  Object.values(
    placement({
      screen: { left: 2000, right: 4000 },
      browser: { left, right, top: 20, bottom: 800 },
      card: { left, right: left + cardWidth, top: cardTop, bottom: cardTop + 80 },
      sentenceTop: 700,
    }),
  );

test('a window opens beside the browser if its own screen has the room', () => {
  expect(placed(2340, 3660)).toEqual([3660, 20, 340, 400]);
  expect(placed(2340, 3661)).toEqual([2000, 20, 340, 400]);
});

test('otherwise it covers neither its card, nor the ring, nor the sentence', () => {
  expect(placed(2339, 3661)).toEqual([2339, 380, 280, 250]);
  expect(placed(2000, 4000, 400)).toEqual([2000, 20, 280, 310]);
  expect(placed(2000, 4000, 100, 500)).toEqual([2000, 180, 340, 400]);
});

test('a frame shares its storage only if every page around it has its origin', () => {
  const top = {} as Window;
  Object.assign(top, { parent: top, frameElement: null });
  const own = (parent: Window) => ({ parent, frameElement: {} }) as Window;
  const foreign = { parent: top, frameElement: null } as Window;
  expect([top, own(own(top)), foreign, own(foreign)].map(sharesStorage)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

function desktop({
  media = 'none',
  isPhone = false,
  vendor = 'Google Inc.',
  size = [1600, 900],
} = {}) {
  const page = { open: vi.fn() };
  // A maximised browser on a second screen, zoomed to 200%, with bars of 100 pixels.
  const globals = {
    window: Object.assign(page, { parent: page }),
    matchMedia: (query: string) => ({ matches: query.split(', ').includes(media) }),
    navigator: { vendor, platform: 'MacIntel' },
    screen: { availLeft: 2000, availWidth: 1600, width: size[0], height: size[1] },
    ...{
      screenX: 2000,
      screenY: 20,
      outerWidth: 1600,
      outerHeight: 900,
      innerWidth: 800,
      innerHeight: 400,
    },
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  const element = (textContent: string, top: number) => ({
    querySelector: () => ({ textContent }),
    getBoundingClientRect: () => ({ left: 10, right: 150, top, bottom: top + 40 }),
  });
  const shadowRoot = {
    querySelectorAll: () => [element('West', 50), element('East', 100)],
    querySelector: () => element('', 350),
  };
  return { page, ...desktopOf({ shadowRoot }, { isPhone }) };
}

test('the window is placed by its own card, in the pixels of the desktop', () => {
  const { page, open } = desktop();
  open('?live', 'East');
  expect(page.open).toHaveBeenCalledWith(
    '?live',
    '_blank',
    'popup,left=2000,top=400,width=300,height=350',
  );
});

test('a phone, a tablet and a full screen have no windows', () => {
  const all = [
    {},
    { isPhone: true },
    { media: '(pointer: coarse)' },
    { media: '(display-mode: fullscreen)' },
  ];
  expect(all.map((one) => desktop(one).hasWindows())).toEqual([true, false, false, false]);
});

test.each([
  ['fills its screen', [1600, 900], false],
  ['fills its screen below a notch', [1600, 938], false],
  ['leaves room for the Dock', [1600, 1000], true],
  ['is narrower than its screen', [1920, 900], true],
])('a window of Safari that %s, of %j, has windows: %s', (_, size, expected) => {
  expect(desktop({ vendor: 'Apple Computer, Inc.', size }).hasWindows()).toBe(expected);
});
