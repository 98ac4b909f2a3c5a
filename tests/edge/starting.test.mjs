// @ts-check
// A Node process listens before it has read its journal.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { WebSocket } from 'ws';
import { shakeHands } from './support/handshake.mjs';
import { nodeProgram } from './support/members.mjs';
import { observerHello } from './support/observer.mjs';
import { folder, Program, until } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

test('a socket that arrives while the node starts waits, and is then accepted', async (t) => {
  const data = folder(t);
  const at = `127.0.0.1:${await freePort()}`;
  const args = ['--ring', 'demo', '--name', 'A', '--listen', at, '--data', `${data}/A`];
  const client = new Client(`http://${at}/rings/demo`);
  const env = { DYNAMO_SECRET: SECRET, HOLD_JOURNAL: `${data}/hold` };
  writeFileSync(env.HOLD_JOURNAL, '');
  const preload = ['--import', new URL('support/slow-journal.mjs', import.meta.url).href];
  new Program(t, process.execPath, [...preload, await nodeProgram(), ...args], env);
  const isStarting = async () =>
    /is starting/.test((await client.get('k').catch(() => null))?.text);
  await until(isStarting, 30_000, 'the node to listen');

  const socket = new WebSocket(`${client.url}/socket`, {
    finishRequest: (request) => request.end(release),
  });
  t.after(() => socket.terminate());
  /** A later request has been answered, so the node has seen the socket's request too. */
  async function release() {
    await isStarting();
    rmSync(env.HOLD_JOURNAL);
  }
  await once(socket, 'open');
  const welcome = await shakeHands(socket, SECRET, observerHello(1));
  assert.equal(welcome[0], 4, 'the first byte of a welcome');
});
