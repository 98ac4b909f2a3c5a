// Old copies of deleted keys. One step stores keys, sets a copy of them aside, and deletes them. A
// later step brings the copy back, after other steps and a delay.

import * as fc from 'fast-check';
import { addItem, deleteItems, direct, withoutQuorum } from './clients.mjs';
import { recordsOf } from './damage.mjs';
import { isResponsive, opens, remove, serversOf } from './procedures.mjs';

/** A context keeps 32 actors, and each start of a node is a new one. */
const STARTS_MIN = 34;
/** A ring that collected tombstones after a minute would have forgotten a delete by then. */
export const MINUTES_MS = 150_000;
const REWRITES = ['never', 'never', 'never', 'never', 'blindly', 'with the context'];

const pick = (list, index) => list[index % list.length];
const isWorker = ({ runtime }) => runtime === 'worker';

/** The time from a delete to the return of an old copy, beside that of the steps between them. */
export const delay = fc.constantFrom(0, 400, 4_000, 12_000, 70_000, MINUTES_MS, MINUTES_MS);

/** Runs `work` for all keys at once, and waits a little for the replies. */
function forEach({ world }, keys, work) {
  return world.scheduler.settle(Promise.all(keys.map(work)), 3_000);
}

/** Every other key has a client that goes on while the ring's own quorums cannot be met. */
const clientOf = (machine, index) => (index % 2 === 0 ? direct(machine) : withoutQuorum(machine));

/** Stops some machines, and starts each with the journal that `journalOf` returns for it. */
export function restartWith({ world, oracle }, machines, journalOf) {
  const present = machines.filter((one) => world.machines.includes(one));
  const servers = present.filter((one) => !isWorker(one));
  for (const machine of servers) oracle.stop(machine);
  if (present.some(isWorker)) oracle.stopTab();
  for (const machine of present) {
    const journal = journalOf(machine);
    // A copy from before a change of the versioning may not open.
    if (journal === machine.disk.bytes || !opens(machine, journal, world.config)) continue;
    oracle.onRestored(machine, journal);
    machine.disk.replace(journal);
  }
  for (const machine of servers) machine.start();
  if (present.some(isWorker)) world.reloadTab();
}

/** Returns a journal that reads as zeros from the end of an earlier one, or else in its last third. */
export function withLostEnd(journal, earlier) {
  const wasCompacted = !journal.subarray(0, earlier.length).equals(earlier);
  const records = recordsOf(journal);
  const [lastThird = journal.length] = records[Math.ceil((2 * records.length) / 3)] ?? [];
  return Buffer.from(journal).fill(0, wasCompacted ? lastThird : earlier.length);
}

/** Restarts a node `count` times, and updates the keys through it after each start. */
export async function restartAndWrite(run, machine, keys, count) {
  const { world, oracle } = run;
  const linked = () => machine.host?.links.nodes().length ?? -1;
  for (let i = 0; i < count && world.machines.includes(machine); i++) {
    const links = Math.max(0, linked());
    restartWith(run, [machine], ({ disk }) => disk.bytes);
    await world.scheduler.until(() => machine.isRunning && linked() >= links, 1_000, 20);
    await world.scheduler.pass(20);
    await forEach(run, keys, (key, i) => addItem(oracle, clientOf(machine, i), key));
  }
}

const journalsOf = (machines) => new Map(machines.map((one) => [one, one.disk.bytes]));

function copyFolders(run, holders) {
  const copies = journalsOf(holders);
  return () => restartWith(run, holders, (machine) => copies.get(machine));
}

function stopServers({ oracle }, holders) {
  for (const machine of holders) oracle.stop(machine);
  return () => {
    for (const machine of holders) machine.start();
  };
}

/** Adds more restarts of another node to a source than a context has actors. */
function afterRestarts(setAside) {
  return async (run, holders, { keys, via, starts }) => {
    const bringBack = setAside(run, holders);
    await restartAndWrite(run, via, keys.slice(0, 2), starts);
    return bringBack;
  };
}

/** Each sets aside what `holders` store, and returns the function that brings it back. */
export const SOURCES = {
  'restored folder': copyFolders,

  'lost end of a journal'(run, holders) {
    const earlier = journalsOf(holders);
    return () => restartWith(run, holders, (one) => withLostEnd(one.disk.bytes, earlier.get(one)));
  },

  /** A node is replaced under its name. Its old machine later runs in place of the new one. */
  async 'old machine'(run, [machine]) {
    run.oracle.stop(machine);
    const old = machine.disk.bytes;
    await machine.disk.cut(0);
    machine.start();
    await run.world.scheduler.pass(2_000);
    return async () => {
      let successor;
      restartWith(run, [machine], ({ disk }) => {
        successor = disk.bytes;
        return old;
      });
      await run.world.scheduler.pass(12_000);
      restartWith(run, [machine], () => successor);
    };
  },

  /** Nodes take writes that reach no other node, stop, and are removed. Their folders are kept. */
  async 'late return'(run, holders, { via }) {
    const { world, oracle } = run;
    const send = withoutQuorum(holders[0]);
    const ownKeys = Array.from({ length: 6 }, (_, i) => `own-${oracle.writes.size}-${i}`);
    world.network.loss = { percent: 100, names: null };
    for (const key of ownKeys) void addItem(oracle, send, key, true);
    await world.scheduler.pass(50);
    const start = stopServers(run, holders);
    world.network.loss = null;
    for (const machine of holders.filter((one) => one !== world.keeper)) {
      machine.keepsFolder = true;
      await world.scheduler.settle(remove(run, machine, via, false), 8_000);
    }
    return start;
  },

  'node that was off during many restarts': afterRestarts(stopServers),
  'folder from before many restarts': afterRestarts(copyFolders),
};

/** The sources that need no `safe_recovery`. */
const KEEP_DISKS = ['late return', 'node that was off during many restarts'];

/** The workers of a tab stop only together, so they take these sources instead. */
const FOR_WORKERS = {
  'old machine': 'restored folder',
  'late return': 'lost end of a journal',
  'node that was off during many restarts': 'folder from before many restarts',
};

export const OLD_COPY_STEPS = {
  /** Stores keys, sets aside a copy of some replicas, writes other keys, and deletes the first. */
  setAside: {
    async run(run, { id, source: drawn, node, count, starts }) {
      const { world, oracle } = run;
      const via = pick(world.machines.filter(isResponsive), node);
      if (!via) return;
      const named = (stem) => REWRITES.map((_, i) => `${stem}-copy${id}-${i}`);
      const keys = named('deleted');
      const store = (key, i) => addItem(oracle, clientOf(via, i), key, true);
      await forEach(run, keys, store);
      await world.scheduler.pass(100);
      const stores = (one) => one !== via && one.disk.bytes.includes(keys[1]);
      const servers = serversOf(world).filter(stores);
      const holders = (servers.length > 0 ? servers : world.machines.filter(stores)).slice(-count);
      if (holders.length === 0 || !isResponsive(via)) return;
      const source = servers.length > 0 ? drawn : (FOR_WORKERS[drawn] ?? drawn);
      if (world.config.safe_recovery === false && !KEEP_DISKS.includes(source)) return;
      const bringBack = await SOURCES[source](run, holders, { keys, via, starts });
      await forEach(run, named('kept'), store);
      await forEach(run, keys, (key, i) => deleteItems(oracle, clientOf(via, i), key, REWRITES[i]));
      world.oldCopies.set(id, { source, bringBack });
    },
  },

  bringBack: {
    async run({ world, oracle }, { id, ms }) {
      if (!world.oldCopies.has(id)) return;
      const { source, bringBack } = world.oldCopies.get(id);
      world.closePage();
      await world.scheduler.pass(ms);
      oracle.count(`old copy: ${source}`);
      if (ms === MINUTES_MS) oracle.count('old copy, minutes after a delete');
      await bringBack();
    },
  },
};

const oldCopy = fc.record(
  {
    source: fc.constantFrom(...Object.keys(SOURCES)),
    node: fc.nat(11),
    count: fc.constantFrom(1, 1, 2),
    starts: fc.integer({ min: STARTS_MIN, max: STARTS_MIN + 10 }),
    ms: delay,
    /** The position among the other steps, and how many of them follow before the return. */
    before: fc.oneof(fc.constant(0), fc.nat(12), fc.nat(24)),
    stepsBetween: fc.nat(6),
  },
  { noNullPrototype: true },
);

export const oldCopies = fc.array(oldCopy, { maxLength: 3 });

/** Returns the steps with those of the old copies among them. */
export function withOldCopies(steps, { oldCopies: copies = [], modes }) {
  const all = [...steps];
  // Only `dotted` promises that a delete lasts, so other rings take only the brief ones.
  const isBrief = ({ source, ms }) => !source.includes('restarts') && ms <= 4_000;
  const drawn = modes?.versioning === 'dotted' ? copies : copies.filter(isBrief);
  for (const [id, { before = 0, stepsBetween = 0, ms, ...fields }] of drawn.entries()) {
    const at = Math.min(before, all.length);
    all.splice(at + stepsBetween, 0, { type: 'bringBack', id, ms });
    all.splice(at, 0, { type: 'setAside', id, ...fields });
  }
  return all;
}
