/** The conclusions of the demonstration and of its rush. */

import { percent } from '../../state/shop/outcomes';
import type { ShopSituation } from '../../state/shop/situation';
import { measuredSizes } from '../../state/shop/traffic';
import type { QuestionId } from '../../state/teaching';
import { count } from '../../state/text';

interface Summary {
  title: string;
  text: string;
}

const OF_FAULTS: Summary = {
  title: 'Dynamo kept accepting writes through two crashes and a partition.',
  text: 'The price was stale reads, and siblings to merge. Once the faults ended, the ring repaired itself.',
};

function ofRush({ report, actions }: ShopSituation): Summary {
  const sizes = measuredSizes(report).sort((one, other) => one.nodes - other.nodes);
  const served = sizes.map(
    ({ nodes, served, asked }) =>
      `${percent({ part: served, whole: asked })} by ${count(nodes, 'node')}`,
  );
  const joins = actions.filter(({ kind }) => kind === 'join').length;
  const { moved = 0, moved_earlier = 0, replicas = 0 } = report.rebalancing ?? {};
  return {
    title: 'More machines serve more of a rush, and most data stays where it is.',
    text: `Requests served: ${served.join(', ')}. The ${count(joins, 'join')} moved ${moved_earlier + moved} of ${count(replicas, 'replica')}.`,
  };
}

/** Returns the summary that follows a question. */
export const summaryOf = (id: QuestionId | undefined, situation: ShopSituation | null): Summary =>
  id === 'join' && situation ? ofRush(situation) : OF_FAULTS;
