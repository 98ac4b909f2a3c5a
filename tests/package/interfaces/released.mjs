// Compares facts about the package with those that were recorded from the last release.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { inRoot } from '../../../tools/lib/paths.mjs';

const RELEASE = '371f6d3';
/** Facts that were broken on purpose, which Upgrading lists. Empty it when `RELEASE` moves. */
const DELIBERATE_BREAKS = [];

/** `RECORD_INTERFACES=COMMIT` also saves the facts, for a new release. It overwrites no file. */
export function assertReleased(name, facts, { atLeast }) {
  const fileOf = (commit) => inRoot(`tests/fixtures/released/${name}-${commit}.txt.gz`);
  const [current, commit] = [new Set(facts), process.env.RECORD_INTERFACES];
  if (commit)
    writeFileSync(fileOf(commit), gzipSync([...current].sort().join('\n')), { flag: 'wx' });
  const released = String(gunzipSync(readFileSync(fileOf(RELEASE)))).split('\n');
  assert.ok(released.length >= atLeast, `only ${released.length} facts were released`);
  assert.deepEqual(
    released.filter(
      (fact) => !current.has(fact) && !DELIBERATE_BREAKS.some((one) => one.test(fact)),
    ),
    [],
  );
}
