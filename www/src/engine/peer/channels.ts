/**
 * Connects the nodes and observers of one ring in one browser, over BroadcastChannel.
 *
 * They find each other on a common channel. Each pair then gets a channel of its own, which the
 * link layer uses like a socket, so a packet wakes only the worker that it is for.
 *
 *   announce ──▶ everybody          Of each pair, one accepts: it opens their channel and sends
 *   offer    ──▶ the other one      an offer. The other then opens it too, and sends its hello.
 *
 * An announcement names its sender's inbox, a channel for the responses. On the common channel,
 * those would cost n³ deliveries.
 *
 * The workers of one tab need no offers, because their page tells each one the ids of those that
 * began before it. It opens a channel for each of them, and invites them all in one message. On
 * these channels, each side's first post is a batch.
 *
 *   new worker                     earlier worker
 *     │── invitation, to everybody ─────▶│
 *     │◀──────────────────── hello, life │
 *     │── hello, life, first packet ────▶│
 */

import { Channel } from '../../../pkg/dynamo_peer.js';
import { CLOSE, type Link, type Wire } from '../../../shared/links/link';
import type { Links } from '../../../shared/links/links';
import type { RingLink } from '../link';
import { BatchWriter, splitBatch } from './batch';

/** A supervisor answers observers in the name of a node whose worker it has terminated. */
const ROLES = ['observer', 'supervisor', 'node'] as const;
export type Role = (typeof ROLES)[number];

/** A worker's id on the common channel, and those of the workers that its tab began before it. */
export interface Neighbours {
  id: number;
  earlier: readonly number[];
}

/** How two parties have come to share a channel. The one that is a caller sends its hello first. */
interface Meeting {
  topic: string;
  isCaller: boolean;
  isByInvitation: boolean;
}

const ANNOUNCE = 0;
const OFFER = 1;
/** Ids of workers follow the fields of these two. */
const INVITE = 2;
const TERMINATED = 3;
const EVERYBODY = 0;
/** Type, role, sender, receiver, and the number of an offered channel or of the sender's inbox. */
const FIELDS = 5;
/** A channel has no close event, so an empty message stands for one. */
const CLOSED = new Uint8Array();
const REANNOUNCE_MS = 1_000;
/** A caller sends no packet before it has the other's hello. */
const BATCH_SIZES = { caller: 2, acceptor: 3 };

export const randomId = (): number => crypto.getRandomValues(new Uint32Array(1))[0] || 1;

const inboxTopic = (number: number): string => `/${number}/discovery`;

const byOffer = (channel: number, isCaller: boolean): Meeting => ({
  topic: `/${channel}`,
  isCaller,
  isByInvitation: false,
});

const byInvitation = (inviter: number, invited: number, isCaller: boolean): Meeting => ({
  topic: `/${inviter}/${invited}`,
  isCaller,
  isByInvitation: true,
});

function dispose(channel: Channel): void {
  channel.close();
  channel.free();
}

export class Channels {
  readonly #ring: Pick<RingLink, 'ring' | 'secret'>;
  readonly #role: Role;
  readonly #links: Links;
  readonly #id: number;
  /** Those with whom there is a channel, each with a function that disposes of it. */
  readonly #partners = new Map<number, () => void>();
  /** The partners that this party has invited, and that have not responded yet. */
  readonly #invited = new Set<number>();
  readonly #common: Channel;
  readonly #inbox: Channel;
  #isClosed = false;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(
    ring: Pick<RingLink, 'ring' | 'secret'>,
    role: Role,
    links: Links,
    { id, earlier }: Neighbours = { id: randomId(), earlier: [] },
  ) {
    this.#id = id;
    this.#ring = ring;
    this.#role = role;
    this.#links = links;
    this.#inbox = this.#listen(inboxTopic(this.#id));
    this.#common = this.#listen('/discovery');
    this.#invite(earlier);
    this.#announce();
  }

  /** Makes no further links. The link layer closes the existing ones. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (this.#timer) clearTimeout(this.#timer);
    dispose(this.#common);
    dispose(this.#inbox);
  }

  /**
   * Lets the other workers stop posting to a terminated one. They keep their links to it, so their
   * nodes learn of the failure only by the missing responses.
   */
  announceTermination(worker: number): void {
    this.#common.post(this.#message(TERMINATED, EVERYBODY, this.#id, [worker]));
  }

  /** A channel cannot be freed from within its own callback, so `poll` runs after it. */
  #open(topic: string, poll: () => void): Channel {
    const { ring, secret } = this.#ring;
    return Channel.openTopic(ring, secret, topic, () => queueMicrotask(poll));
  }

  #listen(topic: string): Channel {
    const channel = this.#open(topic, () => {
      if (!this.#isClosed) for (const message of channel.take()) this.#discover(message);
    });
    return channel;
  }

  #message(type: number, to: number, channel: number, workers: readonly number[] = []): Uint8Array {
    const role = ROLES.indexOf(this.#role);
    return new Uint8Array(Uint32Array.of(type, role, this.#id, to, channel, ...workers).buffer);
  }

  #invite(others: readonly number[]): void {
    for (const other of others) {
      this.#invited.add(other);
      this.#connect(other, byInvitation(this.#id, other, false));
    }
    if (this.#invited.size > 0) this.#common.post(this.#invitation([...this.#invited]));
  }

  #invitation(invited: readonly number[]): Uint8Array {
    return this.#message(INVITE, EVERYBODY, this.#id, invited);
  }

  #announce(): void {
    this.#common.post(this.#message(ANNOUNCE, EVERYBODY, this.#id));
  }

  #respond(inbox: number, message: Uint8Array): void {
    // If it stayed open, it would also receive what others send there.
    const channel = this.#open(inboxTopic(inbox), () => undefined);
    channel.post(message);
    dispose(channel);
  }

  #discover(message: Uint8Array): void {
    if (message.length < FIELDS * 4 || message.length % 4 !== 0) return;
    const fields = new Uint32Array(message.slice().buffer);
    const [type, role = 0, from = 0, to, channel = 0] = fields;
    if (to !== EVERYBODY && to !== this.#id) return;
    if (type === TERMINATED) {
      // The worker's acknowledgement of the kill may still be on its way to an observer.
      if (this.#role === 'node') this.#partners.get(fields[FIELDS] ?? EVERYBODY)?.();
      return;
    }
    // An earlier worker that announces itself only now has missed its invitation.
    if (type === ANNOUNCE && this.#invited.has(from))
      this.#respond(channel, this.#invitation([from]));
    // So has one that has heard only the announcement after it.
    if (type === OFFER && this.#invited.has(from)) this.#partners.get(from)?.();
    if (this.#partners.has(from)) return;
    if (type === INVITE) {
      if (fields.includes(this.#id, FIELDS))
        this.#connect(from, byInvitation(from, this.#id, true));
      return;
    }
    const theirs = ROLES[role];
    const areNodes = theirs === 'node' && this.#role === 'node';
    if (!areNodes && (theirs === 'observer') === (this.#role === 'observer')) return;
    if (type === OFFER) this.#connect(from, byOffer(channel, true));
    else if (areNodes ? this.#id > from : theirs === 'observer') {
      const offered = randomId();
      this.#connect(from, byOffer(offered, false));
      this.#respond(channel, this.#message(OFFER, from, offered));
    } else if (to === EVERYBODY) this.#respond(channel, this.#message(ANNOUNCE, from, this.#id));
  }

  #connect(partner: number, { topic, isCaller, isByInvitation }: Meeting): void {
    let link: Link | null = null;
    let expectsBatch = isByInvitation;
    let channel: Channel | null = this.#open(topic, () => {
      this.#invited.delete(partner);
      for (const posted of channel?.take() ?? []) {
        if (!link) return;
        if (posted.length === 0) {
          release();
          this.#announceSoon();
          this.#links.closed(link);
          return;
        }
        const messages = expectsBatch ? splitBatch(posted) : [posted];
        expectsBatch = false;
        for (const message of messages) this.#links.message(link, message);
      }
    });
    const post = (bytes: Uint8Array): void => channel?.post(bytes);
    const size = BATCH_SIZES[isCaller ? 'caller' : 'acceptor'];
    const writer = isByInvitation ? new BatchWriter(size, post) : null;
    const release = () => {
      if (!channel) return;
      dispose(channel);
      channel = null;
      this.#partners.delete(partner);
      this.#invited.delete(partner);
    };
    const wire: Wire = {
      isChannel: true,
      send: (bytes) => (writer ? writer.send(bytes) : post(bytes)),
      queued: () => 0,
      close: (code) => {
        writer?.flush();
        post(CLOSED);
        // A replaced partner has usually ended. If it has not, it announces itself.
        if (channel && code !== CLOSE.superseded) this.#announceSoon();
        release();
      },
    };
    this.#partners.set(partner, release);
    link = this.#links.add(wire, isCaller ? { address: `channel:${topic}`, name: '' } : null);
  }

  /** The other end of a closed channel may still be there. */
  #announceSoon(): void {
    if (this.#timer || this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.#announce();
    }, REANNOUNCE_MS);
  }
}
