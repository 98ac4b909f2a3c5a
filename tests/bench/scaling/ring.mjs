// The `ring` commands and the client, on Node processes. The time includes that of the nodes.

import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { RING, ringOf } from '../../edge/support/members.mjs';
import { folder } from '../../edge/support/programs.mjs';
import { SECRET } from '../../edge/support/ring.mjs';
import { childrenSeconds, usageOf } from '../usage.mjs';
import { commandSeconds } from './commands.mjs';
import { times } from './scenarios.mjs';

const RECORDS = 2000;
const CALLS = 200;
const CONCURRENT_CALLS = 20;

/** Adds the processor time of this process and of the nodes to what `work` returns. */
async function withNodes(work) {
  const nodes = () => usageOf(/--listen/).seconds;
  const nodesBefore = nodes();
  const before = process.cpuUsage();
  const seconds = (await work()) ?? 0;
  const { user, system } = process.cpuUsage(before);
  return seconds + (user + system) / 1e6 + nodes() - nodesBefore;
}

export async function ringCases(t) {
  const { Client } = await import(pathToFileURL(inRoot('lib/client.mjs')).href);
  const scratch = folder(t);
  const urlOf = (members) => `127.0.0.1:${members[0].port}`;
  const ring = (members, ...args) => commandSeconds(['ring', ...args, '--url', urlOf(members)]);

  function records(size) {
    const record = (i) => JSON.stringify({ key: `k${i}`, versions: [{ value: `"${i}"` }] });
    writeFileSync(`${scratch}/in.jsonl`, `${times(size, record).join('\n')}\n`);
    return `${scratch}/in.jsonl`;
  }

  /** Each measurement has a ring of its own. `isFilled` imports `size` keys first. */
  const onRing = (name, size, work, { isFilled = true } = {}) => ({
    name,
    size,
    unit: 'keys',
    async seconds(size) {
      const members = await ringOf(t, ['A', 'B', 'C', 'D']);
      if (isFilled) await ring(members, 'import', records(size));
      const seconds = await withNodes(() => work(members, size));
      for (const member of members) await member.process.kill();
      return seconds;
    },
  });
  const command = (...args) => onRing(`ring ${args[0]}`, RECORDS, (all) => ring(all, ...args));
  const client = (name, call, options) => {
    const work = async (members, size) => {
      const client = new Client({ nodes: [urlOf(members)], ring: RING, secret: SECRET });
      for (let first = 0; first < size; first += CONCURRENT_CALLS) {
        await Promise.all(times(CONCURRENT_CALLS, (i) => call(client, `k${first + i}`)));
      }
    };
    return onRing(`client.${name}()`, CALLS, work, options);
  };
  const importing = (members, size) => ring(members, 'import', records(size));
  return [
    onRing('ring import', RECORDS, importing, { isFilled: false }),
    command('export', `${scratch}/out.jsonl`),
    command('keys'),
    command('health', '--wait', 60),
    command('status'),
    command('remove', 'D'),
    {
      ...onRing('ring stress', 1, (all, size) => ring(all, 'stress', '--seconds', 3 * size)),
      unit: '× 3 seconds',
    },
    onRing('node, restart', RECORDS, async ([first]) => {
      const before = childrenSeconds();
      await first.process.kill();
      await first.start();
      // The time of the killed process has left the sum over the nodes.
      return childrenSeconds() - before;
    }),
    client('put', (client, key) => client.put(key, 1), { isFilled: false }),
    client('get', (client, key) => client.get(key)),
    client('update', (client, key) => client.update(key, () => 2)),
    client('delete', (client, key) => client.delete(key)),
    onRing('client.health()', RECORDS, async (members) => {
      await new Client({ nodes: [urlOf(members)], ring: RING, secret: SECRET }).health();
    }),
  ];
}
