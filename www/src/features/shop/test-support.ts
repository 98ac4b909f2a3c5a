/** For unit tests: the things to try on the real simulator, paused. */

import { expect } from 'vitest';
// biome-ignore lint/style/noRestrictedImports: the shell connects the shop to the simulator.
import { simulatedRing } from '../../shell/simulated-shop';
import { plainText } from '../../state/node-marks';
import { pausedShop } from '../../state/paused-shop.test-support';
import type { Config } from '../../state/shop/scenario';
import type { ShopPage, ShopSituation } from '../../ui/shop/shop-ring';
import { ThingsToTry } from './things-to-try';

export const QUIET_PAGE: ShopPage = {
  isWatching: () => false,
  isOnlyRush: () => false,
  changed() {},
  say: (notice) => expect.fail(String(notice)),
  announce() {},
  withDiscs: plainText,
};

export async function openedShop(settings: Config = {}) {
  const { app, play } = await pausedShop(settings);
  const ring = simulatedRing(app);
  const things = new ThingsToTry(ring, QUIET_PAGE);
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
  return { app, ring, things, play, situation, prompt, press, done };
}
