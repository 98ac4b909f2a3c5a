// Runs the deployment steps of docs/guides/cloudflare.md, with Wrangler's dry run in place of the
// upload.

import assert from 'node:assert/strict';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { which } from '../../tools/lib/process.mjs';
import { offline } from './support/offline.mjs';
import { folder, Program } from './support/programs.mjs';

const read = (path) => readFileSync(path, 'utf8');

/** Replaces the steps that need an account. The others go through the real npx, as typed. */
const NPX = `#!/bin/sh
echo "$2" >> "$CLONE/calls"
case "$2" in
  deploy) [ -d "$CLONE/bundle" ] || exec "$NPX" "$@" --dry-run --outdir "$CLONE/bundle" ;;
  secret) cat >> "$CLONE/uploaded"; echo "$*" > "$CLONE/secret-command" ;;
esac
`;

/** A built clone, with the npm workspace that decides in which folder npx runs a program. */
function builtClone(t) {
  const clone = folder(t);
  for (const path of ['package.json', 'www/package.json', 'www/edge/wrangler.toml']) {
    cpSync(inRoot(path), `${clone}/${path}`);
  }
  for (const path of ['node_modules', 'dist', 'www/server']) {
    symlinkSync(inRoot(path), `${clone}/${path}`);
  }
  mkdirSync(`${clone}/bin`);
  writeFileSync(`${clone}/bin/npm`, '#!/bin/sh\n', { mode: 0o755 });
  writeFileSync(`${clone}/bin/npx`, NPX, { mode: 0o755 });
  return clone;
}

test('the documented Cloudflare steps bundle the worker and keep the secret', async (t) => {
  const [, steps] = /## Deploy\n.*?```sh\n(.*?)```/s.exec(
    read(inRoot('docs/guides/cloudflare.md')),
  );
  const clone = builtClone(t);
  const network = offline(t);
  const env = {
    ...network.env,
    CLONE: clone,
    NPX: which('npx'),
    PATH: `${clone}/bin:${process.env.PATH}`,
    XDG_CONFIG_HOME: `${clone}/config`,
    // Nothing may use the network: no install, usage report or check for updates.
    npm_config_offline: 'true',
    WRANGLER_SEND_METRICS: 'false',
    WRANGLER_HIDE_BANNER: 'true',
  };
  let output = '';
  for (let run = 0; run < 2; run++) {
    const shell = new Program(t, 'sh', ['-ec', `cd "$CLONE"\n${steps}`], env);
    assert.equal((await shell.over).code, 0, shell.out);
    output += shell.out;
  }
  assert.ok(network.programs().includes('cli.js'), 'Wrangler ran without the guard');
  assert.deepEqual(network.hosts(), []);
  assert.match(read(`${clone}/calls`), /^login\ndeploy\nsecret\n/);
  for (const name of ['WorldObject', 'NodeObject', 'RoomsObject'])
    assert.match(output, RegExp(name));
  const bundle = readdirSync(`${clone}/bundle`);
  assert.ok(bundle.includes('worker.js'), String(bundle));
  assert.equal(bundle.filter((file) => file.endsWith('.wasm')).length, 2);

  const config = /deploy (-c \S+)/.exec(steps)[1];
  assert.ok(read(`${clone}/secret-command`).includes(config), 'the secret goes to the same worker');
  const file = `${clone}/.dynamo/cloudflare-secret`;
  assert.match(read(file), /^[0-9a-f]{32}\n$/);
  assert.equal(statSync(file).mode & 0o777, 0o600);
  assert.equal(read(`${clone}/uploaded`), read(file).repeat(2));
});
