/** A tab's node: decides whether to found or join the ring, then runs the shared `Driver`. */

import { Peer } from '../../../pkg/dynamo_peer.js';
import { Driver } from '../../../shared/driver';
import type { PeerOptions } from '../../../shared/peer';
import type { RingLink } from '../link';
import type { Standing } from '../real';
import type { Journal } from './journal';
import { type Greeter, Links } from './links';
import type { Claim } from './locks';
import { Requests } from './requests';
import type { ShownPeer } from './show';
import { Traffic } from './traffic';

/** Nobody answers for so long: nobody is there. */
const ASK_MS = 1000;
const ASK_AGAIN_MS = 350;
/** Whoever was asked to take this node in has done so by then, or cannot. */
const JOIN_MS = 5000;
/** A journal may be twice as long, and is read whole into the memory of a tab. */
const KEPT_MIB_MAX = 128;

export interface LifeParts {
  link: RingLink;
  name: string;
  journal: Journal;
  /** Whether other nodes of this ring have a journal in this browser. */
  hasOthers: boolean;
  /** Held by whoever founds the ring, so that two tabs do not both. */
  founding(): Promise<Claim | null>;
  /** The journal cannot be written, or the module trapped: the node's life is over. */
  died(error: Error): void;
}

export class Life {
  readonly links: Links;
  readonly requests: Requests;
  readonly traffic = new Traffic();
  standing: Standing = 'asking';
  /** Changes when what is shown may have changed. */
  revision = 0;
  journalBytes: number;
  peer: ShownPeer;
  #parts: LifeParts;
  #turns = new MessageChannel();
  #isOver = false;
  /** Null until the node founds or joins, so that nothing is written before that decision. */
  #driver: Driver | null = null;
  #truncated: Promise<void> | null = null;

  constructor(parts: LifeParts) {
    this.#parts = parts;
    this.requests = new Requests(parts.name);
    this.peer = this.#make(false);
    this.journalBytes = this.peer.journalKept();
    if (this.journalBytes < parts.journal.bytes.length) {
      this.#truncated = Promise.resolve(parts.journal.cut(this.journalBytes));
    }
    this.links = new Links(this.peer as Greeter, this.traffic, () => this.due());
    this.#turns.port2.onmessage = () => this.#takeGreetings();
  }

  #make(found: boolean): ShownPeer {
    const { ring, secret } = this.#parts.link;
    const { name } = this.#parts;
    const options: PeerOptions = { ring, secret, name, found, kept_mib_max: KEPT_MIB_MAX };
    return new Peer(JSON.stringify(options), this.#parts.journal.bytes) as unknown as ShownPeer;
  }

  /** Goes on as what it was, or finds the ring; founds it when nobody is there. */
  async begin(): Promise<void> {
    const { link } = this.#parts;
    await this.#truncated;
    if (link.founds && !this.peer.isMember()) this.#found();
    this.links.open(link.ring, link.secret);
    if (link.via) this.links.invite(link.via);
    this.links.ask();
    if (this.peer.isMember()) return this.#run('member');
    if (link.via) return this.#run('asking');
    const founding = await this.#parts.founding();
    try {
      if (await this.#hears()) return this.#run('asking');
      // With journals of others here the ring is there, and asleep: a second one is not wanted.
      if (this.#parts.hasOthers || !founding) return this.#run('waiting');
      this.#found();
      this.#run('member');
      this.links.ask();
    } finally {
      founding?.release();
    }
  }

  #found(): void {
    this.peer.free();
    this.peer = this.#make(true);
    this.links.serve(this.peer as Greeter);
  }

  /** Whether a member answers within the time that is given to it. */
  async #hears(): Promise<boolean> {
    for (let waited = 0; waited < ASK_MS; waited += ASK_AGAIN_MS) {
      await new Promise((wait) => setTimeout(wait, ASK_AGAIN_MS));
      if (this.#isOver || this.links.members().length > 0) break;
      this.links.ask();
    }
    return this.links.members().length > 0;
  }

  #run(standing: Standing): void {
    if (this.#isOver) return;
    const { journal } = this.#parts;
    this.standing = standing;
    this.#driver = new Driver({
      peer: this.peer,
      journal: {
        append: (bytes, replace) => {
          this.journalBytes = bytes.length + (replace ? 0 : this.journalBytes);
          return replace ? journal.replace(bytes) : journal.append(bytes);
        },
      },
      transport: this.links,
      seeds: () => (this.standing === 'left' ? [] : this.links.members()),
      joinRetryMs: JOIN_MS,
      defer: (turn) => {
        this.#turns.port2.onmessage = turn;
        this.#turns.port1.postMessage(null);
      },
      onReply: (reply) => this.requests.answer(reply, performance.now()),
      afterTurn: () => this.#updateStanding(),
      onFailure: (error) => this.#die(error),
    });
    this.#driver.start();
  }

  /** Schedules the handling of new input. */
  due(): void {
    if (this.#driver) this.#driver.schedule();
    else this.#turns.port1.postMessage(null);
  }

  #takeGreetings(): void {
    try {
      this.links.take();
    } catch (error) {
      this.#die(error);
    }
  }

  #updateStanding(): void {
    this.revision += 1;
    if (this.standing === 'left') return;
    if (!this.peer.isMember()) {
      if (this.links.members().length > 0) this.standing = 'joining';
    } else if (this.standing !== 'member') {
      this.standing = 'member';
      // Announce the membership, so that other tabs can join through this one.
      this.links.ask();
    }
  }

  /** Tells the ring that this node leaves it; its data goes to the others while it still runs. */
  leave(): void {
    if (this.peer.isMember()) this.peer.leave(this.peer.node());
    this.standing = 'left';
    this.due();
  }

  #die(error: unknown): void {
    if (this.#isOver) return;
    const why = error instanceof Error ? error : new Error(String(error));
    void this.end();
    this.#parts.died(why);
  }

  // ── the end ─────────────────────────────────────────────────────────────────────────────────

  /** Says no more, and lets the journal go. */
  async end(): Promise<void> {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#turns.port1.close();
    this.links.close();
    // What is under way is finished: half an append would be cut off, and it may be whole.
    await Promise.allSettled([this.#driver?.stop(), this.#truncated]);
    this.#parts.journal.close();
  }
}
