// One seeded walk on the whiteboard of both engines. After each action, the cards, the table, the
// open node, the statement and the changes of copies must agree with the nodes. `SEEDS=3..4` runs one seed.

import { beforeAll, describe, expect, test } from 'vitest';
import { Rng } from '../../www/shared/rng';
import { CLIENTS } from '../../www/src/features/whiteboard/board';
import { insideOf } from '../../www/src/features/whiteboard/inside';
import { storesOf } from '../../www/src/features/whiteboard/stores';
import { copyStatementsOf } from '../../www/src/narrator/copy-changes';
import { plainText } from '../../www/src/state/node-marks';
import { loadModule } from '../stack/world.mjs';
import { BOARDS } from './boards.mjs';
import { falsehoodOf, flawOf } from './claims.mjs';
import { weighted } from './screen.mjs';
import { CART } from './visit.mjs';

beforeAll(loadModule);

const SEEDS = process.env.ALL_SEEDS ? { simulated: 300, real: 60 } : { simulated: 30, real: 8 };
const ACTIONS = 14;
const KEYS = [CART, CART, CART, 'apple', 'zebra', '__proto__'];
/** Some actions hit a request in flight, and others a ring at rest. */
const WAITS_MS = [0, 20, 60, 300, 2500, 2500, 13_000];
/** A fault that hits a request leaves the caption to that. */
const OF_HIT = ['pending', 'account'];

const valuesOf = (versions) => versions.map(({ value }) => value?.slice(0, 40)).sort();

class Walker {
  /** The kinds of statement that can tell of the latest action. */
  expected = ['placement'];
  /** The replicas of the table's keys before the latest join or removal. */
  formerReplicas = undefined;
  /** The other side must then add no node. */
  hasLeftInPartition = false;
  told = new Set();
  /** Each named key's copies at the last check, unless a write of it was under way. */
  copies = new Map();

  constructor(page, seed) {
    this.page = page;
    this.rng = new Rng(`walk ${seed}`);
  }

  get board() {
    return this.page.board;
  }

  get requests() {
    return this.board.ring.requests;
  }

  async request(client, kind, draft) {
    const { board, page } = this;
    const card = board.card(client);
    card.edit(draft);
    const isOwn = (op) => op.client === client && op.key === card.key;
    const seen = page.truth(card.key).requests.find((op) => isOwn(op) && op.outcome === 'ok');
    const [before] = this.requests;
    const { r, w } = board.quorums;
    await page.run(`${client}: ${kind} ${JSON.stringify(draft)}`, () => {
      void (card.union ? card.sendUnion() : card.send(kind));
    });
    await page.pass(0);
    const op = page.truth(card.key).requests.find(isOwn);
    if (!op || this.requests[0]?.id === before?.id) return;
    this.expected = [...OF_HIT, 'saved', 'read'];
    expect([0, op.kind === 'get' ? r : w]).toContain(op.need);
    if (op.kind === 'put') expect(op.context).toBe(seen?.id);
  }

  anyRequest(step) {
    const { rng, board } = this;
    const draft = { key: rng.pick(KEYS), value: `item ${step}`, via: rng.pick(board.members) };
    return this.request(rng.pick(CLIENTS), rng.pick(['put', 'put', 'get', 'delete']), draft);
  }

  /** Ann deletes her value of a new key, and has not seen Bob's. */
  async deleteConcurrently(step) {
    for (const [client, kind] of [
      ['Ann', 'put'],
      ['Bob', 'put'],
      ['Ann', 'delete'],
    ]) {
      const via = this.rng.pick(this.board.running);
      await this.request(client, kind, { key: `k${step}`, value: `${client} ${step}`, via });
      await this.page.pass(3_000);
      await this.check();
    }
  }

  async act(commands, ...kinds) {
    await this.page.run(JSON.stringify(commands), () => this.board.act(commands));
    this.expected = [...kinds, ...OF_HIT];
  }

  /** The ring may refuse the change. It then says why, and keeps its members. */
  async changeMembers(kind, change) {
    const { board, page } = this;
    await page.pass(13_000);
    const former = new Map(board.keys.map((key) => [key, page.truth(key).replicas]));
    const { members, sides } = page.truth(CART);
    await page.run(kind, change);
    await page.pass(13_000);
    const isRefused = page.truth(CART).members.length === members.length;
    expect(isRefused, board.ring.ui.notice).toBe(board.ring.ui.notice !== '');
    if (kind === 'join' && sides && !this.hasLeftInPartition)
      expect(isRefused).toBe(!board.ring.sideOfNewNode);
    if (isRefused) return;
    this.hasLeftInPartition ||= kind === 'leave' && Boolean(sides);
    this.expected = [kind];
    this.formerReplicas = former;
  }

  next(step) {
    const { board, page, rng } = this;
    const { members, running, remedy, ring } = board;
    const node = rng.pick(members);
    const all = ring.run.snap.ring.nodes.map(({ name }) => name);
    const side = [node, ...members.filter((name) => name !== node && rng.below(4) === 0)];
    const isCut = ring.run.snap.ring.cuts.length > 0;
    const isWhole = !remedy && running.length === members.length;
    const crash = () =>
      this.act(
        [{ crash: { node: rng.pick(running), disk: rng.pick(['keep', 'keep', 'lose']) } }],
        'down',
      );
    const cut = async () => {
      await this.act(
        [{ cut: { from: side, to: all.filter((it) => !side.includes(it)) } }],
        'partition',
      );
      page.onCut?.(side);
    };
    const repair = async () => {
      await this.act(remedy.commands, 'recovery');
      page.onCut?.(null);
      this.hasLeftInPartition = false;
      await page.settle(() => !board.remedy);
      expect(board.remedy, 'one click ends all faults').toBeUndefined();
    };
    const hit = () =>
      this.anyRequest(step)
        .then(() => page.pass(rng.below(60)))
        .then(crash);
    const setQuorum = () => board.setQuorum(rng.pick(['r', 'w']), 1 + rng.below(board.quorums.n));
    const anew =
      (change, ...kinds) =>
      async () => {
        await change();
        this.expected = kinds.length > 0 ? kinds : undefined;
        this.formerReplicas = undefined;
        this.copies.clear();
      };
    const repairName = rng.pick(['hinted_handoff', 'read_repair', 'anti_entropy']);
    const isOff = ring.run.snap.ring.switched_off?.includes(repairName) ?? false;
    const mayCrash = running.length > 3 ? 1 : 0;
    const mayGrow = board.canGrow && !page.isFull;
    return weighted(rng, [
      [9, () => this.anyRequest(step)],
      [1, () => this.deleteConcurrently(step)],
      [2 * mayCrash, crash],
      [mayCrash, hit],
      [isCut || side.length === members.length ? 0 : 3, cut],
      [remedy ? 3 : 0, repair],
      [mayGrow ? (isCut ? 4 : 1) : 0, () => this.changeMembers('join', () => board.addNode())],
      [
        members.length > 4 ? (isWhole ? 1 : 3) : 0,
        () => this.changeMembers('leave', () => board.act([{ leave: { node } }])),
      ],
      [1, () => page.run('quorum', setQuorum)],
      [isWhole ? 1 : 0, anew(page.reload)],
      [isWhole && mayGrow && page.closeTab ? 2 : 0, anew(page.closeTab, 'unknown')],
      [ring.history ? 1 : 0, () => this.act([{ switch: { [repairName]: isOff } }], 'event')],
      [ring.history ? 1 : 0, anew(() => board.go('undo'))],
      [ring.history ? 1 : 0, anew(() => board.go('redo'))],
      [ring.history && !isCut ? 1 : 0, anew(() => board.setN(rng.pick([2, 3, 4])))],
    ]);
  }

  checkCards(truthOf) {
    for (const client of CLIENTS) {
      const { key, result } = this.board.card(client);
      const { requests, nodes } = truthOf(key);
      const op = requests.find((it) => it.client === client && it.key === key);
      if (op?.outcome !== 'ok') {
        expect(result?.is).toBe(op && (op.outcome === 'pending' ? 'pending' : 'failed'));
        continue;
      }
      const stored = Object.values(nodes).flatMap(({ copies }) =>
        copies.flatMap((it) => it.versions),
      );
      const values = op.versions.flatMap(({ value }) => value ?? []);
      const { length } = op.versions;
      const read =
        length > 1 && values.length > 0 ? `${length} siblings` : (values[0] ?? 'nothing');
      // The card shortens a long merge.
      if (op.kind === 'get')
        expect(result.text).toContain(`${op.stale ? 'Stale read' : 'Read'}: ${read}`.slice(0, 24));
      else if (result.is === 'lost')
        expect(stored.map(({ value }) => value)).not.toContain(op.value);
      else {
        const hasValue = stored.some(({ value, isNewest }) => isNewest && value !== undefined);
        expect(result.is).toBe(op.kind === 'delete' && hasValue ? 'survived' : 'saved');
      }
    }
  }

  /** The page need not know what a node stores that is down. */
  checkTable(truthOf) {
    const { board } = this;
    const { rows } = storesOf(board);
    const latest = [...new Set(this.requests.map(({ key }) => key))].slice(0, 7);
    expect(rows.map(({ key }) => key)).toEqual(expect.arrayContaining(latest));
    for (const { key, cells } of rows) {
      const { unreported = [] } = board.ring.viewOf(key);
      const hidden = unreported.map((index) => board.ring.run.nodeName(index));
      const { nodes, replicas, members } = truthOf(key, hidden);
      const versionsOn = (name) => nodes[name].copies.flatMap((it) => it.versions);
      const newest = new Set(
        Object.keys(nodes)
          .flatMap(versionsOn)
          .flatMap((it) => (it.isNewest ? it.id : [])),
      );
      const markOf = (name) => {
        const versions = versionsOn(name);
        if (nodes[name].copies.some(({ hintFor }) => hintFor)) return 'hint';
        if (versions.length === 0 && !replicas.includes(name)) return undefined;
        if (hidden.includes(name) && nodes[name].state === 'down') return 'unknown';
        if (versions.length === 0) return 'empty';
        if (versions.some(({ isNewest }) => !isNewest)) return 'stale';
        if (newest.size > 1) return versions.length < newest.size ? 'lacks a sibling' : 'siblings';
        return versions[0].value === undefined ? 'deleted' : 'current';
      };
      expect(
        members.map((name) => cells.get(name)),
        `the row of ${key}`,
      ).toEqual(members.map(markOf));
    }
  }

  checkInside(truthOf) {
    const { name, isRunning, copies, peers } = insideOf(this.board);
    const { state, suspects } = truthOf(CART).nodes[name];
    expect(isRunning).toBe(state === 'up');
    for (const peer of peers) expect(peer.isSuspected).toBe(suspects.includes(peer.name));
    for (const key of isRunning ? this.board.keys : []) {
      const brief = ({ hintFor, versions }) => [Boolean(hintFor), valuesOf(versions)];
      const shown = copies.filter((it) => it.key === key).map(brief);
      expect(shown.sort(), `${key} in ${name}`).toEqual(
        truthOf(key).nodes[name].copies.map(brief).sort(),
      );
    }
  }

  checkStatement(truthOf) {
    const { statement, sentence } = this.board;
    expect(flawOf(plainText(sentence), 450)).toBeUndefined();
    if (this.expected)
      expect([...this.expected, 'copy-change'], 'the latest action').toContain(statement.is);
    const truth = { ...truthOf(CART), of: truthOf, formerReplicas: this.formerReplicas };
    expect(falsehoodOf(truth, statement)).toBeUndefined();
    this.told.add(statement.is);
  }

  /** Returns what each member's disk has of a key, and the key's latest write. */
  copiesOf({ nodes, members, requests, key }) {
    const brief = ({ hintFor, versions }) => [Boolean(hintFor), valuesOf(versions)];
    const write = requests.find((op) => op.key === key && op.kind !== 'get');
    const disks = members.map((name) => [
      name,
      JSON.stringify(nodes[name].copies.map(brief).sort()),
    ]);
    return { disks: new Map(disks), write, at_ms: this.board.ring.run.snap.now };
  }

  /** Every change that no write has made has one statement, with the mechanism that a replay finds. */
  checkChanges(truthOf) {
    const { ring, keys } = this.board;
    for (const key of keys) {
      const told = ring.copyChanges.filter((change) => change.key === key);
      const replayed = this.page.changes?.(key);
      if (replayed) expect(told, `the changes of ${key}`).toMatchObject(replayed);
      const [before, now] = [this.copies.get(key), this.copiesOf(truthOf(key))];
      if (!before || before.write?.id !== now.write?.id) continue;
      const statements = copyStatementsOf(told.filter(({ at_ms }) => at_ms >= before.at_ms - 1000));
      const named = statements.flatMap(({ nodes, change }) => [...nodes, change.peer]);
      for (const [node, disk] of now.disks) {
        if (disk !== (before.disks.get(node) ?? '[]'))
          expect(named, `who has ${key}`).toContain(node);
      }
      for (const { mechanism } of statements) this.told.add(mechanism);
    }
  }

  async check() {
    const { board, page, rng } = this;
    const node = board.ring.run.nodeIndex(rng.pick(board.members));
    await page.run('open a node', () => board.openNode(node));
    let failure = new Error('The picture has not come to rest.');
    const isTrue = () => {
      const truths = new Map();
      const truthOf = (key, hidden = []) =>
        truths.getOrInsertComputed(`${hidden} ${key}`, () => page.truth(key, hidden));
      try {
        for (const part of [
          this.checkCards,
          this.checkTable,
          this.checkInside,
          this.checkStatement,
          this.checkChanges,
        ])
          part.call(this, truthOf);
        const all = board.keys.map((key) => [key, this.copiesOf(truthOf(key))]);
        const isSettled = ([, { write, at_ms }]) => !write || write.started_ms < at_ms - 2_400;
        this.copies = new Map(all.filter(isSettled));
        return true;
      } catch (error) {
        failure = error;
        return false;
      }
    };
    if (await page.settle(isTrue)) return;
    const values = JSON.stringify([failure.actual, failure.expected]);
    throw new Error(`${failure.message} ${values} beside “${plainText(board.sentence)}”`, {
      cause: failure,
    });
  }
}

describe.each(Object.keys(BOARDS))('on %s nodes', (engine) => {
  const [from, to] = (process.env.SEEDS ?? `0..${SEEDS[engine]}`).split('..').map(Number);
  const told = new Set();

  test.each(Array.from({ length: to - from }, (_, i) => from + i))('seed %i', (seed) => {
    const ring = {
      seed,
      n: seed % 4 === 1 ? 1 : 3,
      hosts: seed % 3 === 2 ? 'durable-object' : 'worker',
    };
    return BOARDS[engine](ring, async (page) => {
      const walker = new Walker(page, seed);
      for (let step = 0; step < ACTIONS; step++) {
        if (page.extendFaults) await page.run('extend the faults', page.extendFaults);
        await walker.next(step)();
        await page.pass(walker.rng.pick(WAITS_MS));
        await walker.check();
      }
      for (const is of walker.told) told.add(is);
    });
  });

  test.skipIf(process.env.SEEDS)('the seeds have drawn every kind of action', () => {
    const kinds = 'saved read account down partition recovery join leave handoff'.split(' ');
    expect([...told]).toEqual(
      expect.arrayContaining([...kinds, engine === 'real' ? 'unknown' : 'pending']),
    );
  });
});
