import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';

/** The native command prints the crate's version, and both must print the same. */
const CRATE = readFileSync(new URL('../../../../Cargo.toml', import.meta.url), 'utf8');
const [, RELEASE] = /^version = "(.+)"/m.exec(CRATE) ?? [];

const { endWith } = vi.hoisted(() => ({ endWith: vi.fn() }));
vi.mock('../ending.ts', () => ({ endWith }));

/** Runs the command, and returns the lines that it prints. */
async function printedBy(args: string[]): Promise<string[]> {
  const { argv } = process;
  const lines: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((line) => lines.push(line));
  onTestFinished(() => {
    process.argv = argv;
    log.mockRestore();
  });
  process.argv = ['node', 'command.mjs', ...args];
  vi.resetModules();
  await import('./main.ts');
  return lines;
}

// `npm run ring` puts `ring` before the user's arguments.
test.for(['--version', '-V', 'ring --version'])('%s prints the release', async (line) => {
  expect(await printedBy(line.split(' '))).toEqual([`dynamo-playground ${RELEASE}`]);
  expect(endWith).not.toHaveBeenCalled();
});
