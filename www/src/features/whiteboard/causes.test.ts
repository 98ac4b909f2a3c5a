import { expect, test } from 'vitest';
import type { Command } from '../../engine/actions';
import { plainText } from '../../state/node-marks';
import { repairsOff } from '../../state/switches';
import { NEW_WHITEBOARD, restoreWhiteboard } from '../../state/whiteboard-runs';
import { type OpenBoard, openBoard } from './test-support';

async function act(tab: OpenBoard, command: Command, ms = 1000): Promise<void> {
  await tab.board.act([command]);
  await tab.wait(ms);
}

async function boardWith(settings: object): Promise<OpenBoard> {
  const tab = await openBoard();
  const config = { ...NEW_WHITEBOARD.config, ...settings };
  await restoreWhiteboard(tab.app, { ...NEW_WHITEBOARD, config }, 1000);
  return tab;
}

const happened = ({ board }: OpenBoard): string[] =>
  board.happened.map(({ text }) => plainText(text));

async function leaveHint(tab: OpenBoard): Promise<void> {
  await tab.send('Ann', 'put');
  await act(tab, { crash: { node: 'C' } });
  await tab.send('Ann', 'put', { value: 'eggs' });
}

async function loseHint(tab: OpenBoard): Promise<void> {
  await leaveHint(tab);
  await act(tab, { crash: { node: 'D', disk: 'lose' } });
  expect(tab.caption()).toBe(
    'D is down and has lost its disk. Its hint of cart:ann for C is gone.',
  );
  await act(tab, { restart: { node: 'C' } }, 30_000);
}

test('a handoff has one sentence, and waits while it is switched off', async () => {
  const tab = await openBoard();
  await act(tab, { switch: { hinted_handoff: false } });
  await act(tab, { switch: { anti_entropy: false } });
  await leaveHint(tab);
  await act(tab, { heal: {} }, 30_000);
  expect(repairsOff(tab.app.run)).toEqual(['hinted_handoff', 'anti_entropy']);
  expect(tab.caption()).toMatch(/D has yet to deliver .*\. Hinted handoff is off\.$/);
  await act(tab, { switch: { hinted_handoff: true } });
  const handoff = 'Hinted handoff: D delivered its hint of cart:ann to C.';
  expect(tab.caption()).toBe(handoff);
  expect(happened(tab).slice(0, 2)).toEqual([handoff, 'The nodes switch hinted handoff on.']);
});

test('a mechanism that the settings disable counts as off', async () => {
  const tab = await boardWith({ read_repair: false });
  expect(repairsOff(tab.app.run)).toEqual(['read_repair']);
});

test('after a lost hint, the caption says what could still repair the replica', async () => {
  const tab = await openBoard();
  await act(tab, { switch: { anti_entropy: false } });
  await loseHint(tab);
  expect(tab.caption()).toMatch(/no node has a hint for it\. .* stale until a read repairs it\.$/);
  await tab.send('Bob', 'get');
  expect(tab.caption()).toMatch(/^Bob’s read .* Read repair sends C the newer data\.$/);
  expect(happened(tab)[0]).toMatch(/^Read repair updated C’s replica of cart:ann, from [AB]\.$/);
  expect(happened(tab)).toContain('D’s hint of cart:ann for C was lost with its disk.');

  await tab.board.go('undo');
  await tab.settle();
  expect(happened(tab).join()).not.toMatch(/Bob’s read|Read repair updated/);
  await act(tab, { switch: { read_repair: false } });
  await tab.send('Bob', 'get');
  expect(happened(tab).join()).not.toMatch(/Read repair (sends|updated)/);
});

test('with one key in its range, anti-entropy says that the trees saved nothing', async () => {
  const tab = await openBoard();
  await loseHint(tab);
  expect(tab.caption()).toMatch(
    /^Anti-entropy repaired C’s replica of cart:ann\. [AB] sent the range’s only key, so/,
  );
});

test('one stale key counts once, even if two exchanges send it at the same time', async () => {
  const tab = await openBoard();
  await act(tab, { switch: { anti_entropy: false } });
  await act(tab, { fill: { from: 1, to: 120 } }, 3000);
  await loseHint(tab);
  for (let i = 0; i < 8; i++) {
    await tab.wait(7 * i);
    await act(tab, { switch: { anti_entropy: true } }, 20_000);
    expect(tab.caption()).toMatch(/ sent 1 of the range’s 24 keys\.$/);
    await tab.board.go('undo');
    await tab.settle();
  }
});

test('a lost replica and its refill are named', async () => {
  const tab = await openBoard();
  await tab.send('Ann', 'put');
  await act(tab, { crash: { node: 'B', disk: 'lose' } });
  expect(tab.caption()).not.toContain('hint');
  await act(tab, { restart: { node: 'B' } }, 60_000);
  expect(happened(tab)[0]).toMatch(
    /^B refilled its replica of cart:ann by anti-entropy, from [AC]/,
  );
  expect(happened(tab)).toContain('B’s replica of cart:ann was lost with its disk.');
});

test('the replicas that collect a tombstone are named once each', async () => {
  const tab = await boardWith({ reap_after_ms: 60_000 });
  await tab.send('Ann', 'put');
  await tab.send('Ann', 'delete');
  for (let i = 0; i < 6; i++) await tab.wait(60_000);
  const collectors = happened(tab).flatMap(
    (text) => /^(.*) garbage-collected the tombstone/.exec(text)?.[1]?.match(/[A-Z]/g) ?? [],
  );
  expect(collectors.sort()).toEqual(['A', 'B', 'C']);
});

test('under last write wins, only a slow clock is blamed for a lost write', async () => {
  const tab = await boardWith({ versioning: 'last-write-wins' });
  await tab.send('Ann', 'put');
  await tab.send('Bob', 'put');
  expect(tab.caption()).toMatch(/^Bob’s write of cart:ann succeeded.* The later timestamp wins\.$/);
  await act(tab, { skew: { node: 'B', ms: -60_000 } });
  await tab.send('Ann', 'put');
  await tab.send('Bob', 'put');
  expect(tab.caption()).toBe(
    'Bob’s write was acknowledged, but it is lost. B’s clock is behind, so its timestamp, 11:59:11.00, is older than that of Ann’s “milk”, 12:00:08.00, which stays.',
  );
});

test('the caption says for whom a request waited, and only if it did', async () => {
  const tab = await openBoard();
  await act(tab, { slow: { node: 'C', factor: 2 } });
  await tab.send('Ann', 'put');
  expect(tab.caption()).not.toMatch(/slow|waited/);
  tab.board.setQuorum('w', 3);
  await tab.send('Ann', 'put');
  expect(tab.caption()).toMatch(/It took \d+\sms, because C is slow\./);
  await act(tab, { crash: { node: 'C' } });
  await tab.send('Ann', 'put');
  expect(tab.caption()).toMatch(/A waited 250\sms for C, and then D acknowledged in its place\./);
  await tab.wait(20_000);
  await tab.send('Ann', 'put');
  expect(tab.caption()).not.toContain('waited');
});

test('a merge names the removed item that came back, and no item that was only added', async () => {
  const tab = await openBoard();
  await tab.send('Ann', 'put', { value: 'milk, eggs, tea' });
  await tab.send('Bob', 'get');
  await tab.send('Ann', 'put', { value: 'milk' });
  await tab.send('Bob', 'put', { value: 'milk, eggs, jam' });
  await tab.send('Bob', 'get');
  void tab.board.card('Bob').sendUnion();
  await tab.settle();
  await tab.wait(3000);
  expect(tab.caption()).toMatch(/\. But “eggs” came back: Ann had removed it, another sibling/);
});

test('only a ring of fewer than N nodes is said to have too few replicas', async () => {
  const tab = await openBoard();
  for (const node of 'FED') await act(tab, { leave: { node } }, 30_000);
  expect(tab.caption()).not.toContain('instead of');
  await act(tab, { leave: { node: 'C' } }, 30_000);
  expect(tab.caption()).toMatch(/With 2 nodes, each key has only 2 replicas instead of N\s=\s3/);
});

test.each([
  [2, / R \+ W > N did not help, because the sloppy quorum counted the fallback node D\.$/],
  [1, /already succeeded\.$/],
])('a read that is stale after a write with W = %i says whether R + W > N', async (w, ending) => {
  const tab = await openBoard();
  await act(tab, { cut: { from: ['A', 'D'], to: ['B', 'C', 'E', 'F'] } }, 20_000);
  tab.board.setQuorum('w', w);
  await tab.send('Ann', 'put');
  await tab.send('Bob', 'get');
  expect(tab.caption()).toMatch(ending);
});

test('siblings after a truncated clock are called into doubt, and no others', async () => {
  for (const clock_entries_max of [2, 10]) {
    const tab = await boardWith({ versioning: 'vector-clock', clock_entries_max });
    for (const via of 'ABC') await tab.send('Ann', 'put', { via, value: via });
    expect(tab.caption().includes('truncated')).toBe(clock_entries_max === 2);
  }
});

test('a replica whose hint is waiting is not said to lack one', async () => {
  const tab = await openBoard();
  await act(tab, { switch: { hinted_handoff: false, anti_entropy: false } });
  await leaveHint(tab);
  await act(tab, { restart: { node: 'C' } }, 30_000);
  expect(tab.board.statement).toMatchObject({ is: 'recovery', unhinted: [] });
});

test('a join tells who received a replica, and who dropped one', async () => {
  const tab = await openBoard();
  await tab.send('Ann', 'put');
  await tab.board.addNode();
  await tab.wait(60_000);
  expect(happened(tab).slice(0, 2)).toEqual([
    'After a transfer, C dropped its replica of cart:ann.',
    expect.stringMatching(/^A transfer gave G a replica of cart:ann/),
  ]);
});

test('of very many sentences, What happened keeps the latest', async () => {
  const tab = await openBoard();
  await leaveHint(tab);
  await act(tab, { restart: { node: 'C' } }, 30_000);
  for (let i = 0; i < 32; i++) await tab.send('Ann', 'get', {}, 500);
  await tab.send('Bob', 'get');
  expect(happened(tab)[0]).toMatch(/^Bob’s read/);
  expect(happened(tab).join()).not.toContain('Hinted handoff');
});

test('a kill during a fill leaves the count of failed writes in What happened', async () => {
  const tab = await openBoard();
  await tab.board.addKeys();
  await tab.wait(200);
  await act(tab, { crash: { node: 'C' } }, 10_000);
  const dots = tab.app.run.snap?.health?.keys.length ?? 0;
  expect(dots).toBeLessThan(120);
  expect(happened(tab)[1]).toMatch(
    new RegExp(
      `^${120 - dots} of the 120 writes failed\\. .* no dot\\. Now the fullest running node`,
    ),
  );
  expect(happened(tab)[1]).not.toContain(', C,');
});

test('a leaving node says that it waits for its hints', async () => {
  const tab = await openBoard();
  await leaveHint(tab);
  await act(tab, { leave: { node: 'D' } }, 30_000);
  expect(tab.caption()).toMatch(/ D runs until it has delivered its hints\.$/);
});

test('a restart during a write does not say that no node has a hint', async () => {
  const tab = await openBoard();
  await act(tab, { crash: { node: 'C' } });
  await tab.send('Ann', 'put', {}, 150);
  await act(tab, { restart: { node: 'C' } }, 10);
  expect(tab.caption()).toMatch(/^C is back/);
  expect(tab.caption()).not.toContain('no node has a hint');
});

test('with R + W = N, a stale read does not blame the fallback node', async () => {
  const tab = await openBoard();
  await act(tab, { cut: { from: ['A', 'D'], to: ['B', 'C', 'E', 'F'] } }, 20_000);
  tab.board.setQuorum('r', 1);
  await tab.send('Ann', 'put');
  await tab.send('Bob', 'get');
  expect(tab.caption()).toMatch(/already succeeded\.$/);
});

test.each(['sloppy', 'strict'])(
  'a change of W mentions fallback nodes only if they count (%s)',
  async (quorum) => {
    const tab = await boardWith({ quorum });
    tab.board.setQuorum('w', 3);
    expect(tab.caption()).toContain('overlap any W of them.');
    expect(tab.caption().includes('fallback nodes')).toBe(quorum === 'sloppy');
  },
);
