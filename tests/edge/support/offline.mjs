// @ts-check
// Keeps the Node programs of a test from contacting other machines, and records their attempts.

import { readFileSync } from 'node:fs';
import { folder } from './programs.mjs';

/**
 * Returns the environment for the programs, and readers of what they did.
 * @param {import('node:test').TestContext} t
 */
export function offline(t) {
  const log = `${folder(t)}/connections`;
  const logged = (/** @type {string} */ kind) =>
    readFileSync(log, 'utf8')
      .split('\n')
      .flatMap((line) => (line.startsWith(kind) ? [line.slice(kind.length + 1)] : []));
  // A proxy on this machine would hide a request's destination.
  const proxies = Object.keys(process.env).filter((name) => /proxy$/i.test(name));
  return {
    env: {
      ...Object.fromEntries(proxies.map((name) => [name, undefined])),
      NODE_OPTIONS: `--import ${new URL('loopback-only.mjs', import.meta.url)}`,
      CONNECTION_LOG: log,
    },
    programs: () => logged('guarding'),
    hosts: () => logged('blocked'),
  };
}
