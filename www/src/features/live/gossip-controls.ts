/** What the picture of gossip may do to a live ring's network and traffic. */

import type { LiveRing } from '../../live/ring';
import { FAULTS } from '../../state/faults';
import type { Topic } from '../../state/shop/gossip';
import type { GossipControls } from '../../ui/shop/gossip-ring';
import type { LiveShop } from './shop';

/** A coordinator goes on after its response: it waits for the other replicas, and repairs them. */
const AFTER_RESPONSE_MS = 1_000;

/** Stops the traffic, waits for its last request, kills a node, and opens the picture with `open`. */
export async function killSilently(
  ring: LiveRing,
  shop: LiveShop,
  node: string,
  open: (topic: Topic) => void,
): Promise<void> {
  const { shoppers } = ring;
  const reason = {};
  const isWanted = () => ring.isShop && !ring.follower.story;
  try {
    await shoppers.wait(reason);
    await new Promise((resolve) => setTimeout(resolve, AFTER_RESPONSE_MS));
    if (!isWanted()) return;
    await shop.act(FAULTS.kill.begin.commands([node]));
    await ring.reports?.refresh();
    ring.update();
    // The shop says why a kill has failed.
    if (!isWanted() || ring.member(node)?.state === 'up') return;
    open({ about: node, ...(shoppers.areRunning && { resumesTraffic: true }) });
    shoppers.stop();
  } finally {
    shoppers.goOn(reason);
  }
}

export function gossipControls(
  ring: LiveRing,
  shop: LiveShop,
): Omit<GossipControls, 'nodeActions' | 'exit'> {
  const { shoppers } = ring;
  const refusesFaults = () =>
    ring.members.some(({ observed }) => observed?.report?.acceptsFaults === false);
  return {
    network: () =>
      ring.room || refusesFaults() ? undefined : { act: (command) => shop.act([command]) },
    startTraffic: () => shoppers.start(ring.reports?.isMetered ?? false),
    question: () => shop.question(),
    home: () => (ring.isShop ? 'shop' : 'ring'),
  };
}
