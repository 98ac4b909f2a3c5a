/** `ring remove NODE`: removes a node, and waits until its partitions have moved. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { RingStatus } from '../../../shared/generated/api.ts';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { count, Progress } from '../ring/progress.ts';
import { waitingForDown } from '../ring/waiting.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} NODE [OPTIONS]

Removes a running or dead node from the ring, and waits until its partitions have moved.

  --force              remove it even if data is lost, or too few nodes remain or respond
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

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const [name, ...rest] = positionals;
  if (!name || rest.length > 0) throw new BadFlag('name exactly one node to remove');
  const client = await RingClient.connect(values);
  await client.request('DELETE', `/members/${encodeURIComponent(name)}?force=${values.force}`);
  if (values['no-wait']) return console.log(`${name} is leaving. Follow it with \`ring status\`.`);
  const progress = new Progress();
  const { n, members } = await removal(client, name, progress).finally(() => progress.clear());
  const remaining = members.filter(({ membership }) => membership === 'member').length;
  console.log(`Removed ${name}. The ring has ${count(remaining, 'member')}.`);
  if (remaining < n) console.log(`Keys have fewer than ${n} replicas until more nodes join.`);
}

async function removal(client: RingClient, name: string, progress: Progress): Promise<RingStatus> {
  let [fewest, movedAt] = [Infinity, performance.now()];
  for (;;) {
    const status = await client.request<RingStatus>('GET', '/members');
    const { membership, partitions = 0 } = status.members.find((one) => one.name === name) ?? {};
    if (membership === 'removed') return status;
    if (partitions < fewest) [fewest, movedAt] = [partitions, performance.now()];
    const waiting = waitingForDown(status);
    if (performance.now() - movedAt > (waiting ? BLOCKED_MS : STALLED_MS)) {
      const receivers = status.waiting_for.join(' and ') || name;
      const cause = waiting ?? `waiting for ${receivers}: check the free space and the logs there`;
      throw new Mistake(
        `the removal of ${name} has stalled, and resumes by itself. It is ${cause}`,
      );
    }
    const line = `Removing ${name}: ${count(partitions, 'partition')} still to move`;
    progress.update(waiting ? `${line}; ${waiting}` : line);
    await sleep(POLL_MS);
  }
}
