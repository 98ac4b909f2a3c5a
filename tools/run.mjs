#!/usr/bin/env node
// The one task runner behind every npm script: `node tools/run.mjs TASK [arguments]`.
//
// Nothing here, nor in what it imports, needs an installed package until `provisionPackages` ran:
// a bare clone has only Node. Tasks are imported after the check of Node's own version, so an old
// Node is told so in a sentence instead of a syntax error.

import { demandNode } from './provision/node.mjs';

const TASKS = {
  start: 'build what is missing and serve the page on 127.0.0.1 (--port N)',
  test: 'run the quick tier; or name a tier (ci, release, all), parts (rust, e2e) or files',
  edge: 'start a ring of six nodes on workerd (--nodes N, --port N, --data FOLDER, --store-mib N)',
  node: 'start a real node, or a simulation server, under Node (--help)',
  ring: 'operate a real ring: status, health, stress, remove, keys, export, import (--help)',
  soak: 'run a long test outside CI: swarm, saboteurs, mutants, stack, ring, migration, class',
  wasm: 'build the wasm module and its JavaScript bindings into www/pkg',
  build: 'build the site into dist/ and check its size budgets (--url URL, --repository URL)',
  single: 'build the page as one HTML file that works offline',
  prepare: 'build the package’s contents (npm runs this before packing)',
  bench: 'benchmark two workloads, natively and as wasm under Node (--json, --runs N)',
  pictures: 'record the manual’s screenshots, or only the named ones',
  instructions: 'compare instructions per message with the committed baseline (--update)',
  verify: 'run all three tiers, then audit the dependencies (--offline)',
  fix: 'apply automatic formatting and lint fixes',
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
