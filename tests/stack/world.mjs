// One ring with its network, its tab and its observer, on a virtual clock.

import { readFileSync } from 'node:fs';
import { peerModule } from '../../www/src/engine/peer/module';
import { Limits } from './limits.mjs';
import { addressOf, RING, Server, Tab, WorkerMachine, workerClass } from './machines.mjs';
import { Network } from './network.mjs';
import { Page } from './page.mjs';
import { Scheduler } from './scheduler.mjs';
import { configOf } from './settings.mjs';

const NAMES = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
const MACHINES_MAX = 24;

/** Replaces properties, and returns a function that restores them. */
export function replace(replacements) {
  const originals = replacements.map(([object, name, value]) => {
    const original = Object.getOwnPropertyDescriptor(object, name);
    Object.defineProperty(object, name, { value, configurable: true, writable: true });
    return () => (original ? Object.defineProperty(object, name, original) : delete object[name]);
  });
  return () => {
    for (const restore of originals) restore();
  };
}

/** Compiles the module once, before any clock is replaced. */
export async function loadModule() {
  const restore = replace([[globalThis, 'fetch', async (url) => new Response(readFileSync(url))]]);
  await peerModule().finally(restore);
}

export class World {
  machines = [];
  /** Also those whose folders were deleted. */
  everyMachine = [];
  /** The zone of the next machine, if a step has chosen one. */
  nextZone = undefined;
  /** What happened, for a person who investigates a failure. */
  lines = [];
  /** Called for each new machine. */
  onMachine = () => {};
  page = null;
  /** While every request must succeed, the operator does not reload the tab. */
  mustServe = false;
  /** The old copies that have been set aside, by id: `{ source, bringBack }`. */
  oldCopies = new Map();
  /** The results of the removals that were requested. */
  removals = [];
  /** The nodes whose partitions a forced removal said that it abandons. */
  abandoned = new Set();
  /** The nodes whose folders were deleted, and those of them that the ring may list again. */
  discarded = [];
  mayBeForgotten = new Set();
  /** How many names have been given out. */
  #named = 0;

  /**
   * `hosts` says where the founders run: `worker`, `process` or `durable-object`. `journals` has
   * what their disks hold at the start, by name. `configOf` describes the settings.
   */
  constructor(given) {
    const { seed, hosts, journals = {}, via, traffic } = given;
    const config = configOf(given);
    const size = Math.max(given.size, config.r, config.w);
    Object.assign(this, { hosts, size, journals, config, traffic });
    this.zones = given.zones?.ofNodes;
    this.limits = new Limits(given.limits);
    this.scheduler = new Scheduler(seed);
    this.network = new Network(this.scheduler);
    this.link = {
      ...RING,
      via: via ?? (hosts === 'worker' ? '' : addressOf('A')),
      as: '',
      without: [],
    };
    this.tab = new Tab(this);
  }

  globals() {
    return [
      ...this.scheduler.globals(),
      ...this.network.globals(),
      ...this.limits.globals(this),
      [globalThis, 'Worker', workerClass(this)],
      [globalThis, 'document', { hidden: false }],
    ];
  }

  log(line) {
    this.lines.push(`${this.scheduler.now} ms: ${line}`);
  }

  machine(name) {
    return this.machines.find((machine) => machine.name === name);
  }

  /** Returns the zone for a new machine, or nothing in a ring without zones. */
  zoneFor(name) {
    return this.zones && (this.nextZone ?? this.zones[NAMES.indexOf(name)]);
  }

  /** Returns what a tab stores: the zones of its workers, and of the founders before they start. */
  workerZones() {
    const founders = NAMES.slice(0, this.hosts === 'worker' ? this.size : 0);
    const workers = this.machines.filter(({ runtime }) => runtime === 'worker');
    const drawn = founders.map((name, at) => [name, this.zones?.[at]]);
    return this.zones && new Map([...drawn, ...workers.map(({ name, zone }) => [name, zone])]);
  }

  /** Processes join the first one. Workers and Durable Objects found their ring together. */
  found() {
    const { hosts: runtime, config } = this;
    const founders = NAMES.slice(0, this.size);
    for (const name of founders) {
      if (runtime === 'worker') {
        this.addWorker({ founds: true, founders, config });
        continue;
      }
      const first = runtime === 'process' ? [] : founders;
      const seeds = founders.filter((other) => other !== name);
      this.addServer({ runtime, seeds, founders: name === 'A' ? first : undefined });
    }
  }

  addWorker(options) {
    const machine = this.worker(NAMES[this.#named]);
    // The page chooses the zone of a node that it adds.
    machine.zone = this.nextZone ?? options.zone ?? machine.zone;
    return this.tab.start(machine.name, { ...options, zone: machine.zone });
  }

  /** Returns the machine of a worker, which exists from its first start. */
  worker(name) {
    return this.machine(name) ?? this.#add(new WorkerMachine(this, name));
  }

  addServer(options) {
    return this.#add(new Server(this, NAMES[this.#named], options)).start();
  }

  #add(machine) {
    this.#named = Math.max(this.#named, NAMES.indexOf(machine.name) + 1);
    this.machines.push(machine);
    this.everyMachine.push(machine);
    this.onMachine(machine);
    return machine;
  }

  get isFull() {
    return this.#named >= MACHINES_MAX;
  }

  /** Forgets a stopped server and its disk. */
  discard(machine) {
    this.machines = this.machines.filter((other) => other !== machine);
    this.discarded.push(machine.name);
    this.#updateSeeds();
  }

  /** Gives a stopped server another address. */
  move(machine) {
    machine.address += '+';
    this.#updateSeeds();
  }

  /** The operator gives the current addresses to every later start, and to the page. */
  #updateSeeds() {
    const servers = this.machines.filter(({ runtime }) => runtime !== 'worker');
    for (const one of servers) {
      one.seeds = servers.flatMap(({ name }) => (name === one.name ? [] : name));
    }
    this.link.via = servers[0]?.address ?? this.link.via;
  }

  stopTab() {
    this.tab.thread.end();
  }

  /** Ends the tab with its workers, and starts them all in a new one. */
  reloadTab() {
    const names = [...this.tab.supervisors.keys()];
    this.stopTab();
    this.tab = new Tab(this);
    const formerMembers = this.link.via ? undefined : names;
    // Another reload may end a worker before it has started.
    const options = { config: this.config, formerMembers };
    for (const name of names) this.tab.start(name, options).catch(() => {});
  }

  /** Opens a page unless one is open, and gives it a moment to find the nodes. */
  async openPage() {
    if (this.page) return this.page;
    const page = new Page(this);
    this.page = page;
    const hasAll = () =>
      page.members.length > 0 && page.members.every((m) => m.state !== 'unknown');
    await this.scheduler.until(hasAll, 1_000);
    return page;
  }

  closePage() {
    this.page?.thread.end();
    this.page = null;
  }

  end() {
    this.scheduler.clock.clearInterval(this.operatorTimer);
    for (const thread of [...this.scheduler.threads].reverse()) thread.end();
  }
}
