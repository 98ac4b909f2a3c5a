/** Checks the commands that a node receives from observers. */

import { keyError } from '../key.ts';
import { type Command, FAULT_MS_MAX } from './protocol.ts';

const SIDE_MAX = 256;
const CLIENT_CHARS_MAX = 32;

type Rule = [isValid: (value: unknown) => boolean, allowed: string];

const isId = (value: unknown): boolean => typeof value === 'number' && value >>> 0 === value;
const isSide = (value: unknown): boolean =>
  Array.isArray(value) && value.length > 0 && value.length <= SIDE_MAX && value.every(isId);

const oneOf = (...words: string[]): Rule => [
  (value) => words.includes(value as string),
  words.join(', '),
];
const optional = ([isValid, allowed]: Rule): Rule => [
  (value) => value === undefined || isValid(value),
  allowed,
];
const TEXT: Rule = [(value) => typeof value === 'string', 'a string'];
const NUMBER: Rule = [(value) => Number.isFinite(value), 'a number'];
const BOOLEAN: Rule = [(value) => typeof value === 'boolean', 'true or false'];

const SIDES: Rule = [
  (value) =>
    Array.isArray(value) &&
    value.length === 2 &&
    value.every(isSide) &&
    !value[0].some((node: number) => value[1].includes(node)),
  `two separate lists of 1 to ${SIDE_MAX} node ids`,
];

const FIELDS: Record<Command['type'], Record<string, Rule>> = {
  report: {
    key: optional(TEXT),
    incarnation: optional(NUMBER),
    fromEvent: optional(NUMBER),
    viewDigest: optional(TEXT),
  },
  fault: {
    kind: oneOf('kill', 'lose-disk', 'restart', 'partition', 'heal'),
    forMs: optional([
      (value) =>
        value === null || (typeof value === 'number' && value >= 1 && value <= FAULT_MS_MAX),
      `1 to ${FAULT_MS_MAX} milliseconds`,
    ]),
    serial: optional(NUMBER),
    isTotal: optional(BOOLEAN),
  },
  request: {
    op: oneOf('put', 'get', 'delete'),
    key: TEXT,
    value: optional(TEXT),
    context: optional(TEXT),
    r: optional([isId, 'a whole number']),
    withReceipt: optional(BOOLEAN),
    client: optional([
      (value) => typeof value === 'string' && value.length <= CLIENT_CHARS_MAX,
      `up to ${CLIENT_CHARS_MAX} characters`,
    ]),
  },
  remove: {
    node: [isId, 'a node id'],
    isForced: optional(BOOLEAN),
  },
};

function check(field: string, value: unknown, [isValid, allowed]: Rule): void {
  if (isValid(value)) return;
  const found = JSON.stringify(value)?.slice(0, 60) ?? 'nothing';
  throw new Error(`${field}: found ${found}, allowed ${allowed}`);
}

/** Throws if a key is empty or too long. */
export function checkKey(key: string): void {
  const error = keyError(key);
  if (error) throw new Error(`key: ${error}`);
}

/** Returns the message as a command. Throws an error that names the invalid field. */
export function validated(message: object): Command {
  const { type, args } = message as { type: Command['type']; args?: Record<string, unknown> };
  check('type', type, oneOf(...Object.keys(FIELDS)));
  check('args', args, [(value) => typeof value === 'object' && value !== null, 'an object']);
  for (const [field, rule] of Object.entries(FIELDS[type])) check(field, args?.[field], rule);
  if (type === 'fault' && args?.kind === 'partition') check('sides', args.sides, SIDES);
  if (typeof args?.key === 'string') checkKey(args.key);
  return message as Command;
}
