/** Runs a scenario with the same output, digest and exit status as the native command line. */

import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { initSync, Run } from '../../../pkg/dynamo_swarm.js';
import { isTrap } from '../../../shared/trap.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { BadFlag, parseFlags } from '../flags.ts';

const SLICE_EVENTS = 500;
const [FAILED, BAD_INPUT] = [1, 2];
const MIB = 2 ** 20;
const PAGES_PER_MIB = 16;
/** All that a 32-bit WebAssembly module can address. */
const WASM_MIB = 4096;
const CLEAR_LINE = process.stderr.isTTY ? '\r\x1b[2K' : '';
const PROGRESS_INTERVAL_MS = process.stderr.isTTY ? 700 : 10_000;

export const usage = (invocation: string): string => `Runs a scenario and prints its result.

  ${invocation} FILE [--json] [--max-memory MIB]

  FILE           the scenario, or - for standard input
  --json         print the result as JSON
  --max-memory   stop above this many MiB (default: 3/4 of the machine's, at most ${WASM_MIB})

Exit status:
  0  every expectation and invariant held
  1  one failed; standard error says which, when and why
  2  the input was invalid, or the run needs too much memory; see standard error`;

export function main(args: string[]): void {
  const options = { json: { type: 'boolean' }, 'max-memory': { type: 'string' } } as const;
  const { values, positionals } = parseFlags({ args, options, allowPositionals: true });
  const [file] = positionals;
  if (file === undefined || positionals.length > 1) {
    throw new BadFlag(`run: found ${positionals.length} files, allowed one`);
  }
  const mib = values['max-memory'] ?? defaultMiB();
  if (!Number.isInteger(Number(mib)) || Number(mib) < 16) {
    throw new BadFlag(`--max-memory: found ${mib}, allowed a whole number of MiB, at least 16`);
  }
  process.exitCode = run(file, values.json === true, Number(mib));
}

/** Returns the exit status. */
function run(file: string, isJson: boolean, maxMiB: number): number {
  setFlagsFromString(`--wasm-max-mem-pages=${Math.min(maxMiB, WASM_MIB) * PAGES_PER_MIB}`);
  // A closed standard error must not change the exit status.
  process.stderr.on('error', () => {});
  const module = readModule('dynamo_swarm');
  // The module's panic hook writes to the console. A failed allocation traps without a panic.
  const { error } = console;
  let panic = '';
  console.error = (message: string) => {
    panic = message;
  };
  let memory: WebAssembly.Memory | undefined;
  try {
    ({ memory } = initSync({ module }));
    return finish(new Run(read(file)), isJson);
  } catch (thrown) {
    if (panic) say(`the simulator ${panic.split('\n\nStack:')[0]}`);
    else say(isTrap(thrown) ? outOfMemory(memory) : messageOf(thrown));
    return BAD_INPUT;
  } finally {
    console.error = error;
  }
}

/** Three quarters of the memory of the machine, or of the container. */
function defaultMiB(): number {
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  return Math.floor((bytes * 0.75) / MIB);
}

function outOfMemory(memory: WebAssembly.Memory | undefined): string {
  if (!memory) {
    return (
      'out of memory: Node could not reserve address space for WebAssembly. Raise ulimit -v, ' +
      'or set NODE_OPTIONS=--disable-wasm-trap-handler.'
    );
  }
  return (
    `out of memory: the run needs more than ${Math.floor(memory.buffer.byteLength / MIB)} MiB. ` +
    'Use fewer nodes or keys, smaller values or a shorter run, or raise --max-memory. ' +
    `Only the native command line can use more than ${WASM_MIB} MiB.`
  );
}

/** Runs to the end, prints the result and returns the exit status. */
function finish(run: Run, isJson: boolean): number {
  let shownAt = performance.now();
  while (!run.play(SLICE_EVENTS)) {
    if (performance.now() - shownAt < PROGRESS_INTERVAL_MS) continue;
    shownAt = performance.now();
    const line = `running for ${Math.floor(shownAt / 1000)} s: ${run.progress()}`;
    process.stderr.write(CLEAR_LINE ? CLEAR_LINE + line : `${line}\n`);
  }
  const result = isJson ? run.jsonLine() : run.text();
  const complaints = run.complaints();
  process.stderr.write(CLEAR_LINE);
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // A reader such as `head` may close the pipe early.
    if (error.code === 'EPIPE') return;
    say(`the result could not be written: ${error.message}`);
    process.exitCode = FAILED;
  });
  process.stdout.write(result);
  complaints.forEach(say);
  return complaints.length > 0 ? FAILED : 0;
}

function read(file: string): string {
  const name = file === '-' ? 'standard input' : file;
  let bytes: Buffer;
  try {
    bytes = readFileSync(file === '-' ? 0 : file);
  } catch (thrown) {
    // Strip the error code and the system call that Node adds.
    const found = messageOf(thrown).replace(/^\w+: |, \w+( '.*')?$/gs, '');
    throw new Error(`${name}: found ${found}, allowed a readable file, or - for standard input`);
  }
  return Run.decode(name, bytes);
}

function say(line: string): void {
  process.stderr.write(`${CLEAR_LINE}${line}\n`);
}

const messageOf = (thrown: unknown) => (thrown instanceof Error ? thrown.message : String(thrown));
