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
  // Each of these could otherwise hide Miniflare's download of cf.json.
  const env = {
    ...network.env,
    NODE_ENV: undefined,
    CLOUDFLARE_CF_FETCH_ENABLED: undefined,
    CLOUDFLARE_CF_FETCH_PATH: `${data}/cf.json`,
  };
  const flags = ['--nodes', '3', '--port', String(await freePort()), '--data', data];
  const edge = new Program(t, process.execPath, [inRoot('tools/run.mjs'), 'edge', ...flags], env);
  await edge.said(/Stop it with Ctrl\+C/, 120_000);
  await edge.stop();
  assert.ok(network.programs().includes('run.mjs'));
  assert.deepEqual(network.hosts(), []);
});
