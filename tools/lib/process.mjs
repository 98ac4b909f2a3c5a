// @ts-check
// Starting other programs: streamed to the terminal, or captured.
//
// No shell is involved, so arguments need no quoting. Only `tool` may use a package: the other
// functions also run in a bare clone, before `npm ci`.

import { spawn, spawnSync } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import { setPriority } from 'node:os';
import { delimiter, join, win32 } from 'node:path';
import { root } from './paths.mjs';
import { Trouble } from './trouble.mjs';

const windows = process.platform === 'win32';

/** So nice is what works while somebody uses something else. */
const BEHIND = 10;
const LOWEST_PRIORITY = 19;

/**
 * Returns the program and arguments to spawn. On Windows `npm` is a batch file, which only a shell
 * can start, so Node runs the script behind it.
 * @param {string} command
 * @param {string[]} args
 * @param {Pick<NodeJS.Process, 'platform' | 'env' | 'execPath'>} host
 * @returns {[string, string[]]}
 */
export function invocation(command, args, { platform, env, execPath } = process) {
  if (command !== 'npm' || platform !== 'win32') return [command, args];
  const bundled = win32.join(execPath, '../node_modules/npm/bin/npm-cli.js');
  const script = env.npm_execpath?.endsWith('npm-cli.js') ? env.npm_execpath : bundled;
  return [execPath, [script, ...args]];
}

/** Runs a program with our terminal; resolves with its exit status. */
export function status(command, args, { env = {}, cwd = root, isBehind = false } = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(...invocation(command, args), {
      cwd,
      env: { ...process.env, ...env },
      stdio: 'inherit',
    });
    if (isBehind && child.pid) setPriority(child.pid, BEHIND);
    child.on('error', reject);
    child.on('close', (code, signal) => resolve(signal ? 1 : (code ?? 1)));
  });
}

/**
 * Runs a program, and resolves with its exit status and its standard output.
 * @typedef {(command: string, args: string[], options?: { env?: object }) =>
 *   Promise<{ code: number, out: string }>} Exec
 */

/**
 * Returns a replacement for `tee` that runs programs at the lowest priority, without the terminal.
 * @param {(text: string) => void} write Receives all that they print.
 * @param {AbortSignal} signal Ends them.
 * @returns {Exec}
 */
export function inBackground(write, signal) {
  return (command, args, { env = {} } = {}) =>
    new Promise((resolve) => {
      const child = spawn(...invocation(command, args), {
        cwd: root,
        env: { ...process.env, ...env },
        stdio: ['ignore', 'pipe', 'pipe'],
        signal,
      });
      if (child.pid) setPriority(child.pid, LOWEST_PRIORITY);
      let out = '';
      child.stdout.setEncoding('utf8').on('data', (text) => {
        out += text;
        write(text);
      });
      child.stderr.setEncoding('utf8').on('data', write);
      child.on('error', (error) => write(`${error.message}\n`));
      child.on('close', (code) => resolve({ code: code ?? 1, out }));
    });
}

/** Runs a program with our terminal and keeps what it printed: `{ code, out }`. */
export function tee(command, args, options = {}) {
  return output(command, args, { ...options, isShown: true });
}

/**
 * Runs a program whose errors go to our terminal, and returns its standard output.
 * @param {string} command
 * @param {string[]} args
 * @returns {ReturnType<Exec>}
 */
export function output(
  command,
  args,
  { env = {}, cwd = root, isBehind = false, isShown = false } = {},
) {
  return new Promise((resolve, reject) => {
    const child = spawn(...invocation(command, args), {
      cwd,
      env: { ...process.env, ...env },
      stdio: ['inherit', 'pipe', 'inherit'],
    });
    if (isBehind && child.pid) setPriority(child.pid, BEHIND);
    let out = '';
    child.stdout.setEncoding('utf8').on('data', (text) => {
      out += text;
      if (isShown) process.stdout.write(text);
    });
    child.on('error', reject);
    child.on('close', (code, signal) => resolve({ code: signal ? 1 : (code ?? 1), out }));
  });
}

/** Runs a program that must succeed; `sorry` is the sentence when it does not. */
export async function must(command, args, sorry, options = {}) {
  const code = await status(command, args, options);
  if (code !== 0) throw new Trouble(sorry ?? `${command} ${args.join(' ')} failed (${code}).`);
}

/**
 * Runs a program from node_modules/.bin and resolves with its exit status. On Windows these are
 * batch files, and tinyexec quotes their arguments.
 * @param {string} name
 * @param {string[]} args
 * @returns {Promise<number>}
 */
export async function tool(name, args, { env = {} } = {}) {
  const { x } = await import('tinyexec');
  const { exitCode } = await x(name, args, { nodeOptions: { cwd: root, env, stdio: 'inherit' } });
  return exitCode ?? 1;
}

/** Runs a program quietly: `{ ok, out }`. A program that is not there is not ok. */
export function capture(command, args, { env = {}, cwd = root } = {}) {
  const done = spawnSync(...invocation(command, args), {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  return { ok: done.status === 0, out: done.stdout ?? '', err: done.stderr ?? '' };
}

/** The path of a program on PATH, or undefined. */
export function which(name) {
  const endings = windows ? ['.exe', '.cmd', ''] : [''];
  for (const folder of (process.env.PATH ?? '').split(delimiter)) {
    for (const ending of endings) {
      const path = join(folder, name + ending);
      if (folder && isProgram(path)) return path;
    }
  }
  return undefined;
}

export function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
