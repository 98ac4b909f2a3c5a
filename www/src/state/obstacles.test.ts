import { expect, test } from 'vitest';
import { obstacleTo } from './obstacles';
import { openApp } from './test-engine';

test('as many nodes may join as the page has room for', async () => {
  const { run, actions } = await openApp();
  await actions.load({ version: 1, config: { nodes: 3 }, until_ms: 1000 });
  const join = (count: number, room: number) =>
    obstacleTo({ run, room }, Array(count).fill({ join: { name: '' } }));
  expect([join(2, 2), join(3, 2), join(1, 0)]).toEqual([
    '',
    'The page can start only 2 more nodes.',
    'The page can start no more nodes.',
  ]);
});
