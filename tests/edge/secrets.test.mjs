// No start-up or deployment step loses a ring's secret.

import assert from 'node:assert/strict';
import {
  chmodSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { Member, nodeProgram, ringOf } from './support/members.mjs';
import { folder, Program, until } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const WRONG = 'f'.repeat(32);
const ALONE = ['--n', '1', '--r', '1', '--w', '1'];
const read = (file) => readFileSync(file, 'utf8').trim();

const LAUNCHERS = {
  async Node(data, port) {
    const flags = ['--ring', 'edge', '--name', 'A', '--listen', `127.0.0.1:${port}`];
    return { args: [await nodeProgram(), ...flags, '--data', data, ...ALONE], members: 1 };
  },
  workerd(data, port) {
    return {
      args: [inRoot('tools/run.mjs'), 'edge', '--port', `${port}`, '--data', data],
      members: 6,
    };
  },
};

for (const [runtime, launcher] of Object.entries(LAUNCHERS)) {
  test(`${runtime}: case does not matter in a secret, and a wrong one is not stored`, async (t) => {
    const [data, port] = [folder(t), await freePort()];
    const file = `${data}/secret`;
    const { args, members } = await launcher(data, port);
    const start = (DYNAMO_SECRET) => new Program(t, process.execPath, args, { DYNAMO_SECRET });
    const refused = async (secret, message) => {
      const program = start(secret);
      await program.said(message, 120_000);
      assert.notEqual((await program.over).code, 0);
    };
    const client = new Client(`http://127.0.0.1:${port}/rings/edge`, SECRET.toUpperCase());

    const first = start(SECRET.toUpperCase());
    await first.said(/Try:/, 120_000);
    await client.found();
    await client.whole(members);
    assert.equal((await client.put('k', 'milk')).status, 204);
    await first.stop();

    await refused(WRONG, /DYNAMO_SECRET differs from the secret stored in/);
    await refused('g'.repeat(32), /found a non-hex character at position 1/);
    assert.equal(read(file), SECRET);

    rmSync(file);
    await refused(WRONG, /journal belongs to another/);
    await refused(undefined, /journal belongs to another|secret is missing/);
    assert.ok(!existsSync(file), 'a secret that does not open the journal was stored');

    await start(SECRET).said(/Try:/, 120_000);
    await client.whole(members);
    assert.equal((await client.get('k')).text, 'milk');
    assert.equal(read(file), SECRET);
  });

  const skip = process.platform === 'win32' && 'Windows has no modes';
  test(`${runtime}: new and old data is private, and a pipe gets no secret`, {
    skip,
  }, async (t) => {
    const data = `${folder(t)}/data`;
    const { args } = await launcher(data, await freePort());
    const paths = () => readdirSync(data, { recursive: true }).map((name) => `${data}/${name}`);
    const isOpen = (path) => (statSync(path).mode & 0o077) !== 0;
    async function run() {
      const command = ['-c', 'umask 022 && exec "$@"', 'sh', process.execPath, ...args];
      const program = new Program(t, 'sh', command);
      await program.said(/Try:/, 120_000);
      await program.stop();
      assert.ok(!program.out.includes(read(`${data}/secret`)), program.out);
    }
    await run();
    assert.deepEqual([data, ...paths()].filter(isOpen), []);

    writeFileSync(`${data}/notes.txt`, '');
    for (const path of [data, ...paths()]) chmodSync(path, 0o755);
    await run();
    assert.deepEqual([data, ...paths()].filter(isOpen), [data, `${data}/notes.txt`]);
  });
}

test('a node joins after a mistyped secret, and restarts with the stored one', async (t) => {
  const options = { data: folder(t), flags: ALONE };
  const a = new Member(t, 'A', { ...options, port: await freePort() });
  await a.start();
  const b = new Member(t, 'B', { ...options, port: await freePort(), join: a.port });
  const args = [await nodeProgram(), ...b.args];
  for (const DYNAMO_SECRET of [WRONG, SECRET, undefined]) {
    const program = new Program(t, process.execPath, args, { DYNAMO_SECRET });
    if (DYNAMO_SECRET === WRONG) await program.said(/cannot join through .*secret/);
    else await b.client.whole(2);
    await program.stop();
  }
});

test('a wrong secret does not displace the copy of a node that has lost its journal', async (t) => {
  const [a, b] = await ringOf(t, ['A', 'B'], { flags: ALONE });
  const [wrong, copy] = [`${folder(t)}/wrong`, `${b.data}/secret`];
  writeFileSync(wrong, WRONG);
  for (const end of ['stop', 'kill']) {
    await b.process.stop();
    rmSync(`${b.data}/journal`);
    await b.configure({ flags: [...ALONE, '--secret-file', wrong] }).start();
    await b.process.said(/cannot join through .*secret/);
    await b.process[end]();
    assert.equal(read(copy), SECRET);
    if (end === 'kill') rmSync(`${b.data}/journal`);
    await b.configure({ flags: ALONE }).start();
    await b.client.whole(2);
  }

  // Without --join, the node waits under the wrong secret.
  await b.process.stop();
  rmSync(`${b.data}/journal`);
  await b.configure({ join: undefined, flags: [...ALONE, '--secret-file', wrong] }).start();
  await b.process.said(/waits for its ring/);
  await b.process.stop();
  await b.configure({ join: a.port, flags: ALONE }).start();
  await b.client.whole(2);

  // If it is killed instead, its journal stays, and the error says what to do.
  await b.process.stop();
  rmSync(`${b.data}/journal`);
  await b.configure({ join: undefined, flags: [...ALONE, '--secret-file', wrong] }).start();
  await until(() => statSync(`${b.data}/journal`).size > 0, 30_000, 'the first append');
  await b.process.kill();
  b.configure({ join: a.port, flags: ALONE });
  await assert.rejects(b.start(), /move it out of the data folder/);
  rmSync(`${b.data}/journal`);
  await b.start();
  await b.client.whole(2);

  // A secret that the ring accepts still replaces a wrong copy.
  await b.process.stop();
  rmSync(`${b.data}/journal`);
  writeFileSync(copy, WRONG);
  await b.configure({ flags: [...ALONE, '--secret-file', `${a.data}/secret`] }).start();
  await until(() => read(copy) === SECRET, 30_000, 'the copy of the secret');
});
