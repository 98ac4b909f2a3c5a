// A journal that has lost its end since its process stopped cleanly.

import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { test } from 'node:test';
import { ringOf } from './support/members.mjs';
import { ring, statusWhen } from './support/operator.mjs';
import { folder } from './support/programs.mjs';

test('a short journal is damaged, and copies of a folder are not', async (t) => {
  const [a, b] = await ringOf(t, ['A', 'B'], { flags: ['--n', '2', '--r', '1', '--w', '2'] });
  const [running, stopped] = [folder(t), folder(t)];
  const journal = `${b.data}/journal`;
  assert.equal((await a.client.put('first', 'v')).status, 204);
  cpSync(b.data, running, { recursive: true });
  assert.equal((await a.client.put('last-key', 'v')).status, 204);
  await Promise.all([a.process.stop(), b.process.stop()]);
  cpSync(b.data, stopped, { recursive: true });

  truncateSync(journal, readFileSync(journal).indexOf('last-key'));
  await b.start();
  const { journal_damage, is_refilling } = await statusWhen(b.client, Boolean);
  assert.deepEqual([journal_damage.was_found_at_start, is_refilling], [true, true]);
  assert.ok((await b.client.get('last-key')).status >= 503);
  await a.start();
  await ring(b.client, ['health', '--wait', '60']);
  assert.equal((await b.client.get('last-key')).text, 'v');
  assert.ok(!existsSync(`${journal}.end`), 'a running node has no note');

  for (const copy of [running, stopped]) {
    await b.process.stop();
    rmSync(b.data, { recursive: true });
    cpSync(copy, b.data, { recursive: true });
    await b.start();
    assert.equal((await statusWhen(b.client, Boolean)).journal_damage, null);
    assert.equal((await b.client.get('first')).text, 'v');
  }
});
