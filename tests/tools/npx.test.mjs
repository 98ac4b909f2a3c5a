// Our name is not in the public registry, so no command that we show may let npx fetch it.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { folder, Program } from '../edge/support/programs.mjs';

const NAME = 'dynamo-playground';
/** After a plain `--no`, npx takes our flags for its own. PowerShell loses the `--` of `--no --`. */
const SAFE = `--no-install ${NAME}`;
/** Matches what follows a program that can fetch a package, also in a template such as `${npx}`. */
const FETCHER = /\b(?:npx(?:\.cmd)?|npm (?:exec|x)|dlx|bunx)\}?\s+((?:-\S*\s+)*dynamo-playground)/g;

test('every npx command for our package, in the manual, the help and the page, is safe', () => {
  const sources = ['docs', 'src', 'tools', 'www'].flatMap((top) =>
    ['.md', '.ts', '.mjs', '.json', '.rs'].flatMap((end) => filesUnder(top, end)),
  );
  const found = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...sources].flatMap((path) =>
    [...readFileSync(inRoot(path), 'utf8').matchAll(FETCHER)].map(([, args]) => ({ path, args })),
  );
  assert.ok(found.some(({ path }) => path === 'www/server/cli/commands/main.ts'));
  const unsafe = found.filter(({ args }) => args.replace(/\s+/g, ' ') !== SAFE);
  assert.deepEqual(unsafe, []);
});

const skip = process.platform === 'win32' && 'the mock is a shell script';

test('that form downloads nothing, and passes flags to an installed command', {
  skip,
}, async (t) => {
  const requests = [];
  const registry = createServer(({ url, headers }, response) => {
    requests.push(url);
    const dist = { tarball: `http://${headers.host}/stranger.tgz` };
    const versions = { '1.0.0': { name: NAME, version: '1.0.0', bin: { [NAME]: 'a.js' }, dist } };
    response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify({ name: NAME, 'dist-tags': { latest: '1.0.0' }, versions }));
  });
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  t.after(() => registry.close());
  const project = folder(t);
  writeFileSync(`${project}/package.json`, '{}');
  async function npx() {
    const script = `cd "$0" && npx ${SAFE} --lan --port 1 --help`;
    const program = new Program(t, 'sh', ['-c', script, project], {
      npm_config_registry: `http://127.0.0.1:${registry.address().port}`,
      npm_config_noproxy: '127.0.0.1',
      npm_config_cache: `${project}/cache`,
      npm_config_update_notifier: 'false',
    });
    await program.over;
    return program.out;
  }

  assert.match(await npx(), /npx canceled due to missing packages/);
  assert.ok(!requests.includes('/stranger.tgz'));

  mkdirSync(`${project}/node_modules/.bin`, { recursive: true });
  writeFileSync(`${project}/node_modules/.bin/${NAME}`, '#!/bin/sh\necho "got $*"', {
    mode: 0o755,
  });
  assert.match(await npx(), /^got --lan --port 1 --help$/m);
});
