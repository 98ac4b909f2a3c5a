/** Connects the picture of gossip to the simulator's page. */

import { GossipScreen } from '../features/gossip/screen';
import { nodeFaults } from '../features/ring/node-faults';
import { simulatedPort } from '../ports/simulated/port';
import type { App } from '../state/app';
import { isShop } from '../state/shop/scenario';

export { styles } from '../features/gossip/screen';

export const simulatedGossip = (app: App, exit: () => void): GossipScreen =>
  new GossipScreen(simulatedPort(app), {
    nodeActions: (node) => nodeFaults(app, node),
    isAnswer: () => app.run.subject.kind === 'demonstration',
    home: () => (isShop(app.run) ? 'shop' : 'run'),
    exit,
  });
