/** What the picture of gossip may do to a live ring's network and traffic. */

import type { LiveRing } from '../../live/ring';
import type { GossipControls } from '../../ui/shop/gossip-ring';
import type { LiveShop } from './shop';

export function gossipControls(
  ring: LiveRing,
  shop: LiveShop,
): Omit<GossipControls, 'nodeActions' | 'exit'> {
  const { shoppers } = ring;
  const traffic = {
    isOn: () => shoppers.areRunning,
    set: (isOn: boolean) =>
      isOn ? shoppers.start(ring.reports?.isMetered ?? false) : shoppers.stop(),
  };
  const refusesFaults = () =>
    ring.members.some(({ observed }) => observed?.report?.acceptsFaults === false);
  return {
    network: () =>
      ring.room || refusesFaults() ? undefined : { act: (command) => shop.act([command]) },
    traffic: () => (shoppers.areRunning ? traffic : undefined),
    question: () => shop.question(),
    home: () => (ring.isShop ? 'shop' : 'ring'),
  };
}
