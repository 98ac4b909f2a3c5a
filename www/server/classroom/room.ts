/**
 * One class on the server: its connections, its votes, and what the presenter has shared. It knows
 * nothing of sockets, and passes runs and slides on without reading them.
 */

import { Buckets } from '../../shared/rate.ts';
import {
  BadText,
  helloMessage,
  participantMessage,
  presenterMessage,
} from '../../shared/room-schemas.ts';
import {
  ABSENCE_MS_MAX,
  type At,
  CLASS_MS_MAX,
  type FromSeat,
  type FromWall,
  type Line,
  PARTICIPANTS_MAX,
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
import { Agreement } from './agreement.ts';
import { Ballots } from './ballots.ts';
import type { RoomRecord } from './record.ts';
import { RingPlaces } from './ring-places.ts';
import { REMOVED, Roster } from './roster.ts';
import { nameIn, PRESENTER, presenterPass } from './tokens.ts';

/** One socket for texts, whatever kind of socket it is. */
export interface Voice {
  say(text: string): void;
  close(code: number, why: string): void;
  /** Bytes handed to `say` that have not left yet; 0 where the runtime does not tell. */
  queued(): number;
}

/** How long a text of a seat, or of the wall, may be. */
const SEAT_CHARS_MAX = 4 * 1024;
const WALL_CHARS_MAX = 1024 * 1024;
const RATE = { perSecond: 5, burst: 5 };
/** Texts beyond that rate are not heard; whoever goes on and on is shown the door. */
const HURRIED_MAX = 50;
/** Sockets that may be open at once, those included that have not said who they are. */
const GUESTS_MAX = 3 * PARTICIPANTS_MAX;
/** A phone that loads its page at the same time may take a while. */
const HELLO_MS = 15_000;
/** A page that has sent a heartbeat must go on; a hidden tab may send only one a minute. */
const SILENT_MS = 150_000;
const QUEUED_BYTES_MAX = 4 * 1024 * 1024;
/** After so many the wall packs the run anew. */
const LINES_CHARS_MAX = 1024 * 1024;
/** What many seats do at once the wall hears as one text. */
const SOON_MS = 100;
/** Changes within this time share one write. */
const SAVE_MS = 100;

export class Guest {
  /** Empty unless it is a participant. */
  name = '';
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
  /** What the server had stored of this class before it restarted. */
  stored?: RoomRecord;
  save?: (record: RoomRecord) => void;
  /** The room is over: nobody finds it any more. */
  ended: () => void;
  /** A seat was sent out: it is no node of the ring either. */
  sentOut?: (seat: string) => void;
  /** There is a real ring from now on. */
  founded?: (ring: ToAll['ring']) => void;
}

export class Room {
  readonly code: string;
  readonly places: RingPlaces;
  readonly #parts: RoomParts;
  readonly #guests = new Set<Guest>();
  readonly #roster: Roster;
  readonly #ballots: Ballots;
  /** Each participant's newest connection, by name. */
  readonly #connected = new Map<string, Guest>();
  /** The participants whose page is hidden. */
  readonly #asleep = new Set<string>();
  #wall: Guest | null = null;
  #areRulesKnown: boolean;
  /** What of the wall's words is in force. */
  #force: Partial<ToAll> = {};
  #lines: Line[] = [];
  #linesChars = 0;
  readonly #agreement = new Agreement();
  #due = new Map<keyof ToWall, () => unknown>();
  #soon: ReturnType<typeof setTimeout> | null = null;
  readonly #openedAt: number;
  #leftAt: number | undefined;
  #expiry: ReturnType<typeof setTimeout> | null = null;
  #saving: ReturnType<typeof setTimeout> | null = null;
  /** Messages that confirm a change, or follow one that does, wait for the next write. */
  #held = new Map<Guest, string[]>();

  constructor(parts: RoomParts) {
    const { code, key, stored, isReopened } = parts;
    this.#parts = parts;
    this.code = code;
    this.#areRulesKnown = !isReopened;
    this.#roster = new Roster(key, stored?.roster);
    this.#ballots = new Ballots(stored?.ballots);
    this.places = new RingPlaces(stored?.places);
    this.#openedAt = stored?.openedAt ?? Date.now();
    this.#setLeftAt(stored?.leftAt ?? Date.now());
    this.#save();
  }

  /** When the class ends, unless its presenter comes or goes. */
  get endsAt(): number {
    return Math.min(this.#openedAt + CLASS_MS_MAX, (this.#leftAt ?? Infinity) + ABSENCE_MS_MAX);
  }

  isKey(key: string): boolean {
    return isSame(key, this.#parts.key);
  }

  /** Returns the name of the presenter's or current participant's node that has this pass. */
  holderOf(pass: string): string | null {
    const name = nameIn(pass);
    const token = this.#roster.tokens.get(name);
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
    if (this.#guests.size > GUESTS_MAX)
      this.#part(guest, ROOM_CLOSE.hurried, 'The server is busy.');
    return guest;
  }

  heard(guest: Guest, text: string): void {
    if (!this.#guests.has(guest)) return;
    const most = guest.isWall ? WALL_CHARS_MAX : SEAT_CHARS_MAX;
    try {
      if (text.length > most) throw new BadText(`text: found more than ${most} characters`);
      if (guest.isWall) this.#fromWall(guest, text);
      else if (guest.name) this.#fromSeat(guest, text);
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
      this.#setLeftAt(Date.now());
      this.#saveSoon();
    }
    if (this.#connected.get(guest.name) === guest) {
      this.#connected.delete(guest.name);
      this.#tellHere();
    }
  }

  /** Everybody is sent home, and takes nothing along. */
  end(): void {
    for (const guest of this.#guests) this.#part(guest, ROOM_CLOSE.over, 'The class has ended.');
    this.stop();
    this.#parts.ended();
  }

  /** Stops its timers. What it has stored stays, for the server's next start. */
  stop(): void {
    this.#guests.clear();
    for (const timer of [this.#expiry, this.#soon, this.#saving]) if (timer) clearTimeout(timer);
  }

  /** For the wall alone, soon: the newest of each kind counts. */
  tell<K extends keyof ToWall>(field: K, value: () => ToWall[K] | undefined): void {
    this.#due.set(field, value);
    this.#soon ??= setTimeout(
      () => {
        this.#soon = null;
        const due = [...this.#due];
        this.#due.clear();
        for (const [name, now] of due) this.#say(this.#wall, name, now() as never);
        // The lists of a large class are long, and must not fill the presenter's link.
      },
      Math.max(SOON_MS, this.#roster.tokens.size),
    );
  }

  // ── coming in ───────────────────────────────────────────────────────────────────────────────

  #greet(guest: Guest, text: string): void {
    const hello = helloMessage(text);
    if (guest.timer) clearTimeout(guest.timer);
    if (!('key' in hello)) this.#seat(guest, hello);
    else if (this.isKey(hello.key)) this.#seatWall(guest, hello);
    else this.#part(guest, ROOM_CLOSE.out, 'The presenter key is wrong.');
  }

  #seatWall(guest: Guest, { door, out = [] }: FromWall['hello']): void {
    this.#roster.isClosed = door ?? this.#roster.isClosed;
    for (const name of out) this.#sendOut(name);
    this.#areRulesKnown = true;
    const before = this.#wall;
    guest.isWall = true;
    this.#wall = guest;
    this.#setLeftAt(undefined);
    this.#saveSoon();
    if (before) this.#part(before, ROOM_CLOSE.superseded, 'Another tab is now presenting.');
    this.#tellHere();
    this.#tellVotes();
  }

  #seat(guest: Guest, hello: FromSeat['hello']): void {
    if (!this.#areRulesKnown) {
      this.#part(guest, ROOM_CLOSE.nowhere, 'The presenter has not reconnected yet.');
      return;
    }
    const admitted = this.#roster.admit(hello);
    this.#tellHere();
    if ('refusal' in admitted) {
      this.#part(guest, ROOM_CLOSE.out, admitted.refusal);
      return;
    }
    const [me, seat] = [admitted.token, nameIn(admitted.token)];
    const before = this.#connected.get(seat);
    guest.name = seat;
    this.#connected.set(seat, guest);
    this.#asleep.delete(seat);
    if (before) this.#part(before, ROOM_CLOSE.superseded, 'You joined again in another tab.');
    // Both the name and the receipt may not be stored yet.
    if (me !== hello.me || this.#saving) this.#holdUntilSaved(guest);
    this.#say(guest, 'you', { seat, me, vote: this.#ballots.receipt(seat) });
    const { run, go, ring, ...rest } = this.#force;
    this.#say(guest, 'run', run);
    for (const line of this.#lines) this.#say(guest, 'line', line);
    // One that comes late is there at once.
    if (go) this.#say(guest, 'go', { ...go, in_ms: 0 });
    this.#say(guest, 'ask', this.#ballots.open);
    for (const [name, value] of Object.entries(rest))
      this.#say(guest, name as 'ask', value as Vote);
    if (ring) this.#invite(guest, ring);
  }

  /** Only nodes get the ring's link, which holds its secret. */
  #invite(guest: Guest, ring: ToAll['ring']): void {
    if (this.places.claim(guest.name)) this.#say(guest, 'ring', ring);
    else this.#say(guest, 'watch', true);
    this.#saveSoon();
  }

  /** The places go to the devices that are present, and first to those that are awake. */
  #formRing(ring: ToAll['ring']): void {
    this.places.open(ring.link);
    this.#parts.founded?.(ring);
    const rank = ({ name }: Guest) => Number(this.#asleep.has(name));
    const present = [...this.#connected.values()].sort((a, b) => rank(a) - rank(b));
    for (const guest of present) this.#invite(guest, ring);
    this.#tellHere();
  }

  // ── what is said ────────────────────────────────────────────────────────────────────────────

  #fromSeat(guest: Guest, text: string): void {
    const seat = guest.name;
    if (guest.buckets.take('') > 0) {
      guest.hurried += 1;
      const why = `More than ${RATE.perSecond} messages a second.`;
      if (guest.hurried > HURRIED_MAX) this.#part(guest, ROOM_CLOSE.hurried, why);
      return;
    }
    const [name, value] = participantMessage(text);
    if (name === 'vote') this.#vote(guest, value);
    else if (name === 'at') this.#agree(seat, value);
    else if (name === 'did') this.#say(this.#wall, 'did', { ...value, seat });
    else if (name === 'down') this.#say(this.#wall, 'down', { seat, seats: value });
    else if (name === 'away') this.#away(seat, value);
    else if (name === 'ping') this.#heartbeat(guest);
    else throw new BadText('hello: found a second one, allowed one');
  }

  /** Answers a heartbeat. Not every runtime has WebSocket pings, and browsers cannot see them. */
  #heartbeat(guest: Guest): void {
    if (guest.timer) clearTimeout(guest.timer);
    const disconnect = () => this.#part(guest, ROOM_CLOSE.silent, 'No heartbeat arrived.');
    guest.timer = setTimeout(disconnect, SILENT_MS);
    // To the presenter, a pong confirms all its earlier messages.
    if (guest.isWall && this.#saving) this.#holdUntilSaved(guest);
    this.#say(guest, 'pong', true);
  }

  #away(seat: string, isAway: boolean): void {
    if (isAway) this.#asleep.add(seat);
    else this.#asleep.delete(seat);
    this.#tellHere();
  }

  #vote(guest: Guest, vote: FromSeat['vote']): void {
    if (this.#ballots.cast(guest.name, vote)) {
      this.#holdUntilSaved(guest);
      this.#say(guest, 'counted', { ...vote, isOpen: true });
      this.#tellVotes();
    } else this.#say(guest, 'counted', { ask: vote.ask, serial: vote.serial, isOpen: false });
  }

  #fromWall(guest: Guest, text: string): void {
    const [name, value] = presenterMessage(text);
    if (name === 'hello') throw new BadText('hello: found a second one, allowed one');
    if (name === 'out') this.#sendOut(value.seat);
    else if (name === 'door') {
      this.#roster.isClosed = value;
      this.#saveSoon();
    } else if (name === 'close') this.#close(value.id);
    else if (name === 'ping') this.#heartbeat(guest);
    else if (name === 'end') this.end();
    else if (name === 'recorded') {
      this.#say(this.#connected.get(value.seat) ?? null, 'recorded', { id: value.id });
    } else if (name === 'at') {
      this.#agreement.presenter = value;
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
    if (name === 'ask') this.#ask(value);
    else if (name === 'line') {
      this.#lines.push(value);
      this.#linesChars += text.length;
    } else this.#force = { ...this.#force, [name]: value };
    const passed = JSON.stringify({ [name]: value });
    if (name === 'ring') this.#formRing(value);
    else for (const guest of this.#connected.values()) this.#pass(guest, passed);
  }

  #ask(question: Vote): void {
    delete this.#force.reveal;
    this.#ballots.ask(question);
    this.#save();
    this.#tellVotes();
  }

  #close(id: string): void {
    if (this.#ballots.open?.id === id) {
      this.#ballots.close();
      this.#save();
      for (const [name, guest] of this.#connected) {
        this.#say(guest, 'close', { id, choice: this.#ballots.receipt(name)?.choice });
      }
    }
    // Not batched: the next question would replace the counts.
    this.#say(this.#wall, 'votes', this.#ballots.summary(id));
  }

  #sendOut(name: string): void {
    if (!this.#roster.remove(name)) return;
    this.#ballots.withdraw(name);
    this.#saveSoon();
    const guest = this.#connected.get(name);
    if (guest) this.#part(guest, ROOM_CLOSE.out, REMOVED);
    this.#parts.sentOut?.(name);
    this.#tellHere();
    this.#tellVotes();
  }

  // ── what the wall hears of all ──────────────────────────────────────────────────────────────

  #tellHere(): void {
    const stateOf = (seat: string): State =>
      this.#asleep.has(seat) ? 'asleep' : this.#connected.has(seat) ? 'here' : 'gone';
    this.tell('here', () =>
      [...this.#roster.tokens.keys()].map((seat) => ({
        seat,
        state: stateOf(seat),
        ...(this.#force.ring && !this.places.admits(seat) && { isWatching: true }),
      })),
    );
    this.tell('refused', () => this.#roster.refused || undefined);
  }

  #tellVotes(): void {
    this.tell('votes', () => this.#ballots.summary());
  }

  #agree(seat: string, at: At): void {
    if (this.#agreement.report(seat, at, this.#force.go?.to_ms)) this.#tellAgree();
  }

  #tellAgree(): void {
    this.tell('agree', () => this.#agreement.summary());
  }

  // ── sockets and time ────────────────────────────────────────────────────────────────────────

  #say<K extends keyof (ToSeat & ToWall)>(
    guest: Guest | null,
    name: K,
    value: (ToSeat & ToWall)[K] | undefined,
  ): void {
    if (guest && value !== undefined) this.#pass(guest, JSON.stringify({ [name]: value }));
  }

  #pass(guest: Guest, text: string): void {
    if (this.#held.get(guest)?.push(text)) return;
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

  #setLeftAt(time: number | undefined): void {
    this.#leftAt = time;
    if (this.#expiry) clearTimeout(this.#expiry);
    this.#expiry = setTimeout(() => this.end(), Math.max(0, this.endsAt - Date.now()));
  }

  // ── storage ─────────────────────────────────────────────────────────────────────────────────

  #holdUntilSaved(guest: Guest): void {
    if (this.#parts.save && !this.#held.has(guest)) this.#held.set(guest, []);
    this.#saveSoon();
  }

  #saveSoon(): void {
    this.#saving ??= setTimeout(() => this.#save(), SAVE_MS);
  }

  #save(): void {
    if (this.#saving) clearTimeout(this.#saving);
    this.#saving = null;
    if (!this.#areRulesKnown) return;
    const { code, key, save } = this.#parts;
    const times = { openedAt: this.#openedAt, leftAt: this.#leftAt };
    save?.({
      format: 1,
      code,
      key,
      ...times,
      roster: this.#roster.record(),
      places: this.places.record(),
      ballots: this.#ballots.record(),
    });
    const held = this.#held;
    this.#held = new Map();
    for (const [guest, texts] of held) {
      for (const text of texts) if (this.#guests.has(guest)) this.#pass(guest, text);
    }
  }
}
