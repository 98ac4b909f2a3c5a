// @ts-check
// Ties workerd to the process that starts it, so that neither runs without the other.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { StartError } from './start-error.mjs';
import { startWorkerd } from './workerd.mjs';

/** @typedef {import('node:child_process').ChildProcess} ChildProcess */

/** Waits for the end of its input. It is a shell, so that it also survives `killall node`. */
const WATCHDOG = `trap '' INT TERM HUP; read line; kill -9 "$1" 2>/dev/null && echo "$2" >&2`;

/**
 * Throws if the port cannot be used, which workerd would report with a C++ stack trace.
 * @param {number} port
 */
export async function checkPort(port) {
  const probe = createServer((socket) => socket.destroy()).listen(port, '127.0.0.1');
  await once(probe, 'listening').catch(({ code }) => {
    const problem = code === 'EADDRINUSE' ? 'is already in use' : `cannot be opened (${code})`;
    throw new StartError(`--port: found ${port}, which ${problem}, allowed a free port`);
  });
  await once(probe.close(), 'close');
}

/**
 * Starts workerd. It runs until this process ends, however that happens.
 * @param {string} host The subject of the messages.
 * @param {Parameters<typeof startWorkerd>[0]} options
 * @param {(how: string) => void} onCrash Is called if workerd ends first.
 */
export async function superviseWorkerd(host, options, onCrash) {
  let isStopping = false;
  /** @type {Promise<unknown[]> | undefined} */
  let ended;
  /** @param {ChildProcess} child */
  const onSpawn = (child) => {
    killWithThisProcess(child, `✕ ${host} has stopped, because its command was killed`);
    ended = once(child, 'exit');
    for (const signal of ['SIGTERM', 'SIGINT']) {
      // Not `once`: npm forwards a signal that the whole group gets anyway.
      process.on(signal, () => {
        isStopping = true;
        child.kill('SIGKILL');
        ended?.then(() => process.exit(0));
      });
    }
  };
  await startWorkerd({ ...options, onSpawn }).catch((error) => {
    throw new StartError(`workerd failed to start: ${error.message}`);
  });
  ended?.then(([status, signal]) => {
    // Ctrl+C reaches both processes, in either order.
    setTimeout(() => isStopping || onCrash(`${signal ?? `status ${status}`}`), 100);
  });
}

/**
 * @param {ChildProcess} child
 * @param {string} message Is printed if this process was killed.
 */
function killWithThisProcess(child, message) {
  // On Windows, Node's children are in a job object that ends with it.
  if (process.platform === 'win32') return;
  const args = ['-c', WATCHDOG, 'watchdog', `${child.pid}`, message];
  const watchdog = spawn('/bin/sh', args, { stdio: ['pipe', 'ignore', 'inherit'] });
  // Once the child has ended, another program may get its process id.
  for (const emitter of [child, process]) emitter.once('exit', () => watchdog.kill('SIGKILL'));
}
