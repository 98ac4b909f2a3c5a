/** What the page offers to end a fault, or to finish a recovery that nothing enabled will. */

import type { Command } from '../engine/actions';
import type { App } from '../state/app';
import { type Control, FAULTS, HEAL } from '../state/faults';
import { hasLeft } from '../state/members';
import { remediesFor } from '../state/remedies';
import { replay } from '../state/shop-runs';
import type { Situation } from '../state/situation';
import type { Offer } from './health-panel';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'playback' | 'guide'>;

/** A node with such a disk restarts only when the disk is repaired. */
const FAILING_DISK = 3;

export function offersFor(app: Deps, situation: Situation): Offer[] {
  const { status, outstanding } = situation.report.health;
  const { run, ui, actions, guide } = app;
  const ring = run.snap?.ring;
  // A lesson and a class's presenter decide for themselves what happens next.
  if (status !== 'degraded' || !ring || guide.isLesson || ui.room?.title) return [];
  const { down, full, need_handoff, need_anti_entropy } = outstanding;
  const command = (label: string, ...entries: Command[]): Offer => ({
    label,
    act: () => actions.actAtOnce(entries),
  });
  const enable = (label: string, setting: string): Offer => ({
    label: `Replay with ${label}`,
    act: () => ui.guard(replay(app, { ...run.source.config, [setting]: true })),
  });
  const undoOf = (node: string): Control => {
    if (run.snap?.state.nodes[node]?.state === 'paused') return FAULTS.pause.undo;
    const isFailing = run.frame.nodeDisk(run.nodeIndex(node)) === FAILING_DISK;
    return FAULTS[isFailing ? 'failing-disk' : 'kill'].undo;
  };
  // Clogged links and a total loss of messages also divide a ring.
  const reconnect = ring.cuts.length > 0 ? FAULTS.cut.undo : HEAL;
  const remedies = remediesFor(situation, new Map(down.map((it) => [it, undoOf(it)])), reconnect);
  const offers = remedies.map(({ label, commands }) => command(label, ...commands));
  const [node, another] = down;
  if (node && !another && ring.nodes.some(({ name }) => name !== node && !hasLeft(ring, name))) {
    offers.push(command(`Remove ${node} for good`, { leave: { node } }));
  }
  if (offers.length > 0) return offers;
  const repairs = FAULTS['full-disk'].undo.commands(full);
  if (repairs.length > 0) offers.push(command('Free the disk', ...repairs));
  if (need_handoff > 0) offers.push(enable('hinted handoff', 'hinted_handoff'));
  if (need_anti_entropy > 0) offers.push(enable('anti-entropy', 'anti_entropy'));
  const removed = ring.nodes.filter(
    ({ name }) => hasLeft(ring, name) && run.snap?.state.nodes[name]?.state === 'crashed',
  );
  if (offers.length === 0 && outstanding.missing_members === 0 && removed.length > 0) {
    offers.push(
      command(
        'Restart the removed nodes',
        ...removed.flatMap(({ name }) => undoOf(name).commands([name])),
      ),
    );
  }
  return offers;
}
