/** Runs a scenario with the same output, digest and exit status as the native command line. */

import { Run } from '../../../pkg/dynamo_swarm.js';
import { parseFlags } from '../flags.ts';
import {
  FAILED,
  oneFile,
  print,
  progressReporter,
  readInput,
  SIMULATOR_OPTIONS,
  SIMULATOR_USAGE,
  say,
  simulate,
} from '../simulator.ts';

const SLICE_EVENTS = 500;

export const usage = (invocation: string): string => `Runs a scenario and prints its result.

  ${invocation} FILE [--json] [--max-memory MIB]

  FILE              the scenario, or - for standard input
${SIMULATOR_USAGE}

Exit status:
  0  every expectation and invariant held
  1  one failed; standard error says which, when and why
  2  the input was invalid, or the run needs too much memory; see standard error`;

export function main(args: string[]): void {
  const options = SIMULATOR_OPTIONS;
  const { values, positionals } = parseFlags({ args, options, allowPositionals: true });
  const file = oneFile('run', positionals);
  simulate(values['max-memory'], () => {
    const run = new Run(readInput(file));
    for (const warning of run.warnings()) say(`Warning: ${warning}.`);
    const report = progressReporter();
    while (!run.play(SLICE_EVENTS)) report(() => run.progress());
    const result = values.json ? run.jsonLine() : run.text();
    const complaints = run.complaints();
    print(result);
    complaints.forEach(say);
    return complaints.length > 0 ? FAILED : 0;
  });
}
