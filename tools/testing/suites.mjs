// The parts of the tests, each ending with its own runner's summary.

import { createServer } from 'node:net';
import { findPlayableFirefox, provisionChromium } from '../provision/browser.mjs';
import { demandCargoTool } from '../provision/cargotools.mjs';
import { engines } from './engines.mjs';
import { filesUnder } from './files.mjs';
import { instructions } from './instructions.mjs';
import { inRoot } from './paths.mjs';
import { status, tool } from './process.mjs';
import { Trouble } from './trouble.mjs';
import { wasmPack } from './wasmpack.mjs';

const NATIVE = { tools, rust, instructions };
export const PARTS = { ...NATIVE, engines: inEngines, wasm, package: packed, edge, www, e2e };
/** Only run when asked for by name: what takes chance, and the same tests by another road. */
export const EXTRA = { saboteurs, swarm, 'wasm-pack': wasmPack };

/** With the faults that can be planted: one build for all. The engines play units without them. */
const RUST = ['test', '--features', 'saboteurs'];

async function rust(args) {
  return status('cargo', [...RUST, '--no-fail-fast', ...args]);
}

/** On CI by wasm-pack itself, as people do it, and then in WebKit, which it does not know. */
async function inEngines(args) {
  if (!process.env.CI || args.length > 0) return engines(args);
  await demandCargoTool('geckodriver');
  const failed = await wasmPack();
  return (await engines(['--only=webkit'])) || failed;
}

/** How long fresh hostile runs are played. */
const SWARM_SECONDS = 150;

/** What makes more is cut short: a few rings, overrun for one hot key, would take many minutes. */
const SWARM_EVENTS = 200_000;

/** Hostile runs of seeds that nobody has played: they begin with the present second. */
async function swarm(args) {
  const first = Math.floor(Date.now() / 1000) * 1000;
  const seeds = `${first}..${first + 1_000_000}`;
  console.log(`Fresh seeds from ${first} on, for ${SWARM_SECONDS} seconds`);
  const limits = ['--seconds', `${SWARM_SECONDS}`, '--events', `${SWARM_EVENTS}`];
  const options = ['--seeds', seeds, ...limits, ...args];
  return status('cargo', ['run', '--', 'swarm', ...options]);
}

/** Those of the Rust tests that plant faults and see them caught. */
async function saboteurs(args) {
  // Those that one call of a node shows, and then those that need a whole run.
  const inOneCall = await status('cargo', [...RUST, '--lib', 'planted']);
  return inOneCall || status('cargo', [...RUST, '--test', 'saboteurs', ...args]);
}

/** The task runner's own. */
async function tools(args) {
  return nodeTests('tests/tools', args);
}

/** The module under Node. */
async function wasm(args) {
  return nodeTests('tests/wasm', args);
}

/** The package, installed where nobody knows this clone. */
async function packed(args) {
  return nodeTests('tests/package', args);
}

/** The hosts of www/server on the real runtimes: workerd, Deno, Node. One file at a time. */
async function edge(args) {
  return nodeTests('tests/edge', ['--test-concurrency=1', ...args]);
}

/** A run of no files would pass, so it is refused. */
function nodeTests(folder, args) {
  const files = filesUnder(folder, '.test.mjs').map(inRoot);
  if (files.length === 0) throw new Trouble(`${folder} holds no *.test.mjs`);
  return status(process.execPath, ['--test', '--test-reporter=spec', ...args, ...files]);
}

async function www(args) {
  const types = await typecheck();
  const files = ['src', 'server', 'shared'].flatMap((one) => filesUnder(`www/${one}`, '.test.ts'));
  if (files.length === 0) console.log('No unit tests in www.');
  const units = files.length > 0 ? await vitest(args) : 0;
  return types || units;
}

function vitest(args) {
  return tool('vitest', ['run', '--config', 'www/vite.config.ts', ...args]);
}

/** Each is a world of its own: what a page, Playwright, Node and workerd know by name differs. */
const TYPED = [
  'www/tsconfig.json',
  'tests/e2e/tsconfig.json',
  'www/server/tsconfig.json',
  'www/server/adapters/workerd/tsconfig.json',
];

export async function typecheck() {
  let failed = 0;
  for (const project of TYPED) failed = (await tool('tsc', ['--noEmit', '-p', project])) || failed;
  if (failed === 0) console.log('✓ types');
  return failed;
}

async function e2e(args) {
  const firefox = await findPlayableFirefox();
  if (!firefox && process.env.CI) throw new Trouble('CI plays in Firefox too, and none was found.');
  const env = {
    CHROME_PATH: await provisionChromium(),
    FIREFOX_PATH: firefox ?? '',
    E2E_PORT: String(await freePort()),
  };
  if (firefox) console.log(`Browser: ${firefox}, without axe and emulated touch and media`);
  else console.log('– skipped: no Firefox that can be played (firefox, firefox-esr)');
  const config = ['--config', 'tests/e2e/playwright.config.ts'];
  const play = (more) => tool('playwright', ['test', ...config, ...args, ...more], { env });
  const until = Number(process.env.CI_UNTIL);
  return until ? playUntil(until, play) : play([]);
}

const shards = (project, count) =>
  Array.from({ length: count }, (_, i) => [`--project=${project}`, `--shard=${i + 1}/${count}`]);
/** In pieces of some minutes each: what most people have comes first. */
const PIECES = [...shards('chromium', 4), ...shards('firefox', 2)];

/**
 * A run of CI that takes too long counts for nothing, and its machine may be slow that day. So no
 * piece begins after `until`, in seconds since 1970; what was not played is told.
 */
export async function playUntil(until, play, now = () => Date.now() / 1000) {
  const left = [];
  let failed = 0;
  for (const piece of PIECES) {
    if (now() < until) failed = (await play(piece)) || failed;
    else left.push(piece.join(' ').replaceAll('--', ''));
  }
  if (left.length > 0) console.log(`– not played, as the time was over: ${left.join('; ')}`);
  return failed;
}

function freePort() {
  return new Promise((resolve, reject) => {
    const probe = createServer();
    probe.on('error', reject);
    probe.listen(0, '127.0.0.1', () => {
      const { port } = probe.address();
      probe.close(() => resolve(port));
    });
  });
}
