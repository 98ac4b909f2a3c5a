/** The example scenarios, and what the command line says about them. */

import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export type Json = ReturnType<typeof JSON.parse>;

const FOLDER = new URL('../../../www/content/scenarios/', import.meta.url);

export const SCENARIOS = readdirSync(FOLDER).map((file) => ({
  id: file.replace('.json', ''),
  scenario: JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8')),
}));

/** Runs a command of the native program on a scenario. A failed expectation is a result too. */
export function commandLine(command: string, scenario: object, ...flags: string[]) {
  const program = process.env.E2E_PROGRAM;
  const args = [...(program ? [] : ['run', '--quiet', '--']), command, '-', '--json', ...flags];
  const options = { cwd: fileURLToPath(new URL('../../..', import.meta.url)), maxBuffer: 2 ** 28 };
  return new Promise<Json>((resolve, reject) => {
    const child = execFile(program || 'cargo', args, options, (error, stdout) =>
      stdout ? resolve(JSON.parse(stdout)) : reject(error),
    );
    child.stdin?.end(JSON.stringify(scenario));
  });
}
