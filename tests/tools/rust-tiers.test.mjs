import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commands } from '../../tools/testing/rust.mjs';

/** Returns the targets and the kinds of unit test that a tier runs. */
function selected(tier) {
  return commands(tier, []).flatMap((options) => {
    if (!options.includes('--lib')) return options;
    const filter = options.slice(options.indexOf('--') + 1);
    const isSkip = filter[0] === '--skip';
    return ['data::tests::any', 'protocol::membership::balance_tests::any'].filter(
      (name) => filter.length === 0 || name.includes(filter.at(-1)) !== isSkip,
    );
  });
}

test('every Rust test is in exactly one tier, and `all` runs both', () => {
  const [quick, rest, all] = ['quick', 'rest', 'all'].map(selected);
  assert.deepEqual([...quick, ...rest].sort(), all.sort());
  assert.ok(quick.includes('data::tests::any'));
  assert.ok(rest.includes('protocol::membership::balance_tests::any'));
  assert.ok(rest.includes('--doc'));
});

test('arguments go to cargo in every command', () => {
  assert.deepEqual(commands('all', ['--test=golden']), [['--test=golden']]);
  for (const options of commands('quick', ['--quiet'])) {
    assert.deepEqual([options.at(-1), options.includes('--')], ['--quiet', false]);
  }
});
