import { chmodSync, mkdirSync, mkdtempSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { lockFolder } from './lock';
import { makePrivate } from './private-files';
import { roomFiles } from './room-files';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  return { ...fs, chmodSync: vi.fn(fs.chmodSync) };
});

const OWN = /^(journal|objects|secret)$/;
const modes = (...paths: string[]) => paths.map((it) => (statSync(it).mode & 0o777).toString(8));
const warn = vi.spyOn(console, 'error');

/** Creates files that everybody may read, in folders that everybody may enter. */
function create(...files: string[]): void {
  for (const file of files) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
  }
}

describe.skipIf(process.platform === 'win32')('with POSIX permissions', () => {
  beforeEach(() => {
    const before = process.cwd();
    const folder = mkdtempSync(join(tmpdir(), 'dynamo-private-'));
    const umask = process.umask(0o022);
    chmodSync(folder, 0o755);
    process.chdir(folder);
    warn.mockReset().mockImplementation(() => {});
    return async () => {
      vi.mocked(chmodSync).mockReset();
      process.umask(umask);
      process.chdir(before);
      await rm(folder, { recursive: true });
    };
  });

  test('new folders and their lock are private, and their existing parent is unchanged', () => {
    lockFolder('new/A').release();
    expect(modes('.', 'new', 'new/A', 'new/A/lock')).toEqual(['755', '700', '700', '600']);
  });

  test('the data of an earlier release in .dynamo becomes private', () => {
    create('.dynamo/edge/objects/node/1.sqlite', '.dynamo/_classes/5173-123456.json');
    makePrivate('.dynamo/edge', OWN);
    roomFiles('.dynamo/_classes', 5173);
    const folders = ['', 'edge', 'edge/objects', 'edge/objects/node', '_classes'];
    for (const name of folders) expect(modes(join('.dynamo', name))).toEqual(['700']);
    expect(modes('.dynamo/edge/objects/node/1.sqlite', '.')).toEqual(['600', '755']);
    expect(warn).not.toHaveBeenCalled();
  });

  test.each(['.', 'mine/data'])('in the user’s folder %s, only our entries change', (folder) => {
    const at = (name: string) => join(folder, name);
    create(at('journal'), at('notes/journal'), 'target');
    symlinkSync(join(process.cwd(), 'target'), at('secret'));
    makePrivate(folder, OWN);
    expect(modes(at('journal'), at('notes/journal'), 'target')).toEqual(['600', '644', '644']);
    expect(modes(folder, dirname(folder), at('notes'))).toEqual(['755', '755', '755']);
  });

  test('a refused or ignored change gives one warning', () => {
    create('journal', 'secret');
    vi.mocked(chmodSync).mockImplementation(() => {
      throw Object.assign(new Error('refused'), { code: 'EPERM' });
    });
    makePrivate('.', OWN);
    vi.mocked(chmodSync).mockImplementation(() => {});
    makePrivate('.', OWN);
    expect(warn.mock.calls).toEqual([
      [expect.stringContaining('cannot be made private (EPERM)')],
      [expect.stringContaining('ignores permissions')],
    ]);
  });
});

test('on Windows, only a folder outside the user’s profile gives a warning', () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  warn.mockReset().mockImplementation(() => {});
  makePrivate(join(homedir(), 'data'), OWN);
  makePrivate(`${homedir()}-other`, OWN);
  platform.mockRestore();
  expect(warn.mock.calls).toEqual([[expect.stringContaining('-other, because it is outside')]]);
});
