/** Asks about names that may mean something else than one node each. */

import { quoted } from './asking.ts';
import { type Context, type Mention, machineOf } from './found.ts';

/** Names that are surely nodes, each with the names that look like keys beside them. */
const CONTRASTS: [node: RegExp, odd: RegExp][] = [
  [/^(?:[ns]|node|server)[-_]?\w?\d*$/i, /^(?![ns])[a-z][-_]?\d+$/i],
  [/^[A-Z]$|^\D+\d+$|^node/, /^[a-z]$/],
];

/** Asks whether O1 beside S1, or `hash("cart")` beside `hash(A)`, is a key. */
export function withOddNames({ choose, text }: Context, mentions: readonly Mention[]): Mention[] {
  const names = mentions.flatMap(({ role, name }) => (role === 'node' && name) || []);
  const hasName = (pattern: RegExp) => names.filter((name) => pattern.test(name.text)).length > 1;
  const odd = names.filter(({ text: name, start }) => {
    const isQuotedWord = /^\p{L}{3,}(?::\w+)?$/u.test(name) && /["'(]/.test(text.charAt(start - 1));
    if (isQuotedWord) return hasName(/^.$|\d|-/);
    return CONTRASTS.some(([node, key]) => key.test(name) && hasName(node));
  });
  if (odd.length === 0) return [...mentions];
  const options = { key: 'Keys', node: 'Nodes' };
  const question = `Are these keys or nodes: ${quoted(odd)}?`;
  const role = choose({ id: 'odd', text: question, marks: odd, options });
  return mentions.map((one) => (one.name && odd.includes(one.name) ? { ...one, role } : one));
}

/** Asks whether A1 and A2 are two machines, or virtual nodes of one. */
export function withVirtualNodes({ choose }: Context, mentions: readonly Mention[]): Mention[] {
  const names = mentions.flatMap(({ role, name }) => (role !== 'key' && name) || []);
  const machines = new Set(names.map(({ text }) => machineOf(text)));
  const hasSeveralTokens = mentions.some(({ positions }) => positions.length > 1);
  const one = names.find(({ text }) => machineOf(text) !== text)?.text;
  const isGrouped =
    machines.size > 1 && machines.size < new Set(names.map(({ text }) => text)).size;
  if (!one || !isGrouped || hasSeveralTokens) return [...mentions];
  const reading = choose({
    id: 'virtual',
    text: `Is ${one} a machine, or a virtual node of ${machineOf(one)}?`,
    marks: names,
    options: { virtual: 'A virtual node', machine: 'A machine' },
  });
  return mentions.map(({ role, name, positions }) => {
    const isVirtual = reading === 'virtual' && role !== 'key' && name;
    return { role, name: isVirtual ? { ...name, text: machineOf(name.text) } : name, positions };
  });
}
