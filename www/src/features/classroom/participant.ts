/**
 * A participant's connection to its class. It opens before the page is drawn, so this file imports
 * no rendering code.
 */

import { type FromSeat, passIn, ROOM_CLOSE, type ToSeat } from '../../../shared/room-texts';
import { RoomSocket } from './socket';
import { loadText, storeText } from './storage';

const LINK = /^#room=(\d{6})$/;
const BAD_LINK = 'This link to a class is incomplete: “room=” must be followed by six digits.';
const NOT_FOUND = 'No class has this code right now. Check the code on the presenter screen.';
const LOST = 'The connection to the class was lost. Reconnecting…';
/** The page is drawn after this long, even without a connection. */
const PATIENCE_MS = 3000;
/** The room ignores more than five messages a second. */
const SEND_EVERY_MS = 250;
/** The messages that a new run or ring makes obsolete. */
const OF_A_RUN = ['run', 'line', 'go', 'ring'];

type Listener = (message: Partial<ToSeat>) => void;

export class Participant {
  readonly code: string;
  /** Resolves after the first attempt to join, whatever its outcome. */
  readonly attempted: Promise<void>;
  name = '';
  /** Identifies this participant in the URL of a socket. */
  pass = '';
  error = '';
  /** The class has ended, or this device was refused. */
  isOver = false;
  #resolveAttempted: () => void = () => {};
  readonly #socket: RoomSocket;
  #listener: Listener | null = null;
  /** The messages that are still current, until there is a listener. */
  #early: [string, Partial<ToSeat>][] = [];
  /** The newest unsent message of each kind. */
  readonly #unsent = new Map<string, unknown>();
  #pause: ReturnType<typeof setTimeout> | null = null;

  constructor(code: string) {
    this.code = code;
    this.pass = passIn(loadText(`seat.${code}`));
    this.attempted = new Promise((resolve) => {
      this.#resolveAttempted = resolve;
    });
    this.#socket = new RoomSocket(code, {
      hello: () => ({ me: loadText(`seat.${code}`) || undefined }),
      pass: () => this.pass,
      heard: (field, value) => this.#heard(field, { [field]: value }),
      lost: (code, isFinal) => this.#lost(code, isFinal),
    });
    document.addEventListener('visibilitychange', this.#sendVisibility);
  }

  /** Sends a message within the room's rate limit. A newer one of the same kind replaces it. */
  say<K extends keyof FromSeat>(field: K, value: FromSeat[K]): void {
    this.#unsent.set(field, value);
    if (!this.#pause) this.#sendNext();
  }

  /** Passes the current state, and every later message, to the listener. */
  listen(listener: Listener): void {
    this.#listener = listener;
    for (const [, message] of this.#early) listener(message);
    this.#early = [];
  }

  leave(): void {
    document.removeEventListener('visibilitychange', this.#sendVisibility);
    this.#socket.end();
    if (globalThis.dynamoSeat === this) globalThis.dynamoSeat = undefined;
  }

  #sendNext = (): void => {
    const [next] = this.#unsent;
    this.#pause = next ? setTimeout(this.#sendNext, SEND_EVERY_MS) : null;
    if (!next) return;
    this.#unsent.delete(next[0]);
    this.#socket.say({ [next[0]]: next[1] });
  };

  /** Bypasses the queue, because a phone that is being locked runs no more timers. */
  #sendVisibility = (): void => this.#socket.say({ away: document.hidden });

  #heard(field: string, message: Partial<ToSeat>): void {
    if (message.you) this.#joined(message.you);
    if (message.bye) this.error = message.bye.why;
    if (this.#listener) this.#listener(message);
    else {
      const isObsolete = (old: string) =>
        message.run || message.ring ? OF_A_RUN.includes(old) : old === field && field !== 'line';
      this.#early = this.#early.filter(([old]) => !isObsolete(old));
      this.#early.push([field, message]);
    }
  }

  #joined({ seat, me }: ToSeat['you']): void {
    this.name = seat;
    this.pass = passIn(me);
    this.error = '';
    storeText(`seat.${this.code}`, me);
    this.#resolveAttempted();
    if (document.hidden) this.#sendVisibility();
  }

  #lost(code: number, isFinal: boolean): void {
    // The room has already explained a final close.
    if (!isFinal) this.error = code === ROOM_CLOSE.nowhere ? NOT_FOUND : LOST;
    // A removed participant keeps its token, by which the room refuses it again.
    if (code === ROOM_CLOSE.over) storeText(`seat.${this.code}`, '');
    this.isOver = isFinal && code !== ROOM_CLOSE.superseded;
    this.#resolveAttempted();
    this.#listener?.({});
  }
}

declare global {
  /** Shared by the page's first script and its main script. */
  var dynamoSeat: Participant | undefined;
}

/** Returns this page's connection to a class, by default to the one in the URL. */
export function participantIn(code = LINK.exec(location.hash)?.[1]): Participant {
  if (!code) throw new Error(BAD_LINK);
  if (globalThis.dynamoSeat?.code !== code) {
    globalThis.dynamoSeat?.leave();
    globalThis.dynamoSeat = new Participant(code);
  }
  return globalThis.dynamoSeat;
}

/** Resolves when this device has joined the class in the URL, or will not join it soon. */
export async function connect(): Promise<void> {
  const late = new Promise<void>((resolve) => setTimeout(resolve, PATIENCE_MS));
  await Promise.race([participantIn().attempted, late]);
}
