/** `ring init`: founds a ring whose nodes were started with a given secret. */

import { setTimeout as sleep } from 'node:timers/promises';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import {
  CONNECTION_OPTIONS,
  CONNECTION_USAGE,
  type ConnectionFlags,
  ErrorResponse,
  NotANode,
  RingClient,
} from '../ring/client.ts';
import { Progress } from '../ring/progress.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [OPTIONS]

Founds a new ring through a node that was started without --join. It waits up to a minute for
the node to listen, and then five seconds for a member of an existing ring. If the node has a
ring, nothing changes.

Run it once, and never in a start script. If the ring has existed, start its surviving nodes
instead: a second founding would report their keys as missing.

${CONNECTION_USAGE}`;

const LISTEN_MS = 60_000;
const PAUSE_MS = 250;

interface Initialised {
  ring: string;
  founded: boolean;
}

/** Returns the node's response, or why it cannot give one yet. Throws if a retry would not help. */
async function attempt(flags: ConnectionFlags): Promise<Initialised | Mistake> {
  try {
    const client = await RingClient.connect(flags);
    return await client.request<Initialised>('POST', '/init', undefined, []);
  } catch (error) {
    if (error instanceof BadFlag || error instanceof NotANode) throw error;
    if (error instanceof ErrorResponse && error.httpStatus < 500) throw error;
    if (error instanceof Mistake) return error;
    throw error;
  }
}

export async function main(args: string[]): Promise<void> {
  const { values } = parseFlags({ args, options: CONNECTION_OPTIONS });
  const deadline = performance.now() + LISTEN_MS;
  const progress = new Progress();
  let result = await attempt(values);
  while (result instanceof Mistake && performance.now() < deadline) {
    progress.update(`Waiting: ${result.message}`);
    await sleep(PAUSE_MS);
    result = await attempt(values);
  }
  progress.clear();
  if (result instanceof Mistake) throw result;
  const { ring, founded } = result;
  console.log(
    founded ? `Founded the ring ${ring}.` : `The ring ${ring} exists already. Nothing has changed.`,
  );
}
