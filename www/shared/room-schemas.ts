/**
 * Parses and validates the messages that a room receives. Only servers import this file: the page
 * needs just the types in `room-texts.ts`, and no validation library.
 */

import * as z from 'zod';
import {
  type FromSeat,
  type FromWall,
  NODES_MAX,
  PARTICIPANTS_MAX,
  type Said,
  SLIDE_CHARS_MAX,
} from './room-texts.ts';

/** A message that a room refuses. The text says what was found and what is allowed. */
export class BadText extends Error {}

/** `JSON.stringify` overflows the stack on nesting that `JSON.parse` accepts. */
const DEPTH_MAX = 32;

const text = (most: number, least = 1) =>
  z.string(`a text of ${least} to ${most} characters`).min(least).max(most);
const list = <T extends z.ZodType>(item: T, least: number, most: number) =>
  z.array(item, `a list of ${least} to ${most}`).min(least).max(most);
const fields = <T extends z.ZodRawShape>(shape: T) =>
  z.object(shape, `an object with ${Object.keys(shape).join(', ')}`);

const NUMBER = z.number('a number from 0 on').min(0);
const FLAG = z.boolean('true or false');
const LINE = z.record(z.string(), z.unknown(), 'an object');
const NAME = text(16);
const ID = text(64);
const AT = fields({ ms: NUMBER, digest: text(32) });
const VOTE = { id: ID, question: text(1000), choices: list(text(300), 1, 9) };

// A slide has one limit for all of its parts.
const STRING = z.string('a text');
const INDEX = z.number('a number');
const listOf = <T extends z.ZodType>(item: T) => z.array(item, 'a list');
const TAB = z.enum(['ring', 'node', 'key', 'op'], 'ring, node, key or op');
const STEP = fields({
  heading: STRING,
  paragraphs: listOf(STRING),
  question: STRING.optional(),
  explanation: STRING.optional(),
  rebuttals: listOf(STRING).optional(),
  hasPicture: FLAG,
  depth: NUMBER.optional(),
  table: fields({
    columns: listOf(STRING),
    rows: listOf(fields({ cells: listOf(STRING) })),
  }).optional(),
});
const SPOTLIGHT = fields({
  op: INDEX,
  edges: listOf(fields({ from: INDEX, to: INDEX, look: STRING })),
  quorum: fields({ title: STRING, need: NUMBER, nodes: listOf(INDEX) }).optional(),
  marked: listOf(INDEX).optional(),
  asked: listOf(INDEX).optional(),
  cast: listOf(INDEX).optional(),
  quorums: listOf(
    fields({ title: STRING, look: STRING, nodes: listOf(INDEX), fallbacks: listOf(INDEX) }),
  ).optional(),
});
const SLIDE = fields({
  view: STRING,
  selection: fields({ tab: TAB, node: INDEX, key: STRING, op: STRING }),
  figure: STRING.optional(),
  unshared: STRING.optional(),
  isWhatIf: FLAG.optional(),
  playback: STRING.optional(),
  framing: STRING.optional(),
  step: STEP.optional(),
  story: fields({ text: STRING, spotlight: SPOTLIGHT }).optional(),
}).refine(
  (slide) => JSON.stringify(slide).length <= SLIDE_CHARS_MAX,
  `at most ${SLIDE_CHARS_MAX} characters`,
);

type Schemas<T> = { [K in keyof T]: z.ZodType<T[K]> };

const FROM_PARTICIPANT: Schemas<FromSeat> = {
  hello: fields({ me: ID.optional(), browser: ID.optional() }),
  vote: fields({ ask: ID, choice: z.int('a number: 0, 1, 2 …').min(0), serial: NUMBER.optional() }),
  at: AT,
  did: fields({
    line: LINE,
    outcome: text(200, 0),
    id: ID.optional(),
    age_ms: NUMBER.optional(),
    latency_ms: NUMBER.optional(),
  }),
  down: list(NAME, 0, NODES_MAX + 1),
  away: FLAG,
  ping: FLAG,
};

const FROM_PRESENTER: Schemas<FromWall> = {
  hello: fields({
    key: ID,
    door: FLAG.optional(),
    out: list(NAME, 0, 2 * PARTICIPANTS_MAX).optional(),
  }),
  run: fields({ link: text(1_000_000) }),
  line: LINE,
  go: fields({ to_ms: NUMBER, in_ms: NUMBER }),
  slide: SLIDE,
  ask: fields(VOTE),
  close: fields({ id: ID }),
  reveal: fields({ ...VOTE, correct: z.int('a number from 1 to 9').min(1).max(9) }),
  ring: fields({ link: text(1000), via: NAME }),
  hands: FLAG,
  at: AT,
  out: fields({ seat: NAME }),
  door: FLAG,
  recorded: fields({ seat: NAME, id: ID }),
  end: FLAG,
  ping: FLAG,
};

/** Each returns the message's only field and its value, or throws `BadText`. */
export const participantMessage = (json: string): Said<FromSeat> =>
  validate(parse(json), FROM_PARTICIPANT);
export const presenterMessage = (json: string): Said<FromWall> =>
  validate(parse(json), FROM_PRESENTER);

/** Returns the first message of a socket. A hello with a `key` is the presenter's. */
export function helloMessage(json: string): FromWall['hello'] | FromSeat['hello'] {
  const message = parse(json);
  const isPresenter = isObject(message) && isObject(message.hello) && 'key' in message.hello;
  const { hello } = isPresenter ? FROM_PRESENTER : FROM_PARTICIPANT;
  return validate<{ hello: FromWall['hello'] | FromSeat['hello'] }>(message, { hello })[1];
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function refuse(where: string, value: unknown, allowed: string): never {
  const found = value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 60);
  throw new BadText(`${where}: found ${found}, allowed ${allowed}`);
}

function parse(json: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    refuse('text', json, 'JSON');
  }
  if (!isDeeperThan(value, DEPTH_MAX)) return value;
  throw new BadText(`text: found more than ${DEPTH_MAX} levels of nesting`);
}

function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((item) => isDeeperThan(item, levels - 1));
}

function validate<T>(message: unknown, schemas: Schemas<T>): Said<T> {
  const [[name, value] = [''], ...others] = isObject(message) ? Object.entries(message) : [];
  if (others.length > 0 || !Object.hasOwn(schemas, name)) {
    refuse('text', message, `an object with one of ${Object.keys(schemas).join(', ')}`);
  }
  const { data, error } = schemas[name as keyof T].safeParse(value, { reportInput: true });
  const [issue] = error?.issues ?? [];
  if (issue) refuse(z.core.toDotPath([name, ...issue.path]), issue.input, issue.message);
  return [name, data] as Said<T>;
}
