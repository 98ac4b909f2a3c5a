/**
 * Drives one `Peer`: brings it packets, requests and the time, and does what it asks for. What it
 * wants written is appended; what waits for that, it gives out once it has been told that the
 * append is durable. One append is under way at a time, and all that came meanwhile is in the next.
 */

import type { Append, Dial, Peer, PeerClass, Reply } from '../../shared/peer.ts';
import { isTrap } from '../../shared/trap.ts';
import { Refusal } from '../http/answer.ts';
import type { How, RingNode } from '../http/http.ts';
import type { Target } from './dialler.ts';
import { type Connect, Links } from './links.ts';

export interface Journal {
  load(): Promise<Uint8Array>;
  /** What follows the first `length` bytes was torn, and is cut off. */
  cut(length: number): Promise<void>;
  /** Resolves when the bytes are durable. `replace`: the journal shall be exactly these. */
  append(bytes: Uint8Array, replace: boolean): Promise<void>;
  /** Whether the next appends may find no room; left out where nobody can tell. */
  isFull?(): boolean;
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
  log: (line: string) => void;
}

/** Requests waited for at a time; one more is refused, definitely. */
const REQUESTS_MAX = 1_024;
/** The node itself answers long before; this is for a node that does not. */
const PATIENCE_MS = 60_000;
const AGAIN_MS = 1_000;
/** Who is refused tries again for ever; what is new of that is told, so often at most. */
const TOLD_MAX = 100;
const STARTING = 'the node is starting again';

type Waiting = { resolve: (reply: Reply) => void; timer: ReturnType<typeof setTimeout> };

export class PeerHost implements RingNode {
  readonly ring: string;
  readonly links: Links;
  readonly #options: HostOptions;
  readonly #waiting = new Map<number, Waiting>();
  #peer: Peer | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #dials: readonly Dial[] | null = null;
  #appending: Promise<void> | null = null;
  /** Until somebody is asked again to take this node into the ring. */
  #seeking: ReturnType<typeof setTimeout> | null = null;
  #isStopped = false;
  #isPumpDue = false;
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
      linked: (node: number) => this.#seek(node),
      alien: (address: string, why: string) => {
        const how = this.isMember() ? 'has no link to' : 'cannot join through';
        this.#tellOnce(`${how} ${address}: ${why}`);
      },
      taken: () => {
        if (this.#isStopped) return;
        if (options.onTaken) options.onTaken();
        else this.#tellOnce('another process has the name of this node, and answers');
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

  admits(secret: string): boolean {
    return this.#asked().admits(secret);
  }

  isMember(): boolean {
    return this.#peer?.isMember() ?? false;
  }

  /** Whether an append, or an answer to a request, is still to come. */
  isBusy(): boolean {
    return this.#appending !== null || this.#waiting.size > 0;
  }

  put(key: Uint8Array, value: Uint8Array, metadata: Record<string, string>, how: How) {
    const text = JSON.stringify(metadata);
    return this.#request((peer) => peer.put(key, value, text, how.context, how.w), how);
  }

  delete(key: Uint8Array, how: How) {
    return this.#request((peer) => peer.delete(key, how.context, how.w), how);
  }

  get(key: Uint8Array, how: How) {
    return this.#request((peer) => peer.get(key, how.r), how);
  }

  view(): unknown {
    return { ...viewOf(this.#asked()), transport: this.links.view() };
  }

  /** Stops everything that goes on by itself. What is being written is waited for. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#halt();
    await this.#appending?.catch(() => undefined);
    this.#answerAll('the node is going away');
    this.#peer?.free();
    this.#peer = null;
  }

  #halt(): void {
    for (const timer of [this.#timer, this.#seeking]) if (timer) clearTimeout(timer);
    this.#timer = null;
    this.#seeking = null;
    this.#dials = null;
    this.links.close();
  }

  async #begin(): Promise<void> {
    const { journal, make } = this.#options;
    const bytes = await journal.load();
    const peer = await make(bytes);
    const kept = peer.journalKept();
    if (kept < bytes.length) {
      const torn = bytes.length - kept;
      this.#options.log(`the journal's last ${torn} bytes were torn, and are cut off`);
      await journal.cut(kept);
    }
    const damagedAt = peer.journalDamagedAt();
    if (damagedAt !== undefined) await this.#tellDamage(damagedAt, bytes.length);
    this.#peer = peer;
    this.#guarded(() => {
      peer.wake();
      this.#pump(peer);
    });
  }

  async #tellDamage(at: number, length: number): Promise<void> {
    const { journal, log } = this.#options;
    const next = 'the node keeps what it can read, and gets the rest from other replicas';
    log(`the journal is damaged at byte ${at} of ${length}: ${next}`);
    if (journal.setAside) log(`the damaged journal is kept as ${await journal.setAside()}`);
  }

  #living(): Peer {
    if (this.#peer) return this.#peer;
    throw new Error(STARTING);
  }

  /** For somebody who asks over HTTP, and may ask again. */
  #asked(): Peer {
    if (this.#peer) return this.#peer;
    throw notYet(STARTING);
  }

  /** Every call of the node goes through here, for what it changed is to be acted on. */
  #call<T>(work: (peer: Peer) => T): T {
    const peer = this.#living();
    const result = this.#guarded(() => work(peer));
    this.#pumpSoon(peer);
    return result;
  }

  #guarded<T>(work: () => T): T {
    try {
      return work();
    } catch (thrown) {
      if (isTrap(thrown)) this.#options.onTrap(thrown);
      throw thrown;
    }
  }

  /** One append, and one packet for each node, for all that has arrived together. */
  #pumpSoon(peer: Peer): void {
    if (this.#isPumpDue) return;
    this.#isPumpDue = true;
    afterArrivals(() => {
      this.#isPumpDue = false;
      if (this.#peer === peer) this.#guarded(() => this.#pump(peer));
    });
  }

  #request(ask: (peer: Peer) => number, how: How): Promise<Reply> {
    const refused = this.#refusal();
    if (refused) return Promise.resolve(refused);
    return new Promise((resolve, reject) => {
      try {
        this.#call((peer) => {
          const request = ask(peer);
          const ms = how.timeoutMs || PATIENCE_MS;
          const late = () => this.#answer(failed(request, `no answer within ${ms} ms`, false));
          this.#waiting.set(request, { resolve, timer: setTimeout(late, ms) });
        });
      } catch (thrown) {
        reject(thrown);
      }
    });
  }

  #refusal(): Reply | null {
    if (!this.#peer) return failed(0, STARTING, true);
    if (!this.#peer.isMember()) return failed(0, 'the node has not joined the ring yet', true);
    if (this.#waiting.size < REQUESTS_MAX) return null;
    return failed(0, `the node is busy with ${REQUESTS_MAX} requests`, true);
  }

  #pump(peer: Peer): void {
    const { append, packets, replies, wakeInMs, dials } = peer.pump();
    // The disk works while the rest is done.
    if (append) this.#append(peer, append);
    for (const { to, bytes } of packets) this.links.send(to, bytes);
    for (const reply of replies) this.#answer(reply);
    this.#want(dials);
    this.#arm(wakeInMs);
  }

  #arm(ms: number | null): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    if (ms === null || this.#isStopped) return;
    const wake = () => {
      this.#timer = null;
      if (!this.#peer || this.#isStopped) return;
      // A node wakes at least as often as it gossips.
      this.#feelDisk(this.#peer);
      this.#call((peer) => peer.wake());
    };
    this.#timer = setTimeout(() => afterArrivals(wake), Math.max(0, Math.ceil(ms)));
  }

  #want(dials: readonly Dial[]): void {
    // The node gives the same list until there is another.
    if (dials === this.#dials) return;
    this.#dials = dials;
    this.links.want([...this.#options.targets, ...dials]);
  }

  #append(peer: Peer, { batch, bytes, replace }: Append): void {
    const done = this.#options.journal.append(bytes, replace);
    this.#appending = done;
    done.then(
      () => {
        this.#appending = null;
        if (this.#peer !== peer) return;
        this.#feelDisk(peer);
        this.#call((one) => one.durable(batch));
      },
      (error: unknown) => {
        this.#appending = null;
        if (this.#peer === peer && !this.#isStopped) this.#startAgain(error);
      },
    );
  }

  #feelDisk(peer: Peer): void {
    const { journal } = this.#options;
    if (journal.isFull) peer.disk(journal.isFull());
  }

  /** An append failed for good: what this node believes is no longer what it has written. */
  #startAgain(error: unknown): void {
    this.#options.log(`the journal could not be written, so the node starts again: ${error}`);
    this.#answerAll('the journal could not be written');
    this.#peer?.free();
    this.#peer = null;
    this.#halt();
    const again = () => {
      if (this.#isStopped) return;
      this.#begin().catch((thrown: unknown) => {
        this.#options.log(`the node could not start again: ${thrown}`);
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

  #answerAll(error: string): void {
    for (const request of [...this.#waiting.keys()]) this.#answer(failed(request, error, false));
  }

  #tellOnce(line: string): void {
    if (this.#told.has(line) || this.#told.size >= TOLD_MAX) return;
    this.#told.add(line);
    this.#options.log(line);
  }

  /**
   * A node in no ring yet asks everybody it meets to take it in, and again until one has: some may
   * be in no ring either.
   */
  #seek(via: number | undefined): void {
    if (this.#seeking) clearTimeout(this.#seeking);
    this.#seeking = null;
    if (this.#isStopped || !this.#peer || this.#peer.isMember()) return;
    if (via !== undefined) this.#call((peer) => peer.join(via));
    this.#seeking = setTimeout(() => {
      const nodes = this.links.nodes();
      this.#seek(nodes[Math.floor(Math.random() * nodes.length)]);
    }, AGAIN_MS);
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
  if (setImmediate) setImmediate(then);
  else then();
}

/** Nothing was done, and a moment later it would have been. */
export function notYet(why: string): Refusal {
  const more = { definite: true, needed: 0, reached: 0 };
  return new Refusal(503, why, { 'Retry-After': '1' }, more);
}

function failed(request: number, error: string, definite: boolean): Reply {
  return { request, outcome: 'failed', error, definite, needed: 0, reached: 0 };
}
