/** Grades a solution of the shopping-cart lab. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import cart from '../../../content/labs/cart.json' with { type: 'json' };
import { fileText } from '../../../shared/file-text.ts';
import { LAB_BYTES_MAX, type Lab, parseLab } from '../../../shared/lab/file.ts';
import type { Report } from '../../../shared/lab/report.ts';
import { withNewlines } from '../../../shared/lab/source.ts';
import { CALL_SECONDS, type Job, type Outcome, Watchdog } from '../../../shared/lab/watchdog.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { gradescope, plainText } from '../lab/output.ts';
import { readUpTo } from '../read-file.ts';
import { BAD_INPUT, FAILED, integerFlag, print, say, systemReason } from '../simulator.ts';

const STOPPED = 3;
/** The package's build writes ../lab/worker.ts under this name. */
const WORKER_FILE = './lab-worker.mjs';

export const usage = (invocation: string): string => `Grades a solution of the shopping-cart lab.

  ${invocation} cart|LAB.json SOLUTION.js [OPTIONS]

  cart|LAB.json      the built-in lab, or a file with your own cases
  SOLUTION.js        defines merge, add, remove and items. It runs in a sandbox
  --json             print the result in Gradescope's results.json format
  --out DIR          write the run of each failed case to DIR, as a scenario
  --seed TEXT        use this seed for the random histories
  --timeout SECONDS  stop if a single call takes longer (default: ${CALL_SECONDS}), or all calls
                     together take 60 times as long

Exit status:
  0  every test passed
  1  a test failed, or the code has an error
  2  the lab file or the arguments are invalid; see standard error
  3  grading was stopped, so there is no score; see standard error`;

const OPTIONS = {
  json: { type: 'boolean' },
  out: { type: 'string' },
  seed: { type: 'string' },
  timeout: { type: 'string', default: String(CALL_SECONDS) },
} as const;

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const [labName, file] = positionals;
  if (labName === undefined || file === undefined || positionals.length > 2) {
    const found = positionals.join(' ') || 'no arguments';
    throw new BadFlag(`lab: found ${found}, allowed cart or a lab file, and one solution`);
  }
  const seconds = integerFlag('timeout', values.timeout, 1, 3600);
  const lab = readLab(labName, values.seed);
  const outcome = await runWorker({ lab, source: withNewlines(readText(file)) }, seconds);
  if (outcome.type !== 'graded') {
    const isInvalid = outcome.type === 'invalid';
    const line = outcome.type === 'stopped' && outcome.line ? `, line ${outcome.line}` : '';
    say(`✕ ${isInvalid ? labName : file + line}: ${outcome.message}`);
    process.exitCode = isInvalid ? BAD_INPUT : STOPPED;
    return;
  }
  const { report } = outcome;
  if (values.out !== undefined) writeScenarios(values.out, report);
  process.exitCode = report.tests.every(({ passed }) => passed) ? 0 : FAILED;
  print(values.json ? `${JSON.stringify(gradescope(report), null, 2)}\n` : plainText(report));
}

function readLab(name: string, seed: string | undefined): Lab {
  const text = name === 'cart' ? JSON.stringify(cart) : readText(name);
  let lab: Lab;
  try {
    lab = parseLab(text);
  } catch (error) {
    throw new BadFlag(`${name}: ${(error as Error).message}`);
  }
  if (seed === undefined) return lab;
  if (!lab.random) throw new BadFlag(`--seed: ${name} has no random histories`);
  return { ...lab, random: { ...lab.random, seed } };
}

function readText(file: string): string {
  try {
    const bytes = readUpTo(file, LAB_BYTES_MAX);
    if (!bytes) throw new Error('it is larger than the limit of 1 MB');
    return fileText(bytes);
  } catch (error) {
    throw new BadFlag(`${file} cannot be read: ${systemReason(error)}`);
  }
}

function runWorker(job: Job, seconds: number): Promise<Outcome> {
  return new Promise((resolve) => {
    const worker = new Worker(new URL(WORKER_FILE, import.meta.url), { workerData: job });
    const finish = (outcome: Outcome) => void worker.terminate().then(() => resolve(outcome));
    const watchdog = new Watchdog(job.source, finish, seconds);
    worker.on('message', (message) => watchdog.receive(message));
    worker.on('error', ({ message }) => watchdog.receive({ type: 'crashed', message }));
  });
}

function writeScenarios(folder: string, { tests }: Report): void {
  try {
    mkdirSync(folder, { recursive: true });
    for (const [i, { name, scenario }] of tests.entries()) {
      const words = name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
      const file = `${[i + 1, ...words].join('-').slice(0, 60)}.json`;
      if (scenario) writeFileSync(join(folder, file), `${scenario}\n`);
    }
  } catch (error) {
    throw new BadFlag(`--out: cannot write to ${folder}: ${systemReason(error)}`);
  }
}
