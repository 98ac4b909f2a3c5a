import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inTier, plan, stepsOf } from '../../tools/testing/plan.mjs';
import { SUITES } from '../../tools/testing/suites.mjs';

const names = (...args) => plan(args, SUITES).suites.map(([name]) => name);

test('the default is the quick tier, which covers every layer', () => {
  assert.equal(plan(['--yes'], SUITES).tier, 'quick');
  assert.deepEqual(names(), ['lint', 'tools', 'rust', 'wasm', 'www', 'edge', 'e2e']);
});

test('the two tiers together run every part but the three that must be named', () => {
  const both = new Set([...names(), ...names('rest')]);
  assert.deepEqual(both, new Set(names('all')));
  const others = Object.keys(SUITES).filter((name) => !both.has(name));
  assert.deepEqual(others, ['saboteurs', 'swarm', 'wasm-pack']);
});

test('each test is in exactly one tier', () => {
  const split = (tier) => inTier(tier, [1, 2, 3], (item) => item === 2);
  assert.deepEqual(['quick', 'rest', 'all'].map(split), [[2], [1, 3], [1, 2, 3]]);
});

test('a named part runs whole and gets the other arguments', () => {
  const { tier, args } = plan(['e2e', '--grep', 'quick'], SUITES);
  assert.deepEqual([tier, args], ['all', ['--grep', 'quick']]);
  assert.equal(plan(['quick', 'e2e'], SUITES).tier, 'quick');
});

test('arguments that would run nothing, or are ambiguous, are refused', () => {
  assert.throws(() => names('al'), /found al, allowed quick, rest, all, lint/);
  assert.throws(() => names('quick', 'clippy'), /clippy has no tests in the tier quick/);
  assert.throws(() => names('rust', 'wasm', '--lib'), /name exactly one/);
});

/** The steps of these suites by name, and the log that they write. */
function stepsFor(tier, suitesWith) {
  const log = [];
  const note = (entry) => async () => void log.push(entry);
  const steps = stepsOf(plan([tier], suitesWith(note)), async () => {});
  return { log, steps: Object.fromEntries(steps) };
}

test('the site builds once, during the Rust tests, and its failure follows them', async () => {
  const { log, steps } = stepsFor('quick', (note) => {
    const site = () => note('site')().then(() => Promise.reject(new Error('no site')));
    const www = { quick: true, site };
    return { rust: { quick: true, run: note('rust') }, www, edge: www };
  });
  assert.deepEqual(Object.keys(steps), ['provision', 'rust', 'build the site', 'www', 'edge']);
  await steps.provision();
  await steps.rust();
  assert.deepEqual(log, ['site', 'rust']);
  await assert.rejects(steps['build the site'](), /no site/);
});

test('a later part precompiles while an earlier one runs, and waits for its compiler', async () => {
  let finish;
  const { log, steps } = stepsFor('rest', (note) => ({
    edge: { rest: 'rings', site: note('site'), run: note('edge') },
    clippy: {
      rest: 'lints',
      precompile: () => {
        log.push('started');
        return new Promise((resolve) => {
          finish = resolve;
        });
      },
      run: note('clippy'),
    },
  }));
  for (const name of ['provision', 'build the site', 'edge']) await steps[name]();
  const clippy = steps.clippy();
  await new Promise(setImmediate);
  assert.deepEqual(log, ['site', 'started', 'edge']);
  finish();
  await clippy;
  assert.equal(log.at(-1), 'clippy');
});
