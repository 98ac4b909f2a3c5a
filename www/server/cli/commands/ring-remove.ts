/** `ring remove NODE`: removes a node, and waits until its partitions have moved. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Removal, Status } from '../../../shared/host/operator.ts';
import { fullText } from '../../../shared/refusal-text.ts';
import { abandonedText } from '../../../shared/removal-text.ts';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { count, Progress } from '../ring/progress.ts';
import { refusedKeyLines } from '../ring/refused-keys.ts';
import { isAtLastPartition, waitingForDown } from '../ring/waiting.ts';
import { growthWarnings } from '../ring/zones.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} NODE [OPTIONS]

Removes a running or dead node from the ring, and waits until its partitions have moved.

  --force              remove it even if too few nodes remain or respond, and give up the
                       partitions whose only replicas are on leaving nodes that are down
  --no-wait            return as soon as the removal has begun
${CONNECTION_USAGE}`;

const OPTIONS = {
  ...CONNECTION_OPTIONS,
  force: { type: 'boolean', default: false },
  'no-wait': { type: 'boolean' },
} as const;
const POLL_MS = 500;
/** The command stops waiting when no partition has moved for this long. */
const STALLED_MS = 120_000;
/** The same while a node that the removal needs is down. */
const BLOCKED_MS = 30_000;
/** A forced removal of a node that is down is repeated when nothing has moved for this long. */
const FORCE_AGAIN_MS = 5_000;
/** The command stops waiting when a node has kept its last partition this long beside refused keys. */
const REFUSED_MS = 5_000;

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const [name, ...rest] = positionals;
  if (!name || rest.length > 0) throw new BadFlag('name exactly one node to remove');
  const client = await RingClient.connect(values);
  const progress = new Progress();
  let hasAbandoned = false;
  const remove = async (): Promise<Status> => {
    const path = `/members/${encodeURIComponent(name)}?force=${values.force}`;
    const { abandoned, ...status } = await client.request<Removal & Status>('DELETE', path);
    if (!abandoned) return status;
    hasAbandoned = true;
    progress.clear();
    console.log(`The ${abandonedText(abandoned)}.`);
    return status;
  };
  // A quick removal ends before the first poll, and nobody monitors a removed node.
  const before = await client.request<Status>('GET', '/members');
  const wasDownBefore = before.members.some(
    (one) => one.name === name && one.membership !== 'removed' && !one.is_up,
  );
  const { zones } = await remove();
  for (const warning of growthWarnings(before.zones, zones)) console.error(warning);
  if (values['no-wait']) return console.log(`${name} is leaving. Follow it with \`ring status\`.`);
  const done = follow(client, name, progress, values.force ? remove : undefined);
  const { status, wasDown = wasDownBefore } = await done.finally(() => progress.clear());
  const refused = refusedKeyLines(status);
  if (refused.length > 0 && !wasDown) {
    const outcome = `${name} may hold the only copy of a version`;
    const advice = `Keep ${name} running until it logs that it can be stopped.`;
    throw new Mistake([`${outcome} that the replicas refuse.`, ...refused, advice].join('\n'));
  }
  const { n, members } = status;
  const remaining = members.filter(({ membership }) => membership === 'member').length;
  console.log(`Removed ${name}. The ring has ${count(remaining, 'member')}.`);
  if (remaining < n) console.log(`Keys have fewer than ${n} replicas until more nodes join.`);
  if (hasAbandoned) return;
  const afterDown =
    `${name} was down, so other replicas sent its partitions. A write that had reached no ` +
    'other node is only in its folder.';
  // The failure detector takes seconds to suspect a node that has just crashed.
  const otherwise =
    `If ${name} is running, stop it when it logs that you can. If it stopped before that, keep ` +
    'its folder: a write that had reached no other node is only there.';
  console.error(wasDown ? afterDown : otherwise);
}

/**
 * Waits until the node has no partitions, or keeps one until refused keys are merged. `force` gives
 * up those that cannot move.
 */
async function follow(
  client: RingClient,
  name: string,
  progress: Progress,
  force?: () => Promise<unknown>,
): Promise<{ status: Status; wasDown?: boolean }> {
  let [fewest, movedAt, forcedAt] = [Infinity, performance.now(), 0];
  let wasDown: boolean | undefined;
  for (;;) {
    const status = await client.request<Status>('GET', '/members').catch((error: Error) => {
      const advice = 'Follow it with `ring status`, through any node';
      throw new Mistake(`${error.message}. The removal of ${name} continues. ${advice}`);
    });
    const member = status.members.find((one) => one.name === name);
    const { membership, partitions = 0, is_up } = member ?? {};
    if (membership === 'removed') return { status, wasDown };
    wasDown = !is_up;
    if (partitions < fewest) [fewest, movedAt] = [partitions, performance.now()];
    const waiting = waitingForDown(status);
    const isAtLast = member !== undefined && isAtLastPartition(member);
    const needsMerge = isAtLast && !waiting && refusedKeyLines(status).length > 0;
    if (needsMerge && performance.now() - movedAt > REFUSED_MS) return { status, wasDown };
    if (performance.now() - movedAt > (waiting ? BLOCKED_MS : STALLED_MS)) {
      const left = `with ${count(partitions, 'partition')} left`;
      const cause = waiting ?? otherCause(name, status, wasDown, isAtLast);
      throw new Mistake(
        `the removal of ${name} has stalled ${left}, and resumes by itself. It is ${cause}`,
      );
    }
    if (force && wasDown && performance.now() > Math.max(movedAt, forcedAt) + FORCE_AGAIN_MS) {
      await force();
      forcedAt = performance.now();
    }
    const line = `Removing ${name}: ${count(partitions, 'partition')} still to move`;
    progress.update(waiting ? `${line}; ${waiting}` : line);
    await sleep(POLL_MS);
  }
}

function otherCause(name: string, status: Status, isDown: boolean, isAtLast: boolean): string {
  const { waiting_for, full_nodes } = status;
  const receivers = `waiting for ${waiting_for.join(' and ') || name}`;
  const full = full_nodes.filter((one) => waiting_for.includes(one));
  if (full.length > 0) return `${receivers}: ${fullText(full, status.full_causes)}`;
  if (isAtLast && full_nodes.length > 0)
    return `waiting to deliver its hints: ${fullText(full_nodes, status.full_causes)}`;
  const slow =
    'Transfers yield to client requests, so reduce the load or wait. If nothing moves on an idle ' +
    'ring, read the nodes’ logs';
  if (isAtLast)
    return `waiting for ${name} to hand over its last partition and its hints, so keep it running. ${slow}`;
  const cause = `${receivers}, and no node that it needs reports being full. ${slow}`;
  if (!isDown) return `${cause}, and check that ${name} is not refilling`;
  const advice = `only ${name} has the data: restart it, or use --force`;
  return `${cause}. If the other replicas are refilling, ${advice}`;
}
