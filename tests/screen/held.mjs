// A visitor who presses a request button of the live ring, and stops the request on its way.

import { expect } from 'vitest';
import { duringHold } from '../../www/src/features/live/hold-words';
import { perform } from '../../www/src/features/live/narration';
import { plainText } from '../../www/src/state/node-marks';
import { textOf } from './screen.mjs';
import { fromJournal } from './shop.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

export const ALL = Boolean(process.env.ALL_SEEDS);

export const withCart = (act) =>
  withVisit({ seed: 0, hosts: 'worker', settings: settingsOf(0) }, act);

export const caption = (one) => textOf(one.narration().statement);

/** The caption with what a hold adds to it. */
export const heldCaption = (one) => plainText(duringHold(one.ring, caption(one)));

/** Starts the action's request, and pauses it once so many hops have begun. Returns the request. */
export async function pauseAfter(one, hops, action = one.narration().action) {
  const { ring, thread, world } = one;
  const before = ring.held;
  void thread.run(() => perform(one.port, action));
  const isThere = () => ring.held !== before && ring.held.phase.is !== 'starting';
  await world.scheduler.until(() => isThere() && ring.held.hops === hops, 30_000, 10);
  expect([ring.held.hops, ring.held.isOver]).toEqual([hops, false]);
  await one.run('pause', () => ring.held.setPaused(true));
  return ring.held.op;
}

/** Presses Next hop, and waits until the request is paused again. */
export async function nextHop(one) {
  const { held } = one.ring;
  await one.run('next hop', () => held.nextHop());
  expect(await one.world.scheduler.until(() => held.isPaused, 30_000, 10)).toBe(true);
}

/** Lets the request go on to its end. Returns the phases that it went through. */
export async function finish(one) {
  const { held } = one.ring;
  const phases = new Set();
  await one.run('continue', () => held.setPaused(false));
  await one.world.scheduler.until(() => phases.add(held.phase) && held.isOver, 60_000, 10);
  expect(held.isOver).toBe(true);
  await one.world.scheduler.pass(50);
  return [...phases];
}

/** Describes each journal's copies of the cart, such as `A` or `D for B`, if they have this value. */
export function holdersOf({ world }, value) {
  const nameOf = (id) => world.machines.find((machine) => machine.id === id).name;
  const copiesOn = (machine) =>
    fromJournal(machine, (peer) => peer.report([CART], 0, '').named[0].copies)
      .filter(({ versions }) => versions.some(({ version }) => version.value === value))
      .map(({ hint_for }) => machine.name + (hint_for === null ? '' : ` for ${nameOf(hint_for)}`));
  return world.machines.flatMap(copiesOn).sort();
}

export function arrowsOf({ ring }, flights = ring.held.flights) {
  const name = (id) => ring.reports.names.get(id);
  return flights.map(({ from, to, isLost }) => name(from) + (isLost ? '✕' : '→') + name(to)).sort();
}

/** The running nodes whose clocks stand still. */
export const stopped = ({ world }) =>
  world.machines.flatMap((it) => (it.isRunning && it.thread.clock.isStopped ? it.name : [])).sort();
