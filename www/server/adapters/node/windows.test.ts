/** Storage under the rules of Windows, imitated so that these tests run on every system. */

import { mkdirSync, mkdtempSync, readFileSync, renameSync } from 'node:fs';
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve, win32 } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { makeFolder, writeWhole } from './durable';
import { JournalFile } from './journal-file';

const { spyingOn } = vi.hoisted(() => ({
  spyingOn: (real: Record<string, () => unknown>, ...names: string[]) => ({
    ...real,
    ...Object.fromEntries(names.map((name) => [name, vi.fn(real[name])])),
  }),
}));
vi.mock('node:fs', async (real) => spyingOn(await real(), 'mkdirSync', 'renameSync'));
vi.mock('node:fs/promises', async (real) => spyingOn(await real(), 'rename'));
vi.mock('node:path', async (real) => spyingOn(await real(), 'dirname', 'resolve'));

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dynamo windows-'));
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  return async () => {
    platform.mockRestore();
    vi.resetAllMocks();
    await rm(folder, { recursive: true });
  };
});

test('creating a folder terminates although mkdir returns an extended-length path', () => {
  vi.mocked(mkdirSync).mockReturnValue('\\\\?\\C:\\Users\\Ann\\.dynamo');
  vi.mocked(resolve).mockImplementation(win32.resolve);
  let calls = 0;
  vi.mocked(dirname).mockImplementation((path) => {
    if (++calls > 100) throw new Error('endless loop');
    return win32.dirname(path);
  });
  expect(() => makeFolder('C:\\Users\\Ann\\.dynamo\\A')).not.toThrow();
  expect(mkdirSync).toHaveBeenCalledOnce();
});

/** Returns a journal that holds "old", on a disk that refuses to rename over an open file. */
async function openJournal() {
  const paths = new Map<FileHandle, string>();
  vi.mocked(rename).mockImplementation(async (from, to) => {
    for (const [file, path] of paths) if (path === to && file.fd >= 0) throw new Error('EPERM');
    renameSync(from, to);
    for (const [file, path] of paths) if (path === from) paths.set(file, String(to));
  });
  const journal = new JournalFile(folder, async (path, flags, mode) => {
    const file = await open(path, flags, mode);
    paths.set(file, path);
    return file;
  });
  await journal.load();
  await journal.append(Buffer.from('old'), false);
  return journal;
}

const stored = () => readFileSync(join(folder, 'journal'), 'utf8');

test('a journal can be compacted repeatedly', async () => {
  const journal = await openJournal();
  await journal.append(Buffer.from('first'), true);
  await journal.append(Buffer.from('second'), true);
  await journal.append(Buffer.from(' and more'), false);
  await journal.close();
  expect(stored()).toBe('second and more');
});

const refusal = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

test.each(['EPERM', 'EACCES', 'EBUSY'])('a rename that gets %s is retried', async (code) => {
  const journal = await openJournal();
  vi.mocked(rename).mockImplementationOnce(refusal(code)).mockImplementationOnce(refusal(code));
  await journal.append(Buffer.from('new'), true);
  await journal.close();
  expect(stored()).toBe('new');
  vi.mocked(renameSync).mockImplementationOnce(refusal(code));
  writeWhole(join(folder, 'journal'), 'whole', 0o600);
  expect(stored()).toBe('whole');
});

test('the old journal stays in use when a virus scanner blocks the rename', async () => {
  const journal = await openJournal();
  vi.mocked(renameSync).mockImplementation(refusal('EBUSY'));
  await expect(journal.append(Buffer.from('new'), true)).rejects.toThrow('EBUSY');
  await journal.append(Buffer.from('er'), false);
  expect(stored()).toBe('older');
  vi.mocked(renameSync).mockReset();
  await journal.append(Buffer.from('new'), true);
  await journal.close();
  expect(stored()).toBe('new');
});
