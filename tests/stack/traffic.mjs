// Slow links and large values for the swarm, and what must hold of the bytes that a ring sends.

import * as fc from 'fast-check';
import { addItem, direct } from './clients.mjs';
import { awaitHealth } from './health.mjs';
import { checkReplicas, namedKeys } from './limits.mjs';

/** The manual's limit, less room for an item. */
const VALUE_BYTES_MAX = 2 ** 20 - 16;
/** A recovery has about as many bytes as one link carries in this time. */
const RECOVERY_SECONDS = 6;
const VALUES_MAX = 48;
/** The bytes that a recovery may send, as a multiple of those that had to move. */
const OVERHEAD_MAX = 1.3;
/** Longer than the interval of anti-entropy. */
const QUIET_MS = 11_000;
/** Gossip and Merkle roots, for each node and second. */
const IDLE_BYTES_MAX = 2_000;

/** The bandwidth of every socket in each direction, the size of large values, and a last fault. */
export const traffic = fc.oneof(
  { weight: 2, arbitrary: fc.constant(undefined) },
  fc.record(
    {
      mbit: fc.constantFrom(0.5, 1, 2, 4, 10),
      valueBytes: fc.constantFrom(5_000, 20_000, 50_000, 100_000, 300_000, VALUE_BYTES_MAX),
      fault: fc.constantFrom('outage', 'outage', 'lost disk', 'join'),
    },
    { noNullPrototype: true },
  ),
);

export const TRAFFIC_STEPS = {
  /** In a run with slow links, a large value is written while later steps happen. */
  writeLarge: {
    weight: 3,
    fields: { node: fc.nat(11) },
    run({ world, oracle }, { node }) {
      if (!world.traffic) return;
      const send = direct(world.machines[node % world.machines.length]);
      oracle.count('large value');
      void addItem(oracle, send, `large-${oracle.writes.size}`, true, world.traffic.valueBytes);
    },
  },
};

/** Writes new keys, one at a time, and returns them. */
export async function writeValues({ scheduler }, machine, count, bytes) {
  const [keys, value] = [[], '.'.repeat(bytes)];
  for (let i = 0; i < count; i++) {
    const key = `bulk-${i}`;
    const { value: reply } = await scheduler.settle(direct(machine)({ kind: 'put', key, value }));
    if (reply?.outcome === 'ok') keys.push(key);
  }
  await scheduler.pass(1_500);
  return keys;
}

/** Returns about how many bytes of large values a journal has. */
function paddingOn({ disk }) {
  const runs = disk.bytes.toString('latin1').match(/\.{64}\.*/g) ?? [];
  return runs.reduce((sum, run) => sum + run.length, 0);
}

/**
 * Lets one node of a ring at rest miss large values, and recover them over slow links. The ring must
 * become healthy, and send little more than its nodes store. Returns `{ sent, needed, ms }`.
 */
export async function checkSlowRecovery(run, members, converge) {
  const { world, oracle } = run;
  const { network, scheduler, config } = world;
  const { mbit, valueBytes, fault, values } = world.traffic;
  const [via, ...others] = members.filter(({ runtime }) => runtime !== 'worker');
  const repairs = [config.hinted_handoff, config.anti_entropy, config.safe_recovery];
  if (others.length === 0 || repairs.includes(false) || world.isFull) return;
  const victim = others.at(-1);
  world.log(`last fault: ${fault} (${victim.name})`);
  const fitting = Math.ceil((RECOVERY_SECONDS * Math.min(mbit, 2) * 125_000) / valueBytes);
  if (fault === 'outage') oracle.stop(victim);
  const keys = await writeValues(world, via, values ?? Math.min(fitting, VALUES_MAX), valueBytes);
  if (fault === 'lost disk') {
    oracle.stop(victim);
    await victim.disk.cut(0);
    victim.seeds = [via.name];
  }
  const stored = new Map(world.machines.map((machine) => [machine, paddingOn(machine)]));
  const [before, began] = [network.paddedBytes, scheduler.now];
  network.mbit = mbit;
  if (fault === 'join') world.addServer({ runtime: 'process', seeds: [via.name] });
  else victim.start();
  const recovered = await converge(world);
  const ms = scheduler.now - began;
  // A ring with fewer than N members is degraded, whatever its replicas have.
  if (recovered.length < config.n) await checkReplicas(world, recovered);
  await awaitHealth(run, via);
  const sent = network.paddedBytes - before;
  const gained = (machine) => Math.max(0, paddingOn(machine) - (stored.get(machine) ?? 0));
  const needed = world.machines.reduce((sum, machine) => sum + gained(machine), 0);
  // Each other replica may send one value before the receiver has chosen its source.
  if (sent > OVERHEAD_MAX * needed + config.n * Math.max(valueBytes, 2 ** 14)) {
    throw new Error(`the ring sent ${sent} bytes after the ${fault}, but ${needed} had to move`);
  }
  if (needed > 0) oracle.count(`slow recovery: ${fault}`);
  if (fault !== 'lost disk' && keys.length > 0) await checkSlowRead(run, recovered, keys[0]);
  network.mbit = Infinity;
  return { sent, needed, ms };
}

/** A healthy ring may fail to read a stored key in time, but must not report it as missing. */
async function checkSlowRead({ world, oracle }, members, key) {
  const replicas = world.limits.replicasOf(members[0], key);
  const via = members.find(({ id }) => !replicas.includes(id)) ?? members[0];
  const { value: read } = await world.scheduler.settle(direct(via)({ kind: 'get', key }));
  oracle.count(`slow read: ${read.outcome}`);
  if (read.outcome === 'ok' && read.values.length === 0) {
    throw new Error(`${via.name} reports the stored key ${key} as missing`);
  }
  await world.network.drain();
}

/** A ring that has recovered sends no values, and little else. Refused keys are offered for ever. */
export async function checkQuiet({ world, oracle }) {
  const { network, scheduler, machines } = world;
  if (namedKeys(world).length > 0) return;
  await scheduler.pass(1_000);
  // A removed node that is left running is told the membership in every gossip round.
  const members = machines.filter((one) => one.status()?.membership === 'member');
  const bytes = () => members.reduce((sum, { id }) => sum + (network.bytesTo.get(id) ?? 0), 0);
  const [before, paddedBefore] = [bytes(), network.paddedBytes];
  await scheduler.pass(QUIET_MS);
  const [sent, values] = [bytes() - before, network.paddedBytes - paddedBefore];
  if (values > 0 || sent > (IDLE_BYTES_MAX * machines.length * QUIET_MS) / 1000) {
    throw new Error(`the ring is not quiet: it sent ${sent} bytes, ${values} of them with values`);
  }
  oracle.count('quiet ring');
}
