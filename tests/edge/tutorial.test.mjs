// Runs the commands of docs/getting-started/tutorial.md, and compares their output with the page's.
// Only the ports and the folder differ.

import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { folder, Program, until } from './support/programs.mjs';
import { freePort } from './support/ring.mjs';

/** A block of commands with the output after it, or the instruction to stop a node. */
const STEP = /```sh\n(.*?)```(?:\s*```text\n(.*?)```)?|Press Ctrl\+C in the terminal of (\w)/gs;

/**
 * Hides what the tutorial says may differ: counts that depend on the placement of partitions, and
 * epochs and the boundary between siblings. A count of zero stays, so missing keys or hints are noticed.
 */
const comparable = (output) =>
  output
    .replace(/(?<=^\w +up +|stores )[1-9]\d*|[1-9]\d*(?= with a copy| under-)/gm, 'SOME')
    .replace(/[1-9]\d*(?= of \d+ keys.*hint)/g, 'SOME')
    .replace(/(?<=--sibling-)[\da-f]+/g, '…')
    .replace(/(?<=~)[\da-f]{8}(?=":)/g, 'EPOCH')
    .replace(/ +/g, ' ')
    .replaceAll('\r', '')
    .trim();

test('every command of the tutorial prints what the tutorial shows', async (t) => {
  const data = folder(t);
  const ports = { 7001: await freePort(), 7002: await freePort(), 7003: await freePort() };
  const read = (name) =>
    readFileSync(inRoot(`docs/${name}.md`), 'utf8')
      .replaceAll('\r\n', '\n')
      .replaceAll('.dynamo/tutorial', data)
      .replace(/--name (\w)/g, `$& --data ${data}/$1`)
      .replace(/(?<=:)700[123]/g, (port) => ports[port]);
  const page = read('getting-started/tutorial');

  // The fourth terminal keeps its variables in a file.
  const state = `${data}/variables`;
  const type = async (commands) => {
    const script = `set -ae; touch ${state}; . ${state}; trap 'export -p >${state}' EXIT\n${commands}`;
    const shell = new Program(t, 'sh', ['-c', script]);
    const { code } = await shell.over;
    // `--wait` reports its progress on standard error.
    return { code, output: comparable(shell.out.replace(/^Waiting: .*\n/gm, '')) };
  };

  const nodes = new Map();
  const start = async (name, command) => {
    const program = new Program(t, 'sh', ['-c', command]);
    nodes.set(name, { program, command });
    await program.said(RegExp(`Node ${name} at`), 120_000);
  };
  const stop = async (name) => {
    const { program } = nodes.get(name);
    process.kill(-program.child.pid, 'SIGINT');
    await program.over;
  };
  let compared = 0;
  for (const [, commands, shown = '', stopped] of page.matchAll(STEP)) {
    const name = /^npm run -s node .*--name (\w)/.exec(commands ?? '')?.[1];
    if (stopped) await stop(stopped);
    else if (name) await start(name, commands);
    else {
      // The reader is told to repeat these two commands while the ring changes.
      const isRepeated = /ring -- (status|health)\n$/.test(commands);
      let result;
      const isDone = async () => {
        result = await type(commands);
        return !isRepeated || result.output === comparable(shown);
      };
      await until(isDone, 60_000, () => `${shown}instead of\n${result.output}`);
      assert.equal(result.output, comparable(shown), commands);
      assert.equal(result.code, shown.includes('is degraded') ? 1 : 0, commands);
      if (shown) compared += 1;
    }
  }
  assert.equal(compared, page.split('```text').length - 1, 'an output follows no command');
  assert.deepEqual([...nodes.keys()], ['A', 'B', 'C']);

  await t.test('the founder is lost, the others restart, and it is replaced', async () => {
    await stop('A');
    rmSync(`${data}/A`, { recursive: true });
    for (const name of 'BC') {
      await stop(name);
      await start(name, nodes.get(name).command);
    }
    await start('A', /## Replace a node.*?```sh\n(.*?)```/s.exec(read('guides/operations'))[1]);
    const { output } = await type('npm run -s ring -- health --wait 90');
    assert.match(output, /is healthy.\n3 members; 200 of 200 keys/);
  });
});
