// Damages journals anywhere, and checks that only the records in that place are lost.

import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { addItem, deleteItems, direct } from './clients.mjs';
import { RING } from './machines.mjs';

const HEADER_BYTES = 28;
const SECTOR = 512;

const md5 = (bytes) => createHash('md5').update(bytes).digest();
const sectorOf = (at, size = SECTOR) => ({ from: at - (at % size), length: size });

/** Each returns the range that it damages, and what takes its place. */
const KINDS = {
  bit: (bytes, at) => ({ from: at, length: 1, fill: Buffer.of(bytes[at] ^ (1 << (at % 8))) }),
  zeros: (_, at) => ({ ...sectorOf(at), fill: 0 }),
  page: (_, at) => ({ ...sectorOf(at, 4_096), fill: 0xff }),
  noise: (_, at) => ({ ...sectorOf(at), fill: md5(`${at}`) }),
  misdirected: (bytes, at) => ({ ...sectorOf(at), fill: bytes.subarray((7 * at) % bytes.length) }),
};

/** Returns a damaged copy of a journal. */
export function damaged(bytes, kind, at) {
  const { from, length, fill } = KINDS[kind](bytes, at);
  return Buffer.from(bytes).fill(fill, from, Math.min(from + length, bytes.length));
}

/** Returns the ranges of a journal's records, up to the first that is torn or damaged. */
export function recordsOf(bytes) {
  const ranges = [];
  for (let at = HEADER_BYTES; at + 8 < bytes.length;) {
    const end = at + 8 + bytes.readUInt32LE(at);
    if (md5(bytes.subarray(at + 8, end)).compare(bytes, at + 4, at + 8, 0, 4) !== 0) break;
    ranges.push([at, end]);
    at = end;
  }
  return ranges;
}

/** Returns what a node would start with: the values of each key that has some. */
function open({ config }, { name }, bytes) {
  const peer = new Peer(JSON.stringify({ ...RING, name, config }), bytes);
  const [{ keys, hints }, isDamaged] = [peer.state(), peer.journalDamagedAt() !== undefined];
  peer.free();
  const live = Object.entries(keys).filter(([, versions]) => versions.some((it) => !it.deleted));
  const values = live.map(([key, all]) => [key, JSON.stringify(all.map(({ value }) => value))]);
  return { values: new Map(values), hinted: hints.map(({ key }) => key), isDamaged };
}

/** Returns a damaged copy of a sound journal, after checking what a node reads from it. */
function checkedDamage({ world, oracle }, machine, { kind, permille, isRecent }) {
  const bytes = Buffer.from(machine.disk.bytes);
  const [records, before] = [recordsOf(bytes), open(world, machine, bytes)];
  if (before.isDamaged || records.length === 0) return null;
  const ranges = [[0, HEADER_BYTES], ...records].slice(isRecent ? -12 : 0);
  const [from, to] = ranges[Math.floor((ranges.length * permille) / 1_000)];
  // Half of the damage is aimed at a record's length, on which the way to the next depends.
  const at = from + ((permille >> 1) % (permille % 2 ? 4 : to - from));
  const copy = damaged(bytes, kind, at);
  const hit = records.filter((range) => bytes.compare(copy, ...range, ...range) !== 0);
  // Without any intact record, a node cannot tell that the file is its journal.
  if (hit.length >= records.length - 1 || copy.equals(bytes)) return null;
  world.log(`the journal of ${machine.name} is damaged at ${at} of ${bytes.length}`);
  const after = open(world, machine, copy);
  const changes = [];
  for (const key of new Set([...after.values.keys(), ...before.values.keys()])) {
    if (hit.some((range) => bytes.subarray(...range).includes(key))) continue;
    // A node that has lost its latest view may take a hint into its own store.
    if (before.hinted.includes(key) && after.values.has(key)) continue;
    oracle.count('key beside damage');
    if (before.values.get(key) === after.values.get(key)) continue;
    changes.push(`${key} is ${before.values.has(key) ? 'lost' : 'back'}`);
  }
  if (changes.length > 0) world.scheduler.fail(`with intact records, ${changes.sort().join(', ')}`);
  return copy;
}

/** Stores some keys, writes others, and then deletes the first. */
async function writeAndDelete({ world, oracle }, machine) {
  const { scheduler } = world;
  const [send, stamp] = [direct(machine), scheduler.now];
  const all = (work) => scheduler.settle(Promise.all([0, 1, 2, 3].map(work)), 300);
  await all((i) => addItem(oracle, send, `deleted-${stamp}-${i}`, true));
  await all((i) => addItem(oracle, send, `kept-${stamp}-${i}`));
  await all((i) => deleteItems(oracle, send, `deleted-${stamp}-${i}`));
}

const fields = {
  node: fc.nat(11),
  kind: fc.constantFrom(...Object.keys(KINDS)),
  permille: fc.nat(999),
  /** Whether the place is among the last records, which are mostly keys. */
  isRecent: fc.boolean(),
};

export const DAMAGE_STEPS = {
  /** Some nodes stop, and start with journals that are damaged in different places. */
  damage: {
    weight: 3,
    fields: { ...fields, count: fc.constantFrom(1, 1, 3) },
    needsRecovery: true,
    async run(run, { node, permille, count, ...how }) {
      const { world, oracle } = run;
      const pick = (i) => world.machines[(node + i) % world.machines.length];
      await writeAndDelete(run, pick(0));
      const chosen = world.machines.slice(0, count).map((_, i) => pick(i));
      const servers = chosen.filter(({ runtime }) => runtime !== 'worker');
      const hasWorker = servers.length < chosen.length;
      for (const machine of servers) oracle.stop(machine);
      if (hasWorker) oracle.stopTab();
      for (const [i, machine] of chosen.entries()) {
        const copy = checkedDamage(run, machine, {
          ...how,
          permille: (permille + 300 * i) % 1_000,
        });
        if (!copy) continue;
        oracle.count('damage before a start');
        oracle.onRestored(machine, copy);
        machine.disk.replace(copy);
      }
      for (const machine of servers) machine.start();
      if (hasWorker) world.reloadTab();
    },
  },

  /** A running node must find the damage, and repair it. No write is excused. */
  rot: {
    weight: 1,
    fields,
    async run(run, { node, ...how }) {
      const { world, oracle } = run;
      const machine = world.machines[node % world.machines.length];
      const { disk, name } = machine;
      if (!machine.isRunning || disk.capacity < Infinity) return;
      const copy = checkedDamage(run, machine, how);
      if (!copy) return;
      disk.replace(copy);
      disk.hasLatentDamage = true;
      // Two passes at the documented pace, after a pause or a stall.
      const ms = 40_000 + copy.length / 500;
      await world.scheduler.until(() => !disk.hasLatentDamage || !machine.isRunning, ms, 500);
      if (!disk.hasLatentDamage) oracle.count('damage repaired from memory');
      else if (machine.isRunning) world.scheduler.fail(`${name} has not repaired its journal`);
      else oracle.onRestored(machine, disk.bytes);
    },
  },
};
