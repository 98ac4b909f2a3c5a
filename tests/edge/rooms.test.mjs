// Rooms of classes over real sockets, by both doors: `npm start -- --lan` and a Durable Object.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { DOORS, Guest, openRoom } from './support/class.mjs';
import { foundRing, Shoppers } from './support/class-ring.mjs';
import { until } from './support/programs.mjs';
import { SECRET } from './support/ring.mjs';

const CLASS = 40;

for (const [where, door] of Object.entries(DOORS)) {
  test(`forty devices come in at once, follow and vote, ${where}`, async (t) => {
    const { url, secret } = await door(t);
    const { status, code, key } = await openRoom(url, { secret });
    assert.equal(status, 201);
    const wall = new Guest(t, url, code, { key });
    await wall.hears('here');
    wall.say({ run: { link: '#run=1.abc' } });
    const seats = Array.from({ length: CLASS }, () => new Guest(t, url, code));
    await Promise.all(seats.map((seat) => seat.hears('run')));
    assert.equal(new Set(seats.map((seat) => seat.last('you').seat)).size, CLASS);
    await wall.hears('here', (here) => here.length === CLASS);

    wall.say({ ask: { id: 'q', question: 'How many?', choices: ['None', 'Two', 'Three'] } });
    await Promise.all(seats.map((seat) => seat.hears('ask')));
    for (const [i, seat] of seats.entries()) seat.say({ vote: { ask: 'q', choice: i % 4 } });
    seats[0].say({ vote: { ask: 'q', choice: 3 } });
    await wall.hears('votes', ({ answered }) => answered === CLASS);
    wall.say({ close: { id: 'q' } });
    assert.deepEqual(await wall.hears('votes', ({ counts }) => counts), {
      id: 'q',
      counts: [9, 10, 10, 11],
    });

    wall.say({ out: { seat: 'K7' } });
    const sentOut = seats.find((seat) => seat.last('you').seat === 'K7');
    await until(() => sentOut.closed === 4403, 5_000, 'the end of K7');
    const back = new Guest(t, url, code, sentOut.hello);
    assert.match((await back.hears('bye')).why, /removed you/);
    const lost = new Guest(t, url, code === '111111' ? '222222' : '111111');
    await until(() => lost.closed === 4404, 5_000, 'no such room');

    const typed = await fetch(`${url}/${code.slice(0, 3)} ${code.slice(3)}`, {
      redirect: 'manual',
    });
    assert.equal(typed.headers.get('Location'), `/#room=${code}`);
    assert.equal((await fetch(`${url}/rooms/${code}/status`)).status, 200);
    wall.say({ end: true });
    await until(() => wall.closed === 4410, 5_000, 'the end of the class');
    assert.equal((await fetch(`${url}/rooms/${code}/status`)).status, 404);
  });
}

for (const [where, door] of Object.entries(DOORS)) {
  test(`a class keeps its names and votes through a restart, ${where}`, async (t) => {
    const { url, secret, restart } = await door(t);
    const { code, key } = await openRoom(url, { secret });
    const wall = new Guest(t, url, code, { key });
    await wall.hears('here');
    wall.say({ ask: { id: 'q', question: 'How many?', choices: ['None', 'Two'] } });
    const asleep = new Guest(t, url, code);
    await asleep.hears('ask');
    asleep.say({ vote: { ask: 'q', choice: 2 } });
    await asleep.hears('counted');
    for (const guest of [wall, asleep]) guest.end();
    await restart();
    assert.equal((await new Guest(t, url, code).hears('you')).seat, 'K2');
    const again = new Guest(t, url, code, { key });
    await again.hears('here');
    again.say({ close: { id: 'q' } });
    assert.deepEqual((await again.hears('votes', ({ counts }) => counts)).counts, [0, 0, 1]);
    again.say({ end: true });
    await again.hears('bye');
  });
}

for (const [where, door] of Object.entries(DOORS)) {
  test(`opening a room needs the secret, also on the server’s machine, ${where}`, async (t) => {
    const { url, secret } = await door(t);
    for (const origin of [url, null]) {
      assert.equal((await openRoom(url, { origin })).status, 401);
      assert.equal((await openRoom(url, { origin, secret })).status, 201);
    }
  });
}

test('a page of another site opens no room', async (t) => {
  const { url, secret } = await DOORS['in a local network'](t);
  assert.equal((await openRoom(url, { origin: 'https://elsewhere.example', secret })).status, 403);
  assert.equal(await (await fetch(`${url}/`)).text(), '<p>The page.</p>');
});

test('behind a TLS proxy a room needs the secret, and participants can join it', async (t) => {
  const { url } = await DOORS['in a local network'](t);
  const origin = 'https://class.example';
  const more = { 'X-Forwarded-For': '192.0.2.7', 'X-Forwarded-Host': 'class.example' };
  for (const request of [{ origin, more }, { more }, { origin: null, more }]) {
    assert.equal((await openRoom(url, request)).status, 401);
  }
  const { status, code, at } = await openRoom(url, { origin, more, secret: SECRET });
  assert.deepEqual([status, at], [201, []]);
  const phone = new Guest(t, url, code, {}, { Origin: origin, ...more });
  assert.equal((await phone.hears('you')).seat, 'K1');
});

test('twelve devices are one ring through the room: lids shut, and nothing is lost', async (t) => {
  const { url } = await DOORS['in a local network'](t);
  const { code, key, pass } = await openRoom(url, { secret: SECRET });
  const wall = new Guest(t, url, code, { key });
  const seats = Array.from({ length: 11 }, () => new Guest(t, url, code));
  await wall.hears('here', (here) => here.length === seats.length);
  const module = await import('../../www/pkg/dynamo_peer.js');
  module.initSync({ module: readFileSync(inRoot('www/pkg/dynamo_peer_bg.wasm')) });
  const nodes = await foundRing({ wall, seats, module, url, code, pass });
  t.after(() => {
    for (const node of nodes) node.end();
  });
  assert.match((await wall.hears('passed'))[0].join(' '), /^[KLW]\d? [KLW]\d? [a-z-]+$/);
  const isTaken = async () => (await nodes[1].put('first', 'x')).outcome === 'put';
  // Until the wall has handed partitions on, it is alone with all of them.
  await until(isTaken, 60_000, 'a put');
  const shoppers = new Shoppers(nodes, 200);
  const [shut, open] = [nodes.slice(1, 4), nodes.slice(4)];
  for (const node of shut) node.shut();
  await until(() => open.every((node) => node.down().length === 3), 60_000, 'all know');
  const before = shoppers.acknowledged.size;
  await until(() => shoppers.acknowledged.size > before + 20, 60_000, 'puts go on');
  for (const node of shut) node.open();
  await until(() => nodes.every((node) => node.down().length === 0), 60_000, 'nobody is down');
  await shoppers.end();
  await shoppers.assertKept(nodes);
});
