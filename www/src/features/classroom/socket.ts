/** The way to a room: one socket at the page's own origin, opened again whenever it is lost. */

import { ROOM_CLOSE } from '../../../shared/room-texts';

/** Everybody is back within ten seconds, and never all at the same moment. */
const BACKOFF_MIN_MS = 300;
const BACKOFF_MAX_MS = 4000;
/** One that has not opened by then is given up: browsers may leave it so for minutes. */
const OPEN_MS = 10_000;
/** After these the room does not want this page again. */
const FINAL: readonly number[] = [
  ROOM_CLOSE.wrong,
  ROOM_CLOSE.out,
  ROOM_CLOSE.superseded,
  ROOM_CLOSE.over,
];

export interface Ways {
  /** What is said first on each new socket. */
  hello(): object;
  heard(field: string, value: unknown): void;
  /** The socket was lost, with this code; `isOver` when it is not opened again. */
  lost(code: number, isOver: boolean): void;
  /** Before a lost socket is opened again: a room that is gone may be opened anew. */
  before?(code: number): Promise<void>;
}

export class RoomSocket {
  readonly #code: string;
  readonly #ways: Ways;
  #socket: WebSocket | null = null;
  #backoff = BACKOFF_MIN_MS;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isOver = false;

  constructor(code: string, ways: Ways) {
    this.#code = code;
    this.#ways = ways;
    this.#open();
  }

  /** What has no way now is said by whoever comes back, as part of what is in force. */
  say(text: object): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(text));
  }

  end(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#socket?.close();
  }

  #open(): void {
    const socket = new WebSocket(`${location.origin.replace(/^http/, 'ws')}/rooms/${this.#code}`);
    this.#socket = socket;
    socket.onopen = () => this.say({ hello: this.#ways.hello() });
    socket.onmessage = ({ data }) => {
      this.#backoff = BACKOFF_MIN_MS;
      for (const [field, value] of Object.entries(JSON.parse(String(data)))) {
        this.#ways.heard(field, value);
      }
    };
    socket.onclose = ({ code }) => this.#closed(code);
    setTimeout(() => socket.readyState === WebSocket.CONNECTING && socket.close(), OPEN_MS);
  }

  #closed(code: number): void {
    if (this.#isOver) return;
    this.#isOver = FINAL.includes(code);
    this.#ways.lost(code, this.#isOver);
    if (this.#isOver) return;
    const pause = this.#backoff * (0.5 + Math.random() / 2);
    this.#backoff = Math.min(BACKOFF_MAX_MS, this.#backoff * 2);
    this.#timer = setTimeout(async () => {
      await this.#ways.before?.(code).catch(() => {});
      if (!this.#isOver) this.#open();
    }, pause);
  }
}
