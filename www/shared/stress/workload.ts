/** Clients that add distinct numbers to a set, as in Jepsen's test of Riak. They never retry. */

import type { Version } from '../generated/api.ts';
import type { ClientResponse } from '../observer/protocol.ts';
import { Rng } from '../rng.ts';
import { sleep } from '../sleep.ts';
import { type History, numbersIn, type Write } from './history.ts';
import type { Member, StressRing } from './ring.ts';

export interface WorkloadPlan {
  clients: number;
  durationMs: number;
  /** Each client begins one write in every interval of this length, at a random moment. */
  paceMs: number;
  seed: string;
  /** Returns the key of a number's set, for a write that begins at this time. */
  keyOf(number: number, atMs: number): string;
}

/** Returns the set in each sibling. */
export const setsIn = (versions: readonly Version[]): number[][] =>
  versions.filter(({ deleted }) => !deleted).map(({ value }) => numbersIn(value));

/** Returns the node of each client. */
export const nodesOfClients = ({ coordinators }: StressRing, clients: number): Member[] =>
  Array.from({ length: clients }, (_, i) => coordinators[i % coordinators.length] as Member);

/** Appends each write to the history as it begins. Resolves when all have their outcomes. */
export async function runClients(
  ring: StressRing,
  plan: WorkloadPlan,
  history: Pick<History, 'writes' | 'notSent'>,
  { now, signal }: { now(): number; signal: AbortSignal },
): Promise<void> {
  const [{ writes }, { paceMs }] = [history, plan];
  let endMs = plan.durationMs;
  signal.addEventListener('abort', () => {
    endMs = Math.min(endMs, now());
  });
  const run = async (member: Member, client: number): Promise<void> => {
    const rng = new Rng(`${plan.seed} client ${client}`);
    for (let slot = 0; (slot + 1) * paceMs <= endMs;) {
      await sleep(slot * paceMs + rng.below(paceMs) - now(), signal);
      if (signal.aborted) return;
      const number = writes.length;
      const write: Write = {
        number,
        client,
        node: member.name,
        key: plan.keyOf(number, now()),
        slot,
        startMs: now(),
        latencyMs: 0,
        outcome: 'pending',
        parents: null,
        sentAt: 0,
      };
      writes.push(write);
      Object.assign(write, await add(ring, member, write), { latencyMs: now() - write.startMs });
      const next = Math.max(slot + 1, Math.floor(Math.min(now(), endMs) / paceMs));
      history.notSent += next - slot - 1;
      slot = next;
    }
  };
  await Promise.all(nodesOfClients(ring, plan.clients).map(run));
}

const OUTCOMES = { ok: 'acknowledged', refused: 'failed', timeout: 'unknown' } as const;

/** A killed node's own error has a countdown, which would make a reason of each second. */
const errorOf = ({ error, isKilled }: ClientResponse): string | undefined =>
  isKilled ? 'the node was killed' : error;

/** Reads the set, merges its siblings, and writes it back with the new number. */
async function add(
  ring: StressRing,
  member: Member,
  { key, number }: Write,
): Promise<Partial<Write>> {
  const read = await ring.request(member, { op: 'get', key, trustsFallbacks: true });
  if (read.outcome !== 'ok') return { outcome: 'failed', error: errorOf(read) };
  const sets = setsIn(read.versions);
  const value = JSON.stringify([...new Set(sets.flat()), number]);
  const sentAt = Date.now();
  const put = { op: 'put', key, value, context: read.context, withReceipt: true } as const;
  const response = await ring.request(member, put);
  const { outcome, receipt } = response;
  const parents = sets.flatMap((set) => set.slice(-1));
  return { outcome: OUTCOMES[outcome], error: errorOf(response), receipt, parents, sentAt };
}
