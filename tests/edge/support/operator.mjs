// Runs the `ring` commands as an operator does.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { bundleCommand } from '../../../tools/lib/edge.mjs';
import { until } from './programs.mjs';
import { SECRET } from './ring.mjs';

let bundled;

/** Returns the path of the command, which is bundled once for a file of tests. */
export function commandProgram() {
  bundled ??= bundleCommand();
  return bundled;
}

/** Runs `ring ARGS` against the node of `client`, which the command knows by its address only. */
export async function tryRing(client, args, { input = '', nodeArgs = [] } = {}) {
  const all = [...nodeArgs, await commandProgram(), 'ring', ...args, '--url', baseOf(client)];
  const options = { env: { ...process.env, DYNAMO_SECRET: SECRET }, maxBuffer: 64 << 20 };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, all, options, (_, stdout, stderr) => {
      resolve({ code: child.exitCode, stdout, stderr });
    });
    child.stdin.on('error', () => {}).end(input);
  });
}

/** Like `tryRing`, and asserts that the command succeeds. */
export async function ring(...call) {
  const result = await tryRing(...call);
  assert.equal(result.code, 0, result.stderr);
  return result;
}

export const baseOf = (client) => client.url.replace(/\/rings\/.*/, '');

/** Waits until the node's status satisfies `isWanted`, and returns it. */
export async function statusWhen(client, isWanted) {
  let text;
  const check = async () => {
    const response = await client.ask('GET', '/members');
    text = response.text;
    return response.status === 200 && isWanted(JSON.parse(text));
  };
  await until(check, 90_000, () => `${isWanted}; last status: ${text}`);
  return JSON.parse(text);
}

/** Waits until all these nodes see each other up and no partition moves. */
export async function settled(clients) {
  const isSettled = ({ members, moving_partitions }) =>
    moving_partitions === 0 && members.filter(({ is_up }) => is_up).length === clients.length;
  for (const client of clients) await statusWhen(client, isSettled);
}

/** Returns how many keys these nodes store together, as replicas. */
export async function storedKeys(clients) {
  const views = await Promise.all(clients.map((client) => client.view()));
  return views.reduce((sum, { keys }) => sum + keys, 0);
}
