/** What the menu of a simulated node offers. */

import type { Command } from '../../engine/actions';
import type { App } from '../../state/app';
import { hasControls, isLearn } from '../../state/layout';
import { hasLeft, isOneSide, isolatedNodes } from '../../state/members';
import { stateWord } from '../../ui/names';
import { gossipOffer } from '../../ui/offers';
import { nodeActions } from '../../ui/ring/node-actions';
import type { NodeAction } from '../../ui/view';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'actions' | 'guide'>;

const SLOWER = 20;
/** A machine of the shop would saturate at that factor, and be avoided like a dead one. */
const SLOWER_WITH_SHEDDING = 3;

export function nodeFaults(app: Deps, node: string): NodeAction[] {
  const { run, ui, actions, guide } = app;
  const ring = run.snap?.ring;
  if (!ring) return [];
  const index = run.nodeIndex(node);
  const state = stateWord(run.frame.nodeState(index));
  const command = (entry: Command, title?: string) => ({ act: () => actions.act(entry), title });
  const others = ring.nodes.map(({ name }) => name).filter((name) => name !== node);
  const isRemovable = !hasLeft(ring, node) && others.some((name) => !hasLeft(ring, name));
  const remove = () => {
    const act = () => actions.act({ leave: { node } });
    const title = 'Its ranges move to the other nodes for good';
    return [{ label: `Remove ${node} for good`, title, act }];
  };
  const basic = {
    kill: state !== 'crashed' && command({ crash: { node, disk: 'keep' } }),
    restart: state === 'crashed' && command({ restart: { node } }),
    remove: isRemovable && { act: () => {}, submenu: remove },
  };
  // A lesson offers only what its task may need.
  if (isLearn(app) && guide.isLesson) {
    return nodeActions(node, { ...basic, remove: hasControls(app) && basic.remove });
  }
  const isIsolated = isolatedNodes(ring).includes(index);
  const isSlow = run.frame.nodeSlow(index) > 1;
  const factor = run.settings.load_shedding ? SLOWER_WITH_SHEDDING : SLOWER;
  const isUp = state === 'up';
  const inspect = () => {
    ui.select({ tab: 'node', node: index });
    ui.emit('inspect');
  };
  const isInspected = ui.selection.tab === 'node' && ui.selection.node === index;
  return nodeActions(node, {
    ...basic,
    resume: state === 'paused' && command({ resume: { node } }),
    loseDisk: command({ crash: { node, disk: 'lose' } }, `Kill ${node} and erase its disk`),
    isolate:
      isUp &&
      !isIsolated &&
      others.length > 0 &&
      command({ cut: { from: [node], to: others } }, `Drop all messages to and from ${node}`),
    reconnect: isOneSide(ring, [index]) && command({ reconnect: { nodes: [node] } }),
    slowDown: isUp && !isSlow && command({ slow: { node, factor } }, `${factor} times`),
    speedUp: isSlow && command({ slow: { node, factor: 1 } }),
    followGossip: !isLearn(app) && !hasLeft(ring, node) && gossipOffer(app, { about: node })[0],
    inspect: !isLearn(app) && !isInspected && { act: inspect },
  });
}
