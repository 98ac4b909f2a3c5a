/** Counts the futures of a run in which a predicate holds, as the native command line does. */

import { Fork } from '../../../pkg/dynamo_swarm.js';
import { UNTIL_MS_MAX } from '../../../shared/generated/limits.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { userShell } from '../shell.mjs';
import {
  integerFlag,
  oneFile,
  print,
  progressReporter,
  readInput,
  SIMULATOR_OPTIONS,
  SIMULATOR_USAGE,
  simulate,
} from '../simulator.ts';

const RUNS_MAX = 1_000_000;

const OPTIONS = {
  ...SIMULATOR_OPTIONS,
  'from-ms': { type: 'string' },
  'at-ms': { type: 'string' },
  ask: { type: 'string' },
  runs: { type: 'string', default: '400' },
} as const;

export const usage = (invocation: string): string => `\
Reruns a scenario with many random seeds, and counts the runs in which a predicate holds.

  ${invocation} FILE --from-ms T --at-ms U --ask PREDICATE

  FILE              the scenario, or - for standard input
  --from-ms T       the time at which each future is reseeded
  --at-ms U         the time at which the predicate is evaluated
  --ask PREDICATE   as in an expect: ${userShell().json({ value: { op: 'g1', equals: 'milk' } })}
  --runs N          the number of futures (default: ${OPTIONS.runs.default})
${SIMULATOR_USAGE}`;

export function main(args: string[]): void {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const file = oneFile('futures', positionals);
  const from = timeFlag('from-ms', values['from-ms']);
  const at = timeFlag('at-ms', values['at-ms']);
  const runs = integerFlag('runs', values.runs, 1, RUNS_MAX);
  const { ask, json = false } = values;
  if (ask === undefined) throw new BadFlag('--ask: found nothing, allowed a predicate as JSON');
  simulate(values['max-memory'], () => {
    const fork = new Fork(readInput(file), ask, from, at);
    const report = progressReporter();
    const holding: number[] = [];
    for (let future = 1; future <= runs; future++) {
      report(() => `future ${future} of ${runs}`);
      if (fork.holds(future, 1)[0]) holding.push(future);
    }
    print(fork.summary(Uint32Array.from(holding), runs, json));
    return 0;
  });
}

function timeFlag(flag: string, text = ''): number {
  const ms = text.trim() === '' ? Number.NaN : Number(text);
  if (ms >= 0 && ms <= UNTIL_MS_MAX) return ms;
  const allowed = `a number of milliseconds from 0 to ${UNTIL_MS_MAX}`;
  throw new BadFlag(`--${flag}: found ${text || 'nothing'}, allowed ${allowed}`);
}
