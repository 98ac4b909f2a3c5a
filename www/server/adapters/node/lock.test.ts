import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { lockFolder } from './lock';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dynamo-lock-'));
  return () => rmSync(folder, { recursive: true });
});

test('a folder has one owner, and is free when it lets go', () => {
  const letGo = lockFolder(folder);
  expect(() => lockFolder(folder)).toThrow(`locked by the running process ${process.pid}`);
  letGo();
  lockFolder(folder)();
});

test('a lock left by a process that is gone, or that had the same number, is taken over', () => {
  // Linux numbers processes up to 2^22.
  writeFileSync(join(folder, 'lock'), JSON.stringify({ pid: 2 ** 30, started: '1' }));
  lockFolder(folder)();
  writeFileSync(join(folder, 'lock'), JSON.stringify({ pid: process.pid, started: 'earlier' }));
  lockFolder(folder)();
});

test.each(['', '\0\0\0\0', '{"pid":1'])('a lock that lost power left as %j is taken', (left) => {
  writeFileSync(join(folder, 'lock'), left);
  lockFolder(folder)();
  expect(readdirSync(folder)).toEqual([]);
});

const onLinux = test.runIf(process.platform === 'linux');

onLinux('a killed process holds no lock, also when its parent never asks for it', async () => {
  const parent = spawn('sh', ['-c', 'sleep 60 & echo $!; exec sleep 60']);
  onTestFinished(() => void parent.kill());
  const pid = Number(String(await once(parent.stdout, 'data')));
  const stat = (of = pid) => readFileSync(`/proc/${of}/stat`, 'utf8').split(' ');
  const patiently = { timeout: 4_000 };
  await expect.poll(() => stat(parent.pid)[1], patiently).toBe('(sleep)');
  writeFileSync(join(folder, 'lock'), JSON.stringify({ pid, started: stat()[21] }));
  expect(() => lockFolder(folder)).toThrow('locked by the running process');
  process.kill(pid, 'SIGKILL');
  await expect.poll(() => stat()[2], patiently).toBe('Z');
  lockFolder(folder)();
});

test('without /proc, a lock is stale if it is older than the process with its id', () => {
  const HOUR = 3_600_000;
  const leave = (lockedAt?: number) =>
    writeFileSync(
      join(folder, 'lock'),
      JSON.stringify({ pid: process.pid, started: '', lockedAt }),
    );
  for (const lockedAt of [Date.now() + HOUR, undefined]) {
    leave(lockedAt);
    expect(() => lockFolder(folder)).toThrow('locked by the running process');
  }
  leave(Date.now() - HOUR);
  lockFolder(folder)();
  expect(readdirSync(folder)).toEqual([]);
}, 60_000);
