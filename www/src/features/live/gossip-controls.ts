/** What the picture of gossip may do to a live ring's network and traffic. */

import type { GossipControls } from '../../ui/gossip-ring';
import type { LiveRing } from './ring';
import type { LiveShop } from './shop';

export function gossipControls(
  ring: LiveRing,
  shop: LiveShop,
): Omit<GossipControls, 'nodeActions' | 'exit'> {
  const { shoppers } = ring;
  const stop = () => {
    shoppers.stop();
    return () => shoppers.start(ring.reports?.isMetered ?? false);
  };
  const refusesFaults = () =>
    ring.members.some(({ observed }) => observed?.report?.acceptsFaults === false);
  return {
    network: () =>
      ring.room || refusesFaults() ? undefined : { act: (command) => shop.act([command]) },
    traffic: () => (shoppers.areRunning ? { stop } : undefined),
    question: () => shop.question(),
    home: () => (ring.isShop ? 'shop' : 'ring'),
  };
}
