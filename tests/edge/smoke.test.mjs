// The real ring of the quick tier. It uses no shell and no Unix signal, so it runs on Windows too.

import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { test } from 'node:test';
import { ringOf } from './support/members.mjs';
import { until } from './support/programs.mjs';
import { read } from './support/ring.mjs';

const VALUE_BYTES = 100_000;
const WRITES = 30;

test('three processes replicate a value, compact their journals and survive a kill', async (t) => {
  const members = await ringOf(t, ['A', 'B', 'C']);
  const killAll = () => Promise.all(members.map((member) => member.process.kill()));
  const value = (i) => `${i} `.padEnd(VALUE_BYTES, 'x');
  let context;
  for (let i = 1; i <= WRITES; i++) {
    const put = await members[0].client.put('cart', value(i), { context });
    assert.equal(put.status, 204, put.text);
    context = put.context;
  }
  const isCompacted = ({ data }) => statSync(`${data}/journal`).size < WRITES * VALUE_BYTES;
  await until(() => members.every(isCompacted), 30_000, 'compacted journals');

  await killAll();
  for (const member of members) await member.start();
  for (const { client } of members) {
    await client.whole(3);
    const { status, values } = await read(client, 'cart');
    assert.ok(values.includes(value(WRITES)), `${client.url} answered ${status} without the value`);
  }
});
