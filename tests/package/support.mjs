// An empty folder, and an environment that knows no clone and no Rust. What is packed has the
// modules in www/pkg, so that nothing is compiled twice.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { after } from 'node:test';
import { inRoot, pkg } from '../../tools/lib/paths.mjs';

/** The arguments of npx, as the manual has them. */
export const COMMAND = ['--no-install', 'dynamo-playground'];
export const place = mkdtempSync(join(tmpdir(), 'package-'));
after(() => rmSync(place, { recursive: true, force: true }));

const cache = spawnSync('npm', ['config', 'get', 'cache'], { encoding: 'utf8' }).stdout.trim();
export const ENV = {
  PATH: [dirname(process.execPath), '/usr/local/bin', '/usr/bin', '/bin'].join(delimiter),
  HOME: join(place, 'home'),
  npm_config_cache: cache,
  npm_config_prefer_offline: 'true',
  npm_config_update_notifier: 'false',
  // npm 12 refuses git URLs without it.
  npm_config_allow_git: 'all',
  DYNAMO_BUILT: pkg,
};

export function run(command, args, cwd, { input, env = {}, ok = true } = {}) {
  const done = spawnSync(command, args, { cwd, input, env: { ...ENV, ...env }, encoding: 'utf8' });
  if (ok)
    assert.equal(done.status, 0, `${command} ${args.join(' ')}\n${done.stdout}${done.stderr}`);
  return done;
}

/** Gives an empty folder in which the package is installed. */
export function installed(name, spec) {
  const folder = join(place, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }');
  run('npm', ['install', '--no-audit', '--no-fund', spec], folder);
  return folder;
}

const STORY = inRoot('www/content/scenarios/story.json');
const DIGEST = JSON.parse(readFileSync(inRoot('tests/fixtures/golden.json'), 'utf8')).story;

export function playsTheStory(folder) {
  const { stdout } = run('npx', [...COMMAND, 'run', STORY, '--json'], folder);
  assert.equal(JSON.parse(stdout).digest, DIGEST);
}
