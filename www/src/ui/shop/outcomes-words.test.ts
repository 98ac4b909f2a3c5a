import { expect, test } from 'vitest';
import { busyCartsRemark, modelSentence } from './outcomes-words';

const SHOP = { carts: 120, requests_per_second: 30 };

const outcomes = (answered: number, stale: number, siblings: number) => ({
  reads: { current: answered - siblings, siblings, stale: 0, missing: 0, failed: 500 },
  reads_lacking_stored_write: stale,
});

test.each([
  [SHOP, outcomes(100, 5, 0), true],
  [SHOP, outcomes(100, 0, 5), true],
  [SHOP, outcomes(100, 4, 4), false],
  [SHOP, outcomes(10, 5, 5), false],
  [{ carts: 5000, requests_per_second: 30 }, outcomes(100, 50, 50), false],
])('only many stale reads or siblings of busy carts are explained (%#)', (shop, seen, isSaid) => {
  const remark = busyCartsRemark([shop], [outcomes(0, 0, 0), seen]);
  expect(remark).toMatch(
    isSaid ? /^These 120 carts are far busier .* \(0\.06% siblings\)\.$/ : /^$/,
  );
});

test('the model names the share of visits at home', () => {
  expect(modelSentence({ ...SHOP, away: 0.3 }, 3)).toMatch(/^70% of visits use their home/);
});
