// @ts-check
// `npm run edge` contacts no other machine.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { offline } from './support/offline.mjs';
import { folder, Program } from './support/programs.mjs';
import { freePort } from './support/ring.mjs';

test('`npm run edge` opens no connection to another machine', async (t) => {
  const network = offline(t);
  const data = folder(t);
  const flags = ['--nodes', '3', '--port', String(await freePort()), '--data', data];
  const args = [inRoot('tools/run.mjs'), 'edge', ...flags];
  const edge = new Program(t, process.execPath, args, network.env);
  await edge.said(/Stop it with Ctrl\+C/, 120_000);
  await edge.stop();
  assert.ok(network.programs().includes('run.mjs'));
  assert.deepEqual(network.hosts(), []);
});
