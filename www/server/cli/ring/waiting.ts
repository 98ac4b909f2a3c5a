/** Names the nodes that a join or a removal is waiting for. */

import type { Status } from '../../../shared/host/operator.ts';
import { strandedText } from '../../../shared/removal-text.ts';

/** A running node keeps its last partition until it has delivered its hints and refused keys. */
export const isAtLastPartition = (node: Status['members'][number]): boolean =>
  node.membership === 'leaving' && node.is_up && node.partitions === 1;

/** Returns advice such as "waiting for E (ws://…), which is down: …", unless none is down. */
export function waitingForDown({ members, waiting_for, stranded }: Status): string | null {
  if (stranded) {
    const force = `ring remove ${stranded.nodes[0]?.name} --force`;
    const them = stranded.nodes.length === 1 ? 'it' : 'them';
    const advice = `restart ${them}, or give those partitions up with \`${force}\``;
    return `waiting because ${strandedText(stranded)}: ${advice}`;
  }
  // A leaving node may have hints for any member.
  const waitsForAll = members.some(isAtLastPartition);
  const down = members.filter(
    ({ name, is_up, membership }) =>
      !is_up && (waiting_for.includes(name) || (waitsForAll && membership === 'member')),
  );
  if (down.length === 0) return null;
  const names = down.map(({ name, address }) => (address ? `${name} (${address})` : name));
  const [verb, them] = down.length === 1 ? ['is', 'it'] : ['are', 'them'];
  return `waiting for ${names.join(' and ')}, which ${verb} down: restart or remove ${them}`;
}
