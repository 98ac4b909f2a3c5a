/** Plays a scenario as the program in Rust does: the same words, digest and exit status. */

import { readFileSync } from 'node:fs';
import { initSync as initWorld, Sim } from '../../../pkg/dynamo_playground.js';
import { initSync, Run } from '../../../pkg/dynamo_swarm.js';
import { isTrap } from '../../../shared/trap.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { BadFlag, parseFlags } from '../flags.ts';

const SLICE_EVENTS = 1_000_000;
const [FAILED, BAD_INPUT] = [1, 2];

export const usage = (invocation: string): string => `Runs a scenario and prints its result.

  ${invocation} FILE [--json]

  FILE     the scenario, or - for standard input
  --json   print the result as JSON

Exit status:
  0  every expectation and invariant held
  1  one failed; standard error says which, when and why
  2  the input was invalid; standard error says where`;

export function main(args: string[]): void {
  const options = { json: { type: 'boolean' } } as const;
  const { values, positionals } = parseFlags({ args, options, allowPositionals: true });
  const [file] = positionals;
  if (file === undefined || positionals.length > 1) {
    throw new BadFlag(`run: found ${positionals.length} files, allowed one`);
  }
  process.exitCode = run(file, values.json === true);
}

/** Gives the exit status. */
function run(file: string, isJson: boolean): number {
  initSync({ module: readModule('dynamo_swarm') });
  let run: Run;
  try {
    run = new Run(read(file));
  } catch (thrown) {
    if (isTrap(thrown)) throw thrown;
    console.error(wordsOf(thrown));
    return BAD_INPUT;
  }
  while (!run.play(SLICE_EVENTS));
  let status = 0;
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // Whoever reads has had enough, as `head` has: that is no failure of the run.
    if (error.code === 'EPIPE') return;
    console.error(`the result could not be written: ${error.message}`);
    process.exitCode = FAILED;
  });
  process.stdout.write(isJson ? `${run.json()}\n` : run.text());
  for (const complaint of run.complaints()) {
    console.error(complaint);
    status = FAILED;
  }
  return status;
}

function read(file: string): string {
  const name = file === '-' ? 'standard input' : file;
  let bytes: Buffer;
  try {
    bytes = readFileSync(file === '-' ? 0 : file);
  } catch (thrown) {
    // Node puts a code before the words, and the call behind them.
    const found = wordsOf(thrown).replace(/^\w+: |, \w+( '.*')?$/gs, '');
    throw new Error(`${name}: found ${found}, allowed a readable file, or - for standard input`);
  }
  // The one reader of files is in the module of the page.
  initWorld({ module: readModule('dynamo_playground') });
  return Sim.decode(name, bytes);
}

const wordsOf = (thrown: unknown) => (thrown instanceof Error ? thrown.message : String(thrown));
