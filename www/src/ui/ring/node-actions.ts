/** The entries of a node's menu, in the same words and order on every ring. */

import type { NodeAction } from '../view';

const LABELS = {
  kill: (node: string) => `Kill ${node}`,
  restart: (node: string) => `Restart ${node}`,
  resume: (node: string) => `Resume ${node}`,
  loseDisk: () => 'Lose the disk',
  isolate: () => 'Isolate',
  reconnect: (node: string) => `Reconnect ${node}`,
  slowDown: () => 'Slow down',
  speedUp: () => 'Normal speed',
  followGossip: () => 'Follow its gossip',
  remove: () => 'Remove from the ring…',
  inspect: () => 'Details',
};

/** What a ring can do to a node at the moment. */
export type Abilities = { [K in keyof typeof LABELS]?: Omit<NodeAction, 'label'> | false };

export function nodeActions(node: string, abilities: Abilities): NodeAction[] {
  return Object.entries(LABELS).flatMap(([name, label]) => {
    const ability = abilities[name as keyof Abilities];
    return ability ? { ...ability, ability: name, label: label(node) } : [];
  });
}
