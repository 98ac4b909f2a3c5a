/**
 * The sockets between nodes: who is at the other end, what may come in, where it goes. A packet for
 * this node goes to it; one for a node that we hold a socket to is passed on (the relay); the rest
 * is dropped and counted. Nothing here reads what a packet says.
 */

import { encodeRejection, throwIfRejection } from '../../shared/rejection.ts';
import { Buckets } from '../http/rate.ts';
import { Budget } from './budget.ts';
import { Dialler, type Target } from './dialler.ts';
import { answerOf, isOfLife, isOlder, isQuestion, type Life, lifeIn, QUESTION } from './life.ts';

/** One socket, whatever kind of socket it is. */
export interface Wire {
  send(bytes: Uint8Array): void;
  close(code: number, reason: string): void;
  /** Bytes handed to `send` that have not left yet; 0 where the runtime does not tell. */
  queued(): number;
}

/** The node that the links belong to. */
export interface LinkOwner {
  /** Whether there is a node at all: after a failure there is none for a while. */
  isReady(): boolean;
  node(): number;
  hello(): Uint8Array;
  /** Throws a sentence when the other side may not come in. */
  greet(bytes: Uint8Array): number;
  route(packet: Uint8Array): ArrayLike<number>;
  receive(packet: Uint8Array): void;
  /** There is a new link to `node`. */
  linked(node: number): void;
  /** Whoever is at an address that was dialled does not belong to this ring. */
  alien(address: string, why: string): void;
  /** Another process has this node's name, and was here first. */
  taken(): void;
}

/** Starts to dial. Later it gives the wire to `links.add(wire, target)`, or calls `failed`. */
export type Connect = (target: Target, failed: () => void, links: Links) => void;

export const PACKET_BYTES_MAX = 1.25 * 1024 * 1024;
export const LINKS_MAX = 256;
const QUEUED_BYTES_MAX = 4 * PACKET_BYTES_MAX;
/** Of what has been sent and not been heard of since; a fast link has some of it in its buffers. */
const UNDERWAY_BYTES_MAX = 16 * PACKET_BYTES_MAX;
/** Two, when both sides dialled at once, and one that is about to be given up for them. */
const LINKS_PER_NODE_MAX = 3;
/** A packet for a node without a link is given to so many others, one of which may have one. */
const RELAYS_MAX = 4;
const GREETING_MS = 5_000;
/** When two processes have one name, the first keeps it if it gives a sign of life within this. */
const LIFE_MS = 2_000;
/** Packets from one link, and signs of life; far beyond what a ring in good health sends. */
const RATE = { perSecond: 10_000, burst: 20_000 };

/** WebSocket close codes; those from 4000 on are ours. */
export const CLOSE = {
  goingAway: 1001,
  notBytes: 1003,
  tooLong: 1009,
  later: 1013,
  refused: 4401,
  noGreeting: 4408,
  superseded: 4409,
  taken: 4410,
} as const;
const TAKEN = 'a node of this name is here already';
/** The name of what `greet` throws when the other side says that it is this very node. */
const ONESELF = 'Oneself';

/** What was refused or dropped, for eyes. */
export interface Counters {
  /** Sockets that did not show the ring's secret, or not in time, or were too many. */
  sockets_refused: number;
  packets_mangled: number;
  packets_oversized: number;
  /** More than a link may send in a second. */
  packets_hurried: number;
  /** For a node that nobody here has a link to. */
  packets_unroutable: number;
  /** The link's queue was full. */
  packets_dropped: number;
  packets_relayed: number;
}

export class Link {
  /** Known once the other side has been greeted, and has its name for itself. */
  node: number | null = null;
  /** Which node it says that it is. */
  claim: number | null = null;
  /** The process at the other end; tabs say nothing of theirs. */
  life: Life | null = null;
  /** Whether it has answered since it was last asked for a sign of life. */
  isAlive = false;
  readonly wire: Wire;
  readonly target: Target | null;
  /** What was said over this link of the process at this end. */
  readonly own: Life;
  readonly buckets = new Buckets(RATE);
  readonly budget = new Budget(UNDERWAY_BYTES_MAX);
  timer: ReturnType<typeof setTimeout> | null = null;

  constructor(wire: Wire, target: Target | null, own: Life) {
    this.wire = wire;
    this.target = target;
    this.own = own;
  }
}

export class Links {
  readonly counters: Counters = {
    sockets_refused: 0,
    packets_mangled: 0,
    packets_oversized: 0,
    packets_hurried: 0,
    packets_unroutable: 0,
    packets_dropped: 0,
    packets_relayed: 0,
  };
  readonly #owner: LinkOwner;
  readonly #all = new Set<Link>();
  /** Greeted links; the newest comes last, and is the one that is sent through. */
  readonly #byNode = new Map<number, Link[]>();
  readonly #dialler: Dialler;
  readonly #id = Math.random();
  readonly #begunAt = Date.now();

  constructor(owner: LinkOwner, connect: Connect) {
    this.#owner = owner;
    this.#dialler = new Dialler(
      (target, failed) => connect(target, failed, this),
      (target) => this.#isReached(target),
    );
  }

  /** A socket that is open. `target` is what was dialled; none, when the other side dialled us. */
  add(wire: Wire, target: Target | null = null): Link | null {
    if (this.#all.size >= LINKS_MAX || !this.#owner.isReady()) {
      this.counters.sockets_refused += 1;
      wire.close(CLOSE.later, 'try again later');
      if (target) this.#dialler.failed(target);
      return null;
    }
    const link = new Link(wire, target, { ms: Date.now() - this.#begunAt, id: this.#id });
    this.#all.add(link);
    link.timer = setTimeout(
      () => this.#refuse(link, CLOSE.noGreeting, 'no handshake received'),
      GREETING_MS,
    );
    // The hello contains the secret, so a caller must prove that it knows the secret first.
    if (target) this.#sendHello(link);
    return link;
  }

  #sendHello({ wire, own }: Link): void {
    wire.send(this.#owner.hello());
    wire.send(answerOf(own));
  }

  /** Somebody was there, and would not open a socket. */
  turnedAway(target: Target, why: string): void {
    this.#owner.alien(target.address, why);
  }

  /** What came over a link. The first message is the greeting. */
  message(link: Link, data: Uint8Array | string): void {
    if (!this.#all.has(link)) return;
    if (typeof data === 'string') this.#refuse(link, CLOSE.notBytes, 'expected a binary message');
    else if (data.length > PACKET_BYTES_MAX) this.oversized(link);
    else if (link.claim === null) this.#greet(link, data);
    else if (this.#isHurried(link, data)) this.counters.packets_hurried += 1;
    else if (isQuestion(data)) link.wire.send(answerOf(link.own));
    else this.#hear(link, data);
  }

  /** A packet longer than any may be; some sockets find that out before the bytes are here. */
  oversized(link: Link): void {
    this.counters.packets_oversized += 1;
    this.#drop(link, CLOSE.tooLong, 'the packet is too long');
  }

  /** The socket is gone; `code` is the other side's, if that has closed it. */
  closed(link: Link, code = 0): void {
    if (!this.#all.delete(link)) return;
    if (link.timer) clearTimeout(link.timer);
    const { node, target } = link;
    if (code === CLOSE.taken) this.#owner.taken();
    if (node !== null) {
      const left = (this.#byNode.get(node) ?? []).filter((one) => one !== link);
      if (left.length > 0) this.#byNode.set(node, left);
      else this.#byNode.delete(node);
      this.#judgeAll(node);
    }
    if (target) this.#dialler.failed(target);
    this.#dialler.look();
  }

  /** Whom to keep a link to. */
  want(targets: readonly Target[]): void {
    this.#dialler.want(targets);
  }

  send(to: number, packet: Uint8Array): void {
    const direct = this.#linkTo(to);
    if (direct) {
      this.#put(direct, packet);
      return;
    }
    const relays = [...this.#byNode.keys()].slice(0, RELAYS_MAX);
    if (relays.length === 0) this.counters.packets_unroutable += 1;
    for (const relay of relays) {
      const link = this.#linkTo(relay);
      if (link) this.#put(link, packet);
    }
  }

  nodes(): number[] {
    return [...this.#byNode.keys()];
  }

  /** At once, and without a judgement on who was waiting: there may be no node to ask any more. */
  close(): void {
    this.#dialler.stop();
    const all = [...this.#all];
    this.#all.clear();
    this.#byNode.clear();
    for (const { timer, wire } of all) {
      if (timer) clearTimeout(timer);
      wire.close(CLOSE.goingAway, 'shutting down');
    }
  }

  view() {
    return { links: this.nodes(), ...this.counters };
  }

  /** A lost sign of life would end all sending, so packets do not use up its allowance. */
  #isHurried(link: Link, data: Uint8Array): boolean {
    return link.buckets.take(isOfLife(data) ? 'life' : 'packet') > 0;
  }

  #greet(link: Link, bytes: Uint8Array): void {
    const me = this.#owner.node();
    try {
      if (link.target) throwIfRejection(bytes);
      link.claim = this.#owner.greet(bytes);
    } catch (thrown) {
      const { name, message } = thrown as Error;
      if (name !== ONESELF) {
        if (link.target) this.#owner.alien(link.target.address, message);
        else link.wire.send(encodeRejection(message));
        this.#refuse(link, CLOSE.refused, message);
        return;
      }
      link.claim = me;
    }
    if (!link.target) this.#sendHello(link);
    const others = this.#byNode.get(link.claim) ?? [];
    // Tabs say nothing of their process: the newest socket is the one that counts.
    if (link.claim !== me && !others.some(({ life }) => life)) {
      this.#admit(link, link.claim);
      return;
    }
    for (const other of others) {
      other.isAlive = false;
      this.#ask(other);
    }
    if (link.timer) clearTimeout(link.timer);
    link.timer = setTimeout(() => this.#judge(link, true), LIFE_MS);
  }

  #admit(link: Link, node: number): void {
    if (link.timer) clearTimeout(link.timer);
    link.node = node;
    if (link.target) this.#dialler.reached(link.target, node);
    const links = [...(this.#byNode.get(node) ?? []), link];
    this.#byNode.set(node, links);
    const [oldest] = links;
    if (oldest && links.length > LINKS_PER_NODE_MAX) {
      this.#drop(oldest, CLOSE.superseded, 'replaced by a newer connection');
    }
    this.#owner.linked(node);
  }

  #hear(link: Link, data: Uint8Array): void {
    const life = lifeIn(data);
    if (life) {
      // The first is said unasked.
      if (link.life) link.budget.onAnswer();
      link.life = life;
      link.isAlive ||= link.budget.isAnswered;
      this.#judgeAll(link.claim);
    } else if (link.node === null) this.counters.packets_dropped += 1;
    else this.#pass(data);
  }

  #judgeAll(claim: number | null): void {
    for (const link of this.#all) {
      if (link.node === null && link.claim === claim) this.#judge(link, false);
    }
  }

  /** One name lives once: the process that has it keeps it for as long as it answers. */
  #judge(link: Link, isLate: boolean): void {
    const { claim, life, own } = link;
    if (claim === null) return;
    if (claim === this.#owner.node()) {
      if (life?.id === own.id) this.#refuse(link, CLOSE.refused, 'the node connected to itself');
      else if (life && isOlder(own, life)) this.#refuse(link, CLOSE.taken, TAKEN);
      else if (isLate) this.#refuse(link, CLOSE.refused, TAKEN);
      return;
    }
    const others = this.#byNode.get(claim) ?? [];
    const isSame = others.some((other) => other.life?.id === life?.id);
    if (others.length === 0 || (life && isSame)) this.#admit(link, claim);
    else if (!life && !isLate) return;
    else if (others.some(({ isAlive }) => isAlive)) this.#refuse(link, CLOSE.taken, TAKEN);
    // When the last of them is gone, this one is let in.
    else if (isLate) for (const other of others) this.#drop(other, CLOSE.superseded, 'no response');
  }

  #pass(packet: Uint8Array): void {
    let ids: number[];
    try {
      ids = [...new Set(Array.from(this.#owner.route(packet)))];
    } catch {
      ids = [];
    }
    if (ids.length === 0) this.counters.packets_mangled += 1;
    for (const id of ids) {
      if (id === this.#owner.node()) {
        this.#owner.receive(packet);
        continue;
      }
      const link = this.#linkTo(id);
      if (!link) {
        this.counters.packets_unroutable += 1;
        continue;
      }
      this.counters.packets_relayed += 1;
      this.#put(link, packet);
    }
  }

  #put(link: Link, packet: Uint8Array): void {
    const isFull = packet.length > PACKET_BYTES_MAX || link.wire.queued() > QUEUED_BYTES_MAX;
    // A tab gives no sign of life, and browsers tell what waits in their sockets.
    if (isFull || (link.life && !link.budget.take(packet.length))) {
      this.counters.packets_dropped += 1;
      return;
    }
    link.wire.send(packet);
    if (link.life && link.budget.wantsSign()) this.#ask(link);
  }

  #ask(link: Link): void {
    link.budget.onQuestion();
    link.wire.send(QUESTION);
  }

  #linkTo(node: number): Link | undefined {
    return this.#byNode.get(node)?.at(-1);
  }

  #isReached(target: Target): boolean {
    const isOurs = (link: Link) => link.target?.address === target.address;
    if ([...this.#all].some(isOurs)) return true;
    return target.node !== undefined && this.#byNode.has(target.node);
  }

  #refuse(link: Link, code: number, why: string): void {
    this.counters.sockets_refused += 1;
    this.#drop(link, code, why);
  }

  #drop(link: Link, code: number, why: string): void {
    // A reason is at most 123 bytes long, and may be cut in the middle of nothing but ASCII.
    const reason = why.replace(/[^\x20-\x7e]/g, '?').slice(0, 120);
    link.wire.close(code, reason);
    this.closed(link);
  }
}
