/** Decides what stands in the way of a visitor's command. Scenarios and scripts are not asked. */

import type { Command } from '../engine/actions';
import { runningIn } from '../engine/members';
import type { Receipt, RingPort } from './ring-port';
import { count } from './text';
import type { Versioning } from './versions';

type Ring = Pick<RingPort, 'run' | 'room' | 'sideOfNewNode'>;

/** Returns why these commands cannot be issued now, or ''. */
export function obstacleTo(ring: Ring, commands: readonly Command[]): string {
  const { run, room = Infinity, sideOfNewNode: side } = ring;
  const joins = commands.filter(({ join }) => join).length;
  if (joins === 0 || !run.snap) return '';
  // A partition separates only the nodes that it lists.
  if (run.snap.ring.cuts.length > 0 && !side)
    return 'End the network partition first: a new node would connect its sides.';
  if (!runningIn(run.snap).some((node) => side?.includes(node) ?? true))
    return `No running node${side ? ' on the new node’s side' : ''} can record the join. Restart one first.`;
  if (joins <= room) return '';
  return `The page can start ${room > 0 ? `only ${count(room, 'more node')}` : 'no more nodes'}.`;
}

/**
 * Returns why a delete with this context would supersede no value, or ''. Its tombstone would stay
 * for good. `wasChosen` is false if the context comes from the delete's own read.
 */
export function obstacleToDelete(
  versioning: Versioning,
  context: Receipt | undefined,
  wasChosen: boolean,
): string {
  // A timestamp lets a tombstone supersede versions that its client has not seen.
  if (versioning === 'last-write-wins') return '';
  if (!context && wasChosen)
    return 'Nothing was deleted, because a delete removes only the versions in its context. Choose a context.';
  if (!context) return 'Nothing was deleted, because the key could not be read first. Try again.';
  const isMissing = context.kind === 'get' && context.versions.every(({ deleted }) => deleted);
  return isMissing ? 'Nothing was deleted, because the last get did not find the key.' : '';
}
