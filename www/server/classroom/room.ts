/**
 * A class's room: who sits where, what is voted, and the run so far, in memory alone. It knows
 * nothing of sockets, and reads neither runs nor lines: it passes on what the wall says.
 */

import { Buckets } from '../../shared/rate.ts';
import {
  BadText,
  helloMessage,
  participantMessage,
  presenterMessage,
} from '../../shared/room-schemas.ts';
import {
  type At,
  type FromSeat,
  type FromWall,
  type Line,
  passIn,
  ROOM_CLOSE,
  type Said,
  type State,
  type ToAll,
  type ToSeat,
  type ToWall,
  type Vote,
} from '../../shared/room-texts.ts';
import { isSame } from '../http/answer.ts';
import { Ballot } from './ballot.ts';
import { isToken, nameIn, newToken, PRESENTER, presenterPass } from './tokens.ts';

/** One socket for texts, whatever kind of socket it is. */
export interface Voice {
  say(text: string): void;
  close(code: number, why: string): void;
  /** Bytes handed to `say` that have not left yet; 0 where the runtime does not tell. */
  queued(): number;
}

/** K1 to S6. No lesson has a node of such a name, and no letter is taken for a digit. */
export const SEATS: readonly string[] = [...'KLMNPRS']
  .flatMap((letter) => [...'123456789'].map((digit) => letter + digit))
  .slice(0, 60);
/** How long a text of a seat, or of the wall, may be. */
const SEAT_CHARS_MAX = 4 * 1024;
const WALL_CHARS_MAX = 1024 * 1024;
const RATE = { perSecond: 5, burst: 5 };
/** Texts beyond that rate are not heard; whoever goes on and on is shown the door. */
const HURRIED_MAX = 50;
/** Sockets that may be open at once, those included that have not said who they are. */
const GUESTS_MAX = 200;
/** A phone that loads its page at the same time may take a while. */
const HELLO_MS = 15_000;
/** A page that has sent a heartbeat must go on; a hidden tab may send only one a minute. */
const SILENT_MS = 150_000;
const QUEUED_BYTES_MAX = 4 * 1024 * 1024;
/** After so many the wall packs the run anew. */
const LINES_CHARS_MAX = 1024 * 1024;
/** What many seats do at once the wall hears as one text. */
const SOON_MS = 100;
const WITHOUT_WALL_MS = 10 * 60_000;
const LONGEST_MS = 4 * 3_600_000;
const SENT_OUT = 'The presenter removed you from this class.';

interface Seat {
  name: string;
  /** What its page says to have it again. */
  me: string;
  guest: Guest | null;
  isAway: boolean;
}

export class Guest {
  seat: Seat | null = null;
  isWall = false;
  hurried = 0;
  timer: ReturnType<typeof setTimeout> | null = null;
  readonly buckets = new Buckets(RATE);
  readonly voice: Voice;

  constructor(voice: Voice) {
    this.voice = voice;
  }
}

export interface RoomParts {
  code: string;
  /** Whoever says it is the wall. */
  key: string;
  /** The room replaces one that the server has forgotten, along with its rules. */
  isReopened?: boolean;
  /** The room is over: nobody finds it any more. */
  ended: () => void;
  /** A seat was sent out: it is no node of the ring either. */
  sentOut?: (seat: string) => void;
  /** There is a real ring from now on. */
  founded?: (ring: ToAll['ring']) => void;
}

export class Room {
  readonly code: string;
  readonly #parts: RoomParts;
  readonly #guests = new Set<Guest>();
  /** In the order in which they were given. */
  readonly #seats = new Map<string, Seat>();
  /** Nobody has these again, or one node of the ring would be two. */
  readonly #sentOut = new Set<string>();
  #wall: Guest | null = null;
  #isDoorClosed = false;
  #areRulesKnown: boolean;
  /** What of the wall's words is in force. */
  #force: Partial<ToAll> = {};
  #lines: Line[] = [];
  #linesChars = 0;
  #ballot: Ballot | null = null;
  /** The wall's own digest, and those of the seats, at the newest moment. */
  #truth: At | null = null;
  #told: { ms: number; digests: Map<string, string> } | null = null;
  #due = new Map<keyof ToWall, () => unknown>();
  #soon: ReturnType<typeof setTimeout> | null = null;
  #alone: ReturnType<typeof setTimeout> | null = null;
  readonly #last: ReturnType<typeof setTimeout>;

  constructor(parts: RoomParts) {
    this.#parts = parts;
    this.code = parts.code;
    this.#areRulesKnown = !parts.isReopened;
    this.#last = setTimeout(() => this.end(), LONGEST_MS);
    this.#waitForWall();
  }

  isKey(key: string): boolean {
    return isSame(key, this.#parts.key);
  }

  /** Returns the name of the presenter's or current participant's node that has this pass. */
  holderOf(pass: string): string | null {
    const name = nameIn(pass);
    const token = this.#seats.get(name)?.me;
    const expected = name === PRESENTER ? presenterPass(this.#parts.key) : token && passIn(token);
    return expected && isSame(pass, expected) ? name : null;
  }

  /** A socket that is open. Its first text says who it is. */
  enter(voice: Voice): Guest {
    const guest = new Guest(voice);
    this.#guests.add(guest);
    guest.timer = setTimeout(
      () => this.#part(guest, ROOM_CLOSE.silent, 'No hello arrived.'),
      HELLO_MS,
    );
    if (this.#guests.size > GUESTS_MAX) this.#part(guest, ROOM_CLOSE.out, 'This class is full.');
    return guest;
  }

  heard(guest: Guest, text: string): void {
    if (!this.#guests.has(guest)) return;
    const most = guest.isWall ? WALL_CHARS_MAX : SEAT_CHARS_MAX;
    try {
      if (text.length > most) throw new BadText(`text: found more than ${most} characters`);
      if (guest.isWall) this.#fromWall(guest, text);
      else if (guest.seat) this.#fromSeat(guest, guest.seat, text);
      else this.#greet(guest, text);
    } catch (thrown) {
      if (!(thrown instanceof BadText)) throw thrown;
      this.#part(guest, ROOM_CLOSE.wrong, thrown.message);
    }
  }

  /** The socket is gone. */
  left(guest: Guest): void {
    if (!this.#guests.delete(guest)) return;
    if (guest.timer) clearTimeout(guest.timer);
    if (guest === this.#wall) {
      this.#wall = null;
      this.#waitForWall();
    }
    if (guest.seat?.guest === guest) {
      guest.seat.guest = null;
      this.#tellHere();
    }
  }

  /** Everybody is sent home, and takes nothing along. */
  end(): void {
    clearTimeout(this.#last);
    for (const timer of [this.#alone, this.#soon]) if (timer) clearTimeout(timer);
    for (const guest of this.#guests) this.#part(guest, ROOM_CLOSE.over, 'The class has ended.');
    if (this.#alone) clearTimeout(this.#alone);
    this.#parts.ended();
  }

  /** For the wall alone, soon: the newest of each kind counts. */
  tell<K extends keyof ToWall>(field: K, value: () => ToWall[K]): void {
    this.#due.set(field, value);
    this.#soon ??= setTimeout(() => {
      this.#soon = null;
      const due = [...this.#due];
      this.#due.clear();
      for (const [name, now] of due) this.#say(this.#wall, name, now() as never);
    }, SOON_MS);
  }

  // ── coming in ───────────────────────────────────────────────────────────────────────────────

  #greet(guest: Guest, text: string): void {
    const hello = helloMessage(text);
    if (guest.timer) clearTimeout(guest.timer);
    if (!('key' in hello)) this.#seat(guest, hello.me);
    else if (this.isKey(hello.key)) this.#seatWall(guest, hello);
    else this.#part(guest, ROOM_CLOSE.out, 'The presenter key is wrong.');
  }

  #seatWall(guest: Guest, { door, out = [] }: FromWall['hello']): void {
    this.#isDoorClosed = door ?? this.#isDoorClosed;
    for (const name of out) this.#sendOut(name);
    this.#areRulesKnown = true;
    const before = this.#wall;
    guest.isWall = true;
    this.#wall = guest;
    if (this.#alone) clearTimeout(this.#alone);
    this.#alone = null;
    if (before) this.#part(before, ROOM_CLOSE.superseded, 'Another tab is now presenting.');
    this.#tellHere();
    this.#tellVotes();
  }

  #seat(guest: Guest, me = ''): void {
    if (!this.#areRulesKnown) {
      this.#part(guest, ROOM_CLOSE.nowhere, 'The presenter has not reconnected yet.');
      return;
    }
    const isOut = this.#sentOut.has(nameIn(me));
    const seat = isOut ? null : (this.#formerSeat(me) ?? this.#newSeat());
    if (!seat) {
      this.#part(guest, ROOM_CLOSE.out, isOut ? SENT_OUT : this.#whyNone());
      return;
    }
    const before = seat.guest;
    guest.seat = seat;
    seat.guest = guest;
    seat.isAway = false;
    if (before) this.#part(before, ROOM_CLOSE.superseded, 'You joined again in another tab.');
    this.#say(guest, 'you', { seat: seat.name, me: seat.me });
    const { run, go, ...rest } = this.#force;
    if (run) this.#say(guest, 'run', run);
    for (const line of this.#lines) this.#say(guest, 'line', line);
    // One that comes late is there at once.
    if (go) this.#say(guest, 'go', { ...go, in_ms: 0 });
    for (const [name, value] of Object.entries(rest))
      this.#say(guest, name as 'ask', value as Vote);
    this.#tellHere();
  }

  /** The seat that this page had, also in a room that has begun anew since. */
  #formerSeat(me: string): Seat | null {
    const name = nameIn(me);
    if (!SEATS.includes(name) || !isToken(this.#parts.key, me)) return null;
    const known = this.#seats.get(name);
    if (known) return known.me === me ? known : null;
    return this.#take(name, me);
  }

  #newSeat(): Seat | null {
    const isFree = (name: string) => !this.#seats.has(name) && !this.#sentOut.has(name);
    // While there is a ring, an absent participant's name still belongs to its node.
    const name = SEATS.find(isFree) ?? (this.#force.ring ? undefined : this.#leftForGood());
    return name && !this.#isDoorClosed ? this.#take(name, newToken(this.#parts.key, name)) : null;
  }

  #whyNone(): string {
    if (this.#isDoorClosed) return 'This class accepts no new participants.';
    return `This class is full: it has ${SEATS.length} participants.`;
  }

  #take(name: string, me: string): Seat {
    const seat: Seat = { name, me, guest: null, isAway: false };
    this.#seats.delete(name);
    this.#seats.set(name, seat);
    return seat;
  }

  /** The one that was given first of those whose page is gone. */
  #leftForGood(): string | undefined {
    return [...this.#seats.values()].find((seat) => !seat.guest && !seat.isAway)?.name;
  }

  // ── what is said ────────────────────────────────────────────────────────────────────────────

  #fromSeat(guest: Guest, seat: Seat, text: string): void {
    if (guest.buckets.take('') > 0) {
      guest.hurried += 1;
      const why = `More than ${RATE.perSecond} messages a second.`;
      if (guest.hurried > HURRIED_MAX) this.#part(guest, ROOM_CLOSE.hurried, why);
      return;
    }
    const [name, value] = participantMessage(text);
    if (name === 'vote') this.#vote(seat, value);
    else if (name === 'at') this.#agree(seat, value);
    else if (name === 'did') this.#say(this.#wall, 'did', { ...value, seat: seat.name });
    else if (name === 'down') this.#say(this.#wall, 'down', { seat: seat.name, seats: value });
    else if (name === 'away') this.#away(seat, value);
    else if (name === 'ping') this.#heartbeat(guest);
    else throw new BadText('hello: found a second one, allowed one');
  }

  /** Answers a heartbeat. Not every runtime has WebSocket pings, and browsers cannot see them. */
  #heartbeat(guest: Guest): void {
    if (guest.timer) clearTimeout(guest.timer);
    const disconnect = () => this.#part(guest, ROOM_CLOSE.silent, 'No heartbeat arrived.');
    guest.timer = setTimeout(disconnect, SILENT_MS);
    this.#say(guest, 'pong', true);
  }

  #away(seat: Seat, isAway: boolean): void {
    seat.isAway = isAway;
    this.#tellHere();
  }

  #vote(seat: Seat, vote: FromSeat['vote']): void {
    if (this.#ballot?.cast(seat.name, vote)) this.#tellVotes();
  }

  #fromWall(guest: Guest, text: string): void {
    const [name, value] = presenterMessage(text);
    if (name === 'hello') throw new BadText('hello: found a second one, allowed one');
    if (name === 'out') this.#sendOut(value.seat);
    else if (name === 'door') this.#isDoorClosed = value;
    else if (name === 'ping') this.#heartbeat(guest);
    else if (name === 'end') this.end();
    else if (name === 'recorded') {
      this.#say(this.#seats.get(value.seat)?.guest ?? null, 'recorded', { id: value.id });
    } else if (name === 'at') {
      this.#truth = value;
      this.#tellAgree();
    } else this.#toAll(guest, text, [name, value] as Said<ToAll>);
  }

  #toAll(wall: Guest, text: string, [name, value]: Said<ToAll>): void {
    if (name === 'line' && this.#linesChars + text.length > LINES_CHARS_MAX) {
      // It comes back, and packs the run anew.
      this.#part(wall, ROOM_CLOSE.hurried, 'The run has too many lines.');
      return;
    }
    // A class follows a run or is a ring: the one ends the other.
    if (name === 'run' || name === 'ring') {
      const { run, go, ring, ...rest } = this.#force;
      [this.#lines, this.#linesChars, this.#force] = [[], 0, rest];
    }
    if (name === 'ring') delete this.#force.slide;
    // A presenter that reconnects repeats the open question, which keeps its votes.
    const isRepeated = name === 'ask' && this.#ballot?.question.id === value.id;
    if (name === 'ask' && !isRepeated) this.#ballot = new Ballot(value);
    if (name === 'ask' && this.#ballot) this.#ballot.isOpen = true;
    if (name === 'ask') delete this.#force.reveal;
    if (name === 'line') {
      this.#lines.push(value);
      this.#linesChars += text.length;
    } else if (name === 'close') this.#close(value.id);
    else this.#force = { ...this.#force, [name]: value };
    if (name === 'ring') this.#parts.founded?.(value);
    const passed = JSON.stringify({ [name]: value });
    for (const { guest } of this.#seats.values()) if (guest) this.#pass(guest, passed);
    if (name === 'ask') this.#tellVotes();
  }

  #close(id: string): void {
    const { ask, ...rest } = this.#force;
    if (this.#ballot?.question.id !== id) return;
    this.#ballot.isOpen = false;
    this.#force = rest;
    // Not batched: the next question would replace the counts.
    this.#say(this.#wall, 'votes', this.#ballot.summary());
  }

  #sendOut(name: string): void {
    if (!SEATS.includes(name)) return;
    const seat = this.#seats.get(name);
    this.#sentOut.add(name);
    this.#seats.delete(name);
    this.#ballot?.withdraw(name);
    if (seat?.guest) this.#part(seat.guest, ROOM_CLOSE.out, SENT_OUT);
    this.#parts.sentOut?.(name);
    this.#tellHere();
    this.#tellVotes();
  }

  // ── what the wall hears of all ──────────────────────────────────────────────────────────────

  #tellHere(): void {
    const stateOf = ({ guest, isAway }: Seat): State =>
      isAway ? 'asleep' : guest ? 'here' : 'gone';
    this.tell('here', () =>
      [...this.#seats.values()].map((seat) => ({ seat: seat.name, state: stateOf(seat) })),
    );
  }

  #tellVotes(): void {
    const ballot = this.#ballot;
    if (ballot) this.tell('votes', () => ballot.summary());
  }

  #agree(seat: Seat, { ms, digest }: At): void {
    // One that is still on its way to the moment says nothing of it.
    const isOther = this.#told?.ms !== ms;
    if (isOther && this.#force.go && this.#force.go.to_ms !== ms) return;
    if (!this.#told || isOther) this.#told = { ms, digests: new Map() };
    this.#told.digests.set(seat.name, digest);
    this.#tellAgree();
  }

  /** Against the wall's own digest; where it has told none, against the one that most have. */
  #tellAgree(): void {
    this.tell('agree', () => {
      const { ms, digests } = this.#told ?? { ms: this.#truth?.ms ?? 0, digests: new Map() };
      const counts = new Map<string, number>();
      for (const one of digests.values()) counts.set(one, (counts.get(one) ?? 0) + 1);
      const isTold = this.#truth?.ms === ms;
      const same = isTold
        ? (counts.get(this.#truth?.digest ?? '') ?? 0)
        : Math.max(0, ...counts.values());
      return { ms, same, other: digests.size - same };
    });
  }

  // ── sockets and time ────────────────────────────────────────────────────────────────────────

  #say<K extends keyof (ToSeat & ToWall)>(
    guest: Guest | null,
    name: K,
    value: (ToSeat & ToWall)[K],
  ): void {
    if (guest) this.#pass(guest, JSON.stringify({ [name]: value }));
  }

  #pass(guest: Guest, text: string): void {
    if (guest.voice.queued() <= QUEUED_BYTES_MAX) {
      guest.voice.say(text);
      return;
    }
    // It comes back, and is told again what is in force.
    guest.voice.close(ROOM_CLOSE.hurried, 'too slow');
    this.left(guest);
  }

  #part(guest: Guest, code: number, why: string): void {
    guest.voice.say(JSON.stringify({ bye: { why } }));
    guest.voice.close(code, '');
    this.left(guest);
  }

  #waitForWall(): void {
    if (this.#alone) clearTimeout(this.#alone);
    this.#alone = setTimeout(() => this.end(), WITHOUT_WALL_MS);
  }
}
