// Zones in the swarm for real rings: what a seed draws, the steps that strike a whole zone, and
// what must hold at the end.

import * as fc from 'fast-check';
import { direct } from './clients.mjs';
import { askHealth } from './health.mjs';
import { discardRemoved, fill, remove } from './procedures.mjs';

const PLAIN = { noNullPrototype: true };
const NAMES = ['West', 'Central', 'East', 'Zürich 2'];
const MACHINES = 24;
/** A zone's fair load divided by the largest load in it. */
const EFFICIENCY_MIN = 0.75;
/** Many gossip rounds, in each of which a node would move tokens if it wanted to. */
const REST_MS = 5_000;

const REMOVAL = { type: 'remove', via: 0, count: 1 };

const zone = fc.nat(3);

/** The members of the `index`th zone that has any. */
function nodesOf({ machines }, index) {
  const members = machines.filter((machine) => machine.zone && !machine.wasAskedToLeave);
  const zones = [...new Set(members.map((machine) => machine.zone))];
  return members.filter((machine) => machine.zone === zones[index % zones.length]);
}

/** Takes a step for one machine. A step first discards removed nodes, which shifts the indices. */
export async function strike(run, machine, step) {
  discardRemoved(run);
  const node = run.world.machines.indexOf(machine);
  if (node >= 0) await run.take({ ...step, node });
}

/** They are drawn apart from the other steps, and do nothing in a ring without zones. */
export const ZONE_STEPS = {
  /** Every node of a zone is killed, or loses its disk, while clients write. */
  zoneOutage: {
    fields: { zone, fault: fc.constantFrom('kill', 'loseDisk'), ms: fc.constantFrom(50, 12_000) },
    async run(run, step) {
      const { world, oracle } = run;
      for (const one of nodesOf(world, step.zone)) await strike(run, one, { type: step.fault });
      oracle.count('outage of a zone');
      await fill({ world, oracle }, step.zone);
      await world.scheduler.pass(step.ms);
    },
  },

  /** Removes the nodes of a zone one by one, down to its last. */
  retireZone: {
    fields: { zone },
    async run(run, step) {
      const { world, oracle } = run;
      for (const machine of nodesOf(world, step.zone).filter((one) => one !== world.keeper)) {
        const via = world.machines.find((one) => one.zone !== machine.zone && one.isRunning);
        if (!via || via.thread.isPaused || !world.machines.includes(machine)) return;
        if (machine.runtime === 'worker') await strike(run, machine, REMOVAL);
        else {
          oracle.noteReplicated();
          await world.scheduler.settle(remove({ world, oracle }, machine, via, false), 8_000);
        }
        await world.scheduler.pass(1_500);
      }
    },
  },

  /** A node joins a given zone, which may be new. */
  joinZone: {
    fields: { zone },
    async run({ world, take }, step) {
      world.nextZone = NAMES[step.zone];
      const hasServer = world.machines.some(({ runtime }) => runtime !== 'worker');
      await take({ type: hasServer ? 'addProcess' : 'addWorker', node: step.zone });
      world.nextZone = undefined;
    },
  },
};

const zoneStep = fc.oneof(
  ...Object.entries(ZONE_STEPS).map(([type, { fields }]) =>
    fc.record({ type: fc.constant(type), before: fc.nat(24), ...fields }, PLAIN),
  ),
);

/** What is under way when a zone is lost at the end, and for how long it has been. */
const move = fc.option(
  fc.record(
    {
      joins: fc.array(zone, { minLength: 1, maxLength: 3 }),
      removed: fc.constantFrom('none', 'none', 'running', 'dead'),
      node: fc.nat(11),
      ms: fc.constantFrom(30, 300, 1_500, 4_000),
    },
    PLAIN,
  ),
  { freq: 2, nil: undefined },
);

/** An operator's mistake, which health must notice. */
const mistake = fc.constantFrom(undefined, 'firewall', 'firewall', 'wrong zone');

/** Two thirds of the rings have one to four zones. `ofNodes` has the zone of each machine. */
export const zones = fc.option(
  fc.constantFrom(1, 2, 3, 3, 4).chain((count) => {
    const name = fc.constantFrom(...NAMES.slice(0, count));
    const ofNodes = fc.array(name, { minLength: MACHINES, maxLength: MACHINES });
    return fc.record(
      { ofNodes, steps: fc.array(zoneStep, { maxLength: 4 }), lost: zone, move, mistake },
      PLAIN,
    );
  }),
  { freq: 3, nil: undefined },
);

/** Returns the steps of a case, with those of its zones among them. */
export function stepsOf({ steps, zones: drawn }) {
  const all = [...steps];
  for (const step of drawn?.steps ?? []) all.splice(step.before % (all.length + 1), 0, step);
  return all;
}

/**
 * Returns each zone's load per node in the most even ring. It searches for the common load at which
 * the zones store all replicas. A zone stores at most one of each partition if there are N zones or
 * more, and otherwise at least one.
 */
function fairLoads(sizes, n, partitions) {
  const bound = sizes.length >= n ? Math.min : Math.max;
  const totals = (load) => sizes.map((size) => bound(size * load, partitions));
  let [low, high] = [0, partitions];
  while (high - low > 1e-6) {
    const load = (low + high) / 2;
    const isShort = totals(load).reduce((sum, one) => sum + one) < n * partitions;
    [low, high] = isShort ? [load, high] : [low, load];
  }
  return totals(high).map((total, at) => total / sizes[at]);
}

/** Every member is in its zone, replicas span the zones, loads are fair, and tokens rest. */
export async function checkZones({ world, oracle }, members) {
  const { config, scheduler, limits } = world;
  const status = members[0].status();
  const names = [...new Set(members.map((machine) => machine.zone))].sort();
  const inZone = (name) => members.filter((machine) => machine.zone === name);
  const expected = names.map((name) => [
    name,
    ...inZone(name)
      .map((one) => one.name)
      .sort(),
  ]);
  const found = status.zones.map((one) => [one.name, ...one.members]);
  if (`${found}` !== `${expected}`) throw new Error(`the zones are ${found}, not ${expected}`);
  oracle.count(`zones = ${names.length}`);
  const hasGone = (machine) => !names.includes(machine.zone);
  if (world.everyMachine.some(hasGone)) oracle.count('removal of the last node of a zone');

  for (let key = 0; key < 64; key++) {
    const replicas = limits.replicasOf(members[0], `spread-${key}`);
    const spanned = new Set(members.flatMap(({ id, zone }) => (replicas.includes(id) ? zone : [])));
    if (spanned.size === Math.min(config.n, names.length)) continue;
    throw new Error(`the replicas of a key are only in ${[...spanned]}, of ${names}`);
  }

  const { strategy, partitions } = status.partitioning;
  const sizes = names.map((name) => inZone(name).length);
  const fair = strategy === 3 ? fairLoads(sizes, config.n, partitions) : [];
  for (const { name, zone } of members) {
    const { partitions: load } = status.members.find((one) => one.name === name);
    const share = fair[names.indexOf(zone)];
    if (load > Math.max(Math.ceil(share), share / EFFICIENCY_MIN)) {
      throw new Error(`${name} stores ${load} partitions, where ${share.toFixed(1)} would be fair`);
    }
  }

  const tokens = () => `${limits.peerOf(members[0]).ring().owners}`;
  const before = tokens();
  await scheduler.pass(REST_MS);
  if (tokens() !== before) throw new Error('tokens go on moving');
}

/**
 * If the ring says that it would survive the loss of any zone, erases all disks of one. No write
 * may then lose its last copy. While R and W replicas remain, every key must be served too.
 * Returns whether it has erased any.
 */
export async function loseZone(run, members, index) {
  const { world, oracle } = run;
  const { scheduler, config } = world;
  const { value: health } = await scheduler.settle(askHealth(run, members[0]));
  if (!health?.survives_zone_loss || config.safe_recovery === false) return false;
  const { members: names, replicas_elsewhere } = health.zones[index % health.zones.length];
  const due = oracle.writes.due();
  for (const name of names) await strike(run, world.machine(name), { type: 'loseDisk' });
  const lost = due.filter((item) => oracle.writes.get(item).mayBeLost);
  if (lost.length > 0) throw new Error(`the last copies of ${lost} were on ${names}`);
  oracle.count('loss of a zone');
  if (!health.zone_loss.is_tolerated) return true;
  if (replicas_elsewhere < Math.max(config.r, config.w)) return true;
  const via = direct(members.find(({ name }) => !names.includes(name)));
  const serve = async (key) => {
    const read = await via({ kind: 'get', key });
    const put = await via({ kind: 'put', key: `after-${key}`, value: 'v' });
    const isValue = (write) => write.key === key && !write.deletedItems;
    const isMissing = due.some((item) => isValue(oracle.writes.get(item))) && !read.values?.[0];
    return read.error ?? put.error ?? (isMissing ? `${key} is missing` : []);
  };
  const { value: errors } = await scheduler.settle(
    Promise.all(oracle.writes.writtenKeys.map(serve)),
  );
  if (errors.flat().length > 0) throw new Error(`without ${names}: ${errors.flat()[0]}`);
  oracle.count('service without a zone');
  return true;
}
