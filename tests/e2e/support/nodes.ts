/** Nodes that are no tabs: programs of this machine, started as the README says. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { freePort } from '../../../tools/lib/ports.mjs';

export const SECRET = '00112233445566778899aabbccddeeff';
const root = fileURLToPath(new URL('../../..', import.meta.url));
const START_MS = 60_000;

export { freePort };

/** Programs, and a folder for what they keep; both are gone after `end`. */
export class Machine {
  readonly folder = mkdtempSync(join(tmpdir(), 'dynamo-tabs-'));
  #programs: { child: ChildProcess; out: string }[] = [];
  #edgePort: number | undefined;

  /** A task of the runner: `node --ring …`, `edge …`. */
  start(...args: string[]): void {
    // A group of its own, so that whatever it starts ends with it.
    const child = spawn(process.execPath, ['tools/run.mjs', ...args], {
      cwd: root,
      env: { ...process.env, DYNAMO_SECRET: SECRET },
      detached: true,
    });
    const program = { child, out: '' };
    this.#programs.push(program);
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        program.out += text;
      });
    }
  }

  /** Runs `npm run edge`, and founds its ring the first time. Returns its link, and a client for each of its nodes. */
  async edge(...flags: string[]) {
    const isNew = this.#edgePort === undefined;
    const result = await this.waitingEdge(...flags);
    if (isNew) await result.member('A').found();
    return result;
  }

  /** Like `edge`, but does not found the ring. */
  async waitingEdge(...flags: string[]) {
    this.#edgePort ??= await freePort();
    const port = this.#edgePort;
    const host = `127.0.0.1:${port}`;
    this.start('edge', '--port', String(port), '--data', `${this.folder}/edge`, ...flags);
    await expect.poll(() => this.out, { timeout: 2 * START_MS }).toContain('Stop it with');
    const link = readFileSync(`${this.folder}/edge/link`, 'utf8').trim();
    const member = (name: string) => new Member(this, `${host}/nodes/${name}/rings/edge`);
    return { link, host, member };
  }

  /** What the programs have said so far. */
  get out(): string {
    return this.#programs.map((program) => program.out).join('\n');
  }

  /** Stops the latest program as Ctrl+C does. */
  async interrupt(): Promise<void> {
    const { child } = this.#programs.pop() ?? {};
    if (!child?.pid) throw new Error('No program is running.');
    process.kill(-child.pid, 'SIGINT');
    await once(child, 'close');
  }

  async end(): Promise<void> {
    for (const { child } of this.#programs) {
      if (child.pid && child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
    }
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** One member of a ring, as `curl` meets it. `at` ends in `/rings/RING`, without a scheme. */
export class Member {
  readonly #at: string;
  readonly #machine: Machine;

  constructor(machine: Machine, at: string) {
    this.#machine = machine;
    this.#at = at;
  }

  /** What a link's `via` names. */
  get socket(): string {
    return `ws://${this.#at}/socket`;
  }

  /** Founds the ring as `ring init` does, but without waiting for a member. */
  async found(): Promise<void> {
    const status = () => this.#ask('POST', '/init?new_secret=true').then((it) => it.status, String);
    await expect.poll(status, { timeout: START_MS }).toBe(200);
  }

  /** Until it takes requests and knows so many members. */
  async knows(members: number): Promise<void> {
    const end = Date.now() + START_MS;
    for (;;) {
      const view = await this.#ask('GET', '').catch(() => null);
      if (view?.ok && ((await view.json()) as { nodes: object[] }).nodes.length === members) return;
      if (Date.now() > end) {
        throw new Error(`not ${members} members at ${this.#at}: ${this.#machine.out}`);
      }
      await new Promise((wait) => setTimeout(wait, 100));
    }
  }

  #ask(method: string, path: string, body?: string): Promise<Response> {
    const headers = { Authorization: `Bearer ${SECRET}` };
    const signal = AbortSignal.timeout(15_000);
    return fetch(`http://${this.#at}${path}`, { method, body, headers, signal });
  }

  /** Returns the JSON at a path below the ring's. */
  async json<T>(path: string): Promise<T> {
    return (await this.#ask('GET', path)).json() as Promise<T>;
  }

  async put(key: string, value: string): Promise<void> {
    const answer = await this.#ask('PUT', `/keys/${encodeURIComponent(key)}`, value);
    if (answer.status !== 204) throw new Error(`${answer.status}: ${await answer.text()}`);
  }

  async get(key: string): Promise<string> {
    const answer = await this.#ask('GET', `/keys/${encodeURIComponent(key)}`);
    return `${answer.status} ${await answer.text()}`;
  }
}
