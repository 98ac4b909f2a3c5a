// Forty devices as one ring, for some minutes: what passes through the room, and what becomes of
// closed lids.

import { readFileSync } from 'node:fs';
import { bundleLan } from '../../../tools/lib/edge.mjs';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { Guest, openRoom, startLan } from './class.mjs';
import { foundRing, Shoppers } from './class-ring.mjs';
import { folder, sleep, until } from './programs.mjs';
import { freePort, SECRET } from './ring.mjs';

const DEVICES = 40;
const EVERY_MS = 2_000;
const CALM_MS = 30_000;

/** Processor time that a process has taken, in seconds; `/proc` counts a hundred ticks in each. */
function cpuOf({ child }) {
  const fields = readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1].split(' ');
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

export async function soakClass(say) {
  const ends = [];
  const t = { after: (end) => ends.unshift(end) };
  try {
    await play(t, say);
  } finally {
    for (const end of ends) await end();
  }
}

async function play(t, say) {
  const port = await freePort();
  const room = await startLan(t, { lan: await bundleLan(), site: folder(t), port });
  const url = `http://127.0.0.1:${port}`;
  const { code, key, pass } = await openRoom(url, { secret: SECRET });
  const wall = new Guest(t, url, code, { key });
  const seats = Array.from({ length: DEVICES - 1 }, () => new Guest(t, url, code));
  await wall.hears('here', (here) => here.length === seats.length);
  const module = await import('../../../www/pkg/dynamo_peer.js');
  module.initSync({ module: readFileSync(inRoot('www/pkg/dynamo_peer_bg.wasm')) });
  const began = performance.now();
  const since = () => `${((performance.now() - began) / 1000).toFixed(1)} s`;
  const nodes = await foundRing({ wall, seats, module, url, code, pass });
  t.after(() => {
    for (const node of nodes) node.end();
  });
  say(`${nodes.length} nodes are one ring after ${since()}`);
  const isTaken = async () => (await nodes[1].put('first', 'x')).outcome === 'put';
  await until(isTaken, 120_000, 'a put');
  say(`the first put is accepted after ${since()}`);

  const shoppers = new Shoppers(nodes, EVERY_MS);
  const sent = () => nodes.reduce((sum, node) => sum + node.sent, 0);
  const [packets, cpu] = [sent(), cpuOf(room)];
  await sleep(CALM_MS);
  const a = (count) => (count / (CALM_MS / 1000)).toFixed(2);
  say(`${a(sent() - packets)} packets a second, ${a(cpuOf(room) - cpu)} of a core for the room`);

  for (const many of [10, 30]) await shutLids(nodes.slice(1, many + 1), nodes, shoppers, say);
  await shoppers.end();
  await shoppers.assertKept(nodes);
  say(`all ${shoppers.acknowledged.size} acknowledged puts were read back`);
}

async function shutLids(shut, nodes, shoppers, say) {
  const open = nodes.filter((node) => !shut.includes(node));
  for (const node of shut) node.shut();
  const [before, refused] = [shoppers.acknowledged.size, shoppers.refused];
  await sleep(20_000);
  const [puts, no] = [shoppers.acknowledged.size - before, shoppers.refused - refused];
  const known = open.filter((node) => node.down().length === shut.length).length;
  const news = `${known} of ${open.length} know`;
  say(`${shut.length} lids shut: ${puts} puts accepted, ${no} refused; ${news}`);
  for (const node of shut) node.open();
  const began = performance.now();
  const isRight = () => nodes.every((node) => node.down().length === 0);
  await until(isRight, 120_000, () => `right beliefs: ${nodes.map((node) => node.down().length)}`);
  say(`open again: no wrong belief after ${((performance.now() - began) / 1000).toFixed(1)} s`);
}
