// `npm run node` and `npm run edge` have the same guards, and each guard prints one message.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { describe, test } from 'node:test';
import { statusWhen, tryRing } from './support/operator.mjs';
import { folder, Program, until } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const TRAP = new URL('support/trap.mjs', import.meta.url).href;
const FULL_DISK = new URL('support/full-disk.mjs', import.meta.url).href;

const HOSTS = {
  node: {
    flags: (port) => ['--ring', 'edge', '--name', 'A', '--n', '1', '--listen', `127.0.0.1:${port}`],
    members: 1,
    journals: 'journal',
    crash: ({ child }) => child.kill('SIGUSR2'),
    nodeArgs: ['--import', TRAP],
  },
  edge: {
    flags: (port) => ['--nodes', '3', '--port', `${port}`],
    members: 3,
    journals: 'objects',
    crash: ({ child }) => process.kill(workerdOf(child.pid), 'SIGKILL'),
    nodeArgs: [],
  },
};

/** Returns the id of the workerd process that is a child of `parent`. */
function workerdOf(parent) {
  const isChild = (pid) => {
    try {
      return RegExp(`\\(workerd\\) . ${parent} `).test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
    } catch {
      return false;
    }
  };
  return Number(readdirSync('/proc').find(isChild) ?? assert.fail('workerd is not running'));
}

/** Waits until the command and all processes that share its output have ended. */
const ended = (program) =>
  until(
    () => program.ended,
    60_000,
    () => `the end of ${program.out}`,
  );

async function assertStops(program, status, message) {
  assert.equal((await ended(program)).code, status, program.out);
  assert.equal(program.out.match(/✕/g)?.length, 1, program.out);
  assert.match(program.out.trim().split('\n').at(-1), message);
  assert.doesNotMatch(program.out, /^\s+at |kj::|stack:/m);
}

for (const [task, host] of Object.entries(HOSTS)) {
  /** Returns a new folder and port, and functions that run the host there. */
  async function setUp(t) {
    const [data, port] = [`${folder(t)}/data`, await freePort()];
    const client = new Client(`http://127.0.0.1:${port}/rings/edge`);
    const direct = [process.execPath, ...host.nodeArgs, 'tools/run.mjs', task];
    const run = (flags = [], [command, ...args] = direct) => {
      const env = { DYNAMO_SECRET: SECRET };
      return new Program(t, command, [...args, ...host.flags(port), '--data', data, ...flags], env);
    };
    const start = async (...options) => {
      const program = run(...options);
      await program.said(/Try:/, 300_000);
      await client.found();
      await statusWhen(client, ({ problem }) => !problem);
      return program;
    };
    return { data, port, client, run, start };
  }

  describe(`npm run ${task}`, () => {
    test('a second owner of the folder is refused, on any port', async (t) => {
      const { client, run, start } = await setUp(t);
      const first = await start();
      const message = RegExp(
        `locked by the running process ${first.child.pid}; stop it, or .*--data$`,
      );
      await assertStops(run(), 1, message);
      await assertStops(run(host.flags(await freePort())), 1, message);
      assert.equal((await client.put('k', 'milk')).status, 204);
      // Ctrl+C signals the whole group, and is no fault.
      process.kill(-first.child.pid, 'SIGINT');
      assert.equal((await ended(first)).code, 0);
      assert.doesNotMatch(first.out, /✕/);
    });

    test('a taken port is refused', async (t) => {
      const { port, run } = await setUp(t);
      const server = createServer().listen(port, '127.0.0.1');
      t.after(() => server.close());
      await once(server, 'listening');
      await assertStops(run(), 1, RegExp(`${port}, which is already in use, allowed a free port`));
    });

    test('it stops when its folder or its journal is deleted or replaced', async (t) => {
      const { data, start } = await setUp(t);
      const journals = `${data}/${host.journals}`;
      const remove = (path) => () => rmSync(path, { recursive: true, maxRetries: 5 });
      const replace = () => {
        renameSync(journals, `${journals}.old`);
        cpSync(`${journals}.old`, journals, { recursive: true });
      };
      for (const [damage, message] of [
        [remove(data), /has stopped, because its folder .* was deleted/],
        [remove(journals), /has stopped, because .* journal was deleted/],
        [replace, /has stopped, because .* journal was replaced/],
      ]) {
        const program = await start();
        // The host must not see the damage half done.
        process.kill(-program.child.pid, 'SIGSTOP');
        damage();
        process.kill(-program.child.pid, 'SIGCONT');
        await assertStops(program, 1, message);
      }
    });

    const LINUX = { skip: process.platform !== 'linux' && 'it finds workerd in /proc' };
    test('it stops when its runtime dies', LINUX, async (t) => {
      const program = await (await setUp(t)).start();
      host.crash(program);
      await assertStops(program, 70, /because (its wasm module crashed|workerd has ended).*again$/);
    });

    test('killing npm or the command frees the port and the folder, and loses nothing', async (t) => {
      const { client, start } = await setUp(t);
      const npm = await start([], ['npm', 'run', '-s', task, '--']);
      assert.equal((await client.put('first', 'milk')).status, 204);
      npm.child.kill('SIGKILL');
      await assertStops(npm, null, /the process that started this command has ended/);

      const command = await start();
      assert.equal((await client.put('second', 'eggs')).status, 204);
      command.child.kill('SIGKILL');
      await ended(command);

      await start();
      assert.equal((await client.get('first')).text, 'milk');
      assert.equal((await client.get('second')).text, 'eggs');
    });

    test('a full disk is named, and no further put is acknowledged', async (t) => {
      const { client, start } = await setUp(t);
      const program = await start(
        [],
        [process.execPath, '--import', FULL_DISK, 'tools/run.mjs', task],
      );
      program.child.kill('SIGUSR2');
      await program.said(/the disk of .* is full; free space there/);
      if (task === 'edge') await assertStops(program, 1, /start it again$/);
      else assert.equal((await client.put('k', 'milk')).status, 503);
    });

    test('a full store names its limit, and the advice works', async (t) => {
      const { client, run, start } = await setUp(t);
      await assertStops(run(['--store-mib', '513']), 2, /found 513, allowed 1 to 512/);
      const program = await start(['--store-mib', '1']);
      const put = (key) => client.put(key, 'x'.repeat(400_000));
      for (const key of 'abc') assert.equal((await put(key)).status, 204);
      const { problem } = await statusWhen(client, (s) => s.full_nodes.length === host.members);
      assert.match(problem, /storage limit of 1 MiB/);
      const refused = await put('d');
      assert.equal(refused.status, 503);
      const reports = [await tryRing(client, ['health']), await tryRing(client, ['status'])];
      for (const text of [refused.text, program.out, ...reports.map(({ stdout }) => stdout)]) {
        assert.match(text, /storage limit of 1 MiB; delete some keys.*--store-mib/);
        assert.doesNotMatch(text, /the disk|free space/);
      }
      assert.equal((await client.get('a')).status, 200);
      assert.equal((await client.delete('a')).status, 204);
      await program.stop();

      await start(['--store-mib', '3']);
      for (const key of 'def') assert.equal((await put(key)).status, 204);
    });
  });
}
