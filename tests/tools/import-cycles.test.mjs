// No files import each other in a circle, not even for types.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { test } from 'node:test';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';

/** These files are older than the linters. Only the circles that pass through one are allowed. */
const EXEMPT = [
  'engine/peer/journal',
  'features/classroom/entry',
  'features/lessons/panel',
  'features/lessons/speaker',
  'shell/menu',
  'shell/parts',
  'state/app',
  'state/branches',
  'state/classroom',
].map((name) => `www/src/${name}.ts`);

const RULES = {
  preset: 'none',
  suspicious: { noImportCycles: { level: 'error', options: { ignoreTypes: false } } },
};

test('the only circle of imports is a planted one', (t) => {
  const copy = mkdtempSync(join(tmpdir(), 'cycles-'));
  t.after(() => rm(copy, { recursive: true }));
  for (const file of [...filesUnder('www', '.ts'), ...filesUnder('tools', '.mjs')]) {
    if (EXEMPT.includes(file) || file.includes('/node_modules/')) continue;
    mkdirSync(join(copy, dirname(file)), { recursive: true });
    copyFileSync(inRoot(file), join(copy, file));
  }
  writeFileSync(join(copy, 'biome.json'), JSON.stringify({ linter: { rules: RULES } }));
  writeFileSync(join(copy, 'www/src/one.ts'), "import type { B } from './other';");
  writeFileSync(join(copy, 'www/src/other.ts'), "import type { A } from './one';");
  const args = [inRoot('node_modules/@biomejs/biome/bin/biome'), 'lint', '--reporter=github'];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
  const files = [...stdout.matchAll(/noImportCycles,file=([^,]+)/g)].map(([, it]) => basename(it));
  assert.deepEqual(files.sort(), ['one.ts', 'other.ts'], stdout + stderr);
});
