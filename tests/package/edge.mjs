// @ts-check
// The command `edge` of the installed package, without workerd and with it.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { freePort } from '../../tools/lib/ports.mjs';
import { workerdPackage } from '../../www/server/cli/edge/workerd.mjs';
import { linkIn, until } from '../edge/support/programs.mjs';
import { Client } from '../edge/support/ring.mjs';
import { COMMAND, ENV, installed, run } from './support.mjs';

const RECIPE = ['--nodes', '8', '--zones', 'West,Central', '--data', '.dynamo/shop'];

/** @param {string} packed The packed file, which an earlier test writes. */
export function edgeTests(packed) {
  test('edge says how to install workerd, and then keeps a ring across a restart', async (t) => {
    const cwd = installed('edge', packed);
    const args = [...COMMAND, 'edge', ...RECIPE, '--port', `${await freePort()}`];
    const before = readdirSync(cwd);
    const { status, stdout, stderr } = run('npx', args, cwd, { ok: false });
    assert.deepEqual([status, stdout, readdirSync(cwd)], [1, '', before]);
    const [, advice = ''] = /^✕ edge needs .* with: npm (install workerd\S+)\n$/.exec(stderr) ?? [];
    assert.ok(advice, stderr);
    // CI takes the clone's version, so that a new workerd cannot change a commit's verdict.
    const wanted = process.env.CI ? advice.replace('latest', workerdPackage().version) : advice;
    run('npm', [...wanted.split(' '), '--no-audit', '--no-fund'], cwd);

    async function start() {
      const npx = spawn('npx', args, { cwd, env: ENV });
      t.after(() => npx.kill());
      let out = '';
      for (const stream of [npx.stdout, npx.stderr]) stream.on('data', (text) => (out += text));
      await until(
        () => out.includes('Stop it with'),
        120_000,
        () => out,
      );
      // The output ends only when workerd has ended too.
      const stop = () => npx.kill() && once(npx, 'close');
      return { link: new URL(linkIn(out)), stop };
    }

    const { link, stop } = await start();
    assert.match(await (await fetch(link)).text(), /<dynamo-playground page>/);
    const secret = readFileSync(join(cwd, '.dynamo/shop/secret'), 'utf8').trim();
    const client = new Client(`${link.origin}/rings/edge`, secret);
    await client.whole(8);
    assert.equal((await client.put('cart', 'milk')).status, 204);
    const second = run('npx', args, cwd, { ok: false });
    assert.match(`${second.status} ${second.stderr}`, /^1 ✕ .*\.dynamo\/shop/);
    await stop();

    const again = await start();
    assert.equal((await client.get('cart')).text, 'milk');
    await again.stop();
  });
}
