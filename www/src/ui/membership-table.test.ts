import { expect, test } from 'vitest';
import { openApp, SCENARIO } from '../state/test-engine';
import { belief, namedNodes } from './membership-table';

test('a node that knows of a removal is never wrong about the removed node', async () => {
  const app = await openApp();
  const script = [...SCENARIO.script.slice(0, 1), { at_ms: 2000, leave: { node: 'C' } }];
  await app.actions.load({ ...SCENARIO, script });
  const states = new Set<string>();
  for (let ms = 2000; ms < 10_000; ms += 100) {
    await app.playback.seek(ms);
    const nodes = namedNodes(app);
    const leaver = nodes.find(([name]) => name === 'C');
    const informed = nodes.filter(([name, node]) => name !== 'C' && !node.members?.includes('C'));
    if (!leaver || informed.length === 0) continue;
    states.add(leaver[1].state);
    expect(informed.filter((row) => belief(row, leaver).wrong)).toEqual([]);
  }
  expect(states).toContain('up');
});
