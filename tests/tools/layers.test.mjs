// Page and server obey the import rules in .biome.json, and those rules reject what they should.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { inRoot, root } from '../../tools/lib/paths.mjs';

/** From the bottom up. A folder may import only earlier ones, which rules out cycles. */
const BELOW_FEATURES = [
  'engine',
  'engine/peer',
  'state/outlook',
  'state/content',
  'state/shop',
  'state/guide',
  'state',
  'account',
  'narrator',
  'live/observing',
  'live/hosting',
  'live/acting',
  'live',
  'ui',
  'ui/key-form',
  'ui/shop',
  'ui/ring',
  'ports/simulated',
  'ports/real',
];
const FOLDERS = [...BELOW_FEATURES, 'features/one', 'features/other', 'shell'];
const SERVER = [
  '../shared',
  'http',
  'classroom',
  'adapters/node',
  'adapters/workerd',
  'adapters/deno',
  'cli',
];
const STACKS = [FOLDERS.map((one) => `src/${one}`), SERVER.map((one) => `server/${one}`)];
const FORMS = [
  (path) => `import { a } from '${path}';`,
  (path) => `import type { A } from '${path}';`,
  (path) => `export { a } from '${path}';`,
  (path) => `await import('${path}');`,
  (path) => `import css from '${path}.css?inline';`,
];

function lint(cwd) {
  const biome = inRoot('node_modules/@biomejs/biome/bin/biome');
  const flags = ['--vcs-enabled=false', '--reporter=github', '--max-diagnostics=none'];
  const args = [biome, 'lint', '--only=style/noRestrictedImports', ...flags, 'www'];
  return spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
}

test('every import points down the layers', () => {
  const { status, stdout, stderr } = lint(root);
  assert.equal(status, 0, stdout + stderr);
});

test('every folder of the page has a place in the layers', () => {
  const folders = readdirSync(inRoot('www/src'), { recursive: true }).map((path) =>
    posix.dirname(path.replaceAll('\\', '/')),
  );
  const isKnown = (folder) =>
    FOLDERS.includes(folder) || /^(\.|ports|features(\/[^/]+)?|shell\/navigation)$/.test(folder);
  assert.deepEqual(
    folders.filter((folder) => !isKnown(folder)),
    [],
  );
});

test('every planted upward or cross-feature import is rejected', async () => {
  await using copy = await mkdtempDisposable(join(tmpdir(), 'layers-'));
  copyFileSync(inRoot('.biome.json'), join(copy.path, '.biome.json'));
  const planted = STACKS.flatMap((stack) =>
    stack.flatMap((from, i) =>
      stack.slice(i + 1).flatMap((to) => {
        const path = posix.relative(from, `${to}/file`).replace(/^\w/, './$&');
        return FORMS.map((form) => ({ from, code: form(path) }));
      }),
    ),
  );
  for (const [i, { from, code }] of planted.entries()) {
    mkdirSync(join(copy.path, 'www', from), { recursive: true });
    writeFileSync(join(copy.path, 'www', from, `planted-${i}.ts`), code);
  }
  const { stdout } = lint(copy.path);
  assert.deepEqual(
    planted.filter((_, i) => !stdout.includes(`planted-${i}.ts`)),
    [],
  );
});

/** They use a ring only through `RingPort`. */
const SCREENS = /^(features\/(whiteboard|shop|gossip)|ui\/(key-form|shop|ring)|narrator|account)\//;
/** These parts exist only in the simulator, whose runs they replay or look ahead in. */
const OF_SIMULATOR =
  /^(features\/shop\/(demonstration|mode|questions|scenes)|ui\/shop\/(offers|still)|narrator\/cart-(gossip|outlook)|account\/why)\.ts$/;
const ENGINE_USES = [
  /from '[./]+\/(live|ports|engine\/peer)\//,
  /from '[./]+\/(engine\/(client|world)|state\/(session|playback|actions))'/,
  /from '[./]+\/pkg\/dynamo_/,
  /Pick<App, [^>]*'(session|playback|actions)'|: App\b/,
  /\.live\b|\bis(Live|Real|Simulated)\b|instanceof \w+Port\b/,
];
const engineUseIn = (code) => ENGINE_USES.map((use) => use.exec(code)?.[0]).find(Boolean);

test('no screen imports an engine, or asks which one it has', () => {
  const files = readdirSync(inRoot('www/src'), { recursive: true })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => SCREENS.test(path) && !OF_SIMULATOR.test(path))
    .filter((path) => /(?<!\.test|test-support)\.ts$/.test(path));
  assert.ok(files.length > 100);
  const uses = files.flatMap((path) => {
    const use = engineUseIn(readFileSync(inRoot(`www/src/${path}`), 'utf8'));
    return use ? `${path}: ${use}` : [];
  });
  assert.deepEqual(uses, []);
  for (const planted of [
    "import { RealPort } from '../../ports/real/port';",
    "import type { LiveRing } from '../../live/ring';",
    "type Deps = Pick<App, 'run' | 'session'>;",
    'const word = run.snap.live ? killed : down;',
  ])
    assert.ok(engineUseIn(planted), planted);
});

test('no feature asks which mode or layout is open', () => {
  const asks = /\bisLearn\b|\bcanLearn\b|\bui\.(place\.)?layout\b|\bmodes\.active\b/;
  const files = readdirSync(inRoot('www/src'), { recursive: true })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^(features|ui|ports)\/.*(?<!\.test)\.ts$/.test(path));
  assert.ok(files.length > 300);
  assert.deepEqual(
    files.filter((path) => asks.test(readFileSync(inRoot(`www/src/${path}`), 'utf8'))),
    [],
  );
  assert.match(readFileSync(inRoot('www/src/shell/learn.ts'), 'utf8'), asks);
});
