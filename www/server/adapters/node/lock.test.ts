import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { JournalFile } from './journal-file';
import { lockFolder, type TryLock } from './lock';

let folder: string;
let path: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dynamo-lock-'));
  path = join(folder, 'lock');
  // This runs after the test's own clean-up: Windows cannot remove a folder with an open file.
  onTestFinished(() => rm(folder, { recursive: true }));
});

const unsupported: TryLock = () => {
  throw new Error('ENOLCK');
};
/** Makes the holder look like a process of another container. Linux numbers processes up to 2^22. */
const moveHolder = () =>
  writeFileSync(path, readFileSync(path, 'utf8').replace(/"pid":\d+/, `"pid":${2 ** 30}`));

test('a folder has one owner, and is free when it lets go', () => {
  const lock = lockFolder(folder);
  expect(() => lockFolder(folder)).toThrow(`locked by the running process ${process.pid}`);
  expect([lock.isExclusive, lock.isHeld()]).toEqual([true, true]);
  lock.release();
  lockFolder(folder).release();
});

test.each<[string, TryLock]>([
  // fs-native-extensions 1.5.1, src/apple.c: any range is answered with EINVAL.
  [
    'darwin',
    (_, offset, length) => (offset === 0 && length === 0) || unsupported(_, offset, length),
  ],
  // LockFileEx denies other processes access to the range, and they must read the holder.
  ['win32', (_, offset, length) => offset >= 512 || unsupported(_, offset, length)],
])('the locked range suits %s', (value, tryLock) => {
  const { platform } = process;
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }));
  Object.defineProperty(process, 'platform', { value });
  const lock = lockFolder(folder, tryLock);
  Object.defineProperty(process, 'platform', { value: platform });
  lock.release();
  expect(lock.isExclusive).toBe(true);
});

test('a holder keeps the folder although its process id means nothing here', () => {
  onTestFinished(lockFolder(folder).release);
  moveHolder();
  expect(() => lockFolder(folder)).toThrow('locked by the running process');
});

test('the lock of a process that was killed is free', () => {
  const program = `const file = fs.openSync(process.argv[1], 'w+');
    const isLocked = require('fs-native-extensions').tryLock(file);
    fs.writeSync(file, JSON.stringify({ pid: ${process.pid}, isExclusive: isLocked }));
    process.kill(process.pid, 'SIGKILL');`;
  spawnSync(process.execPath, ['-e', program, path]);
  expect(JSON.parse(readFileSync(path, 'utf8')).isExclusive).toBe(true);
  lockFolder(folder).release();
});

test.each(['', '\0\0\0\0', '{"pid":1', 'null'])('a lock that was left as %j is taken', (left) => {
  writeFileSync(path, left);
  lockFolder(folder).release();
});

const onLinux = test.runIf(process.platform === 'linux');

onLinux('a node without a system lock holds the folder until it ends, even unreaped', async () => {
  const parent = spawn('sh', ['-c', 'sleep 60 & echo $!; exec sleep 60']);
  onTestFinished(() => void parent.kill());
  const pid = Number(String(await once(parent.stdout, 'data')));
  const stat = (of = pid) => readFileSync(`/proc/${of}/stat`, 'utf8').split(' ');
  const patiently = { timeout: 4_000 };
  await expect.poll(() => stat(parent.pid)[1], patiently).toBe('(sleep)');
  writeFileSync(path, JSON.stringify({ pid, started: 'earlier' }));
  lockFolder(folder).release();
  writeFileSync(path, JSON.stringify({ pid, started: stat()[21] }));
  expect(() => lockFolder(folder)).toThrow('locked by the running process');
  process.kill(pid, 'SIGKILL');
  await expect.poll(() => stat()[2], patiently).toBe('Z');
  lockFolder(folder).release();
});

onLinux('without the system’s locks, a holder that can be seen keeps the folder', () => {
  const lock = lockFolder(folder, unsupported);
  expect(() => lockFolder(folder, unsupported)).toThrow('locked by the running process');
  expect([lock.isExclusive, lock.isHeld()]).toEqual([false, true]);
  lock.release();
  lockFolder(folder, unsupported).release();
});

test.for([
  ['deleted', undefined, () => unlinkSync(path)],
  ['not supported', unsupported, moveHolder],
] as const)(
  'a holder whose lock is %s finds out that it is taken over',
  ([how, tryLock, free], { skip }) => {
    skip(how === 'deleted' && process.platform === 'win32', 'an open file may keep its name');
    const first = lockFolder(folder, tryLock);
    free();
    const second = lockFolder(folder, tryLock);
    expect(first.isHeld()).toBe(false);
    first.release();
    expect(second.isHeld()).toBe(true);
    second.release();
  },
);

test('a holder notices a process that ignores the system’s lock', async () => {
  const first = lockFolder(folder);
  onTestFinished(first.release);
  // File times advance in ticks.
  await sleep(50);
  moveHolder();
  onTestFinished(lockFolder(folder, unsupported).release);
  expect(first.isHeld()).toBe(false);
});

test.each([false, true])(
  'a journal that has lost its folder confirms no append (replace: %s)',
  async (replace) => {
    let isOwner = true;
    const journal = new JournalFile(folder, undefined, () => {
      if (!isOwner) throw new Error('taken over');
    });
    onTestFinished(() => journal.close());
    await journal.load();
    const during = journal.append(Buffer.from('one'), replace);
    isOwner = false;
    await expect(during).rejects.toThrow('taken over');
    const path = join(folder, 'journal');
    writeFileSync(path, ' of the next owner', { flag: 'a' });
    await expect(journal.append(Buffer.from('two'), replace)).rejects.toThrow('taken over');
    expect(readFileSync(path, 'utf8')).toBe(`${replace ? '' : 'one'} of the next owner`);
  },
);
