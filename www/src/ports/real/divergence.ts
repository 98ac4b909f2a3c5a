/**
 * The picture has one node's view of the members. If both sides of a partition changed them, it
 * would show only one change, so a visitor's second change has to wait for the partition's end.
 */

import type { Command } from '../../engine/actions';
import { type Member, partitionOf } from '../../live/observing/members';

const namesOf = (nodes: readonly { name: string }[]): string =>
  JSON.stringify(nodes.map(({ name }) => name).sort());

/** Whether some node of this side reports a view, and none has the members of the picture. */
function isOutdated(side: readonly number[], members: readonly Member[]): boolean {
  const shown = namesOf(members);
  const views = members.flatMap(({ id, state, observed }) =>
    side.includes(id) && state === 'up' && !observed?.isViewLost && observed?.view?.revision
      ? namesOf(observed.view.ring.nodes)
      : [],
  );
  return views.length > 0 && !views.includes(shown);
}

/** Returns the sides that may record a join or a removal. */
function recordersOf(
  { join, leave }: Command,
  sides: readonly number[][],
  members: readonly Member[],
): readonly number[][] {
  if (join) return sides.slice(1);
  const member = members.find(({ name }) => name === leave?.node);
  if (!member) return [];
  const isOwnRecorder = member.state === 'up' && member.isLinked;
  return isOwnRecorder ? sides.filter((side) => side.includes(member.id)) : sides;
}

/** Returns why the picture could not show these commands' result, or ''. */
export function divergenceBy(commands: readonly Command[], members: readonly Member[]): string {
  const partition = partitionOf(members);
  // A node that reaches both sides tells each of the other's changes.
  if (!partition?.isTotal) return '';
  const sides = commands.flatMap((command) => recordersOf(command, partition.sides, members));
  return sides.some((side) => isOutdated(side, members))
    ? 'End the network partition first: its sides disagree about the members, and the picture can show only one ring.'
    : '';
}
