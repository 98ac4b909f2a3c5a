// Programs of the tests: started, waited for, ended. Every wait has an end.

import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../../tools/lib/paths.mjs';

/** @type {WeakMap<object, Program[]>} */
const programsOfTest = new WeakMap();

/** A folder that is gone after the test. */
export function folder(t) {
  const path = mkdtempSync(join(tmpdir(), 'dynamo-edge-'));
  t.after(async () => {
    // Windows cannot remove a folder that is in use, and after that error no later hook would run.
    if (process.platform === 'win32') {
      for (const program of programsOfTest.get(t) ?? []) await program.kill();
    }
    await rm(path, { recursive: true, force: true, maxRetries: 5 });
  });
  return path;
}

/** A program, what it has printed so far, and how it ended; killed when the test is over. */
export class Program {
  out = '';
  ended = null;

  constructor(t, command, args, env = {}) {
    // A group of its own: a runtime's own children die with it.
    const options = { cwd: root, env: { ...process.env, ...env }, detached: true };
    this.child = spawn(command, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [this.child.stdout, this.child.stderr]) {
      stream.setEncoding('utf8').on('data', (text) => {
        this.out += text;
      });
    }
    this.over = new Promise((resolve) => {
      this.child.on('close', (code, signal) => {
        this.ended = { code, signal };
        resolve(this.ended);
      });
    });
    programsOfTest.set(t, [...(programsOfTest.get(t) ?? []), this]);
    t.after(() => this.kill());
  }

  /** What `pattern` found in the output, once it is there. */
  async said(pattern, ms = 30_000) {
    await until(
      () => pattern.test(this.out) || this.ended,
      ms,
      () => `${pattern} (${this.#waits()}) in ${this.out}`,
    );
    const found = pattern.exec(this.out);
    if (!found) throw new Error(`the program ended (${JSON.stringify(this.ended)}): ${this.out}`);
    return found;
  }

  /** Names the kernel functions in which its threads wait, to tell a stalled disk from a hang. */
  #waits() {
    const tasks = `/proc/${this.child.pid}/task`;
    try {
      const waits = readdirSync(tasks).map((id) => readFileSync(`${tasks}/${id}/wchan`, 'utf8'));
      return `threads wait in ${[...new Set(waits)].join(', ')}`;
    } catch {
      return 'threads unknown';
    }
  }

  /** SIGKILL, to all of its group. */
  async kill() {
    if (this.ended) return;
    try {
      // Windows has no process groups.
      process.kill(process.platform === 'win32' ? this.child.pid : -this.child.pid, 'SIGKILL');
    } catch (error) {
      // It has just exited, and its output is still being read.
      if (error.code !== 'ESRCH') throw error;
    }
    await this.over;
  }

  async stop(ms = 10_000) {
    this.child.kill('SIGTERM');
    await until(
      () => this.ended,
      ms,
      () => `its end after SIGTERM; it said ${this.out}`,
    );
    return this.ended;
  }
}

/**
 * Returns the link of a server whose output is not a terminal, and so names the link's file.
 * @param {string} output
 */
export function linkIn(output) {
  const [, file] = /the link in (.+)/.exec(output) ?? [];
  if (!file) throw new Error(`no link is named in ${output}`);
  return readFileSync(file, 'utf8').trim();
}

/** Waits until `isTrue` answers with something true, and gives that. */
export async function until(isTrue, ms, what) {
  const deadline = performance.now() + ms;
  for (;;) {
    const found = await isTrue();
    if (found) return found;
    if (performance.now() > deadline) {
      throw new Error(`waited ${ms} ms for ${typeof what === 'function' ? what() : what}`);
    }
    await sleep(20);
  }
}

export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
