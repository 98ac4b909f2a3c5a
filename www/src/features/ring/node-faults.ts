/** Chooses what a node's menu offers in a lesson, a story or a run with a timeline. */

import type { App } from '../../state/app';
import { ALL_FAULTS, FAULTS } from '../../state/faults';
import { faultActions, nodeActions } from '../../ui/ring/node-actions';
import { gossipOffer } from '../../ui/shop/offers';
import type { NodeAction } from '../../ui/view';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'actions' | 'guide'>;

const WHAT_IF = 'What if? A fault here changes only the story.';

export function nodeFaults(app: Deps, node: string): NodeAction[] {
  const { run, ui, actions } = app;
  const { leader, controls, inspector } = ui.offers();
  // A task offers only what it may need. Outside it, any fault is a detour.
  const isLesson = leader === 'lesson';
  const lessonFaults = controls ? [FAULTS.kill] : [FAULTS.kill, FAULTS.erase, FAULTS.cut];
  const faults = isLesson ? lessonFaults : ALL_FAULTS;
  // The first load has no room for the whole port.
  const port = { run, faults, act: actions.actAtOnce.bind(actions) };
  // The other entries would end the story, or are no what-if.
  if (ui.stories?.takesFaults)
    return faultActions(port, node).map((action) => ({ ...action, note: WHAT_IF }));
  const index = run.nodeIndex(node);
  const act = (): void => {
    ui.select({ tab: 'node', node: index });
    ui.emit('inspect');
  };
  const isInspected = ui.selection.tab === 'node' && ui.selection.node === index;
  return nodeActions(port, node, {
    isRemovable: !isLesson || controls,
    followGossip: inspector && gossipOffer(app, { about: node })[0]?.act,
    inspect: inspector && !isInspected && { label: 'Details', act },
  });
}
