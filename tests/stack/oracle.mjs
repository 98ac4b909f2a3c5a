// What must hold during a run. The limits and rules here are those of the manual, written out again
// on purpose: the oracle imports none of them from the product.

import { createHash } from 'node:crypto';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { RING } from './machines.mjs';

const MIB = 2 ** 20;
const PACKET_BYTES_MAX = 1.25 * MIB;
/** Handshakes and liveness messages do not count toward a link's limit. */
const UNREAD_BYTES_MAX = 20 * MIB + 4_096;
export const REQUESTS_MAX = 1_024;
export const OBSERVERS_MAX = 32;
/** A timer for each pending request, and some for links and rounds. */
const TIMERS_MAX = REQUESTS_MAX + 4 * 256;
export const FAULT_MS = 120_000;

/** An item has four digits or more, because a journal's checksums can spell a shorter one. */
export const itemsIn = (text) => text.match(/<\d{4,}>/g) ?? [];

export class Oracle {
  /** For each item that a client has added to a key: `{ key, outcome, mayBeLost }`. */
  writes = new Map();
  /** The partition in effect: `{ side, until, enforcers, page }`. The rest are the other side. */
  partition = null;
  /** For each machine that was killed, the time until which it must stay down. */
  killed = new Map();
  /** Whether the ring has had all its founders, so that only removals can make it smaller. */
  isFormed = false;
  /** How much the checks have had to judge. */
  counts = { acknowledged: 0, refused: 0, excused: 0, partitioned: 0, removals: 0 };
  /** A digest of all messages with their times. */
  #trace = createHash('md5');

  constructor(world) {
    this.world = world;
    this.scheduler = world.scheduler;
    world.onMachine = (machine) => {
      machine.disk.onErase = () => this.#onDiskLost(machine);
    };
    world.network.onPacket = (thread, packet) => this.#onSend(thread, packet);
    world.network.onQueue = (sender, receiver, data) => this.#onQueue(sender, receiver, data);
  }

  /** Returns a replacement that shows the oracle every packet that reaches a node. */
  globals() {
    const [oracle, { receive }] = [this, Peer.prototype];
    function checked(packet) {
      oracle.#checkCrossing(this.node(), Peer.sender(packet), 'received a packet from');
      return receive.call(this, packet);
    }
    return [[Peer.prototype, 'receive', checked]];
  }

  digest() {
    return this.#trace.digest('hex');
  }

  /** Returns a new item, which the caller is about to add to the key. */
  beginWrite(key) {
    const item = `<${String(this.writes.size).padStart(4, '0')}>`;
    this.writes.set(item, { key, outcome: 'pending', mayBeLost: false });
    return item;
  }

  endWrite(item, outcome) {
    this.writes.get(item).outcome = outcome;
    if (outcome === 'ok') this.counts.acknowledged += 1;
    if (outcome === 'refused') this.counts.refused += 1;
  }

  /** Returns the acknowledged items of a key that a read should have returned. */
  missingFrom(key, found) {
    const isDue = (write) => write.key === key && write.outcome === 'ok' && !write.mayBeLost;
    const due = [...this.writes].filter(([, write]) => isDue(write));
    return due.map(([item]) => item).filter((item) => !found.includes(item));
  }

  /** The checks that follow every step. */
  check() {
    const { machines, config } = this.world;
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
      const { members } = machine.status();
      const count = members.filter(({ membership }) => membership === 'member').length;
      if (this.isFormed && members.length > 0 && count < Math.max(config.r, config.w)) {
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
    const [one, two] = [own, other].map((id) => this.world.machines.find((m) => m.id === id).name);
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

  /**
   * A write may be lost from now on if no other disk has a copy of it. A copy that is being handed
   * over does not count if the lost disk had the write too: it may have confirmed the handover.
   */
  #onDiskLost(machine) {
    const lost = this.#copiesOn(machine).all;
    const others = this.world.machines.filter((other) => other !== machine);
    const disks = others.map((other) => this.#copiesOn(other));
    for (const [item, write] of this.writes) {
      const survives = disks.some(({ all, kept }) => (lost.has(item) ? kept : all).has(item));
      if (survives || write.mayBeLost) continue;
      write.mayBeLost = true;
      if (write.outcome === 'ok') this.counts.excused += 1;
    }
  }

  /** Returns all items in a journal, and those that its node is sure to keep as a replica. */
  #copiesOn({ name, disk }) {
    const peer = new Peer(JSON.stringify({ ...RING, name, config: this.world.config }), disk.bytes);
    const keys = new Set([...this.writes.values()].map(({ key }) => key));
    const views = [...keys].map((key) => peer.keyView(key));
    const isSettled = peer.status().moving_partitions === 0;
    peer.free();
    const replicas = views.flatMap(({ holders, walk }) =>
      holders.filter(
        ({ kind, node }) => kind === 'replica' && walk.some((one) => one.node === node),
      ),
    );
    const items = (copies) => new Set(itemsIn(JSON.stringify(copies)));
    return { all: items(views), kept: items(isSettled ? replicas : []) };
  }
}
