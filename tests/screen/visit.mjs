// A visitor of the live ring, on the swarm's virtual clock. The page learns of the nodes by polling
// and replays their events slowly, so a statement may be out of date, but not for long.

import { expect } from 'vitest';
import { newestVersions, Peer } from '../../www/pkg/dynamo_peer.js';
import { Rng } from '../../www/shared/rng';
import { narrationOf, perform } from '../../www/src/features/live/narration';
import { ShopHosts } from '../../www/src/features/live/shop';
import { ShopPanels } from '../../www/src/features/shop/panels';
import { LiveRing } from '../../www/src/live/ring';
import { commandsOf } from '../../www/src/narrator/statements';
import { RealPort } from '../../www/src/ports/real/port';
import { KeyClient } from '../../www/src/ui/key-form/key-client';
import { KeyForm } from '../../www/src/ui/key-form/key-form';
import { headline } from '../../www/src/ui/shop/health-words';
import { RING } from '../stack/machines.mjs';
import { Thread } from '../stack/scheduler.mjs';
import { CHOICES } from '../stack/settings.mjs';
import { replace, World } from '../stack/world.mjs';
import { browserGlobals } from './browser.mjs';
import { falsePanel, flawOf } from './claims.mjs';
import { falsehoodOn, flawOn, promptFalsehoodOn, weighted } from './screen.mjs';

export const CART = 'cart:ann';
const KEYS = [CART, 'other', 'k'.repeat(1000)];
/** The longest time for which the screen may be behind the nodes. */
const LAG_MS = 12_000;
/** These describe the page's own action, which it knows of at once. */
const PROMPT = { joining: 3_000 };
/** The main button ends all faults, and saves a write of Ann's, within this many presses. */
const PRESSES_MAX = 16;

/** Every fourth ring has the defaults. The others have any settings that Start over offers. */
export function settingsOf(seed) {
  const rng = new Rng(`settings ${seed}`);
  const pick = (name) => (seed % 4 === 0 ? CHOICES[name][0] : rng.pick(CHOICES[name]));
  const n = pick('n');
  const [r, w] = ['r', 'w'].map((name) => 1 + ((pick(name) - 1) % n));
  return {
    n,
    r,
    w,
    versioning: pick('versioning'),
    quorum: pick('quorum'),
    read_repair: pick('read_repair'),
  };
}

/** A tombstone beside a value is no sibling. */
const asClientsSee = (versions) =>
  versions.filter(({ version }) => !version.deleted || versions.every((it) => it.version.deleted));

export class Visit {
  log = [];
  erasedAt = 0;
  faultAt = 0;
  hasHadHint = false;
  removed = new Set();
  restarted = new Set();
  /** Each fault that a node has been seen with, as its kind and the node's name. */
  faults = new Set();
  /** The key and value of every put that the page has seen succeed. */
  acknowledged = new Set();
  /** The names on the first side of the partition. */
  side = null;
  isServerUp = true;
  desktop = { hasWindows: () => true, addressOf: (query) => `?${query}`, open: () => null };

  constructor(world) {
    this.world = world;
    this.thread = new Thread(world.scheduler, 'page');
  }

  async open(isShop) {
    const { world, thread } = this;
    const isOwn = world.hosts === 'worker';
    if (!isOwn) world.found();
    const visit = isOwn ? { kind: 'own' } : { kind: 'watch', link: world.link, isClass: false };
    await world.scheduler.settle(
      thread.run(() => {
        this.ring = new LiveRing({ ...visit, isShop }, () => {});
        this.port = new RealPort(this.ring, { desktop: this.desktop });
        const { gossip, commands, confirmations } = this.port;
        Object.assign(this, { gossip, commands, confirmations, shop: this.port });
        this.form = new KeyClient(this.port);
        const keyForm = new KeyForm(this.port);
        this.hosts = new ShopHosts(this.port, keyForm);
        this.page = {
          keyForm,
          hosts: this.hosts,
          changed() {},
          announce() {},
          isOnlyRush: () => false,
          say: this.ring.ui.say,
          recovery: () => this.ring.recovery,
        };
        this.panels = new ShopPanels(this.port, this.page);
        this.ring.ui.on('change', () => this.ring.isShop && this.panels.observe());
        // As the whiteboard does, unless a test opens that.
        this.ring.on('reported', () => {
          const keys = this.port.requests.slice(0, 1).map(({ key }) => key);
          if (this.ring.hasBoard && !this.board) this.port.watch(keys);
        });
        thread.cleanups.add(() => this.ring.stop());
        return this.ring.ready;
      }),
    );
    await world.scheduler.until(() => this.ring.isSettled, 6_000);
  }

  narration() {
    return narrationOf(this.port, true);
  }

  /** Opens every journal as a node would, but not those of the `hidden` nodes that are down. */
  truth(key = this.ring.key, hidden = []) {
    const { machines, config, scheduler } = this.world;
    const nameOf = (id) =>
      machines.find((one) => one.id === id)?.name ?? this.ring.reports.names.get(id);
    const disks = machines.map((machine) => {
      const peer = new Peer(JSON.stringify({ ...RING, name: machine.name }), machine.disk.bytes);
      const [report, status] = [peer.report([key || CART], 0, ''), peer.status()];
      const keys = KEYS.map((one) => peer.report([one], 0, '').named[0]);
      peer.free();
      if (hidden.includes(machine.name) && !machine.isRunning) report.named[0].copies = [];
      return { machine, report, status, keys };
    });
    // Once all other disks are lost, the view of a node that was removed while down is not the ring.
    const isGone = ({ machine }) => !machine.isRunning && this.removed.has(machine.name);
    const others = disks.filter((disk) => !isGone(disk));
    const areErased = others.every(({ status }) => status.members.length === 0);
    const [latest] = (others.length > 0 && areErased ? others : [...disks]).sort(
      (a, b) => b.report.view.revision - a.report.view.revision,
    );
    const { revision } = latest.report.view;
    this.revisionMax = Math.max(this.revisionMax ?? 0, revision);
    // Until a running node has a view, the page cannot know that only an older one has survived.
    const isViewLost =
      revision < this.revisionMax &&
      disks.every(({ machine, status }) => !machine.isRunning || status.members.length === 0);
    const isMember = (name) =>
      latest.status.members.some((one) => one.name === name && one.membership === 'member');
    const ownerOf = (id) => (isMember(nameOf(id)) ? nameOf(id) : 'a former member');
    const copies = disks.flatMap(({ report }) => report.named[0].copies);
    const all = copies.flatMap(({ versions }) => versions);
    const unsuperseded = newestVersions(all.map(({ stamp }) => stamp));
    const siblings = asClientsSee(all.filter(({ stamp }) => unsuperseded.includes(stamp)));
    // Under a record clock, a version gets another stamp whenever its record gains a sibling.
    const newest = siblings.map(({ version }) => version.id);
    this.hasHadHint ||= copies.some(({ hint_for }) => hint_for !== null);
    const nodes = disks.map(({ machine, report, status }) => [
      machine.name,
      {
        state: machine.isRunning ? 'up' : 'down',
        runtime: machine.runtime,
        isErased: machine.disk.bytes.length === 0,
        // Only its memory tells a node that the others know of its departure.
        membership: (machine.status() ?? status).membership,
        suspects: (machine.status()?.members ?? []).flatMap((it) => (it.is_up ? [] : it.name)),
        isRefilling: status.is_refilling,
        isMoving: status.moving_partitions > 0,
        knows: status.members.map(({ name }) => name),
        copies: report.named[0].copies.map(({ hint_for, versions }) => ({
          hintFor: hint_for === null ? undefined : ownerOf(hint_for),
          versions: asClientsSee(versions).map(({ version: { id, value } }) => ({
            id,
            value,
            isNewest: newest.includes(id),
          })),
        })),
      },
    ]);
    const { side } = this;
    const keys = KEYS.flatMap((name, i) => {
      const stampsOf = (copies) =>
        copies.flatMap(({ versions }) => versions.map(({ stamp }) => stamp));
      const running = disks.filter(({ machine }) => machine.isRunning);
      const wanted = newestVersions(running.flatMap((disk) => stampsOf(disk.keys[i].copies)));
      const own = (disk) =>
        stampsOf(disk.keys[i].copies.filter(({ hint_for }) => hint_for === null));
      const have = disks.filter((disk) => wanted.every((stamp) => own(disk).includes(stamp)));
      const found = {
        replicas: latest.keys[i].replicas.map(nameOf),
        have: have.map(({ machine }) => machine.name),
        isDeleted: running
          .flatMap((disk) => disk.keys[i].copies.flatMap(({ versions }) => versions))
          .every(({ stamp, version }) => version.deleted || !wanted.includes(stamp)),
      };
      return wanted.length > 0 ? [[name, found]] : [];
    });
    for (const { key, value, kind, outcome } of this.ring.client.requests) {
      if (kind === 'put' && outcome === 'ok') this.acknowledged.add(`${key} ${value}`);
    }
    for (const { name, isRunning, disk } of machines) {
      if (!isRunning) this.restarted.add(name);
      if (!isRunning) this.faults.add(`${disk.bytes.length > 0 ? 'kill' : 'erase'} ${name}`);
      if (side) this.faults.add(`cut ${name}`);
    }

    return {
      ...this,
      ...config,
      key,
      of: (other) => this.truth(other),
      keys: Object.fromEntries(keys),
      age: scheduler.now,
      nodes: Object.fromEntries(nodes),
      // The picture draws only members. Without any view on a disk, it keeps the last ring.
      replicas: latest.report.named[0].replicas.map(nameOf).filter((name) => isMember(name)),
      members: machines.map(({ name }) => name).filter(isMember),
      isMoving: latest.status.moving_partitions > 0,
      hasRing: latest.status.members.length > 0 && !isViewLost,
      sides: side && { separates: (a, b) => side.includes(a) !== side.includes(b) },
      requests: this.ring.client.requests,
      hasHadHint: this.hasHadHint || this.faultAt > 0,
    };
  }

  describeNodes() {
    return Object.entries(this.truth().nodes).map(
      ([name, { state, membership, knows, copies }]) => {
        const stored = copies.map(({ hintFor, versions }) => [
          hintFor,
          versions.map((v) => v.value),
        ]);
        return `${name}: ${state}, ${membership}, knows ${knows}, stores ${JSON.stringify(stored)}`;
      },
    );
  }

  /** Returns what is false on the health panel, or nothing. */
  falsePanel(truth) {
    const situation = this.ring.health.situation();
    if (!situation) return 'there is no health panel';
    const flaw = this.ring.isShop && flawOf(this.panels.prompt().text, 260);
    if (flaw) throw new Error(flaw);
    const { health, lost } = situation.report;
    const { word } = headline(situation);
    return falsePanel(truth, { word, counts: health.keys, down: health.outstanding.down, lost });
  }

  /** Lets time pass until all that the screen says is true. */
  async check() {
    const { scheduler } = this.world;
    const falseSince = {};
    let problem;
    const isTrue = () => {
      const [narration, truth] = [this.narration(), this.truth()];
      problem = 'there is no statement';
      // The shop has a sentence of its own.
      if (this.ring.isShop) narration.statement = this.port.status?.statement ?? { is: 'settling' };
      if (!narration.statement) return false;
      const flaw =
        flawOn(this.ring.run, narration, truth.versioning) ??
        promptFalsehoodOn(this.ring.run, narration, truth);
      if (flaw) throw new Error(flaw);
      problem = falsehoodOn(this.ring.run, narration, truth);
      const { is } = narration.statement;
      falseSince[is] = problem && (falseSince[is] ?? scheduler.now);
      if (scheduler.now > falseSince[is] + PROMPT[is]) throw new Error(problem);
      problem ??= this.falsePanel(truth);
      return !problem;
    };
    if (!(await scheduler.until(isTrue, LAG_MS, 400))) throw new Error(problem);
  }

  /** Whatever has happened, the main button alone leads to a saved write and a restart. */
  async followMainButton() {
    const { ring, world } = this;
    const before = ring.client.requests[0];
    const isSaved = () => {
      const since = ring.client.requests.slice(
        0,
        before ? ring.client.requests.indexOf(before) : undefined,
      );
      return since.some(
        ({ client, kind, outcome }) => client === 'Ann' && kind === 'put' && outcome === 'ok',
      );
    };
    const waiting = new Set(this.truth().replicas.filter((name) => !world.machine(name).isRunning));
    for (let presses = 0; !isSaved() || waiting.size > 0 || this.side; presses++) {
      if (presses === PRESSES_MAX) throw new Error('the main button leads nowhere');
      await world.scheduler.until(() => this.narration().action, 60_000, 200);
      await this.press();
      await world.scheduler.pass(3_000);
      await this.check();
      const { replicas } = this.truth();
      for (const name of waiting) {
        if (world.machine(name)?.isRunning || !replicas.includes(name)) waiting.delete(name);
      }
    }
  }

  async run(what, work) {
    const { scheduler } = this.world;
    const { error } = await scheduler.settle(this.thread.run(work));
    this.log.push(`${scheduler.now} ms: ${what}${error ? `: ${error.message.slice(0, 200)}` : ''}`);
    if (error instanceof TypeError) throw error;
    return error;
  }

  async press() {
    const { ring, world } = this;
    // The shop has no main button, so the visitor returns to the whiteboard.
    const action = ring.isShop ? { do: 'show-cart' } : this.narration().action;
    if (!action) return;
    const before = world.machines.length;
    const commands = commandsOf(action);
    const error = await this.run(`main button ${JSON.stringify(action)}`, () =>
      perform(this.port, action),
    );
    const [verb = action.do] = Object.keys(commands[0] ?? {});
    if (verb === 'reconnect') this.side = null;
    if (['crash', 'restart', 'reconnect'].includes(verb)) this.faultAt = world.scheduler.now;
    const [request] = ring.client.requests;
    const isDone = {
      put: () => request.value?.endsWith(action.item) && request.outcome !== 'pending',
      get: () => request.kind === 'get' && request.outcome !== 'pending',
      crash: () => !world.machine(action.node).isRunning,
      restart: () =>
        commands.every(
          // A removed node is deleted as soon as it has transferred its data.
          (it) => world.machine(it.restart.node)?.isRunning ?? true,
        ),
      reconnect: () => !ring.run.snap.ring.cuts.length,
      join: () => world.machines.length > before,
      'show-cart': () => ring.key === CART,
    }[verb];
    if (error || !(await world.scheduler.until(isDone, 3_000)))
      throw new Error('the main button failed');
  }

  /** Returns something that a visitor might do next. */
  deed(rng, number) {
    const { ring, commands, form, world } = this;
    const [name, ...others] = rng.shuffled(ring.members.map((one) => one.name));
    const killed = ring.members.filter(({ state }) => state === 'killed').map((one) => one.name);
    const side = [name, ...others.splice(0, rng.below(3))];
    const key = rng.pick([CART, CART, ...KEYS]);
    const act = (what, work) => () => this.run(what, work);
    const fault =
      (what, work, after = () => {}) =>
      async () => {
        if (!(await this.run(what, work))) after();
        this.faultAt = world.scheduler.now;
      };
    const erase = (node) =>
      fault(
        `${node} loses its disk`,
        () => commands.fault(node, 'lose-disk'),
        () => {
          this.erasedAt = world.scheduler.now;
        },
      );
    const eraseAll = (nodes) => async () => {
      for (const node of nodes) await erase(node)();
    };
    const restartAll = async () => {
      for (const node of killed) await fault(`restart ${node}`, () => commands.restart(node))();
    };
    const bob = { kind: 'put', key: CART, value: `thing ${number}`, via: name, client: 'Bob' };
    return weighted(rng, [
      [30, () => this.press()],
      [6, fault(`kill ${name}`, () => commands.fault(name, 'kill'))],
      [3, erase(name)],
      [2, eraseAll(this.truth().replicas)],
      [1, eraseAll([...side, ...others])],
      [8, restartAll],
      [
        3,
        fault(
          `partition ${side}`,
          () => commands.partition(side, others),
          () => {
            this.side = side;
          },
        ),
      ],
      [
        3,
        fault(
          'heal',
          () => commands.heal(),
          () => {
            this.side = null;
          },
        ),
      ],
      [4, act(`put ${key.slice(0, 8)}`, () => form.send('put', key, `thing ${number}`))],
      [3, act(`get ${key.slice(0, 8)}`, () => form.send('get', key, ''))],
      [1, act(`delete ${key.slice(0, 8)}`, () => form.send('delete', key, ''))],
      [3, act(`Bob writes through ${name}`, () => commands.request(bob).done)],
      [2, () => this.slowDown(rng.pick(this.truth().replicas))],
      [1, act('follow all keys', () => ring.follow({ kind: 'shop' }))],
      [1, act('follow gossip', () => this.gossip.record(ring.member(name).id, 0))],
      [2, act('add a worker', () => commands.addNode())],
      [
        2,
        act(`remove ${name}`, () => {
          this.removed.add(name);
          return commands.remove(name);
        }),
      ],
      [world.hosts === 'worker' ? 0 : 1, () => this.interruptServer()],
    ]);
  }

  /** A busy computer keeps a replica from responding to the main button's request in time. */
  async slowDown(name) {
    const { thread, isRunning } = this.world.machine(name) ?? {};
    if (!isRunning || this.narration().action?.do !== 'add') return;
    this.log.push(`${name} is slow`);
    thread.pause();
    this.world.scheduler.clock.setTimeout(() => thread.resume(), 800);
    await this.press();
  }

  async interruptServer() {
    const { machines, scheduler } = this.world;
    if (machines.some(({ runtime }) => runtime === 'worker')) return;
    this.log.push(`${scheduler.now} ms: the server stops for a while`);
    for (const { thread } of machines) thread.end();
    this.isServerUp = false;
    await scheduler.pass(5_000);
    expect(this.narration()).toMatchObject({ statement: { is: 'disconnected' } });
    expect(this.narration().action).toBeUndefined();
    for (const machine of machines) machine.start();
    this.isServerUp = true;
    await scheduler.pass(4_000);
  }
}

/** Opens the page on a new ring, and calls `act` with the visitor. */
export async function withVisit(
  { size = 6, settings: { n, r, w, ...modes }, isShop, hasLetterTokens, ...ring },
  act,
) {
  const world = new World({ ...ring, size, quorum: [n, r, w], modes });
  const restore = replace([...world.globals(), ...browserGlobals(world, isShop, hasLetterTokens)]);
  const one = new Visit(world);
  one.log.push(JSON.stringify(world.config));
  try {
    await one.open(isShop);
    await act(one);
  } catch (error) {
    const reason = error instanceof TypeError ? error.stack : error.message;
    throw new Error(
      [`Seed ${ring.seed}: ${reason}`, ...one.log, ...one.describeNodes()].join('\n'),
    );
  } finally {
    world.end();
    await world.scheduler.clock.tickAsync(0);
    restore();
  }
}
