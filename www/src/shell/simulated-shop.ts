/** Connects the shop's screen to the simulator's page. */

import { Demonstration } from '../features/shop/demonstration';
import { DemonstrationPanels } from '../features/shop/demonstration-panels';
import { ShopPanels } from '../features/shop/panels';
import { SIMULATED_TICKS } from '../features/shop/ticks';
import { simulatedPort } from '../ports/simulated/port';
import type { App } from '../state/app';
import { FAULTS } from '../state/faults';
import { isShop } from '../state/shop/scenario';
import type { Stories } from '../state/shop/stories';
import { compareDesigns } from '../state/shop-runs';
import { KeyForm } from '../ui/key-form/key-form';
import { withDiscs } from '../ui/node-tag';
import { engineLink } from '../ui/places';
import { gossipOffer } from '../ui/shop/offers';
import type { ShopLinks, ShopPage } from '../ui/shop/shop-page';

export { SlowMotion } from '../features/recovery/slow-motion';
export { styles } from '../features/shop/panels';

async function killSilently(app: App, stories: Stories, node: string): Promise<void> {
  const { run, actions, playback } = app;
  const traffic = { traffic: { requests_per_second: 0 } };
  await playback.whilePaused(async () => {
    await actions.command(traffic);
    // The last visit may still read and then write its cart, and each request ends by its timeout.
    const ended_ms = run.frame.now + 2 * run.settings.request_timeout_ms;
    await playback.seek(Math.min(ended_ms, playback.limit));
    await actions.actAtOnce(FAULTS.kill.begin.commands([node]));
  });
  await stories.followGossip({ about: node, resumesTraffic: true });
}

export function simulatedLinks(app: App): ShopLinks {
  const { ui } = app;
  const openTable = async () => {
    if (app.excursions.present) await app.excursions.end();
    compareDesigns(ui);
  };
  return {
    keyForm: new KeyForm(simulatedPort(app)),
    compare: { isOpen: () => ui.view === 'compare', open: () => ui.guard(openTable()) },
    pictures() {
      const { stories } = ui;
      const [gossip] = gossipOffer(app);
      if (!stories || !gossip) return undefined;
      return {
        gossip: gossip.act,
        write: () => ui.guard(stories.followWrite()),
        detection: () => ui.guard(stories.followNews()),
        silentFailure: (node) => killSilently(app, stories, node),
        findings: stories.detection,
      };
    },
  };
}

/** The result returns the panels of the visitor's shop, or those of the demonstration. */
export function simulatedShop(
  app: App,
  host: HTMLElement,
  announce: (sentence: string) => void,
): () => ShopPanels {
  const { run, ui, session } = app;
  const ring = simulatedPort(app);
  const page: ShopPage = {
    ...simulatedLinks(app),
    // A class and an embedded shop must stay in the simulator.
    realShop: () =>
      ui.isWhole && !ui.room ? engineLink(host, 'shop', 'real', 'Shop on real nodes', 'btn') : null,
    isWatching: () => Boolean(ui.room?.title),
    isOnlyRush: () => ui.excerpt !== null,
    changed: () => ui.changed(),
    say: (notice) => ui.say(notice),
    announce,
    withDiscs: (text) => withDiscs(run, text),
    recovery: () => ui.recovery,
  };
  const own = new ShopPanels(ring, {
    ...page,
    resultsKey: ui.isWhole ? SIMULATED_TICKS : undefined,
  });
  const closeKeyForm = () => {
    page.keyForm.isOpen = false;
  };
  const demonstration = new Demonstration(
    app,
    () =>
      host.shadowRoot?.querySelector<HTMLElement>('.demonstration')?.focus({ preventScroll: true }),
    closeKeyForm,
  );
  const guided = new DemonstrationPanels(ring, page, demonstration);
  const panels = () => (demonstration.isOpen ? guided : own);
  ui.demonstration = demonstration;
  // A story visits the past, which is no news.
  const isPresent = () => !ui.stories?.isOpen || ui.stories.isFollowingGossip;
  session.on('pulled', () => isShop(run) && isPresent() && panels().observe());
  ui.on('reset', () => {
    own.things.reset();
    page.keyForm.reset();
  });
  // The inspector and an explanation need the form's place.
  for (const event of ['inspect', 'told'] as const) ui.on(event, closeKeyForm);
  return panels;
}
