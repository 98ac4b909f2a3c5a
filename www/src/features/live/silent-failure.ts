/** The real shop's silent failure: a kill without requests that could reveal it. */

import type { RealPort } from '../../ports/real/port';
import { FAULTS } from '../../state/faults';
import type { Topic } from '../../state/shop/gossip';

/** A coordinator goes on after its response: it waits for the other replicas, and repairs them. */
const AFTER_RESPONSE_MS = 1_000;

/** Stops the traffic, waits for its last request, kills a node, and opens the picture with `open`. */
export async function killSilently(
  port: RealPort,
  node: string,
  open: (topic: Topic) => void,
): Promise<void> {
  const { ring } = port;
  const { shoppers } = ring;
  const reason = {};
  const isWanted = () => ring.isShop && !ring.follower.story;
  try {
    await shoppers.wait(reason);
    await new Promise((resolve) => setTimeout(resolve, AFTER_RESPONSE_MS));
    if (!isWanted()) return;
    await port.act(FAULTS.kill.begin.commands([node]));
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
