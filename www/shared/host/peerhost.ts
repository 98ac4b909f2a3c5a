/**
 * A real node in a worker, a process or a Durable Object. Connects the `Driver` to the links, turns
 * client requests into promises, and restarts the node from its journal after a failure or a kill.
 */

import { REDIAL_MS_MAX, type Target } from '../links/dialler.ts';
import { type Connect, type LinkOwner, Links } from '../links/links.ts';
import { Agent, type AgentOptions } from '../observer/agent.ts';
import { type FaultState, Faults, type FaultTarget } from '../observer/faults.ts';
import type { Dial, Peer, PeerClass, Reply, RequestOptions } from '../peer.ts';
import { isTrap } from '../trap.ts';
import { type NodeZones, zonesOfNodes } from '../zones.ts';
import { Driver, type JournalWriter } from './driver.ts';
import type { FoundingOptions } from './founding.ts';
import { Operator } from './operator.ts';
import { OutageLog } from './outages.ts';
import { Refusals, withAdvice } from './refusals.ts';
import { failed, READ_GRACE_MS, REQUESTS_MAX, Requests } from './requests.ts';
import { type JournalReader, Scrubber } from './scrubber.ts';
import { Undialled } from './undialled.ts';
import { viewOf } from './view.ts';

export interface Journal extends JournalWriter, JournalReader {
  load(): Promise<Uint8Array>;
  /** What follows the first `length` bytes was torn, and is cut off. */
  cut(length: number): Promise<void>;
  /** Keeps the journal as it is now, for people to look at, and tells where. */
  setAside?(): Promise<string>;
}

/** Sees a node's traffic, and may keep its packets back. Only the worker of a page has one. */
export interface Gate {
  /** Returns true if it has taken the packet, to send it later. */
  detains(to: number, packet: Uint8Array): boolean;
  /** Returns true if it has taken a packet that has arrived, to pass it to `receive` later. */
  intercepts(packet: Uint8Array): boolean;
  /** Called before the node obeys an observer. */
  onObserver(id: number): void;
  /** Whether this observer stays connected, however long it is silent. */
  keepsObserver(id: number): boolean;
}

export interface HostOptions extends AgentOptions {
  ring: string;
  secret: string;
  make: (journal: Uint8Array) => Peer | Promise<Peer>;
  /** When a server's node founds a ring. */
  founding?: FoundingOptions;
  packets: Pick<PeerClass, 'route' | 'sender' | 'dialHandshake' | 'listenHandshake'>;
  journal: Journal;
  connect: Connect;
  gate?: Gate;
  /** Whom to keep a link to whatever the ring says. A label stands for a target in messages. */
  targets: readonly (Target & { label?: string })[];
  /** The module is of no more use: only a new process or object helps. */
  onTrap: (thrown: unknown) => void;
  /** Another process has this node's name and answers. Left out, it is told, and tried again. */
  onTaken?: () => void;
  /** There is a new link to a node. */
  onLinked?: () => void;
  /** Whether a node that was removed before this start joins again. */
  rejoins?: boolean;
  /** The member to join through. Any linked node serves if that one has not done so soon. */
  seed?: number;
  /** The members that an earlier host of this node knew, in case all have lost their disks. */
  formerMembers?: string[];
  formerZones?: NodeZones;
  /** Is given those two when the node is killed, for a later host. */
  onKilled?: (former: Pick<HostOptions, 'formerMembers' | 'formerZones'>) => void;
  /** In a class, no node can be removed against its will, and a participant removes only itself. */
  classRole?: 'presenter' | 'participant';
  /** The faults that were in effect when an earlier host of this node ended. */
  faults?: FaultState;
  /** Replaces parts of how faults are applied. */
  faultTarget?: Partial<FaultTarget>;
  /** Creates the error for a call that the node cannot serve now. */
  unavailable?: (reason: string) => Error;
  /** How long an append may take before the node refuses requests. */
  stallMs?: number;
  /** Runs `turn` after pending network input. */
  defer?: (turn: () => void) => void;
  log: (line: string) => void;
}

const STALL_MS = 5_000;
const AGAIN_MS = 1_000;
/** Who is refused tries again for ever; what is new of that is told, so often at most. */
const TOLD_MAX = 100;
/** A seed that runs refuses this node again within this time. */
const REFUSAL_MS = 3 * REDIAL_MS_MAX;
const SEED_MS = 3_000;

export class PeerHost {
  readonly ring: string;
  readonly links: Links;
  readonly operator: Operator;
  n = 0;
  /** The node's id. */
  id = 0;
  readonly #options: HostOptions;
  readonly #requests: Requests;
  readonly #refusals: Refusals;
  #faults!: Faults;
  #agent!: Agent;
  #peer: Peer | null = null;
  #incarnation = 0;
  #startedAt = 0;
  #driver: Driver | null = null;
  #scrubber: Scrubber | null = null;
  #dials: readonly Dial[] | null = null;
  /** True until the node is a member. A node that is removed later does not join again. */
  #isJoining = false;
  /** The members when the node was last killed. They outlast the loss of its disk. */
  #formerMembers: string[];
  #formerZones: NodeZones | undefined;
  #isStopped = false;
  /** The end of the restart that is in progress. */
  #restarting: Promise<void> = Promise.resolve();
  #restartTimer: ReturnType<typeof setTimeout> | null = null;
  readonly #told = new Set<string>();
  #lastRejection = { reason: '', until: 0 };

  private constructor(options: HostOptions) {
    this.#options = options;
    this.ring = options.ring;
    this.#formerMembers = options.formerMembers ?? [];
    this.#formerZones = options.formerZones;
    this.#requests = new Requests(options.clock, (timeout) =>
      this.#peer ? withAdvice(this.#peer, timeout) : timeout,
    );
    this.#refusals = new Refusals(options.log);
    this.operator = new Operator({
      call: (work) => this.#call(work),
      unavailable: this.#unavailable,
      log: options.log,
      seeds: options.targets.map(({ label, name, address }) => label ?? (name || address)),
      refusals: this.#refusals,
      founding: options.founding,
      connected: () => this.links.nodes(),
      stall: () => this.#stall(),
      sendProbe: (...probe) => this.#agent.sendProbe(...probe),
      joinError: () => (Date.now() < this.#lastRejection.until ? this.#lastRejection.reason : null),
    });
    this.links = new Links(this.#linkOwner(), options.connect);
  }

  /** Throws the node's sentence when the options or the journal are not for it. */
  static async start(options: HostOptions): Promise<PeerHost> {
    const host = new PeerHost(options);
    const peer = await host.#open();
    host.id = peer.node();
    host.operator.founding.onStart(peer);
    host.#acceptObservers();
    if (host.isKilled()) peer.free();
    else host.#run(peer);
    return host;
  }

  #linkOwner(): LinkOwner {
    const { packets, secret, name, onTaken, gate } = this.#options;
    const undialled = new Undialled();
    return {
      isReady: () => this.#peer !== null,
      node: () => this.id,
      hello: () => this.#living().hello(),
      greet: (bytes) => this.#call((peer) => peer.greet(bytes)),
      route: (packet) => packets.route(packet),
      sender: (packet) => packets.sender(packet),
      receive: (packet) => {
        if (!gate?.intercepts(packet)) this.receive(packet);
      },
      keepsObserver: (id) => gate?.keepsObserver(id) ?? false,
      dialHandshake: (hello, dialled) => packets.dialHandshake(secret, hello, dialled),
      listenHandshake: () => packets.listenHandshake(secret, name),
      envelope: (bytes, link) => {
        if (link.observer !== null) gate?.onObserver(link.observer);
        this.#agent.receive(bytes, link);
      },
      relayed: (node) => this.#tellOnce(undialled.onRelayed(node, this.#dials)),
      linked: (node) => {
        undialled.onLinked(node);
        if (this.#peer) this.#call((peer) => peer.linked(node));
        if (this.#seeds().includes(node)) this.join(node);
        this.#options.onLinked?.();
      },
      alien: (...rejection) => this.#onRejected(...rejection),
      taken: () => {
        if (this.#isStopped) return;
        if (onTaken) onTaken();
        else this.#tellOnce('another running process already uses this node’s name');
      },
    };
  }

  /** Whoever is at an address that this node has dialled does not accept it. */
  #onRejected(address: string, reason: string, isConflict = false, lacksZones = false): void {
    // A node that has lost its disk learns here that its next hello must claim zones.
    if (isConflict && this.#call((peer) => peer.expectZones(lacksZones)) && lacksZones) return;
    this.#lastRejection = { reason, until: Date.now() + REFUSAL_MS };
    const member = this.#dials?.find((dial) => dial.address === address);
    // The member may have connected since. No further handshake would then end the conflict.
    if (member && isConflict && !this.links.nodes().includes(member.node))
      this.#call((peer) => peer.onConflict(member.node, reason));
    const how = this.isMember() ? 'cannot connect to' : 'cannot join through';
    // Each attempt within a browser has a channel of its own, whose number means nothing.
    const other = address.startsWith('channel:') ? 'a node in this browser' : address;
    this.#tellOnce(`${how} ${other}: ${reason}`);
  }

  #acceptObservers(): void {
    const { journal, log, faults, faultTarget } = this.#options;
    const target: FaultTarget = {
      kill: () => this.#kill(),
      erase: () => journal.cut(0),
      restart: () => this.#restart(),
      partition: (partition) => this.links.partition(partition),
      store: () => undefined,
      log,
      ...faultTarget,
    };
    this.#faults = new Faults(target, faults);
    this.#agent = new Agent(this.#options, {
      links: this.links,
      faults: this.#faults,
      id: () => this.id,
      running: () =>
        this.#peer && {
          peer: this.#peer,
          incarnation: this.#incarnation,
          journalBytes: this.#driver?.journalBytes,
        },
      conflicts: () => this.#peer?.conflicts() ?? [],
      needsFounding: () => this.needsFounding(),
      request: (submit, isWrite) => (isWrite ? this.#request(submit, 0) : this.#read(submit, 0)),
      probe: (probe) => this.operator.checks.respond(probe),
      remove: async (node, isForced) => {
        if (this.#options.classRole === 'participant' && node !== this.id) {
          throw new Error('a participant of a class can remove only its own node');
        }
        const { refusal, abandoned = null } = await this.operator.remove(node, isForced);
        if (refusal) throw new Error(refusal);
        return abandoned;
      },
    });
  }

  receive(packet: Uint8Array): void {
    this.#call((peer) => peer.receive(packet));
  }

  /** Whether an injected fault keeps the node down. */
  isKilled(): boolean {
    return this.#faults.isKilled;
  }

  /** False after `stop`, and while the node is killed or restarting. */
  isRunning(): boolean {
    return this.#peer !== null;
  }

  /** Whether the node is leaving the ring, or has left it. */
  hasLeft(): boolean {
    return this.isRunning() && !this.#isJoining && !this.isMember();
  }

  /** Whether the node waits for a ring, and cannot found it again with its former members. */
  needsFounding(): boolean {
    if (!this.#peer || this.#formerMembers.length > 0) return false;
    return this.operator.founding.isWaiting(this.#peer);
  }

  /** Returns where the journal would end if the node stopped now. */
  journalEnd(): string | undefined {
    return this.#peer?.journalEnd();
  }

  /** Returns the names of the ring's members, as the node last knew them. */
  memberNames(): string[] {
    const { members = [] } = this.#peer?.status() ?? {};
    const names = members.flatMap(({ name, membership }) => (membership === 'member' ? name : []));
    return names.length > 0 ? names : this.#formerMembers;
  }

  /** Returns their zones. */
  memberZones(): NodeZones | undefined {
    const { zones = [] } = this.#peer?.statusDetails() ?? {};
    const pairs = zones.flatMap(({ name, members }) => members.map((one) => [one, name] as const));
    return pairs.length > 0 ? new Map(pairs) : this.#formerZones;
  }

  /** Returns the ids of a key's replicas. */
  replicasOf(key: Uint8Array): number[] {
    return Array.from(this.#living().replicasOf(key));
  }

  /** Asks a connected node to add this one to its ring. */
  join(seed: number): void {
    this.#driver?.join(seed);
  }

  isMember(): boolean {
    return this.#peer?.isMember() ?? false;
  }

  /** Whether an append, or an answer to a request, is still to come. */
  isBusy(): boolean {
    return this.#driver?.isAppending || this.#requests.size > 0 || this.operator.isBusy;
  }

  /** Whether the node runs, and has finished its work on all inputs so far. */
  isIdle(): boolean {
    return this.isRunning() && !this.isKilled() && (this.#driver?.isIdle ?? false);
  }

  put(key: Uint8Array, value: Uint8Array, metadata: Record<string, string>, how: RequestOptions) {
    const text = JSON.stringify(metadata);
    return this.#request(
      (peer) => peer.put(key, value, text, how.context, how.w, how.timeoutMs),
      how.timeoutMs,
    );
  }

  delete(key: Uint8Array, { context, w, timeoutMs }: RequestOptions) {
    return this.#request((peer) => peer.delete(key, context, w, timeoutMs), timeoutMs);
  }

  get(key: Uint8Array, { r, timeoutMs, trustsFallbacks }: RequestOptions) {
    const submit = (peer: Peer): number => peer.get(key, r, timeoutMs, trustsFallbacks);
    return this.#read(submit, timeoutMs && timeoutMs + READ_GRACE_MS);
  }

  view(): object {
    return { ...viewOf(this.#living()), transport: this.links.view() };
  }

  /** Stops everything that goes on by itself. What is being written is waited for. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#faults.stop();
    const stopped = this.#driver?.stop();
    this.links.close();
    this.#discard('the node is shutting down');
    await stopped;
  }

  /** An append in flight may still reach the journal, as it may in a crash. */
  async #kill(): Promise<void> {
    await this.#restarting;
    [this.#formerMembers, this.#formerZones] = [this.memberNames(), this.memberZones()];
    this.#options.onKilled?.({
      formerMembers: this.#formerMembers,
      formerZones: this.#formerZones,
    });
    const stopped = this.#driver?.stop();
    this.#discard('the node was killed');
    await stopped;
  }

  /** Starts the node from its journal, and keeps trying if that fails. */
  #restart(): Promise<void> {
    if (this.#restartTimer) clearTimeout(this.#restartTimer);
    const restart = async () => {
      if (this.#isStopped || this.isKilled() || this.#peer) return;
      const peer = await this.#open();
      if (this.#isStopped || this.isKilled()) peer.free();
      else this.#run(peer);
    };
    this.#restarting = this.#restarting.then(restart).catch((thrown: unknown) => {
      this.#options.log(`the node failed to restart: ${thrown}`);
      this.#restartSoon();
    });
    return this.#restarting;
  }

  #restartSoon(): void {
    this.#restartTimer = setTimeout(() => void this.#restart(), AGAIN_MS);
  }

  /** Drops the node and its links, and fails the pending requests with `error`. */
  #discard(error: string): void {
    this.#scrubber?.stop();
    this.links.closeNodes();
    this.#dials = null;
    this.operator.abort(error);
    this.#requests.failAll(error);
    this.#peer?.free();
    this.#peer = null;
  }

  /** Loads the node from its journal, and repairs the journal's end. */
  async #open(): Promise<Peer> {
    const { journal, make } = this.#options;
    const bytes = await journal.load();
    const peer = await make(bytes);
    const kept = peer.journalKept();
    if (kept < bytes.length) {
      const torn = bytes.length - kept;
      // A journal that is discarded whole held nothing.
      if (kept > 0)
        this.#options.log(
          `discarded an incomplete write of ${torn} bytes at the end of the journal`,
        );
      await journal.cut(kept);
    }
    const damagedAt = peer.journalDamagedAt();
    if (damagedAt !== undefined) await this.#tellDamage(damagedAt, bytes.length);
    this.n = peer.status().n;
    peer.setFormerMembers(
      this.#formerMembers,
      zonesOfNodes(this.#formerMembers, this.#formerZones),
    );
    if (this.#options.classRole) peer.resistRemoval();
    return peer;
  }

  #run(peer: Peer): void {
    const { journal, log, clock, gate, defer = afterArrivals, stallMs = STALL_MS } = this.#options;
    this.#peer = peer;
    this.#incarnation = Math.random();
    this.#startedAt = Date.now();
    const { membership, keys, deleted_keys, hints } = peer.status();
    const isEmpty = keys + deleted_keys + hints === 0;
    const mayRejoin = !peer.isMember() && isEmpty && this.#options.rejoins === true;
    this.#isJoining = membership === 'joining' || mayRejoin;
    let wasMember = peer.isMember();
    // A page shows a worker's log as warnings, and draws its suspicions anyway.
    const outages = this.#options.runtime === 'worker' ? null : new OutageLog(log);
    this.#driver = new Driver({
      peer,
      journal,
      clock,
      transport: {
        send: (to, packet) => gate?.detains(to, packet) || this.links.send(to, packet),
        dial: (members) => this.#want(members),
      },
      seeds: () => this.#seeds(),
      joinRetryMs: AGAIN_MS,
      defer,
      onReply: (reply) => this.#requests.settle(withAdvice(peer, reply)),
      afterTurn: () => {
        const isMember = peer.isMember();
        // A node that has founded its ring again may then find the old one, which does not list it.
        if (isMember !== wasMember) this.#isJoining = peer.status().membership === 'joining';
        wasMember = isMember;
        this.operator.collect(peer);
        this.#refusals.update(peer);
        outages?.update(peer);
        this.#tellOnce(peer.zoneError());
      },
      stallMs,
      onStall: () => {
        const stall = this.#stall();
        if (stall) this.#requests.failAll(stall);
        if (stall) this.operator.checks.abort(stall);
        log(stall ? `${stall}, so the node refuses requests` : 'the disk responds again');
      },
      onOutOfSpace: (error) => log(`the node serves only reads until there is room: ${error}`),
      onFailure: (error) => (isTrap(error) ? this.#options.onTrap(error) : this.#startAgain(error)),
    });
    this.#scrubber = new Scrubber({ journal, log, call: (work) => this.#call(work) });
    this.#driver.start();
  }

  /** Returns the linked nodes that this one may ask to add it to the ring. */
  #seeds(): number[] {
    if (!this.#isJoining) return [];
    const { seed } = this.#options;
    const isAny = seed === undefined || Date.now() > this.#startedAt + SEED_MS;
    return this.links.nodes().filter((node) => isAny || node === seed);
  }

  async #tellDamage(at: number, length: number): Promise<void> {
    const { journal, log } = this.#options;
    const next = 'the node keeps what it can read, and gets the rest from other replicas';
    log(`the journal is damaged at byte ${at} of ${length}: ${next}`);
    if (journal.setAside) log(`the damaged journal is kept as ${await journal.setAside()}`);
  }

  #living(): Peer {
    if (this.#peer) return this.#peer;
    throw this.#unavailable(this.#whyDown());
  }

  #whyDown(): string {
    const { killed } = this.#faults.status();
    if (!killed) return 'the node is restarting';
    if (killed.leftMs === null) return 'the node was killed';
    return `the node was killed, and restarts by itself in ${Math.ceil(killed.leftMs / 1000)} s`;
  }

  #unavailable = (reason: string): Error =>
    this.#options.unavailable?.(reason) ?? new Error(reason);

  /** Every call of the node goes through here, for what it changed is to be acted on. */
  #call<T>(work: (peer: Peer) => T): T {
    try {
      const result = work(this.#living());
      this.#driver?.schedule();
      return result;
    } catch (error) {
      if (isTrap(error)) this.#options.onTrap(error);
      throw error;
    }
  }

  async #request(submit: (peer: Peer) => number, timeoutMs: number): Promise<Reply> {
    return this.#refusal() ?? this.#requests.wait(this.#call(submit), timeoutMs);
  }

  #read(submit: (peer: Peer) => number, timeoutMs: number): Promise<Reply> {
    return this.#request((peer) => {
      peer.setCongested(Uint32Array.from(this.links.congested()));
      return submit(peer);
    }, timeoutMs);
  }

  /** Describes a stalled append. All output of the node waits for it, even the replies to reads. */
  #stall(): string | null {
    if (!this.#driver?.isStalled) return null;
    return `the disk has not completed a write for ${(this.#options.stallMs ?? STALL_MS) / 1000} s`;
  }

  #refusal(): Reply | null {
    if (!this.#peer) return failed(0, this.#whyDown(), true);
    if (!this.#peer.isMember()) {
      const isLeaving = this.#peer.status().membership === 'leaving';
      const departure = isLeaving ? 'is leaving the ring' : 'was removed from the ring';
      const state = this.#isJoining ? 'has not joined the ring yet' : departure;
      return failed(0, `the node ${state}${this.operator.founding.advice(this.#peer)}`, true);
    }
    const reason = this.#stall();
    if (reason) return failed(0, reason, true);
    if (this.#requests.size < REQUESTS_MAX) return null;
    return failed(0, `the node is busy with ${REQUESTS_MAX} requests`, true);
  }

  #want(dials: readonly Dial[]): void {
    // The node gives the same list until there is another.
    if (dials === this.#dials) return;
    this.#dials = dials;
    for (const node of Array.from(this.#living().takeUnzonedLinks())) this.links.disconnect(node);
    this.links.want([...this.#options.targets, ...dials]);
  }

  /** An append failed for good: what this node believes is no longer what it has written. */
  #startAgain(error: unknown): void {
    this.#options.log(`the journal could not be written, so the node is restarting: ${error}`);
    this.#discard('the journal could not be written');
    this.#restartSoon();
  }

  #tellOnce(line: string | undefined): void {
    if (!line || this.#told.has(line) || this.#told.size >= TOLD_MAX) return;
    this.#told.add(line);
    this.#options.log(line);
  }
}

/**
 * What waits in the sockets is heard first. A process that was busy finds its timers due and
 * answers there, and would take nodes that have answered for silent. Under Node timers come before
 * sockets, and immediates after them.
 */
function afterArrivals(then: () => void): void {
  const { setImmediate } = globalThis as { setImmediate?: (then: () => void) => void };
  (setImmediate ?? queueMicrotask)(then);
}
