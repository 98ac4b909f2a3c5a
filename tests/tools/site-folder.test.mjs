import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { emptySite } from '../../tools/lib/page.mjs';

test('a build deletes the previous site, but not its checkout', async (t) => {
  const site = await mkdtemp(join(tmpdir(), 'José '));
  t.after(() => rm(site, { recursive: true }));
  for (const name of ['.git', 'assets/old']) await mkdir(join(site, name), { recursive: true });
  await emptySite(site);
  assert.deepEqual(await readdir(site), ['.git']);
});
