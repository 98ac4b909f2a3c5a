/** Appends an action to the script in a scenario's text, and changes nothing else. */

import type { Node } from 'jsonc-parser';
import { endOf, nodeAt, normalised } from './jsonc';
import { oneLine } from './text';

export interface Entry {
  at_ms: number;
  [command: string]: unknown;
}

export interface Change {
  from: number;
  to?: number;
  insert: string;
}

/** `text` must be a valid scenario. The changes refer to its offsets. */
export function appendEntry(text: string, entry: Entry): Change[] {
  const root = nodeAt(text, []);
  const script = nodeAt(text, ['script']);
  const until = nodeAt(text, ['until_ms']);
  if (!root || !until) throw new Error('The action could not be added to the text.');
  const line = oneLine(withFreeName(entry, script));
  const list = (indent: string) => `[\n${indent}  ${line}\n${indent}]`;
  const changes: Change[] = [];
  if (until.value < entry.at_ms) changes.push(replace(until, String(entry.at_ms)));
  if (!script) return [...changes, ...addItem(text, root, (indent) => `"script": ${list(indent)}`)];
  if (script.type === 'array') return [...changes, ...addItem(text, script, () => line)];
  return [...changes, replace(script, list(indentAt(text, script.offset)))];
}

const replace = (node: Node, insert: string) => ({ from: node.offset, to: endOf(node), insert });

/** Inserts a last item after any comment, and keeps the style of commas. */
function addItem(text: string, parent: Node, item: (indent: string) => string): Change[] {
  const close = endOf(parent) - 1;
  const last = parent.children?.at(-1);
  const outer = indentAt(text, parent.offset);
  const isOnOwnLine = last && text.slice(parent.offset, last.offset).includes('\n');
  const indent = isOnOwnLine ? indentAt(text, last.offset) : `${outer}  `;
  const from = text.slice(0, close).trimEnd().length;
  const tail = normalised(text).slice(last ? endOf(last) : close, close);
  const hasComma = tail.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '').includes(',');
  const ending = text.slice(from, close).includes('\n') ? '' : `\n${outer}`;
  const insert = `\n${indent}${item(indent)}${hasComma ? ',' : ''}${ending}`;
  const comma = last && !hasComma ? [{ from: endOf(last), insert: ',' }] : [];
  return [...comma, { from, to: ending ? close : from, insert }];
}

function indentAt(text: string, offset: number): string {
  return /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', offset) + 1))?.[0] ?? '';
}

/** After a rewind, the simulator may reuse the name of an operation that the text still has. */
function withFreeName(entry: Entry, script: Node | undefined): Entry {
  const command = Object.keys(entry).find((key) => key !== 'at_ms') ?? '';
  const fields = entry[command] as { as?: string };
  const taken = new Set<unknown>();
  for (const property of script?.children?.flatMap((one) => one.children ?? []) ?? []) {
    for (const { children: [key, value] = [] } of property.children?.[1]?.children ?? []) {
      if (key?.value === 'as') taken.add(value?.value);
    }
  }
  if (!fields.as || !taken.has(fields.as)) return entry;
  let suffix = 2;
  while (taken.has(`${fields.as}-${suffix}`)) suffix += 1;
  return { ...entry, [command]: { ...fields, as: `${fields.as}-${suffix}` } };
}
