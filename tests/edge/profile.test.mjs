// The production profile predicts what clients of Node processes see after a fault.

import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { initSync, Sim } from '../../www/pkg/dynamo_playground.js';
import { Member, ringOf } from './support/members.mjs';
import { observe } from './support/observer.mjs';
import { statusWhen } from './support/operator.mjs';
import { freePort, SECRET } from './support/ring.mjs';

initSync({ module: readFileSync(inRoot('www/pkg/dynamo_playground_bg.wasm')) });

const NAMES = [...'ABCDEF'];
const KEYS = Array.from({ length: 60 }, (_, i) => `key-${i}`);
const crash = (node, disk) => ({ crash: { node, disk } });
/** Each fault's commands, and the nodes that A suspects in the end. */
const FAULTS = {
  'a kill': [[crash('B')], 'B'],
  'two kills': [[crash('B'), crash('C')], 'BC'],
  'a lost disk': [[crash('B', 'lose'), { restart: { node: 'B' } }], ''],
  'a partition': [[{ cut: { from: [...'AB'], to: [...'CDEF'] } }], 'CDEF'],
  'a join': [[{ join: { name: 'G' } }], ''],
};

const kinds = (outcomes) => [...new Set(outcomes)].sort();

/** Returns the kinds of outcome at A: of reads at once, and of later reads and writes. */
function simulated(profile, commands) {
  const sim = new Sim(JSON.stringify({ version: 1, config: { nodes: 6, profile }, until_ms: 6e4 }));
  const all = (verb, fields, until) => {
    const send = (key) => sim.command(JSON.stringify({ [verb]: { key, via: 'A', ...fields } }));
    const names = KEYS.map(send);
    sim.seek(until);
    const ops = names.map((name) => sim.op(name));
    return kinds(
      ops.map((op) => (op.outcome === 'ok' && !op.versions.length ? 'missing' : op.outcome)),
    );
  };
  all('put', { value: 'v', w: 3 }, 2_000);
  for (const command of commands) sim.command(JSON.stringify(command));
  const result = [
    all('get', {}, 20_000),
    all('get', {}, 22_000),
    all('put', { value: 'w' }, 24_000),
  ];
  sim.free();
  return result;
}

async function apply(t, members, { crash, restart, cut, join }) {
  const member = members.find(({ name }) => name === (crash ?? restart)?.node);
  if (crash) await member.process.kill();
  if (crash?.disk) rmSync(member.data, { recursive: true });
  if (restart) await member.start();
  if (join)
    await new Member(t, join.name, { ...members[1].options, port: await freePort() }).start();
  if (!cut) return;
  const known = (await statusWhen(members[0].client, Boolean)).members;
  const sides = [cut.from, cut.to].map((side) => known.filter(({ name }) => side.includes(name)));
  for (const { address } of sides[0].toReversed()) {
    const { observer, node } = await observe(t, address, SECRET);
    const ids = sides.map((side) => side.map(({ id }) => id));
    await observer.call(node, 'fault', { kind: 'partition', sides: ids });
  }
}

async function real(t, commands, suspected) {
  const members = await ringOf(t, NAMES, { flags: ['--allow-faults'] });
  const [{ client }] = members;
  const all = async (method, query, body) => {
    const answers = await Promise.all(
      KEYS.map((key) => client.ask(method, `/keys/${key}?${query}`, { body })),
    );
    const kind = { 200: 'ok', 204: 'ok', 404: 'missing', 503: 'refused', 504: 'timeout' };
    return kinds(answers.map(({ status }) => kind[status]));
  };
  assert.deepEqual(await all('PUT', 'w=3&timeout_ms=5000', 'v'), ['ok']);
  for (const member of members) await statusWhen(member.client, ({ hints }) => hints === 0);
  for (const command of commands) await apply(t, members, command);
  const first = await all('GET', 'timeout_ms=5000');
  const down = (status) => status.members.flatMap(({ name, is_up }) => (is_up ? [] : name));
  await statusWhen(client, (status) => down(status).join('') === suspected);
  return [first, await all('GET', 'timeout_ms=5000'), await all('PUT', 'timeout_ms=5000', 'w')];
}

for (const [name, [commands, suspected]] of Object.entries(FAULTS)) {
  test(`${name} has the same kinds of outcome in the simulator and on processes`, async (t) => {
    const outcomes = await real(t, commands, suspected);
    t.diagnostic(JSON.stringify(outcomes));
    assert.deepEqual(simulated('production', commands), outcomes);
  });
}

test('under the paper’s rules, two kills make reads miss stored keys', () => {
  assert.deepEqual(simulated('paper', FAULTS['two kills'][0])[1], ['missing', 'ok']);
});
