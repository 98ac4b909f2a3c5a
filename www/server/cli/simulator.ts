/** What the commands that run the simulator share: its module, memory limit, input and output. */

import { totalmem } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { initSync } from '../../pkg/dynamo_swarm.js';
import { fileText } from '../../shared/file-text.ts';
import { SCENARIO_BYTES_MAX } from '../../shared/generated/limits.ts';
import { isTrap } from '../../shared/trap.ts';
import { readModule } from '../adapters/node/modules.ts';
import { BadFlag } from './flags.ts';
import { readUpTo, STANDARD_INPUT } from './read-file.ts';

export const [FAILED, BAD_INPUT] = [1, 2];
const MIB = 2 ** 20;
const PAGES_PER_MIB = 16;
/** All that a 32-bit WebAssembly module can address. */
const WASM_MIB = 4096;
const CLEAR_LINE = process.stderr.isTTY ? '\r\x1b[2K' : '';
const PROGRESS_INTERVAL_MS = process.stderr.isTTY ? 700 : 10_000;

export const SIMULATOR_OPTIONS = {
  json: { type: 'boolean' },
  'max-memory': { type: 'string' },
} as const;

export const SIMULATOR_USAGE = `\
  --json            print the result as JSON
  --max-memory MIB  stop above this much memory (default: 3/4 of the total, at most ${WASM_MIB})`;

/** Loads the module and calls `body`, which returns the exit status. An error gives status 2. */
export function simulate(maxMemory: string | undefined, body: () => number): void {
  const mib = Number(maxMemory ?? defaultMiB());
  if (!Number.isInteger(mib) || mib < 16) {
    const allowed = 'a whole number of MiB, at least 16';
    throw new BadFlag(`--max-memory: found ${maxMemory ?? mib}, allowed ${allowed}`);
  }
  setFlagsFromString(`--wasm-max-mem-pages=${Math.min(mib, WASM_MIB) * PAGES_PER_MIB}`);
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
    process.exitCode = body();
  } catch (thrown) {
    if (panic) say(`the simulator ${panic.split('\n\nStack:')[0]}`);
    else say(isTrap(thrown) ? outOfMemory(memory) : messageOf(thrown));
    process.exitCode = BAD_INPUT;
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

/** Returns a function that shows its description of the progress, but only now and then. */
export function progressReporter(): (describe: () => string) => void {
  let shownAt = performance.now();
  return (describe) => {
    if (performance.now() - shownAt < PROGRESS_INTERVAL_MS) return;
    shownAt = performance.now();
    const line = `running for ${Math.floor(shownAt / 1000)} s: ${describe()}`;
    process.stderr.write(CLEAR_LINE ? CLEAR_LINE + line : `${line}\n`);
  };
}

/** Writes the result to standard output. */
export function print(result: string | Uint8Array): void {
  process.stderr.write(CLEAR_LINE);
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // A reader such as `head` may close the pipe early.
    if (error.code === 'EPIPE') return;
    say(`the result could not be written: ${error.message}`);
    process.exitCode = FAILED;
  });
  process.stdout.write(result);
}

/** Returns the only positional argument of a command that takes one scenario. */
export function oneFile(command: string, positionals: string[]): string {
  const [file] = positionals;
  if (file !== undefined && positionals.length === 1) return file;
  throw new BadFlag(`${command}: found ${positionals.length} files, allowed one`);
}

/** Parses the value of a flag that takes a whole number. */
export function integerFlag(flag: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new BadFlag(`--${flag}: found ${text}, allowed a whole number from ${min} to ${max}`);
}

/** Reads a scenario from a file, or from standard input for `-`. */
export function readInput(file: string): string {
  const name = file === '-' ? 'standard input' : file;
  let bytes: Buffer | null;
  try {
    bytes = readUpTo(file === '-' ? STANDARD_INPUT : file, SCENARIO_BYTES_MAX);
  } catch (thrown) {
    const allowed = 'a readable file, or - for standard input';
    throw new Error(`${name}: found ${systemReason(thrown)}, allowed ${allowed}`);
  }
  if (!bytes) {
    const limit = `${SCENARIO_BYTES_MAX / MIB} MiB`;
    throw new Error(`${name}: found more than ${limit}, allowed a file of up to ${limit}`);
  }
  try {
    return fileText(bytes);
  } catch (thrown) {
    throw new Error(`${name}: ${messageOf(thrown)}`);
  }
}

export function say(line: string): void {
  process.stderr.write(`${CLEAR_LINE}${line}\n`);
}

const messageOf = (thrown: unknown) => (thrown instanceof Error ? thrown.message : String(thrown));

/** Strips the error code and the system call that Node adds. */
export const systemReason = (error: unknown): string =>
  (error as Error).message.replace(/^\w+: |, \w+( '.*')?$/gs, '');
