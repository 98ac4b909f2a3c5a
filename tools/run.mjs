#!/usr/bin/env node
// The one task runner behind every npm script: `node tools/run.mjs TASK [arguments]`.
//
// Nothing here, nor in what it imports, needs an installed package until `provisionPackages` ran:
// a bare clone has only Node. Tasks are imported after the check of Node's own version, so an old
// Node is told so in a sentence instead of a syntax error.

import { demandNode } from './provision/node.mjs';

const TASKS = {
  start: 'build what is missing and serve the page on 127.0.0.1 (--port N)',
  test: 'run the quick tier, or: all, rest, or parts such as rust wasm e2e',
  edge: 'a ring of three nodes on workerd (--port N, --data FOLDER)',
  node: 'a node of a real ring, or a simulated world, under Node (--help)',
  ring: 'operate a real ring: status, remove, keys, export, import (--help)',
  soak: 'what takes long, outside CI: swarm, saboteurs, mutants, ring, migration, class',
  wasm: 'build the module and its JavaScript face into www/pkg',
  build: 'write the site into dist/ and hold its sizes to their limits (--url ADDRESS)',
  single: 'write the page as one HTML file that needs no server and no network',
  prepare: 'npm asks for it: builds what the package carries, when it is to be packed',
  bench: 'the two standard workloads natively and as wasm under Node (--json, --runs N)',
  instructions: 'instructions per message, held against what is committed (--update)',
  verify: 'all tests and lints, then the audits of dependencies',
  fix: 'repair what a tool can repair: formats, lints',
};

async function main() {
  demandNode();
  const [task, ...rest] = process.argv.slice(2);
  if (!Object.hasOwn(TASKS, task ?? '')) {
    const lines = Object.entries(TASKS).map(([name, what]) => `  ${name.padEnd(14)}${what}`);
    console.error(`usage: node tools/run.mjs TASK\n\n${lines.join('\n')}`);
    process.exitCode = 2;
    return;
  }
  const { Trouble } = await import('./lib/trouble.mjs');
  try {
    const { default: run } = await import(`./tasks/${task}.mjs`);
    process.exitCode = (await run(rest)) ?? 0;
  } catch (error) {
    if (!(error instanceof Trouble)) throw error;
    console.error(`\n✕ ${error.message}`);
    process.exitCode = error.status;
  }
}

await main();
