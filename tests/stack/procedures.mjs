// The procedures of docs/guides/operations.md, as steps of a run. Each is carried out as an
// operator would, who believes what the commands say. Other steps add faults, and some procedures
// have their own.

import * as fc from 'fast-check';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { importRecords } from '../../www/server/http/routes/import';
import { addItem, direct } from './clients.mjs';
import { checkRestore } from './limits.mjs';
import { RING } from './machines.mjs';
import { CHOICES } from './settings.mjs';

const node = fc.nat(11);
/** `ring remove` polls at about this rate. */
const POLL_MS = 400;

export const serversOf = ({ machines }) => machines.filter(({ runtime }) => runtime !== 'worker');
const textOf = (bytes) => new TextDecoder().decode(bytes);
const pick = (list, index) => list[index % list.length];
const isMember = (machine) => machine.status()?.membership === 'member';
export const isResponsive = (machine) => isMember(machine) && !machine.thread.isPaused;

/** Whether a node can start from these bytes with these settings. */
export function opens({ name }, bytes, config) {
  try {
    new Peer(JSON.stringify({ ...RING, name, config }), bytes).free();
    return true;
  } catch (error) {
    if (!/ring export/.test(error.message)) throw error;
    return false;
  }
}

/** Deletes the folders of the nodes that the operator was removing, once that is reported done. */
export function discardRemoved({ world, oracle }) {
  const isDisposable = ({ removal, keepsFolder }) => removal && !keepsFolder;
  for (const machine of serversOf(world).filter(isDisposable)) {
    // For a running node, the manual says to wait for its own word.
    const witness = machine.thread.isEnded ? machine.removal.via : machine;
    if (isRemoved(machine, witness) && serversOf(world).length > 1)
      discard({ world, oracle }, machine);
  }
}

const isRemoved = ({ id }, witness) =>
  witness.status()?.members.find((one) => one.id === id)?.membership === 'removed';

function discard({ world, oracle }, machine) {
  world.log(`${machine.name} is removed, and its folder is deleted`);
  oracle.count(machine.thread.isEnded ? 'removed while down' : 'removed while running');
  oracle.stop(machine);
  oracle.onDiscarded(machine, world.abandoned.has(machine.name));
  world.discard(machine);
  // It may have joined again across a partition, which the node that was asked could not know.
  // Or it has asked to join since, and the request is still on its way.
  const { wasRemoved, hasAskedToJoin } = machine.removal ?? {};
  if (wasRemoved || hasAskedToJoin) world.mayBeForgotten.add(machine.name);
  // Restoring every node to an earlier membership would mean removing this one again.
  for (const other of world.machines) other.backup = undefined;
}

/** Does what only an operator can after disks are lost, or servers have gone. */
export function attend({ world, oracle }) {
  // The tab's link names a server that has moved or is gone.
  if (!world.mustServe && world.tab.supervisors.size > 0 && world.tab.via !== world.link.via) {
    oracle.stopTab();
    world.reloadTab();
  }
  foundAgain(world, oracle);
  // A process logs that it cannot connect to the address after `--join`.
  for (const machine of serversOf(world).filter((one) => one.status()?.membership === 'joining')) {
    const isGone = ({ address }) => serversOf(world).every((one) => one.address !== address);
    // It also logs that it needs its zone, if the ring does not remember it.
    machine.needsZone = machine.status().zone_error !== null;
    // One without `--join` gets it, if no member has found it by now.
    const isAlone =
      machine.lacksJoinFlag || (machine.targets.length > 0 && machine.targets.every(isGone));
    if (!isAlone && !machine.needsZone) continue;
    oracle.stop(machine);
    machine.start();
  }
  forceForgottenRemovals(world);
  // A removed node that knows none of the present members never learns of its removal.
  for (const machine of serversOf(world).filter(isMember)) {
    const others = machine.status().members.filter(({ id }) => id !== machine.id);
    const isOrphan = others.every(({ name }) => world.discarded.includes(name));
    if (isOrphan && world.machines.some((one) => isRemoved(machine, one))) {
      discard({ world, oracle }, machine);
    }
  }
}

/** If no disk and no process remembers the ring, nothing survives, and the operator founds a new one. */
function foundAgain(world, oracle) {
  const [first] = serversOf(world);
  const isForgotten = world.machines.every((one) => one.status()?.members.length === 0);
  if (!first || !isForgotten || !world.machines.some(({ wasStopped }) => wasStopped)) return;
  oracle.stop(first);
  oracle.membersMin = 0;
  first.founders = [];
  first.start();
}

/** If all that knew of a removal have lost their disks, `ring status` lists the node again. */
function forceForgottenRemovals(world) {
  for (const via of world.machines.filter(isResponsive)) {
    for (const { id, name, membership, is_up } of via.status().members) {
      if (is_up || membership === 'removed' || !world.mayBeForgotten.has(name)) continue;
      const { host, thread } = via;
      thread.run(() => host.operator.remove(id, true)).catch(() => {});
    }
  }
}

/** Asks `via` to remove a server, and follows the removal as `ring remove` does. */
export function remove(run, machine, via, isForced) {
  const { world, oracle } = run;
  const { host, thread } = via;
  const wasRemoved = isRemoved(machine, via);
  const onResult = ({ refusal, abandoned }) => {
    world.log(`removal of ${machine.name}: ${refusal ?? JSON.stringify(abandoned ?? 'accepted')}`);
    oracle.count(refusal ? 'removal refused' : isForced ? 'forced removal' : 'removal');
    if (abandoned) oracle.count('partitions abandoned');
    for (const name of abandoned?.nodes ?? []) world.abandoned.add(name);
    if (!refusal) machine.removal = { ...machine.removal, via, wasRemoved };
  };
  machine.wasAskedToLeave = true;
  const removal = thread.run(() => host.operator.remove(machine.id, isForced));
  world.operatorTimer ??= world.scheduler.clock.setInterval(() => discardRemoved(run), POLL_MS);
  const done = removal.then(onResult, (error) => onResult({ refusal: error.message }));
  world.removals.push(done);
  return done;
}

/** Returns settings in which one differs. R and W stay within N. */
function changed(config, name, index) {
  const fits = (value) => !['r', 'w'].includes(name) || value <= config.n;
  const differs = (value) =>
    JSON.stringify(value) !== JSON.stringify(config[name] ?? CHOICES[name][0]);
  const value = pick(CHOICES[name].filter(fits).filter(differs), index);
  if (value === undefined) return config;
  const next = { ...config, [name]: value };
  const clockEntries = /clock/.test(next.versioning) ? next.clock_entries_max : undefined;
  const [r, w] = [next.r, next.w].map((one) => Math.min(one, next.n));
  return { ...next, r, w, clock_entries_max: clockEntries };
}

/** Writes twelve new keys, so that many partitions have something to lose. Returns the keys. */
export async function fill({ world, oracle }, first) {
  const keys = Array.from({ length: 12 }, (_, i) => `once-${oracle.writes.size}-${i}`);
  for (const [i, key] of keys.entries()) {
    void addItem(oracle, direct(pick(world.machines, first + i)), key);
  }
  await world.scheduler.pass(200);
  return keys;
}

/** Returns the records of all pages, or nothing if the export fails. */
export async function exportThrough({ scheduler }, { host, thread }) {
  const records = [];
  for (let after; ;) {
    const scan = thread.run(() => host.operator.scan(after, 1_000, false));
    const { value: page } = await scheduler.settle(scan, 8_000);
    if (!page || page.error) return undefined;
    records.push(...page.records);
    if (!page.next) return records;
    after = page.next;
  }
}

export const PROCEDURES = {
  fill: { weight: 2, fields: { node }, run: (run, step) => fill(run, step.node) },

  /** Removes some or all replicas of a key at once. They may crash, and then stay down. */
  retire: {
    weight: 4,
    fields: {
      node,
      count: fc.constantFrom(1, 2, Infinity, Infinity),
      crash: fc.constantFrom('never', 'before', 'during', 'during'),
      ms: fc.constantFrom(0, 4_000, 16_000, 16_000),
    },
    async run(run, step) {
      const { world, oracle } = run;
      const [key] = await fill(run, step.node);
      const holders = serversOf(world).filter(({ disk }) => disk.bytes.includes(key));
      const leavers = new Set(holders.filter((one) => one !== world.keeper).slice(0, step.count));
      const via = world.machines.find((one) => !leavers.has(one) && isResponsive(one));
      if (!via) return;
      oracle.noteReplicated();
      const crashAt = (moment) => moment === step.crash && leavers.forEach(oracle.stop, oracle);
      crashAt('before');
      const removals = [...leavers].map((machine) => remove(run, machine, via, false));
      if (step.crash === 'during') await world.scheduler.settle(Promise.all(removals), 200);
      crashAt('during');
      await world.scheduler.pass(step.ms);
    },
  },

  /** Forces the removal of a node, preferably one that is down. */
  force: {
    weight: 1.5,
    fields: { node, stops: fc.boolean() },
    async run(run, step) {
      const { world, oracle } = run;
      // One member is never removed, so that the ring goes on to exist.
      world.keeper ??= world.machines.find((one) => isMember(one) && !one.wasAskedToLeave);
      const servers = serversOf(world).filter((one) => one !== world.keeper);
      const down = servers.filter(({ thread }) => thread.isEnded);
      const machine = pick(down.length > 0 ? down : servers, step.node);
      if (!machine || !world.keeper || !isResponsive(world.keeper)) return;
      oracle.noteReplicated();
      oracle.membersMin = 0;
      if (step.stops) oracle.stop(machine);
      await world.scheduler.settle(remove(run, machine, world.keeper, true), 8_000);
    },
  },

  /** Starts a process again with an empty folder. */
  replace: {
    weight: 1,
    fields: { node },
    needsRecovery: true,
    async run({ world, oracle }, step) {
      const machine = pick(serversOf(world), step.node);
      if (!machine || !world.machines.some((one) => one !== machine && isMember(one))) return;
      oracle.count('replacement');
      oracle.stop(machine);
      await machine.disk.cut(0);
      machine.start();
    },
  },

  /** Copies the folders of all running and stopped servers. */
  backUp: {
    weight: 3,
    fields: {},
    run({ world }) {
      for (const machine of serversOf(world)) machine.backup = machine.disk.bytes;
    },
  },

  restore: {
    weight: 2,
    fields: { node, count: fc.constantFrom(1, 2, Infinity) },
    needsRecovery: true,
    run({ world, oracle }, step) {
      const isUsable = (one) => one.backup && opens(one, one.backup, world.config);
      const servers = serversOf(world).filter(isUsable);
      const chosen = servers.slice(0, step.count).map((_, i) => pick(servers, step.node + i));
      for (const machine of chosen) oracle.stop(machine);
      for (const machine of chosen) {
        oracle.count('restore of a folder');
        oracle.onRestored(machine, machine.backup);
        machine.disk.replace(machine.backup);
      }
      for (const machine of chosen) machine.start();
    },
  },

  /** An export that succeeds has every earlier write. It can be restored, and loses no later write. */
  exportAndImport: {
    weight: 1.5,
    fields: { node },
    async run({ world, oracle }, step) {
      const via = pick(world.machines.filter(isResponsive), step.node);
      if (!via) return;
      const [{ host, thread }, { scheduler }] = [via, world];
      const [began, reachable] = [scheduler.now, oracle.itemsOnMembers(via.status())];
      const records = await exportThrough(world, via);
      if (!records) return;
      oracle.count('export');
      const exported = new Map(records.map(({ key, versions }) => [textOf(key), versions]));
      const due = oracle.writes.due(began).filter((item) => reachable.has(item));
      for (const key of oracle.writes.writtenKeys) {
        const values = (exported.get(key) ?? []).map(({ value }) => textOf(value));
        const violation = oracle.writes.violation(key, values, due);
        if (violation) scheduler.fail(`in an export, ${violation}`);
      }
      await checkRestore(world, oracle, records);
      // Under another versioning, an import is a write that may replace others.
      if ((world.config.versioning ?? 'dotted') !== 'dotted') return;
      // An import is meant to bring back what is deleted after the export.
      const lasting = records.filter(({ key }) => !textOf(key).startsWith('deleted-'));
      const imported = thread.run(() => importRecords(host, lasting));
      imported.then(
        () => oracle.count('import'),
        (error) => world.log(`the import failed: ${error.message}`),
      );
    },
  },

  move: {
    weight: 1,
    fields: { node },
    run({ world, oracle }, step) {
      const processes = world.machines.filter(({ runtime }) => runtime === 'process');
      const machine = pick(processes, step.node);
      if (!machine) return;
      oracle.count('move');
      oracle.stop(machine);
      world.move(machine);
      machine.start();
    },
  },

  /** Restarts all nodes with another setting, together or in turn, unless one refuses it. */
  changeSetting: {
    weight: 5,
    fields: {
      name: fc.constantFrom('versioning', 'versioning', ...Object.keys(CHOICES)),
      value: fc.nat(3),
      isRolling: fc.boolean(),
    },
    async run(run, { name, value, isRolling }) {
      const { world, oracle } = run;
      const servers = serversOf(world);
      const next = changed(world.config, name, value);
      // A ring that has no members yet, or has lost all its disks, accepts any settings.
      if (next === world.config || world.machines.filter(isMember).length < 2) return;
      const keys = await fill(run, 0);
      const isAccepted = () => world.machines.every((one) => opens(one, one.disk.bytes, next));
      const isInTurn = isRolling && !(name === 'versioning' && next[name] !== 'dotted');
      if (!isInTurn || !isAccepted()) {
        for (const machine of servers) oracle.stop(machine);
        oracle.stopTab();
      }
      const from = name === 'versioning' ? ` from ${world.config[name]} to ${next[name]}` : '';
      oracle.count(`change of ${name}${from} ${isAccepted() ? 'accepted' : 'refused'}`);
      oracle.formerVersioning = world.config.versioning;
      if (isAccepted()) world.config = next;
      oracle.membersMin = Math.min(oracle.membersMin, Math.max(next.r, next.w));
      for (const [i, machine] of servers.entries()) {
        oracle.stop(machine);
        machine.start();
        if (!isInTurn) continue;
        await world.scheduler.pass(700);
        for (const via of world.machines) void addItem(oracle, direct(via), `key-${i}`);
        await world.scheduler.pass(300);
      }
      oracle.stopTab();
      world.reloadTab();
      world.closePage();
      oracle.formerVersioning = undefined;
      await world.scheduler.pass(500);
      // Another coordinator writes the old keys without having read them.
      for (const [i, key] of keys.slice(0, 3).entries()) {
        void addItem(oracle, direct(pick(world.machines, i + 1)), key, true);
      }
    },
  },
};
