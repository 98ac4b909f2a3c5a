// The flags of a task. What it does not know is refused with what is allowed: a flag with a slip of
// the pen would else be without effect, silently.

import { parseArgs } from 'node:util';
import { Trouble } from './trouble.mjs';

/** `options` as `parseArgs` has them. Every task knows `--yes`, which `provision` asks for. */
export function readFlags(args, options = {}) {
  const known = { ...options, yes: { type: 'boolean' } };
  const { values, tokens } = parseArgs({ args, options: known, strict: false, tokens: true });
  const allowed = Object.entries(known).map(
    ([name, { type }]) => `--${name}${type === 'string' ? ` ${name.toUpperCase()}` : ''}`,
  );
  for (const token of tokens) {
    const found = strange(token, known[token.name]);
    if (found) throw new Trouble(`found ${found}, allowed ${allowed.join(', ')}`, 2);
  }
  return values;
}

function strange({ kind, rawName, value }, option) {
  if (kind === 'positional') return value;
  if (kind !== 'option') return '';
  if (!option) return rawName;
  if (option.type === 'string') return value === undefined ? `${rawName} without a value` : '';
  return value === undefined ? '' : `${rawName}=${value}`;
}

/** The number of a port as it was typed. */
export function portOf(text) {
  const port = Number(text);
  if (Number.isInteger(port) && port > 0 && port < 65536) return port;
  throw new Trouble(`--port: found ${text}, allowed 1 to 65535`, 2);
}

/**
 * Returns the web address of a repository, without a final slash or `.git`.
 * @param {string} text
 */
export function repositoryOf(text) {
  const allowed = 'allowed the web address of a repository, such as https://github.com/OWNER/NAME';
  const url = /^https?:\/\/\S+$/i.test(text) && URL.canParse(text) ? new URL(text) : null;
  // A remote's address may hold a token, which must reach neither the site nor a log.
  if (text.includes('@')) throw new Trouble(`--repository: found a user name, ${allowed}`, 2);
  const path = url?.pathname.replace(/(\.git)?\/*$/, '');
  if (url && path && !/[?#]/.test(text)) return url.origin + path;
  throw new Trouble(`--repository: found ${text || 'nothing'}, ${allowed}`, 2);
}
