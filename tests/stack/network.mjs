// In-memory BroadcastChannel and WebSocket. Both keep the order of messages, as the real ones do.

import { Peer } from '../../www/pkg/dynamo_peer.js';
import { isEnvelope } from '../../www/shared/links/envelope';
import { Links } from '../../www/shared/links/links';
import { splitBatch } from '../../www/src/engine/peer/batch';

const [CONNECTING, OPEN, CLOSED] = [0, 1, 3];
/** Large values are filled with dots. */
const PADDING = Buffer.alloc(64, '.');

/** The first post on a channel may be a batch that begins with a hello. */
export const messagesIn = (post) =>
  String.fromCharCode(...post.subarray(4, 8)) === 'DYNH' ? splitBatch(post) : [post];

/** What the wasm module needs of an `EventTarget`. It belongs to the thread that made it. */
class Endpoint {
  /** Bytes that this endpoint has sent, and the receiver has not read. */
  unread = 0;
  #listeners = new Map();
  #lastArrival = 0;
  /** When the last byte in its queue will have left. */
  #freeAt = 0;

  constructor(network, thread = network.scheduler.current) {
    this.network = network;
    this.thread = thread;
    thread.endpoints.add(this);
  }

  /** The wasm module ties its handle to the endpoint, and only `free` releases its memory. */
  release() {
    if (this.dynamoHandle) this.dynamoHandle.free();
    else this.close();
  }

  addEventListener(type, listener) {
    this.#listeners.set(type, listener);
  }

  removeEventListener(type) {
    this.#listeners.delete(type);
  }

  emit(type, event = {}) {
    this.#listeners.get(type)?.(event);
  }

  /** Runs `work` in the receiver's thread, after all that this endpoint has sent before. */
  reach(receiver, latencyMs, work) {
    const { now, rng } = this.network.scheduler;
    this.#lastArrival = Math.max(
      this.#lastArrival,
      Math.ceil(Math.max(now, this.#freeAt)) + 1 + rng.below(latencyMs),
    );
    receiver.thread.after(this.#lastArrival - now, work);
  }

  transmit(receiver, latencyMs, data, mbit = Infinity) {
    if (this.thread.isEnded || !this.network.carries(this, receiver, data)) return;
    this.unread += data.length;
    this.#freeAt = Math.max(this.#freeAt, this.network.scheduler.now) + data.length / (mbit * 125);
    this.network.freeAt = Math.max(this.network.freeAt, this.#freeAt);
    this.network.onQueue(this, receiver, data);
    this.reach(receiver, latencyMs, () => {
      this.unread -= data.length;
      this.network.onDelivery(receiver.thread, data);
      receiver.emit('message', { data });
    });
  }
}

export class Network {
  /** For each address, the thread that listens there and what it does with a new socket. */
  listeners = new Map();
  /** The frames that are being lost: `{ percent, names }`. Without names, on all links. */
  loss = null;
  /** Says whether one thread cannot dial another, given their names. */
  isFirewalled = () => false;
  /** Called for every packet that a thread sends, and for every message that joins a queue. */
  onPacket = () => {};
  onQueue = () => {};
  /** Called for every packet that a node makes, even if no link leads to its receiver. */
  onSend = () => {};
  onDelivery = () => {};
  /** The bandwidth of each socket in each direction, in Mbit/s. Messages queue for it. */
  mbit = Infinity;
  /** When all queues will be empty. */
  freeAt = 0;
  /** The bytes of the packets that nodes have sent, by destination, and of those with large values. */
  bytesTo = new Map();
  paddedBytes = 0;
  #channels = new Map();

  constructor(scheduler) {
    this.scheduler = scheduler;
  }

  /** Counts a packet that a node sends. The copies that relays get and pass on do not count. */
  #count(to, packet) {
    this.bytesTo.set(to, (this.bytesTo.get(to) ?? 0) + packet.length);
    const bytes = Buffer.from(packet.buffer, packet.byteOffset, packet.length);
    if (bytes.includes(PADDING)) this.paddedBytes += packet.length;
  }

  /** Waits until the messages that are queued now have arrived. */
  drain() {
    return this.scheduler.pass(Math.max(0, Math.ceil(this.freeAt - this.scheduler.now)) + 50);
  }

  /** Packets and observers' messages may be dropped, as by a full queue. A handshake never is. */
  carries(sender, receiver, data) {
    if (sender.name?.endsWith('/discovery')) return true;
    const isPacket = Peer.sender(data) !== undefined;
    const packets = isPacket
      ? [data]
      : messagesIn(data).filter((it) => Peer.sender(it) !== undefined);
    for (const packet of packets) this.onPacket(sender.thread, packet, sender instanceof Socket);
    const { loss } = this;
    if (!loss || !(isPacket || isEnvelope(data))) return true;
    const isAffected = [sender, receiver].every(
      ({ thread }) => loss.names?.includes(thread.name) ?? true,
    );
    return !isAffected || this.scheduler.rng.below(100) >= loss.percent;
  }

  globals() {
    const [network, channels] = [this, this.#channels];

    class BroadcastChannel extends Endpoint {
      constructor(name) {
        super(network);
        this.name = name;
        channels.set(name, (channels.get(name) ?? new Set()).add(this));
      }

      postMessage(data) {
        for (const other of channels.get(this.name))
          if (other !== this) this.transmit(other, 2, data);
      }

      close() {
        channels.get(this.name).delete(this);
        this.thread.endpoints.delete(this);
      }
    }

    class WebSocket extends Socket {
      static OPEN = OPEN;
      static CLOSED = CLOSED;

      constructor(address) {
        super(network);
        // A page treats a server on its own machine differently, so each has both addresses.
        const canonical = address.replace('//localhost/', '//swarm/');
        this.thread.after(2, () => this.connect(network.listeners.get(canonical)));
      }
    }

    const { send } = Links.prototype;
    function counted(to, packet) {
      network.#count(to, packet);
      network.onSend(packet);
      send.call(this, to, packet);
    }

    return [
      [Links.prototype, 'send', counted],
      [globalThis, 'BroadcastChannel', BroadcastChannel],
      [globalThis, 'WebSocket', WebSocket],
    ];
  }
}

class Socket extends Endpoint {
  readyState = CONNECTING;
  /** Like workerd, it does not tell what waits in it. The link layer must bound that by itself. */
  bufferedAmount = 0;
  #other = null;

  connect(listener) {
    if (this.readyState !== CONNECTING) return;
    if (!listener || listener.thread.isEnded) return this.#onClose(1006);
    if (this.network.isFirewalled(this.thread.name, listener.thread.name))
      return this.#onClose(1006);
    const other = new Socket(this.network, listener.thread);
    [this.#other, other.#other, other.readyState] = [other, this, OPEN];
    this.reach(other, 8, () => {
      other.reach(this, 8, () => {
        if (this.readyState !== CONNECTING) return;
        this.readyState = OPEN;
        this.emit('open');
      });
      listener.accept(other);
    });
  }

  send(bytes) {
    if (this.readyState === OPEN) this.transmit(this.#other, 8, bytes.slice(), this.network.mbit);
  }

  /** The operating system closes the sockets of a thread that has ended, too. */
  close(code = 1005) {
    if (this.readyState === CLOSED) return;
    this.readyState = CLOSED;
    this.thread.endpoints.delete(this);
    const other = this.#other;
    if (other) this.reach(other, 8, () => other.#onClose(code));
  }

  #onClose(code) {
    if (this.readyState === CLOSED) return;
    this.readyState = CLOSED;
    this.emit('close', { code });
  }
}
