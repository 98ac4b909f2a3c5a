/**
 * Random sequences of a visitor's actions. After each, the cards, the table, the open node and the
 * sentence must agree with a second simulator, which runs the whiteboard's scenario from its start.
 * `ALL_SEEDS=1` runs more of them.
 */

import { expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import type { Command } from '../../engine/actions';
import type { OpView, Version, WorldState } from '../../engine/types';
import type { BoardStatement } from '../../narrator/whiteboard';
import { boardSentence } from '../../narrator/whiteboard-words';
import { plainText } from '../../state/node-marks';
import { CLIENTS } from './board';
import { insideOf } from './inside';
import { storesOf } from './stores';
import { type OpenBoard, openBoard } from './test-support';

const SEQUENCES = process.env.ALL_SEEDS ? 300 : 40;
const ACTIONS = 12;
const KEYS = ['cart:ann', 'cart:ann', 'cart:ann', 'apple', 'zebra', '__proto__'];
/** Some actions hit a request in flight, and others a ring at rest. */
const WAITS_MS = [0, 20, 60, 300, 300, 2500, 2500, 13_000];

type Pick = <T>(choices: readonly T[]) => T;

function picker(seed: number): Pick {
  let state = Math.imul(seed + 1, 0x9e3779b1) >>> 0;
  return <T>(choices: readonly T[]): T => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)] as T;
  };
}

function scriptOf({ app }: OpenBoard): Command[] {
  return JSON.parse(app.run.kept).script;
}

async function request(tab: OpenBoard, pick: Pick, step: number): Promise<void> {
  const { board } = tab;
  const client = pick(CLIENTS);
  const card = board.card(client);
  const key = pick(KEYS);
  card.edit({ key, value: `item ${step}`, via: pick(board.members) });
  const kind = pick(['put', 'put', 'put', 'get', 'get', 'delete'] as const);
  const seen = tab.app.run.snap?.ops.find(
    (op) => op.client === client && op.key === key && op.outcome === 'ok',
  );
  // A delete that has no context begins with a get.
  const isRead = !card.union && (kind === 'get' || (kind === 'delete' && !seen));
  const { r, w } = board.quorums;
  void (card.union ? card.sendUnion() : card.send(isRead ? 'get' : kind));
  await tab.settle();
  const { put, get, delete: removal } = scriptOf(tab).at(-1) ?? {};
  expect(isRead ? get : (put ?? removal)).toMatchObject(isRead ? { client, r } : { client, w });
  if (!isRead) expect((put ?? removal)?.context).toBe(seen?.id);
}

async function act(tab: OpenBoard, pick: Pick, step: number): Promise<void> {
  const { board, app } = tab;
  const { members, quorums } = board;
  const node = pick(members);
  const sizes = (most: number) => Array.from({ length: most }, (_, i) => i + 1);
  const others = app.run.snap?.ring.nodes.flatMap(({ name }) => (name === node ? [] : name)) ?? [];
  const undo = async (): Promise<void> => {
    const before = scriptOf(tab);
    await board.undo();
    const isReshaping = /change to/.test(tab.caption());
    if (!isReshaping) expect(scriptOf(tab)).toEqual(before.slice(0, -1));
    expect([app.past.later, app.past.runs.left]).toEqual([null, left]);
  };
  const { left } = app.past.runs;
  const actions = [
    ...Array.from({ length: 11 }, () => () => request(tab, pick, step)),
    () => board.act([{ crash: { node, disk: pick(['keep', 'keep', 'lose'] as const) } }]),
    () => others.length > 0 && board.act([{ cut: { from: [node], to: others } }]),
    () => board.act(board.remedy?.commands ?? []),
    () => board.act(board.remedy?.commands ?? []),
    () =>
      board.running.length > 0 && !app.run.snap?.ring.cuts[0] && board.canGrow && board.addNode(),
    () => members.length > 1 && board.act([{ leave: { node } }]),
    () => board.setQuorum(pick(['r', 'w'] as const), pick(sizes(quorums.n))),
    () => board.reshape({ n: pick(sizes(Math.min(4, tab.engine.history.nMax))) }),
    () => board.reshape({ nodes: pick([2, 3, 4, 6, 8]) }),
    undo,
  ];
  await pick<() => unknown>(actions)();
  expect(app.ui.notice).toBe('');
  board.openNode(app.run.nodeIndex(pick(board.members)));
  await tab.wait(pick(WAITS_MS));
}

const textOf = ({ value, deleted, clock }: Version): string =>
  JSON.stringify([value, deleted, clock]);

const storedOn = (state: WorldState, node: string, key: string): Version[] =>
  Object.entries(state.nodes[node]?.keys ?? {}).find(([name]) => name === key)?.[1] ?? [];

const replicasOf = (sim: Sim, key: string): string[] => {
  const { n, nodes } = sim.ring();
  return sim
    .key(key)
    .walk.flatMap(({ node, place = Infinity }) => (place <= n ? (nodes[node]?.name ?? []) : []));
};

function checkCards(tab: OpenBoard, sim: Sim): void {
  for (const client of CLIENTS) {
    const { key, result, client: memory } = tab.board.card(client);
    const own = sim.ops().filter((op) => op.client === client && op.key === key);
    expect(memory.lastSeen(key)).toEqual(own.find(({ outcome }) => outcome === 'ok'));
    const [op] = own;
    if (op?.outcome !== 'ok') {
      expect(result?.is).toBe(op && (op.outcome === 'pending' ? 'pending' : 'failed'));
    } else if (op.kind === 'get') {
      const values = op.versions.filter(({ deleted }) => !deleted).map(({ value }) => value);
      const { length } = op.versions;
      const read =
        length > 1 && values.length > 0 ? `${length} siblings` : (values[0] ?? 'nothing');
      // The card shortens a long merge.
      expect(result?.text).toContain(`${op.stale ? 'Stale read' : 'Read'}: ${read}`.slice(0, 24));
    } else if (result?.is !== 'lost') expect(['saved', 'survived']).toContain(result?.is);
    else expect(sim.key(key).alive).not.toContainEqual(op.versions[0]);
  }
}

function checkTable(tab: OpenBoard, sim: Sim, state: WorldState): void {
  const { rows, nodes } = storesOf(tab.board);
  expect(rows.map(({ key }) => key)).toEqual(
    expect.arrayContaining(sim.ops().map(({ key }) => key)),
  );
  for (const { key, cells } of rows) {
    const alive = sim.key(key).alive.map(textOf);
    const markOf = (node: string): string | undefined => {
      const versions = storedOn(state, node, key);
      if (state.nodes[node]?.hints.some((hint) => hint.key === key)) return 'hint';
      if (versions.length === 0) return replicasOf(sim, key).includes(node) ? 'empty' : undefined;
      if (!versions.every((one) => alive.includes(textOf(one)))) return 'stale';
      if (alive.length > 1) return 'siblings';
      return versions[0]?.deleted ? 'deleted' : 'current';
    };
    for (const node of tab.board.members)
      expect(cells.get(node), `${key} on ${node}`).toBe(markOf(node));
    expect(nodes).toEqual(expect.arrayContaining([...cells.keys()]));
  }
}

function checkInside(tab: OpenBoard, state: WorldState): void {
  const { name = '', copies = [], peers = [] } = insideOf(tab.board) ?? {};
  const node = state.nodes[name];
  const own = copies.filter(({ hintFor }) => !hintFor).map(({ key, versions }) => [key, versions]);
  expect(own.sort()).toEqual(Object.entries(node?.keys ?? { none: [] }).sort());
  const hints = copies.flatMap(({ key, hintFor }) => (hintFor ? { key, for: hintFor } : []));
  expect(hints).toEqual(node?.hints);
  for (const peer of peers) {
    expect(peer.isSuspected).toBe(node?.suspects?.includes(peer.name));
    // A node's heartbeat rises once a second.
    expect(peer.heartbeat?.number ?? 0).toBeLessThanOrEqual(Number(state.now_ms) / 1000 + 2);
    expect(peer.heartbeat?.age_ms ?? 0).toBeGreaterThanOrEqual(0);
  }
}

function checkResponders(op: OpView, responders: string[]): void {
  expect(op.outcome).toBe('ok');
  expect(responders).toHaveLength(op.need);
  const end_ms = op.started_ms + (op.latency_ms ?? 0) + 1e-3;
  const inTime = op.answers.filter(({ at_ms }) => at_ms <= end_ms).map(({ node }) => node);
  expect(inTime).toEqual(expect.arrayContaining(responders));
}

function checkStatement(tab: OpenBoard, sim: Sim, state: WorldState, one: BoardStatement): void {
  const names = Object.keys(state.nodes);
  const running = names.filter((name) => state.nodes[name]?.state === 'up');
  const suspects = (node: string): string[] => state.nodes[node]?.suspects ?? [];
  const last = scriptOf(tab).at(-1) ?? {};
  const [op] = sim.ops();
  if ('request' in one) expect(one.request).toEqual(op);
  switch (one.is) {
    case 'placement':
      expect([one.replicas, last]).toEqual([replicasOf(sim, one.key), {}]);
      return;
    case 'coordinating':
    case 'forwarding':
      expect(running).toContain(one.node);
      expect([op?.outcome, op?.coordinator ?? op?.via]).toEqual(['pending', one.node]);
      return;
    case 'unanswered':
      expect(running).not.toContain(one.node);
      return;
    case 'saved': {
      const { key, versions } = one.request;
      checkResponders(one.request, one.responders);
      expect(one.siblings).toBe(sim.key(key).alive.length);
      const has = (node: string): boolean =>
        storedOn(state, node, key).some((it) => versions.map(textOf).includes(textOf(it)));
      for (const { holder, owner } of one.copies?.hints ?? [])
        expect(state.nodes[holder]?.hints).toContainEqual({ key, for: owner });
      for (const node of one.copies ? tab.board.members : [])
        expect(one.copies?.nodes.includes(node), `${node} stores it`).toBe(has(node));
      return;
    }
    case 'read':
      expect(one.request.answers.map(({ node }) => node)).toEqual(
        expect.arrayContaining(one.repaired),
      );
      checkResponders(one.request, one.responders);
      return;
    case 'account':
      expect([one.facts.request, one.facts.view]).toEqual([op, sim.key(op?.key ?? '')]);
      return;
    case 'down':
      expect([last.crash?.node, last.crash?.disk === 'lose']).toEqual([one.node, one.hasLostDisk]);
      expect(running).not.toContain(one.node);
      expect(one.isSuspected).toBe(
        running.length > 0 && running.every((node) => suspects(node).includes(one.node)),
      );
      return;
    case 'partition':
      expect(last.cut).toMatchObject({ from: one.side, to: one.others });
      return;
    case 'recovery': {
      const back = one.node ? [one.node] : running;
      expect(last.restart ?? last.reconnect ?? last.heal).toBeDefined();
      for (const { holder, key } of one.waiting)
        expect(state.nodes[holder]?.hints.map((hint) => hint.key)).toContain(key);
      expect(one.suspecters).toEqual(
        running.filter((node) => suspects(node).some((name) => back.includes(name))),
      );
      return;
    }
    case 'join':
    case 'leave': {
      expect(last.join?.name ?? last.leave?.node).toBe(one.node);
      const form = { ...JSON.parse(tab.app.run.kept), script: scriptOf(tab).slice(0, -1) };
      const without = Sim.withoutHistory(JSON.stringify(form));
      without.seek(sim.actions().at(-1)?.from_ms ?? 0);
      const hasMoved = (key: string): boolean =>
        sim.key(key).alive.length > 0 &&
        replicasOf(sim, key).sort().join() !== replicasOf(without, key).sort().join();
      expect(one.moves?.map(({ key }) => key)).toEqual(tab.board.keys.filter(hasMoved));
      without.free();
      return;
    }
    case 'event':
      expect(one.text).not.toBe('');
      return;
  }
}

/** Returns the kind of the statement that it has checked. */
function check(tab: OpenBoard): string {
  const { run } = tab.app;
  const sim = new Sim(run.kept);
  try {
    sim.seek(run.frame.now);
    const state = sim.state();
    checkCards(tab, sim);
    checkTable(tab, sim, state);
    checkInside(tab, state);
    const { statement } = tab.board;
    if (!statement) throw new Error('The whiteboard has no sentence.');
    checkStatement(tab, sim, state, statement);
    const sentence = plainText(boardSentence(run, statement));
    expect(sentence).toMatch(/^[A-Z].*\.$/);
    expect(sentence).not.toMatch(/undefined|NaN| {2}| \.|\b[pgd]\d+\b/);
    expect(sentence.split(' ').length, sentence).toBeLessThanOrEqual(60);
    return statement.is;
  } finally {
    sim.free();
  }
}

test(`${SEQUENCES} random sequences show what the engine has`, { timeout: 1_800_000 }, async () => {
  const told = new Set<string>();
  for (let seed = 0; seed < SEQUENCES; seed++) {
    const tab = await openBoard();
    const pick = picker(seed);
    for (let step = 0; step < ACTIONS; step++) {
      try {
        await act(tab, pick, step);
        told.add(check(tab));
      } catch (error) {
        const script = JSON.stringify(scriptOf(tab));
        const where = `seed ${seed}, action ${step}, “${tab.caption()}” at ${tab.app.run.frame.now} ms of ${script}`;
        throw new Error(where, { cause: error });
      }
    }
    tab.app.session.stop();
  }
  const common = 'placement coordinating saved read account down partition recovery join leave';
  expect([...told]).toEqual(expect.arrayContaining(common.split(' ')));
});
