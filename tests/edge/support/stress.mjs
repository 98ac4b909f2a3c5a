// The product's stress test, beside faults that a test causes from outside.

import assert from 'node:assert/strict';
import { dial, load, Peer } from './observer.mjs';
import { until } from './programs.mjs';

const { StressRing } = await load('www/shared/stress/ring.ts');
const { ownKeys } = await load('www/shared/stress/keys.ts');
const { StressTest } = await load('www/shared/stress/stress-test.ts');

/** Many keys, so that every node is a replica of some. */
const PACE = { clients: 6, paceMs: 10, numbersPerKey: 5 };

/**
 * Lets clients write until `work` has ended. Returns the figures, unless a write was lost. `work`
 * receives a function that waits for a number of further acknowledgements.
 */
export async function underStress({ url, secret }, work, { numbersPerKey, ...pace } = PACE) {
  const address = `${url.replace('http', 'ws')}/socket`;
  const ring = new StressRing({ Peer, secret, address, connect: dial });
  try {
    await ring.connect(30_000);
    const plan = { durationMs: Infinity, settleMs: 300_000, faults: [], seed: `${Math.random()}` };
    const test = new StressTest(ring, { ...plan, ...pace, keyOf: ownKeys(numbersPerKey) });
    const more = (count) => {
      const enough = test.figures.acknowledged + count;
      return until(() => test.figures.acknowledged >= enough, 60_000, `${enough} writes`);
    };
    const worked = work(more).then(
      () => test.stopWriting(),
      (error) => {
        test.abort();
        throw error;
      },
    );
    await Promise.all([test.run(), worked]);
    const { figures, unsettled, leftovers } = test;
    assert.deepEqual([unsettled, figures.lost, figures.failedButPresent], ['', 0, 0]);
    assert.deepEqual(leftovers, []);
    assert.ok(figures.acknowledged > 0, 'no write was acknowledged');
    return figures;
  } finally {
    ring.close();
  }
}
