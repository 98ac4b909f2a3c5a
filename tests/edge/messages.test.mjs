// Property tests: no sequence of messages, however malformed or out of order, ends a server or
// disturbs its other sockets. Set SEED to try other cases.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { WebSocket } from 'ws';
import { bundleLan, bundleNode, bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { initSync, Peer } from '../../www/pkg/dynamo_peer.js';
import { Guest, openRoom, startLan } from './support/class.mjs';
import { shakeHands } from './support/handshake.mjs';
import { folder, Program } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const RUNS = { seed: Number(process.env.SEED ?? 2007), numRuns: 50, endOnFailure: true };
const INTERNAL_ERROR = 1011;
const RING = 'edge';

initSync({ module: readFileSync(inRoot('www/pkg/dynamo_peer_bg.wasm')) });

/** One valid value of each message, except `end`, which ends the class. */
const VALID = {
  hello: { me: 'x', key: 'x', door: true, out: ['S6'] },
  vote: { ask: 'q', choice: 1 },
  at: { ms: 1, digest: 'a' },
  did: { line: {}, outcome: 'ok', id: 'a', age_ms: 1, latency_ms: 1 },
  down: ['K1'],
  away: true,
  ping: true,
  run: { link: '#run=1.a' },
  line: { at_ms: 1 },
  go: { to_ms: 1, in_ms: 1 },
  ask: { id: 'q', question: 'How many?', choices: ['Two'] },
  close: { id: 'q' },
  ring: { link: `#ring=${RING}.${SECRET}`, via: 'W' },
  hands: true,
  out: { seat: 'S6' },
  door: false,
  recorded: { seat: 'K1', id: 'a' },
};

const junk = fc.oneof(fc.constantFrom(null, -1, 1e308, '', [], {}), fc.jsonValue({ maxDepth: 2 }));

/** The value, with some of its fields missing or replaced. */
function damaged(value) {
  if (value.constructor !== Object) return junk;
  const fields = Object.entries(value).map(([name, one]) => [
    name,
    fc.oneof(fc.constant(one), junk),
  ]);
  return fc.record(Object.fromEntries(fields), { requiredKeys: [] });
}

const jsonMessage = fc
  .constantFrom(...Object.entries(VALID))
  .chain(([name, value]) => fc.record({ [name]: fc.oneof(fc.constant(value), damaged(value)) }))
  .map((message) => JSON.stringify(message));
const nested = (depth) => `{"line":{"a":${'['.repeat(depth)}${']'.repeat(depth)}}}`;
const roomMessage = fc.oneof(
  { weight: 8, arbitrary: jsonMessage },
  fc.oneof(fc.json(), fc.string(), fc.uint8Array(), fc.constantFrom(2_000, 200_000).map(nested)),
);
const badHello = damaged(VALID.hello).map((hello) => JSON.stringify({ hello }));

/** The greeting and the first packets of a node that asks `via` to let it join. */
function opening(name, via, config) {
  const options = (one) => JSON.stringify({ ring: RING, secret: SECRET, name: one, config });
  const [peer, other] = [name, via].map((one) => new Peer(options(one), new Uint8Array()));
  peer.join(peer.greet(other.hello()));
  const packets = [];
  for (let isDone = false; !isDone;) {
    const wants = peer.pump();
    packets.push(...wants.packets.map(({ bytes }) => bytes.slice()));
    if (wants.append) peer.durable(wants.append.batch);
    else isDone = true;
  }
  assert.ok(packets.length > 0);
  return { hello: peer.hello(), packets };
}

/** Sequences of damaged, truncated or random packets, with or without a valid handshake first. */
function packetSequences({ hello, packets }) {
  const opening = Peer.dialHandshake(SECRET, hello, '').opening();
  const real = fc.constantFrom(hello, opening, ...packets);
  const flip = ([bytes, at]) => bytes.map((byte, i) => (i === at % bytes.length ? ~byte : byte));
  const packet = fc.oneof(
    fc.tuple(real, fc.nat()).map(flip),
    fc.tuple(real, fc.nat()).map(([bytes, at]) => bytes.slice(0, at % bytes.length)),
    fc.oneof(fc.constant(hello), fc.uint8Array(), fc.string()),
  );
  const messages = fc.tuple(fc.constantFrom([opening], []), fc.array(packet, { minLength: 1 }));
  return fc.tuple(
    messages.map((parts) => parts.flat()),
    fc.constantFrom(hello, undefined),
  );
}

/** Sends the messages over a new socket, and returns once the server has closed it too. */
async function send(url, path, messages, hello) {
  const socket = new WebSocket(url.replace('http', 'ws') + path);
  await once(socket, 'open');
  socket.on('error', () => {});
  const closed = new Promise((resolve) => socket.on('close', resolve));
  if (hello) assert.ok(await shakeHands(socket, SECRET, hello), 'the handshake failed');
  for (const message of messages) socket.send(message);
  socket.close(1000);
  const code = await closed;
  assert.notEqual(code, INTERNAL_ERROR, 'a handler threw an error');
}

async function workerd(t) {
  const bindings = { DYNAMO_SECRET: SECRET, RING, NODES: 'A', CONFIG: '{"n":1,"r":1,"w":1}' };
  const script = await bundleWorker();
  const { runtime, url } = await startWorkerd({ script, folder: folder(t), bindings });
  t.after(() => runtime.dispose());
  await new Client(`${url}/rings/${RING}`).found();
  return { rooms: url, node: url };
}

async function node(t) {
  const [port, lan] = [await freePort(), await bundleLan()];
  await startLan(t, { lan, site: folder(t), port });
  const ring = ['--ring', RING, '--name', 'A', '--n', '1', '--r', '1', '--w', '1'];
  const args = [await bundleNode(), ...ring, '--listen', '127.0.0.1:0', '--data', folder(t)];
  const program = new Program(t, process.execPath, args, { DYNAMO_SECRET: SECRET });
  const [address] = await program.said(/127\.0\.0\.1:\d+/);
  await new Client(`http://${address}/rings/${RING}`).found();
  return { rooms: `http://127.0.0.1:${port}`, node: `http://${address}` };
}

for (const [runtime, start] of Object.entries({ Node: node, workerd })) {
  test(`no message ends a server on ${runtime}`, async (t) => {
    const urls = await start(t);
    const url = urls.rooms;
    const { code, key, pass } = await openRoom(url, { secret: SECRET });
    const bystander = new Guest(t, url, code);
    await bystander.hears('you');

    await t.test('to a room, from a newcomer, a participant or the presenter', async () => {
      const hellos = [{ me: 'x' }, { key }].map((hello) => JSON.stringify({ hello }));
      const first = fc.oneof(fc.constantFrom(...hellos), fc.oneof(badHello, roomMessage));
      const check = (one, others) => send(url, `/rooms/${code}`, [one, ...others]);
      await fc.assert(fc.property(first, fc.array(roomMessage), check), {
        ...RUNS,
        numRuns: 3 * RUNS.numRuns,
        examples: [['{"hello":{"me":"x","key":null}}', []]],
      });
    });

    await t.test('to the ring of a class', async (t) => {
      new Guest(t, url, code, { key }).socket.once('message', function () {
        this.send(JSON.stringify({ ring: VALID.ring }));
        this.send(JSON.stringify({ ask: { ...VALID.ask, id: 'last' } }));
      });
      await bystander.hears('ask', ({ id }) => id === 'last');
      // The room responds at once only to the presenter's node.
      const path = `/rooms/${code}/ring?pass=${pass}`;
      const check = (sequence) => send(url, path, ...sequence);
      await fc.assert(fc.property(packetSequences(opening('W', 'K1')), check), RUNS);
      bystander.say({ ping: true });
      await bystander.hears('pong');
      assert.equal(bystander.closed, null);
    });

    await t.test('to a node', async () => {
      const client = new Client(`${urls.node}/rings/${RING}`);
      await client.whole(1);
      assert.equal((await client.put('before', 'kept')).status, 204);
      // Fewer sockets than a node accepts from one address at once.
      const check = (sequence) => send(urls.node, `/rings/${RING}/socket`, ...sequence);
      await fc.assert(
        fc.property(packetSequences(opening('X', 'A', { n: 1, r: 1, w: 1 })), check),
        RUNS,
      );
      assert.equal((await client.get('before')).text, 'kept');
    });
  });
}
