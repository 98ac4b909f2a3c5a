// @ts-check
// What wakes a ring of Durable Objects and keeps it awake, and what must not.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { before, test } from 'node:test';
import { WebSocket } from 'ws';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { startPeer } from '../wasm/support/load.mjs';
import { shakeHands } from './support/handshake.mjs';
import { observe, observerHello } from './support/observer.mjs';
import { folder, until } from './support/programs.mjs';
import { Client, SECRET } from './support/ring.mjs';

/**
 * @typedef {import('node:test').TestContext} TestContext
 * @typedef {{ isRunning: boolean, starts: number, calls: number, rowsWritten: number,
 *   deadline: number }} Probe
 */

const { Peer } = startPeer();
const OTHER = 'f'.repeat(32);
const WAIT_MS = 25_000;
const UNTOUCHED = { isRunning: false, starts: 0, calls: 0, rowsWritten: 0, deadline: 0 };
/** Further apart than the first redials of a node that has lost a link. */
const STAGGERED = { AWAKE_MS: '4000', COLD_START_MS: '0,600,1200' };
let script = '';

before(async () => {
  script = await bundleWorker('tests/edge/support/sleep-worker.ts', 'sleep');
});

/**
 * @param {string} secret
 * @param {object} [options]
 * @returns {Uint8Array}
 */
function nodeHello(secret, options) {
  const all = { ring: 'edge', secret, name: 'X', ...options };
  return new Peer(JSON.stringify(all), new Uint8Array()).hello();
}

/**
 * Starts a deployment of three nodes, and sends it no request.
 * @param {TestContext} t
 * @param {Record<string, string>} [variables]
 */
async function deploy(t, variables, data = folder(t)) {
  const ring = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES: 'A,B,C' };
  const bindings = { ...ring, ...variables };
  const { runtime, url } = await startWorkerd({ script, folder: data, bindings });
  let disposed;
  const stop = () => (disposed ??= runtime.dispose());
  t.after(stop);
  const address = `${url.replace('http', 'ws')}/nodes/A/rings/edge/socket`;
  const get = async (/** @type {string} */ path) => (await fetch(url + path)).json();
  const probes = () => /** @type {Promise<Probe[]>} */ (get('/probe'));

  /**
   * Returns the probes, as soon as each satisfies `isTrue`.
   * @param {(probe: Probe) => boolean} isTrue
   */
  async function when(isTrue) {
    /** @type {Probe[]} */
    let last = [];
    const isDone = async () => {
      last = await probes();
      return last.every(isTrue);
    };
    await until(isDone, WAIT_MS, () => `${isTrue} of ${JSON.stringify(last)}`);
    return last;
  }

  /**
   * Opens a socket to A.
   * @param {Uint8Array | string} [hello]
   */
  async function open(hello) {
    const socket = new WebSocket(address);
    t.after(() => socket.terminate());
    const seen = { code: 0, messages: /** @type {Buffer[]} */ ([]) };
    socket.on('message', (message) => seen.messages.push(/** @type {Buffer} */ (message)));
    socket.on('close', (code) => Object.assign(seen, { code }));
    await once(socket, 'open');
    if (hello !== undefined) socket.send(hello);
    const closed = () => until(() => seen.code, WAIT_MS, 'the socket to close');
    const reply = () => until(() => seen.messages[0], WAIT_MS, 'a reply');
    return { socket, closed, reply, seen };
  }

  /** With no node running and no call in progress, nothing is left that could start a node. */
  const asleep = () => when((one) => one.starts > 0 && !one.isRunning && one.calls === 0);
  const client = new Client(`${url}/nodes/A/rings/edge`);
  return { address, client, stop, get, probes, when, open, asleep };
}

/**
 * Asserts that each node has started once, and that all had the same deadline.
 * @param {Probe[]} probes
 */
function assertOneWake(probes) {
  const found = probes.map(({ starts, deadline }) => ({ starts, deadline }));
  assert.deepEqual(found, Array(3).fill({ starts: 1, deadline: probes[0].deadline }));
}

test('a socket without the secret starts no node and writes no row', async (t) => {
  const edge = await deploy(t);
  const silent = await edge.open();
  for (const hello of [nodeHello(OTHER), nodeHello(SECRET), observerHello(1)]) {
    const { socket, closed, seen } = await edge.open();
    assert.equal(await shakeHands(socket, OTHER, hello), null);
    assert.equal(await closed(), 4401);
    assert.deepEqual(seen.messages.slice(1).map(String), ['\x02the secret does not match']);
  }
  const empty = await edge.open(new Uint8Array());
  assert.equal(String(await empty.reply()), '\x02the first message is not a valid handshake');
  const unproved = await edge.open(Peer.dialHandshake(SECRET, nodeHello(SECRET), 'A').opening());
  assert.equal(await (await edge.open('text')).closed(), 1003);
  assert.equal(await (await edge.open(new Uint8Array(2 << 20))).closed(), 1009);
  assert.deepEqual([await silent.closed(), await unproved.closed()], [4408, 4408]);
  assert.deepEqual(await edge.probes(), Array(3).fill(UNTOUCHED));
});

test('the 129th silent socket replaces the oldest, and a client still gets in', async (t) => {
  const edge = await deploy(t);
  const oldest = await edge.open();
  const others = await Promise.all(Array.from({ length: 128 }, () => edge.open()));
  assert.equal(await oldest.closed(), 1013);
  const { observer, node } = await observe(t, edge.address, SECRET);
  assert.equal((await observer.call(node, 'report', {})).name, 'A');
  const codes = await Promise.all(others.map(({ closed }) => closed()));
  assert.equal(codes.filter((code) => code === 4408).length, 127);
});

test('sockets without the secret do not keep a ring awake', async (t) => {
  const edge = await deploy(t, { AWAKE_MS: '3000' });
  await edge.client.found();
  await edge.when(({ isRunning }) => isRunning);
  const isAsleep = async () => {
    await edge.open();
    assert.equal(await shakeHands((await edge.open()).socket, OTHER, nodeHello(OTHER)), null);
    return (await edge.probes()).every(({ isRunning }) => !isRunning);
  };
  await until(isAsleep, WAIT_MS, 'the ring to sleep');
  assertOneWake(await edge.asleep());
});

test('a ring sleeps despite health checks, and wakes with its data and no suspicion', async (t) => {
  const edge = await deploy(t, { AWAKE_MS: '4000' });
  await edge.client.found();
  await edge.client.whole(3);
  assert.equal((await edge.client.put('k', 'before the sleep')).status, 204);
  const isAsleep = async () => {
    assert.deepEqual(await edge.get('/health'), { ok: true, ring: 'edge' });
    return (await edge.probes()).every(({ isRunning }) => !isRunning);
  };
  await until(isAsleep, WAIT_MS, 'the ring to sleep');
  assert.ok(await isAsleep());
  assertOneWake(await edge.asleep());
  assert.equal((await edge.client.get('k')).text, 'before the sleep');
  assert.deepEqual((await edge.client.view()).beliefs, { B: 'up', C: 'up' });
});

test('after a short visit, nodes with staggered starts stop at one deadline', async (t) => {
  const edge = await deploy(t, STAGGERED);
  const { observer } = await observe(t, edge.address, SECRET);
  observer.close();
  assertOneWake(await edge.asleep());
});

test('a node with the secret wakes a ring that has other than the default settings', async (t) => {
  const config = { n: 2, r: 1, w: 1 };
  const edge = await deploy(t, { ...STAGGERED, CONFIG: JSON.stringify(config) });
  const { socket } = await edge.open();
  const hello = await shakeHands(socket, SECRET, nodeHello(SECRET, { config }), { dialled: 'A' });
  assert.match(String(Buffer.from(hello)), /^DYNH.*A$/s);
  socket.close();
  assertOneWake(await edge.asleep());
});

test('a handshake survives when the ring falls asleep in the middle of it', async (t) => {
  const edge = await deploy(t, { AWAKE_MS: '2000' });
  await edge.client.found();
  const { socket } = await edge.open();
  const beforeProof = edge.asleep;
  const welcome = await shakeHands(socket, SECRET, observerHello(1), { beforeProof });
  assert.equal(welcome?.[0], 4, 'the first byte of a welcome');
  assert.equal((await edge.probes())[0].starts, 2);
});

test('nodes that their alarms restart keep the deadline that they had', async (t) => {
  const data = folder(t);
  const first = await deploy(t, { AWAKE_MS: '10000', ALARM_MS: '300' }, data);
  await first.client.found();
  await first.client.whole(3);
  await first.stop();
  const edge = await deploy(t, { ...STAGGERED, ALARM_MS: '300' }, data);
  const probes = await edge.asleep();
  assertOneWake(probes);
  assert.equal(probes[0].deadline, 0, 'no new deadline was stored');
});

test('a node that starts after the deadline does not wake its siblings', async (t) => {
  const data = folder(t);
  const first = await deploy(t, { AWAKE_MS: '2000' }, data);
  await first.client.found();
  await first.client.whole(3);
  await first.asleep();
  await first.stop();
  const edge = await deploy(t, { AWAKE_MS: '4000', COLD_START_MS: '0,0,6000' }, data);
  const { awake } = await edge.client.view();
  const probes = await edge.asleep();
  assert.deepEqual(
    probes.map(({ starts, deadline }) => [starts, deadline]),
    [awake.until_ms, awake.until_ms, 0].map((deadline) => [1, deadline]),
  );
  assert.equal(await edge.get(`/redial?deadline=${awake.until_ms}`), 503);
  assert.deepEqual(await edge.probes(), probes);
});

test('a node that has missed a deadline takes it from a sibling’s socket', async (t) => {
  const edge = await deploy(t);
  const deadline = Date.now() + 60_000;
  assert.equal(await edge.get(`/redial?deadline=${deadline}`), 101);
  assertOneWake(await edge.when((one) => one.isRunning && one.deadline === deadline));
});

test('an observer of one node keeps all nodes running until it leaves', async (t) => {
  const edge = await deploy(t, { AWAKE_MS: '4000' });
  const { observer } = await observe(t, edge.address, SECRET);
  const [first] = await edge.probes();
  await edge.when(({ deadline }) => deadline > first.deadline + 6_000);
  observer.close();
  assertOneWake(await edge.asleep());
});

test('reads store no new deadline while most of its time is left', async (t) => {
  const edge = await deploy(t, { AWAKE_MS: '600000', ALARM_MS: '600000' });
  await edge.client.found();
  await edge.client.whole(3);
  assert.equal((await edge.client.put('k', 'v')).status, 204);
  const deadlines = async () => (await edge.probes()).map(({ deadline }) => deadline);
  const initial = await deadlines();
  for (let i = 0; i < 20; i++) assert.equal((await edge.client.get('k')).text, 'v');
  assert.deepEqual(await deadlines(), initial);
});

/**
 * Stores some keys in a ring, and returns a function that deploys it again, asleep.
 * @param {TestContext} t
 * @param {string} NODES
 * @param {string[]} keys
 */
async function storedRing(t, NODES, keys) {
  const data = folder(t);
  const first = await deploy(t, { NODES, AWAKE_MS: '3000' }, data);
  await first.client.found();
  await first.client.whole(NODES.split(',').length);
  for (const key of keys) assert.equal((await first.client.put(key, key)).status, 204);
  await first.asleep();
  await first.stop();
  /** @param {number[]} starts How long each object takes to start. */
  return (starts) => {
    const copy = folder(t);
    cpSync(data, copy, { recursive: true });
    return deploy(t, { NODES, COLD_START_MS: starts.join() }, copy);
  };
}

test('the first get and the first put succeed although the objects start slowly', async (t) => {
  const wake = await storedRing(t, 'A,B,C', ['k']);
  for (const ms of [600, 1_500, 3_000]) {
    const [one, other] = [await wake([ms, ms, ms]), await wake([ms, ms, ms])];
    const [get, put] = await Promise.all([one.client.get('k'), other.client.put('new', 'v')]);
    assert.deepEqual([ms, get.text, put.status], [ms, 'k', 204]);
    await Promise.all([one.stop(), other.stop()]);
  }
});

test('fallback nodes that start first do not make the first get miss its key', async (t) => {
  const keys = Array.from({ length: 40 }, (_, i) => `key-${i}`);
  const wake = await storedRing(t, 'A,B,C,D,E,F,G,H', keys);
  const { client } = await wake([0, 0, 0, 2_500, 3_000, 3_500, 4_000, 4_500]);
  const gets = await Promise.all(keys.map((key) => client.get(key)));
  assert.deepEqual(
    gets.map(({ text }) => text),
    keys,
  );
});
