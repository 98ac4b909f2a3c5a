// Pauses the first minute and the real cart at the same picture, and injects the same fault.

import { beforeAll, expect, test } from 'vitest';
import { loadModule } from '../stack/world.mjs';
import { ALL, caption, finish, holdersOf, pauseAfter, withCart } from './held.mjs';
import { CART } from './visit.mjs';
import { firstMinuteDuring } from './what-ifs.mjs';

beforeAll(loadModule);

const NODES = [...'ABCDEF'];
const READ = { do: 'read', command: { get: { key: CART, via: 'A' } } };

/** Each picture, by the simulated time since the press, and by the hops of a held request. */
const MOMENTS = {
  'the messages are in mid-air': { ms: 20, hops: 1 },
  'the responses are in mid-air': { ms: 70, hops: 2 },
  'the quorum is full': { ms: 110, hops: 2, isLanded: true },
};

const CASES = ['write', 'read'].flatMap((kind) =>
  Object.keys(MOMENTS).flatMap((moment) =>
    ['kill', 'erase', 'isolate'].flatMap((fault) =>
      NODES.map((node) => [fault, node, kind, moment]),
    ),
  ),
);
const SAMPLE = [
  'kill A write the messages are in mid-air',
  'kill A write the responses are in mid-air',
  'kill A write the quorum is full',
  'kill B write the messages are in mid-air',
  'isolate B write the messages are in mid-air',
  'erase C read the responses are in mid-air',
];

/**
 * The reasons for which the accounts may differ. What the client heard, and who stores the write,
 * may never differ.
 */
const DIFFERENCES = [
  // Only the simulator can look ahead.
  [/ Anti-entropy can refill . once . returns\./, ''],
  // Either replica's response may arrive first.
  [/after A and [BC] responded/, 'after A and another responded'],
  // A killed real node may store more than it has reported.
  [
    /(?<=responded\. )A, B and C store the newest version of the cart/,
    'No node has anything newer',
  ],
];

const comparable = (text) => DIFFERENCES.reduce((rest, pair) => rest.replace(...pair), text);

async function real(fault, node, kind, { hops, isLanded }) {
  let result;
  await withCart(async (one) => {
    const { ring, commands, world } = one;
    if (kind === 'read') await one.press();
    const op = await pauseAfter(one, hops, kind === 'read' ? READ : undefined);
    if (isLanded) {
      await one.run('continue', () => ring.held.setPaused(false));
      await world.scheduler.until(() => ring.held.phase.is === 'resting', 5_000, 10);
    }
    const others = NODES.filter((name) => name !== node);
    await one.run(fault, () =>
      fault === 'isolate'
        ? commands.partition([node], others)
        : commands.fault(node, fault === 'kill' ? fault : 'lose-disk'),
    );
    await finish(one);
    result = { outcome: op.outcome, holders: holdersOf(one, 'milk'), text: caption(one) };
  });
  return result;
}

test.each(ALL ? CASES : CASES.filter((one) => SAMPLE.includes(one.join(' '))))(
  '%s %s has the same effect on a %s when %s',
  async (fault, node, kind, moment) => {
    const simulated = await firstMinuteDuring(kind, MOMENTS[moment].ms, `${fault} ${node}`);
    const held = await real(fault, node, kind, MOMENTS[moment]);
    expect([held.outcome, held.holders]).toEqual([simulated.outcome, simulated.holders]);
    // By then the simulated request is over, so the first minute may tell of the fault alone.
    if (MOMENTS[moment].isLanded && !simulated.text.includes('Ann’s')) return;
    expect(comparable(held.text)).toBe(comparable(simulated.text));
  },
);
