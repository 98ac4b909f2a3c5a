// What only the whiteboard on real hosts has. `walk.test.mjs` has the random walk.

import { beforeAll, expect, test } from 'vitest';
import { ARROW_MS } from '../../www/src/live/observing/exchanges';
import { newWhiteboard } from '../../www/src/ports/simulated/founders';
import { plainText } from '../../www/src/state/node-marks';
import { turnsOf } from '../../www/src/ui/ring/turns';
import { loadModule } from '../stack/world.mjs';
import { isAtRest, LAG_MS, withBoard } from './boards.mjs';
import { CART } from './visit.mjs';

beforeAll(loadModule);

const until = (one, condition) => one.world.scheduler.until(condition, LAG_MS, 100);

/** Presses a card's button, and returns the request once it has begun. */
async function press(one, client, kind, draft = {}) {
  const card = one.board.card(client);
  const [before] = one.ring.client.requests;
  card.edit(draft);
  await one.run(`${client}: ${kind} ${JSON.stringify(draft)}`, () => {
    void card.send(kind);
  });
  await one.world.scheduler.until(() => one.ring.client.requests[0] !== before, 3_000, 10);
  const [request] = one.ring.client.requests;
  return request === before ? undefined : request;
}

test('nodes stand where the simulator has them, through joins and removals', () =>
  withBoard({}, async (one, board) => {
    const expectOnCircle = () => {
      const { ring } = board.ring.run.snap;
      const simulated = new Map(
        newWhiteboard(12).config.nodes.map((it) => [it.name, it.tokens[0]]),
      );
      expect(ring.partitions).toBe(ring.nodes.length);
      const positions = turnsOf(ring).map((turn) => Math.floor(turn * 4096));
      expect(positions).toEqual(board.members.map((name) => simulated.get(name)));
    };
    for (let size = 7; size <= 9; size++) {
      await one.run('join', () => board.addNode());
      expect(await until(one, () => board.members.length === size)).toBe(true);
      expectOnCircle();
    }
    await one.world.scheduler.pass(5_000);
    await one.run('remove', () => board.act([{ leave: { node: 'C' } }]));
    expect(await until(one, () => !board.members.includes('C'))).toBe(true);
    expectOnCircle();
  }));

test('a node that starts with another partitioning takes the ring’s', () =>
  withBoard({}, async (one, board) => {
    const { local } = one.ring;
    const { id: seed } = one.ring.member('A');
    // The page would correct this at its next report, before the node starts.
    const unknown = { get: () => false, set() {}, configurable: true };
    Object.defineProperty(local, 'hasLetterTokens', unknown);
    await one.run('join', () => local.add(board.members, { seed }));
    await one.world.scheduler.pass(3_000);
    expect(board.members).not.toContain('G');
    Object.defineProperty(local, 'hasLetterTokens', { value: false, writable: true });
    expect(await until(one, () => board.members.includes('G'))).toBe(true);
    expect(board.ring.run.snap.ring.partitions).toBe(7);
  }));

test('a ring that was stored without letter tokens keeps its partitioning', () =>
  withBoard({ hasLetterTokens: undefined }, async (one, board) => {
    await one.run('join', () => board.addNode());
    expect(await until(one, () => board.members.length === 7)).toBe(true);
    expect(one.ring.reports.view.ring.partitions).toBeGreaterThan(7);
    expect(turnsOf(board.ring.run.snap.ring)).toBe(null);
  }));

test('a paused request waits while the visitor selects another row and a node', () =>
  withBoard({}, async (one, board) => {
    const { ring, world } = one;
    const { clock } = board.ring;
    await press(one, 'Ann', 'put');
    await until(one, () => isAtRest(one));
    await one.run('pause', () => clock.pause());
    await one.run('W = 3', () => board.setQuorum('w', 3));
    const op = await press(one, 'Bob', 'put', { key: 'apple' });
    await one.run('select', () => [board.showKey(CART), board.openNode(2)]);
    await world.scheduler.pass(30_000);
    expect([ring.key, ring.holding?.hops, op.outcome]).toEqual([CART, 0, 'pending']);
    expect(board.ring.exchanges).toEqual([]);
    await one.run('next hop', () => clock.nextHop());
    await until(one, () => ring.holding.hops === 1 && clock.hasHop);
    await one.run('kill', () => board.act([{ crash: { node: 'B' } }]));
    await one.run('play', () => clock.play());
    await until(one, () => isAtRest(one));
    expect(plainText(board.sentence)).toMatch(
      /^B went down .* Bob’s write timed out\. Yet B, C and D store it/,
    );
    expect(ring.ui.notice).toBe('');
  }));

test('a read names as many responders as its R, although all three replicas respond', () =>
  withBoard({}, async (one, board) => {
    await press(one, 'Ann', 'put');
    for (const r of [1, 2, 3]) {
      await until(one, () => isAtRest(one));
      await one.run(`R = ${r}`, () => board.setQuorum('r', r));
      const { id } = await press(one, 'Bob', 'get');
      await until(one, () => isAtRest(one));
      await one.world.scheduler.pass(3_000);
      const { answers, started_ms, latency_ms } = board.ring.receipts.find((it) => it.id === id);
      expect(answers).toHaveLength(3);
      expect(answers.filter(({ at_ms }) => at_ms <= started_ms + latency_ms)).toHaveLength(r);
      expect(board.statement.responders).toHaveLength(r);
    }
  }));

test('a card reads nothing from fallback nodes while all replicas are down, as in the simulator', () =>
  withBoard({}, async (one, board) => {
    await press(one, 'Ann', 'put');
    await until(one, () => isAtRest(one));
    await one.run('kill', () => board.act([...'ABC'].map((node) => ({ crash: { node } }))));
    await one.world.scheduler.pass(20_000);
    const read = await press(one, 'Bob', 'get', { via: 'D' });
    await until(one, () => read.outcome !== 'pending');
    expect([read.outcome, read.versions]).toEqual(['ok', []]);
  }));

test('Heal all faults restarts the killed nodes, and ends the partition', () =>
  withBoard({}, async (one, board) => {
    await one.run('kill', () => board.act([{ crash: { node: 'B' } }, { crash: { node: 'C' } }]));
    await one.run('cut', () => board.act([{ cut: { from: ['A'], to: [...'BCDEF'] } }]));
    expect(board.remedy.label).toBe('Heal all faults');
    await one.run('heal', () => board.act(board.remedy.commands));
    await one.world.scheduler.pass(3_000);
    expect([board.running.length, board.ring.run.snap.ring.cuts]).toEqual([6, []]);
    await one.run('open', () => board.openNode(1));
    await one.world.scheduler.pass(1_000);
    expect(board.ring.host.journalBytes).toBe(one.world.machine('B').disk.bytes.length);
  }));

test('a node joins on the side that the port has announced', () =>
  withBoard({}, async (one, board) => {
    await one.run('cut', () => board.act([{ cut: { from: [...'AB'], to: [...'CDEF'] } }]));
    await one.world.scheduler.pass(3_000);
    const side = board.ring.sideOfNewNode;
    await one.run('join', () => board.addNode());
    await until(one, () => board.statement.is === 'join');
    expect(board.statement.side).toEqual(side);
  }));

test.each([
  ['G joins', [{ join: { name: '' } }], 'ABCDEFG', [{ leave: { node: 'A' } }], 'BCDEFG'],
  ['A leaves', [{ leave: { node: 'A' } }], 'BCDEF', [{ join: { name: '' } }], 'BCDEFG'],
])('after %s, the other side of a partition changes no members', (_, first, shown, second, last) =>
  withBoard({}, async (one, board) => {
    const act = async (commands) => {
      await one.run(JSON.stringify(commands), () => board.act(commands));
      await one.world.scheduler.pass(13_000);
    };
    await act([{ cut: { from: [...'ABCD'], to: [...'EF'] } }]);
    await act(first);
    await act(second);
    expect(board.ring.ui.notice).toContain('End the network partition first');
    expect(board.members.join('')).toBe(shown);
    for (const [node, isAsked] of [
      ['B', !first[0].join],
      ['E', Boolean(first[0].join)],
    ]) {
      await one.run('the menu', () => board.ring.confirmRemoval(node));
      expect(one.confirmations.question !== undefined, node).toBe(isAsked);
      await one.run('cancel', one.confirmations.cancel);
    }
    await act([{ reconnect: {} }]);
    await act(second);
    expect([board.ring.ui.notice, board.members.join('')]).toEqual(['', last]);
  }),
);

test('a client keeps its context through any number of later requests', () =>
  withBoard({ hosts: 'durable-object' }, async (one, board) => {
    await press(one, 'Ann', 'put');
    // Neither her other key, nor another client of her key, takes the place of her context.
    const others = [
      { key: 'apple', client: 'Ann' },
      { key: CART, client: 'Bob' },
    ];
    for (let i = 0; i < 60; i++)
      await one.run('get', () => one.commands.request({ kind: 'get', ...others[i % 2] }).done);
    await until(one, () => isAtRest(one));
    await press(one, 'Ann', 'put', { value: 'eggs' });
    await until(one, () => board.statement.copies);
    expect(board.ring.viewOf(CART).alive.map(({ value }) => value)).toEqual(['eggs']);
  }));

test('each arrow is one reported exchange, and a hidden page draws none', () =>
  withBoard({}, async (one, board) => {
    const { world, ring } = one;
    const reported = new Set();
    const drawn = new Map();
    const look = () => {
      for (const { observed } of ring.members) {
        const rounds = observed.report.gossip?.exchanges.filter((it) => !it.is_greeting) ?? [];
        for (const { from, to, began_ms } of rounds) reported.add(`${from} ${to} ${began_ms}`);
      }
      for (const { id, from, to } of board.ring.exchanges)
        drawn.set(id, `${ring.member(from).id} ${ring.member(to).id}`);
    };
    await world.scheduler.until(look, 20_000, 100);
    expect(drawn.size).toBeGreaterThan(80);
    const routes = [...reported].map((it) => it.replace(/ \S+$/, ''));
    expect([...drawn.values()].sort()).toEqual(routes.sort());

    document.hidden = true;
    await world.scheduler.pass(ARROW_MS + 100);
    expect(await world.scheduler.until(() => board.ring.exchanges[0], 20_000, 100)).toBe(false);
    document.hidden = false;
    await until(one, () => board.ring.exchanges[0]);
    // Those of the hidden time are not made up for.
    expect(board.ring.exchanges.length).toBeLessThan(4 * 6);
  }));

test('a copy that returns to an erased node is told as a refill', () =>
  withBoard({}, async (one, board) => {
    await press(one, 'Ann', 'put');
    await one.world.scheduler.pass(10_000);
    await one.run('erase', () => board.act([{ crash: { node: 'C', disk: 'lose' } }]));
    await one.world.scheduler.pass(2_000);
    await one.run('restart', () => board.act([{ restart: { node: 'C' } }]));
    await one.world.scheduler.pass(30_000);
    expect(board.happened.map(({ text }) => plainText(text))).toContainEqual(
      expect.stringMatching(/^C refilled its replica of cart:ann by anti-entropy, from [AB]\.$/),
    );
  }));
