/**
 * The seat of this device in a class. It is taken before there is anything to draw, so this file
 * needs nothing of what draws.
 */

import { ROOM_CLOSE, type ToSeat } from '../../../shared/room-texts';
import { keepSeat, recallSeat } from './kept';
import { RoomSocket } from './socket';

const LINK = /^#room=(\d{6})$/;
const BAD_LINK = 'This link to a class is not whole: after “room=” come six digits.';
const NOWHERE = 'There is no such room just now. This page goes on looking for it.';
const LOST = 'The room does not answer. This page goes on trying.';
/** A page that gets no seat so soon is drawn without one. */
const PATIENCE_MS = 3000;

/** The address leads to a seat. */
export const leadsToSeat = (): boolean => location.hash.startsWith('#room=');

/** What the wall has said of one run: another run, or a ring, makes it void. */
const OF_A_RUN = ['run', 'line', 'go', 'ring'];

type Ear = (told: Partial<ToSeat>) => void;

export class Seat {
  readonly code: string;
  readonly isSeated: Promise<void>;
  name = '';
  trouble = '';
  /** The room wants this device no more. */
  isOver = false;
  #seated: () => void = () => {};
  readonly #socket: RoomSocket;
  #ear: Ear | null = null;
  /** What of the room's words is in force, for a page that is drawn later. */
  #early: [string, Partial<ToSeat>][] = [];

  constructor(code: string) {
    this.code = code;
    this.isSeated = new Promise((seated) => {
      this.#seated = seated;
    });
    this.#socket = new RoomSocket(code, {
      hello: () => ({ me: recallSeat(code) || undefined }),
      heard: (field, value) => this.#heard(field, { [field]: value }),
      lost: (code, isOver) => this.#lost(code, isOver),
    });
    document.addEventListener('visibilitychange', this.#slept);
  }

  say(text: object): void {
    this.#socket.say(text);
  }

  /** There is a page to draw in: it hears what is in force, and all that follows. */
  attend(ear: Ear): void {
    this.#ear = ear;
    for (const [, told] of this.#early) ear(told);
    this.#early = [];
  }

  leave(): void {
    document.removeEventListener('visibilitychange', this.#slept);
    this.#socket.end();
    if (globalThis.dynamoSeat === this) globalThis.dynamoSeat = undefined;
  }

  #slept = (): void => this.say({ away: document.hidden });

  #heard(field: string, told: Partial<ToSeat>): void {
    if (told.you) this.#sits(told.you);
    if (told.bye) this.trouble = told.bye.why;
    if (this.#ear) this.#ear(told);
    else {
      const isVoid = (old: string) =>
        told.run || told.ring ? OF_A_RUN.includes(old) : old === field && field !== 'line';
      this.#early = this.#early.filter(([old]) => !isVoid(old));
      this.#early.push([field, told]);
    }
  }

  #sits({ seat: name, me }: ToSeat['you']): void {
    this.name = name;
    this.trouble = '';
    keepSeat(this.code, me);
    this.#seated();
    if (document.hidden) this.#slept();
  }

  #lost(code: number, isOver: boolean): void {
    // Why it is over was said before.
    if (!isOver) this.trouble = code === ROOM_CLOSE.nowhere ? NOWHERE : LOST;
    // A page that was sent out keeps it: the room knows it by that.
    if (code === ROOM_CLOSE.over) keepSeat(this.code, '');
    this.isOver = isOver && code !== ROOM_CLOSE.superseded;
    this.#seated();
    this.#ear?.({});
  }
}

declare global {
  /** The seat of this page. Two scripts share it: the page's first one, and the one that draws. */
  var dynamoSeat: Seat | undefined;
}

/** Takes the seat that the address leads to. */
export function takeSeat(): Seat {
  const code = LINK.exec(location.hash)?.[1];
  if (!code) throw new Error(BAD_LINK);
  return seatIn(code);
}

export function seatIn(code: string): Seat {
  if (globalThis.dynamoSeat?.code !== code) {
    globalThis.dynamoSeat?.leave();
    globalThis.dynamoSeat = new Seat(code);
  }
  return globalThis.dynamoSeat;
}

/** Fulfilled when the device has a seat, or will not have one soon. */
export async function sit(): Promise<void> {
  const late = new Promise<void>((go) => setTimeout(go, PATIENCE_MS));
  await Promise.race([takeSeat().isSeated, late]);
}
