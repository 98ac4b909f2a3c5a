/** Opens a live ring in the element, in place of the simulator. It is loaded on demand. */

import type { LitElement } from 'lit';
import { classCodeOf, type RingLink } from '../engine/link';
import { LivePage } from '../features/live/page';
import type { Visit } from '../features/live/ring';
import { announce } from './announce';
import type { Playground } from './public';

export interface OpenRing {
  page: LivePage;
  playground: Playground;
}

/** With a link, the tab joins that ring as a node, unless it `watches`. */
export function openRing(
  host: LitElement,
  link: RingLink | null,
  watches: boolean,
  reopen: () => void,
): OpenRing {
  const code = link ? classCodeOf(link) : undefined;
  const kind = watches && !code ? 'watch' : 'join';
  const visit: Visit = link ? { kind, link, isClass: code !== undefined } : { kind: 'own' };
  const page = new LivePage(visit, host, reopen, () => import('../features/stress/page'));
  const { ring } = page;
  ring.ui.width = host.clientWidth;
  announce(ring, host);
  const ready = ring.ready.then(async () => {
    if (link && code) {
      const { enter } = await import('../features/classroom/ring');
      ring.joinClass(await enter(page.forClass(), link, code, host.shadowRoot));
    }
    ring.ui.emit('opened');
    // For whoever embeds the page: what to call this tab is theirs to say.
    const detail = { name: ring.ownName, ring: link?.ring };
    if (ring.ownName) host.dispatchEvent(new CustomEvent('dynamo-node', { detail, bubbles: true }));
  });
  ready.catch((error: Error) => ring.fail(error.message));
  return { page, playground: scripting(page, ready) };
}

function scripting(page: LivePage, ready: Promise<void>): Playground {
  const simulated = (call: string) => async (): Promise<never> => {
    throw new Error(`“${call}” is available only in the simulator, not in a real ring.`);
  };
  const use = () => ready.then(page.ring.idleLimit.onUse);
  return {
    ready,
    command: async (command) => {
      await use();
      return page.commands.run(typeof command === 'string' ? JSON.parse(command) : command);
    },
    state: () => use().then(() => page.state()),
    // Real time neither starts nor stops.
    run: () => ready,
    pause: () => ready,
    load: simulated('load'),
    seek: simulated('seek'),
    next: simulated('next'),
    step: simulated('step'),
    digest: simulated('digest'),
    scenario: simulated('scenario'),
  };
}
