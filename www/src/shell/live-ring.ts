/** Opens a live ring in the element, in place of the simulator. It is loaded on demand. */

import type { LitElement } from 'lit';
import { classCodeOf, type RingLink } from '../engine/link';
import { GossipScreen, styles as gossipStyles } from '../features/gossip/screen';
import { classRing } from '../features/live/class-ring';
import { LivePage } from '../features/live/page';
import { placeOfEntry } from '../features/live/place-history';
import { WindowPage } from '../features/live/window-page';
import type { Visit } from '../live/hosting/tab-nodes';
import { WINDOW_PARAMETER } from '../live/hosting/window-marks';
import { latestRealPlace, rememberEngine, rememberRing } from '../state/engines';
import { announce } from './announce';
import { layoutWidth } from './layout-width';
import { liveShop } from './live-shop';
import { liveWhiteboard } from './live-whiteboard';
import type { Playground } from './public';

export interface OpenRing {
  page: Pick<LivePage | WindowPage, 'ring' | 'title' | 'template' | 'stop'> &
    Partial<Pick<LivePage, 'themed' | 'rendered' | 'keyHandlers'>>;
  playground: Playground;
}

/** With a link, the tab joins that ring as a node, unless it `watches`. `speak` is for screen readers. */
export function openRing(
  host: LitElement,
  link: RingLink | null,
  watches: boolean,
  reopen: () => void,
  speak: (sentence: string) => void,
): OpenRing {
  const query = new URLSearchParams(location.search);
  const zone = query.get(WINDOW_PARAMETER);
  if (link && watches && zone) return openWindow(new WindowPage(link, zone, host));
  const code = link ? classCodeOf(link) : undefined;
  const kind = watches && !code ? 'watch' : 'join';
  // A class and the stress test are no choice of an engine.
  const isChoice = !code && !query.has('stress');
  if (isChoice) rememberRing(link ? { name: link.ring, isJoined: !watches } : undefined);
  const place = watches ? query.get('live') : (placeOfEntry() ?? latestRealPlace());
  const isShop = !code && place === 'shop';
  if (isChoice) rememberEngine(isShop ? 'shop' : 'whiteboard', 'real');
  const visit: Visit = link
    ? { kind, link, isShop, isClass: code !== undefined }
    : { kind: 'own', isShop };
  const page = new LivePage(visit, host, {
    reopen,
    loadStress: () => import('../features/stress/page'),
    connectShop: (port, links) => liveShop(port, links, host, speak),
    connectBoard: (port, hooks) => liveWhiteboard(port, host, hooks),
    connectGossip: (port, controls) => new GossipScreen(port, controls),
    gossipStyles,
  });
  const { ring } = page;
  ring.ui.width = layoutWidth(host);
  announce(ring, host);
  const ready = ring.ready.then(async () => {
    if (link && code) {
      const { enter } = await import('../features/classroom/ring');
      ring.joinClass(await enter(classRing(page.port), link, code, host.shadowRoot));
    }
    ring.ui.emit('opened');
    // For whoever embeds the page: what to call this tab is theirs to say.
    const detail = { name: ring.ownName, ring: link?.ring };
    if (ring.ownName) host.dispatchEvent(new CustomEvent('dynamo-node', { detail, bubbles: true }));
  });
  ready.catch((error: Error) => ring.fail(error.message));
  const use = () => ready.then(ring.idleLimit.onUse).then(() => page);
  return { page, playground: scripting(ready, use, () => ring.ui.emit('script')) };
}

function openWindow(page: WindowPage): OpenRing {
  const refuse = () =>
    Promise.reject(new Error('A data centre’s window takes no commands. Use the shop’s tab.'));
  return { page, playground: scripting(page.ring.ready, refuse) };
}

/** `resume` closes a node's menu, and ends the reader's pause of a held request or a recording. */
function scripting(
  ready: Promise<void>,
  use: () => Promise<LivePage>,
  resume = (): void => {},
): Playground {
  const simulated = (call: string) => async (): Promise<never> => {
    throw new Error(`“${call}” is available only in the simulator, not in a real ring.`);
  };
  return {
    ready,
    command: async (command) => {
      const page = await use();
      page.ring.recovery.isScripted = true;
      resume();
      await page.ring.held?.end('script');
      return page.port.commands.run(typeof command === 'string' ? JSON.parse(command) : command);
    },
    state: () => use().then((page) => page.state()),
    run: () => ready.then(resume),
    // Real time does not stop.
    pause: () => ready,
    load: simulated('load'),
    seek: simulated('seek'),
    next: simulated('next'),
    step: simulated('step'),
    digest: simulated('digest'),
    scenario: simulated('scenario'),
  };
}
