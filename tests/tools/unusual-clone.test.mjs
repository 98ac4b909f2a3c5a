// The builds with the real Cargo and an empty module cache, where no folder is in its usual place.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { cp, mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { inRoot, modules } from '../../tools/lib/paths.mjs';
import { capture, status } from '../../tools/lib/process.mjs';

test('a clone under a space and an accent builds, with both of Cargo’s folders elsewhere', async () => {
  await using home = await mkdtempDisposable(join(tmpdir(), 'José Pérez '));
  const cwd = join(home.path, 'clone');
  const { out } = capture('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard']);
  for (const path of out.split('\0').filter((one) => one && existsSync(inRoot(one)))) {
    await cp(inRoot(path), join(cwd, path), { recursive: true, verbatimSymlinks: true });
  }
  const env = {
    CARGO_TARGET_DIR: join(home.path, 'artifacts'),
    CARGO_BUILD_BUILD_DIR: join(home.path, 'intermediate/{workspace-path-hash}'),
    XDG_CACHE_HOME: join(home.path, 'cache'),
    npm_config_prefer_offline: 'true',
  };
  // Each command also starts the modules that it has built.
  const repository = 'https://git.example/ann/playground';
  for (const args of [['wasm'], ['build', '--', '--repository', repository]]) {
    assert.equal(await status('npm', ['run', ...args], { cwd, env }), 0, `npm run ${args[0]}`);
  }
  assert.ok(readFileSync(join(cwd, 'dist/index.html'), 'utf8').includes(`href="${repository}"`));
  const assets = join(cwd, 'dist/assets');
  const published = readdirSync(assets).map((name) => readFileSync(join(assets, name)));
  for (const { name } of modules) {
    const built = readFileSync(join(cwd, `www/pkg/${name}_bg.wasm`));
    assert.equal(published.filter((file) => file.equals(built)).length, 1, name);
  }
});
