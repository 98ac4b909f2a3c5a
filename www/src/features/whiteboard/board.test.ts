import { expect, test } from 'vitest';
import { isBackground } from '../../engine/frame';
import { plainText } from '../../state/node-marks';
import { NEW_WHITEBOARD, restoreWhiteboard } from '../../state/whiteboard-runs';
import { insideOf } from './inside';
import { differenceSentence } from './notes';
import { storesOf } from './stores';
import { type OpenBoard, openBoard } from './test-support';

const rowOf = ({ board }: OpenBoard, key = 'cart:ann') =>
  Object.fromEntries(storesOf(board).rows.find((row) => row.key === key)?.cells ?? []);

const kill = (node: string) => [{ crash: { node, disk: 'keep' as const } }];

/** Ann and Bob read the empty cart, and then both write through A. */
async function writeConcurrently({ send }: OpenBoard): Promise<void> {
  await send('Ann', 'get');
  await send('Bob', 'get', { via: 'A' });
  await send('Ann', 'put');
  await send('Bob', 'put');
}

test('writes through one coordinator are siblings, until a merge replaces them', async () => {
  const tab = await openBoard();
  await writeConcurrently(tab);
  const ann = tab.board.card('Ann');
  expect(ann.union).toBeUndefined();
  await tab.send('Ann', 'get');
  expect([ann.result?.text, ann.union?.value]).toEqual(['Read: 2 siblings', 'milk, jam']);
  void ann.sendUnion();
  await tab.settle();
  await tab.wait(3000);
  expect(tab.caption()).toMatch(/It replaces the 2 siblings\.$/);
  expect([ann.client.draft.value, ann.union]).toEqual(['milk, jam', undefined]);
});

test('with plain vector clocks, the page says that a write was lost', async () => {
  const tab = await openBoard();
  const config = { ...NEW_WHITEBOARD.config, versioning: 'vector-clock' };
  await restoreWhiteboard(tab.app, { ...NEW_WHITEBOARD, config }, 0);
  await writeConcurrently(tab);
  expect(tab.caption()).toContain('Ann’s acknowledged write of “milk” is lost');
  const results = [tab.board.card('Ann').result?.is, tab.board.card('Bob').result?.is];
  expect(results).toEqual(['lost', 'saved']);
});

test('siblings that are no plain lists get no merge', async () => {
  const { send, board } = await openBoard();
  await send('Ann', 'put', { value: '{"a": 1}' });
  await send('Bob', 'put', { value: '{"b": 2}' });
  await send('Bob', 'get');
  expect(board.card('Bob')).toMatchObject({ result: { is: 'siblings' }, union: undefined });
});

test('another context applies to one write, and an empty key reaches no engine', async () => {
  const tab = await openBoard();
  const { send, board, app } = tab;
  const [ann, bob] = [board.card('Ann').client, board.card('Bob').client];
  await send('Ann', 'put');
  await send('Bob', 'get');
  bob.chosenContext = { is: 'none' };
  await send('Bob', 'put', { value: 'jam' });
  expect([rowOf(tab).A, bob.chosenContext]).toEqual(['siblings', { is: 'own' }]);
  await send('Ann', 'get');
  bob.chosenContext = { is: 'other', id: ann.lastSeen('cart:ann')?.id ?? '' };
  await send('Bob', 'delete');
  expect(rowOf(tab)).toEqual({ A: 'deleted', B: 'deleted', C: 'deleted' });
  const { kept } = app.run;
  await send('Ann', 'get', { key: '' });
  expect(app.run.kept).toBe(kept);
});

test('a first delete reads the key, and ends if that read is undone', async () => {
  const tab = await openBoard();
  const { send, board, wait, app } = tab;
  await send('Ann', 'put');
  const { kept } = app.run;
  await send('Bob', 'delete', {}, 10);
  await board.go('undo');
  await wait(3000);
  expect(app.run.kept).toBe(kept);
  await send('Bob', 'delete');
  await wait(3000);
  expect(rowOf(tab)).toEqual({ A: 'deleted', B: 'deleted', C: 'deleted' });
});

test('the ring shows the key of a script’s request', async () => {
  const { app, wait } = await openBoard();
  await app.actions.command({ put: { key: 'apple', value: 'red' } });
  await wait(1000);
  expect(app.run.snap?.key?.key).toBe('apple');
});

test('the nameless client goes on from any response, but not from one beyond a partition', async () => {
  const tab = await openBoard();
  const { send, board, wait } = tab;
  await send('Ann', 'put');
  await board.act([{ cut: { from: [...'ABF'], to: [...'CDE'] } }]);
  await send('', 'put', { value: 'eggs', via: 'A' });
  await send('', 'put', { value: 'jam', via: 'C' });
  await board.act(board.remedy?.commands ?? []);
  await wait(30_000);
  const values = tab.engine.viewOf('cart:ann')?.alive.map(({ value }) => value);
  expect(values?.sort()).toEqual(['eggs', 'jam']);
});

test('on a ring with numbers, a position takes the place of a key', async () => {
  const tab = await openBoard();
  const { position_labels, ...numbered } = NEW_WHITEBOARD;
  const sendAt = () => tab.board.card('Ann').client.sendAt('put', '2000', 'tea', {});
  await expect(sendAt()).rejects.toThrow('no numbered positions');
  await restoreWhiteboard(tab.app, numbered, 0);
  const beyond = tab.board.card('Ann').client.sendAt('put', '4096', 'tea', {});
  await expect(beyond).rejects.toThrow('This ring has the positions 0 to 4095');
  const key = await sendAt();
  await tab.wait(3000);
  expect(tab.app.run.keyName(key)).toBe('key at 2000');
  expect(rowOf(tab, key)).toEqual({ D: 'current', E: 'current', F: 'current' });
});

test('a client remembers a context that is older than the newest fifty requests', async () => {
  const tab = await openBoard();
  await tab.send('Ann', 'put');
  for (let i = 0; i < 55; i++) await tab.send('Bob', 'get', { key: `k${i}` }, 200);
  expect(tab.board.keys).toHaveLength(8);
  await tab.send('Ann', 'put', { value: 'eggs' });
  expect(rowOf(tab)).toEqual({ A: 'current', B: 'current', C: 'current' });
});

test('a fault during a request gets an account, with that request’s W', async () => {
  const { send, board, wait, caption } = await openBoard();
  await send('Bob', 'put', { key: 'apple' }, 20);
  await board.act(kill('B'));
  await wait(3000);
  expect(caption()).toMatch(
    /^B went down before it answered, so Bob’s write timed out\. Yet .*C and D/,
  );
  board.setQuorum('r', 1);
  await send('Ann', 'get', { key: 'apple', via: 'C' });
  expect(caption()).toBe('Ann’s read of apple returned “jam” from C (R = 1).');
});

test('another N keeps the data, lowers the quorums, and can be undone', async () => {
  const tab = await openBoard();
  const { board, app } = tab;
  board.setQuorum('w', 3);
  await tab.send('Ann', 'put', {}, 3_600_000);
  const { kept } = app.run;
  await board.setN(1);
  await tab.settle();
  expect([board.quorums, rowOf(tab)]).toEqual([{ n: 1, r: 1, w: 1 }, { A: 'current' }]);
  expect(app.run.frame.now).toBeLessThan(200_000);
  await board.go('undo');
  expect(tab.caption()).toBe('You undid the change to N = 1.');
  expect([JSON.parse(app.run.kept), board.quorums.w]).toEqual([JSON.parse(kept), 3]);
});

test('the quorums that N has lowered return with it, and a second Undo skips no change', async () => {
  const tab = await openBoard();
  const { board, app } = tab;
  board.setQuorum('w', 3);
  await tab.send('Ann', 'put');
  await tab.send('Bob', 'get');
  const requests = () => JSON.parse(app.run.kept).script.map(({ put, get }) => put?.w ?? get.r);
  const seen = [];
  for (const n of [1, 2, 4]) {
    await board.setN(n);
    seen.push([board.quorums, requests()]);
  }
  expect(seen).toEqual([
    [{ n: 1, r: 1, w: 1 }, [1, 1]],
    [{ n: 2, r: 2, w: 2 }, [2, 2]],
    [{ n: 4, r: 2, w: 3 }, [3, 2]],
  ]);
  expect(tab.caption()).toBe(
    'With N = 4, your actions were replayed. Every request ended as before, and every key has the same value.',
  );
  for (const n of [2, 1, 3]) {
    await board.go('undo');
    expect([board.quorums.n, requests().length]).toEqual([n, 2]);
  }
});

test('a replay names each request and key that differs, and later writes keep a context', async () => {
  const tab = await openBoard();
  const { board, app } = tab;
  await tab.send('Ann', 'put', { via: 'F' });
  await tab.send('Bob', 'put', { key: 'apple', via: 'F' });
  await board.act([{ crash: { node: 'A', disk: 'lose' } }]);
  await board.act([{ restart: { node: 'A' } }]);
  await tab.wait(20_000);
  await tab.send('Bob', 'get', { key: 'cart:ann' });
  await tab.send('Bob', 'get', { key: 'apple' });
  await board.setN(1);
  await tab.settle();
  expect(tab.caption()).toBe(
    'With N = 1, your actions were replayed. 1 request ended differently, and 1 key has another value.',
  );
  expect(board.differences.map((one) => plainText(differenceSentence(app.run, one)))).toEqual([
    'Bob’s read of cart:ann returned nothing. Before, it returned “milk”.',
    'The key cart:ann has nothing. Before, it had “milk”.',
  ]);
  await board.go('undo');
  expect(board.differences).toEqual([]);

  await board.act([...kill('B'), ...kill('C')]);
  await tab.send('Ann', 'put', { value: 'eggs' });
  await board.act([{ heal: {} }]);
  await tab.wait(20_000);
  await tab.send('Ann', 'put', { value: 'tea' });
  await tab.engine.history?.replay({ config: { ...app.run.source.config, quorum: 'strict' } });
  const [milk, eggs, tea] = JSON.parse(app.run.kept).script.flatMap(({ put }) =>
    put?.client === 'Ann' ? put : [],
  );
  expect([eggs.context, tea.context]).toEqual([milk.as, milk.as]);
});

test('a failed get leaves the merge, and a note gives way to a request’s outcome', async () => {
  const tab = await openBoard();
  const { board, send, wait, caption } = tab;
  await writeConcurrently(tab);
  await send('Ann', 'get');
  await board.act(kill('F'));
  await send('Ann', 'get', { via: 'F' });
  expect(board.card('Ann')).toMatchObject({
    result: { is: 'failed' },
    union: { value: 'milk, jam' },
  });
  await send('Bob', 'get', {}, 10);
  board.setQuorum('w', 3);
  expect(caption()).toContain('W = 3');
  await wait(3000);
  expect(caption()).toMatch(/^Bob’s read of cart:ann returned 2 siblings/);
});

test('only the read that repairs a replica tells of it', async () => {
  const { board, send, wait, caption } = await openBoard();
  await send('Ann', 'put');
  await board.act([{ crash: { node: 'C', disk: 'lose' } }]);
  await board.act([{ restart: { node: 'C' } }]);
  await wait(1);
  board.setQuorum('r', 3);
  await send('Ann', 'get', {}, 1000);
  expect(caption()).toMatch(
    /“milk”: .* responded \(R = 3\)\. Read repair sends C the newer data\.$/,
  );
  await send('Ann', 'get');
  expect(caption()).toMatch(/responded \(R = 3\)\.$/);
});

test('Undo returns to just before the last action, and waiting adds nothing to the run', async () => {
  const { app, board, send, wait, caption } = await openBoard();
  await send('Ann', 'put');
  const { now, digest } = app.run.frame;
  const before = { kept: app.run.kept, now: expect.closeTo(now), digest };
  await board.act(kill('C'));
  await wait(60_000);
  await board.go('undo');
  const { kept, frame } = app.run;
  expect({ kept, now: frame.now, digest: frame.digest }).toEqual(before);
  expect([caption(), app.past.later]).toEqual(['You undid the kill of C.', null]);
});

test('a join that moves no key says so, and a removal names those that move', async () => {
  const { board, send, wait, caption } = await openBoard();
  await send('Ann', 'put', { key: 'zebra' });
  await board.addNode();
  await wait(10_000);
  expect(caption()).toBe('G joins the ring. No key moves.');
  await board.act([{ leave: { node: 'E' } }]);
  await wait(10_000);
  expect(caption()).toBe('E leaves the ring. So a replica of zebra moves from E to A.');
});

test('a join selects a key that moves, and a typed key is placed before any request', async () => {
  const { app, board, send, wait, caption } = await openBoard();
  await send('Ann', 'put');
  await send('Ann', 'put', { key: 'zebra' });
  await board.addNode();
  await wait(10_000);
  expect(caption()).toBe('G joins the ring. So a replica of cart:ann moves from C to G.');
  expect(app.ui.selection.key).toBe('cart:ann');
  board.previewKey('apple');
  await wait(0);
  expect(caption()).toMatch(/^The key apple belongs on B, G and C, the first nodes clockwise from/);
  await send('Ann', 'get', {}, 10);
  board.previewKey('pear');
  expect(app.ui.selection.key).toBe('zebra');
});

test('a dead node’s heartbeat stands still in the table of another', async () => {
  const { board, wait, app } = await openBoard();
  await wait(5000);
  await board.act(kill('C'));
  board.openNode(app.run.nodeIndex('D'));
  const peer = (name: string) => insideOf(board)?.peers.find((one) => one.name === name);
  await wait(6000);
  const [dead, living] = [peer('C')?.heartbeat, peer('A')?.heartbeat];
  await wait(10_000);
  expect(peer('C')).toMatchObject({ isSuspected: true, heartbeat: { number: dead?.number } });
  expect(peer('C')?.heartbeat?.age_ms).toBeCloseTo((dead?.age_ms ?? 0) + 10_000, -1);
  expect(peer('A')?.heartbeat?.number).toBeGreaterThan((living?.number ?? Infinity) + 5);
});

test('idle time is real time, a request is slowed, and the wait for suspicions is sped up', async () => {
  const { engine, board, send, wait, settle, caption } = await openBoard();
  const { clock } = engine;
  expect([clock.pace.is, clock.rate]).toEqual(['steady', 1000]);
  await send('Ann', 'put', {}, 10);
  expect(clock.pace.is).toBe('slowed');
  expect(clock.rate).toBeLessThanOrEqual(50);
  await wait(3000);
  await board.act(kill('C'));
  await settle();
  expect([clock.pace, clock.rate]).toEqual([{ is: 'sped-up', factor: 3 }, 3000]);
  await clock.skip();
  await settle();
  expect([clock.pace.is, caption()]).toEqual([
    'steady',
    'C is down. Each running node has decided by itself to suspect it.',
  ]);
});

test.each([0, 330, 660])(
  'no long frame skips a write to a fallback node, or its handoff, %i ms into a round',
  async (delay_ms) => {
    const tab = await openBoard();
    const { app, engine, board } = tab;
    /** Plays frames of a fifth of a second. Returns in how many of them a message is on the screen. */
    const framesWith = async (isWanted: (from: string, to: string) => boolean): Promise<number> => {
      const { run } = app;
      const { frame } = run;
      let frames = 0;
      for (const end_ms = frame.now + 5000; frame.now < end_ms;) {
        await tab.wait(engine.clock.rate / 5);
        const messages = Array.from({ length: frame.messages }, (_, i) => i);
        const isShown = (i: number): boolean =>
          !isBackground(frame.kind(i)) &&
          isWanted(run.nodeName(frame.from(i)), run.nodeName(frame.to(i)));
        if (messages.some(isShown)) frames += 1;
      }
      return frames;
    };
    await board.act(kill('C'));
    await tab.send('Ann', 'put', {}, 0);
    expect(await framesWith((from, to) => from === 'A' && to === 'D')).toBeGreaterThanOrEqual(3);
    await tab.wait(15_000 + delay_ms);
    await board.act(board.remedy?.commands ?? []);
    await tab.settle();
    expect(await framesWith((from, to) => from === 'D' && to === 'C')).toBeGreaterThanOrEqual(3);
    expect(rowOf(tab)).toEqual({ A: 'current', B: 'current', C: 'current' });
  },
);
