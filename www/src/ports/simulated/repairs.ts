/** What the page offers to end a fault, or to finish a recovery that nothing enabled will. */

import { type Command, nodeOf } from '../../engine/actions';
import { hasLeft } from '../../engine/members';
import type { App } from '../../state/app';
import { type Control, FAULTS, faultOf, HEAL } from '../../state/faults';
import { type Remedy, remediesFor } from '../../state/remedies';
import type { Offer, Situation } from '../../state/shop/situation';
import { replay } from '../../state/shop-runs';
import { isSwitchedOff, REPAIRS, type Repair } from '../../state/switches';
import { groupOf } from '../../ui/node-groups';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'playback' | 'guide'>;

/** A node with such a disk restarts only when the disk is repaired. */
const FAILING_DISK = 3;

/** A lesson and a class's presenter decide for themselves what happens next. */
const isFreePlay = ({ ui, guide }: Deps): boolean => !guide.isLesson && !ui.room?.title;

function undoOf({ run }: Deps, node: string): Control {
  if (run.snap?.state.nodes[node]?.state === 'paused') return FAULTS.pause.undo;
  const isFailing = run.frame.nodeDisk(run.nodeIndex(node)) === FAILING_DISK;
  return FAULTS[isFailing ? 'failing-disk' : 'kill'].undo;
}

/** Returns what brings back the nodes that are down or cut off. */
function blockingRemedies(app: Deps, situation: Situation): Remedy[] {
  const { down } = situation.report.health.outstanding;
  // Clogged links and a total loss of messages also divide a ring.
  const reconnect = app.run.snap?.ring.cuts.length ? FAULTS.cut.undo : HEAL;
  return remediesFor(situation, new Map(down.map((it) => [it, undoOf(app, it)])), reconnect);
}

/** Returns what ends the other faults that last, such as a slow node. */
function otherRemedies({ run }: Deps): Remedy[] {
  const nodesByUndo = new Map<Control, Set<string>>();
  for (const action of run.snap?.faults ?? []) {
    const fault = faultOf(action);
    if (!fault || action.to_ms !== undefined || fault.stopsNode || action.kind === 'cut') continue;
    nodesByUndo.set(fault.undo, (nodesByUndo.get(fault.undo) ?? new Set()).add(nodeOf(action)));
  }
  return [...nodesByUndo].map(([undo, nodes]) => ({
    label: undo.label(groupOf([...nodes].sort())),
    commands: undo.commands([...nodes]),
  }));
}

/** Returns offers that between them end every lasting fault. The first undoes the latest outage. */
export function undosFor(app: Deps, situation: Situation): Offer[] {
  if (!isFreePlay(app)) return [];
  const remedies = [...blockingRemedies(app, situation), ...otherRemedies(app)];
  const byLabel = new Map(remedies.map(({ label, commands }) => [label, commands]));
  return [...byLabel].map(([label, all]) => ({ label, act: () => app.actions.actAtOnce(all) }));
}

export function offersFor(app: Deps, situation: Situation): Offer[] {
  const { status, outstanding } = situation.report.health;
  const { run, ui, actions } = app;
  const ring = run.snap?.ring;
  if (status !== 'degraded' || !ring || !isFreePlay(app)) return [];
  const { down, full, need_handoff, need_anti_entropy } = outstanding;
  const command = (label: string, ...entries: Command[]): Offer => ({
    label,
    act: () => actions.actAtOnce(entries),
  });
  const enable = (repair: Repair): Offer =>
    run.settings[repair] && isSwitchedOff(run, repair)
      ? command(`Switch ${REPAIRS[repair]} on`, { switch: { [repair]: true } })
      : {
          label: `Replay with ${REPAIRS[repair]}`,
          act: () => ui.guard(replay(app, { ...run.source.config, [repair]: true })),
        };
  const remedies = blockingRemedies(app, situation);
  const offers = remedies.map(({ label, commands }) => command(label, ...commands));
  const [node, another] = down;
  if (node && !another && ring.nodes.some(({ name }) => name !== node && !hasLeft(ring, name))) {
    offers.push(command(`Remove ${node} for good`, { leave: { node } }));
  }
  if (offers.length > 0) return offers;
  const { undo } = FAULTS['full-disk'];
  if (full.length > 0) offers.push(command(undo.label(), ...undo.commands(full)));
  if (need_handoff > 0) offers.push(enable('hinted_handoff'));
  if (need_anti_entropy > 0) offers.push(enable('anti_entropy'));
  const removed = ring.nodes.filter(
    ({ name }) => hasLeft(ring, name) && run.snap?.state.nodes[name]?.state === 'crashed',
  );
  if (offers.length === 0 && outstanding.missing_members === 0 && removed.length > 0) {
    offers.push(
      command(
        'Restart the removed nodes',
        ...removed.flatMap(({ name }) => undoOf(app, name).commands([name])),
      ),
    );
  }
  return offers;
}
