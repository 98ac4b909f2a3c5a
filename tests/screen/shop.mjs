// A visitor of the shop on real nodes, and what the journals say about its carts.

import { expect } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { WindowNodes } from '../../www/src/live/hosting/window-nodes';
import { RING } from '../stack/machines.mjs';
import { Thread } from '../stack/scheduler.mjs';
import { settingsOf, Visit, withVisit } from './visit.mjs';

export const EAST = [...'CFIL'];
export const EDGE = {
  hosts: 'durable-object',
  size: 8,
  via: 'ws://localhost/A',
  zones: { ofNodes: Array.from({ length: 8 }, (_, i) => ['West', 'Central'][i % 2]) },
};

export const withShop = (ring, act) =>
  withVisit({ seed: 0, hosts: 'worker', settings: settingsOf(0), isShop: true, ...ring }, act);

/** Lets time pass until the sentence or the main button matches. */
export async function shown({ panels, world }, pattern) {
  const screen = () => `${panels.prompt().text} [${panels.prompt().offer?.label ?? ''}]`;
  await world.scheduler.until(() => screen().match(pattern), 90_000, 200);
  expect(screen()).toMatch(new RegExp(pattern));
}

/** For each machine, what it may report because a fault ended it during an append. */
const excused = new WeakMap();

function excuseTornWrites(machines) {
  for (const machine of machines.filter(({ isRunning }) => !isRunning)) {
    const torn = machine.disk.bytes.length - fromJournal(machine, (peer) => peer.journalKept());
    if (torn > 0)
      excused.set(machine, `${machine.name}: discarded an incomplete write of ${torn} `);
  }
}

/** Calls `end`, which ends some workers without warning. */
export function cutPower({ machines }, end) {
  const running = machines.filter(({ isRunning }) => isRunning);
  end();
  excuseTornWrites(running);
}

/** Returns the page's notice, unless it reports a write that a fault tore. A move is no fault. */
export function errorOf({ ring: { ui }, world }) {
  const isExcused = (machine) => excused.has(machine) && ui.notice.startsWith(excused.get(machine));
  return world.machines.some(isExcused) ? '' : ui.notice;
}

export async function press(one, label, ms = 0) {
  await shown(one, `\\[${label}`);
  if (label.startsWith('Restart')) excuseTornWrites(one.world.machines);
  await one.run(label, one.panels.prompt().offer.act);
  await one.world.scheduler.pass(ms);
  expect(errorOf(one)).toBe('');
}

export const down = ({ machines }) =>
  machines.flatMap((it) => (it.isRunning ? [] : it.name)).sort();

/** Opens a data centre's window. `crash` ends it without its last words. */
export function openWindow(world, zone = 'East') {
  const thread = new Thread(world.scheduler, 'window');
  const opened = { closed: false, crash: () => cutPower(world, () => thread.end()) };
  opened.close = () =>
    thread.after(0, () => {
      opened.closed = true;
      cutPower(world, () => opened.nodes.stop());
      thread.end();
    });
  thread.after(0, () => (opened.nodes = new WindowNodes(world.link, zone, opened.close)));
  return opened;
}

/** Calls `read` with a node that is opened from this machine's journal. */
export function fromJournal({ name, disk }, read) {
  const peer = new Peer(JSON.stringify({ ...RING, name }), disk.bytes);
  const result = read(peer);
  peer.free();
  return result;
}

/** Each write that no shopper has read since must be in three journals, once the shop is at rest. */
export async function expectNothingLost(one) {
  const { ring, world } = one;
  await one.run('stop the shoppers', () => ring.shoppers.stop());
  await world.scheduler.pass(6_000);
  await shown(one, 'No shoppers are running');
  const stores = world.machines.map((it) => fromJournal(it, (peer) => peer.state().keys));
  const due = ring.situation.report.keys.flatMap(({ key }) =>
    ring.observer.unreadWrites(key).map((id) => ({ key, id })),
  );
  const holders = ({ key, id }) => stores.filter((it) => it[key]?.some((v) => v.id === id));
  expect(due.length).toBeGreaterThan(100);
  expect(due.filter((write) => holders(write).length < 3)).toEqual([]);
}

/** Closes the page without warning, and opens it again. */
export async function reload(one) {
  const { thread, world } = one;
  if (world.hosts === 'worker') cutPower(world, () => thread.end());
  else thread.end();
  const next = new Visit(world);
  // The ring has been founded, and a server's nodes are still running.
  world.found = () => {};
  await next.open(false);
  return next;
}
