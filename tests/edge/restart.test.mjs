// A ring of Durable Objects that ends and starts in every order, and what it stored long ago.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { createServer } from 'node:http';
import { before, test } from 'node:test';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { folder, until } from './support/programs.mjs';
import { Client, SECRET } from './support/ring.mjs';

/** Alarms come soon: an object that ended is started by one, before anybody asks it. */
const SOON = { ALARM_MS: '300' };
let script;

before(async () => {
  script = await bundleWorker('tests/edge/support/abort-worker.ts', 'abort');
});

/** One deployment: its storage outlives the runtime. */
class Deployment {
  #runtime = null;
  /** The objects that alarms have come to. */
  alarms = [];

  constructor(t) {
    this.data = folder(t);
    this.told = createServer((request, response) => {
      this.alarms.push(request.url);
      response.end();
    });
    t.after(() => this.stop());
    t.after(() => this.told.close());
  }

  async start(NODES, more = {}) {
    if (!this.told.listening) await once(this.told.listen(0, '127.0.0.1'), 'listening');
    const TOLD = `http://127.0.0.1:${this.told.address().port}`;
    const bindings = {
      DYNAMO_SECRET: SECRET,
      RING: 'edge',
      NODES,
      TOLD,
      ...SOON,
      ...more,
    };
    this.alarms = [];
    const { runtime, url } = await startWorkerd({ script, folder: this.data, bindings });
    this.#runtime = runtime;
    this.clients = NODES.split(',').map((name) => {
      return new Client(`${url}/nodes/${name}/rings/${bindings.RING}`);
    });
    return this.clients;
  }

  async found(NODES, more) {
    const clients = await this.start(NODES, more);
    await clients[0].found();
    return clients;
  }

  /** Waits until alarms have come to so many objects. */
  async alarmed(count) {
    await until(() => new Set(this.alarms).size >= count, 20_000, `alarms of ${count} objects`);
  }

  async whole() {
    for (const client of this.clients) await client.whole(this.clients.length);
  }

  async stop() {
    await this.#runtime?.dispose();
    this.#runtime = null;
  }
}

async function hints(...clients) {
  const views = await Promise.all(clients.map((client) => client.view()));
  return views.reduce((sum, view) => sum + view.hints, 0);
}

async function assertReads(clients, key, value) {
  for (const client of clients) {
    const { status, text } = await client.get(key);
    assert.deepEqual([status, text], [200, value], client.url);
  }
}

test('a ring whose nodes are started by their alarms is the ring that it was', async (t) => {
  const edge = new Deployment(t);
  const [a] = await edge.found('A,B,C');
  await edge.whole();
  assert.equal((await a.put('k', 'v')).status, 204);
  for (let round = 0; round < 2; round++) {
    await edge.stop();
    const clients = await edge.start('A,B,C');
    await edge.alarmed(3);
    const asked = Date.now();
    await assertReads(clients, 'k', 'v');
    for (const client of clients) {
      assert.ok((await client.view()).awake.since_ms < asked, 'nobody had to ask for it');
    }
    await edge.whole();
  }
});

test('a node that ends while nobody asks is back by its alarm, and knows who it is', async (t) => {
  const edge = new Deployment(t);
  const [a] = await edge.found('A', { CONFIG: '{"n":1,"r":1,"w":1}' });
  assert.equal((await a.put('k', 'v')).status, 204);
  assert.equal((await a.ask('POST', '/abort')).status, 504);
  const ended = Date.now();
  edge.alarms = [];
  // The first may still have come to the object that ended.
  await until(() => edge.alarms.length > 1, 20_000, 'two alarms');
  const asked = Date.now();
  const { awake } = await a.view();
  assert.ok(awake.since_ms >= ended && awake.since_ms < asked, 'its alarm has started it');
  await assertReads([a], 'k', 'v');
});

test('a longer list of nodes, a shorter one and another ring leave the data whole', async (t) => {
  const edge = new Deployment(t);
  const [first] = await edge.found('A,B,C');
  await edge.whole();
  assert.equal((await first.put('k', 'v')).status, 204);
  await edge.stop();
  // `ring init` asks the first of a list, which founds no ring where there is one.
  await assertReads(await edge.found('D,A,B,C'), 'k', 'v');
  await edge.whole();
  await edge.stop();
  // D is no longer in the list, and its alarm starts nobody.
  await edge.start('A,B,C');
  await edge.alarmed(4);
  await assertReads(edge.clients, 'k', 'v');
  await edge.stop();
  const [other] = await edge.found('A,B,C', { RING: 'other' });
  await edge.whole();
  assert.equal((await other.get('k')).status, 404);
  await edge.stop();
  await edge.start('A,B,C,D');
  await edge.whole();
  await assertReads(edge.clients, 'k', 'v');
});

test('storage that an earlier release wrote opens whole, its hint included', async (t) => {
  const edge = new Deployment(t);
  cpSync(inRoot('tests/fixtures/released/edge/objects'), edge.data, { recursive: true });
  const CONFIG = '{"n":2,"r":2,"w":2}';
  // Without C, for which one of the others holds the hint.
  const [a, b] = await edge.start('A,B', { CONFIG });
  await edge.alarmed(3);
  assert.equal(await hints(a, b), 1);
  await edge.stop();
  const clients = await edge.start('A,B,C', { CONFIG });
  await edge.whole();
  for (const client of clients) {
    const value = await client.get('value');
    assert.deepEqual([value.status, value.text], [200, 'milk']);
    assert.equal(value.headers.get('Content-Type'), 'text/plain');
    assert.equal(value.headers.get('X-Dynamo-Meta-Who'), 'ann');
    const siblings = await client.get('siblings', { headers: { Accept: 'application/json' } });
    assert.equal(siblings.status, 300);
    const values = JSON.parse(siblings.text).map((one) => atob(one.value_base64));
    assert.deepEqual(values.sort(), ['milk,bread', 'milk,eggs']);
    const deleted = await client.get('deleted');
    assert.equal(deleted.status, 404);
    assert.ok(deleted.context, 'it is known to be deleted');
  }
  await assertReads(clients, 'hinted', 'for C');
  await until(async () => (await hints(...clients)) === 0, 20_000, 'the hint to be handed over');
});
