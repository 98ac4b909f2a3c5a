/** Searches for the fewest faults that break a claim, as the native command line does. */

import { realpathSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { initSync, Search } from '../../../pkg/dynamo_swarm.js';
import {
  drive,
  type SearchAnswer,
  type SearchOptions,
  type SearchWorker,
  step,
} from '../../../shared/search.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { parseFlags } from '../flags.ts';
import {
  BAD_INPUT,
  integerFlag,
  oneFile,
  print,
  progressReporter,
  readInput,
  SIMULATOR_OPTIONS,
  SIMULATOR_USAGE,
  say,
  simulate,
} from '../simulator.ts';

const STATUS = { none: 0, found: 1, stopped: 3, untested: 3 };
const JOBS_MAX = 256;

const OPTIONS = {
  ...SIMULATOR_OPTIONS,
  claim: { type: 'string' },
  faults: { type: 'string' },
  'at-most': { type: 'string' },
  'from-ms': { type: 'string' },
  'runs-max': { type: 'string' },
  exhaustive: { type: 'boolean' },
  jobs: { type: 'string' },
  out: { type: 'string' },
} as const;

/** What a thread needs to build its own copy of the search. */
interface Question {
  scenario: string;
  options: string;
}

export const usage = (invocation: string): string => `\
Searches for the fewest faults that break a claim about a small ring.

  ${invocation} FILE [OPTIONS]

  FILE              the scenario, or - for standard input; flags override its "search" field
  --claim CLAIM     fresh (default), kept, single, writable, linearizable, or a predicate as JSON
  --faults KINDS    separated by commas: crash (default), wipe, cut, drop, delay
  --at-most K       the most faults in one run, up to 4 (default: 2)
  --from-ms T       faults start at this time (default: 1 ms before the first request)
  --runs-max N      stop after this many runs (default: 1000000)
  --exhaustive      continue after the first counterexample, to count all runs
  --jobs N          how many threads to use (default: all cores)
  --out FILE        write the counterexample to this file, as a scenario
${SIMULATOR_USAGE}

Bounds: 6 nodes, and after --from-ms 4 requests and 5 seconds, without workloads, joins or leaves.
Exit status: 0 none found, 1 found, 2 invalid input, 3 stopped early or claim not tested.`;

export async function main(args: string[]): Promise<void> {
  if (!isMainThread) return serve(workerData);
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const file = oneFile('search', positionals);
  const jobs = values.jobs ? integerFlag('jobs', values.jobs, 1, JOBS_MAX) : availableParallelism();
  const options: SearchOptions = {
    claim: values.claim,
    faults: values.faults,
    at_most: values['at-most'],
    from_ms: values['from-ms'],
    runs_max: values['runs-max'],
    exhaustive: values.exhaustive,
  };
  const question = { scenario: '', options: JSON.stringify(options) };
  let search: Search | undefined;
  simulate(values['max-memory'], () => {
    question.scenario = readInput(file);
    search = new Search(question.scenario, question.options);
    return 0;
  });
  if (!search) return;
  try {
    await run(search, question, jobs);
    const [json, text] = search.result();
    const result = JSON.parse(json) as SearchAnswer;
    process.exitCode = STATUS[result.verdict];
    print(values.json ? `${json}\n` : text);
    if (values.out && result.scenario) save(values.out, result.scenario);
  } catch (error) {
    // Status 1 would claim a counterexample.
    say((error as Error).message);
    process.exitCode = BAD_INPUT;
  }
}

function save(file: string, scenario: object): void {
  try {
    writeFileSync(file, `${JSON.stringify(scenario, null, 2)}\n`);
  } catch (error) {
    throw new Error(`cannot write ${file}: ${(error as Error).message}`);
  }
}

/** This thread keeps the ledger. The others run this same command, which calls `serve`. */
async function run(search: Search, question: Question, jobs: number): Promise<void> {
  const module = await WebAssembly.compile(new Uint8Array(readModule('dynamo_swarm')));
  const program = realpathSync(process.argv[1]!);
  const start = () =>
    new Worker(program, { argv: ['search'], workerData: { ...question, module } });
  const threads = Array.from({ length: jobs }, start);
  const report = progressReporter();
  try {
    const leader = { step: (tally: string | undefined, n: number) => step(search, tally, n) };
    await drive(leader, threads.map(connect), (progress) => {
      report(() => progress.text);
      return true;
    });
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
}

/** A thread answers its jobs in order. */
function connect(thread: Worker): SearchWorker {
  const waiting: { resolve(tally: string): void; reject(error: Error): void }[] = [];
  let failure: Error | undefined;
  const fail = (cause: string) => {
    failure ??= new Error(`a search thread failed: ${cause}`);
    for (const { reject } of waiting.splice(0)) reject(failure);
  };
  thread.on('message', (tally: string) => waiting.shift()?.resolve(tally));
  thread.on('error', (error: Error) => fail(error.message));
  thread.on('exit', (status) => fail(`it exited with status ${status}`));
  return (job) =>
    new Promise((resolve, reject) => {
      if (failure) return reject(failure);
      waiting.push({ resolve, reject });
      thread.postMessage(job);
    });
}

function serve({ scenario, options, module }: Question & { module: WebAssembly.Module }): void {
  initSync({ module });
  const search = new Search(scenario, options);
  parentPort?.on('message', (job: string) => parentPort?.postMessage(search.work(job)));
}
