import { expect, test } from 'vitest';
import { openApp } from '../../state/test-engine';
import { conditionsOf, initialState } from './states';

test('a node is drawn in the state that it had during the operation', async () => {
  const app = await openApp();
  const script = [
    { at_ms: 2000, crash: { node: 'C' } },
    { at_ms: 3000, restart: { node: 'C' } },
    { at_ms: 4000, pause: { node: 'C' } },
  ];
  await app.actions.load({ version: 1, until_ms: 9000, script });
  await app.playback.seek(5000);
  const during = (from: number, to: number, node = 'C') => {
    const conditions = conditionsOf(app.run.snap?.faults ?? [], node, [from, to]);
    return [initialState(conditions, from), conditions];
  };
  expect(during(500, 670)).toEqual(['up', []]);
  expect(during(1900, 2100)).toEqual(['up', [{ state: 'crashed', from: 2000, to: 2100 }]]);
  expect(during(2900, 3100)).toEqual(['crashed', [{ state: 'crashed', from: 2900, to: 3000 }]]);
  expect(during(3000, 3100)).toEqual(['up', []]);
  expect(during(4500, 4600)).toEqual(['paused', [{ state: 'paused', from: 4500, to: 4600 }]]);
  expect(during(2500, 2600, 'A')).toEqual(['up', []]);
});
