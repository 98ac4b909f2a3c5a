/** The JavaScript that runs in the sandbox before a solution. */

import { TEXT_CHARS_MAX } from './problem.ts';

/** Every method exists, and none throws: debugging output must not fail a correct solution. */
const CONSOLE = `
  const replacer = (_, part) => part instanceof Set || part instanceof Map ? [...part]
    : typeof part === 'bigint' ? String(part) : part;
  const show = (value) => {
    try {
      return typeof value !== 'object' || value instanceof Error ? String(value)
        : stringify(value, replacer);
    } catch {
      return '(a value that cannot be shown)';
    }
  };
  const print = (...values) => {
    if (values.length && log.length <= ${TEXT_CHARS_MAX}) log += values.map(show).join(' ') + '\\n';
  };
  const assert = (holds, ...values) => holds ? undefined : print('Assertion failed', ...values);
  globalThis.console = new Proxy({ assert }, { get: (own, name) => own[name] ?? print });`;

/** QuickJS has no `structuredClone`. This one covers the types that exist in the sandbox. */
const STRUCTURED_CLONE = `
  const clone = (value, copies) => {
    if (typeof value === 'function' || typeof value === 'symbol') {
      throw new TypeError('structuredClone cannot copy a ' + typeof value);
    }
    if (typeof value !== 'object' || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    if (value instanceof RegExp) return new RegExp(value);
    if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return value.slice(0);
    const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set()
      : Array.isArray(value) ? new Array(value.length) : {};
    copies.set(value, copy);
    const inner = (part) => clone(part, copies);
    if (value instanceof Map) value.forEach((part, key) => copy.set(inner(key), inner(part)));
    else if (value instanceof Set) value.forEach((part) => copy.add(inner(part)));
    else for (const key of Object.keys(value)) {
      const plain = { writable: true, enumerable: true, configurable: true };
      Object.defineProperty(copy, key, { ...plain, value: inner(value[key]) });
    }
    return copy;
  };
  globalThis.structuredClone = (value) => clone(value, new Map());`;

/**
 * Evaluates to [invoke, readLog, isDefined]. Both `invoke` and `isDefined` take a function's name,
 * the top-level variable of that name, and the namespace if the solution is an ES module.
 */
export const PRELUDE = `(() => {
  const { parse, stringify } = JSON;
  let log = '';
  ${CONSOLE}
  ${STRUCTURED_CLONE}
  const forbid = (name) => () => {
    throw new Error(name + ' is not available. Use the id argument for a unique value');
  };
  Math.random = forbid('Math.random');
  Object.defineProperty(globalThis, 'Date', { get: forbid('Date') });
  const module = { exports: {} };
  Object.assign(globalThis, { module, exports: module.exports });
  const find = (name, declared, namespace) => {
    const owner = [namespace, namespace?.default, module.exports, { [name]: declared }]
      .find((one) => typeof one?.[name] === 'function');
    return owner?.[name].bind(owner);
  };
  const invoke = (name, declared, namespace, args) => {
    let found;
    const json = stringify(find(name, declared, namespace)(...parse(args)), (_, part) => {
      const type = typeof part === 'function' ? 'function' : part?.[Symbol.toStringTag];
      if (!type) return part;
      found = type;
    });
    return found ? '!' + found : json ?? '!';
  };
  return [invoke, () => log.slice(0, ${TEXT_CHARS_MAX + 1}), (...all) => String(!!find(...all))];
})()`;
