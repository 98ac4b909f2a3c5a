/** Clients that keep a live ring busy, as the shoppers of Explore do. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import { type ClientRequest, type ClientResponse, newTag } from '../../../shared/observer/protocol';
import type { RunAction } from '../../engine/types';
import { awayOf, SHOP } from '../../state/shop/scenario';
import { CARTS, cartKey } from '../observing/carts';
import { Throttle } from './throttle';

export interface Send {
  (request: ClientRequest): Promise<ClientResponse>;
  /** The id of the node that takes the requests. */
  via?: number;
}

export interface ShoppersOptions {
  observer(): RingObserver;
  /** Chooses a node for a visit to a cart. The result sends a request to it. */
  connect(cart: number): Send;
  /** `isChange` says that the request belongs to a visit that means to change its cart. */
  onResponse(
    request: ClientRequest,
    began_ms: number,
    response: ClientResponse,
    isChange: boolean,
    via?: number,
  ): void;
  /** Every cart has had its first visit. */
  onFilled(): void;
  onExpired(): void;
  /** The page itself has failed during a visit. */
  onError(error: unknown): void;
}

/** The time limit on another machine's ring, where an hour would use up Cloudflare's free day. */
export const LIMIT_MINUTES = 5;
export const EXPIRED = `The shoppers stopped after ${LIMIT_MINUTES} minutes, to limit the server’s costs.`;
/** Half of the visits only read a cart, and the others also write it. */
const REQUESTS_PER_VISIT = 1.5;
const TICK_MS = 50;
/** A late timer makes up for the visits of at most this time. */
const LATE_MS_MAX = 200;
/** At first every cart gets an item, this many at a time. */
const FILL_BATCH = 6;
const VISITS_MAX = 32;
const CHECKOUT_ITEMS = 3;
const GOODS = ['soap', 'milk', 'bread', 'tea', 'figs', 'rice', 'jam', 'apples'];

const below = (bound: number): number => Math.floor(Math.random() * bound);

/** Adds an item, or checks out and leaves the cart empty. */
function changed(siblings: readonly string[]): string {
  const items = [...new Set(siblings.flatMap((cart) => cart.split(',')))].filter(Boolean);
  const others = GOODS.filter((good) => !items.includes(good));
  return items.length >= CHECKOUT_ITEMS ? '' : [...items, others[below(others.length)]].join();
}

export class Shoppers {
  readonly throttle = new Throttle();
  readonly #options: ShoppersOptions;
  /** The carts that are being visited. A cart has one shopper at a time. */
  readonly #visited = new Map<number, Promise<void>>();
  /** No visit begins while anybody keeps the shoppers waiting. */
  readonly #waitingFor = new Set<object>();
  #timer: ReturnType<typeof setInterval> | undefined;
  #limit: ReturnType<typeof setTimeout> | undefined;
  #hasExpired = false;
  /** How many carts' first visits have begun, and ended. */
  readonly #fill = { begun: 0, ended: 0 };
  #nextVisitAt = 0;

  constructor(options: ShoppersOptions) {
    this.#options = options;
  }

  get areRunning(): boolean {
    return this.#timer !== undefined;
  }

  get isFilling(): boolean {
    return this.areRunning && this.#fill.ended < CARTS;
  }

  /** Their requests a second. */
  get rate(): number {
    return this.areRunning ? this.throttle.rate : 0;
  }

  /** Describes them as the action that starts a simulated shop. */
  get action(): RunAction {
    const shop = { carts: CARTS, requests_per_second: this.rate, away: awayOf(SHOP) };
    return { kind: 'shop', nodes: [], others: [], from_ms: 0, to_ms: 0, is_own: false, shop };
  }

  /** Whether the time limit has stopped them. */
  get hasExpired(): boolean {
    return this.#hasExpired;
  }

  start(hasTimeLimit: boolean): void {
    this.stop();
    this.#hasExpired = false;
    this.#timer = setInterval(this.#tick, TICK_MS);
    if (hasTimeLimit) this.#limit = setTimeout(this.#expire, LIMIT_MINUTES * 60_000);
  }

  stop(): void {
    clearInterval(this.#timer);
    clearTimeout(this.#limit);
    this.#timer = undefined;
  }

  /** Begins no visit until `goOn` is called with the same `reason`. Resolves when none is left. */
  async wait(reason: object): Promise<void> {
    this.#waitingFor.add(reason);
    await Promise.allSettled(this.#visited.values());
  }

  goOn(reason: object): void {
    this.#waitingFor.delete(reason);
  }

  #expire = (): void => {
    this.stop();
    this.#hasExpired = true;
    this.#options.onExpired();
  };

  /** A hidden page sends nothing, so that an edge ring can go to sleep. */
  #tick = (): void => {
    if (document.hidden || this.#waitingFor.size > 0) return;
    while (this.#fill.begun < CARTS && this.#visited.size < FILL_BATCH) void this.#fillNext();
    if (this.isFilling) return;
    const now = performance.now();
    this.#nextVisitAt = Math.max(this.#nextVisitAt, now - LATE_MS_MAX);
    while (this.#nextVisitAt <= now && this.#visited.size < VISITS_MAX) {
      this.#nextVisitAt += (1000 * REQUESTS_PER_VISIT) / this.rate;
      void this.#visit(below(CARTS), below(2) === 0);
    }
  };

  async #fillNext(): Promise<void> {
    await this.#visit(this.#fill.begun++, true);
    if (++this.#fill.ended === CARTS) this.#options.onFilled();
  }

  async #visit(cart: number, writes: boolean): Promise<void> {
    if (this.#visited.has(cart)) return;
    const visit = this.#shop(cart, writes);
    this.#visited.set(cart, visit);
    try {
      await visit;
    } catch (error) {
      this.#options.onError(error);
    } finally {
      this.#visited.delete(cart);
    }
  }

  async #shop(cart: number, writes: boolean): Promise<void> {
    const [key, send] = [cartKey(cart), this.#options.connect(cart)];
    const read = await this.#request(send, { op: 'get', key, trustsFallbacks: true }, writes);
    if (read && writes) {
      const seen = read.versions.flatMap(({ value }) => (typeof value === 'string' ? value : []));
      const value = changed(seen);
      const ids = read.versions.map(({ id }) => id);
      this.#options.observer().onPut(key, ids);
      const put = await this.#request(send, { op: 'put', key, value, context: read.context }, true);
      if (!put?.context || !put.versions[0]) return;
      const write = { key, value, client: null, context: put.context };
      this.#options.observer().onAcknowledged(write, put.versions[0], ids, performance.now());
    }
  }

  async #request(
    send: Send,
    request: ClientRequest,
    isChange: boolean,
  ): Promise<ClientResponse | null> {
    const began_ms = performance.now();
    request.tag = newTag();
    const response = await send(request).catch(
      ({ message }: Error): ClientResponse => ({
        outcome: 'timeout',
        error: message,
        versions: [],
      }),
    );
    this.#options.onResponse(request, began_ms, response, isChange, send.via);
    return response.outcome === 'ok' ? response : null;
  }
}
