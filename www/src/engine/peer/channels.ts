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
 * those would cost n³ deliveries. Tabs of earlier releases name no inbox, and ignore that field.
 */

import { Channel } from '../../../pkg/dynamo_peer.js';
import type { Link, Wire } from '../../../shared/links/link';
import type { Links } from '../../../shared/links/links';
import type { RingLink } from '../link';

/** A supervisor answers observers in the name of a node whose worker it has terminated. */
const ROLES = ['observer', 'supervisor', 'node'] as const;
export type Role = (typeof ROLES)[number];

const ANNOUNCE = 0;
const OFFER = 1;
const EVERYBODY = 0;
const NO_INBOX = 0;
/** Type, role, sender, receiver, and the number of an offered channel or of the sender's inbox. */
const FIELDS = 5;
/** A channel has no close event, so an empty message stands for one. */
const CLOSED = new Uint8Array();
const REANNOUNCE_MS = 1_000;

export const randomId = (): number => crypto.getRandomValues(new Uint32Array(1))[0] || 1;

const inboxTopic = (number: number): string => `/${number}/discovery`;

function dispose(channel: Channel): void {
  channel.close();
  channel.free();
}

export class Channels {
  readonly #ring: Pick<RingLink, 'ring' | 'secret'>;
  readonly #role: Role;
  readonly #links: Links;
  readonly #id = randomId();
  /** Those with whom there is a channel. */
  readonly #partners = new Set<number>();
  readonly #common: Channel;
  readonly #inbox: Channel;
  #isClosed = false;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(ring: Pick<RingLink, 'ring' | 'secret'>, role: Role, links: Links) {
    this.#ring = ring;
    this.#role = role;
    this.#links = links;
    this.#inbox = this.#listen(inboxTopic(this.#id));
    this.#common = this.#listen('/discovery');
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

  #message(type: number, to: number, channel: number): Uint8Array {
    const fields = Uint32Array.of(type, ROLES.indexOf(this.#role), this.#id, to, channel);
    return new Uint8Array(fields.buffer);
  }

  #announce(): void {
    this.#common.post(this.#message(ANNOUNCE, EVERYBODY, this.#id));
  }

  #respond(inbox: number, message: Uint8Array): void {
    if (inbox === NO_INBOX) {
      this.#common.post(message);
      return;
    }
    // If it stayed open, it would also receive what others send there.
    const channel = this.#open(inboxTopic(inbox), () => undefined);
    channel.post(message);
    dispose(channel);
  }

  #discover(message: Uint8Array): void {
    if (message.length !== FIELDS * 4) return;
    const [type, role = 0, from = 0, to, channel = 0] = new Uint32Array(message.slice().buffer);
    if ((to !== EVERYBODY && to !== this.#id) || this.#partners.has(from)) return;
    const theirs = ROLES[role];
    const areNodes = theirs === 'node' && this.#role === 'node';
    if (!areNodes && (theirs === 'observer') === (this.#role === 'observer')) return;
    if (type === OFFER) this.#connect(from, channel, true);
    else if (areNodes ? this.#id > from : theirs === 'observer') {
      const offered = randomId();
      this.#connect(from, offered, false);
      this.#respond(channel, this.#message(OFFER, from, offered));
    } else if (to === EVERYBODY) this.#respond(channel, this.#message(ANNOUNCE, from, this.#id));
  }

  #connect(partner: number, number: number, isCaller: boolean): void {
    let link: Link | null = null;
    let channel: Channel | null = this.#open(`/${number}`, () => {
      for (const message of channel?.take() ?? []) {
        if (link && message.length > 0) this.#links.message(link, message);
        else if (link) {
          release();
          this.#links.closed(link);
        }
      }
    });
    const release = () => {
      if (!channel) return;
      dispose(channel);
      channel = null;
      this.#partners.delete(partner);
      this.#announceSoon();
    };
    const wire: Wire = {
      isChannel: true,
      send: (bytes) => channel?.post(bytes),
      queued: () => 0,
      close: () => {
        channel?.post(CLOSED);
        release();
      },
    };
    this.#partners.add(partner);
    link = this.#links.add(wire, isCaller ? { address: `channel:${number}`, name: '' } : null);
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
