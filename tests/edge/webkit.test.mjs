// The golden digests in WebKit, on the two release modules that use SIMD.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { STRICT_WEBKIT } from '../../tools/lib/engines.mjs';
import { inRoot, pkg } from '../../tools/lib/paths.mjs';
import { WebKit, webKitSkipReason } from '../../tools/lib/webkit.mjs';

const read = (path) => readFileSync(inRoot(path), 'utf8');
const GOLDEN = JSON.parse(read('tests/fixtures/golden.json'));
const SCENARIOS = Object.keys(GOLDEN).map((name) => read(`www/content/scenarios/${name}.json`));
const TYPES = { js: 'text/javascript', wasm: 'application/wasm' };
const skip = webKitSkipReason();

/** Runs in the browser, and returns the digests of each module. */
async function digestsOf(scenarios) {
  const [page, swarm] = [await import('/dynamo_playground.js'), await import('/dynamo_swarm.js')];
  await Promise.all([page.default(), swarm.default()]);
  const inPage = (text) => {
    const sim = new page.Sim(text);
    while (!sim.advance(JSON.parse(text).until_ms, 10_000));
    return sim.digest();
  };
  const inSwarm = (text) => {
    const run = new swarm.Run(text);
    while (!run.play(10_000));
    return JSON.parse(run.json()).digest;
  };
  return [scenarios.map(inPage), scenarios.map(inSwarm)];
}

async function serveModules(t) {
  const server = createServer(({ url }, response) => {
    const type = TYPES[/^\/dynamo_\w+\.(\w+)$/.exec(url)?.[1]];
    response.setHeader('Content-Type', type ?? 'text/html');
    response.end(type ? readFileSync(pkg + url) : '<!doctype html>');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}/`;
}

test('every scenario ends in its golden digest in WebKit', { skip }, async (t) => {
  const webkit = await WebKit.launch({ env: STRICT_WEBKIT });
  t.after(() => webkit.close());
  await webkit.goto(await serveModules(t));
  const result = await webkit.evaluate(`(${digestsOf})(${JSON.stringify(SCENARIOS)})`);
  assert.deepEqual(result, [Object.values(GOLDEN), Object.values(GOLDEN)]);
});
