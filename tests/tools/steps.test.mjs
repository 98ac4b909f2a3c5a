import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Trouble } from '../../tools/lib/trouble.mjs';
import { runPlan } from '../../tools/testing/steps.mjs';

/** Ends a test whose lanes wait for each other. */
const BOUNDED = { timeout: 60_000 };
const script = (exec, code) => exec(process.execPath, ['-e', code]).then(({ code }) => code);

/** Runs these suites on builds that only record their options. Returns what was printed, too. */
async function run(t, suites, { isRelease = false, afresh = false, ...overrides } = {}) {
  const built = new Map();
  const builds = ['cargo', 'packages', 'modules', 'site'].map((name) => [
    name,
    overrides[name] ?? (async (options) => void built.set(name, options)),
  ]);
  const parts = Object.entries(suites).map(([name, suite]) => ({ name, suite, files: [name] }));
  const texts = [];
  const write = process.stdout.write.bind(process.stdout);
  // The test runner's own messages are not strings.
  t.mock.method(process.stdout, 'write', (text) =>
    typeof text === 'string' ? texts.push(text) : write(text),
  );
  t.mock.method(console, 'error', (text) => texts.push(`${text}\n`));
  const status = await runPlan(
    { parts, args: [], isRelease, afresh },
    [],
    Object.fromEntries(builds),
  );
  t.mock.restoreAll();
  return { status, built, printed: texts.join('') };
}

test('a run builds only what its parts need', async (t) => {
  for (const [needs, expected] of [
    [undefined, 'cargo'],
    ['packages', 'cargo packages'],
    ['modules', 'cargo modules packages'],
    ['site', 'cargo modules packages site'],
  ]) {
    const { built } = await run(t, { part: { needs, run: () => 0 } });
    assert.equal([...built.keys()].sort().join(' '), expected);
  }
});

test('a tool that must be installed by hand is named before any build', async (t) => {
  const provision = () => Promise.reject(new Trouble('install a browser'));
  const { status, built, printed } = await run(t, {
    e2e: { needs: 'site', provision, run: () => 0 },
  });
  assert.deepEqual([status, [...built.keys()]], [1, ['cargo']]);
  assert.match(printed, /install a browser/);
});

test('a run asks for the release modules, or for a new build, as planned', async (t) => {
  for (const isRelease of [false, true]) {
    const afresh = !isRelease;
    const { built } = await run(t, { e2e: { needs: 'site', run: () => 0 } }, { isRelease, afresh });
    assert.deepEqual(built.get('modules'), { optimised: isRelease, afresh });
    assert.deepEqual(built.get('site'), { afresh });
  }
});

test('a background part runs beside the others, and its failure counts', BOUNDED, async (t) => {
  let finish;
  const finished = new Promise((resolve) => {
    finish = resolve;
  });
  const { status, printed } = await run(t, {
    edge: { needs: 'modules', run: () => finished.then(() => 0) },
    rust: {
      isBackground: true,
      run: (_, __, exec) =>
        script(exec, 'console.error("panicked"); process.exit(3)').finally(finish),
    },
  });
  assert.equal(status, 1);
  assert.match(printed, /── edge .*── rust ─+\npanicked\n/s);
  assert.match(printed, /^✓ edge +[\d.]+ s\n✕ rust +[\d.]+ s {2}\([\d.]+ s in the background\)$/m);
});

test('a background part that throws fails alone', async (t) => {
  const { status, printed } = await run(t, {
    www: { needs: 'modules', run: () => 0 },
    rust: { isBackground: true, run: () => Promise.reject(new Trouble('No Rust test ran.')) },
    clippy: { isBackground: true, run: () => 0 },
  });
  assert.equal(status, 1);
  assert.match(printed, /No Rust test ran.*^✕ rust .*^✓ clippy /ms);
});

test('a part waits for its compilation in the background', async (t) => {
  let isCompiled = false;
  const precompile = async (exec) => {
    isCompiled = (await script(exec, '')) === 0;
  };
  const { status } = await run(t, {
    www: { needs: 'modules', run: () => 0 },
    'wasm-pack': { precompile, run: () => (isCompiled ? 0 : 1) },
  });
  assert.equal(status, 0);
});

test(
  'a failed build skips the later parts, and ends those in the background',
  BOUNDED,
  async (t) => {
    let background;
    const { status, printed } = await run(
      t,
      {
        lint: { run: () => 0 },
        www: { needs: 'modules', run: () => 0 },
        rust: {
          isBackground: true,
          run: (_, __, exec) => (background = script(exec, 'setTimeout(() => {}, 120_000)')),
        },
      },
      { modules: () => Promise.reject(new Trouble('no modules')) },
    );
    assert.equal(status, 1);
    assert.match(
      printed,
      /^✓ lint .*^✕ build modules .*skipped because of that failure: www, rust/ms,
    );
    assert.equal(await background, 1);
  },
);
