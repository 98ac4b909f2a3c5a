/** A thing to try: Dynamo treats no failure as permanent until an operator says so (§4.8.1). */

import { plural } from '../../../shared/prose.ts';
import { nodeOf, ROUNDING_MS } from '../../engine/actions';
import type { RunAction } from '../../engine/types';
import { FAULTS } from '../../state/faults';
import type { RingPort } from '../../state/ring-port';
import type { Prompt, ShopSituation, Situation } from '../../state/shop/situation';
import { count } from '../../state/text';
import { elapsed, everyKey } from '../../ui/shop/health-words';
import { someNode, type Task } from './tasks';

/** Far longer than any failure detection or repair takes. */
const WAIT_MS = 60_000;

/** Returns the kill of an incident that has no other cause but the dead node's removal. */
function lastKill({ incident }: Situation): RunAction | undefined {
  const [kill, removal, another] = incident?.causes ?? [];
  if (kill?.kind !== 'kill' || another || incident?.rushes.length) return undefined;
  if (!removal) return kill.to_ms === undefined ? kill : undefined;
  const isOfDeadNode = nodeOf(removal) === nodeOf(kill) && removal.from_ms === kill.to_ms;
  return removal.kind === 'leave' && isOfDeadNode ? kill : undefined;
}

export const NEVER_RETURNS: Task = {
  title: 'Lose a node for good',
  invitation: (situation) => ({
    text: 'If a node never returns, does Dynamo give its carts to another by itself?',
    label: `${FAULTS.kill.begin.label(someNode(situation))} for good`,
    commands: () => FAULTS.kill.begin.commands([someNode(situation)]),
  }),
  isBegun: (situation) => lastKill(situation) !== undefined,
  result(situation) {
    const kill = lastKill(situation);
    const { ended_ms } = situation.report.recovery ?? {};
    if (kill?.to_ms === undefined || typeof ended_ms !== 'number') return '';
    const after = `${elapsed(ended_ms - kill.to_ms)} after ${nodeOf(kill)}’s removal`;
    return `${everyKey(situation)} had its replicas again ${after}.`;
  },
};

/** Returns the sentence and the main button for as long as the dead node is a member. */
export function whileAbsent(ring: RingPort, situation: ShopSituation): Prompt | undefined {
  const kill = lastKill(situation);
  const { clock } = ring.can;
  if (!kill || kill.to_ms !== undefined || !clock) return undefined;
  const node = nodeOf(kill);
  const { hinted, under_replicated, offline } = situation.report.health.keys;
  const short = hinted + under_replicated + offline;
  const carts = `${count(short, situation.noun)} ${plural(short, 'is', 'are')}`;
  if (situation.now < kill.from_ms + WAIT_MS - ROUNDING_MS) {
    return {
      text: `${node} is down, so ${carts} short of a replica. Will Dynamo replace ${node} by itself?`,
      offer: { label: 'Wait a minute', act: () => clock.pass(WAIT_MS) },
    };
  }
  return {
    text: `${carts} still short of a replica. Dynamo expects ${node} back until an operator removes it.`,
    offer: { label: `Remove ${node}`, act: () => ring.act([{ leave: { node } }]) },
  };
}
