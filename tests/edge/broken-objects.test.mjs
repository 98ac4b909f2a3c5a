// Durable Objects whose storage is damaged, on a local workerd.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { ring, statusWhen } from './support/operator.mjs';
import { folder } from './support/programs.mjs';
import { Client, SECRET } from './support/ring.mjs';

const KEYS = Array.from({ length: 30 }, (_, i) => `key-${i}.`);
const CONFIG = JSON.stringify({ request_timeout_ms: 5_000 });

/** Returns a function that runs `work` on a new runtime, each time with the same storage. */
async function deployment(t) {
  const script = await bundleWorker('tests/edge/support/abort-worker.ts', 'deployment');
  const data = folder(t);
  return async (variables, work) => {
    const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', CONFIG, ...variables };
    const { runtime, url } = await startWorkerd({ script, folder: data, bindings });
    const at = (name) => new Client(`${url}/nodes/${name}/rings/edge`);
    const sql = async (name, body) => {
      const response = await fetch(`${at(name).url}/sql`, { method: 'POST', body });
      assert.ok((await response.json()) > 0, body);
    };
    await work({ any: new Client(`${url}/rings/edge`), at, sql }).finally(() => runtime.dispose());
  };
}

test('a damaged or missing row in each journal loses no key', async (t) => {
  const [run, NODES] = [await deployment(t), 'A,B,C'];
  await run({ NODES }, async ({ any, sql }) => {
    await any.found();
    await ring(any, ['health', '--wait', '60']);
    for (const key of KEYS) await any.ask('PUT', `/keys/${key}?w=3`, { body: key });
    const rowOf = (key) => `WHERE instr(bytes, CAST('${key}' AS BLOB))`;
    await sql('A', `UPDATE journal SET bytes = randomblob(length(bytes)) ${rowOf(KEYS[3])}`);
    await sql('B', `DELETE FROM journal ${rowOf(KEYS[9])}`);
    await sql('C', 'UPDATE journal SET bytes = zeroblob(length(bytes)) WHERE id = 1');
  });
  await run({ NODES }, async ({ any }) => {
    const { stdout } = await ring(any, ['health', '--wait', '120']);
    assert.match(stdout, /30 of 30 keys.*(^[ABC] found its journal damaged.*){3}/ms);
    assert.match((await ring(any, ['status'])).stdout, /found its journal damaged/);
    for (const key of KEYS) assert.equal((await any.get(key)).text, key);
  });
});

test('requests and new nodes go around objects that cannot start or respond', async (t) => {
  const run = await deployment(t);
  await run({ NODES: 'A,B,C,D,E' }, async ({ any, sql }) => {
    await any.found();
    await ring(any, ['health', '--wait', '60']);
    await sql('A', 'UPDATE journal SET bytes = randomblob(50)');
  });
  await run({ NODES: 'F,A,B,C,D,E', BROKEN: 'B' }, async ({ any, at }) => {
    const puts = await Promise.all(KEYS.map((key) => any.put(key, key)));
    // F itself refuses requests until it has joined.
    const failed = puts.filter(({ status, text }) => status !== 204 && !/not joined/.test(text));
    assert.deepEqual(failed, []);
    await statusWhen(at('F'), ({ members }) => members.length === 6);
    for (const _ of KEYS) assert.equal((await any.ask('GET', '/members')).status, 200);
    assert.match((await at('A').get('key')).text, /failed to start.*not a journal/);
    assert.equal((await at('B').get('key')).status, 504);
  });
});
