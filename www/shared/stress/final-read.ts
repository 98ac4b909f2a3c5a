/** The end of a stress test: waits for the ring to settle, reads the sets, and deletes them. */

import type { ClientRequest, ClientResponse } from '../observer/protocol.ts';
import { sleep } from '../sleep.ts';
import type { Member, StressRing } from './ring.ts';
import { setsIn } from './workload.ts';

const RETRY_MS = 250;

export type FinalRead = { found: Set<number> } | { found: null; reason: string };

/** Tries until `limitMs` is over. A missing number counts as lost only in a ring at rest. */
export async function finalRead(
  ring: StressRing,
  keys: readonly string[],
  limitMs: number,
  signal: AbortSignal,
): Promise<FinalRead> {
  const deadline = performance.now() + limitMs;
  for (;;) {
    const reason = await unrestOf(ring, keys);
    const result = reason ? { found: null, reason } : await readAll(ring, keys);
    if (result.found || signal.aborted || performance.now() >= deadline) return result;
    await sleep(RETRY_MS, signal);
  }
}

/** Names a member that does not report as running, if there is one. */
export function absenceIn(members: readonly Member[]): string | undefined {
  const absent = members.find(({ report }) => !report?.node);
  return absent && `${absent.name} ${absent.report ? 'is not running' : 'does not respond'}`;
}

/** Returns what would keep the ring from settling unless somebody intervenes, or nothing. */
export function obstacleIn(members: readonly Member[]): string | undefined {
  for (const { name, report } of members) {
    const conflict = report?.conflicts.find(({ id }) => members.some((one) => one.id === id));
    if (conflict) return `${name} cannot connect to ${conflict.name} (${conflict.reason})`;
    if (report?.partition) return `${name} is in a network partition`;
  }
  return absenceIn(members);
}

/** Returns why some version of these keys may still be outside their replicas, or nothing. */
async function unrestOf(ring: StressRing, keys: readonly string[]): Promise<string | undefined> {
  const members = await ring.survey();
  const absence = absenceIn(members);
  if (absence) return absence;
  for (const { name, report } of members) {
    if (report?.partition) return `${name} is still in a network partition`;
    if (report?.node?.is_refilling) return `${name} is refilling its storage`;
    if (report?.node?.view_digest !== members[0]?.report?.node?.view_digest) {
      return `${name} and ${members[0]?.name} disagree about the members or their partitions`;
    }
    const suspect = members.find(({ id }) => report?.node?.suspects.includes(id));
    if (suspect) return `${name} still thinks ${suspect.name} is down`;
  }
  if (members.every(({ report }) => report?.node?.hints === 0)) return undefined;
  // Hints for the keys of other clients do not matter.
  for (const key of keys) {
    const holder = (await ring.survey(key)).find(({ report }) =>
      (report?.node?.named[0]?.copies ?? [{ hint_for: 0 }]).some(
        ({ hint_for }) => hint_for !== null,
      ),
    );
    if (holder) return `${holder.name} has not handed off its hinted replica of ${key}`;
  }
  return undefined;
}

async function readAll(ring: StressRing, keys: readonly string[]): Promise<FinalRead> {
  const found = new Set<number>();
  for (const key of keys) {
    const { outcome, error, versions } = await readEveryReplica(ring, key);
    if (outcome !== 'ok') return { found: null, reason: `the read of ${key} failed: ${error}` };
    for (const number of setsIn(versions).flat()) found.add(number);
  }
  return { found };
}

function readEveryReplica(ring: StressRing, key: string): Promise<ClientResponse> {
  const r = Math.min(ring.view?.ring.n ?? 1, ring.members.length);
  return send(ring, { op: 'get', key, r });
}

async function send(ring: StressRing, request: ClientRequest): Promise<ClientResponse> {
  const member = ring.coordinators.find(({ report }) => report?.node) ?? ring.members[0];
  return ring.request(member as Member, request);
}

/** Returns the keys that could not be deleted. It gives up at the first of them. */
export async function deleteKeys(ring: StressRing, keys: readonly string[]): Promise<string[]> {
  for (const [i, key] of keys.entries()) {
    const whole = await readEveryReplica(ring, key);
    const read = whole.outcome === 'ok' ? whole : await send(ring, { op: 'get', key });
    const { context } = read;
    const { outcome } = context ? await send(ring, { op: 'delete', key, context }) : read;
    if (outcome !== 'ok') return keys.slice(i);
  }
  return [];
}
