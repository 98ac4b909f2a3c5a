// Where the swarm's nodes run: servers, and the workers of one browser tab. Only the platform is
// imitated here. The hosts, the supervisors and the nodes are the product's.

import { Peer } from '../../www/pkg/dynamo_peer.js';
import { StoppableClock } from '../../www/shared/host/clock';
import { PeerHost } from '../../www/shared/host/peerhost';
import { dial } from '../../www/src/engine/peer/socket';
import { Supervisor } from '../../www/src/engine/peer/supervisor';
import { startNode } from '../../www/src/engine/peer/worker-node';
import { Thread } from './scheduler.mjs';

export const RING = { ring: 'swarm', secret: '0f'.repeat(16) };
export const addressOf = (name) => `ws://swarm/${name}`;

/** A disk with less room counts as full. */
const SPARE_BYTES = 1_000;

const defer = (turn) => setTimeout(turn, 0);

/** A journal in memory. An append takes time, and a crash in that time leaves a part of it. */
export class Disk {
  #parts;
  /** Called before the journal is emptied. */
  onErase = () => {};
  /** The most bytes that the journal can have. */
  capacity = Infinity;
  /** Whether the journal was damaged under a running node, and has not been replaced since. */
  hasLatentDamage = false;
  /** While the disk is stalled, what completes each of its appends. */
  #stalled = null;

  constructor(scheduler, bytes = Buffer.alloc(0)) {
    this.scheduler = scheduler;
    this.#parts = [bytes];
  }

  get bytes() {
    if (this.#parts.length !== 1) this.#parts = [Buffer.concat(this.#parts)];
    return this.#parts[0];
  }

  async load() {
    return this.bytes;
  }

  *chunks() {
    yield this.bytes;
  }

  async cut(length) {
    if (length === 0) this.onErase();
    this.#parts = [this.bytes.subarray(0, length)];
  }

  /** Puts a backup in place. */
  replace(bytes) {
    this.#parts = [bytes];
  }

  stall() {
    this.#stalled ??= [];
  }

  resume() {
    for (const complete of this.#stalled ?? []) complete();
    this.#stalled = null;
  }

  isFull() {
    return this.capacity < Infinity && this.capacity - this.bytes.length < SPARE_BYTES;
  }

  isOutOfSpace(error) {
    return error.message === 'ENOSPC';
  }

  append(bytes, replace) {
    const { current: thread, rng } = this.scheduler;
    if (this.capacity < Infinity && this.bytes.length + bytes.length > this.capacity) {
      return new Promise((_, reject) => thread.after(1, () => reject(new Error('ENOSPC'))));
    }
    const tear = () => replace || this.#parts.push(bytes.subarray(0, rng.below(bytes.length + 1)));
    thread.cleanups.add(tear);
    return new Promise((resolve) => {
      const complete = () =>
        thread.after(1 + rng.below(4), () => {
          thread.cleanups.delete(tear);
          if (replace) [this.#parts, this.hasLatentDamage] = [[], false];
          this.#parts.push(Buffer.from(bytes));
          resolve();
        });
      if (this.#stalled) this.#stalled.push(complete);
      else complete();
    });
  }
}

class Machine {
  thread = null;
  /** Null while the process or worker does not exist. */
  host = null;

  constructor(world, name) {
    this.world = world;
    this.name = name;
    this.zone = world.zoneFor(name);
    this.disk = new Disk(world.scheduler, world.journals[name]);
    const peer = new Peer(JSON.stringify({ ...RING, name }), new Uint8Array());
    this.id = peer.node();
    peer.free();
  }

  get isRunning() {
    return this.host?.isRunning() ?? false;
  }

  /** Returns the node's own view of the ring, or null while it is not running. */
  status() {
    return this.isRunning ? this.inspect((host) => host.operator.status()) : null;
  }

  /** Calls the host from outside. The timers that this sets belong to the host's thread. */
  inspect(work) {
    const { scheduler } = this.world;
    const { running } = scheduler;
    Object.assign(scheduler, { current: this.thread, running: this.thread });
    try {
      return work(this.host);
    } finally {
      scheduler.running = running;
    }
  }

  adopt(host, thread) {
    const stop = () => {
      if (this.host === host) this.host = null;
      void host.stop();
    };
    if (thread.isEnded) return stop();
    this.host = host;
    thread.cleanups.add(stop);
  }

  onTrap = (error) => this.world.scheduler.fail(`${this.name} crashed: ${error.stack}`);
}

/** A Node process, or a Durable Object, whose injected faults outlast a crash. */
export class Server extends Machine {
  #faults;
  /** The members that a killed Durable Object has stored. */
  #former;
  #starts = 0;

  /** With `founders`, its operator runs `ring init` at its next start. It dials the `seeds`. */
  constructor(world, name, { runtime, founders, seeds, allowsFaults = true }) {
    super(world, name);
    Object.assign(this, { runtime, founders, seeds, allowsFaults, address: addressOf(name) });
  }

  get keepsFaults() {
    return this.runtime === 'durable-object';
  }

  /** The stopped server loses all that it has stored. */
  loseFolder() {
    this.#faults = undefined;
    this.#former = undefined;
    return this.disk.cut(0);
  }

  /** Does nothing if the server is running, or its folder was deleted. */
  start({ zone: givenZone, hasJoinFlag = true } = {}) {
    const { name, world, founders, address } = this;
    if (this.thread?.isEnded === false || !world.machines.includes(this)) return;
    const { config } = world;
    const thread = new Thread(world.scheduler, name);
    this.thread = thread;
    this.founders = undefined;
    const isProcess = this.runtime === 'process';
    this.lacksJoinFlag = isProcess && !hasJoinFlag;
    this.targets = (this.lacksJoinFlag ? [] : this.seeds).map((seed) => ({
      name: seed,
      address: world.machine(seed)?.address ?? addressOf(seed),
    }));
    const { targets } = this;
    // An operator leaves out `--zone` at every other restart of a process.
    const hasFlag = this.#starts++ % 2 === 0 || founders || this.keepsFaults || this.needsZone;
    const zone = givenZone ?? (hasFlag ? this.zone : undefined);
    return thread.run(async () => {
      const options = JSON.stringify({ ...RING, name, address, config, zone });
      const founding = {
        hasSeeds: isProcess && hasJoinFlag && !founders,
        isSecretNew: false,
        founders,
        zones: new Map(founders?.map((founder) => [founder, world.zoneFor(founder) ?? ''])),
      };
      const host = await PeerHost.start({
        ...RING,
        name,
        runtime: this.runtime,
        allowsFaults: this.allowsFaults,
        founding,
        make: (journal) => new Peer(options, journal),
        packets: Peer,
        journal: this.disk,
        connect: dial,
        targets,
        siblingPaths: this.keepsFaults ? this.seeds.map((seed) => `/${seed}`) : [],
        rejoins: isProcess && hasJoinFlag,
        faults: this.keepsFaults ? this.#faults : undefined,
        faultTarget: { store: (state) => (this.#faults = state) },
        ...(this.keepsFaults && this.#former),
        onKilled: (former) => (this.#former = former),
        defer,
        onTrap: this.onTrap,
        log: (line) => world.log(`${name}: ${line}`),
      });
      this.adopt(host, thread);
      world.network.listeners.set(address, { thread, accept: (one) => accept(host, one) });
      if (founders)
        host.operator.init(0).catch((error) => world.log(`ring init: ${error.message}`));
    });
  }
}

function accept({ links }, socket) {
  const link = links.add({
    send: (bytes) => socket.send(bytes),
    close: (code) => socket.close(code),
    queued: () => socket.bufferedAmount,
  });
  socket.addEventListener('message', ({ data }) => link && links.message(link, data));
  socket.addEventListener('close', ({ code }) => link && links.closed(link, code));
}

/** A node of the tab. Its supervisor starts and terminates its workers. */
export class WorkerMachine extends Machine {
  runtime = 'worker';
  keepsFaults = false;
}

/** The tab that runs the workers. */
export class Tab {
  supervisors = new Map();

  constructor(world) {
    this.world = world;
    this.via = world.link.via;
    this.thread = new Thread(world.scheduler, 'tab');
    this.thread.cleanups.add(() => {
      for (const supervisor of this.supervisors.values()) supervisor.stop();
    });
  }

  start(name, options) {
    const { world } = this;
    const supervisor = new Supervisor(
      {
        zone: world.machine(name)?.zone,
        zones: world.workerZones(),
        ...options,
        link: world.link,
        name,
      },
      {
        log: (line) => world.log(`${name}: ${line}`),
        failed: (reason) => world.scheduler.fail(`${name} has stopped: ${reason}`),
      },
    );
    this.supervisors.set(name, supervisor);
    return this.thread.run(() => supervisor.start());
  }
}

/** Returns a `Worker` that runs a node on its machine's disk, in place of `worker.ts`. */
export function workerClass(world) {
  return class Worker {
    #page = world.scheduler.current;
    #thread = new Thread(world.scheduler, 'worker');
    #node;

    postMessage({ id, call, args }) {
      const fail = (error) => world.scheduler.fail(`a worker failed to ${call}: ${error.stack}`);
      const reply = (value) => this.#send({ id, value });
      this.#thread.after(5, () => this.#calls[call](args).then(reply, fail));
    }

    #calls = {
      start: (options) => this.#start(world.worker(options.name), options),
      hold: async (command) => this.#node.hold.run(command),
      state: async () => this.#node.state(),
      stop: async () => this.#node?.host.stop(),
      erase: ({ names }) => world.machine(names[0]).disk.cut(0),
      list: async () => {
        const workers = world.machines.filter(({ runtime }) => runtime === 'worker');
        return { opfs: { names: workers.map(({ name }) => name) }, indexeddb: { names: [] } };
      },
      remove: async ({ names }) => {
        world.machines = world.machines.filter(({ name }) => !names.includes(name));
      },
    };

    terminate() {
      this.#thread.end();
    }

    async #start(machine, options) {
      if (this.#page.isEnded) return this.terminate();
      if (machine.thread?.isEnded === false) world.scheduler.fail(`${machine.name} runs twice`);
      // A worker ends with its page, even if that crashes.
      this.#page.cleanups.add(() => this.terminate());
      machine.thread = Object.assign(this.#thread, { name: machine.name });
      const { disk: journal, onTrap } = machine;
      const clock = new StoppableClock(world.scheduler.realNow);
      this.#thread.clock = clock;
      this.#node = await startNode(options, { journal, clock, defer, onTrap, send: this.#send });
      const { host } = this.#node;
      machine.adopt(host, this.#thread);
      return { id: host.id };
    }

    #send = (data) => this.#page.after(1, () => this.onmessage?.({ data }));
  };
}
