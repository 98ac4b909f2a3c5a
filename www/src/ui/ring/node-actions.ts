/** The entries of a node's menu, in the same words and order on every ring. */

import type { Command } from '../../engine/actions';
import { controlsFor, type Fault, type NodeCondition } from '../../state/faults';
import type { NodeAction } from '../view';

/** Returns the entries that begin or end some faults at a node. They come first. */
export function faultActions(
  faults: readonly Fault[],
  node: string,
  condition: NodeCondition,
  act: (commands: Command[]) => unknown,
): NodeAction[] {
  return controlsFor(faults, condition).map((control) => ({
    ability: control.id,
    label: control.label(node),
    title: control.title?.(node, condition),
    act: () => act(control.commands([node], condition)),
  }));
}

const LABELS = {
  followGossip: 'Follow its gossip',
  remove: 'Remove from the ring…',
  inspect: 'Details',
};

/** What else a ring can do to a node at the moment. */
type Abilities = { [K in keyof typeof LABELS]?: Omit<NodeAction, 'label'> | false };

export function otherActions(abilities: Abilities): NodeAction[] {
  return Object.entries(LABELS).flatMap(([name, label]) => {
    const ability = abilities[name as keyof Abilities];
    return ability ? { ...ability, ability: name, label } : [];
  });
}
