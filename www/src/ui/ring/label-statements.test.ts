import { expect, test } from 'vitest';
import { copyStatements } from './label-statements';

test('each member that a request has asked gets a card, and a former member gets none', () => {
  const run = { snap: null, settings: {}, actions: [], frame: { nodeState: () => 0 } };
  const view = { key: 'apple', walk: [], holders: [], alive: [], superseded: [] };
  expect(copyStatements(run, view, [-1, 0, 1]).map(({ node }) => node)).toEqual([0, 1]);
});
