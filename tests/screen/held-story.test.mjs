// What the real cart says after a timeout, a partition, a repair and a lost disk.

import { beforeAll, expect, test } from 'vitest';
import { afterRecording, recordingLabelPlace } from '../../www/src/features/live/recording-words';
import { whatIfOffer } from '../../www/src/features/live/what-if';
import { replicaLabels } from '../../www/src/ui/ring/labels';
import { incidentSteps } from '../../www/src/ui/shop/incident-steps';
import { loadModule } from '../stack/world.mjs';
import { caption, finish, holdersOf, pauseAfter, withCart } from './held.mjs';
import { CART } from './visit.mjs';

beforeAll(loadModule);

const READ = { do: 'read', command: { get: { key: CART, via: 'A' } } };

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
    const { label, run } = whatIfOffer(one.ring, one.commands, one.narration());
    expect(label).toBe('What if A dies during a write?');
    await one.run(label, run);
    await says(one, /^A went down before it answered, so Ann’s write timed out. Yet A, B and C/, 0);
    expect(whatIfOffer(one.ring, one.commands, one.narration())).toBeUndefined();
    await one.press();
    await says(one, /returned “milk”.* So Ann’s write took effect, although it timed out/, 0);
  }));

test('the what-if is not offered while a node is down', () =>
  withCart(async (one) => {
    const offer = () => whatIfOffer(one.ring, one.commands, one.narration());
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
    expect(JSON.stringify(incidentSteps(one.ring.situation, null))).toContain(
      'The replicas caught up',
    );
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

test('a refill is named', () =>
  withCart(async (one) => {
    await one.press();
    await fault(one, 'B', 'lose-disk');
    await one.world.scheduler.pass(1_000);
    await fault(one, 'B', 'restart');
    await says(one, /^Anti-entropy refilled B from [AC]\./);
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
    const [card] = replicaLabels(run, run.snap.key, { isNumbered: true, hasPlaces: true });
    expect(card.lines[0].text).toBe('1 · 1 of 2 siblings');
  }));

test('a plain write never says that it “succeeded” on its way to the next question', () =>
  withCart(async (one) => {
    await pauseAfter(one, 0);
    const told = new Set();
    await one.run('continue', () => one.ring.held.setPaused(false));
    const isOver = () => told.add(one.narration().statement.is) && one.ring.held.isOver;
    await one.world.scheduler.until(isOver, 30_000, 10);
    expect([...told]).toEqual(['coordinating', 'stored']);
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
    expect(recordingLabelPlace(ring)).not.toBe('nowhere');
    await fault(one, 'D');
    await world.scheduler.pass(500);
    const sentence = afterRecording(ring, caption(one));
    expect(sentence).toMatch(/^That was a recording: the hint had already arrived/);
    expect(sentence).not.toContain('try killing');
  }));
