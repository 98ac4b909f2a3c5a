/** For unit tests: the shop on the real simulator, paused. */

import type { Config } from './shop/scenario';
import { openShop } from './shop-runs';
import { openApp } from './test-engine';

export async function pausedShop(settings: Config = {}) {
  const app = await openApp();
  await openShop(app, settings);
  await app.playback.pause();
  /** Issues the commands, and then lets the time pass. */
  const play = async (ms: number, ...commands: object[]) => {
    for (const command of commands) await app.actions.command(command);
    await app.playback.seek(app.run.frame.now + ms);
  };
  return { app, play };
}
