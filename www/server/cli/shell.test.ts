import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { curlLine, userShell } from './shell.mjs';

const posix = userShell({ platform: 'darwin', env: {} });
const powerShell = userShell({ platform: 'win32', env: {} });
const AWKWARD = "Ann's ’data’ [1] $HOME `é` & )";

for (const [program, shell, print] of [
  ['sh', posix, "printf '%s\\n'"],
  ['zsh', posix, "printf '%s\\n'"],
  ['pwsh', powerShell, 'echo'],
] as const) {
  const env = { ...process.env, DYNAMO_SECRET: 'variable', POWERSHELL_TELEMETRY_OPTOUT: '1' };
  // On Windows, the way to the shell would change the line's quotes and encoding.
  const canRun = process.platform !== 'win32' && !spawnSync(program, ['-c', 'exit'], { env }).error;
  test.runIf(canRun)(`${program} reads each argument as it was meant`, async () => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'shell-'));
    const file = join(folder.path, AWKWARD);
    writeFileSync(file, 'stored\n');
    const words = [AWKWARD, 'a b', 'http://[::1]:1/', '@-'];
    const secrets = [shell.withSecret('a#', file, '&"$b'), shell.withSecret('a ')];
    const line = [print, ...words.map(shell.quote), ...secrets].join(' ');
    const output = execFileSync(program, ['-c', line], { env, encoding: 'utf8' });
    expect(output.split('\n')).toEqual([...words, 'a#stored&"$b', 'a variable', '']);
  });
}

test('Windows gets lines for PowerShell, except in Git Bash', () => {
  const request = { args: ['-d', "Ann's"], secret: { file: 'my secret' } };
  const path = powerShell.quote(resolve('my secret'));
  expect(curlLine('http://0.0.0.0:1/', request, powerShell)).toBe(
    `curl.exe -H ('Authorization: Bearer ' + (Get-Content -LiteralPath ${path})) -d 'Ann''s' http://127.0.0.1:1/`,
  );
  expect(powerShell.json({ a: 1 })).toBe(String.raw`'{\"a\":1}'`);
  expect(userShell({ platform: 'win32', env: { MSYSTEM: 'MINGW64' } })).toBe(posix);
});
