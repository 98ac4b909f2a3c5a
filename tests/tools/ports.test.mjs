import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { freePort } from '../../tools/lib/ports.mjs';

const MODULE = new URL('../../tools/lib/ports.mjs', import.meta.url);
/** Independent draws would share about twelve ports. */
const COUNT = 500;

test('two processes never get the same port, although neither listens yet', async () => {
  const ports = [];
  while (ports.length < COUNT) ports.push(await freePort());
  const code = `import { freePort } from ${JSON.stringify(MODULE)};
    for (let i = 0; i < ${COUNT}; i++) console.log(String(await freePort()));`;
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', code]);
  ports.push(...String(output).trim().split('\n').map(Number));
  assert.equal(new Set(ports).size, 2 * COUNT);
});
