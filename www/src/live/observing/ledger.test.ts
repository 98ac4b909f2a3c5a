import { expect, test } from 'vitest';
import { Ledger } from './ledger';

test('a superseded write counts as discarded only if no later put had read it', () => {
  const ledger = new Ledger();
  for (const value of ['milk', 'eggs']) ledger.onPut({ key: 'cart', value }, [])(value);
  // This put reaches the replicas, but its acknowledgement is lost.
  ledger.onPut({ key: 'cart', value: 'eggs,tea' }, [{ value: 'eggs' }]);
  for (const write of ledger.writes) {
    ledger.onFate(write, 'superseded', { mayBeLost: false, mayDiscard: true });
  }
  expect([ledger.discards, ledger.discarded.map(({ value }) => value)]).toEqual([1, ['milk']]);
});
