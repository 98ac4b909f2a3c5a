// Tests of the API and the commands. `package.test.mjs` registers them with its installed package.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { inRoot } from '../../tools/lib/paths.mjs';
import { Program, until } from '../edge/support/programs.mjs';
import { freePort, Client as HttpClient, SECRET } from '../edge/support/ring.mjs';

const MANUAL = readFileSync(inRoot('docs/reference/api.md'), 'utf8');
const [SIM, CLIENT] = [...MANUAL.matchAll(/```js\n(.*?)```\s*```text\n(.*?)```/gs)].map(
  ([, code, output]) => ({ code, output }),
);

export function apiTests(folder, run) {
  const inPackage = (path) => join(folder, 'node_modules/dynamo-playground', path);
  const load = (name) => import(pathToFileURL(inPackage(`lib/${name}.mjs`)));
  const command = (...args) =>
    run(process.execPath, [inPackage('lib/command.mjs'), ...args], folder, { ok: false });

  function script(code) {
    writeFileSync(join(folder, 'example.mjs'), code);
    const env = { DYNAMO_SECRET: SECRET };
    return run(process.execPath, ['example.mjs'], folder, { env }).stdout;
  }

  /** Starts the manual's ring with this many nodes, on free ports. */
  async function startRing(t, size) {
    const [nodes, programs] = [[], []];
    const data = mkdtempSync(join(folder, 'ring-'));
    for (const name of 'ABCD'.slice(0, size)) {
      const address = `127.0.0.1:${await freePort()}`;
      const args = ['node', '--ring', 'shop', '--name', name, '--listen', address];
      args.push('--data', join(data, name));
      if (nodes[0]) args.push('--join', nodes[0]);
      const env = { DYNAMO_SECRET: SECRET };
      programs.push(new Program(t, process.execPath, [inPackage('lib/command.mjs'), ...args], env));
      await programs.at(-1).said(/Node \S+ at/);
      nodes.push(address);
    }
    await new HttpClient(`http://${nodes[0]}/rings/shop`).found();
    for (const node of nodes) await new HttpClient(`http://${node}/rings/shop`).whole(size);
    return { nodes, programs };
  }

  test('the main entry can be imported under Node', () => {
    const code = "console.log(Object.keys(await import('dynamo-playground')).join())";
    assert.equal(script(code), 'DynamoPlayground\n');
  });

  test('the manual’s simulator example prints what the manual shows', () => {
    assert.equal(script(SIM.code), SIM.output);
  });

  test('the sample of a shop meets its expectations, and reports its health', async () => {
    const { run, simulate } = await load('sim');
    const shop = readFileSync(inRoot('tests/fixtures/released/shop.json'), 'utf8');
    assert.deepEqual(
      (await run(shop)).expects.map(({ ok }) => ok),
      [true, true],
    );
    const sim = await simulate(shop);
    sim.seek(7000);
    const { status, keys, hints } = sim.health();
    assert.equal(status, 'degraded');
    assert.equal(keys.replicated + keys.hinted + keys.under_replicated, 40);
    assert.ok(hints >= keys.hinted && keys.hinted > 0);
  });

  test('released runs of the shop have known digests while their outcomes are counted', async () => {
    const { simulate } = await load('sim');
    const releases = ['68ead2f', 'f505fc1', '31ccc51', '8a4de52', 'b383f9d', '0826de5', '906b491'];
    const runs = releases.flatMap((commit) => {
      const file = inRoot(`tests/fixtures/released/shop-runs-${commit}.jsonl`);
      return readFileSync(file, 'utf8').trim().split('\n').map(JSON.parse);
    });
    // The current digest of each run whose behaviour has changed, by its released digest.
    const changed = JSON.parse(readFileSync(inRoot('tests/fixtures/shop-digests.json'), 'utf8'));
    for (const { scenario, digest } of runs) {
      const sim = await simulate(scenario);
      sim.seek(20_000);
      sim.outcomes();
      sim.seek(scenario.until_ms);
      const [{ reads, writes }, state] = [sim.outcomes(), sim.state()];
      assert.equal(state.digest, changed[digest] ?? digest);
      assert.equal(reads.stale + reads.missing, state.counters.stale_reads);
      assert.equal(writes.acknowledged, state.counters.puts_acknowledged);
      sim.dispose();
    }
  });

  test('running and stepping give the golden digest', async () => {
    const { run, simulate } = await load('sim');
    const story = readFileSync(inRoot('www/content/scenarios/story.json'), 'utf8');
    const golden = JSON.parse(readFileSync(inRoot('tests/fixtures/golden.json'), 'utf8')).story;
    assert.equal((await run(story)).digest, golden);
    const sim = await simulate(story);
    while (sim.step('message'));
    sim.seek(100);
    assert.equal(sim.now, 100);
    sim.seek(Number.POSITIVE_INFINITY);
    assert.equal(sim.state().digest, golden);
    assert.throws(() => sim.command({ crash: { node: 'Z' } }), /crash\.node: found/);
    sim.dispose();
    assert.throws(() => sim.step(), /disposed/);
    const script = [{ at_ms: 9, expect: { hints: { count: 7 } } }];
    const { ok, failures } = await run({ version: 1, until_ms: 10, script });
    assert.deepEqual([ok, failures.length], [false, 1]);
  });

  test('the types accept correct use and reject an unknown command', () => {
    const code = `import 'dynamo-playground';
      import { Client, text } from 'dynamo-playground/client';
      import { simulate } from 'dynamo-playground/sim';
      const sim = await simulate({ version: 1, until_ms: 1, config: { quorum: 'strict' } });
      sim.command({ crash: { node: 'C' } });
      // @ts-expect-error
      sim.command({ explode: {} });
      const client = new Client({ nodes: [], ring: '', secret: '', codec: text });
      await client.update('k', (values) => values.join());
      await client.update('k', () => '', { metadata: ([one]) => ({ ...one.metadata, was: one.value }) });
      // @ts-expect-error
      await client.put('k', '', { metadata: { count: 1 } });
      // @ts-expect-error
      await client.put('k', 1);
      const element = document.createElement('dynamo-playground');
      element.addEventListener('change', (event) => event.detail.at_ms.toFixed());
      element.removeEventListener('error', (event) => event.detail.message.trim());
      element.addEventListener('click', (event) => event.clientX);
      element.addEventListener('other', { handleEvent() {} });
      // @ts-expect-error
      element.addEventListener('ready', (event) => event.detail.message);
      document.body.append(element satisfies HTMLElement);`;
    writeFileSync(join(folder, 'typed.ts'), code);
    const flags = ['--ignoreConfig', '--strict', '--noEmit', '--module', 'nodenext', 'typed.ts'];
    run(process.execPath, [inRoot('node_modules/typescript/bin/tsc'), ...flags], folder);
  });

  test('the manual’s client example prints what the manual shows', async (t) => {
    const { nodes } = await startRing(t, 3);
    const code = CLIENT.code.replace(/127\.0\.0\.1:700(\d)/g, (_, digit) => nodes[digit - 1]);
    assert.equal(script(code), CLIENT.output);
    const { Client } = await load('client');
    // The first address has no node.
    const client = new Client({
      nodes: [`127.0.0.1:${await freePort()}`, ...nodes],
      ring: 'shop',
      secret: SECRET,
    });
    await until(
      async () => (await client.health()).status === 'healthy',
      60_000,
      () => 'a healthy ring',
    );
    assert.equal((await client.health()).members, 3);
  });

  test('metadata survives a put, an update and an import beyond the limit of a put', async (t) => {
    const { Client } = await load('client');
    const { nodes } = await startRing(t, 3);
    const client = new Client({ nodes, ring: 'shop', secret: SECRET });
    const stored = async (key) => (await client.get(key)).versions.map((one) => one.metadata);
    const metadata = { owner: 'Jürgen 🦆', note: ' two\nlines ', empty: '' };
    await client.put('cart', 1, { metadata });
    // A tombstone beside the value is no version.
    await client.delete('cart', await client.put('cart', 2));
    await client.update('cart', ([count]) => count + 1);
    assert.deepEqual(await stored('cart'), [metadata]);

    const large = { note: 'x'.repeat(200_000), 'Any name': 'ü' };
    const input = JSON.stringify({ key: 'large', versions: [{ value: '1', metadata: large }] });
    const args = [inPackage('lib/command.mjs'), 'ring', 'import', '--url', nodes[0]];
    run(process.execPath, args, folder, { input, env: { DYNAMO_SECRET: SECRET } });
    assert.deepEqual(await stored('large'), [large]);
  });

  test('eight clients lose no acknowledged item of a cart when a node is killed', async (t) => {
    const { Client, DynamoError } = await load('client');
    const { nodes, programs } = await startRing(t, 4);
    const options = { ring: 'shop', secret: SECRET };
    const [acknowledged, definitelyFailed] = [[], []];
    let isShopping = true;
    let siblingsMax = 0;
    const counts = Array(8).fill(0);
    const shop = async (_, id) => {
      const rotated = [...nodes.slice(id % 4), ...nodes.slice(0, id % 4)];
      const client = new Client({ ...options, nodes: rotated });
      for (let i = 0; isShopping; i++) {
        const item = `${id}.${i}`;
        try {
          await client.update('cart', (carts) => {
            siblingsMax = Math.max(siblingsMax, carts.length);
            return [...new Set([...carts.flat(), item])];
          });
          acknowledged.push(item);
          counts[id]++;
        } catch (error) {
          if (!(error instanceof DynamoError)) throw error;
          if (error.definite) definitelyFailed.push(item);
        }
      }
    };
    const shoppers = Promise.all(counts.map(shop));
    const everyClientAddsTen = () => {
      const before = [...counts];
      const isDone = () => counts.every((count, id) => count >= before[id] + 10);
      return until(isDone, 120_000, () => `ten more items each: ${before} → ${counts}`);
    };
    try {
      await everyClientAddsTen();
      await programs[0].kill();
      await everyClientAddsTen();
    } finally {
      isShopping = false;
      await shoppers;
    }
    // With three nodes left, R = 3 reads every copy, including hinted replicas.
    const { values } = await new Client({ ...options, nodes }).get('cart', { r: 3 });
    const cart = new Set(values.flat());
    const missing = acknowledged.filter((item) => !cart.has(item));
    const unexpected = definitelyFailed.filter((item) => cart.has(item));
    assert.deepEqual({ missing, unexpected }, { missing: [], unexpected: [] });
    assert.ok(siblingsMax > 1, 'the updates were concurrent');
    t.diagnostic(`${acknowledged.length} items, up to ${siblingsMax} siblings`);
  });

  test('futures, search and experiment print the results of the native command', () => {
    const cases = JSON.parse(readFileSync(inRoot('tests/package/commands.json'), 'utf8'));
    for (const { args, status: exit = 0, stdout: expected } of cases) {
      const located = args.map((arg) => (arg.endsWith('.json') ? inRoot(arg) : arg));
      const { status, stdout, stderr } = command(...located);
      assert.equal(status, exit, stderr);
      assert.equal(stdout, expected);
    }
    for (const args of [['futures'], ['experiment', 'x'], ['experiment', 'gossip', '--nodes=9']]) {
      const { status, stdout, stderr } = command(...args);
      assert.deepEqual([status, stdout], [2, '']);
      assert.match(stderr, /found .*, allowed /);
    }
  });
}
