/** `ring health`: whether every key of a ring has its replicas. It can wait until that is so. */

import { setTimeout as sleep } from 'node:timers/promises';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import {
  CONNECTION_FLAGS_USAGE,
  CONNECTION_OPTIONS,
  type ConnectionFlags,
  ErrorResponse,
  RingClient,
} from '../ring/client.ts';
import { type Health, report, summary } from '../ring/health-report.ts';
import { Progress } from '../ring/progress.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [OPTIONS]

Checks whether every key has its N replicas, and shows what is outstanding at each node.
In a ring with zones, it also says whether every key would survive the loss of any one.

  --wait SECONDS       check again until the ring is healthy, for at most this long
  --json               print JSON instead of a table
${CONNECTION_FLAGS_USAGE}

Exit status: 0 if the ring is healthy, 1 if it is not or nobody can tell, 2 for invalid arguments.`;

const OPTIONS = {
  ...CONNECTION_OPTIONS,
  wait: { type: 'string' },
  json: { type: 'boolean' },
} as const;
const WAIT_SECONDS_MAX = 86_400;
/** The time limit of a single check. */
const CHECK_MS = 15_000;
const PAUSE_MS = 250;

function waitMsOf(text: string): number {
  const seconds = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0;
  if (seconds > 0 && seconds <= WAIT_SECONDS_MAX) return Math.ceil(seconds * 1_000);
  throw new BadFlag(`--wait: found ${text}, allowed seconds above 0, up to ${WAIT_SECONDS_MAX}`);
}

/** Returns the ring's health, or why the node could not tell. Throws if a retry would not help. */
async function check(flags: ConnectionFlags, signal: AbortSignal): Promise<Health | string> {
  try {
    const client = await RingClient.connect(flags, signal);
    return await client.request<Health>('GET', '/health', undefined, []);
  } catch (error) {
    if (error instanceof BadFlag) throw error;
    if (error instanceof ErrorResponse && error.httpStatus < 500 && error.httpStatus !== 429) {
      throw new BadFlag(error.message);
    }
    if (signal.aborted) return 'the node did not respond in time';
    if (error instanceof Mistake) return error.message;
    throw error;
  }
}

const isHealthy = (result: Health | string): boolean =>
  typeof result !== 'string' && result.status === 'healthy';

async function waitForHealth(flags: ConnectionFlags, ms: number): Promise<Health | string> {
  const [deadline, progress] = [AbortSignal.timeout(ms), new Progress()];
  const attempt = () => check(flags, AbortSignal.any([deadline, AbortSignal.timeout(CHECK_MS)]));
  let result = await attempt();
  while (!isHealthy(result) && !deadline.aborted) {
    progress.update(`Waiting: ${typeof result === 'string' ? result : summary(result)}`);
    await sleep(PAUSE_MS, null, { signal: deadline }).catch(() => null);
    const next = await attempt();
    // The last complete result says more than a check that the deadline has cut short.
    if (typeof next !== 'string' || !deadline.aborted) result = next;
  }
  progress.clear();
  return result;
}

export async function main(args: string[]): Promise<void> {
  const { values } = parseFlags({ args, options: OPTIONS });
  const result = await (values.wait === undefined
    ? check(values, AbortSignal.timeout(CHECK_MS))
    : waitForHealth(values, waitMsOf(values.wait)));
  const isUnknown = typeof result === 'string';
  if (values.json) {
    console.log(
      JSON.stringify(isUnknown ? { status: 'unknown', problem: result } : result, null, 2),
    );
  } else console.log(isUnknown ? `The ring’s health is unknown: ${result}.` : report(result));
  process.exitCode = isHealthy(result) ? 0 : 1;
}
