// The whiteboard on real hosts. After each random action, its table and open node must agree with the journals.

import { beforeAll, expect, test } from 'vitest';
import WHITEBOARD from '../../www/content/whiteboard.json';
import { newestVersions } from '../../www/pkg/dynamo_peer.js';
import { Rng } from '../../www/shared/rng';
import { Board } from '../../www/src/features/whiteboard/board';
import { insideOf } from '../../www/src/features/whiteboard/inside';
import { storesOf } from '../../www/src/features/whiteboard/stores';
import { ARROW_MS } from '../../www/src/live/observing/exchanges';
import { resized } from '../../www/src/ports/simulated/reshape';
import { plainText } from '../../www/src/state/node-marks';
import { turnsOf } from '../../www/src/ui/ring/turns';
import { loadModule } from '../stack/world.mjs';
import { ALL } from './held.mjs';
import { weighted } from './screen.mjs';
import { fromJournal } from './shop.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

const SEEDS = ALL ? 60 : 6;
const ACTIONS = 14;
const KEYS = [CART, CART, CART, 'apple', 'zebra', '__proto__'];
/** The longest time for which the picture may be behind the nodes. It shows a request slowly. */
const LAG_MS = 60_000;

/** Connects a whiteboard to the visit, as the page does. */
const withBoard = (options, act) =>
  withVisit(
    { seed: 0, hosts: 'worker', hasLetterTokens: true, settings: settingsOf(0), ...options },
    async (one) => {
      const { ring, port } = one;
      await one.run('open the whiteboard', () => {
        one.board = new Board(port);
        const update = () => one.board.update({ followsRequests: false, needsKey: false });
        ring.on('reported', update);
        ring.ui.on('select', update);
        ring.update();
      });
      await act(one, one.board);
    },
  );

const until = (one, condition) => one.world.scheduler.until(condition, LAG_MS, 100);
const isAtRest = ({ ring }) => !ring.holding && !ring.replay.isRunning;

/** Presses a card's button, and returns the request once it has begun. */
async function press(one, client, kind, draft = {}) {
  const card = one.board.card(client);
  const [before] = one.ring.client.requests;
  card.edit(draft);
  await one.run(`${client}: ${kind} ${JSON.stringify(draft)}`, () => {
    void (kind === 'merge' ? card.sendUnion() : card.send(kind));
  });
  await one.world.scheduler.until(() => one.ring.client.requests[0] !== before, 3_000, 10);
  const [request] = one.ring.client.requests;
  return request === before ? undefined : request;
}

/** A tombstone beside a value is no sibling. */
const asClientsSee = (versions) =>
  versions.filter(({ version }) => !version.deleted || versions.every((it) => it.version.deleted));

const reportOf = (machine, key) =>
  fromJournal(machine, (peer) => peer.report([key], 0, '').named[0]);

/** Returns the marks that a key's row must have. The page need not know what a killed node stores. */
function trueRow({ world, board }, key) {
  const { unreported } = board.ring.viewOf(key);
  const machines = board.members.map((name) => world.machine(name));
  const isKnown = (machine, index) => machine.isRunning || !unreported.includes(index);
  const reports = new Map(machines.filter(isKnown).map((it) => [it, reportOf(it, key)]));
  const all = [...reports.values()].flatMap(({ copies }) => copies.flatMap((it) => it.versions));
  const unsuperseded = newestVersions(all.map(({ stamp }) => stamp));
  const newest = asClientsSee(all.filter(({ stamp }) => unsuperseded.includes(stamp)));
  const stamps = new Set(newest.map(({ stamp }) => stamp));
  const placements = [...reports].flatMap(([it, { replicas }]) => (it.isRunning ? [replicas] : []));
  const markOf = (machine) => {
    const isReplica = placements.some((replicas) => replicas.includes(machine.id));
    const { copies } = reports.get(machine) ?? {};
    if (!copies) return isReplica ? 'unknown' : undefined;
    if (copies.some(({ hint_for }) => hint_for !== null)) return 'hint';
    const versions = asClientsSee(copies.flatMap((copy) => copy.versions));
    if (versions.length === 0) return isReplica ? 'empty' : undefined;
    if (versions.some(({ stamp }) => !stamps.has(stamp))) return 'stale';
    if (stamps.size > 1) return 'siblings';
    return versions[0].version.deleted ? 'deleted' : 'current';
  };
  return machines.map(markOf);
}

function checkTable(one) {
  const { rows } = storesOf(one.board);
  const used = one.ring.client.requests.map(({ key }) => key);
  expect(rows.map(({ key }) => key)).toEqual(expect.arrayContaining(used));
  for (const { key, cells } of rows) {
    const marks = one.board.members.map((name) => cells.get(name));
    expect(marks, `the row of ${key}`).toEqual(trueRow(one, key));
  }
}

function checkInside({ world, board, ring }) {
  const { name, isRunning, copies, peers } = insideOf(board);
  const machine = world.machine(name);
  expect(isRunning).toBe(machine.isRunning);
  if (!isRunning) return;
  const text = (key, owner, versions) =>
    JSON.stringify([key, owner, versions.map(({ id, value }) => [id, value]).sort()]);
  const ownerOf = (id) => ring.members.find((it) => it.id === id)?.name ?? 'a former member';
  const stored = fromJournal(machine, (peer) => peer.keyPage('').keys).flatMap(({ key, copies }) =>
    copies.map(({ hint_for, versions }) =>
      text(
        key,
        hint_for === null ? undefined : ownerOf(hint_for),
        asClientsSee(versions).map(({ version }) => version),
      ),
    ),
  );
  const shown = copies.map(({ key, hintFor, versions }) => text(key, hintFor, versions));
  expect(shown.sort(), `the inside of ${name}`).toEqual(stored.sort());
  const isUp = new Map(machine.status().members.map((it) => [it.name, it.is_up]));
  for (const peer of peers) expect(peer.isSuspected, peer.name).toBe(!isUp.get(peer.name));
  expect(board.ring.host.journalBytes).toBe(machine.disk.bytes.length);
}

function checkCards({ board, ring }) {
  for (const client of ['Ann', 'Bob']) {
    const { key, result } = board.card(client);
    const op = ring.client.requests.find((it) => it.client === client && it.key === key);
    const allowed = op?.kind === 'get' ? ['read', 'stale', 'siblings'] : ['saved'];
    expect(!op ? [undefined] : op.outcome === 'ok' ? allowed : ['failed']).toContain(result?.is);
  }
}

function checkSentence({ board, world }) {
  const { statement } = board;
  const sentence = plainText(board.sentence);
  expect(sentence).toMatch(/^[A-Z].*\.$/);
  expect(sentence).not.toMatch(/undefined|NaN| {2}| \.|\b[pgd]\d+\b|[RW] = 0/);
  if (statement.is === 'down') expect(world.machine(statement.node).isRunning).toBe(false);
  if (statement.is === 'saved' || statement.is === 'read')
    expect([0, statement.request.need]).toContain(statement.responders.length);
  if (statement.is !== 'saved') return;
  const [{ id }] = statement.request.versions;
  const stores = (name) =>
    reportOf(world.machine(name), statement.request.key).copies.some(
      ({ hint_for, versions }) => hint_for === null && versions.some((it) => it.version.id === id),
    );
  const running = statement.copies.nodes.filter((name) => board.running.includes(name));
  expect(running).toEqual(board.running.filter(stores));
}

/** Lets time pass until the whiteboard is true. */
async function check(one) {
  let failure;
  const isTrue = () => {
    if (!isAtRest(one)) return false;
    try {
      for (const part of [checkTable, checkInside, checkCards, checkSentence]) part(one);
      return true;
    } catch (error) {
      failure = error;
      return false;
    }
  };
  if (!(await one.world.scheduler.until(isTrue, LAG_MS, 500)))
    throw new Error(`${failure?.message} ${JSON.stringify([failure?.actual, failure?.expected])}`);
}

async function request(one, rng, step) {
  const { board } = one;
  const client = rng.pick(['Ann', 'Bob']);
  const draft = { key: rng.pick(KEYS), value: `item ${step}`, via: rng.pick(board.members) };
  board.card(client).edit(draft);
  const kind = board.card(client).union ? 'merge' : rng.pick(['put', 'put', 'get', 'delete']);
  const { r, w } = board.quorums;
  const op = await press(one, client, kind, draft);
  if (op) expect([op.client, op.need]).toEqual([client, op.kind === 'get' ? r : w]);
}

function nextAction(one, rng, step) {
  const { board, world } = one;
  const { members, running } = board;
  const node = rng.pick(members);
  const act = (commands) => () => one.run(JSON.stringify(commands), () => board.act(commands));
  const others = members.filter((name) => name !== node);
  const crash = act([{ crash: { node, disk: rng.pick(['keep', 'keep', 'lose']) } }]);
  const isWhole = !board.remedy;
  const crashDuringRequest = async () => {
    await request(one, rng, step);
    await world.scheduler.pass(rng.below(4_000));
    await crash();
  };
  return weighted(rng, [
    [10, () => request(one, rng, step)],
    [running.length > 3 ? 1 : 0, crash],
    [running.length > 3 ? 1 : 0, crashDuringRequest],
    [isWhole ? 2 : 0, act([{ cut: { from: [node], to: others } }])],
    [isWhole ? 0 : 4, act(board.remedy?.commands)],
    [isWhole && !world.isFull ? 1 : 0, () => one.run('join', () => board.addNode())],
    [isWhole && members.length > 4 ? 1 : 0, act([{ leave: { node } }])],
    [2, () => one.run('quorum', () => board.setQuorum(rng.pick(['r', 'w']), 1 + rng.below(3)))],
  ]);
}

for (let seed = 0; seed < SEEDS; seed++) {
  const hosts = seed % 3 === 2 ? 'durable-object' : 'worker';
  test(`seed ${seed}: the whiteboard shows what the journals of each ${hosts} have`, () =>
    withBoard({ seed, hosts }, async (one, board) => {
      const rng = new Rng(`whiteboard ${seed}`);
      for (let step = 0; step < ACTIONS; step++) {
        await nextAction(one, rng, step)();
        await one.world.scheduler.pass(1_000);
        await one.run('open a node', () => board.openNode(rng.below(board.members.length)));
        await check(one);
      }
    }));
}

test('nodes stand where the simulator has them, through joins and removals', () =>
  withBoard({}, async (one, board) => {
    const expectOnCircle = () => {
      const { ring } = board.ring.run.snap;
      const simulated = new Map(resized(WHITEBOARD, 12).map((it) => [it.name, it.tokens[0]]));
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

test('a client keeps its context through any number of later requests', () =>
  withBoard({ hosts: 'durable-object' }, async (one, board) => {
    await press(one, 'Ann', 'put');
    const other = { kind: 'get', key: 'apple', client: 'Bob' };
    for (let i = 0; i < 60; i++) await one.run('get', () => one.commands.request(other).done);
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
