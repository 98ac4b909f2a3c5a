// @ts-check
// Runs the worker on a local workerd.

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { configText, SCRIPT, WASM_MODULES } from './workerd-config.mjs';

/** @typedef {import('node:child_process').ChildProcess} ChildProcess */
/** @typedef {import('node:stream').Readable} Readable */

/**
 * Loads the npm package workerd. Throws if it is missing, or has no program for this system.
 * @returns {{ default: string, version?: string }} The program's path and its version.
 */
export const workerdPackage = () => createRequire(import.meta.url)('workerd');

/**
 * Resolves when workerd listens, to a handle that ends it and the address that it serves.
 * @param {object} options
 * @param {string} options.script The worker's bundle.
 * @param {(name: string) => Buffer} options.readModule
 * @param {number} [options.port]
 * @param {string} options.folder Keeps what the objects store.
 * @param {Record<string, string>} options.bindings
 * @param {string} [options.site] The folder of the page to serve.
 * @param {(child: ChildProcess) => void} [options.onSpawn] Is called before workerd listens.
 */
export async function startWorkerd({ script, readModule, onSpawn, port = 0, ...options }) {
  mkdirSync(options.folder, { recursive: true });
  // workerd reads its modules relative to the configuration, and only while it starts.
  const staging = mkdtempSync(join(tmpdir(), 'dynamo-workerd-'));
  try {
    copyFileSync(script, join(staging, SCRIPT));
    for (const name of WASM_MODULES) {
      writeFileSync(join(staging, `${name}_bg.wasm`), readModule(name));
    }
    const config = join(staging, 'config.capnp');
    // All objects share the nonce, because they share the port and stop together.
    const bindings = { ...options.bindings, NONCE: randomBytes(16).toString('hex') };
    writeFileSync(config, configText({ ...options, bindings, port }));
    const child = spawn(workerdPackage().default, ['serve', '--control-fd=3', config], {
      stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
      env: { ...process.env, DYNAMO_SECRET: options.bindings.DYNAMO_SECRET ?? '' },
    });
    const dispose = stopper(child);
    child.once('spawn', () => onSpawn?.(child));
    const [, stdout, stderr, control] = /** @type {Readable[]} */ (child.stdio);
    onLine(stdout, (line) => console.log(line));
    onLine(stderr, (line) => console.error(line));
    return { runtime: { dispose }, url: `http://127.0.0.1:${await portOf(child, control)}` };
  } finally {
    await rm(staging, { recursive: true, force: true, maxRetries: 5 });
  }
}

/**
 * Returns a function that ends the child and waits for that. The end of this process ends it too.
 * @param {ChildProcess} child
 * @returns {() => Promise<void>}
 */
function stopper(child) {
  // After SIGTERM, workerd would wait for its open sockets. It acknowledges only durable writes.
  const kill = () => child.kill('SIGKILL');
  // Before the listener that releases the folder's lock.
  process.prependOnceListener('exit', kill);
  const closed = new Promise((resolve) => child.once('close', resolve));
  return async () => {
    process.off('exit', kill);
    kill();
    await closed;
  };
}

/**
 * Resolves to the port that workerd reports, or rejects if it ends first.
 * @param {ChildProcess} child
 * @param {Readable | undefined} control
 * @returns {Promise<number>}
 */
function portOf(child, control) {
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (status, signal) => {
      reject(new Error(`it ended with ${signal ?? `status ${status}`}`));
    });
    onLine(control, (line) => {
      const { event, port } = JSON.parse(line);
      if (event === 'listen') resolve(port);
    });
  });
}

/**
 * @param {Readable | undefined} input
 * @param {(line: string) => void} listener
 */
function onLine(input, listener) {
  if (input) createInterface({ input }).on('line', listener);
}
