// Failure detection in Ann's cart on real nodes, against the nodes' detectors and their packets.

import { beforeAll, expect, test } from 'vitest';
import { detectionOf, perform } from '../../www/src/features/live/narration';
import { labelOf } from '../../www/src/narrator/first-words';
import { marksOf } from '../../www/src/ui/ring/detection-marks';
import { messagesIn } from '../stack/network.mjs';
import { loadModule } from '../stack/world.mjs';
import { falseMark, falseStatement } from './detection-claims.mjs';
import { caption, finish, holdersOf, pauseAfter } from './held.mjs';
import { quorumBoxOf } from './screen.mjs';
import { settingsOf, withVisit } from './visit.mjs';
import { framesIn, suspicionsOf } from './wire.mjs';

beforeAll(loadModule);

/** The page polls the nodes, so a mark or a sentence may be out of date for this long. */
const LAG_MS = 2_000;
const STEP_MS = 100;

class Watcher {
  /** The frames that have been sent, and those that have arrived. */
  sent = [];
  arrived = [];
  /** For each pair of nodes: why the first began to suspect the second, and when it last did so. */
  suspected = new Map();
  /** Every hint that a journal has had, such as `D for C`. */
  hints = new Set();
  /** What the page has shown since the latest press. */
  frames = [];
  #falseSince;
  #notedPhase;
  #notedAt = 0;
  /** Each node's suspicions at the latest look. */
  #suspicions = {};

  constructor(one) {
    this.one = one;
    const { network, machines, scheduler } = one.world;
    const nameOf = (id) => machines.find((machine) => machine.id === id)?.name;
    const named = (packet) =>
      [...framesIn(packet)].map(({ from, to, kind }) => ({
        from: nameOf(from),
        to: nameOf(to),
        kind,
        at: scheduler.now,
      }));
    network.onSend = (packet) => this.sent.push(...named(packet));
    network.onDelivery = (receiver, data) =>
      this.arrived.push(
        ...messagesIn(data)
          .flatMap(named)
          .filter(({ to }) => to === receiver.name),
      );
  }

  /** All that has been said since the latest press. */
  get captions() {
    return [...new Set(this.frames.map(({ text }) => text))].join('\n');
  }

  get marks() {
    return marksOf(this.one.ring.run, detectionOf(this.one.ring));
  }

  get suspicions() {
    const badges = this.marks.badges.filter(({ is }) => is === 'suspicion');
    return badges.map(({ node, suspects }) => `${node}:${suspects.join('')}`).join(' ');
  }

  get label() {
    const { action } = this.one.narration();
    return action && labelOf(action);
  }

  #suspects(node, about) {
    return this.#suspicions[node].some((it) => it.node === about);
  }

  /** A node's detector changes its reason if a timeout follows, so this keeps the first one. */
  #noteSuspicions() {
    const { machines, scheduler } = this.one.world;
    for (const machine of machines) {
      this.#suspicions[machine.name] = suspicionsOf(machine);
      for (const { node, why: reason } of this.#suspicions[machine.name]) {
        const pair = `${machine.name} ${node}`;
        const { why = reason === 'silent' ? 'timeout' : 'old' } = this.suspected.get(pair) ?? {};
        this.suspected.set(pair, { why, at: scheduler.now });
      }
    }
  }

  /** Opening the journals is slow, so it waits until a write has reached another node. */
  #noteHints() {
    const { one, arrived } = this;
    const latest = arrived.findLast(({ kind }) => kind === 'store');
    // A held node handles a write when its arrow lands, and the next phase then begins.
    const phase = one.ring.holding?.phase;
    const isNewPhase = phase && phase !== this.#notedPhase;
    this.#notedPhase = phase;
    if (!isNewPhase && !(this.#notedAt < latest?.at + 2 * STEP_MS)) return;
    this.#notedAt = one.world.scheduler.now;
    for (const copy of holdersOf(one, one.ring.client.requests[0].value)) this.hints.add(copy);
  }

  #witness() {
    const { one, sent, arrived } = this;
    const { machines, scheduler } = one.world;
    const [write] = one.ring.client.requests;
    const has = (frames, kind, from, to, since) =>
      frames.some((it) => it.kind === kind && it.from === from && it.to === to && it.at >= since);
    const told = (node, about) => {
      const since = this.suspected.get(`${node} ${about}`)?.at;
      const first = arrived.find((it) => it.to === node && it.from === about && it.at >= since);
      // A node that starts greets each member over its new link, before its first round.
      return first && !this.#suspects(node, about)
        ? { word: first.kind === 'digest' ? 'greeting' : first.kind, from: about }
        : undefined;
    };
    // The picture replays a handoff after the hint has gone.
    const hadHint = (holder, owner) => this.hints.has(`${holder} for ${owner}`);
    return {
      running: machines.flatMap(({ name, isRunning }) => (isRunning ? name : [])),
      down: machines.flatMap(({ name, isRunning }) => (isRunning ? [] : name)),
      limit_ms: 10_000,
      coordinator: write?.via,
      // In these visits, a second replica or the fallback node of a suspected one responds at once.
      hasClientWaited: false,
      suspicion: (node, about) =>
        this.#suspects(node, about) && this.suspected.get(`${node} ${about}`).why,
      age: () => undefined,
      told,
      wasSent: (name) => has(sent, 'store', write.via, name, this.writtenAt),
      hasGossiped: (from, to) => has(sent, 'digest', from, to, scheduler.now - LAG_MS),
      hasHint: hadHint,
      hasDelivered: (holder, owner) => has(arrived, 'handoff', holder, owner, 0),
      quorum: quorumBoxOf(one.ring.run),
    };
  }

  look = () => {
    const { one, marks } = this;
    const { scheduler } = one.world;
    this.#noteSuspicions();
    this.#noteHints();
    const witness = this.#witness();
    const followed = [...'BC'].filter((name) => one.ring.detection.follows(name));
    const text = caption(one);
    const problem =
      falseStatement(witness, one.narration().statement) ?? falseMark(witness, marks, followed);
    this.#falseSince = problem && (this.#falseSince ?? scheduler.now);
    // A held write's packets wait at their sender, where the network has not seen them.
    if (one.ring.holding) this.#falseSince = undefined;
    if (scheduler.now > this.#falseSince + LAG_MS) throw new Error(`${problem} in “${text}”`);
    for (const { from, to, kind } of one.ring.replay.flights(performance.now())) {
      const [holder, owner] = [from, to].map((id) => one.ring.reports.names.get(id));
      const badge = marks.badges.find(({ node }) => node === holder);
      if (kind === 8) expect(badge?.suspects ?? [], `${holder}’s mark`).not.toContain(owner);
    }
    this.frames.push({ text, marks, problem, label: this.label });
    return !problem;
  };

  async until(isThere, limit_ms = 60_000) {
    const { scheduler } = this.one.world;
    const isReached = await scheduler.until(() => this.look() && isThere(), limit_ms, STEP_MS);
    expect(isReached, `${caption(this.one)} ${this.frames.at(-1).problem}`).toBe(true);
  }

  /** Presses the main button, and waits until it offers the next action. */
  async press(label, next) {
    const { ring, thread, world } = this.one;
    expect(this.label).toBe(label);
    this.frames = [];
    if (label.startsWith('Add')) this.writtenAt = world.scheduler.now;
    const { action } = this.one.narration();
    void thread.run(() => perform(this.one.port, action));
    await this.until(() => this.label === next && !ring.holding);
  }
}

const withWatcher = (hosts, act) =>
  withVisit({ seed: 0, hosts, settings: settingsOf(0) }, async (one) => {
    const watcher = new Watcher(one);
    await watcher.press('Add milk', 'Kill C');
    await watcher.press('Kill C', 'Add eggs');
    await act(watcher, one);
  });

const HOSTS = ['worker', 'durable-object'];

test.each(HOSTS)('a visitor of %ss waits for the suspicions', (hosts) =>
  withWatcher(hosts, async (watcher, one) => {
    await watcher.until(() => one.narration().statement.is === 'suspected');
    expect(caption(one)).toContain('no news of C for 10 s');
    const ageing = watcher.frames.filter(({ marks }) => marks.badges.length === 5);
    expect(ageing.every(({ label }) => label === 'Add eggs')).toBe(true);
    expect(ageing.filter(({ marks }) => marks.exchanges.length > 1).length).toBeGreaterThan(50);
    for (const node of 'ABDEF') {
      if (watcher.suspected.get(`${node} C`).why === 'timeout') continue;
      const ages = ageing.flatMap(
        ({ marks }) => marks.badges.find((it) => it.node === node).share ?? [],
      );
      expect(ages.at(-1), node).toBeGreaterThan(0.95);
      expect(ages[0], node).toBeLessThan(0.3);
      // A node looks at the age once a round, and the page polls it after that.
      expect(ages.filter((share) => share === 1).length * STEP_MS, node).toBeLessThan(
        1_000 + LAG_MS,
      );
    }

    await watcher.press('Add eggs', 'Kill B too');
    expect(caption(one)).toMatch(/^A skipped C because it suspects C\. D stores/);
    expect(watcher.suspicions).toBe('A:C B:C D:C E:C F:C');
    await watcher.press('Kill B too', 'Add jam');
    await watcher.press('Add jam', 'Restart both');
    await watcher.until(() =>
      caption(one).startsWith('A did not suspect B yet, so only B’s copy waited for a timeout'),
    );
    expect(watcher.marks.arrows).toEqual([{ from: 'A', to: 'B', word: 'timeout' }]);
    await watcher.press('Restart both', 'Add a node');
    await watcher.until(() => /went home, and every replica has caught up/.test(caption(one)));
    expect(watcher.captions).toContain('D can deliver its hint, because a greeting from C told D');
    expect(watcher.suspicions).toBe('');
    await watcher.until(() => one.ring.reports.isQuiet);
  }),
);

test.each(HOSTS)(
  'a visitor of %ss writes at once, and then waits until B is suspected too',
  (hosts) =>
    withWatcher(hosts, async (watcher, one) => {
      await watcher.until(() => /but nobody is told/.test(caption(one)));
      await watcher.press('Add eggs', 'Kill B too');
      await watcher.until(() =>
        caption(one).startsWith(
          'A did not suspect C yet, so only C’s copy waited for a timeout. D',
        ),
      );
      await watcher.press('Kill B too', 'Add jam');
      await watcher.until(() => watcher.suspicions === 'A:BC D:BC E:BC F:BC');
      await watcher.press('Add jam', 'Restart both');
      await watcher.until(() => caption(one).startsWith('A skipped B and C because it suspects'));
      expect(watcher.marks.arrows).toEqual([]);
    }),
);

test('a caption tells of a hint for each replica, and says which of its hints a node sends', () =>
  withWatcher('worker', async (watcher, one) => {
    await watcher.press('Add eggs', 'Kill B too');
    await watcher.press('Kill B too', 'Add jam');
    await watcher.until(() => watcher.suspicions === 'A:BC D:BC E:BC F:BC');
    await watcher.press('Add jam', 'Restart both');
    await watcher.press('Restart both', 'Add a node');
    await watcher.until(() => one.ring.reports.isQuiet);
    expect([...watcher.hints]).toEqual(expect.arrayContaining(['D for B', 'D for C']));
    for (const owner of 'BC') {
      expect(watcher.captions).toMatch(
        new RegExp(
          `D can deliver its hint( for ${owner})?, because a greeting from ${owner} told D`,
        ),
      );
    }
  }));

test('ages stand still during a hold, and do not count it afterwards', () =>
  withWatcher('worker', async (watcher, one) => {
    const shares = () => watcher.marks.badges.map(({ share }) => share);
    await one.world.scheduler.pass(4_000);
    await pauseAfter(one, 1);
    const before = shares();
    expect(before).toHaveLength(5);
    await one.world.scheduler.pass(20_000);
    for (const [i, share] of shares().entries()) expect(share).toBeCloseTo(before[i], 3);
    await finish(one);
    // The hold has let the clocks run for at most 1.2 of the 10 seconds.
    for (const [i, share] of shares().entries()) expect(share - before[i]).toBeLessThan(0.15);
    await watcher.until(() => watcher.suspicions.split(' ').length === 5);
  }));

test('the skip to a client’s timeout does not age the nodes’ news', () =>
  withVisit({ seed: 0, hosts: 'worker', settings: settingsOf(0) }, async (one) => {
    const watcher = new Watcher(one);
    await one.world.scheduler.pass(5_000);
    const op = await pauseAfter(one, 1);
    await one.run('kill', () => one.commands.fault('A', 'kill'));
    await finish(one);
    expect(op.outcome).toBe('timeout');
    await one.world.scheduler.pass(1_000);
    const ages = watcher.marks.badges.map(({ seconds }) => seconds);
    expect(ages).toHaveLength(5);
    expect(Math.max(...ages)).toBeLessThan(8);
  }));
