// What must hold during a run. The limits and rules here are those of the manual, written out again
// on purpose: the oracle imports none of them from the product.

import { createHash } from 'node:crypto';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { RING } from './machines.mjs';
import { itemsIn, Writes } from './writes.mjs';

const MIB = 2 ** 20;
const PACKET_BYTES_MAX = 1.25 * MIB;
/** Handshakes and liveness messages do not count toward a link's limit. */
const UNREAD_BYTES_MAX = 20 * MIB + 4_096;
export const REQUESTS_MAX = 1_024;
export const OBSERVERS_MAX = 32;
/** A timer for each pending request, and some for links and rounds. */
const TIMERS_MAX = REQUESTS_MAX + 4 * 256;
export const FAULT_MS = 120_000;

export class Oracle {
  writes = new Writes(() => this.scheduler.now);
  /** While the nodes change their versioning in turn, the one that some still have. */
  formerVersioning = undefined;
  /** The partition in effect: `{ side, until, enforcers, page }`. The rest are the other side. */
  partition = null;
  /** For each machine that was killed, the time until which it must stay down. */
  killed = new Map();
  /** The members that removals must leave. It is 0 until the ring has formed, and after force. */
  membersMin = 0;
  /** How much the checks have had to judge, and how often each procedure was carried out. */
  counts = { acknowledged: 0, refused: 0, excused: 0, partitioned: 0, removals: 0 };
  /** A digest of all messages with their times. */
  #trace = createHash('md5');
  /** What `#copiesOn` has found, by the journal's bytes. */
  #copies = new WeakMap();
  diskLostAt = -1;

  constructor(world) {
    this.world = world;
    this.scheduler = world.scheduler;
    world.onMachine = (machine) => {
      machine.disk.onErase = () => this.#onDiskLost(machine);
    };
    world.network.onPacket = (thread, packet) => this.#onSend(thread, packet);
    world.network.onQueue = (sender, receiver, data) => this.#onQueue(sender, receiver, data);
  }

  /** Returns replacements that show the oracle every received packet, and every request to join. */
  globals() {
    const [oracle, { receive, join }] = [this, Peer.prototype];
    function checked(packet) {
      oracle.#checkCrossing(this.node(), Peer.sender(packet), 'received a packet from');
      oracle.onReceived?.(this.node(), Peer.sender(packet));
      return receive.call(this, packet);
    }
    function noted(via) {
      const machine = oracle.world.machines.find(({ id }) => id === this.node());
      if (machine?.removal && !this.isMember()) machine.removal.hasAskedToJoin = true;
      return join.call(this, via);
    }
    return [
      [Peer.prototype, 'receive', checked],
      [Peer.prototype, 'join', noted],
    ];
  }

  digest() {
    return this.#trace.digest('hex');
  }

  count(name) {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  /** Returns a new item, which the caller is about to add to the items that it has seen. */
  beginWrite(key, seen, via) {
    const { versioning = 'dotted', forward_puts } = this.world.config;
    return this.writes.begin({
      key,
      seen,
      via: forward_puts ? undefined : via,
      versioning: versioning === 'dotted' ? (this.formerVersioning ?? versioning) : versioning,
    });
  }

  endWrite(item, outcome) {
    this.writes.end(item, outcome);
    if (outcome === 'ok') this.counts.acknowledged += 1;
    if (outcome === 'refused') this.counts.refused += 1;
  }

  /** Ends a server's process, and with it the faults that it does not store. */
  stop(machine) {
    this.#forgetFaults(machine);
    machine.wasStopped = true;
    machine.thread.end();
  }

  stopTab() {
    for (const one of this.world.machines) if (one.runtime === 'worker') this.#forgetFaults(one);
    this.world.stopTab();
  }

  /** A stopped server loses its folder, and with it even the faults that it had stored. */
  loseFolder(machine) {
    this.#forgetFaults(machine, false);
    return machine.loseFolder();
  }

  #forgetFaults(machine, areStored = machine.keepsFaults) {
    if (areStored) return;
    this.killed.delete(machine);
    this.partition?.enforcers.delete(machine.id);
  }

  /** The checks that follow every step. */
  check() {
    const { machines } = this.world;
    for (const machine of machines) {
      const { name, disk } = machine;
      const refused = itemsIn(disk.bytes.toString('latin1')).find(
        (item) => this.writes.get(item)?.outcome === 'refused',
      );
      if (refused) this.scheduler.fail(`the refused write ${refused} is in the journal of ${name}`);
      if (!machine.isRunning) continue;
      if (this.scheduler.now < (this.killed.get(machine) ?? 0)) {
        this.scheduler.fail(`${name} runs although its kill has not ended`);
      }
      const { members, journal_damage } = machine.status();
      const count = members.filter(({ membership }) => membership === 'member').length;
      // With random tokens, one node founds a ring that has lost all its disks, and the others join.
      const hasRandomTokens = this.world.config.partitioning?.tokens_per_node;
      // Damage can leave a node with a view from the time when the ring was still forming.
      const mayBeEarly = hasRandomTokens || journal_damage?.was_found_at_start;
      const isGrowing = mayBeEarly && count === members.length;
      if (members.length > 0 && !isGrowing && count < this.membersMin) {
        this.scheduler.fail(`removals have left ${count} members, as ${name} knows`);
      }
      const { observers } = machine.host.links.view();
      if (observers > OBSERVERS_MAX) this.scheduler.fail(`${name} has ${observers} observers`);
    }
  }

  #onSend(thread, packet) {
    const own = this.world.machine(thread.name)?.id;
    if (!this.partition || own !== Peer.sender(packet)) return;
    this.counts.partitioned += 1;
    for (const to of Peer.route(packet)) this.#checkCrossing(own, to, 'sent a packet to');
  }

  #checkCrossing(own, other, what) {
    const { side, until = 0, enforcers } = this.partition ?? {};
    if (this.scheduler.now >= until || !enforcers.has(own)) return;
    if (side.includes(own) === side.includes(other)) return;
    const [one, two] = [own, other].map((id) => this.world.machines.find((m) => m.id === id)?.name);
    this.scheduler.fail(`${one} ${what} ${two}, across the partition`);
  }

  #onQueue({ thread, unread }, receiver, data) {
    const { now } = this.scheduler;
    this.#trace.update(`${now} ${thread.name} ${receiver.thread.name}`).update(data);
    const fail = (what) => this.scheduler.fail(`${thread.name} ${what}`);
    if (data.length > PACKET_BYTES_MAX) fail(`sent a message of ${data.length} bytes`);
    if (unread > UNREAD_BYTES_MAX) fail(`queued ${unread} bytes for ${receiver.thread.name}`);
    if (thread.timers > TIMERS_MAX && !thread.isPaused) fail(`has ${thread.timers} timers`);
  }

  /** Notes the writes that all their replicas store. Only force may then lose one in a removal. */
  noteReplicated() {
    const { machines, config } = this.world;
    const disks = machines.map((machine) => this.#copiesOn(machine));
    if (disks.some(({ view }) => view !== disks[0].view)) return;
    for (const [item, write] of this.writes) {
      write.isReplicated ||= disks.filter(({ kept }) => kept.has(item)).length >= config.n;
    }
  }

  /** Returns the N replicas of a key if all of them store it, and all disks have the same view. */
  fullReplicasOf(key) {
    const { machines, config } = this.world;
    const disks = machines.map((machine) => ({ ...this.#copiesOn(machine), machine }));
    const isDamaged = machines.some(({ disk }) => disk.hasLatentDamage);
    if (isDamaged || disks.some(({ view }) => view !== disks[0].view)) return [];
    const hasKey = ({ kept }) => [...kept].some((item) => this.writes.get(item)?.key === key);
    const replicas = disks.filter(hasKey).map(({ machine }) => machine);
    return replicas.length >= config.n ? replicas : [];
  }

  /**
   * A node has just answered that the ring is healthy. Each write that was acknowledged before the
   * question, and that a running node still stores, must be in the journals of N replicas. The
   * nodes in `gone` do not count as running.
   */
  checkHealthy(askedAt, gone = []) {
    const { machines, config } = this.world;
    const disks = machines.map((machine) => ({ ...this.#copiesOn(machine), machine }));
    if (
      this.diskLostAt >= askedAt ||
      machines.some(({ disk }) => disk.hasLatentDamage) ||
      disks.some(
        ({ isMoving, machine }) =>
          isMoving && machine.isRunning && machine.status().membership === 'member',
      )
    )
      return;
    const running = disks.filter(({ machine }) => machine.isRunning && !gone.includes(machine.id));
    for (const [item, { key, outcome, endedAt }] of this.writes) {
      const isStored = running.some(({ all }) => all.has(item));
      if (outcome !== 'ok' || endedAt >= askedAt || !isStored) continue;
      if (this.writes.mayBeDiscarded(item)) continue;
      this.count('write of a healthy ring');
      // A node that has just begun to leave is still a replica, before any member knows of that.
      const isHolder = ({ kept, all, isMoving, replicasOf, machine }) =>
        kept.has(item) ||
        (isMoving && all.has(item) && replicasOf(key).some(({ id }) => id === machine.id));
      const holders = disks.filter(isHolder).map(({ machine }) => machine.name);
      if (holders.length >= config.n) continue;
      this.scheduler.fail(`asked at ${askedAt} ms, the ring is healthy with ${item} on ${holders}`);
    }
  }

  /** Returns the items on the disks of the nodes that a status lists as replicas of something. */
  itemsOnMembers({ members }) {
    const isListed = ({ id }) => members.some((one) => one.id === id && one.partitions > 0);
    const disks = this.world.machines.filter(isListed).map((one) => this.#copiesOn(one));
    return new Set(disks.flatMap(({ all }) => [...all]));
  }

  /**
   * The operator deletes the folder of a removed node. A node that was down takes with it the
   * writes that had not reached their other replicas. All else must survive, unless the removal
   * said that it abandons partitions.
   */
  onDiscarded(machine, hasAbandoned) {
    const isExcused = ({ isReplicated }) => hasAbandoned || !isReplicated;
    const lost = this.#copiesOn(machine).all;
    const others = this.#copiesBeside(machine);
    for (const item of lost) {
      const write = this.writes.get(item);
      const survives = others.some(({ kept }) => kept.has(item));
      if (!survives && isExcused(write)) this.#excuse(write);
    }
  }

  onRestored(machine, backup) {
    const restored = this.#copiesOn(machine, backup).all;
    this.#onDiskLost(machine, restored);
    for (const [item, write] of this.writes) write.isReplicated &&= restored.has(item);
  }

  /** The ring has settled. A write or a tombstone that some disk has kept has no excuse. */
  revokeExcuses() {
    for (const machine of this.world.machines) {
      for (const item of this.#copiesOn(machine).all) {
        const write = this.writes.get(item);
        if (write) write.mayBeLost = false;
      }
    }
  }

  /** Excuses the writes that only hinted replicas hold, for a ring that never hands those off. */
  excuseHints() {
    const disks = this.world.machines.map((machine) => this.#copiesOn(machine));
    for (const [item, write] of this.writes) {
      const isIn = (kind) => disks.some((disk) => disk[kind].has(item));
      if (isIn('all') && !isIn('kept')) this.#excuse(write);
    }
  }

  #excuse(write) {
    if (write.mustSurvive) return;
    if (write.outcome === 'ok' && !write.mayBeLost) this.counts.excused += 1;
    write.mayBeLost = true;
  }

  /**
   * A write that a disk loses may be lost from now on if no other disk has a copy of it. A copy that
   * is being handed over counts only if it still exists once the ring has settled, because the lost
   * disk may have confirmed the handover.
   */
  #onDiskLost(machine, restored = new Set()) {
    this.diskLostAt = this.scheduler.now;
    this.world.mayBeForgotten = new Set(this.world.discarded);
    const { all: lost, replicasOf } = this.#copiesOn(machine);
    const disks = this.#copiesBeside(machine);
    const isLeaving = ({ name }) => this.world.machine(name)?.wasAskedToLeave;
    for (const [item, write] of this.writes) {
      // A leaving node is responsible for a write only while it is a replica of the key.
      if (lost.has(item)) write.isReplicated &&= replicasOf(write.key).some(isLeaving);
      // A journal with latent damage no longer shows all that its node had stored.
      const wasStored = lost.has(item) || machine.disk.hasLatentDamage;
      const survives = disks.some(({ all, kept }) => (lost.has(item) ? kept : all).has(item));
      if (wasStored && !survives && !restored.has(item)) this.#excuse(write);
    }
  }

  #copiesBeside(machine) {
    const others = this.world.machines.filter((other) => other !== machine);
    return others.map((other) => this.#copiesOn(other));
  }

  /** Returns all items in a journal, and those that its node is sure to keep as a replica. */
  #copiesOn({ name, id, disk }, bytes = disk.bytes) {
    const known = this.#copies.get(bytes);
    if (known) return known;
    const config = { partitioning: this.world.config.partitioning };
    const peer = new Peer(JSON.stringify({ ...RING, name, config }), bytes);
    const { keys, hints } = peer.state();
    const { members, moving_partitions } = peer.status();
    const view = members.map((one) => [one.name, one.membership, one.partitions]).join();
    const names = [...Object.keys(keys), ...hints.map(({ key }) => key)];
    const reports = new Map(names.map((key) => [key, peer.report([key], 0, '').named[0]]));
    peer.free();
    const isKept = ([key]) => moving_partitions === 0 && reports.get(key).replicas.includes(id);
    const kept = Object.entries(keys).filter(isKept);
    // Only a report shows a tombstone that stands beside a value.
    const tombstoneOf = (key, counts) => {
      const versions = reports.get(key).copies.flatMap((one) => (counts(one) ? one.versions : []));
      const isStored = versions.some(({ version }) => version.deleted);
      return isStored ? (this.writes.tombstones.get(key) ?? []) : [];
    };
    const tombstones = names.flatMap((key) => tombstoneOf(key, () => true));
    const keptTombstones = kept.flatMap(([key]) =>
      tombstoneOf(key, (one) => one.hint_for === null),
    );
    const copies = {
      all: new Set([...itemsIn(JSON.stringify([keys, hints])), ...tombstones]),
      kept: new Set([...itemsIn(JSON.stringify(kept)), ...keptTombstones]),
      view,
      isMoving: moving_partitions > 0,
      replicasOf: (key) => members.filter((one) => reports.get(key).replicas.includes(one.id)),
    };
    this.#copies.set(bytes, copies);
    return copies;
  }
}
