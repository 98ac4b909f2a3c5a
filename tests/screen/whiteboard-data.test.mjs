// A seeded walk on a whiteboard with many keys. At rest, the dots, the bars and the sentences must
// agree with the nodes' stores, and with the replicas that follow from MD5 and the tokens.

import { beforeAll, describe, expect, test } from 'vitest';
import { Rng } from '../../www/shared/rng';
import { barRowsOf } from '../../www/src/features/whiteboard/bars';
import { ownerAt, transfersOfBoard } from '../../www/src/features/whiteboard/data-layer';
import { addedSoFar } from '../../www/src/state/added-keys';
import { TOKEN_CHOICES } from '../../www/src/state/board-steps';
import { plainText } from '../../www/src/state/node-marks';
import { loadModule } from '../stack/world.mjs';
import { BOARDS } from './boards.mjs';
import { addedKeys, angleOf, loadOf, movesOf, readKeys, replicasOf } from './data-claims.mjs';
import { weighted } from './screen.mjs';

beforeAll(loadModule);

const SEEDS = process.env.ALL_SEEDS ? { simulated: 100, real: 20 } : { simulated: 8, real: 2 };
const GESTURES = 7;
const HOT = 'apple';

const sum = (counts) => Object.values(counts).reduce((all, one) => all + one, 0);
const abridged = (names) =>
  names.length > 6 ? [...names.slice(0, 5), `${names.length - 5} others`] : names;
const figuresIn = (text) =>
  text.match(/(?<![:\w])\d[\d,.]*\d|(?<![:\w])\d/g).map((it) => Number(it.replace(',', '')));

class Walker {
  added = 0;

  constructor(page, rng) {
    this.page = page;
    this.rng = rng;
  }

  get board() {
    return this.page.board;
  }

  get ring() {
    return this.board.ring.run.snap.ring;
  }

  get keys() {
    return addedKeys(this.added);
  }

  get caption() {
    return plainText(this.board.sentence);
  }

  /** Makes a gesture, lets the ring come to rest, and waits until `check` passes. */
  async play(name, gesture, check, ms = 15_000) {
    await this.page.run(name, gesture);
    for (let passed = 0; passed < ms; passed += 15_000) await this.page.pass(15_000);
    let failure = new Error('The picture has not come to rest.');
    const isTrue = () => {
      try {
        this.checkPicture();
        check();
        return true;
      } catch (error) {
        failure = error;
        return false;
      }
    };
    if (!(await this.page.settle(isTrue))) throw failure;
  }

  row(name) {
    const { members } = this.board;
    const { bars } = barRowsOf(this.board, members).find((row) => row.name === name);
    return Object.fromEntries(members.map((node, i) => [node, bars[i]]));
  }

  checkPicture() {
    const { ring, keys, board } = this;
    const { health, state } = board.ring.run.snap;
    expect(addedSoFar(board.ring)).toBe(this.added);
    expect(health.keys.map(({ key }) => key).sort()).toEqual(keys.toSorted());
    for (const { key, angle, state: mark } of health.keys) {
      const replicas = replicasOf(ring, key);
      expect(angle).toBeCloseTo(angleOf(key), 9);
      expect(ring.nodes[ownerAt(ring, angle)].name, key).toBe(replicas[0]);
      const isWhole = replicas.every((node) => state.nodes[node].state === 'up');
      expect(mark === 'replicated', key).toBe(isWhole);
    }
    const [stores, due] = [this.page.stores(), loadOf(ring, keys)];
    for (const [node, { count }] of Object.entries(this.row('all keys'))) {
      expect(count, node).toBe(stores[node]);
      if (board.running.includes(node)) expect(count, node).toBe(due[node] ?? 0);
    }
  }

  /** The sentence names the two nodes with the extreme counts, and has those. */
  expectSpread(counts) {
    const all = this.board.members.map((node) => counts[node] ?? 0);
    const [most, least] = [Math.max(...all), Math.min(...all)];
    const named = this.caption.match(/(?<=, )[A-Z](?=,)/g) ?? [];
    expect(named.map((node) => counts[node] ?? 0)).toEqual(most === least ? [] : [most, least]);
    expect(figuresIn(this.caption)).toEqual(expect.arrayContaining([most, least].filter(Boolean)));
    const ratio = /([\d.]+) times/.exec(this.caption)?.[1];
    if (ratio) expect(Math.abs(ratio - most / least)).toBeLessThan(0.051);
  }

  add() {
    this.added += 120;
    return this.play(
      'add keys',
      () => this.board.addKeys(),
      () => {
        expect(this.caption).toContain(`stores cart:${this.added - 119} to cart:${this.added}.`);
        this.expectSpread(loadOf(this.ring, this.keys));
      },
    );
  }

  changeMembers(name, change) {
    const before = this.ring;
    const former = loadOf(before, this.keys);
    const check = () => {
      const moves = movesOf(before, this.ring, this.keys);
      const ends = (side) =>
        [...new Set(Object.keys(moves).map((it) => it.split(' ')[side]))].sort();
      const routes = this.board.moves?.routes.map((it) => [`${it.from} ${it.to}`, it.moved]) ?? [];
      expect(Object.fromEntries(routes)).toEqual(moves);
      if (sum(moves) === 0) return;
      const [, from, to] = /moved from (.*) to (.*?)\./.exec(this.caption);
      const parts = [from, to].map((it) => it.split(/, | and /));
      expect(parts).toEqual([abridged(ends(0)), abridged(ends(1))]);
      const totals = [sum(moves), this.added * before.n];
      expect(figuresIn(this.caption.replace(/\d+ others/, ''))).toEqual(totals);
      expect(figuresIn(transfersOfBoard(this.board).total[0])).toEqual(totals);
      for (const [node, bar] of Object.entries(this.row('all keys')))
        expect(bar.former, node).toBe(former[node] ?? 0);
    };
    const gesture = async () => {
      await change();
      await this.page.pass(100);
      const announced = /([\d,]+) of the [\d,]+ replicas are to move/.exec(this.caption)?.[1];
      for (let i = 0; i < 40 && announced && this.board.moves.moved === 0; i++)
        await this.page.pass(100);
      const later = /([\d,]+) of the [\d,]+ replicas/.exec(this.caption)?.[1];
      if (announced) expect(later, 'the total while the replicas move').toBe(announced);
    };
    return this.play(name, this.board.ring.history ? gesture : change, check, 60_000);
  }

  async loseDisk(node) {
    const lose = [{ crash: { node, disk: 'lose' } }];
    await this.play(
      'erase',
      () => this.board.act(lose),
      () => {
        expect(this.row('all keys')[node].count).toBe(0);
      },
    );
    const check = () => {
      const stored = loadOf(this.ring, this.keys)[node] ?? 0;
      if (stored === 0) return;
      const [, count, senders] =
        /received (\d+) replicas?(?: from (.*))?\./.exec(this.caption) ?? [];
      expect(Number(count), this.caption).toBe(stored);
      // Real nodes do not report who has sent a record.
      if (!this.board.ring.history) return;
      const own = this.keys
        .map((key) => replicasOf(this.ring, key))
        .filter((it) => it.includes(node));
      const peers = new Set(own.flat().filter((other) => other !== node));
      expect([...peers]).toEqual(expect.arrayContaining(senders.match(/[A-Z]/g)));
    };
    await this.play('restart', () => this.board.act([{ restart: { node } }]), check, 120_000);
  }

  read(hot) {
    const gesture = () => {
      this.board.showKey(HOT);
      return this.board.sendReads(hot);
    };
    return this.play('reads', gesture, () => {
      const due = loadOf(this.ring, readKeys({ to: this.added, requests: 600, hot }));
      for (const [node, { count }] of Object.entries(this.row('reads')))
        expect(count, node).toBe(due[node] ?? 0);
      if (!this.caption.includes('at least')) return this.expectSpread(due);
      const replicas = replicasOf(this.ring, HOT);
      const others = this.board.members.filter((node) => !replicas.includes(node));
      const countsOf = (nodes) => nodes.map((node) => due[node] ?? 0);
      expect(this.caption.match(/\b[A-Z]\b/g)).toEqual(replicas);
      expect(figuresIn(this.caption)).toEqual([
        600,
        Math.min(...countsOf(replicas)),
        Math.max(...countsOf(others)),
      ]);
    });
  }

  setTokens(choice) {
    const check = () => {
      const tokens = this.ring.owners.filter((owner) => owner !== null).length;
      expect(tokens).toBe(this.ring.nodes.length * (Number(choice) || 1));
      expect(this.board.ring.history.tokens).toBe(choice);
      expect(this.caption).not.toContain('replay');
      this.expectSpread(loadOf(this.ring, this.keys));
    };
    return this.play('tokens', () => this.board.setTokens(choice), check, 60_000);
  }

  next() {
    const { board, rng, page } = this;
    const { history } = board.ring;
    const node = rng.pick(board.members);
    const choice = rng.pick(TOKEN_CHOICES.filter((it) => it !== history?.tokens));
    const remove = () => board.act([{ leave: { node } }]);
    const reload = async () => {
      await page.reload();
      await this.play(
        'reload',
        () => {},
        () => expect(this.board.keys.length).toBeLessThan(3),
      );
    };
    return weighted(rng, [
      [this.added < 360 ? 1 : 0, () => this.add()],
      [page.isFull ? 0 : 2, () => this.changeMembers('join', () => board.addNode())],
      [board.members.length > 5 ? 2 : 0, () => this.changeMembers('leave', remove)],
      [this.ring.n > 1 ? 2 : 0, () => this.loseDisk(node)],
      [history ? 3 : 0, () => this.read(rng.pick([undefined, HOT]))],
      [history ? 3 : 0, () => this.setTokens(choice)],
      [1, reload],
    ]);
  }
}

describe.each(Object.keys(BOARDS))('on %s nodes', (engine) => {
  const [from, to] = (process.env.SEEDS ?? `0..${SEEDS[engine]}`).split('..').map(Number);

  test.each(Array.from({ length: to - from }, (_, i) => from + i))('seed %i', (seed) =>
    BOARDS[engine]({ seed, n: [3, 3, 2, 4, 1][seed % 5], hosts: 'worker' }, async (page) => {
      const walker = new Walker(page, new Rng(`data ${seed}`));
      await walker.add();
      for (let step = 0; step < GESTURES; step++) await walker.next()();
    }),
  );
});

test('random tokens are clearly uneven, and 64 are much more even and give a new node keys of all', () =>
  BOARDS.simulated({ n: 3 }, async (page) => {
    const walker = new Walker(page);
    const ratio = () => {
      const counts = Object.values(page.stores());
      return Math.max(...counts) / Math.min(...counts);
    };
    await walker.add();
    await walker.setTokens('random');
    expect(ratio()).toBeGreaterThan(2.5);
    await walker.setTokens(64);
    expect(ratio()).toBeLessThan(1.35);
    await walker.changeMembers('join', () => page.board.addNode());
    expect(walker.caption).toContain('from A, B, C, D, E and F to G');
  }));

test('on real nodes, an added key that has a value keeps it', () =>
  BOARDS.real({ seed: 0, n: 3, hosts: 'worker' }, async (page) => {
    const card = page.board.card('Ann');
    card.edit({ key: 'cart:7', value: 'mine' });
    await page.run('put', () => void card.send('put'));
    await page.settle(() => card.result?.is === 'saved');
    await new Walker(page).add();
    const values = Object.values(page.truth('cart:7').nodes).flatMap(({ copies }) =>
      copies.flatMap(({ versions }) => versions.map(({ value }) => value)),
    );
    expect(values).toEqual(['mine', 'mine', 'mine']);
  }));
