/** The commands that observers send. Each schema is both the type and a node's validation. */

import * as z from 'zod/mini';
import { checkKey } from '../key.ts';
import { FAULT_MS_MAX } from './fault-time.ts';

const SIDE_MAX = 256;
const CLIENT_CHARS_MAX = 32;
const KEYS_MAX = 8;
const WATCHED_MAX = 8;

// The message of each rule says what it allows.
const text = z.string('a string');
const number = z.number('a number');
const flag = z.optional(z.boolean('true or false'));
const nodeId = z.uint32('a node id');

const DURATION = `1 to ${FAULT_MS_MAX} milliseconds`;
/** With null, a fault lasts until it is ended. Only a page of the worker's browser may ask that. */
const forMs = z.nullish(
  z.number(DURATION).check(z.gte(1, DURATION), z.lte(FAULT_MS_MAX, DURATION)),
);
/** A node ignores a partition or heal whose serial is lower than that of its last. */
const serial = z.optional(number);

const SIDES = `two separate lists of 1 to ${SIDE_MAX} node ids`;
const side = z.array(nodeId, SIDES).check(z.minLength(1, SIDES), z.maxLength(SIDE_MAX, SIDES));
const sides = z
  .tuple([side, side], SIDES)
  .check(z.refine(([one, other]) => !one.some((node) => other.includes(node)), SIDES));

const WATCHED = `up to ${WATCHED_MAX} node ids`;
const watched = z.array(nodeId, WATCHED).check(z.maxLength(WATCHED_MAX, WATCHED));

const CLIENT = `up to ${CLIENT_CHARS_MAX} characters`;
const KEYS = `a list of up to ${KEYS_MAX} strings`;
const METADATA = 'an object whose values are strings';

const ARGUMENTS = {
  report: z.object({
    /** The keys whose versions and hints to report, and whose changes to record. */
    keys: z.optional(z.array(z.string(KEYS), KEYS).check(z.maxLength(KEYS_MAX, KEYS))),
    /** Asks for a page of the node's own keys: the first, or the one that follows this cursor. */
    page: z.optional(text),
    /** Without the node's current incarnation, the next two are ignored and no events are sent. */
    incarnation: z.optional(number),
    fromEvent: z.optional(number),
    viewDigest: z.optional(text),
    /** Asks what the node has learned about the others. In another incarnation, it reports all of it. */
    gossip: z.optional(
      z.object(
        {
          about: watched,
          incarnation: z.optional(number),
          fromEvent: z.optional(number),
          hasTables: flag,
          hasExchanges: flag,
        },
        'an object',
      ),
    ),
  }),
  fault: z.discriminatedUnion(
    'kind',
    [
      z.object({ kind: z.enum(['kill', 'lose-disk']), forMs }),
      z.object({ kind: z.literal('partition'), forMs, serial, sides, isTotal: flag }),
      z.object({ kind: z.literal('heal'), serial }),
      z.object({ kind: z.literal('restart') }),
    ],
    'kill, lose-disk, restart, partition, heal',
  ),
  request: z.object({
    op: z.enum(['put', 'get', 'delete'], 'put, get, delete'),
    key: text,
    value: z.optional(text),
    metadata: z.optional(z.record(text, z.string(METADATA), METADATA)),
    context: z.optional(text),
    /** A name for observers to show. */
    client: z.optional(z.string(CLIENT).check(z.maxLength(CLIENT_CHARS_MAX, CLIENT))),
    /** The number by which its sender finds it in the nodes' events. */
    tag: z.optional(z.uint32('a whole number')),
    /** The quorum of a get. By default, the ring's R. */
    r: z.optional(z.uint32('a whole number')),
    /** The quorum of a put or a delete. By default, the ring's W. */
    w: z.optional(z.uint32('a whole number')),
    /** Whether a get may say "not found" although only fallback nodes have responded. */
    trustsFallbacks: flag,
    /** Whether the response to a put has a `receipt`. */
    withReceipt: flag,
  }),
  remove: z.object({ node: nodeId, isForced: flag }),
  probe: z.object({ probe: text }),
};

export type Arguments = { [K in keyof typeof ARGUMENTS]: z.infer<(typeof ARGUMENTS)[K]> };

export type Command = {
  [K in keyof Arguments]: { id: number; type: K; args: Arguments[K] };
}[keyof Arguments];

function invalid(field: PropertyKey, value: unknown, allowed: string): Error {
  const found = JSON.stringify(value)?.slice(0, 60) ?? 'nothing';
  return new Error(`${String(field)}: found ${found}, allowed ${allowed}`);
}

/** Returns the message as a command. Throws an error that names the invalid field. */
export function validated(message: object): Command {
  const { type, args } = message as { type: Command['type']; args?: Record<string, unknown> };
  const types = Object.keys(ARGUMENTS);
  if (!types.includes(type)) throw invalid('type', type, types.join(', '));
  const [issue] = ARGUMENTS[type].safeParse(args).error?.issues ?? [];
  const [field] = issue?.path ?? [];
  if (issue && field === undefined) throw invalid('args', args, 'an object');
  if (issue && field) throw invalid(field, args?.[field as string], issue.message);
  if (typeof args?.key === 'string') checkKey(args.key);
  const command = message as Command;
  if (command.type === 'report') for (const key of command.args.keys ?? []) checkKey(key);
  return command;
}
