/** What the menu of a simulated node offers. */

import { hasLeft, isOneSide, isolatedNodes } from '../../engine/members';
import type { App } from '../../state/app';
import { ALL_FAULTS, FAULTS, type NodeCondition } from '../../state/faults';
import { hasControls, isLearn } from '../../state/layout';
import { stateWord } from '../../ui/names';
import { faultActions, otherActions } from '../../ui/ring/node-actions';
import { gossipOffer } from '../../ui/shop/offers';
import type { NodeAction } from '../../ui/view';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'actions' | 'guide'>;

const WHAT_IF = 'What if? A fault here changes only the story.';

export function nodeFaults(app: Deps, node: string): NodeAction[] {
  const { run, ui, actions, guide } = app;
  const ring = run.snap?.ring;
  if (!ring) return [];
  const index = run.nodeIndex(node);
  const state = stateWord(run.frame.nodeState(index));
  const others = ring.nodes.map(({ name }) => name).filter((name) => name !== node);
  const isRemovable = !hasLeft(ring, node) && others.some((name) => !hasLeft(ring, name));
  const remove = () => {
    const act = () => actions.act({ leave: { node } });
    const title = 'Its ranges move to the other nodes for good';
    return [{ label: `Remove ${node} for good`, title, act }];
  };
  const condition: NodeCondition = {
    state,
    others,
    isIsolated: isolatedNodes(ring).includes(index),
    isOneSide: isOneSide(ring, [index]),
    isSlow: run.frame.nodeSlow(index) > 1,
    hasShedding: run.settings.load_shedding,
  };
  // A task offers only what it may need. Outside it, any fault is a detour.
  const isLesson = isLearn(app) && guide.isLesson;
  const lessonFaults = hasControls(app) ? [FAULTS.kill] : [FAULTS.kill, FAULTS.erase, FAULTS.cut];
  const faults = isLesson ? lessonFaults : ALL_FAULTS;
  const inspect = () => {
    ui.select({ tab: 'node', node: index });
    ui.emit('inspect');
  };
  const isInspected = ui.selection.tab === 'node' && ui.selection.node === index;
  const faulty = faultActions(faults, node, condition, (commands) => actions.actAtOnce(commands));
  // The other entries would end the story, or are no what-if.
  if (ui.stories?.takesFaults) return faulty.map((action) => ({ ...action, note: WHAT_IF }));
  return [
    ...faulty,
    ...otherActions({
      remove: isRemovable && (!isLesson || hasControls(app)) && { act: () => {}, submenu: remove },
      followGossip: !isLearn(app) && !hasLeft(ring, node) && gossipOffer(app, { about: node })[0],
      inspect: !isLearn(app) && !isInspected && { act: inspect },
    }),
  ];
}
