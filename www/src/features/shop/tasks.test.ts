/** Runs the things to try on the real simulator, by the main button and by other commands. */

import { expect, test } from 'vitest';
import { listed } from '../../../shared/prose.ts';
import { pausedShop } from '../../state/paused-shop.test-support';
import { SHOP, withPlacement } from '../../state/shop/scenario';
import { EAST_CUT_OFF, HALVES, kill, restart } from '../../state/shop.test-support';
import { largeNumber } from '../../ui/ring/large-number';
import { zoneActions } from './causes';
import { NEVER_RETURNS } from './never-returns';
import { openedShop as shop } from './test-support';
import { ThingsToTry } from './things-to-try';
import { whileWatching } from './watched-recovery';
import { costText } from './words';

test('the main button alone leads through all seven things', async () => {
  const { app, things, situation, prompt, press, done } = await shop();
  const recover = async (label) => {
    await press(label, 30_000);
    await press('Next thing to try');
  };
  await press('Kill E', 6000);
  await press('Kill F too', 6000);
  await recover('Restart both');
  await press('Switch East off', 6000);
  expect(prompt().text).toMatch(/^East is down\./);
  await recover('Restart East');
  await press('Cut East off', 15_000);
  const { current, siblings, stale, missing } = situation().report.outcomes.reads;
  const share = Math.round((100 * (stale + missing)) / (current + siblings + stale + missing));
  expect(prompt().text).toMatch(/^East is cut off\. \D* shoppers saw stale reads\.$/);
  expect(costText(situation().report.outcomes)).toContain(` ${share}% of reads were stale`);
  expect(things.results.get('Cut off a data centre')).toMatch(
    /stale\. Dynamo accepted .* refused\.$/,
  );
  await press('Compare with Majority');
  expect(app.ui.view).toBe('compare');
  await recover('Reconnect East');
  await press('Start the rush', 6000);
  expect(prompt().text).toMatch(/^12 nodes cannot keep up/);
  while (prompt().offer.label !== 'End the rush') await press('Grow the ring', 10_000);
  expect([21, 24]).toContain(situation().running.length);
  await recover('End the rush');
  await press('Lose E’s disk', 1000);
  await recover('Restart E');
  await press('Kill E for good', 61_000);
  await recover('Remove E');
  await press('Lose 3 disks', 1000);
  expect(situation().report.lost.map(({ key }) => key)).toContain('cart-0');
  expect(done()).toEqual([
    'Kill a node',
    'Lose a data centre',
    'Cut off a data centre',
    'Serve a holiday rush',
    'Lose a disk',
    'Lose a node for good',
    'Lose a cart for good',
  ]);
});

test('a dead node’s carts stay short until it is removed, and only that ticks the task', async () => {
  const { app, things, situation, prompt, press, play, done } = await shop();
  const holders = (key) =>
    Object.values(app.run.snap.state.nodes).filter((it) => it.state === 'up' && key in it.keys);
  const short = () => situation().report.keys.filter(({ key }) => holders(key).length < 3).length;
  things.choose(NEVER_RETURNS, situation());
  await press('Kill E for good', 1000);
  const carts = short();
  expect(prompt().text).toMatch(`E is down, so ${carts} carts are short of a replica.`);
  await press('Wait a minute');
  expect([short(), done()]).toEqual([carts, ['Kill a node']]);
  expect(prompt().text).toMatch(`${carts} carts are still short of a replica.`);
  const keysOf = (node) => Object.keys(app.run.snap.state.nodes[node].keys).length;
  const before = [...'ABCDFGHIJKL'].map((node) => [node, keysOf(node)]);
  await press('Remove E');
  const removed_ms = situation().now;
  while (prompt().offer.label !== 'Next thing to try') {
    const { value, words } = largeNumber(app.run, situation().report, 'shop');
    expect(`${value} ${words}`).toMatch(`of ${carts} replicas moved`);
    await play(500);
  }
  const heirs = before.flatMap(([node, keys]) => (keysOf(node) > keys ? node : []));
  expect(prompt().text).toMatch(`${listed(heirs)} took over E’s carts.`);
  const [, seconds] = /^Every cart had its replicas again ([\d.]+) s after E’s removal\.$/.exec(
    things.results.get(NEVER_RETURNS.title),
  );
  expect(Math.abs(situation().now - removed_ms - 1000 * seconds)).toBeLessThan(600);
  expect(short()).toBe(0);
});

test('one wait is enough in a paused shop, at whatever moment the node died', async () => {
  const { things, situation, prompt, press, play } = await shop();
  // A minute after this moment, the sum in milliseconds is rounded up.
  await play(2536);
  things.choose(NEVER_RETURNS, situation());
  await press('Kill E for good');
  await press('Wait a minute');
  expect(prompt().offer.label).toBe('Remove E');
});

test.each([
  [[kill('K')], ['Kill a node']],
  [[...'ADGJ'].map((node) => kill(node)), ['Lose a data centre']],
  [[...'ADGK'].map((node) => kill(node)), []],
  [[kill('E', 'lose')], []],
  [[HALVES], []],
  [[{ traffic: { requests_per_second: 280 } }, kill('K')], []],
  [[kill('E'), EAST_CUT_OFF], []],
])('a task is ticked only by its own fault (%#)', async (faults, expected) => {
  const { play, done } = await shop();
  await play(6000, ...faults);
  expect(done()).toEqual(expected);
});

test.each([false, true])('one copy would lack the carts named (virtual: %s)', async (isVirtual) => {
  const config = { hash_space: undefined, ...withPlacement(SHOP.config, isVirtual) };
  const single = await pausedShop({ ...config, n: 1, r: 1, w: 1 });
  for (const node of 'AE') {
    const carts = Object.keys(single.app.run.snap.state.nodes[node].keys).length;
    const { play, prompt } = await shop(config);
    await play(2000, kill(node));
    expect(prompt().text).toContain(`without replication, ${carts} carts would be unreachable`);
  }
});

test('the sentence says why a partition within data centres is worse', async () => {
  const { play, prompt } = await shop();
  await play(2000, { cut: { from: ['E'], to: [...'ABCDFGHIJKL'] } });
  expect(prompt().text).not.toContain('splits a data centre');
  await play(2000, HALVES);
  expect(prompt().text).toContain('splits a data centre');
});

test('a data centre’s menu ends its own faults, and no others', async () => {
  const { play, situation } = await shop();
  const choose = (zone, label) =>
    play(100, ...new Map(zoneActions(situation(), situation().zones[zone])).get(label));
  await play(100, kill('E'));
  await choose(0, 'Cut off');
  await choose(2, 'Cut off');
  await choose(2, 'Switch off');
  await choose(2, 'Reconnect');
  expect(situation().report.health.outstanding.down).toEqual([...'CEFIL']);
  await choose(2, 'Switch on');
  expect(situation().report.health.outstanding.down).toEqual(['E']);
  expect(situation().sides).toEqual([[...'ADGJ'], [...'BCEFHIKL']]);
});

test('a ring without a clock, a table and a traffic control is offered none of them', async () => {
  const { ring, play, situation } = await shop();
  const things = new ThingsToTry(Object.assign(ring, { can: {} }), { isOnlyRush: () => false });
  expect(things.tasks(situation()).map(({ title }) => title)).not.toContain('Serve a holiday rush');
  await play(5000, EAST_CUT_OFF);
  expect(things.prompt(situation()).offer.label).toBe('Reconnect East');
  await play(100, { reconnect: {} });
  expect(things.prompt(situation()).offer).toBeUndefined();
});

test('a watched recovery does not ask the nodes to notice a slow one', async () => {
  const { ring, play, prompt, situation } = await shop();
  const recovery = () => ({ showing: {}, scene: () => ({ isBeforeHandoff: true }) });
  const text = () => whileWatching(ring, { recovery }, situation(), prompt()).text;
  await play(3000, kill('E'));
  await play(1, restart('E'));
  expect(text()).toBe('E restarted with its disk. Each node has to notice that.');
  await play(1, { slow: { node: 'A', factor: 3 } });
  expect(text()).toMatch(/^A [^.]*slow[^.]*\. A node that responds too late/);
});
