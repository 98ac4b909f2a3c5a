// Small limits and bad disks for the swarm, and what must hold at them.

import * as fc from 'fast-check';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { importRecords } from '../../www/server/http/routes/import';
import { PeerHost } from '../../www/shared/host/peerhost';
import { addItem, bytesOf, DEFAULTS, direct } from './clients.mjs';
import { Disk, RING } from './machines.mjs';
import { Thread } from './scheduler.mjs';

export const NO_LIMITS = { siblings: 256, records: 10_000_000, hints: 1_000_000 };
/** Anti-entropy compares a node with one other replica in this time. */
const EXCHANGE_MS = 10_000;

const node = fc.nat(11);
const duration = fc.constantFrom(400, 4_000, 12_000, Infinity);
const pick = ({ machines }, index) => machines[index % machines.length];

/** Half of the runs have the product's limits. The others have a small one for siblings at least. */
export const limits = fc.oneof(
  fc.constant(NO_LIMITS),
  fc.record(
    {
      siblings: fc.constantFrom(2, 2, 3, 4),
      records: fc.constantFrom(NO_LIMITS.records, NO_LIMITS.records, 4, 16),
      hints: fc.constantFrom(NO_LIMITS.hints, 1, 3),
    },
    { noNullPrototype: true },
  ),
);

/** Gives every node of a world its limits when its host opens it, and remembers the nodes. */
export class Limits {
  #peers = new Map();

  constructor(given = NO_LIMITS) {
    Object.assign(this, NO_LIMITS, given);
  }

  globals(world) {
    const [limits, { setFormerMembers }] = [this, Peer.prototype];
    function onOpen(...former) {
      limits.#peers.set(this.node(), this);
      limits.#cover(this, world.machines);
      limits.#apply(this);
      setFormerMembers.call(this, ...former);
    }
    return [[Peer.prototype, 'setFormerMembers', onOpen]];
  }

  peerOf({ id }) {
    return this.#peers.get(id);
  }

  #apply(peer) {
    peer.setLimits(this.siblings, this.records, this.hints);
  }

  /**
   * A node redirects its hints as it opens, before it can be given a limit. If that has merged too
   * many siblings, the ring's limit rises: no real node holds a record that exceeds the limit.
   */
  #cover(peer, machines) {
    if (this.siblings === NO_LIMITS.siblings) return;
    const { keys, hints } = peer.state();
    const records = [...Object.values(keys), ...hints.map(({ versions }) => versions)];
    const most = Math.max(...records.map(({ length }) => length));
    if (most <= this.siblings) return;
    this.siblings = most;
    for (const { id, isRunning } of machines) if (isRunning) this.#apply(this.#peers.get(id));
  }

  /** Returns the versions and hints of a running machine. */
  stateOf({ id }) {
    return this.#peers.get(id).state();
  }

  replicasOf({ id }, key) {
    return Array.from(this.#peers.get(id).replicasOf(bytesOf(key)));
  }

  /** Leaves a running node only its limit of siblings. */
  makeRoom({ id }) {
    this.#peers.get(id).setLimits(this.siblings, NO_LIMITS.records, NO_LIMITS.hints);
  }

  /** The operator makes room, and repairs the disks. The limit of siblings stays. */
  lift(machines) {
    Object.assign(this, NO_LIMITS, { siblings: this.siblings });
    for (const machine of machines) {
      machine.disk.capacity = Infinity;
      machine.disk.resume();
      if (machine.isRunning) this.makeRoom(machine);
    }
  }
}

function endLater({ scheduler }, ms, end) {
  if (ms < Infinity) scheduler.clock.setTimeout(end, ms);
}

export const LIMIT_STEPS = {
  /** Every node takes blind writes of one key at the same moment. */
  pile: {
    weight: 3,
    fields: { key: fc.nat(7), count: fc.integer({ min: 1, max: 2 }) },
    run({ world, oracle }, { key, count }) {
      for (const machine of world.machines) {
        for (let i = 0; i < count; i++) void addItem(oracle, direct(machine), `key-${key}`, true);
      }
    },
  },

  /** Another program leaves so many bytes free. */
  fillDisk: {
    weight: 2,
    fields: { node, free: fc.constantFrom(0, 0, 300, 1_500, 4_000), ms: duration },
    run({ world, oracle }, { node, free, ms }) {
      const { disk } = pick(world, node);
      oracle.count('full disk');
      disk.capacity = disk.bytes.length + free;
      endLater(world, ms, () => (disk.capacity = Infinity));
    },
  },

  stallDisk: {
    weight: 1,
    fields: { node, ms: fc.constantFrom(400, 4_000, 12_000) },
    run({ world, oracle }, { node, ms }) {
      const { disk } = pick(world, node);
      oracle.count('stalled disk');
      disk.stall();
      endLater(world, ms, () => disk.resume());
    },
  },
};

/** Returns the keys that every running member names as refused. */
export function namedKeys({ machines }) {
  const statuses = machines
    .map((one) => one.status())
    .filter((one) => one?.membership === 'member');
  const [first = [], ...others] = statuses.map((one) => one.refused_keys.map(({ key }) => key));
  return first.filter((key) => others.every((named) => named.includes(key)));
}

/** Returns the keys that a node still has to pass on: its hints, and others' once it has left. */
export function heldForOthers({ limits, config }, machine) {
  const { keys, hints, is_member } = limits.stateOf(machine);
  const hinted = config.hinted_handoff === false ? [] : hints.map(({ key }) => key);
  const isAstray = (key) => !limits.replicasOf(machine, key).includes(machine.id);
  return [...hinted, ...(is_member ? [] : Object.keys(keys).filter(isAstray))];
}

/** Whether a leaving node has one partition left, and knows of keys that it may wait for. */
export function keepsLastPartition(status) {
  const own = status?.members.find(({ name }) => name === status.node);
  return own?.membership === 'leaving' && own.partitions === 1 && status.refused_keys.length > 0;
}

/** Returns the keys whose replicas store different values. */
function divergentKeys({ limits, machines }, members) {
  // A leaving node may keep its last partition for a refused key.
  const isReplica = (one) => members.includes(one) || keepsLastPartition(one.status());
  const stores = new Map(
    machines.filter(isReplica).map((one) => [one.id, limits.stateOf(one).keys]),
  );
  const keys = new Set([...stores.values()].flatMap(Object.keys));
  const valuesOn = (id, key) =>
    (stores.get(id)?.[key] ?? []).map(({ value }) => JSON.stringify(value));
  return [...keys].filter((key) => {
    const copies = limits.replicasOf(members[0], key).map((id) => valuesOn(id, key).sort().join());
    return new Set(copies).size > 1;
  });
}

/** Waits until every key has its N replicas or is named as refused. No client reads meanwhile. */
export async function checkReplicas(world, members) {
  if (world.config.anti_entropy === false) return;
  const unnamed = () => {
    const named = namedKeys(world);
    return divergentKeys(world, members).filter((key) => !named.includes(key));
  };
  const ms = 2 * EXCHANGE_MS * (members.length + 1);
  if (!(await world.scheduler.until(() => unnamed().length === 0, ms, 2_500))) {
    throw new Error(`keys lack replicas, and are not named: ${unnamed()}`);
  }
}

/** Merges keys as the nodes advise, until no node holds versions that the replicas refuse. */
export async function mergeNamedKeys(world, oracle, members) {
  const { scheduler, config, machines } = world;
  const r = Math.min(config.n, members.length);
  const send = Object.assign((request) => direct(members[0])({ ...request, r }), {
    via: members[0].name,
  });
  for (let round = 0; round < 12 && namedKeys(world).length > 0; round++) {
    const keys = namedKeys(world);
    oracle.count('merge of refused keys');
    if (machines.some((one) => heldForOthers(world, one).length > 0))
      oracle.count('refused version held');
    await scheduler.settle(Promise.all(keys.map((key) => addItem(oracle, send, key))));
    await scheduler.pass(7_000);
  }
  if (config.versioning !== 'record-clock' || namedKeys(world).length === 0) return;
  // A record with one clock moves only whole, so a full one waits for ever. It must still exist.
  world.limits.siblings = NO_LIMITS.siblings;
  world.limits.lift(machines);
  await scheduler.pass(7_000);
}

/** Imports records into a new node. Only a key with too many siblings may be incomplete there. */
export async function checkRestore(world, oracle, records) {
  const { scheduler } = world;
  const thread = new Thread(scheduler, 'restored');
  const start = { ...RING, name: 'restored' };
  const options = JSON.stringify({ ...start, found: true, config: { n: 1, r: 1, w: 1 } });
  const restore = async () => {
    const host = await PeerHost.start({
      ...start,
      make: (journal) => new Peer(options, journal),
      packets: Peer,
      journal: new Disk(scheduler),
      targets: [],
      defer: (turn) => setTimeout(turn, 0),
      log() {},
    });
    thread.cleanups.add(() => void host.stop());
    world.limits.makeRoom({ id: host.id });
    const result = await importRecords(host, records);
    const reads = await Promise.all(records.map(({ key }) => host.get(key, DEFAULTS)));
    return { result, stored: reads.map(({ versions }) => versions.length) };
  };
  const { value, error } = await scheduler.settle(thread.run(restore));
  thread.end();
  if (!value) return scheduler.fail(`an export cannot be restored: ${error?.message}`);
  const { siblings } = world.limits;
  const stored = records.map(({ versions }) => Math.min(versions.length, siblings));
  const refused = records.flatMap(({ versions }, i) => (versions.length > siblings ? i : []));
  const expected = [stored, refused, records.length - refused.length];
  const found = [value.stored, value.result.refused.map(({ index }) => index), value.result.keys];
  if (refused.length > 0) oracle.count('restore with a refused key');
  if (JSON.stringify(found) !== JSON.stringify(expected)) {
    scheduler.fail(`a restore gave ${JSON.stringify(found)}, not ${JSON.stringify(expected)}`);
  }
}
