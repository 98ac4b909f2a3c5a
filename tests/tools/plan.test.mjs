import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { findTests } from '../../tools/testing/inventory.mjs';
import { plan as planOf } from '../../tools/testing/plan.mjs';
import { commands } from '../../tools/testing/rust.mjs';
import { SUITES } from '../../tools/testing/suites.mjs';
import { TIERS } from '../../tools/testing/tiers.mjs';

// Paths in arguments are relative to the folder in which npm was called.
delete process.env.INIT_CWD;

const TESTS = findTests();
const titledIn = (tier) => TIERS[tier].e2e.filter((row) => row.includes(' › '));
const TITLED = [...titledIn('ci'), ...titledIn('release')];
const plan = (args, options) => planOf(args, { tests: TESTS, ...options });
const names = (...args) => plan(args).parts.map(({ name }) => name);
const runs = (...args) =>
  plan(args).parts.flatMap(({ name, files }) => files.map((file) => `${name} ${file}`));

test('the three tiers run every test file, and a part runs a whole file in one tier only', () => {
  const all = runs('all');
  const isWhole = (run) => !TITLED.some((row) => row.startsWith(run.replace(/^e2e /, '')));
  const each = [...runs(), ...runs('ci'), ...runs('release')];
  assert.deepEqual(new Set(each), new Set(all));
  assert.deepEqual(each.filter(isWhole).sort(), all.filter(isWhole).sort());
  assert.deepEqual(new Set(all.map((run) => run.split(' ')[1])), new Set(TESTS));
  assert.deepEqual(runs('quick', 'ci').sort(), [...runs(), ...runs('ci')].sort());
  assert.deepEqual(new Set(runs('rest')), new Set([...runs('ci'), ...runs('release')]));
});

test('a browser test runs in the tier of its title’s row, or else in that of its file', () => {
  const parts = ['quick', 'ci', 'release', 'all'].map((tier) => [
    tier,
    plan([tier, 'e2e']).parts[0],
  ]);
  const tiersOf = (file, title) =>
    parts.flatMap(([tier, { files, excluded }]) => {
      const name = `chromium ${file.replace('tests/e2e/', '')} ${title}`;
      return files.includes(file) && !(excluded && RegExp(excluded).test(name)) ? [tier] : [];
    });
  assert.ok(TITLED.length > 0);
  for (const row of TITLED) {
    const [file, title] = row.split(' › ');
    const [own, usual] = TIERS.ci.e2e.includes(row) ? ['ci', 'release'] : ['release', 'quick'];
    assert.deepEqual(tiersOf(file, `a group ${title} and so on`), [own, 'all'], row);
    assert.deepEqual(tiersOf(file, 'another test'), [usual, 'all'], row);
  }
});

test('the table names only parts that exist, and all but those that must be named', () => {
  const listed = new Set(Object.values(TIERS).flatMap(Object.keys));
  assert.deepEqual(new Set([...listed, 'swarm']), new Set(Object.keys(SUITES)));
});

test('a file’s own row overrides the row of its folder', () => {
  assert.deepEqual(runs('quick', 'edge'), ['edge tests/edge/smoke.test.mjs']);
  assert.ok(!runs('ci', 'edge').includes('edge tests/edge/smoke.test.mjs'));
  assert.ok(!runs('quick', 'www').includes('www www/shared/practice/kinds.test.ts'));
});

test('a test in no tier, a row without a test and a repeated row each fail the run', () => {
  for (const file of ['tests/new/a.test.mjs', 'tests/rust/new.rs', 'tools/lib/a.test.mjs']) {
    assert.throws(() => plan([], { tests: [...TESTS, file] }), RegExp(`${file} is in no tier`));
  }
  const tests = TESTS.filter((file) => !file.endsWith('smoke.test.mjs'));
  assert.throws(() => plan([], { tests }), /smoke.test.mjs matches no test/);
  const withRows = (rows) => () =>
    plan([], { table: { ...TIERS, release: { ...TIERS.release, ...rows } } });
  assert.throws(withRows({ stack: ['tests/stack/'] }), /tests\/stack\/ is listed twice for stack/);
  const renamed = 'tests/e2e/explore/story.spec.ts › no such title';
  assert.throws(withRows({ firefox: [renamed] }), /no such title matches no test/);
});

test('tests are found by their file name or attribute, outside built and installed files', async () => {
  await using base = await mkdtempDisposable(join(tmpdir(), 'inventory-'));
  const tests = {
    'docs/a.rs': 'mod tests {\n    #[test]\n    fn a() {}\n}',
    'tests/b.rs': '#[wasm_bindgen_test]\nfn b() {}',
    'tools/lib/c.test.mjs': '',
    'www/d.spec.ts': '',
  };
  const others = { 'src/e.rs': '// #[test]', 'www/test.ts': '', 'www/node_modules/f.test.js': '' };
  for (const [path, text] of Object.entries({ ...tests, ...others })) {
    mkdirSync(dirname(join(base.path, path)), { recursive: true });
    writeFileSync(join(base.path, path), text);
  }
  assert.deepEqual(findTests(base.path), Object.keys(tests));
});

test('only the later tiers, and parts that need them, build the release modules', () => {
  const isRelease = (args) => plan(args).isRelease;
  assert.deepEqual([[], ['--yes'], ['quick', 'e2e'], ['e2e']].filter(isRelease), []);
  assert.ok([['quick', 'ci'], ['release'], ['all'], ['ci', 'e2e'], ['package']].every(isRelease));
});

test('a path selects its tests in one part, which gets the other arguments', () => {
  const golden = 'tests/e2e/explore/golden.spec.ts';
  assert.deepEqual(runs(`./${golden}`), [`e2e ${golden}`]);
  assert.deepEqual(runs('firefox', golden), [`firefox ${golden}`]);
  assert.deepEqual(names('tests/stack', 'src/data'), ['stack', 'rust']);
  assert.deepEqual(plan([golden, '--grep', 'quick']).args, ['--grep', 'quick']);
  assert.deepEqual(plan(['e2e', 'explore/story']).args, ['explore/story']);
  assert.deepEqual(plan(['e2e', '--grep', 'rust']).args, ['--grep', 'rust']);
});

test('arguments that would run nothing, or are ambiguous, are refused', () => {
  assert.throws(() => names('al'), /found al, allowed quick, ci, release, rest, all, lint/);
  assert.throws(() => names('quick', 'clippy'), /clippy has no tests in the tier quick/);
  assert.throws(() => names('rust', 'wasm', '--lib'), /name exactly one/);
  assert.throws(() => names('tests/edge/smoke.mjs'), /no test to run in tests\/edge\/smoke.mjs/);
  assert.throws(() => names('quick', 'tests/stack'), /no test to run in tests\/stack\//);
});

test('the unit tests that the quick tier skips are those that a later tier selects', () => {
  const filter = (tier) =>
    commands(plan([tier, 'rust']).parts[0].files).find(({ filter }) => filter).filter;
  assert.ok(filter('rest').includes('protocol::membership::balance_tests::'));
  assert.deepEqual(
    filter('quick'),
    filter('rest').flatMap((module) => ['--skip', module]),
  );
  assert.deepEqual(filter('all'), []);
});

test('a Rust test that no program of Cargo.toml contains is an error', () => {
  assert.deepEqual(commands(['tests/rust/host/kept.rs', 'tests/rust/allocation/wire.rs']), [
    { cargo: ['test', '--test=native'], filter: ['host::kept::'] },
    { cargo: ['test', '--test=allocation'] },
  ]);
  assert.throws(() => commands(['tests/rust/new.rs']), /belongs to no test program/);
  assert.throws(() => commands(['docs/examples/new.rs']), /belongs to no test program/);
});
