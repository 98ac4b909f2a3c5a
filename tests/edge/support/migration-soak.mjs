// Copies rings of 10,000 and 100,000 keys into rings with another N, and reports the commands'
// time and peak memory.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { Member } from './members.mjs';
import { ring, settled } from './operator.mjs';
import { folder } from './programs.mjs';
import { freePort } from './ring.mjs';

// Sampled, because `maxRSS` of a child can include the memory of its parent.
const REPORT_MEMORY = `let peak = 0;
  const sample = () => (peak = Math.max(peak, process.memoryUsage.rss()));
  setInterval(sample, 10).unref();
  process.on('exit', () => console.error('peak', sample()));`;
const nodeArgs = ['--import', `data:text/javascript,${encodeURIComponent(REPORT_MEMORY)}`];

async function emptyRing(t, n) {
  const [data, members] = [folder(t), []];
  for (const name of 'ABC') {
    const options = { port: await freePort(), data, join: members[0]?.port, flags: ['--n', n] };
    members.push(new Member(t, name, options));
    await members.at(-1).start();
  }
  await settled(members.map(({ client }) => client));
  return members[0].client;
}

/** Every hundredth key has two siblings. */
function record(_, i) {
  const version = (text) => ({ value: `${text} ${i}`.padEnd(100, '.'), metadata: { row: `${i}` } });
  return JSON.stringify({ key: `key-${i}`, versions: (i % 100 ? ['a'] : ['a', 'b']).map(version) });
}

async function migrate(t, length, log) {
  const [from, to, files] = [await emptyRing(t, '2'), await emptyRing(t, '3'), folder(t)];
  const measure = async (client, command, file) => {
    const began = performance.now();
    const { stderr } = await ring(client, [command, `${files}/${file}`], { nodeArgs });
    const seconds = ((performance.now() - began) / 1000).toFixed(1);
    const [, summary, peak] = /(.*)\npeak (\d+)/.exec(stderr);
    log(`${summary} ${seconds} s, ${Math.round(peak / 2 ** 20)} MiB`);
  };
  const records = Array.from({ length }, record);
  writeFileSync(`${files}/input`, records.join('\n'));
  await measure(from, 'import', 'input');
  await measure(from, 'export', 'first');
  await measure(to, 'import', 'first');
  await measure(to, 'import', 'first');
  await measure(to, 'export', 'second');
  const lines = readFileSync(`${files}/second`, 'utf8').split('\n').slice(1, -2);
  assert.ok(lines.sort().join() === records.sort().join(), 'the copy differs from the input');
  log(`the copy of ${length} keys equals the input`);
}

export async function soakMigration(log) {
  for (const keys of [10_000, 100_000]) {
    const ends = [];
    try {
      await migrate({ after: (end) => ends.push(end) }, keys, log);
    } finally {
      for (const end of ends.reverse()) await end();
    }
  }
}
