/**
 * A node on a server. Connects the shared `Driver` to WebSocket links, turns client requests into
 * promises, and restarts the node from its journal after a failed append.
 */

import { Driver, type JournalWriter } from '../../shared/driver.ts';
import type { Dial, Peer, PeerClass, Reply } from '../../shared/peer.ts';
import { isTrap } from '../../shared/trap.ts';
import { notYet } from '../http/answer.ts';
import type { RequestOptions, RingNode } from '../http/service.ts';
import type { Target } from './dialler.ts';
import { type Connect, Links } from './links.ts';
import { Operator } from './operator.ts';

export interface Journal extends JournalWriter {
  load(): Promise<Uint8Array>;
  /** What follows the first `length` bytes was torn, and is cut off. */
  cut(length: number): Promise<void>;
  /** Keeps the journal as it is now, for people to look at, and tells where. */
  setAside?(): Promise<string>;
}

export interface HostOptions {
  ring: string;
  make: (journal: Uint8Array) => Peer | Promise<Peer>;
  route: PeerClass['route'];
  journal: Journal;
  connect: Connect;
  /** Whom to keep a link to whatever the ring says. */
  targets: readonly Target[];
  /** The module is of no more use: only a new process or object helps. */
  onTrap: (thrown: unknown) => void;
  /** Another process has this node's name and answers. Left out, it is told, and tried again. */
  onTaken?: () => void;
  /** Whether a node that was removed before this start joins again. */
  rejoins?: boolean;
  log: (line: string) => void;
}

/** Requests waited for at a time; one more is refused, definitely. */
const REQUESTS_MAX = 1_024;
/** The node itself answers long before; this is for a node that does not. */
const PATIENCE_MS = 60_000;
const AGAIN_MS = 1_000;
/** Who is refused tries again for ever; what is new of that is told, so often at most. */
const TOLD_MAX = 100;
const STARTING = 'the node is restarting';

type Waiting = { resolve: (reply: Reply) => void; timer: ReturnType<typeof setTimeout> };

export class PeerHost implements RingNode {
  readonly ring: string;
  readonly links: Links;
  readonly operator: Operator = new Operator((work) => this.#call(work));
  n = 0;
  readonly #options: HostOptions;
  readonly #waiting = new Map<number, Waiting>();
  #peer: Peer | null = null;
  #driver: Driver | null = null;
  #dials: readonly Dial[] | null = null;
  /** True until the node is a member. A node that is removed later does not join again. */
  #isJoining = false;
  #isStopped = false;
  readonly #told = new Set<string>();

  private constructor(options: HostOptions) {
    this.#options = options;
    this.ring = options.ring;
    const owner = {
      isReady: () => this.#peer !== null,
      node: () => this.#living().node(),
      hello: () => this.#living().hello(),
      greet: (bytes: Uint8Array) => this.#call((peer) => peer.greet(bytes)),
      route: options.route,
      receive: (packet: Uint8Array) => this.#call((peer) => peer.receive(packet)),
      linked: (node: number) => {
        if (this.#isJoining) this.join(node);
      },
      alien: (address: string, why: string) => {
        const how = this.isMember() ? 'cannot connect to' : 'cannot join through';
        this.#tellOnce(`${how} ${address}: ${why}`);
      },
      taken: () => {
        if (this.#isStopped) return;
        if (options.onTaken) options.onTaken();
        else this.#tellOnce('another running process already uses this node’s name');
      },
    };
    this.links = new Links(owner, options.connect);
  }

  /** Throws the node's sentence when the options or the journal are not for it. */
  static async start(options: HostOptions): Promise<PeerHost> {
    const host = new PeerHost(options);
    await host.#begin();
    return host;
  }

  /** False after `stop`, and while the node restarts after a failed append. */
  isRunning(): boolean {
    return this.#peer !== null;
  }

  /** Whether the node is leaving the ring, or has left it. */
  hasLeft(): boolean {
    return this.isRunning() && !this.#isJoining && !this.isMember();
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
    return this.#driver?.isAppending || this.#waiting.size > 0 || this.operator.isScanning;
  }

  put(key: Uint8Array, value: Uint8Array, metadata: Record<string, string>, how: RequestOptions) {
    const text = JSON.stringify(metadata);
    return this.#request((peer) => peer.put(key, value, text, how.context, how.w), how);
  }

  delete(key: Uint8Array, how: RequestOptions) {
    return this.#request((peer) => peer.delete(key, how.context, how.w), how);
  }

  get(key: Uint8Array, how: RequestOptions) {
    return this.#request((peer) => peer.get(key, how.r), how);
  }

  view(): object {
    return { ...viewOf(this.#living()), transport: this.links.view() };
  }

  /** Stops everything that goes on by itself. What is being written is waited for. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    const stopped = this.#driver?.stop();
    this.#discard('the node is shutting down');
    await stopped;
  }

  /** Drops the node and its links, and fails the pending requests with `error`. */
  #discard(error: string): void {
    this.links.close();
    this.#dials = null;
    this.operator.abort(error);
    for (const request of [...this.#waiting.keys()]) this.#answer(failed(request, error, false));
    this.#peer?.free();
    this.#peer = null;
  }

  async #begin(): Promise<void> {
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
    this.#peer = peer;
    const { n, membership, keys, hints } = peer.status();
    this.n = n;
    const mayRejoin = !peer.isMember() && keys + hints === 0 && this.#options.rejoins === true;
    this.#isJoining = membership === 'joining' || mayRejoin;
    this.#driver = new Driver({
      peer,
      journal,
      transport: {
        send: (to, packet) => this.links.send(to, packet),
        dial: (members) => this.#want(members),
      },
      seeds: () => (this.#isJoining ? this.links.nodes() : []),
      joinRetryMs: AGAIN_MS,
      defer: afterArrivals,
      onReply: (reply) => this.#answer(reply),
      afterTurn: () => {
        this.#isJoining &&= !peer.isMember();
        this.operator.collect(peer);
      },
      onFailure: (error) => (isTrap(error) ? this.#options.onTrap(error) : this.#startAgain(error)),
    });
    this.#driver.start();
  }

  async #tellDamage(at: number, length: number): Promise<void> {
    const { journal, log } = this.#options;
    const next = 'the node keeps what it can read, and gets the rest from other replicas';
    log(`the journal is damaged at byte ${at} of ${length}: ${next}`);
    if (journal.setAside) log(`the damaged journal is kept as ${await journal.setAside()}`);
  }

  #living(): Peer {
    if (this.#peer) return this.#peer;
    throw notYet(STARTING);
  }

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

  #request(submit: (peer: Peer) => number, how: RequestOptions): Promise<Reply> {
    const refused = this.#refusal();
    if (refused) return Promise.resolve(refused);
    return new Promise((resolve) => {
      const request = this.#call(submit);
      const ms = how.timeoutMs || PATIENCE_MS;
      const expire = () => this.#answer(failed(request, `no response within ${ms} ms`, false));
      this.#waiting.set(request, { resolve, timer: setTimeout(expire, ms) });
    });
  }

  #refusal(): Reply | null {
    if (!this.#peer) return failed(0, STARTING, true);
    if (!this.#peer.isMember()) {
      const state = this.#isJoining ? 'has not joined the ring yet' : 'was removed from the ring';
      return failed(0, `the node ${state}`, true);
    }
    if (this.#waiting.size < REQUESTS_MAX) return null;
    return failed(0, `the node is busy with ${REQUESTS_MAX} requests`, true);
  }

  #want(dials: readonly Dial[]): void {
    // The node gives the same list until there is another.
    if (dials === this.#dials) return;
    this.#dials = dials;
    this.links.want([...this.#options.targets, ...dials]);
  }

  /** An append failed for good: what this node believes is no longer what it has written. */
  #startAgain(error: unknown): void {
    this.#options.log(`the journal could not be written, so the node is restarting: ${error}`);
    this.#discard('the journal could not be written');
    const again = () => {
      if (this.#isStopped) return;
      this.#begin().catch((thrown: unknown) => {
        this.#options.log(`the node failed to restart: ${thrown}`);
        setTimeout(again, AGAIN_MS);
      });
    };
    setTimeout(again, AGAIN_MS);
  }

  #answer(reply: Reply): void {
    const waiting = this.#waiting.get(reply.request);
    if (!waiting) return;
    this.#waiting.delete(reply.request);
    clearTimeout(waiting.timer);
    waiting.resolve(reply);
  }

  #tellOnce(line: string): void {
    if (this.#told.has(line) || this.#told.size >= TOLD_MAX) return;
    this.#told.add(line);
    this.#options.log(line);
  }
}

/** Where an own row's numbers stand in a frame: after the header, eight to a node. */
const FRAME = { header: 16, stride: 8, keys: 2, hints: 3 };

/** The ring as this node knows it, what it believes of the others, and how much it holds. */
function viewOf(peer: Peer) {
  const ring = peer.ring();
  const row = FRAME.header + FRAME.stride * (ring.self ?? 0);
  const frame = peer.frame();
  const others = ring.nodes.filter(({ index }) => index !== ring.self);
  const beliefs = others.map(({ name, index }) => [name, peer.nodeView(index).state]);
  return {
    ...ring,
    beliefs: Object.fromEntries(beliefs) as Record<string, string>,
    keys: frame[row + FRAME.keys] ?? 0,
    hints: frame[row + FRAME.hints] ?? 0,
    counts: peer.counts(),
  };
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

function failed(request: number, error: string, definite: boolean): Reply {
  return { request, outcome: 'failed', error, definite, needed: 0, reached: 0 };
}
