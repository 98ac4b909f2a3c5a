/** Opens a data centre's window: small, and beside the page, because a hidden page pauses its shoppers. */

import type { Desktop } from '../../ports/real/power-cuts';
import type { UiState } from '../../state/ui-state';
import { windowAddress } from '../../ui/header';

const [WIDTH, HEIGHT] = [340, 400];
/** A window's title and address come on top of the height that it is given. */
const TITLE_HEIGHT = 70;
/** In full screen, a Mac leaves out at most this much for the notch of its camera. */
const NOTCH_HEIGHT_MAX = 44;

type Box = Record<'left' | 'top' | 'right' | 'bottom', number>;

/** All in the coordinates of the desktop, which a second screen does not start at 0. */
export interface Surroundings {
  screen: Pick<Box, 'left' | 'right'>;
  browser: Box;
  /** The data centre's card, and the top of the page's sentence. Both must stay in sight. */
  card: Box;
  sentenceTop: number;
}

/** Without room beside the browser, it covers the card's column, above or below the card. */
export function placement({ screen, browser, card, sentenceTop }: Surroundings) {
  const beside = [browser.right, browser.left - WIDTH].find(
    (left) => left >= screen.left && left + WIDTH <= screen.right,
  );
  if (beside !== undefined) return { left: beside, top: browser.top, width: WIDTH, height: HEIGHT };
  const [above, below] = [card.top - browser.top, sentenceTop - card.bottom];
  return {
    left: browser.left,
    top: above > below ? browser.top : card.bottom,
    width: Math.min(WIDTH, card.right - browser.left),
    height: Math.min(HEIGHT, Math.max(above, below) - TITLE_HEIGHT),
  };
}

function surroundingsOf({ shadowRoot }: HTMLElement, zone: string): Surroundings {
  const { availLeft = 0, availWidth } = screen as Screen & { availLeft?: number };
  const browser = {
    left: screenX,
    top: screenY,
    right: screenX + outerWidth,
    bottom: screenY + outerHeight,
  };
  // The page measures in zoomed pixels, and the desktop does not.
  const zoom = outerWidth / innerWidth;
  const x = (inPage: number) => browser.left + inPage * zoom;
  const y = (inPage: number) => browser.bottom - (innerHeight - inPage) * zoom;
  const cards = [...(shadowRoot?.querySelectorAll('.zone-card') ?? [])];
  const card = cards.find((one) => one.querySelector('b')?.textContent === zone);
  // A narrow page has its cards in a drawer.
  const { left, top, right, bottom } = card?.getBoundingClientRect() ?? new DOMRect(0, 0, WIDTH, 0);
  const sentence = shadowRoot?.querySelector('.shop-caption')?.getBoundingClientRect();
  return {
    screen: { left: availLeft, right: availLeft + availWidth },
    browser,
    card: { left: x(left), top: y(top), right: x(right), bottom: y(bottom) },
    sentenceTop: y(sentence?.top ?? innerHeight),
  };
}

/** Within another site, a frame has storage of its own, so a window would not find its journals. */
export function sharesStorage(frame: Window): boolean {
  // Only a frame of the same origin as its parent can see its element.
  return frame.parent === frame || (frame.frameElement !== null && sharesStorage(frame.parent));
}

/**
 * Safari's `display-mode` does not show that its window is in full screen, so its size must. That
 * also counts a window that covers all but the menu bar, because it can have the same size, and every
 * private window, which reports its own size as the screen's.
 */
function isSafariInFullScreen(): boolean {
  const isSafari = navigator.vendor === 'Apple Computer, Inc.' && navigator.platform === 'MacIntel';
  return isSafari && outerWidth >= screen.width && outerHeight >= screen.height - NOTCH_HEIGHT_MAX;
}

export function desktopOf(host: HTMLElement, ui: UiState): Desktop {
  // In full screen, macOS opens a tab instead of a window.
  const showsOnePage = matchMedia('(pointer: coarse), (display-mode: fullscreen)');
  const isShared = sharesStorage(window);
  return {
    hasWindows: () => isShared && !ui.isPhone && !showsOnePage.matches && !isSafariInFullScreen(),
    addressOf: (query) => windowAddress(query, host),
    open(address, zone) {
      const box = Object.entries(placement(surroundingsOf(host, zone)));
      const features = box.map(([name, value]) => `${name}=${Math.round(value)}`);
      return window.open(address, '_blank', `popup,${features.join()}`);
    },
  };
}
