// Failure detection in the first minute, against a second simulator that runs the same script.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { initSync, Sim } from '../../www/pkg/dynamo_playground.js';
import { Rng } from '../../www/shared/rng';
import { CartOutlook } from '../../www/src/narrator/cart-outlook';
import { labelOf } from '../../www/src/narrator/first-words';
import { commandsOf } from '../../www/src/narrator/statements';
import { CART, FIRST_MINUTE } from '../../www/src/state/content/scenarios';
import { legsOf } from '../../www/src/state/course';
import { marksOf } from '../../www/src/ui/ring/detection-marks';
import { replicaLabels } from '../../www/src/ui/ring/labels';
import { falseMark, falseStatement } from './detection-claims.mjs';
import { quorumBoxOf, textOf } from './screen.mjs';
import { Simulation } from './simulation.mjs';

initSync({
  module: readFileSync(new URL('../../www/pkg/dynamo_playground_bg.wasm', import.meta.url)),
});

const NAMES = [...'ABCDEF'];
const HANDOFF_KIND = 8;
const STORY = ['Add milk', 'Kill C', 'Add eggs', 'Kill B too', 'Add jam', 'Restart both'];
const kill = (node, disk = 'keep') => ({ crash: { node, disk } });

/** Reads the nodes' detectors, and the log of events, which the gossip record does not use. */
function witnessOf(sim, log, now, replicaTimeout_ms) {
  const index = (name) => NAMES.indexOf(name);
  const views = NAMES.map((_, node) => sim.node(node));
  const past = log.filter(({ at_ms }) => at_ms <= now);
  const { nodes, ops } = sim.state();
  const [write] = sim.ops();
  const startedAt = (name) =>
    past.findLast((it) => it.kind === 'start' && it.node === index(name))?.at_ms ?? 0;
  // A node without its disk starts once more when it learns of the loss.
  const returnedAt = (name) =>
    sim.actions().findLast(({ fault, nodes }) => fault && nodes.includes(name))?.to_ms ?? Infinity;
  const hasGossiped = (from, to, at_ms, within_ms) =>
    past.some(
      (it) =>
        it.kind === 'gossip' &&
        it.node === from &&
        it.peer === to &&
        it.at_ms <= at_ms &&
        at_ms - it.at_ms < within_ms,
    );
  const told = (node, about) => {
    const since_ms = Math.max(startedAt(node), startedAt(about));
    const {
      by,
      from = index(about),
      at_ms,
    } = sim
      .learnings(index(about))
      .findLast(
        (it) => it.node === index(node) && it.kind === 'recovery' && it.at_ms >= since_ms,
      ) ?? {};
    const isRound =
      hasGossiped(from, index(node), at_ms, 200) || hasGossiped(index(node), from, at_ms, 200);
    const word = by === 'gossip' && !isRound ? 'greeting' : by;
    return by && { word: word === 'traffic' ? 'message' : word, from: NAMES[from] };
  };
  const sent = write && sim.traceKey(CART, Math.max(0, write.started_ms - 1));
  while (sent && !sent.advance(now + 1, 1e6));
  const { calls = [] } = sent?.result().requests.at(-1) ?? {};
  sent?.free();
  return {
    running: NAMES.filter((name) => nodes[name].state === 'up'),
    down: NAMES.filter((name) => nodes[name].state !== 'up'),
    limit_ms: 10_000,
    coordinator: ops[write?.id]?.coordinator,
    hasClientWaited: write?.latency_ms > replicaTimeout_ms,
    suspicion(node, about) {
      // A node that already suspects another keeps the cause with which that began.
      const cause = sim
        .learnings(index(about))
        .findLast((it) => it.node === index(node) && it.kind === 'failure');
      const isSuspected = views[index(node)].suspects.some((it) => it.node === about);
      return isSuspected ? (cause.by === 'timeout' ? 'timeout' : 'old') : undefined;
    },
    age: (node, about) => sim.ages()[index(node)][index(about)],
    told,
    wasSent: (name) => calls.some(({ node }) => node === index(name)),
    hasGossiped: (from, to) => hasGossiped(index(from), index(to), now, 1_000),
    hasHint: (holder, owner) => nodes[holder].hints.some((hint) => hint.for === owner),
    hasDelivered: (holder, owner) =>
      past.some(
        (it) =>
          it.kind === 'hint-delivered' &&
          it.node === index(holder) &&
          it.peer === index(owner) &&
          it.at_ms >= returnedAt(owner),
      ),
  };
}

/** A visitor of the first minute. Every frame that it sees is put to the oracle. */
class Visitor {
  simulation = new Simulation();
  issuer = 'visitor';
  ahead = new CartOutlook({ run: this.run, session: this.simulation }, () => this.issuer);
  /** The frames since the latest move. */
  frames = [];
  /** How long the animations have taken on the screen. */
  played_ms = 0;
  /** What the main button offered while the latest look ahead was under way. */
  offerAtOnce;

  static async open(config = {}, seed = FIRST_MINUTE.seed) {
    const one = new Visitor();
    one.run.source = { ...FIRST_MINUTE, seed, config: { ...FIRST_MINUTE.config, ...config } };
    one.run.subject = { kind: 'first-minute' };
    await one.simulation.move('load', { scenario: JSON.stringify(one.run.source) });
    return one;
  }

  get run() {
    return this.simulation.run;
  }

  get narration() {
    return this.ahead.narration(this.run.snap);
  }

  get caption() {
    return textOf(this.narration.statement);
  }

  get marks() {
    return marksOf(this.run, this.ahead.detection);
  }

  get suspicions() {
    const badges = this.marks.badges.filter(({ is }) => is === 'suspicion');
    return badges.map(({ node, suspects }) => `${node}:${suspects.join('')}`).join(' ');
  }

  async judge() {
    const { run, caption, marks } = this;
    await this.ahead.update();
    const { now } = run.snap;
    const sim = new Sim(run.kept);
    sim.monitorHealth();
    sim.seek(now);
    const witness = witnessOf(sim, sim.events(0, 1e6), now, run.settings.replica_timeout_ms);
    witness.quorum = quorumBoxOf(run);
    const followed = this.ahead.detection.followed.map(({ name }) => name);
    const context = `at ${now} ms of ${JSON.stringify(JSON.parse(run.kept).script)}: ${caption}`;
    expect(falseStatement(witness, this.narration.statement), context).toBeUndefined();
    expect(falseMark(witness, marks, followed), context).toBeUndefined();
    sim.free();
    const flying = Array.from({ length: run.frame.messages }, (_, i) => i);
    const hints = flying
      .filter((i) => run.frame.kind(i) === HANDOFF_KIND)
      .map((i) => ({
        holder: run.nodeName(run.frame.from(i)),
        owner: run.nodeName(run.frame.to(i)),
      }));
    this.frames.push({ now, caption, marks, hints });
  }

  /** Makes a move, and plays it to its rest, or only for so long. */
  async act(commands, for_ms = Infinity) {
    const [json, ...further] = [commands].flat().map((command) => JSON.stringify(command));
    await this.simulation.move('command', { json, further });
    this.offerAtOnce = this.narration.action;
    await this.ahead.update();
    this.frames = [];
    await this.judge();
    await this.play(this.run.frame.now + for_ms);
  }

  async play(until_ms = Infinity) {
    const { run, ahead, simulation } = this;
    while (!ahead.isAtRest && run.frame.now < until_ms - 1e-3) {
      const { to_ms, messages } = await ahead.nextBeat();
      let from_ms = run.frame.now;
      for (const { to, takes } of legsOf(from_ms, Math.min(to_ms, until_ms), messages)) {
        this.played_ms += takes;
        for (const ms of takes > 300 ? [(from_ms + to) / 2, to] : [to]) {
          await simulation.move('seek', { ms });
          await this.judge();
        }
        from_ms = to;
      }
    }
  }

  async press(...labels) {
    for (const label of labels) {
      expect(labelOf(this.narration.action)).toMatch(label);
      await this.act(commandsOf(this.narration.action));
    }
  }

  /** Follows the main button to the end, and returns the captions at rest. */
  async finish() {
    const captions = [];
    while (this.narration.action.do !== 'start-lessons') {
      expect(captions.length).toBeLessThan(12);
      await this.press(/./);
      captions.push(this.caption);
    }
    return captions;
  }

  async timeouts() {
    const log = await this.simulation.ask('log', {});
    return log.filter(({ kind, at_ms }) => kind === 'stand-in' && at_ms > this.frames[0].now);
  }
}

test('six presses tell of gossip, a suspicion, a timeout, and what lets each hint go home', async () => {
  const one = await Visitor.open();
  await one.press('Add milk');
  const before_ms = one.played_ms;
  await one.press('Kill C');
  expect(one.played_ms - before_ms).toBeLessThanOrEqual(7_000);
  expect(one.offerAtOnce).toEqual({ do: 'continue' });
  const passage = one.frames.slice(1, -1);
  expect(passage.length).toBeGreaterThan(8);
  for (const { caption, marks } of passage) {
    expect(caption).toMatch(/^C is down, but nobody is told\. The nodes gossip/);
    expect(marks.badges.map(({ node }) => node)).toEqual([...'ABDEF']);
    expect(marks.exchanges.length).toBeGreaterThan(0);
  }
  expect(one.caption).toMatch(/^Gossip brought no news of C for 10 s.* Can Ann still add/);
  expect(one.marks).toMatchObject({ exchanges: [], count: { suspecters: 5 } });

  await one.press('Add eggs');
  expect(await one.timeouts()).toEqual([]);
  expect(one.frames[0].caption).toMatch(/^A suspects C, so it skips C, and writes to a fallback/);
  expect(one.frames.every(({ marks }) => marks.badges.length === 5)).toBe(true);
  expect(one.caption).toMatch(/^A skipped C because it suspects C\. D stores a hinted/);

  const killedAt = one.run.frame.now;
  await one.press('Kill B too');
  expect(one.run.frame.now).toBeCloseTo(killedAt);
  expect(one.offerAtOnce.do).toBe('add');
  expect(one.suspicions).toBe('A:C D:C E:C F:C');
  await one.press('Add jam');
  expect(await one.timeouts()).toHaveLength(1);
  expect(one.caption).toMatch(
    /^A did not suspect B yet, so only B’s copy waited for a timeout\..* fallback node D\.$/,
  );
  expect(one.marks.arrows).toEqual([{ from: 'A', to: 'B', word: 'timeout' }]);

  await one.press('Restart both');
  const marked = one.frames.map(({ marks }) => marks.badges.length);
  expect([...new Set(marked)]).toEqual([4, 3, 2, 1, 0]);
  const hearers = one.frames.flatMap(({ marks }) => marks.arrows.map(({ to }) => to));
  expect([...new Set(hearers)].sort()).toEqual([...'ADEF']);
  const leaving = one.frames.flatMap(({ hints, marks }) =>
    hints.map(({ holder, owner }) => {
      const badge = marks.badges.find(({ node }) => node === holder);
      return `${holder} to ${owner}${badge?.suspects.includes(owner) ? ' under its mark' : ''}`;
    }),
  );
  expect([...new Set(leaving)].sort()).toEqual(['D to C', 'E to B']);
  for (const { caption, hints } of one.frames) {
    for (const { holder } of hints)
      expect(caption).toMatch(
        new RegExp(`${holder} (can deliver its hint, because|does not suspect)`),
      );
  }
  expect(one.caption).toBe(
    'That was hinted handoff: the hints went home, and every replica has caught up.',
  );
  expect(one.run.settings.handoff_interval_ms).toBe(1_000);
  expect(one.marks.deliveries).toHaveLength(1);
  expect(labelOf(one.narration.action)).toBe('Take the course');
  expect(one.played_ms).toBeLessThan(40_000);
});

test.each(
  NAMES.flatMap((node) => [
    [node, 'keep'],
    [node, 'lose'],
  ]),
)('the others come to suspect %s, whose disk they %s', async (node, disk) => {
  const one = await Visitor.open();
  await one.press('Add milk');
  await one.act(kill(node, disk));
  const lead = disk === 'keep' ? 'is down' : 'has lost its disk';
  expect(one.frames[1].caption).toContain(`${node} ${lead}, but nobody is told`);
  const running = NAMES.filter((name) => name !== node);
  expect(one.suspicions).toBe(running.map((name) => `${name}:${node}`).join(' '));
  expect(one.caption).toContain(`no news of ${node} for 10 s`);
  if (node <= 'C' && disk === 'lose') expect(one.caption).toContain(`${node} ${lead}. Gossip`);
  if (node > 'C') expect(one.caption).toMatch(/suspect it\. It has no part in the cart/);
  const captions = await one.finish();
  expect(captions.join(' ')).toContain(`skipped ${node > 'C' ? 'C' : node} because it suspects`);
});

test.each([0.5, 4, 10.2, 10.5, 10.75])(
  'a restart %d s into the passage ends it',
  async (seconds) => {
    const one = await Visitor.open();
    await one.press('Add milk');
    await one.act(kill('C'), seconds * 1000);
    expect(one.narration.statement.is).toBe('gossiping');
    const hadSuspicions = one.suspicions !== '';
    await one.act({ restart: { node: 'C' } });
    expect(one.frames.some(({ caption }) => /^C is back, but/.test(caption))).toBe(hadSuspicions);
    expect([one.suspicions, one.narration.statement.is]).toEqual(['', 'stored']);
  },
);

test.each([
  [0.5, 'A did not suspect C yet, so only C’s copy waited for a timeout'],
  [10.5, 'A did not suspect C yet, so only C’s copy waited for a timeout'],
  [10.75, 'A skipped C'],
])('a write %d s into the passage ends it', async (seconds, words) => {
  const one = await Visitor.open();
  await one.press('Add milk');
  await one.act(kill('C'), seconds * 1000);
  await one.act({
    put: { as: 'ann-2', key: CART, value: 'milk, eggs', via: 'A', context: 'ann-1' },
  });
  expect(one.caption).toContain(words);
  await one.finish();
});

test.each([
  ['C', 'A did not suspect C yet, so only C’s copy waited for a timeout.'],
  ['BC', 'A did not suspect B and C yet, and waited for a timeout.'],
])(
  'the coordinator is said to wait only if the client waited too (%s down)',
  async (down, words) => {
    const one = await Visitor.open();
    one.issuer = 'script';
    await one.press('Add milk');
    for (const node of down) await one.act(kill(node));
    await one.act({
      put: { as: 'ann-2', key: CART, value: 'milk, eggs', via: 'A', context: 'ann-1' },
    });
    const hasWaited = one.run.snap.ops[0].latency_ms > one.run.settings.replica_timeout_ms;
    expect(hasWaited).toBe(down === 'BC');
    expect(one.caption).toContain(words);
  },
);

test('a script’s kill starts no passage, and D’s card then names both of its hints', async () => {
  const one = await Visitor.open();
  one.issuer = 'script';
  await one.press('Add milk');
  const killedAt = one.run.frame.now;
  await one.press('Kill C');
  expect(one.run.frame.now).toBeCloseTo(killedAt);
  expect(one.caption).toBe('C is down. Can Ann still add to her cart?');
  expect(one.marks.badges).toEqual([]);
  await one.press(...STORY.slice(2, 5));
  const cards = replicaLabels(one.run, one.run.snap.key, { isNumbered: true });
  const lines = cards.find(({ of }) => of === 'D').lines.map(({ text }) => text);
  expect(lines).toEqual(['hint for B', 'milk, eggs, jam', 'older hint for C']);
  await one.press('Restart both');
  expect(one.frames[0].caption).toContain(
    'D does not suspect B, so it sends its hint on a timer that fires every second.',
  );
});

test('a stored run goes on with a passage that had begun, and with no other', async () => {
  const one = await Visitor.open();
  await one.press('Add milk');
  await one.act(kill('C'), 0);
  one.issuer = undefined;
  expect(labelOf(one.narration.action)).toBe('Add eggs');
  await one.simulation.pass(3_000);
  expect(labelOf(one.narration.action)).toBe('Continue');
});

test('a kill during a request stays a what-if', async () => {
  const one = await Visitor.open();
  await one.act(commandsOf(one.narration.action), 20);
  await one.act(kill('B'));
  expect(one.narration.statement.is).toBe('account');
  expect(one.frames.flatMap(({ marks }) => marks.badges)).toEqual([]);
  expect(one.run.frame.now).toBeLessThan(1_000);
});

test('a ring without heartbeats has no passage', async () => {
  const one = await Visitor.open({ failure_detection: 'local' });
  await one.press('Add milk', 'Kill C');
  expect(one.caption).toBe('C is down. Can Ann still add to her cart?');
  await one.finish();
});

const SEEDS = Array.from({ length: process.env.ALL_SEEDS ? 120 : 8 }, (_, seed) => seed);

test.each(SEEDS)(
  'kills, restarts and writes at random moments are told truly: seed %d',
  async (seed) => {
    const rng = new Rng(`detection ${seed}`);
    const one = await Visitor.open({}, `seed-${seed}`);
    await one.press('Add milk');
    // Heartbeats have spread by then, so that the nodes' news differs in age.
    await one.simulation.pass(rng.below(8_000));
    for (let move = 0; move < 7; move++) {
      const node = rng.pick(NAMES);
      const isUp = one.run.snap.state.nodes[node].state === 'up';
      const fault = isUp ? kill(node, rng.pick(['keep', 'keep', 'lose'])) : { restart: { node } };
      const offered = commandsOf(one.narration.action);
      const commands = offered.length > 0 && rng.below(3) > 0 ? offered : fault;
      await one.act(commands, rng.pick([Infinity, Infinity, rng.below(12_000)]));
    }
  },
);
