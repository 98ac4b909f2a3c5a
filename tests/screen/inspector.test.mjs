// The inspector's sentences and figures, on the simulator.

import { expect, test } from 'vitest';
import { Inspector } from '../../www/src/features/inspector/inspector';
import { openApp } from '../../www/src/state/test-engine';
import { click, find, findAll, treeOf } from './controls.mjs';
import { changeSettings } from './settings.mjs';

async function inspect(scenario) {
  const app = await openApp();
  await app.actions.load({ version: 1, until_ms: 60_000, ...scenario });
  const inspector = new Inspector(app, () => {});
  const panel = () => find(treeOf(inspector.template()), { role: 'tabpanel' });
  return {
    app,
    panel,
    async seek(ms) {
      await app.playback.pause();
      await app.playback.seek(ms);
    },
    async openNode(name) {
      app.ui.select({ tab: 'node', node: app.run.nodeIndex(name) });
      await app.session.pull();
    },
    openTab: (name) => click(find(treeOf(inspector.template()), { role: 'tablist' }), name),
  };
}

test('in a ring that suspects by phi, a node tells its phi of each other', async () => {
  const { app, panel, seek, openNode } = await inspect({ config: { nodes: 6 } });
  const fields = { detector: 'gossip: phi accrual', 'phi threshold': '8' };
  await changeSettings(app, fields, 'Apply and restart');
  await seek(20_000);
  await openNode('A');
  for (const name of 'BCDEF') expect(panel().text).toMatch(new RegExp(`${name} \\d+\\.\\d\\d`));
});

test('a lost disk is rebuilt by anti-entropy: roots are equal again, the cost is told', async () => {
  const { panel, seek, openNode, openTab } = await inspect({
    seed: 'heron-7',
    config: { nodes: 3, n: 3, r: 2, w: 2, read_repair: false, anti_entropy_interval_ms: 2000 },
    script: [
      { at_ms: 100, put: { as: 'p1', key: 'cart:ann', value: 'milk', via: 'A' } },
      { at_ms: 900, crash: { node: 'C', disk: 'lose' } },
      { at_ms: 1000, restart: { node: 'C' } },
    ],
  });
  const roots = () =>
    findAll(panel(), { class: 'rr', text: /Merkle root/ }).map(
      (row) => find(row, { tag: 'code' }).text,
    );
  await seek(1100);
  await openNode('C');
  expect(panel().text).toContain('Stores 0 keys');
  expect(roots()).toEqual([]);
  await seek(12_000);
  expect(panel().text).toContain('Stores 1 key');
  const repaired = roots();
  expect(repaired).toEqual([expect.stringMatching(/^[0-9a-f]{16}$/)]);
  await openNode('A');
  expect(panel().text).toContain('Node A');
  expect(roots()).toEqual(repaired);
  openTab('This ring');
  expect(panel().text).toContain('Anti-entropy so far');
  expect(find(panel(), { class: 'rr', text: /of which new/ }).text).toContain('1 record');
});

test('the inspector tells a load’s 99.9th percentile', async () => {
  const workload = { clients: 10, keys: 20, ops_per_second: 100, for_ms: 10_000, zipf: 0.99 };
  const { panel, seek, openTab } = await inspect({
    seed: 'mallard-42',
    config: { nodes: 6, n: 3, r: 2, w: 2 },
    script: [{ at_ms: 1, workload }],
  });
  const table = { role: 'table', 'aria-label': 'Load so far' };
  const figures = () => {
    const reads = find(find(panel(), table), { role: 'row', text: /^reads\b/ });
    return findAll(reads, { role: 'cell' }).map(({ text }) => Number(text));
  };
  openTab('This ring');
  await seek(12_000);
  const [count, mean, p99, p999] = figures();
  expect(count).toBeGreaterThan(400);
  expect(mean).toBeGreaterThan(0);
  expect(p99).toBeGreaterThan(mean);
  expect(p999).toBeGreaterThanOrEqual(p99);
  expect(panel().text).toMatch(/\d+\.\d requests per second/);
  // A load is a command like any other, so a seek undoes it and repeats it.
  await seek(0);
  expect(findAll(panel(), table)).toEqual([]);
  await seek(12_000);
  expect(figures()[0]).toBe(count);
});
