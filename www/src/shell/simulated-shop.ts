/** Connects the shop's screen to the simulated run. */

import type { KeyView } from '../engine/types';
import { ShopPanels } from '../features/shop/panels';
import { shopQuestions } from '../features/shop/questions';
import { SIMULATED_TICKS } from '../features/shop/ticks';
import type { App } from '../state/app';
import { isShop, nodeCount, ONE_TOKEN_MAX, withPlacement } from '../state/shop/scenario';
import { compareDesigns, openShop, replay } from '../state/shop-runs';
import { placeLink } from '../ui/header';
import type { Offer } from '../ui/health-panel';
import { situationOf } from '../ui/health-situation';
import { gossipOffer } from '../ui/offers';
import { offersFor } from '../ui/repairs';
import type { ShopRing } from '../ui/shop-ring';

export { SlowMotion } from '../features/recovery/slow-motion';
export { styles } from '../features/shop/panels';

function placementOffer(app: App): Offer | undefined {
  const { config = {} } = app.run.source;
  const isVirtual = !config.hash_space;
  const act = () => app.ui.guard(replay(app, withPlacement(config, !isVirtual)));
  const label = isVirtual ? 'Use one token per node' : 'Use virtual nodes';
  return nodeCount(config) > ONE_TOKEN_MAX ? undefined : { label, act };
}

export function simulatedRing(app: App, otherShop?: () => unknown): ShopRing {
  const { run, ui, session, actions, playback } = app;
  const openTable = async () => {
    if (ui.stories?.isOpen || ui.stories?.isSearching) await ui.stories.leave();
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
    startOver: () => ui.guard(openShop(app)),
    can: {
      otherShop,
      setTraffic: true,
      compare: { isOpen: () => ui.view === 'compare', open: () => ui.guard(openTable()) },
      clock: {
        isPlaying: () => playback.player.playing,
        hasEnded: () => run.frame.now >= run.frame.until,
        play: () => playback.play(),
      },
      pictures() {
        const [{ stories }, [gossip]] = [ui, gossipOffer(app)];
        if (!stories || !gossip) return undefined;
        return {
          gossip: gossip.act,
          write: () => ui.guard(stories.followWrite()),
          detection: () => ui.guard(stories.followNews()),
        };
      },
      switchPlacement: () => placementOffer(app),
    },
  };
}

export function simulatedShop(
  app: App,
  host: HTMLElement,
  announce: (sentence: string) => void,
): ShopPanels {
  const { run, ui, session } = app;
  // A class and an embedded shop must stay in the simulator.
  const ring = simulatedRing(app, () =>
    ui.isWhole && !ui.room ? placeLink(host, 'live=shop', 'Shop on real nodes', 'btn') : null,
  );
  ui.shopQuestions = shopQuestions(ring, app);
  const panels = new ShopPanels(ring, {
    resultsKey: ui.isWhole ? SIMULATED_TICKS : undefined,
    isWatching: () => Boolean(ui.room?.title),
    isOnlyRush: () => ui.excerpt !== null,
    changed: () => ui.changed(),
    say: (notice) => ui.say(notice),
    announce,
    recovery: () => ui.recovery,
  });
  // A story visits the past, which is no news.
  const isPresent = () => !ui.stories?.isOpen || ui.stories.isFollowingGossip;
  session.on('pulled', () => isShop(run) && isPresent() && panels.observe());
  ui.on('reset', () => panels.things.reset());
  return panels;
}
