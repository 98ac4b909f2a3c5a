// The bundles that the other tests, `npm run node` and `npm run edge` start.

import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { bundleWorker } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';

test('a bundle is reused until its source changes', async (t) => {
  const entry = 'target/bundle-sample.ts';
  const bundleOf = (source) => {
    writeFileSync(inRoot(entry), source);
    return bundleWorker(entry, 'sample');
  };
  const file = await bundleOf('export default "milk";');
  t.after(() => rmSync(inRoot(entry)));
  appendFileSync(file, '// reused');
  assert.match(readFileSync(await bundleOf('export default "milk";'), 'utf8'), /milk.*reused/s);
  assert.match(readFileSync(await bundleOf('export default "eggs";'), 'utf8'), /eggs/);
});
