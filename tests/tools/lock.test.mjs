import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { withLock } from '../../tools/lib/lock.mjs';

const MODULE = new URL('../../tools/lib/lock.mjs', import.meta.url).href;
/** Ends a test whose lock is never released. */
const BOUNDED = { timeout: 60_000 };

function scratch(t) {
  const folder = mkdtempSync(join(tmpdir(), 'lock-'));
  t.after(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Starts a process that runs `body` under the lock. */
function holder(folder, body) {
  const script = `
    import fs from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { withLock } from ${JSON.stringify(MODULE)};
    await withLock('build', async () => { ${body} }, '.');
  `;
  return spawn(process.execPath, ['--input-type=module', '-e', script], { cwd: folder });
}

test('processes that read, wait and write under one lock lose no update', BOUNDED, async (t) => {
  const folder = scratch(t);
  writeFileSync(`${folder}/count`, '0');
  const increment = `
    const count = Number(fs.readFileSync('count'));
    await sleep(300);
    fs.writeFileSync('count', String(count + 1));`;
  await Promise.all([1, 2, 3].map(() => once(holder(folder, increment), 'close')));
  assert.equal(readFileSync(`${folder}/count`, 'utf8'), '3');
});

test('the lock of a killed process is taken over', BOUNDED, async (t) => {
  const folder = scratch(t);
  const child = holder(folder, "console.log('locked'); await sleep(600_000);");
  await once(child.stdout, 'data');
  child.kill('SIGKILL');
  assert.equal(await withLock('build', async () => 'built', folder), 'built');
});

test('an old lock file without an owner is taken over', BOUNDED, async (t) => {
  const folder = scratch(t);
  writeFileSync(`${folder}/build`, '');
  utimesSync(`${folder}/build`, 0, 0);
  assert.equal(await withLock('build', async () => 'built', folder), 'built');
});

test('work that fails releases the lock', BOUNDED, async (t) => {
  const folder = scratch(t);
  const failing = withLock('build', () => Promise.reject(new Error('no compiler')), folder);
  await assert.rejects(failing, /no compiler/);
  assert.equal(await withLock('build', async () => 'built', folder), 'built');
});
