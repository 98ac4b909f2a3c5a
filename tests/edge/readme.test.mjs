// Runs the commands of the README and of the live shop's guide, with other ports and folders.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { observe } from './support/observer.mjs';
import { folder, linkIn, Program, until } from './support/programs.mjs';
import { Client, freePort } from './support/ring.mjs';

/** Returns the lines of a page's shell blocks, without comments. */
function commandsOf(page) {
  const blocks = [...readFileSync(inRoot(page), 'utf8').matchAll(/```sh\n(.*?)```/gs)];
  return blocks.flatMap(([, lines]) => lines.trim().replace(/ +#.*/g, '').split('\n'));
}

const [start, ...others] = commandsOf('README.md');
const recipe = commandsOf('docs/guides/live-ring.md');

test('the README has no command that the tests do not run', () => {
  // tests/package/edge.mjs runs the package's.
  const packaged = recipe[0].replace('npm run edge --', 'npx --no-install dynamo-playground edge');
  assert.deepEqual(others, ['npm test', 'wasm-pack test --headless --chrome', recipe[0], packaged]);
});

test('the first command serves the page at the address that it prints', async (t) => {
  const server = new Program(t, 'sh', ['-c', `${start} -- --port ${await freePort()}`]);
  const [url] = await server.said(/http:\/\/127\.0\.0\.1:\d+\//, 600_000);
  assert.match(await (await fetch(url)).text(), /<dynamo-playground/);
});

test('the usage of `npm run ring` names a command that a clone has', async (t) => {
  const help = new Program(t, 'sh', ['-c', 'npm run -s ring -- status --help']);
  const [, command] = await help.said(/Usage: (.*) \[OPTIONS/, 120_000);
  assert.equal(command, 'npm run ring -- status');
});

test('the commands for real nodes and the stress test work to the letter', async (t) => {
  const data = folder(t);
  const [edge, port] = [await freePort(), await freePort()];
  const here = recipe
    .join('\n')
    .replaceAll('8787', edge)
    .replaceAll('7001', port)
    .replaceAll('.dynamo/shop', `${data}/edge`);
  const [begin, secret, put, get, join, stress, ...rest] = here.split('\n');
  assert.deepEqual(rest, [], 'six lines');
  const shell = (line) => new Program(t, 'sh', ['-c', line]);
  const runtime = shell(begin.replace('npm run edge --', `$& --port ${edge}`));
  await runtime.said(/Stop it with Ctrl\+C/, 120_000);
  const nodes = `http://127.0.0.1:${edge}/nodes`;
  const known = readFileSync(`${data}/edge/secret`, 'utf8').trim();
  const client = new Client(`${nodes}/A/rings/edge`, known);
  await client.whole(8);
  const asked = shell(`${secret}\n${put}\n${get}`);
  await asked.over;
  assert.match(asked.out, /hello$/);
  const node = shell(`${join} --data ${data}/N`);
  await node.said(/Node N at/, 60_000);
  await client.whole(9);

  // The guide leaves the faults out, because a tab's nodes would refuse them.
  for (const faults of ['', '--faults partition']) {
    const tested = shell(`${stress} ${faults}`);
    assert.equal((await tested.over).code, 0, tested.out);
    assert.match(tested.out, /No acknowledged write was lost/);
  }

  // As on the page, the commands for N go through the node of the link that `npm run edge` prints.
  const [, via] = /&via=(\S+)/.exec(linkIn(runtime.out));
  const { observer, node: gateway } = await observe(t, via, known);
  const { members } = JSON.parse((await client.ask('GET', '/members')).text);
  const { id } = members.find(({ name }) => name === 'N');
  const inject = (fault) => observer.call(id, 'fault', fault, { gateway });
  const n = new Client(`http://127.0.0.1:${port}/rings/edge`, known);
  await n.whole(9);
  await inject({
    kind: 'partition',
    sides: [[id], members.map((one) => one.id).filter((one) => one !== id)],
  });
  const isPartitioned = async () => (await n.view()).transport.packets_partitioned > 0;
  await until(isPartitioned, 30_000, 'N to drop packets');
  await inject({ kind: 'heal' });

  // A killed node has no links to other nodes, so the page needs its own. N prints the address.
  const [echo] = await node.said(/echo .*/);
  assert.ok(!node.out.includes(known), 'N printed the secret');
  const printed = shell(echo);
  await printed.over;
  const link = new URLSearchParams(new URL(printed.out).hash.slice(1));
  assert.equal(link.get('ring'), `edge.${known}`);
  const direct = await observe(t, link.get('via'), known);
  await direct.observer.call(id, 'fault', { kind: 'kill' });
  const refused = await n.get('greeting');
  assert.equal(refused.status, 503);
  assert.match(refused.text, /killed/);
  await direct.observer.call(id, 'fault', { kind: 'restart' });
  await until(async () => (await n.get('greeting')).text === 'hello', 30_000, 'N to serve again');
});
