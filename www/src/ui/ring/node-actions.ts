/** The entries of a node's menu, in the same words and order on every ring. */

import { isOneSide, isolatedNodes, membersIn } from '../../engine/members';
import { controlsFor, type NodeCondition } from '../../state/faults';
import type { RingPort } from '../../state/ring-port';
import { stateWord } from '../names';
import type { NodeAction } from '../view';

type Ring = Pick<RingPort, 'run' | 'faults' | 'act' | 'conditionOf' | 'confirmRemoval'>;

/** Returns the entries that begin or end a fault at a node. They come first. */
export function faultActions(port: Ring, node: string): NodeAction[] {
  const { run } = port;
  const index = run.nodeIndex(node);
  const ring = run.snap?.ring;
  if (!ring || index < 0) return [];
  const condition: NodeCondition = {
    state: stateWord(run.frame.nodeState(index)),
    others: ring.nodes.flatMap(({ name }) => (name === node ? [] : name)),
    isIsolated: isolatedNodes(ring).includes(index),
    isOneSide: isOneSide(ring, [index]),
    isSlow: run.frame.nodeSlow(index) > 1,
    isSkewed: run.frame.nodeSkew(index) !== 0,
    hasShedding: run.settings.load_shedding,
    ...port.conditionOf?.(node),
  };
  return controlsFor(port.faults, condition).map((control) => ({
    ability: control.id,
    label: control.label(node),
    title: control.title?.(node, condition),
    act: () => port.act(control.commands([node], condition)),
  }));
}

/** What a screen adds to the faults. */
interface Extras {
  followGossip?: (() => unknown) | false;
  /** By default, any member but the last can be removed. */
  isRemovable?: boolean;
  inspect?: Pick<NodeAction, 'label' | 'act'> | false;
}

export const gossipAction = (act: Extras['followGossip']): NodeAction[] =>
  act ? [{ ability: 'followGossip', label: 'Follow its gossip', act }] : [];

export function nodeActions(port: Ring, node: string, extras: Extras): NodeAction[] {
  const { followGossip, isRemovable = true, inspect } = extras;
  const members = port.run.snap ? membersIn(port.run.snap.ring) : [];
  const isMember = members.includes(node);
  const confirmation: NodeAction = {
    label: `Remove ${node} for good`,
    title: 'Its ranges move to the other nodes for good',
    act: () => port.act([{ leave: { node } }]),
  };
  const removal: NodeAction = {
    ability: 'remove',
    label: 'Remove from the ring…',
    act: () => port.confirmRemoval?.(node),
    submenu: port.confirmRemoval ? undefined : () => [confirmation],
  };
  return [
    ...faultActions(port, node),
    ...gossipAction(isMember && followGossip),
    ...(isRemovable && isMember && members.length > 1 ? [removal] : []),
    ...(inspect ? [{ ability: 'inspect', ...inspect }] : []),
  ];
}
