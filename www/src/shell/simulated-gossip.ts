/** Connects the picture of gossip to the simulated run. */

import { GossipScreen } from '../features/gossip/screen';
import { SimulatedGossip } from '../features/gossip/simulated';
import { nodeFaults } from '../features/ring/node-faults';
import type { App } from '../state/app';
import { isShop } from '../state/shop/scenario';
import { shoppersOf } from '../state/shop/traffic';

export { styles } from '../features/gossip/screen';

export function simulatedGossip(app: App, exit: () => void): GossipScreen {
  const { run, actions } = app;
  const startTraffic = () => {
    const { shop } = run.actions.findLast(({ shop }) => shop?.requests_per_second) ?? {};
    if (shop && shop !== shoppersOf(run.actions))
      void actions.act({ traffic: { requests_per_second: shop.requests_per_second } });
  };
  return new GossipScreen(app, new SimulatedGossip(app), {
    nodeActions: (node) => nodeFaults(app, node),
    network: () => actions,
    startTraffic,
    isAnswer: () => run.subject.kind === 'demonstration',
    home: () => (isShop(run) ? 'shop' : 'run'),
    exit,
  });
}
