// Faults in any order, in both shops. The panel's causes and figures are checked against the
// visitor's own record of what they did, and against what the nodes store.

import { beforeAll, describe, expect, test } from 'vitest';
import { Rng } from '../../www/shared/rng.ts';
import { hintsFor } from '../../www/src/state/shop/progress';
import { EAST_CUT_OFF, kill, restart } from '../../www/src/state/shop.test-support';
import { sideFigures } from '../../www/src/ui/ring/side-figures';
import { twoSides, withRemoved } from '../../www/src/ui/ring/two-rings';
import { caption, headline, reason } from '../../www/src/ui/shop/health-words';
import { incidentSteps } from '../../www/src/ui/shop/incident-steps';
import { loadModule } from '../stack/world.mjs';
import { EAST } from './shop.mjs';
import { SHOPS } from './shops.mjs';

beforeAll(loadModule);

const erase = (node) => kill(node, 'lose');
const RECONNECT = { reconnect: {} };
const slow = (node) => ({ slow: { node, factor: 20 } });
const remove = (node) => ({ leave: { node } });
const PUT = { put: 'colour' };

/** Real nodes are checked this often, so their panel may lag by as much. */
const CHECK_MS = 1500;
const SAMPLE_MS = 200;
/** The most hints that one node gains or delivers between two checks. */
const UNREPORTED_MAX = 5;

/** Returns the letters that are the subject of a phrase. */
function subjectsOf(text, phrase) {
  const [, subject = ''] = new RegExp(`((?:[A-L](?:, | and )?)+) (?:${phrase})`).exec(text) ?? [];
  return subject.match(/[A-L]/g) ?? [];
}

const sorted = (names) => [...new Set(names)].sort();
const sum = (numbers) => numbers.reduce((total, it) => total + it, 0);
const hasRecovered = (situation) => ['Healthy', 'Recovered'].includes(headline(situation).word);

class Visitor {
  /** The faults since the ring was last seen to have recovered. */
  faults = [];
  /** The nodes that have not been restarted since their disks were erased. */
  empty = new Set();
  removed = new Set();
  isCut = false;
  slowed = new Set();
  #progress = { done: 0, total: 0 };
  /** The fault whose command has not returned yet. */
  #issued;

  constructor(one) {
    Object.assign(this, one);
    // Real nodes can finish a recovery between the panel's last update and the next fault.
    this.beforeUpdate?.((situation) => {
      if (this.#issued && hasRecovered(situation)) this.#beginAccount([this.#issued]);
    });
  }

  #beginAccount(faults) {
    this.faults = faults;
    this.#progress = { done: 0, total: 0 };
  }

  get situation() {
    return this.shop.situation();
  }

  get steps() {
    return incidentSteps(this.situation, null);
  }

  get down() {
    return sorted(
      this.nodes().flatMap(({ name, isUp }) => (isUp || this.removed.has(name) ? [] : name)),
    );
  }

  /** Returns the hints for a node, or all hints. */
  stored(target) {
    const holders = this.nodes().filter(({ name, isUp }) => isUp || !this.removed.has(name));
    return holders.flatMap(({ hints }) => hints).filter((it) => it.for === (target ?? it.for));
  }

  async act(command, ms = 0) {
    // A live ring's replay shows the past.
    if (this.player.showing?.isReplay) await this.run(() => this.player.leave());
    this.#note(command);
    const { put } = command;
    await this.run(() =>
      put ? this.page.keyForm.client.send('put', put, 'red') : this.shop.act([command]),
    );
    this.#issued = undefined;
    if (ms > 0) await this.wait(ms);
  }

  #note({ crash, restart, cut, reconnect, slow, leave }) {
    const phrase =
      (crash && (crash.disk === 'lose' ? 'lost (its|their) disk' : 'went down')) ||
      (cut && 'split') ||
      (slow && 'slowed down') ||
      (leave && '(was|were) removed');
    if (phrase && hasRecovered(this.situation)) this.#beginAccount([]);
    this.#issued = phrase && { phrase, node: (crash ?? slow ?? leave)?.node };
    if (phrase) this.faults.push(this.#issued);
    if (crash?.disk === 'lose') this.empty.add(crash.node);
    if (restart) this.empty.delete(restart.node);
    if (leave) this.removed.add(leave.node);
    if (slow) this.slowed.add(slow.node);
    this.isCut = Boolean(cut) || (this.isCut && !reconnect);
  }

  async wait(ms) {
    for (let passed = 0; passed < ms; passed += SAMPLE_MS) {
      await this.pass(Math.min(SAMPLE_MS, ms - passed));
      if (this.player.showing?.isReplay) await this.run(() => this.player.leave());
      this.#checkProgress();
    }
    if (ms >= CHECK_MS) this.check();
  }

  #checkProgress() {
    const { report } = this.situation;
    expect(this.steps.filter(({ state }) => state === 'current').length).toBeLessThan(2);
    if (report.recovery?.is_passing !== false) return;
    const { done, total, dropped } = hintsFor(report);
    expect(done).toBeGreaterThanOrEqual(this.#progress.done);
    expect(total).toBeGreaterThanOrEqual(this.#progress.total);
    if (report.recovery.ended_ms === null) expect(total - done - dropped).toBe(report.health.hints);
    // Only a lost disk, a crash before a write or a move takes a hint away.
    if (this.faults.every(({ phrase }) => /split|slowed/.test(phrase))) expect(dropped).toBe(0);
    this.#progress = { done, total };
  }

  check() {
    this.#checkNodes();
    this.#checkCauses();
    this.#checkSides();
    const { text, offer, undos } = this.panels.prompt();
    const labels = [offer, ...undos].map((it) => it?.label).join();
    expect(
      [/Restart/, /Reconnect East/, /Speed .* up/].map((it) => it.test(labels)),
      labels,
    ).toEqual([this.down.length > 0, this.isCut, this.slowed.size > 0]);
    if (undos.length > 1) expect(text.length, text).toBeLessThan(120);
    const told = JSON.stringify(this.steps);
    if (told.includes('"No hints"')) expect(told).not.toMatch(/hints? delivered/);
  }

  #checkNodes() {
    const text = reason(this.situation);
    const empty = this.down.filter((node) => this.empty.has(node));
    const areAllEmpty = /its disk is lost|their disks are lost/.test(text);
    expect(subjectsOf(text, 'is down|are down'), text).toEqual(this.down);
    expect(areAllEmpty ? this.down : subjectsOf(text, 'has lost|have lost'), text).toEqual(empty);
  }

  #checkCauses() {
    const { situation, faults } = this;
    if (faults.length === 0) return;
    const nodesOf = (phrase) =>
      sorted(faults.flatMap((it) => (it.phrase === phrase && it.node) || []));
    const [{ title }] = this.steps;
    const phrases = sorted(faults.map(({ phrase }) => phrase));
    const named = phrases.filter((phrase) => new RegExp(phrase).test(title));
    expect(title.split('. '), title).toHaveLength(named.length);
    expect(named.length, title).toBe(Math.min(3, phrases.length));
    expect(title.endsWith(', and more'), title).toBe(phrases.length > 3);
    for (const phrase of named) expect(subjectsOf(title, phrase), title).toEqual(nodesOf(phrase));
    if (!/lost acknowledged writes/.test(caption(situation))) return;
    const phrase = 'lost (its|their) disk';
    expect(named).toContain(phrase);
    const blamed = subjectsOf(caption(situation), phrase);
    expect(nodesOf(phrase)).toEqual(expect.arrayContaining(blamed));
    // A write was acknowledged by two nodes, so one disk cannot lose it.
    expect(blamed.length, caption(situation)).toBeGreaterThan(1);
  }

  #checkSides() {
    const { report, ring } = this.situation;
    if (!this.isCut) return;
    const all = [...ring.nodes.keys()];
    const members = all.filter((node) => !this.removed.has(ring.nodes[node].name));
    const sides = withRemoved(twoSides(ring.cuts, members), ring.cuts, all);
    const [west, east] = sideFigures(this.view, report, sides);
    const isInEast = (node) => EAST.includes(ring.nodes[node].name);
    expect(sorted(east.nodes)).toEqual(sorted(all.filter(isInEast)));
    expect([east.name, west.hints + east.hints]).toEqual(['East', report.health.hints]);
  }

  /** Returns how many hints each killed real node has gained since its last report. */
  #unreported() {
    const { report, name: nameOf, gaps } = this.situation;
    const killed = gaps ? this.nodes().filter(({ isUp }) => !isUp) : [];
    return killed
      .filter(({ name }) => !this.empty.has(name))
      .map(({ name, hints }) => {
        const reported = report.hints.filter(({ holder }) => nameOf(holder) === name);
        return hints.length - sum(reported.map(({ count }) => count));
      });
  }

  /** Stops the shoppers, and undoes every fault with the buttons. Returns the last step's text. */
  async finish() {
    await this.run(this.stopShoppers);
    await this.wait(3000);
    const { report, ring } = this.situation;
    const unreported = this.#unreported();
    for (const count of unreported) expect(Math.abs(count)).toBeLessThanOrEqual(UNREPORTED_MAX);
    expect(report.health.hints + sum(unreported)).toBe(this.stored().length);
    const targets = this.down;
    const isTarget = (node) => targets.includes(ring.nodes[node]?.name);
    const waiting = targets.flatMap((node) => this.stored(node)).length;
    const before = hintsFor(report, isTarget).done;
    for (const node of targets) this.#note(restart(node));
    this.#note(RECONNECT);
    this.slowed.clear();
    for (const { act } of this.shop.undos()) await this.run(act);
    for (let second = 0; second < 120 && headline(this.situation).word !== 'Recovered'; second++)
      await this.wait(1000);
    expect([headline(this.situation).word, this.stored()]).toEqual(['Recovered', []]);
    this.#checkCauses();
    const delivered = hintsFor(this.situation.report, isTarget).done - before;
    if (this.removed.size === 0)
      expect(Math.abs(delivered - waiting)).toBeLessThanOrEqual(sum(unreported.map(Math.abs)));
    const { title, details } = this.steps.at(-1);
    return `${title}: ${details.join('; ')}`;
  }
}

/** Returns a command that applies now. Few nodes are hit, so that faults repeat on them. */
function draw(rng, visitor, isSimulated) {
  const { down, isCut, removed, slowed, empty } = visitor;
  const [node] = rng.shuffled([...'DEFK'].filter((it) => !removed.has(it)));
  const isDown = down.includes(node);
  const remedies = [...down.map(restart), ...(isCut ? [RECONNECT] : [])];
  return rng.pick([
    ...remedies,
    ...remedies,
    ...(isDown ? [] : [kill(node), kill(node)]),
    ...(empty.has(node) || (isDown && !isSimulated) ? [] : [erase(node)]),
    ...(isCut || removed.size > 0 ? [] : [EAST_CUT_OFF]),
    ...(isCut && !isDown && removed.size + slowed.size === 0 && isSimulated ? [remove(node)] : []),
    ...(isSimulated && slowed.size === 0 ? [slow('A')] : []),
    PUT,
  ]);
}

const SEEDS = [...Array(process.env.ALL_SEEDS ? 20 : 5).keys()];

describe.each(Object.keys(SHOPS))('on %s nodes', (kind) => {
  const visit = (act) => SHOPS[kind]((one) => act(new Visitor(one)));

  test.each(SEEDS)('the panel is true after faults in any order (seed %i)', (seed) =>
    visit(async (visitor) => {
      const rng = new Rng(`compound ${seed}`);
      for (let turn = 0; turn < 9; turn++)
        await visitor.act(
          draw(rng, visitor, kind === 'simulated'),
          rng.pick([200, 400, 2000, 4000]),
        );
      await visitor.finish();
    }),
  );

  test('a loss names every disk, although each node was restarted before the next was erased', () =>
    visit(async (visitor) => {
      await visitor.act(EAST_CUT_OFF, 200);
      for (const node of 'DEF') {
        await visitor.act(erase(node), 200);
        await visitor.act(restart(node), 200);
      }
      await visitor.finish();
      expect(caption(visitor.situation)).toMatch(
        /carts? lost acknowledged writes for good after D, E and F lost their disks\.$/,
      );
    }));

  test('a node that was refilled and then killed has its disk, and catches up on its own hints', () =>
    visit(async (visitor) => {
      await visitor.act(kill('K'), 4000);
      await visitor.act(erase('E'), 400);
      await visitor.act(restart('E'), 6000);
      await visitor.act(kill('E'), 4000);
      expect(reason(visitor.situation)).toBe('E and K are down.');
      await visitor.run(visitor.stopShoppers);
      await visitor.wait(2000);
      const forK = visitor.stored('K').length;
      await visitor.act(restart('K'), 5000);
      const { report, ring } = visitor.situation;
      expect(hintsFor(report, (node) => ring.nodes[node].name === 'K').done).toBe(forK);
      expect(visitor.steps.at(-1).details[0]).toMatch(
        new RegExp(`^${forK} (of \\d+ )?hints delivered`),
      );
      expect(await visitor.finish()).toMatch(/^E and K caught up/);
      expect(reason(visitor.situation)).toBe('E and K restarted with their disks.');
    }));

  test('a kill during a handoff joins its account', () =>
    visit(async (visitor) => {
      await visitor.act(kill('K'), 8000);
      await visitor.act(restart('K'));
      // In the simulator, this kill interrupts the slow motion.
      expect(Boolean(visitor.player.showing)).toBe(kind === 'simulated');
      await visitor.act(kill('E'), 6000);
      const { report, ring } = visitor.situation;
      const forK = hintsFor(report, (node) => ring.nodes[node].name === 'K').done;
      expect(visitor.steps.at(-1)).toMatchObject({
        title: 'K caught up',
        details: [`${forK} hints delivered`],
      });
      expect(await visitor.finish()).toMatch(/^E and K caught up: \d+ hints delivered$/);
    }));
});

// Real nodes refuse such a removal, and cannot be slowed.
test('a node that is removed during a partition stays on its side', () =>
  SHOPS.simulated(async (one) => {
    const visitor = new Visitor(one);
    await visitor.act(EAST_CUT_OFF, 4000);
    await visitor.act(remove('F'), 4000);
    await visitor.finish();
  }));

test('the hints that a slow node causes are not counted for a node that was down', () =>
  SHOPS.simulated(async (one) => {
    const visitor = new Visitor(one);
    await visitor.act(slow('A'), 4000);
    await visitor.act(kill('G'), 6000);
    await visitor.run(visitor.stopShoppers);
    await visitor.wait(3000);
    const forG = visitor.stored('G').length;
    const told = await visitor.finish();
    const others = visitor.situation.report.recovery.hints_delivered - forG;
    expect(told).toMatch(
      new RegExp(`^G caught up: ${forG} hints delivered; (.*; )?${others} hints for other nodes$`),
    );
  }));

test('a disk that is lost afterwards is not named as the cause of a loss', () =>
  SHOPS.simulated(async (one) => {
    const visitor = new Visitor(one);
    await visitor.run(visitor.stopShoppers);
    await visitor.wait(2000);
    for (const node of 'DEF') await visitor.act(erase(node), 200);
    await visitor.wait(2000);
    await visitor.act(erase('J'), 2000);
    await visitor.finish();
    expect(caption(visitor.situation)).toMatch(/for good after D, E and F lost their disks\.$/);
  }));
