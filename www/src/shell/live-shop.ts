/** Connects the shop's screen to a live ring. */

import type { LitElement } from 'lit';
import { ShopPanels, styles } from '../features/shop/panels';
import { shopScreen } from '../features/shop/screen';
import { LIVE_TICKS } from '../features/shop/ticks';
import type { RingPort } from '../state/ring-port';
import { adopt } from '../ui/adopt';
import type { Region } from '../ui/mode';
import { withDiscs } from '../ui/node-tag';
import type { ShopLinks, ShopView } from '../ui/shop/shop-page';
import { strip } from './guide';
import { Sheet } from './sheet';

export function liveShop(
  ring: RingPort,
  links: ShopLinks,
  host: LitElement,
  announce: (sentence: string) => void,
): ShopView {
  const { ui } = ring;
  const changed = () => host.requestUpdate();
  const panels = new ShopPanels(ring, {
    ...links,
    resultsKey: LIVE_TICKS,
    isWatching: () => false,
    isOnlyRush: () => false,
    changed,
    say: ui.say,
    announce,
    withDiscs: (text) => withDiscs(ring.run, text),
    recovery: () => ui.recovery,
  });
  const sheet = new Sheet(changed);
  sheet.choose('shoppers');
  ui.on('told', () => {
    links.keyForm.isOpen = false;
    sheet.choose('shoppers');
  });
  let isDrawerOpen = false;
  const toggleDrawer = () => {
    isDrawerOpen = !isDrawerOpen;
    changed();
  };
  const foldedGuide = (whole: Region, label?: string) =>
    strip('', isDrawerOpen, toggleDrawer, whole, label);
  return {
    observe: () => panels.observe(),
    press: () => void panels.prompt()?.offer?.act(),
    stop: adopt(host.shadowRoot, styles),
    screen(widgets) {
      const { tabs, ...screen } = shopScreen(ui, { ...widgets, foldedGuide }, panels);
      return tabs ? { ...screen, details: () => sheet.template(tabs) } : screen;
    },
  };
}
