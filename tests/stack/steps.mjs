// The steps of a run. Each has a weight, the generators of its fields, and its effect. A field that
// names a node is an index, taken modulo the number of machines, so that any steps can be dropped.
// A step with `needsRecovery` is skipped in a ring that has turned `safe_recovery` off.

import * as fc from 'fast-check';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { Observer } from '../../www/shared/observer/observer';
import { Channels } from '../../www/src/engine/peer/channels';
import { dial } from '../../www/src/engine/peer/socket';
import { addItem, bytesOf, DEFAULTS, direct, throughPage } from './clients.mjs';
import { DAMAGE_STEPS } from './damage.mjs';
import { LIMIT_STEPS } from './limits.mjs';
import { LOST_FOLDER_STEPS } from './lost-folders.mjs';
import { RING } from './machines.mjs';
import { FAULT_MS, OBSERVERS_MAX, REQUESTS_MAX } from './oracle.mjs';
import { PROCEDURES } from './procedures.mjs';
import { Thread } from './scheduler.mjs';
import { TRAFFIC_STEPS } from './traffic.mjs';

/** The page has told a node of a partition within this time, if nothing disturbs them. */
const REPEATED_MS = 5_000;

const node = fc.nat(11);
const isBlind = fc.constantFrom(false, false, true);
const duration = fc.constantFrom(50, 400, 1_500, 4_000, 12_000);

const pick = (world, index) => world.machines[index % world.machines.length];
const later = ({ scheduler }, ms, work) => scheduler.clock.setTimeout(work, ms);

/** Runs one of the page's commands to its end. Returns whether it succeeded. */
export async function command(world, work) {
  const page = await world.openPage();
  const result = await world.scheduler.settle(page.run(work));
  if (result.error) world.log(`the page says: ${result.error.message}`);
  if (result.error instanceof TypeError) throw result.error;
  return 'value' in result;
}

async function kill({ world, oracle }, machine, kind) {
  const { now } = world.scheduler;
  oracle.killed.delete(machine);
  if (!(await command(world, (commands) => commands.fault(machine.name, kind)))) return;
  // The tab terminates a worker a moment after that has acknowledged its kill.
  await world.scheduler.pass(10);
  if (!machine.isRunning) {
    oracle.killed.set(machine, machine.runtime === 'worker' ? Infinity : now + FAULT_MS);
  }
}

function restart({ world, oracle }, machine) {
  oracle.killed.delete(machine);
  return command(world, (commands) => commands.restart(machine.name));
}

/** Returns an observer without a page, linked to one node, or to all workers. */
function observe(world, machine, onLink = () => {}) {
  const thread = new Thread(world.scheduler, 'observer');
  const started = thread.run(() => {
    const observer = new Observer({
      Peer,
      secret: RING.secret,
      connect: dial,
      onLink,
      onRefusal() {},
    });
    if (machine.runtime === 'worker') new Channels(RING, 'observer', observer.links);
    else observer.links.want([{ name: machine.name, address: machine.address }]);
    thread.cleanups.add(() => observer.close());
    return observer;
  });
  return { thread, started };
}

export const STEPS = {
  ...PROCEDURES,
  ...LIMIT_STEPS,
  ...DAMAGE_STEPS,
  ...TRAFFIC_STEPS,
  ...LOST_FOLDER_STEPS,

  wait: {
    weight: 5,
    fields: { ms: duration },
    async run({ world, oracle }, { ms }) {
      const isCalm = ({ thread, isRunning }) =>
        isRunning && !thread.isPaused && !world.network.loss;
      const isWatched = ({ name }) => world.page?.member(name)?.observed?.report?.acceptsFaults;
      const reached = world.machines.filter((one) => isCalm(one) && isWatched(one));
      const { page, enforcers } = oracle.partition ?? {};
      // A page can repeat only a partition that it made, or that a node still reports.
      const isKnown = page === world.page || reached.some(({ id }) => enforcers?.has(id));
      await world.scheduler.pass(ms);
      if (ms < REPEATED_MS || !isKnown) return;
      for (const { id } of reached.filter(isCalm)) oracle.partition?.enforcers.add(id);
    },
  },

  /** The writes run on while later steps happen. */
  write: {
    weight: 10,
    fields: { node, key: fc.nat(7), count: fc.integer({ min: 1, max: 6 }), isBlind },
    run({ world, oracle }, { node: first, key, count, isBlind }) {
      for (let i = 0; i < count; i++) {
        const machine = pick(world, first + i);
        const isOnPage = i % 2 === 0 && world.page?.member(machine.name);
        const send = isOnPage ? throughPage(world.page, machine.name) : direct(machine);
        void addItem(oracle, send, `key-${(key + (i >> 1)) % 8}`, isBlind);
      }
    },
  },

  kill: {
    weight: 3,
    fields: { node },
    run: (run, step) => kill(run, pick(run.world, step.node), 'kill'),
  },

  loseDisk: {
    weight: 2,
    fields: { node },
    needsRecovery: true,
    run: (run, step) => kill(run, pick(run.world, step.node), 'lose-disk'),
  },

  loseAllDisks: {
    weight: 1,
    fields: {},
    needsRecovery: true,
    async run(run) {
      for (const machine of run.world.machines) await kill(run, machine, 'lose-disk');
    },
  },

  restart: {
    weight: 4,
    fields: { node },
    run(run, step) {
      const down = run.world.machines.filter(({ isRunning }) => !isRunning);
      return down.length > 0 && restart(run, down[step.node % down.length]);
    },
  },

  /** A kill and a restart, which must not end the node's partition. */
  bounce: {
    weight: 2,
    fields: { node },
    async run(run, step) {
      await kill(run, pick(run.world, step.node), 'kill');
      await restart(run, pick(run.world, step.node));
    },
  },

  /** A process or Durable Object ends without warning, or the tab is reloaded. */
  crash: {
    weight: 2,
    fields: { node, ms: duration },
    run({ world, oracle }, step) {
      const machine = pick(world, step.node);
      if (machine.runtime === 'worker') {
        oracle.stopTab();
        return world.reloadTab();
      }
      if (machine.thread.isEnded) return;
      oracle.stop(machine);
      later(world, step.ms, () => machine.start());
    },
  },

  partition: {
    weight: 4,
    fields: { node, size: fc.integer({ min: 1, max: 4 }) },
    async run({ world, oracle }, { node: first, size }) {
      const { members } = await world.openPage();
      if (members.length < 2) return;
      const turned = members.map((_, i) => members[(first + i) % members.length]);
      const count = Math.min(size, members.length - 1);
      const [side, others] = [turned.slice(0, count), turned.slice(count)];
      const names = (some) => some.map(({ name }) => name);
      const { now } = world.scheduler;
      let reporting;
      oracle.partition = null;
      const isApplied = await command(world, (commands) => {
        const current = world.page.members;
        const isTotal = names(current).join() === names(members).join();
        reporting = isTotal ? current.filter(({ state }) => state !== 'unknown') : null;
        return commands.partition(names(side), names(others));
      });
      if (!isApplied || !reporting?.length) return;
      const isLocal = reporting.every(({ name }) => world.machine(name)?.runtime === 'worker');
      oracle.partition = {
        side: side.map(({ id }) => id),
        until: isLocal ? Infinity : now + FAULT_MS - 1_000,
        enforcers: new Set(reporting.map(({ id }) => id)),
        page: world.page,
      };
    },
  },

  heal: {
    weight: 2,
    fields: {},
    run({ world, oracle }) {
      oracle.partition = null;
      return command(world, (commands) => commands.heal());
    },
  },

  /** The person extends every fault, and then talks for longer than a fault lasts by itself. */
  talk: {
    weight: 0.3,
    fields: {},
    async run({ world, oracle }) {
      const isFresh = (until) => until < Infinity && until > world.scheduler.now + 30_000;
      for (const [machine, until] of oracle.killed) {
        const extend = (commands) => commands.extendKill(machine.name);
        const isShown = isFresh(until) && (await world.openPage()).member(machine.name)?.state;
        if (isShown === 'killed' && (await command(world, extend))) {
          oracle.killed.set(machine, until + FAULT_MS - 1_000);
        }
      }
      const { partition } = oracle;
      if (partition && isFresh(partition.until)) {
        const { members } = await world.openPage();
        const told = members.filter(({ observed }) => observed?.report?.partition);
        if (await command(world, (commands) => commands.extendPartition())) {
          partition.until += FAULT_MS - 1_000;
          partition.enforcers = new Set(told.map(({ id }) => id));
        }
      }
      world.closePage();
      await world.scheduler.pass(FAULT_MS + 5_000);
    },
  },

  addWorker: {
    weight: 3,
    fields: {},
    async run({ world, oracle }) {
      // A tab has no way to choose a partitioning.
      if (world.isFull || world.config.partitioning) return;
      if (await command(world, (commands) => commands.addNode())) oracle.count('join');
    },
  },

  addProcess: {
    weight: 2,
    fields: { node },
    run({ world, oracle }, step) {
      const servers = world.machines.filter(({ runtime }) => runtime !== 'worker');
      if (servers.length === 0 || world.isFull) return;
      oracle.count('join');
      world.addServer({ runtime: 'process', seeds: [servers[step.node % servers.length].name] });
    },
  },

  /** Removals that begin at once: the first on the page, the others as over HTTP. */
  remove: {
    weight: 4,
    fields: { node, via: node, count: fc.integer({ min: 1, max: 3 }) },
    async run({ world, oracle }, { node: first, via, count }) {
      const page = await world.openPage();
      for (let i = 0; i < count; i++) {
        const [machine, { host, thread }] = [pick(world, first + i), pick(world, via + i)];
        if (machine === world.keeper) continue;
        machine.wasAskedToLeave = true;
        const { name, id } = machine;
        const removal =
          i === 0 || !host
            ? page.run((commands) => commands.remove(name))
            : thread.run(async () => (await host.operator.remove(id, false)).refusal);
        const report = (refusal) => {
          oracle.counts.removals += Number(!refusal);
          world.log(`removal of ${name}: ${refusal ?? 'accepted'}`);
        };
        world.removals.push(removal.then(report, report));
      }
    },
  },

  /** Frames are lost on all links, or between two nodes. */
  drop: {
    weight: 3,
    fields: {
      ms: duration,
      percent: fc.constantFrom(20, 60, 100),
      between: fc.option(node, { freq: 2 }),
    },
    run({ world }, { ms, percent, between }) {
      const names = between === null ? null : [0, 1].map((i) => pick(world, between + i).name);
      const loss = { percent, names };
      world.network.loss = loss;
      later(world, ms, () => {
        if (world.network.loss === loss) world.network.loss = null;
      });
    },
  },

  pause: {
    weight: 3,
    fields: { node, ms: duration },
    run({ world }, step) {
      const { thread } = pick(world, step.node);
      if (!thread || thread.isPaused) return;
      thread.pause();
      later(world, step.ms, () => thread.resume());
    },
  },

  closePage: { weight: 3, fields: {}, run: ({ world }) => world.closePage() },

  /** A worker has not opted in, so it must refuse a fault that another node relays. */
  relayFault: {
    weight: 1,
    fields: { node, via: node },
    async run({ world }, step) {
      const [target, gateway] = [pick(world, step.node), pick(world, step.via)];
      if (target.runtime !== 'worker' || target === gateway) return;
      const { thread, started } = observe(world, gateway);
      const { value: observer } = await world.scheduler.settle(started);
      await world.scheduler.pass(100);
      const options = { gateway: gateway.id, timeoutMs: 500 };
      const call = thread.run(() =>
        observer.call(target.id, 'fault', { kind: 'restart' }, options),
      );
      if ('value' in (await world.scheduler.settle(call))) {
        world.scheduler.fail(`${target.name} accepted a fault through ${gateway.name}`);
      }
      thread.end();
    },
  },

  /** More observers than a node admits. Those that it has admitted must keep their links. */
  crowd: {
    weight: 0.3,
    fields: { node },
    async run({ world, oracle }, step) {
      const machine = pick(world, step.node);
      if (machine.runtime === 'worker' || !machine.host) return;
      let links = 0;
      const crowd = Array.from({ length: OBSERVERS_MAX + 2 }, () =>
        observe(world, machine, () => links++),
      );
      await world.scheduler.pass(2_000);
      oracle.check();
      if (links > OBSERVERS_MAX)
        world.scheduler.fail(`${machine.name} admitted ${links} observers`);
      for (const { thread } of crowd) thread.end();
    },
  },

  /** More requests at once than a node accepts. */
  flood: {
    weight: 0.3,
    fields: { node },
    async run({ world }, step) {
      const { host, thread, name } = pick(world, step.node);
      if (!host || thread.isPaused) return;
      let pending = REQUESTS_MAX + 50;
      await world.scheduler.settle(
        thread.run(async () => {
          const get = () => host.get(bytesOf('absent'), DEFAULTS).then(() => pending--);
          Array.from({ length: pending }, get);
          // A refusal takes a few microtasks, and an accepted request at least one turn.
          for (let i = 0; i < 5; i++) await Promise.resolve();
          if (pending > REQUESTS_MAX) world.scheduler.fail(`${name} accepted ${pending} requests`);
        }),
      );
    },
  },

  /** Large values for a replica that does not read. It is too slow for random runs. */
  congest: {
    weight: 0,
    fields: {},
    async run({ world }) {
      const [sender, receiver] = world.machines;
      receiver.thread.pause();
      for (let i = 0; i < 24; i++) {
        void direct(sender)({ kind: 'put', key: `large-${i}`, value: 'x'.repeat(1_000_000) });
        await world.scheduler.pass(3);
      }
      await world.scheduler.pass(100);
      receiver.thread.resume();
    },
  },
};

/** Generates a list of steps, in which procedures have `factor` times their weight. */
function stepsWith(factor) {
  const choices = Object.entries(STEPS).map(([type, { weight, fields }]) => ({
    weight: Math.round(10 * weight * (type in PROCEDURES ? factor : 1)),
    arbitrary: fc.record({ type: fc.constant(type), ...fields }, { noNullPrototype: true }),
  }));
  return fc.array(fc.oneof(...choices), { maxLength: 24, size: 'max' });
}

/** A third of the runs are mostly faults, and the others mostly procedures. */
export const steps = fc.oneof(stepsWith(0.5), stepsWith(3), stepsWith(6));
