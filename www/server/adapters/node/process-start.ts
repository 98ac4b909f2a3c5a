/** The start time of a process on systems without /proc. */

import { execFileSync } from 'node:child_process';

const TIMEOUT_MS = 15_000;

/** Returns when process `pid` started, in Unix milliseconds, or undefined if that is unknown. */
export function processStartTime(pid: number): number | undefined {
  // The id comes from a file and ends up in a command.
  if (!Number.isSafeInteger(pid) || pid <= 0) return undefined;
  try {
    const time = Date.parse(process.platform === 'win32' ? fromPowerShell(pid) : fromPs(pid));
    return Number.isNaN(time) ? undefined : time;
  } catch {
    return undefined;
  }
}

function fromPs(pid: number): string {
  return `${output('ps', ['-o', 'lstart=', '-p', `${pid}`])} UTC`;
}

/** Unlike Get-Process, CIM also reports the processes of other users. */
function fromPowerShell(pid: number): string {
  const query = `Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}'`;
  const script = `(${query}).CreationDate.ToUniversalTime().ToString('o')`;
  return output('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', script]);
}

function output(program: string, args: string[]): string {
  return execFileSync(program, args, {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: TIMEOUT_MS,
    windowsHide: true,
  }).trim();
}
