/** Opens a data centre's window: small, and beside the page, because a hidden page pauses its shoppers. */

import type { UiState } from '../../state/ui-state';
import { windowAddress } from '../../ui/header';
import type { Desktop } from './power-cuts';

const [WIDTH, HEIGHT] = [340, 400];
/** Leaves the page's sentence in sight below the window. */
const BOTTOM_GAP = 150;

/** Without room on the right, it covers the lower part of the page's left column. */
function placement(): string {
  const right = screenX + outerWidth;
  const left = right + WIDTH <= screen.availWidth ? right : screenX;
  const top = screenY + Math.max(0, outerHeight - HEIGHT - BOTTOM_GAP);
  return `popup,width=${WIDTH},height=${HEIGHT},left=${left},top=${top}`;
}

export function desktopOf(host: HTMLElement, ui: UiState): Desktop {
  const touch = matchMedia('(pointer: coarse)');
  return {
    hasWindows: () => !ui.isPhone && !touch.matches,
    addressOf: (query) => windowAddress(query, host),
    open: (address) => window.open(address, '_blank', placement()),
  };
}
