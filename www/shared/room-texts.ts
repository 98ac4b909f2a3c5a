/** What a room, its wall and its seats say to each other: JSON texts with one field each. */

/** One line of a scenario's `script`. */
export type Line = Record<string, unknown>;

export interface Vote {
  id: string;
  question: string;
  choices: string[];
}

/** What the wall says to all; whoever comes late is told what of it is in force. */
export interface ToAll {
  /** A run, packed as a link `#run=1.…`. */
  run: { link: string };
  /** What was done in it since. */
  line: Line;
  /** The moment to play to, and in how much real time. */
  go: { to_ms: number; in_ms: number };
  ask: Vote;
  close: { id: string };
  /** A real ring to be nodes of, `#ring=…`, and the member that takes them in. */
  ring: { link: string; via: string };
  /** Hands off: the wall alone acts. */
  hands: boolean;
}

export interface FromWall extends ToAll {
  hello: { key: string };
  /** The wall's own digest: the others are held against it. */
  at: At;
  out: { seat: string };
  /** Whether the door is closed. */
  door: boolean;
  /** Acknowledges a participant's `did`. */
  recorded: { seat: string; id: string };
  /** Ends the class for everybody. */
  end: boolean;
  ping: boolean;
}

export interface At {
  ms: number;
  digest: string;
}

export interface Did {
  line: Line;
  outcome: string;
  /** With an id, the participant repeats the message until it is `recorded`. */
  id?: string;
  /** How long ago the request began, and how long it took. */
  age_ms?: number;
  latency_ms?: number;
}

export interface FromSeat {
  hello: { me?: string };
  /** Choice 0 is “not sure”. */
  vote: { ask: string; choice: number };
  at: At;
  did: Did;
  /** Whom its node believes down. */
  down: string[];
  away: boolean;
  ping: boolean;
}

export interface ToSeat extends ToAll {
  you: { seat: string; me: string };
  bye: { why: string };
  recorded: { id: string };
  pong: boolean;
}

export type State = 'here' | 'asleep' | 'gone';

export interface ToWall {
  bye: { why: string };
  here: { seat: string; state: State }[];
  /** How many answered, and who, while it is open; once it is closed, how many chose what. */
  votes: { id: string; answered: number; by: string[] } | { id: string; counts: number[] };
  agree: { ms: number; same: number; other: number };
  /** From whom, to whom, and of what kind: packets of the ring as they pass. */
  passed: [string, string, string][];
  did: Did & { seat: string };
  down: { seat: string; seats: string[] };
  pong: boolean;
}

/** Why a room closes a socket. */
export const ROOM_CLOSE = {
  /** What was said is no text of a room. */
  wrong: 4400,
  /** There is no seat for this one: sent out, the door is closed, or the room is full. */
  out: 4403,
  /** No such room, or not yet again. */
  nowhere: 4404,
  silent: 4408,
  /** Another page has this seat now. */
  superseded: 4409,
  /** The class is over. */
  over: 4410,
  hurried: 4429,
} as const;

/** Throws what was found and what is allowed. */
export class BadText extends Error {}

type Check = (value: never, where: string) => void;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function bad(where: string, value: unknown, allowed: string): never {
  const found = value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 60);
  throw new BadText(`${where}: found ${found}, allowed ${allowed}`);
}

const words =
  (most: number, least = 1): Check =>
  (value: unknown, where) => {
    if (typeof value === 'string' && value.length >= least && value.length <= most) return;
    bad(where, value, `a text of ${least} to ${most} characters`);
  };
const number: Check = (value: unknown, where) => {
  if (typeof value !== 'number' || !(value >= 0)) bad(where, value, 'a number from 0 on');
};
const whole: Check = (value: unknown, where) => {
  if (!Number.isInteger(value) || (value as number) < 0) bad(where, value, 'a number: 0, 1, 2 …');
};
const yesOrNo: Check = (value: unknown, where) => {
  if (typeof value !== 'boolean') bad(where, value, 'true or false');
};
const object: Check = (value: unknown, where) => {
  if (!isObject(value)) bad(where, value, 'an object');
};
const list =
  (least: number, most: number, one: Check): Check =>
  (value: unknown, where) => {
    const isOne = Array.isArray(value) && value.length >= least && value.length <= most;
    if (!isOne) bad(where, value, `a list of ${least} to ${most}`);
    for (const [i, each] of value.entries()) one(each as never, `${where}[${i}]`);
  };
const fields =
  (all: Record<string, Check>): Check =>
  (value: unknown, where) => {
    if (!isObject(value)) bad(where, value, `an object with ${Object.keys(all).join(', ')}`);
    for (const [name, check] of Object.entries(all))
      check(value[name] as never, `${where}.${name}`);
  };
const maybe =
  (check: Check): Check =>
  (value: unknown, where) => {
    if (value !== undefined) check(value as never, where);
  };

const SEATS_MAX = 60;
const NAME = words(16);
const AT = fields({ ms: number, digest: words(32) });

const SEAT_SAYS: Record<keyof FromSeat, Check> = {
  hello: fields({ me: maybe(words(64)) }),
  vote: fields({ ask: words(64), choice: whole }),
  at: AT,
  did: fields({
    line: object,
    outcome: words(200, 0),
    id: maybe(words(64)),
    age_ms: maybe(number),
    latency_ms: maybe(number),
  }),
  down: list(0, SEATS_MAX + 1, NAME),
  away: yesOrNo,
  ping: yesOrNo,
};

const WALL_SAYS: Record<keyof FromWall, Check> = {
  hello: fields({ key: words(64) }),
  run: fields({ link: words(1_000_000) }),
  line: object,
  go: fields({ to_ms: number, in_ms: number }),
  ask: fields({ id: words(64), question: words(1000), choices: list(1, 9, words(300)) }),
  close: fields({ id: words(64) }),
  ring: fields({ link: words(1000), via: NAME }),
  hands: yesOrNo,
  at: AT,
  out: fields({ seat: NAME }),
  door: yesOrNo,
  recorded: fields({ seat: NAME, id: words(64) }),
  end: yesOrNo,
  ping: yesOrNo,
};

/** What was said, as its field and its value. */
export const seatSays = (text: string) => said<FromSeat>(text, SEAT_SAYS);
export const wallSays = (text: string) => said<FromWall>(text, WALL_SAYS);

/** The first text of a socket: whoever has a key is the wall. */
export function helloIn(text: string): { key?: string; me?: string } {
  const isWall = /^\s*\{\s*"hello"\s*:\s*\{\s*"key"/.test(text);
  const [name, value] = isWall ? wallSays(text) : seatSays(text);
  if (name !== 'hello') bad('the first message', { [name]: value }, '{ "hello": { } }');
  return value as { key?: string; me?: string };
}

export type Said<T> = { [K in keyof T]: [K, T[K]] }[keyof T];

function said<T>(text: string, checks: Record<string, Check>): Said<T> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    bad('text', text, 'JSON');
  }
  const [name = '', ...more] = isObject(value) ? Object.keys(value) : [];
  const check = Object.hasOwn(checks, name) && more.length === 0 ? checks[name] : undefined;
  const allowed = `an object with one of ${Object.keys(checks).join(', ')}`;
  if (!check) return bad('text', value, allowed);
  const inside = (value as Record<string, never>)[name] as never;
  check(inside, name);
  return [name, inside] as unknown as Said<T>;
}
