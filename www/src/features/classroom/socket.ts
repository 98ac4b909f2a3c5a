/** A WebSocket to a room. It sends heartbeats, and reconnects with exponential backoff. */

import { ROOM_CLOSE } from '../../../shared/room-texts';

/** A connection that has not opened, or not answered a heartbeat, by the next one is dropped. */
const HEARTBEAT_MS = 10_000;
const RETRY_MIN_MS = 300;
/** The first retries stay quick, so that a class recovers from a restart within seconds. */
const QUICK = { retries: 12, maxMs: 4000 };
const RETRY_MAX_MS = 60_000;
/** About half an hour. After that only the user's return, or the network's, triggers a retry. */
const RETRIES_MAX = 55;
/** The close code of a connection that was lost without a close frame. */
const ABNORMAL = 1006;
/** The room does not want this page to reconnect. */
const FINAL: readonly number[] = [
  ROOM_CLOSE.wrong,
  ROOM_CLOSE.out,
  ROOM_CLOSE.superseded,
  ROOM_CLOSE.over,
];

export interface Handlers {
  /** Returns the first message of each connection. */
  hello(): object;
  /** Returns this page's pass, if it has one. It exempts the page from the limit on wrong codes. */
  pass?(): string;
  /** The room has accepted a new connection. */
  connected?(): void;
  heard(field: string, value: unknown): void;
  /** The connection closed with this code. If `isFinal`, there will be no other. */
  lost(code: number, isFinal: boolean): void;
  /** Runs before each retry. */
  before?(): Promise<unknown>;
}

/** The delay before a retry, with jitter so that a class does not reconnect all at once. */
function retryDelay(retries: number): number {
  const { maxMs, retries: quick } = QUICK;
  const limit = Math.min(RETRY_MAX_MS, maxMs * 2 ** Math.max(0, retries - quick));
  return Math.min(limit, RETRY_MIN_MS * 2 ** retries) * (0.5 + Math.random() / 2);
}

export class RoomSocket {
  readonly #url: string;
  readonly #handlers: Handlers;
  #socket: WebSocket | null = null;
  #retries = 0;
  /** The next heartbeat while there is a socket, and otherwise the next retry. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isAwaitingReply = false;
  #isEnded = false;

  constructor(code: string, handlers: Handlers) {
    this.#url = `${location.origin.replace(/^http/, 'ws')}/rooms/${code}`;
    this.#handlers = handlers;
    addEventListener('online', this.#retryNow);
    addEventListener('visibilitychange', this.#retryNow);
    this.#open();
  }

  /** Drops the message if there is no connection. Callers resend their state on the next one. */
  say(message: object): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  end(): void {
    this.#isEnded = true;
    removeEventListener('online', this.#retryNow);
    removeEventListener('visibilitychange', this.#retryNow);
    this.#release();
  }

  #open(): void {
    const pass = this.#handlers.pass?.();
    const socket = new WebSocket(pass ? `${this.#url}?pass=${pass}` : this.#url);
    let isAccepted = false;
    this.#socket = socket;
    socket.onopen = () => this.say({ hello: this.#handlers.hello() });
    socket.onmessage = ({ data }) => {
      this.#isAwaitingReply = false;
      const message = JSON.parse(String(data));
      if (!isAccepted && !message.bye) {
        isAccepted = true;
        this.#retries = 0;
        this.#handlers.connected?.();
      }
      for (const [field, value] of Object.entries(message)) {
        if (field !== 'pong') this.#handlers.heard(field, value);
      }
    };
    socket.onclose = ({ code }) => this.#lost(code);
    this.#awaitReply();
  }

  #awaitReply(): void {
    this.#isAwaitingReply = true;
    this.#timer = setTimeout(() => {
      if (this.#isAwaitingReply) return this.#lost(ABNORMAL);
      this.say({ ping: true });
      this.#awaitReply();
    }, HEARTBEAT_MS);
  }

  /** Does not wait for the close event, which a dead connection delays for minutes. */
  #release(): void {
    clearTimeout(this.#timer);
    if (!this.#socket) return;
    this.#socket.onopen = this.#socket.onmessage = this.#socket.onclose = null;
    this.#socket.close();
    this.#socket = null;
  }

  #lost(code: number): void {
    this.#release();
    if (FINAL.includes(code)) this.end();
    else if (this.#retries < RETRIES_MAX) {
      this.#timer = setTimeout(this.#retry, retryDelay(this.#retries++));
    }
    this.#handlers.lost(code, this.#isEnded);
  }

  #retry = async (): Promise<void> => {
    await this.#handlers.before?.().catch(() => {});
    if (this.#isEnded || this.#socket) return;
    clearTimeout(this.#timer);
    this.#open();
  };

  #retryNow = (): void => {
    if (!this.#socket && !document.hidden) void this.#retry();
  };
}
