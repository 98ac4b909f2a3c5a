// @ts-check
// The parts of `npm test`, in the order in which they run, and the tier of each.

import { clippy, lint, precompileClippy, rustdoc, typecheck } from '../lib/checks.mjs';
import { engines } from '../lib/engines.mjs';
import { filesUnder } from '../lib/files.mjs';
import { instructions } from '../lib/instructions.mjs';
import { ensurePage } from '../lib/page.mjs';
import { wasmTarget } from '../lib/paths.mjs';
import { precompile, status, tool } from '../lib/process.mjs';
import { reportSizes } from '../lib/sizes.mjs';
import { precompileProgram } from '../lib/target.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { demandCargoTool } from '../provision/cargotools.mjs';
import { e2e } from './browser.mjs';
import { inTier } from './plan.mjs';
import { precompileReference, reference, rust, saboteurs, swarm } from './rust.mjs';
import { virtualTests } from './virtual.mjs';

/** @typedef {import('./plan.mjs').Tier} Tier */

/** Three Node processes as one ring. This file also runs on Windows. */
const QUICK_EDGE = ['tests/edge/smoke.test.mjs'];

/** @type {Record<string, import('./plan.mjs').Suite>} */
export const SUITES = {
  lint: { quick: true, run: lint },
  tools: { quick: true, run: (args) => nodeTests(testsIn('tools'), args) },
  rust: {
    quick: true,
    rest: 'conformance, properties, balance, lessons, long simulations, planted faults, doctests',
    isRustOnly: true,
    run: rust,
  },
  wasm: { quick: true, site: ensurePage, run: (args) => nodeTests(testsIn('wasm'), args) },
  www: {
    quick: true,
    rest: 'random questions and pastes, every lesson',
    site: ensurePage,
    run: www,
  },
  stack: {
    rest: 'real rings under a seeded swarm',
    site: ensurePage,
    run: (args) => virtualTests('stack/', args),
  },
  screen: {
    rest: 'what the page says to random visitors, against an oracle',
    site: ensurePage,
    run: (args) => virtualTests('screen/', args),
  },
  sizes: { rest: 'size caps of the site', site: ensurePage, run: reportSizes },
  package: {
    rest: 'the npm package, installed and used',
    site: ensurePage,
    run: (args) => nodeTests(testsIn('package'), args),
  },
  edge: { quick: true, rest: 'faults under load, workerd, Deno', site: ensurePage, run: edge },
  e2e: {
    quick: true,
    rest: 'most browser tests, and Firefox',
    site: ensurePage,
    precompile: precompileProgram,
    run: e2e,
  },
  clippy: {
    rest: 'Rust lints, native and wasm',
    isRustOnly: true,
    precompile: precompileClippy,
    run: clippy,
  },
  reference: {
    rest: 'the linearizability checker against Porcupine; public signatures',
    isRustOnly: true,
    precompile: precompileReference,
    run: reference,
  },
  rustdoc: { rest: 'warnings in the Rust documentation', isRustOnly: true, run: rustdoc },
  engines: {
    rest: 'the Rust unit tests as wasm in Node and three browsers',
    isRustOnly: true,
    precompile: precompileEngines,
    run: engines,
  },
  instructions: {
    rest: 'instruction counts under valgrind',
    isRustOnly: true,
    run: instructions,
  },
  // Only by name: these repeat tests of other parts, or use random seeds.
  saboteurs: { isRustOnly: true, run: saboteurs },
  swarm: { isRustOnly: true, run: swarm },
  'wasm-pack': { isRustOnly: true, run: engines },
};

async function precompileEngines() {
  await precompile(['build', '-p', 'runner']);
  await precompile(['build', '--tests', '--target', wasmTarget]);
  if (!process.env.CI) return;
  for (const name of ['geckodriver', 'wasm-pack']) await demandCargoTool(name).catch(() => {});
}

/**
 * @param {string[]} args
 * @param {Tier} tier
 */
async function www(args, tier) {
  const env = { TEST_TIER: tier };
  const units = tool('vitest', ['run', '--config', 'www/vite.config.ts', ...args], { env });
  const statuses = await Promise.all([units, tier === 'rest' ? 0 : typecheck()]);
  return Math.max(...statuses);
}

/**
 * Two files at a time: the tests mostly wait, but starved nodes would suspect each other.
 * @param {string[]} args
 * @param {Tier} tier
 */
function edge(args, tier) {
  const files = inTier(tier, testsIn('edge'), (file) => QUICK_EDGE.includes(file));
  return nodeTests(files, ['--test-concurrency=2', ...args]);
}

/** @param {string} folder */
function testsIn(folder) {
  return filesUnder(`tests/${folder}`, '.test.mjs');
}

/**
 * @param {string[]} files
 * @param {string[]} args
 */
function nodeTests(files, args) {
  if (files.length === 0) throw new Trouble('This part has no *.test.mjs file.');
  return status(process.execPath, ['--test', '--test-reporter=spec', ...args, ...files]);
}
