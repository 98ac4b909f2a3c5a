/** The faults that the menu of a real node offers. */

import type { Command } from '../../engine/actions';
import type { Commands } from '../../live/acting/commands';
import type { LiveRing } from '../../live/ring';
import { ALL_FAULTS, FAULTS, type NodeCondition } from '../../state/faults';
import { faultActions } from '../../ui/ring/node-actions';
import type { NodeAction } from '../../ui/view';
import { FAULT_TIME } from './countdowns';

export function nodeFaults(
  ring: LiveRing,
  commands: Commands,
  name: string,
  act: (commands: Command[]) => unknown,
): NodeAction[] {
  const member = ring.member(name);
  if (!member) return [];
  const isIsolated = commands.isOneSide([name]);
  const condition: NodeCondition = {
    state: member.state === 'killed' || commands.canAdopt(member) ? 'crashed' : member.state,
    others: ring.members.flatMap((other) => (other === member ? [] : other.name)),
    isIsolated,
    isOneSide: isIsolated,
  };
  // The journal of a node that is between two windows cannot be erased.
  const faults = ALL_FAULTS.filter((it) => it.isLive && !(member.absence && it === FAULTS.erase));
  const endsByItself = ({ ability }: NodeAction) =>
    commands.hasTimeLimit([member]) &&
    faults.some((it) => it.stopsNode && it.begin?.id === ability);
  const title = `${name} restarts by itself after ${FAULT_TIME}`;
  return faultActions(faults, name, condition, act).map((action) =>
    endsByItself(action) ? { ...action, title } : action,
  );
}
