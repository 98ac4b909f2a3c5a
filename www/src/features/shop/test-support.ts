/** For unit tests: the things to try on the real simulator, paused. */

import { expect } from 'vitest';
import { simulatedPort } from '../../ports/simulated/port';
// biome-ignore lint/style/noRestrictedImports: the shell connects the shop to the simulator.
import { simulatedLinks } from '../../shell/simulated-shop';
import type { App } from '../../state/app';
import { plainText } from '../../state/node-marks';
import { pausedShop } from '../../state/paused-shop.test-support';
import type { Config } from '../../state/shop/scenario';
import type { ShopSituation } from '../../state/shop/situation';
import type { ShopPage } from '../../ui/shop/shop-page';
import { ThingsToTry } from './things-to-try';

const quietPage = (app: App): ShopPage => ({
  ...simulatedLinks(app),
  isWatching: () => false,
  isOnlyRush: () => false,
  changed() {},
  say: (notice) => expect.fail(String(notice)),
  announce() {},
  withDiscs: plainText,
});

export async function openedShop(settings: Config = {}) {
  const { app, play } = await pausedShop(settings);
  const ring = simulatedPort(app);
  const page = quietPage(app);
  const things = new ThingsToTry(ring, page);
  const situation = () => ring.situation() as ShopSituation;
  app.session.on('pulled', () => things.observe(situation()));
  const prompt = () => things.prompt(situation());
  const press = async (label: string, ms = 0) => {
    expect(prompt().offer?.label).toBe(label);
    await prompt().offer?.act();
    await play(ms);
    await app.session.pull();
  };
  const done = () => [...things.results.keys()];
  return { app, ring, page, things, play, situation, prompt, press, done };
}
