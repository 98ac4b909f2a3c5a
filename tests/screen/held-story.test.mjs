// What the real cart says after a timeout, a partition, a repair and a lost disk.

import { beforeAll, expect, test } from 'vitest';
import { accountOf } from '../../www/src/account/account';
import { afterRecording } from '../../www/src/features/live/recording-words';
import { whatIfOffer } from '../../www/src/features/live/what-if';
import { replicaLabels } from '../../www/src/ui/ring/labels';
import { reason } from '../../www/src/ui/shop/health-words';
import { incidentSteps } from '../../www/src/ui/shop/incident-steps';
import { loadModule } from '../stack/world.mjs';
import { caption, finish, heldCaption, holdersOf, nextHop, pauseAfter, withCart } from './held.mjs';
import { CART } from './visit.mjs';

beforeAll(loadModule);

const READ = { do: 'read', command: { get: { key: CART, via: 'A' } } };
const TIMED_OUT = 'A went down before it answered, so Ann’s write timed out.';

const fault = (one, node, kind = 'kill') => one.run(kind, () => one.commands.fault(node, kind));

async function says(one, words, limitMs = 60_000) {
  await one.world.scheduler.until(() => words.test(caption(one)), limitMs, 200);
  expect(caption(one)).toMatch(words);
  await one.check();
}

/** Leaves the milk on A alone, which is down. */
async function killBeforeSending(one) {
  await pauseAfter(one, 0);
  await fault(one, 'A');
  await finish(one);
}

/** Leaves C down, and a hint for it on D. */
async function writeWithoutC(one) {
  await fault(one, 'C');
  await one.world.scheduler.pass(500);
  await one.press();
  expect(holdersOf(one, 'milk')).toEqual(['A', 'B', 'D for C']);
}

test('the what-if kills A in mid-write, and a read says that the write took effect', () =>
  withCart(async (one) => {
    const { label, run } = whatIfOffer(one.port, one.narration());
    expect(label).toBe('What if A dies during a write?');
    await one.run(label, run);
    await says(one, /^A went down before it answered, so Ann’s write timed out. Yet A, B and C/, 0);
    expect(whatIfOffer(one.port, one.narration())).toBeUndefined();
    await one.press();
    await says(one, /returned “milk”.* So Ann’s write took effect, although it timed out/, 0);
  }));

test('the what-if is not offered while a node is down', () =>
  withCart(async (one) => {
    const offer = () => whatIfOffer(one.port, one.narration());
    expect(offer()).toBeDefined();
    // F is no replica, so the cart is at rest after the write.
    await fault(one, 'F');
    await one.world.scheduler.pass(500);
    await one.press();
    expect([one.narration().statement.is, offer()]).toEqual(['stored', undefined]);
  }));

test('a read says that it missed the write, and anti-entropy is named with its source', () =>
  withCart(async (one) => {
    await killBeforeSending(one);
    await one.press();
    await says(
      one,
      /returned nothing.* did not find Ann’s write, which timed out but can still/,
      0,
    );
    await fault(one, 'A', 'restart');
    await says(one, /Anti-entropy updated B and C from A\./, 120_000);
    expect(holdersOf(one, 'milk')).toEqual([...'ABC']);
    await one.world.scheduler.pass(5_000);
    expect(JSON.stringify(incidentSteps(one.ring.situation, null))).toContain('Replicas caught up');
    await one.press();
    await says(one, /So Ann’s write took effect, although it timed out/, 0);
  }));

test.each(['A', 'B'])('read repair through %s is named with its source', (via) =>
  withCart(async (one) => {
    await killBeforeSending(one);
    await fault(one, 'A', 'restart');
    await one.world.scheduler.pass(1_500);
    await pauseAfter(one, 0, { do: 'read', command: { get: { key: CART, via } } });
    expect(holdersOf(one, 'milk')).toEqual(['A']);
    await finish(one);
    await says(one, /Read repair updated B and C from A\.$/, 0);
  }),
);

test.each([
  [1, 'kill', 'B', 'Yet A and C store it. B went down too, and lacks it.'],
  [1, 'kill', 'BC', 'Yet A stores it. B and C went down too, and lack it.'],
  [2, 'kill', 'B', 'Yet A, B and C store it. B went down too.'],
  [2, 'lose-disk', 'B', 'Yet A and C store it. B lost its disk too, and lacks it.'],
])(
  'after %i hops, a timeout’s account names A’s death and the %s of %s',
  (hops, kind, nodes, text) =>
    withCart(async (one) => {
      await pauseAfter(one, 0);
      for (let hop = 0; hop < hops; hop++) await nextHop(one);
      await fault(one, 'A');
      for (const node of nodes) await fault(one, node, kind);
      await finish(one);
      await says(one, new RegExp(`^${TIMED_OUT} ${text}`), 0);
    }),
);

test('a timeout’s account does not say that a replica lacks the write before it has reported', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    await nextHop(one);
    for (const node of 'AB') await fault(one, node);
    await finish(one);
    const { facts } = one.narration().statement;
    const unreported = [facts.snap.ring.nodes.findIndex(({ name }) => name === 'B')];
    expect(accountOf({ ...facts, view: { ...facts.view, unreported } })).toContain(
      'B went down too.',
    );
  }));

test.each([
  ['Read repair', 1_500],
  ['Anti-entropy', 60_000],
])('a restart keeps a timeout’s cause, and the read then names %s', (repair, ms) =>
  withCart(async (one) => {
    await killBeforeSending(one);
    await one.check();
    await fault(one, 'A', 'restart');
    await one.world.scheduler.pass(ms);
    await says(one, new RegExp(`^${TIMED_OUT}`), 0);
    await one.press();
    await says(one, new RegExp(`So Ann’s write took effect.* ${repair} updated B and C from A`), 0);
  }),
);

test.each(['AB', 'A', 'AD'])('with %s cut off, no sentence returns before a write ends', (side) =>
  withCart(async (one) => {
    const others = [...'ABCDEF'].filter((name) => !side.includes(name));
    await pauseAfter(one, 0);
    await one.run('split', () => one.commands.partition([...side], others));
    const told = [];
    const isOver = () => {
      if (one.ring.held.isOver) return true;
      if (told.at(-1) !== heldCaption(one)) told.push(heldCaption(one));
      return false;
    };
    expect(await one.world.scheduler.until(isOver, 60_000, 50)).toBe(true);
    expect(told).toEqual([...new Set(told)]);
    expect(told.at(-1)).toMatch(/^A has waited \d+ ms for .*C.*, and has had no response\.$/);
  }),
);

test('Next hop says which messages are in mid-air, and which are lost', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    await nextHop(one);
    expect(heldCaption(one)).toMatch(/ The write requests from A to B and C are in mid-air\.$/);
    await fault(one, 'B');
    expect(heldCaption(one)).toContain('The write request from A to B is lost.');
    await nextHop(one);
    expect(heldCaption(one)).toMatch(
      /responses\. The acknowledgement from C to A is in mid-air\.$/,
    );
    await nextHop(one);
    expect(heldCaption(one)).toBe('The hinted replica from A to D is in mid-air.');
  }));

test('a fault ends the sentence about a wait', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    await fault(one, 'B');
    await fault(one, 'C');
    await one.run('continue', () => one.ring.held.setPaused(false));
    const isWaiting = () => heldCaption(one).startsWith('A has waited');
    expect(await one.world.scheduler.until(isWaiting, 30_000, 10)).toBe(true);
    await one.run('pause', () => one.ring.held.setPaused(true));
    await fault(one, 'A');
    await one.run('continue', () => one.ring.held.setPaused(false));
    const isOver = () => isWaiting() || one.ring.held.isOver;
    await one.world.scheduler.until(isOver, 60_000, 10);
    expect(heldCaption(one)).not.toContain('A has waited');
  }));

test('the health panel says that nothing is stored only until a card has the milk', () =>
  withCart(async (one) => {
    const status = () => one.ring.situation && reason(one.ring.situation);
    await one.world.scheduler.until(() => status()?.includes('Nothing'), 30_000);
    expect(status()).toBe('All nodes are up. Nothing is stored yet.');
    await pauseAfter(one, 0);
    expect(await one.world.scheduler.until(() => status().includes('Nothing'), 10_000)).toBe(false);
    await finish(one);
    expect(status()).not.toContain('Nothing');
  }));

test('a refill is named, but not after the next read', () =>
  withCart(async (one) => {
    await one.press();
    await fault(one, 'B', 'lose-disk');
    await one.world.scheduler.pass(1_000);
    await fault(one, 'B', 'restart');
    await says(one, /^Anti-entropy refilled B from [AC]\./);
    await pauseAfter(one, 0, READ);
    await finish(one);
    expect(caption(one)).not.toContain('refilled');
  }));

test('a repair is no longer named after the next request', () =>
  withCart(async (one) => {
    await killBeforeSending(one);
    await fault(one, 'A', 'restart');
    await one.world.scheduler.pass(1_500);
    for (const isRepaired of [true, false]) {
      await pauseAfter(one, 0, READ);
      await finish(one);
      expect(caption(one).includes('Read repair updated'), caption(one)).toBe(isRepaired);
    }
  }));

test('Bob’s write across a partition says that it made siblings, on cards that fit', () =>
  withCart(async (one) => {
    const { run } = one.ring;
    await one.run('split', () => one.commands.partition(['A', 'B'], [...'CDEF']));
    one.side = ['A', 'B'];
    await one.press();
    await one.press();
    await says(
      one,
      /^Bob’s write succeeded.* concurrent version “milk”, so the cart has siblings/,
      0,
    );
    const [card] = replicaLabels(run, run.snap.key, { isNumbered: true, namesMissing: true });
    expect(card.lines[0].text).toBe('1 · lacks a sibling');
  }));

test('a plain write never says that it “succeeded” on its way to the next question', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    const told = new Set();
    await one.run('continue', () => one.ring.held.setPaused(false));
    const isOver = () => told.add(one.narration().statement.is) && one.ring.held.isOver;
    await one.world.scheduler.until(isOver, 30_000, 10);
    expect([...told]).toEqual(['pending', 'stored']);
  }));

test('the loss of the only hint is told', () =>
  withCart(async (one) => {
    await writeWithoutC(one);
    await fault(one, 'D', 'lose-disk');
    await says(one, /^D lost the hint for C with its disk/, 3_000);
  }));

test('the account of a read names the replicas that died during it', () =>
  withCart(async (one) => {
    await one.press();
    await pauseAfter(one, 0, READ);
    for (const node of 'BC') await fault(one, node);
    await finish(one);
    await says(one, /B and C are down/, 0);
  }));

test('a handoff is labelled as a recording from its start, and a kill during it says so', () =>
  withCart(async (one) => {
    const { ring, world } = one;
    await writeWithoutC(one);
    await fault(one, 'C', 'restart');
    const isReported = () => ring.member('C').observed.key.copies.length > 0;
    expect(await world.scheduler.until(isReported, 30_000, 10)).toBe(true);
    expect(one.port.clock.note).toBe('A recording');
    await fault(one, 'D');
    await world.scheduler.pass(500);
    const sentence = afterRecording(ring, caption(one));
    expect(sentence).toMatch(/^That was a recording: the hint had already arrived/);
    expect(sentence).not.toContain('try killing');
  }));
