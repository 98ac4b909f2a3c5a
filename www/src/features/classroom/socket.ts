/** A WebSocket to a room. It is replaced if it closes, or if the server does not confirm a message. */

import { ROOM_CLOSE } from '../../../shared/room-texts';
import { SocketGate } from '../../engine/socket-gate';
import { deleteExpired, loadShared, randomId, storeShared } from './storage';

const CONNECT_MS = 10_000;
const HEARTBEAT_MS = 10_000;
/** The wait for a confirmation. Within these bounds it is twice the latest round trip. */
const CONFIRM_MS = { least: 1500, most: 12_000 };
const RETRY_MIN_MS = 300;
/** The first retries stay quick, so that a class recovers from a restart within seconds. */
const QUICK = { retries: 12, maxMs: 4000 };
const RETRY_MAX_MS = 15_000;
/** Over two hours. After that only the user's return, or the network's, triggers a retry. */
const RETRIES_MAX = 700;
/** The close code of a connection that was lost without a close frame. */
const ABNORMAL = 1006;
/** The room does not want this page to reconnect. */
const FINAL: readonly number[] = [ROOM_CLOSE.wrong, ROOM_CLOSE.out, ROOM_CLOSE.over];

export const BLOCKED =
  'The server responds, but no WebSocket reaches it. This network or a proxy may block them: try ' +
  'another network.';

type Timer = ReturnType<typeof setTimeout>;

export interface Handlers {
  /**
   * Of a browser's tabs with the same role, only the one that was opened last connects. Otherwise
   * a forgotten tab would take the place of the one in use.
   */
  role: string;
  /** Returns the first message of each connection. */
  hello(): object;
  /** Returns this page's pass, if it has one. It exempts the page from the limit on wrong codes. */
  pass?(): string;
  /** The room has accepted a new connection. Whatever it has not confirmed must be sent again. */
  connected?(): void;
  heard(field: string, value: unknown): void;
  /** The connection closed with this code. If `isFinal`, there will be no other. */
  lost(code: number, isFinal: boolean): void;
}

/** The delay before a retry, with jitter so that a class does not reconnect all at once. */
function retryDelay(retries: number): number {
  const limit = retries < QUICK.retries ? QUICK.maxMs : RETRY_MAX_MS;
  return Math.min(limit, RETRY_MIN_MS * 2 ** retries) * (0.5 + Math.random() / 2);
}

export class RoomSocket {
  readonly #path: string;
  readonly #handlers: Handlers;
  readonly #tab = randomId();
  #socket: WebSocket | null = null;
  readonly #gate = new SocketGate();
  #isAccepted = false;
  #retries = 0;
  /** The connection's timeout, the next heartbeat or the next retry. */
  #timer: Timer | undefined;
  /** One for each request that awaits its reply, oldest first. */
  #awaited: { sentAt: number; timeout: Timer }[] = [];
  #confirmMs = CONFIRM_MS.least;
  /** How many sockets in a row have failed to open although HTTP worked. */
  #unopened = 0;
  #isEnded = false;

  constructor(code: string, handlers: Handlers) {
    this.#path = `/rooms/${code}`;
    this.#handlers = handlers;
    deleteExpired();
    this.start();
  }

  get isBlocked(): boolean {
    return this.#unopened >= 2;
  }

  /** False once another tab has taken the role over. */
  get hasRole(): boolean {
    return (this.#owner ?? this.#tab) === this.#tab;
  }

  /** Connects now, and takes the role over from any other tab. */
  start(): void {
    [this.#isEnded, this.#retries] = [false, 0];
    storeShared(`tab.${this.#handlers.role}`, this.#tab);
    addEventListener('online', this.#check);
    addEventListener('visibilitychange', this.#check);
    this.#open();
  }

  /** Drops the message if there is no connection. Callers resend their state on the next one. */
  say(message: object): void {
    if (this.#isAccepted) this.#socket?.send(JSON.stringify(message));
  }

  /** Sends a vote or a ping. Its reply also confirms all earlier messages. */
  request(message: object = { ping: true }): void {
    if (!this.#isAccepted) return;
    this.say(message);
    const timeout = setTimeout(this.#timedOut, this.#confirmMs);
    this.#awaited.push({ sentAt: performance.now(), timeout });
  }

  end(): void {
    this.#isEnded = true;
    removeEventListener('online', this.#check);
    removeEventListener('visibilitychange', this.#check);
    this.#release();
  }

  /** The tab that has this role; null without storage. */
  get #owner(): string | null {
    return loadShared(`tab.${this.#handlers.role}`);
  }

  get #url(): string {
    return location.origin.replace(/^http/, 'ws') + this.#path;
  }

  #retry(): void {
    const ifWaiting = (act: () => void) => () => this.#isEnded || this.#socket || act();
    this.#gate.pass(
      this.#url,
      ifWaiting(() => this.#open()),
      ifWaiting(() => this.#lost(ABNORMAL)),
    );
  }

  #open(): void {
    this.#release();
    if (!this.hasRole) {
      this.#lost(ROOM_CLOSE.superseded);
      return;
    }
    const [url, pass] = [this.#url, this.#handlers.pass?.()];
    const socket = new WebSocket(pass ? `${url}?pass=${pass}` : url);
    let hasOpened = false;
    const failed = (code: number) => {
      if (!hasOpened) this.#gate.onFailed(url);
      if (!hasOpened && this.#retries < QUICK.retries) void this.#tryHttp();
      this.#lost(code);
    };
    this.#socket = socket;
    socket.onopen = () => {
      [hasOpened, this.#unopened] = [true, 0];
      socket.send(JSON.stringify({ hello: this.#handlers.hello() }));
    };
    socket.onmessage = ({ data }) => this.#receive(JSON.parse(String(data)));
    socket.onclose = ({ code }) => failed(code);
    this.#timer = setTimeout(failed, CONNECT_MS, ABNORMAL);
  }

  #receive(message: Record<string, unknown>): void {
    if (!this.#isAccepted && !message.bye) {
      [this.#isAccepted, this.#retries] = [true, 0];
      this.#scheduleHeartbeat();
      // This measures whether the link was slow, or only the old connection dead.
      if (this.#confirmMs > CONFIRM_MS.least) this.request();
      this.#handlers.connected?.();
    }
    const request = message.pong || message.counted ? this.#awaited.shift() : undefined;
    if (request) {
      clearTimeout(request.timeout);
      this.#allowFor(performance.now() - request.sentAt);
    }
    for (const [field, value] of Object.entries(message)) this.#handlers.heard(field, value);
  }

  #scheduleHeartbeat(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.request();
      this.#scheduleHeartbeat();
    }, HEARTBEAT_MS);
  }

  #allowFor(roundTripMs: number): void {
    this.#confirmMs = Math.max(CONFIRM_MS.least, Math.min(2 * roundTripMs, CONFIRM_MS.most));
  }

  #timedOut = (): void => {
    this.#allowFor(this.#confirmMs);
    this.#lost(ABNORMAL);
  };

  async #tryHttp(): Promise<void> {
    const response = await fetch(`${this.#path}/status`).catch(() => null);
    this.#unopened = response?.ok && !this.#isAccepted ? this.#unopened + 1 : 0;
  }

  /** Does not wait for the close event, which a dead connection delays for minutes. */
  #release(): void {
    clearTimeout(this.#timer);
    for (const { timeout } of this.#awaited.splice(0)) clearTimeout(timeout);
    this.#isAccepted = false;
    if (!this.#socket) return;
    this.#socket.onopen = this.#socket.onmessage = this.#socket.onclose = null;
    this.#socket.close();
    this.#socket = null;
  }

  #lost(code: number): void {
    this.#release();
    // The late hello of an abandoned connection can also displace the tab that has the role.
    const isReplaced = code === ROOM_CLOSE.superseded && this.#owner !== this.#tab;
    if (isReplaced || FINAL.includes(code)) this.end();
    else if (this.#retries < (document.hidden ? QUICK.retries : RETRIES_MAX)) {
      this.#timer = setTimeout(() => this.#retry(), retryDelay(this.#retries++));
    }
    this.#handlers.lost(code, this.#isEnded);
  }

  /** A phone that wakes up, or changes its network, may hold a dead connection. */
  #check = (): void => {
    if (document.hidden) return;
    this.#retries = 0;
    if (this.#isAccepted) this.request();
    else this.#open();
  };
}
