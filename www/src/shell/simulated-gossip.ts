/** Connects the picture of gossip to the simulated run. */

import { GossipScreen } from '../features/gossip/screen';
import { SimulatedGossip } from '../features/gossip/simulated';
import { nodeFaults } from '../features/ring/node-faults';
import type { App } from '../state/app';
import { isShop } from '../state/shop/scenario';
import { shoppersOf } from '../state/shop/traffic';

export { styles } from '../features/gossip/screen';

export function simulatedGossip(app: App, exit: () => void): GossipScreen {
  const { run, ui, session, playback, actions } = app;
  const ring = new SimulatedGossip(app);
  const lastRate = () =>
    run.actions.findLast(({ shop }) => shop?.requests_per_second)?.shop?.requests_per_second ?? 0;
  const traffic = {
    isOn: () => Boolean(shoppersOf(run.actions)?.requests_per_second),
    set: (isOn: boolean) =>
      actions.act({ traffic: { requests_per_second: isOn ? lastRate() : 0 } }),
  };
  const screen = new GossipScreen(app, ring, {
    nodeActions: (node) => nodeFaults(app, node),
    network: () => actions,
    traffic: () => (lastRate() > 0 ? traffic : undefined),
    isAnswer: () => run.subject.kind === 'demonstration',
    home: () => (isShop(run) ? 'shop' : 'run'),
    exit,
  });
  // The picture moves the run's time itself, and ends when a key or a script takes that over.
  playback.on('play', () => screen.close());
  session.on('moved', () => ring.isDisplaced && screen.close(true));
  ui.on('reset', () => screen.close(true));
  return screen;
}
