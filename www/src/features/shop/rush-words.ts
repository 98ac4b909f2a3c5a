/** What the shop says about a rush, and about the nodes that were added or removed. */

import { percent } from '../../state/shop/outcomes';
import type { ShopSituation, Situation } from '../../state/shop/situation';
import { measuredSizes, presentSize } from '../../state/shop/traffic';
import { count } from '../../state/text';
import { isOverloaded, memberCount } from '../../ui/shop/health-words';

const SIZES_NAMED = 5;

/** Returns whether the ring has had its present size for long enough to judge it. */
export const isMeasured = (situation: Situation): boolean =>
  presentSize(situation.report, situation.incident)?.nodes === memberCount(situation);

/** The report counts all joins and removals that overlapped as one rebalancing. */
export function movedText({ report: { rebalancing } }: Situation): string {
  if (!rebalancing) return '';
  return `The last rebalancing moved ${rebalancing.moved} of ${count(rebalancing.replicas, 'replica')}.`;
}

function servedText({ report }: Situation): string {
  const sizes = measuredSizes(report).sort((one, other) => one.nodes - other.nodes);
  sizes.splice(1, sizes.length - SIZES_NAMED);
  const results = sizes.map(({ nodes, served, asked }, i) => {
    const size = i === 0 ? count(nodes, 'node') : nodes;
    return `${percent({ part: served, whole: asked })}${sizes.length > 1 ? ` by ${size}` : ''}`;
  });
  return `Requests served: ${results.join(', ')}.`;
}

/** Names what each size of the ring has served, or returns '' if there is only one. */
export function scalingResult(situation: Situation): string {
  if (measuredSizes(situation.report).length < 2 || !isMeasured(situation)) return '';
  return `${servedText(situation)} ${movedText(situation)}`;
}

/** With `hasBars`, the shares are drawn, so the sentence omits them. */
export function rushSentence(situation: ShopSituation, hasBars = false): string {
  const { moving, stale_views } = situation.report.health.outstanding;
  const nodes = count(memberCount(situation), 'node');
  if (moving > 0 || (stale_views > 0 && !isMeasured(situation))) {
    return `The ring now has ${nodes}. Gossip spreads the news, and some carts move.`;
  }
  if (!isMeasured(situation)) return `How much of this traffic can ${nodes} serve?`;
  const rest = situation.settings.load_shedding
    ? 'refuse the excess'
    : 'without load shedding their queues grow';
  const verdict = isOverloaded(situation)
    ? `${nodes} cannot keep up, and ${rest}.`
    : `With ${nodes}, the ring keeps up.`;
  if (hasBars) return verdict;
  return scalingResult(situation) || `${verdict} ${servedText(situation)}`;
}
