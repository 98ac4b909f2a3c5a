import {
  appendFileSync,
  constants,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { JournalFile, type Opened } from './journal-file';

const bytes = (text: string) => new TextEncoder().encode(text);
const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dynamo-journal-'));
});

afterEach(() => rm(folder, { recursive: true }));

test('what was appended is there when it is loaded again, in order', async () => {
  const journal = new JournalFile(join(folder, 'new', 'A'));
  expect(await journal.load()).toHaveLength(0);
  await journal.append(bytes('one '), false);
  await journal.append(bytes('two '), false);
  await journal.close();
  const again = new JournalFile(join(folder, 'new', 'A'));
  expect(text(await again.load())).toBe('one two ');
  await again.append(bytes('three'), false);
  expect(text(await again.load())).toBe('one two three');
  await again.close();
});

test('a torn end is cut off, and what comes next stands where it stood', async () => {
  const journal = new JournalFile(folder);
  await journal.load();
  await journal.append(bytes('good'), false);
  appendFileSync(join(folder, 'journal'), 'torn');
  expect(await journal.load()).toHaveLength(8);
  await journal.cut(4);
  await journal.append(bytes(' and more'), false);
  expect(readFileSync(join(folder, 'journal'), 'utf8')).toBe('good and more');
  await journal.close();
});

test('a replaced journal is exactly what it was replaced with, and grows from there', async () => {
  const journal = new JournalFile(folder);
  await journal.load();
  await journal.append(bytes('much that is old'), false);
  await journal.append(bytes('new'), true);
  await journal.append(bytes('er'), false);
  expect(readFileSync(join(folder, 'journal'), 'utf8')).toBe('newer');
  expect(existsSync(join(folder, 'journal.new'))).toBe(false);
  await journal.close();
});

// Windows has no permission bits.
test.skipIf(process.platform === 'win32')('only the owner may read a journal', async () => {
  const journal = new JournalFile(folder);
  await journal.load();
  await journal.append(bytes('x'), true);
  expect(statSync(join(folder, 'journal')).mode & 0o777).toBe(0o600);
  await journal.close();
});

/** A disk whose flushes fail while it is told so. Once one has, the next says that all is well. */
class Disk {
  isFailing = false;
  error: Error = new Error('EIO');
  /** Runs during each flush. */
  meanwhile: () => void = () => undefined;
  opened = 0;

  readonly open = async (path: string, flags: string | number, mode: number) => {
    const file: Opened = await open(path, flags, mode);
    this.opened += 1;
    const flush = file.datasync.bind(file);
    file.datasync = async () => {
      this.meanwhile();
      if (this.isFailing) throw this.error;
      await flush();
    };
    return file;
  };
}

test('after a failed flush only what was durable before it counts, in a new file', async () => {
  const disk = new Disk();
  const journal = new JournalFile(folder, disk.open);
  await journal.load();
  await journal.append(bytes('good'), false);
  disk.isFailing = true;
  await expect(journal.append(bytes(' bad'), false)).rejects.toThrow('EIO');
  expect(readFileSync(join(folder, 'journal'), 'utf8'), 'whoever comes next').toBe('good');
  disk.isFailing = false;
  expect(text(await journal.load())).toBe('good');
  expect(disk.opened, 'the system may have given up pages of the old file').toBe(2);
  await journal.append(bytes(' again'), false);
  expect(text(await journal.load())).toBe('good again');
  await journal.close();
});

test('an append that has found no room can be repeated', async () => {
  const disk = new Disk();
  const journal = new JournalFile(folder, disk.open);
  await journal.load();
  await journal.append(bytes('one'), false);
  expect(journal.isOutOfSpace(disk.error)).toBe(false);
  disk.error = Object.assign(new Error('no space'), { code: 'ENOSPC' });
  disk.isFailing = true;
  const error = await journal.append(bytes(' two'), false).catch((thrown: unknown) => thrown);
  expect(journal.isOutOfSpace(error)).toBe(true);
  disk.isFailing = false;
  await journal.append(bytes(' two'), false);
  expect(text(await journal.load())).toBe('one two');
  await journal.close();
});

const TAMPERING: Record<string, (path: string) => void> = {
  deleted: (path) => existsSync(path) && unlinkSync(path),
  'replaced by a file of the same length': (path) => {
    writeFileSync(`${path}.copy`, readFileSync(path));
    renameSync(`${path}.copy`, path);
  },
  'replaced in place': (path) => writeFileSync(path, 'old'),
};

// Windows refuses to rename over an open file.
test.skipIf(process.platform === 'win32').each(Object.entries(TAMPERING))(
  'no append succeeds once the journal is %s',
  async (how, tamper) => {
    const path = join(folder, 'journal');
    for (const moment of ['before an append', 'before a compaction', 'during a flush']) {
      const disk = new Disk();
      const journal = new JournalFile(folder, disk.open);
      await journal.load();
      await journal.append(bytes('some bytes'), true);
      if (moment === 'during a flush') disk.meanwhile = () => tamper(path);
      else tamper(path);
      const append = journal.append(bytes('more'), moment === 'before a compaction');
      await expect(append, moment).rejects.toThrow(`its journal was ${how.split(' ')[0]}`);
      if (moment !== 'during a flush' && existsSync(path)) {
        expect(readFileSync(path, 'utf8')).not.toContain('more');
      }
      await journal.close();
    }
  },
);

test('an append to a journal that is closed fails', async () => {
  await expect(new JournalFile(folder).append(bytes('x'), false)).rejects.toThrow('not open');
});

test('half a new journal takes no room once the node starts again', async () => {
  writeFileSync(join(folder, 'journal'), 'whole');
  writeFileSync(join(folder, 'journal.new'), 'ha');
  const journal = new JournalFile(folder);
  expect(text(await journal.load())).toBe('whole');
  expect(existsSync(join(folder, 'journal.new'))).toBe(false);
  await journal.close();
});

async function scrubbed(journal: JournalFile): Promise<Buffer> {
  const chunks = [];
  for await (const chunk of journal.chunks()) chunks.push(chunk.slice());
  return Buffer.concat(chunks);
}

test('an unreadable block ends a check, and costs a start only its own bytes', async () => {
  const [whole, badAt] = [Buffer.alloc(600_001, 'abcdefg'), 100 * 4_096];
  writeFileSync(join(folder, 'journal'), whole);
  const sound = new JournalFile(folder);
  await sound.load();
  expect((await scrubbed(sound)).equals(whole)).toBe(true);
  await sound.close();

  const fail = () => Promise.reject(Object.assign(new Error('EIO'), { code: 'EIO' }));
  const journal = new JournalFile(folder, async (...args) => {
    const file = await open(...args);
    const original = file.read.bind(file);
    const read = (into: Uint8Array, offset: number, length: number, at: number) =>
      at <= badAt && badAt < at + length ? fail() : original(into, offset, length, at);
    return Object.assign(file, { read, readFile: fail });
  });
  expect(whole.fill(0xff, badAt, badAt + 4_096).equals(await journal.load())).toBe(true);
  expect(await scrubbed(journal)).toHaveLength(256 << 10);
  await journal.close();
});

test.runIf(process.platform === 'linux').each([
  ['ENODATA', ''],
  ['EILSEQ', ''],
  ['EINVAL', 'cached'],
  ['ETIMEDOUT', 'Error: ETIMEDOUT'],
])('a scrub whose direct read fails with %s gets "%s"', async (code, expected) => {
  writeFileSync(join(folder, 'journal'), 'cached');
  const read = () => Promise.reject(Object.assign(new Error(code), { code }));
  const journal = new JournalFile(folder, async (path, flags, mode) =>
    Number(flags) & constants.O_DIRECT
      ? Object.assign(await open(path), { read })
      : open(path, flags, mode),
  );
  await journal.load();
  expect(await scrubbed(journal).then(String, String)).toBe(expected);
  await journal.close();
});

test.each([
  ['an append', false, false],
  ['a replacement', true, true],
])('the note of a clean stop is gone after %s', async (_, replace, isKeptMeanwhile) => {
  const note = join(folder, 'journal.end');
  new JournalFile(folder).cleanStop.write('salt 9');
  const journal = new JournalFile(folder);
  await journal.load();
  expect(journal.cleanStop.read()).toBe('salt 9\n');
  const appended = journal.append(bytes('new'), replace);
  expect(existsSync(note)).toBe(isKeptMeanwhile);
  await appended;
  expect([existsSync(note), journal.cleanStop.read()]).toEqual([false, '']);
  await journal.close();
});
