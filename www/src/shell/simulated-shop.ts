/** Connects the shop's screen to the simulated run. */

import type { KeyView } from '../engine/types';
import { Demonstration } from '../features/shop/demonstration';
import { DemonstrationPanels } from '../features/shop/demonstration-panels';
import { ShopPanels } from '../features/shop/panels';
import { SIMULATED_TICKS } from '../features/shop/ticks';
import type { App } from '../state/app';
import { FAULTS } from '../state/faults';
import { isShop, nodeCount, ONE_TOKEN_MAX, withPlacement } from '../state/shop/scenario';
import type { Stories } from '../state/shop/stories';
import { compareDesigns, openShop, replay } from '../state/shop-runs';
import { toDemonstration } from '../state/teaching';
import { placeLink } from '../ui/header';
import { KeyForm } from '../ui/key-form/key-form';
import { withDiscs } from '../ui/node-tag';
import type { Offer } from '../ui/shop/health-panel';
import { situationOf } from '../ui/shop/health-situation';
import { gossipOffer } from '../ui/shop/offers';
import { offersFor, undosFor } from '../ui/shop/repairs';
import type { ShopPage, ShopRing } from '../ui/shop/shop-ring';
import { simulatedKeyRing } from './simulated-keys';

export { SlowMotion } from '../features/recovery/slow-motion';
export { styles } from '../features/shop/panels';

function placementOffer(app: App): Offer | undefined {
  const { config = {} } = app.run.source;
  const isVirtual = !config.hash_space;
  const act = () => app.ui.guard(replay(app, withPlacement(config, !isVirtual)));
  const label = isVirtual ? 'Use one token per node' : 'Use virtual nodes';
  return nodeCount(config) > ONE_TOKEN_MAX ? undefined : { label, act };
}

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

export function simulatedRing(app: App, otherShop?: () => unknown): ShopRing {
  const { run, ui, session, actions, playback } = app;
  const keyForm = new KeyForm(simulatedKeyRing(app));
  ui.keySide = () => (keyForm.isOpen ? keyForm.client.side : undefined);
  const openTable = async () => {
    if (app.excursions.present) await app.excursions.end();
    compareDesigns(ui);
  };
  return {
    situation: () => situationOf(run),
    act: (commands) => actions.actAtOnce(commands),
    async replicasOf(cart) {
      const { walk } = (await session.ask('read', {
        question: ['key', `cart-${cart}`],
      })) as KeyView;
      const replicas = walk.filter(({ place = Infinity }) => place <= run.settings.n);
      return replicas.map(({ node }) => run.nodeName(node));
    },
    repairs() {
      const situation = situationOf(run);
      return situation ? offersFor(app, situation) : [];
    },
    undos() {
      const situation = situationOf(run);
      return situation ? undosFor(app, situation) : [];
    },
    startOver: () =>
      ui.guard(run.subject.kind === 'demonstration' ? ui.go(toDemonstration()) : openShop(app)),
    keyForm,
    can: {
      otherShop,
      setTraffic: true,
      compare: { isOpen: () => ui.view === 'compare', open: () => ui.guard(openTable()) },
      clock: {
        isPlaying: () => playback.player.playing,
        hasEnded: () => run.frame.now >= run.frame.until,
        play: () => playback.play(),
        pass: (ms) => playback.seek(Math.min(run.frame.now + ms, playback.limit)).catch(ui.say),
      },
      pictures() {
        const [{ stories }, [gossip]] = [ui, gossipOffer(app)];
        if (!stories || !gossip) return undefined;
        return {
          gossip: gossip.act,
          write: () => ui.guard(stories.followWrite()),
          detection: () => ui.guard(stories.followNews()),
          silentFailure: (node) => killSilently(app, stories, node),
          findings: stories.detection,
        };
      },
      switchPlacement: () => placementOffer(app),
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
  // A class and an embedded shop must stay in the simulator.
  const ring = simulatedRing(app, () =>
    ui.isWhole && !ui.room ? placeLink(host, 'live=shop', 'Shop on real nodes', 'btn') : null,
  );
  const page: ShopPage = {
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
    ring.keyForm.isOpen = false;
  };
  const demonstration = new Demonstration(
    app,
    () =>
      host.shadowRoot?.querySelector<HTMLElement>('.demonstration')?.focus({ preventScroll: true }),
    closeKeyForm,
  );
  const guided = new DemonstrationPanels(ring, page, demonstration, ui);
  const panels = () => (demonstration.isOpen ? guided : own);
  ui.demonstration = demonstration;
  // A story visits the past, which is no news.
  const isPresent = () => !ui.stories?.isOpen || ui.stories.isFollowingGossip;
  session.on('pulled', () => isShop(run) && isPresent() && panels().observe());
  ui.on('reset', () => {
    own.things.reset();
    ring.keyForm.reset();
  });
  // The inspector and an explanation need the form's place.
  for (const event of ['inspect', 'told'] as const) ui.on(event, closeKeyForm);
  return panels;
}
