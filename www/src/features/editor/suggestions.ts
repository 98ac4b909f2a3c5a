/** What can be typed at a place in a scenario's text. */

import { createScanner, getLocation, type JSONPath } from 'jsonc-parser';
import { nodeAt, normalised } from './jsonc';
import { childOf, choicesOf, type Field, fieldAt, namesIn, typesOf } from './schema';

export interface Suggestion {
  label: string;
  /** A CodeMirror snippet, in which `#{…}` is a placeholder. */
  snippet: string;
  field: Field;
}

export interface Suggestions {
  /** The range to replace, with its quotes. */
  from: number;
  to: number;
  options: Suggestion[];
}

/** The run that the text describes. */
export interface Context {
  nodes: readonly string[];
  now: number;
}

/** The fields whose values are names of nodes. */
const NODE_FIELDS = /^(node|via|holder|for|whom|from|to|on|key_for|groups)$/;
/** Optional in the schema, which has an alternative for each, but usually wanted. */
const USUAL_FIELDS = ['key', 'count'];

export function suggest(source: string, cursor: number, context: Context): Suggestions | null {
  const range = wordAt(normalised(source), cursor);
  if (!range) return null;
  const { from, to } = range;
  // Without the unfinished word, the rest of the text parses as it did before.
  const text = normalised(source.slice(0, from) + ' '.repeat(to - from) + source.slice(to));
  const { path, isAtPropertyKey } = getLocation(text, from);
  const next = nextToken(text, to);
  const comma = /^["{]/.test(next) ? ',' : '';
  // The parser still reports a key after an empty object in a list.
  const options =
    isAtPropertyKey && typeof path.at(-1) === 'string'
      ? properties(text, path.slice(0, -1), next === ':')
      : values(path, context);
  return { from, to, options: options.map((one) => ({ ...one, snippet: one.snippet + comma })) };
}

function properties(text: string, path: JSONPath, hasValue: boolean): Suggestion[] {
  const parent = fieldAt(path);
  const present = nodeAt(text, path)?.children?.map((one) => one.children?.[0]?.value) ?? [];
  const required = parent.flatMap((one) => one.required ?? []);
  const max = parent.find((one) => one.maxProperties)?.maxProperties ?? Number.POSITIVE_INFINITY;
  const isFull = new Set([...present, ...required]).size >= max;
  return namesIn(parent)
    .filter((name) => !present.includes(name) && (!isFull || required.includes(name)))
    .map((label) => {
      const field = childOf(parent, label);
      return { label, field, snippet: `"${label}"${hasValue ? '' : `: ${template(field)}`}` };
    });
}

function values(path: JSONPath, { nodes, now }: Context): Suggestion[] {
  const field = fieldAt(path);
  const names = namesIn(field);
  if (names.includes('at_ms') && path.at(-2) !== 'guide') {
    const time = `"at_ms": #{1:${Math.ceil(now)}}`;
    return names
      .filter((name) => name !== 'at_ms')
      .map((label) => {
        const command = childOf(field, label);
        return { label, field: command, snippet: `{ ${time}, "${label}": ${template(command)} }` };
      });
  }
  const name = path.findLast((step) => typeof step === 'string') ?? '';
  const isNode = NODE_FIELDS.test(name) && typesOf(field).includes('string');
  const choices = isNode ? nodes.map((node) => JSON.stringify(node)) : choicesOf(field);
  return choices.map((json) => {
    return { label: String(JSON.parse(json)), field: [], snippet: json.replace(/[{}]/g, '\\$&') };
  });
}

/** An empty value of the field's type, with the fields that it needs. */
function template(field: Field): string {
  const [choice, other] = choicesOf(field);
  if (choice) return other ? (choice.startsWith('"') ? '"#{}"' : '#{}') : choice;
  const [type] = typesOf(field);
  if (type === 'string') return '"#{}"';
  if (type === 'array') return '[#{}]';
  if (type !== 'object') return '#{}';
  const required = field.flatMap((one) => one.required ?? []);
  const names = namesIn(field);
  const wanted = names.filter((name) => required.includes(name) || USUAL_FIELDS.includes(name));
  const parts = wanted.map((name) => `"${name}": ${template(childOf(field, name))}`);
  return names.length > 0 ? `{ ${parts.join(', ') || '#{}'} }` : '{}';
}

/** The string or bare word at the cursor, or an empty range. Null inside a comment. */
function wordAt(text: string, cursor: number): { from: number; to: number } | null {
  const scanner = createScanner(text);
  while (scanner.getPosition() < cursor) scanner.scan();
  const [from, to] = [scanner.getTokenOffset(), scanner.getPosition()];
  const token = text.slice(from, to);
  if (token.startsWith('/')) return null;
  if (!token.startsWith('"')) {
    return /^[\w$-]/.test(token) ? { from, to } : { from: cursor, to: cursor };
  }
  // An unclosed string swallows the rest of its line, or ends at the next opening quote.
  const word = /^"[^\s",:{}[\]]*"?/.exec(token)?.[0] ?? '';
  const isClosed = word.length > 1 && word.endsWith('"');
  const end = from + word.length;
  return cursor < end || (cursor === end && !isClosed) ? { from, to: end } : null;
}

function nextToken(text: string, offset: number): string {
  const scanner = createScanner(text, true);
  scanner.setPosition(offset);
  scanner.scan();
  return text.charAt(scanner.getTokenOffset());
}
