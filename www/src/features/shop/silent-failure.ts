/** A thing to try: without requests that time out, only gossip's heartbeats reveal a dead node. */

import { nodeOf } from '../../engine/actions';
import { FAULTS } from '../../state/faults';
import type { RingPort } from '../../state/ring-port';
import type { Detection } from '../../state/shop/gossip';
import type { Prompt, ShopSituation, Situation } from '../../state/shop/situation';
import { count } from '../../state/text';
import type { ShopPage } from '../../ui/shop/shop-page';
import { only, someNode, type Task } from './tasks';

/** Returns the node of an incident that consists of one kill. */
function killedNode(situation: Situation): string | undefined {
  const [kill, another] = only(situation, ({ kind }) => kind === 'kill');
  return kill && !another ? nodeOf(kill) : undefined;
}

/** Returns '' unless an old heartbeat has made some node suspect the dead one. */
function findingsText(findings: Detection | undefined): string {
  if (!findings?.old) return '';
  const { about, old, timeouts } = findings;
  const others = timeouts > 0 ? `, and ${timeouts} after a timeout` : '';
  return `${count(old, 'node')} suspected ${about} because gossip brought no newer heartbeat${others}.`;
}

export const SILENT_FAILURE: Task = {
  title: 'Let gossip find a dead node',
  invitation: (situation) => ({
    text: 'Shoppers’ requests to a dead node time out. Without them, can gossip still find it?',
    label: `Stop the traffic and kill ${someNode(situation)}`,
    commands: () => FAULTS.kill.begin.commands([someNode(situation)]),
    kills: someNode(situation),
  }),
  isBegun: (situation) => killedNode(situation) !== undefined,
  result: (_situation, _earlier, pictures) => findingsText(pictures?.findings),
};

/** Returns the sentence and the main button in the shop, for as long as the node is down. */
export function whileSilent(
  ring: RingPort,
  page: ShopPage,
  situation: ShopSituation,
  usual: string,
): Prompt | undefined {
  const node = killedNode(situation);
  if (!node || !situation.crashed.includes(node)) return undefined;
  const { findings } = page.pictures?.() ?? {};
  const found = findings?.isLasting && findingsText(findings);
  return { text: found ? `${node} is down. ${found}` : usual, offer: ring.repairs()[0] };
}
