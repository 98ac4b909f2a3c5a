// Operates a Lit template without a browser: finds its controls by name, and calls their listeners.

import { inspect } from 'node:util';
import { keyed } from 'lit/directives/keyed.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';

const BINDING = /([@.?]?[\w-]+)=(?:"([^"]*)"|(\S+?)(?=\s|\/?$))/g;
const CONTROL = /<(button|textarea|input)\b([^>]*)>((?:(?!<\/(?:button|textarea|label)).)*)/gs;
const TAG = /<(\/?)([\w-]+)([^>]*)>/g;
const VOID_TAG = /^(br|hr|img|input|wbr)$/;

/** What a directive renders, given its arguments. */
const DIRECTIVES = new Map([
  [keyed()._$litDirective$, (_, value) => value],
  [live()._$litDirective$, (value) => value],
  [repeat()._$litDirective$, (items, ...functions) => [...items].map(functions.at(-1))],
]);

/** Returns the template's markup, in which `§N§` stands for `values[N]`. */
function flatten(part, values) {
  const directive = DIRECTIVES.get(part?._$litDirective$);
  if (directive) return flatten(directive(...part.values), values);
  if (Array.isArray(part)) return part.map((one) => flatten(one, values)).join('');
  if (!part?.strings) return `§${values.push(typeof part === 'symbol' ? undefined : part) - 1}§`;
  return part.strings.reduce((all, text, i) => all + flatten(part.values[i - 1], values) + text);
}

/** Returns a template's markup, and functions that put the values back into pieces of it. */
function markupOf(template) {
  const values = [];
  const markup = flatten(template, values);
  const filled = (text) => text.replace(/§(\d+)§/g, (_, i) => values[i] ?? '');
  const textOf = (html) =>
    filled(html.replace(/<[^>]*>/g, ''))
      .replace(/\s+/g, ' ')
      .trim();
  const bindingsOf = (attributes) =>
    Object.fromEntries(
      [...attributes.matchAll(BINDING)].map(([, name, quoted, bare]) => [
        name,
        bare ? values[bare.slice(1, -1)] : filled(quoted),
      ]),
    );
  return { markup, filled, textOf, bindingsOf };
}

/** Returns the text of a template, and its controls. */
export function rendered(template) {
  const { markup, filled, textOf, bindingsOf } = markupOf(template);
  const controls = [...markup.matchAll(CONTROL)].map((match) => {
    const [, tag, attributes, content] = match;
    const groups = markup.slice(0, match.index).matchAll(/role="radiogroup" aria-label="([^"]*)"/g);
    const group = filled([...groups].at(-1)?.[1] ?? '');
    const control = bindingsOf(attributes);
    return { ...control, tag, label: control['aria-label'] ?? textOf(content), group };
  });
  return { text: textOf(markup), controls };
}

/** Returns a template's elements as a tree. Each has its tag, its bindings and its text. */
export function treeOf(template) {
  const { markup, textOf, bindingsOf } = markupOf(template);
  const root = { text: textOf(markup), children: [] };
  const open = [{ element: root }];
  for (const match of markup.matchAll(TAG)) {
    const [whole, isEnd, tag, attributes] = match;
    if (isEnd) {
      const { element, start } = open.pop();
      if (element.tag !== tag) throw new Error(`</${tag}> closes <${element.tag}>.`);
      element.text = textOf(markup.slice(start, match.index));
      continue;
    }
    const element = { ...bindingsOf(attributes), tag, text: '', children: [] };
    open.at(-1).element.children.push(element);
    if (VOID_TAG.test(tag) || attributes.endsWith('/')) continue;
    open.push({ element, start: match.index + whole.length });
  }
  return root;
}

/**
 * Returns the descendants that have all these properties. `class` is one of an element's classes,
 * and a regular expression has to match.
 */
export function findAll({ children }, properties) {
  const has = (element, [name, wanted]) => {
    if (name === 'class') return element.class?.split(/\s+/).includes(wanted);
    return wanted instanceof RegExp ? wanted.test(element[name] ?? '') : element[name] === wanted;
  };
  return children.flatMap((child) => [
    ...(Object.entries(properties).every((property) => has(child, property)) ? [child] : []),
    ...findAll(child, properties),
  ]);
}

/** Like `findAll`, but throws unless there is exactly one. */
export function find(parent, properties) {
  const found = findAll(parent, properties);
  if (found.length === 1) return found[0];
  throw new Error(`${found.length} elements match ${inspect(properties)} in “${parent.text}”.`);
}

const ELEMENT = { closest: () => null, getRootNode: () => ({ querySelector: () => null }) };

/** Calls a control's listener, if it has one. Returns whether that has prevented the default. */
export function dispatch(control, type, details = {}) {
  let isPrevented = false;
  const preventDefault = () => {
    isPrevented = true;
  };
  control[`@${type}`]?.({ currentTarget: ELEMENT, preventDefault, ...details });
  return isPrevented;
}

export function click(parent, text, details) {
  const button = find(parent, { tag: 'button', text });
  if (button['?disabled']) throw new Error(`The button “${button.text}” is disabled.`);
  dispatch(button, 'click', details);
}
