// @ts-check
// How each part of `npm test` runs, in the order in which they run. `tiers.mjs` says when.

import { clippy, clippyTools, lint, rustdoc, typecheck } from '../lib/checks.mjs';
import { engines, precompileEngines } from '../lib/engines.mjs';
import { instructions } from '../lib/instructions.mjs';
import { skip } from '../lib/parts.mjs';
import { status, tool } from '../lib/process.mjs';
import { reportSizes } from '../lib/sizes.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { provisionComponent } from '../provision/rust.mjs';
import { hasDebianPackages, provisionAccess } from './access.mjs';
import { chromium, inChromium, inFirefox } from './browser.mjs';
import { doctests, reference, rust, swarm } from './rust.mjs';
import { saboteurs } from './saboteurs.mjs';
import { virtualTests } from './virtual.mjs';

/** @typedef {import('../lib/process.mjs').Exec} Exec */
/**
 * @typedef {object} Suite
 * @property {'packages' | 'modules' | 'site'} [needs] Each includes those before it, and cargo.
 * @property {boolean} [isRelease] Whether it is meaningless without the release modules.
 * @property {boolean} [isBackground] Whether it may be starved, because it has no time limit.
 * @property {() => Promise<unknown>} [provision] Installs its tools before any long build.
 * @property {(exec: Exec) => Promise<unknown>} [precompile] Fills cargo's cache for `run`.
 * @property {(files: string[], args: string[], exec?: Exec) => Promise<number> | number} run
 * Returns an exit status. A background part starts its programs with `exec`.
 */

/** @type {Record<string, Suite>} */
export const SUITES = {
  lint: { needs: 'packages', provision: () => provisionComponent('rustfmt'), run: lint },
  tools: { needs: 'packages', run: nodeTests },
  wasm: { needs: 'modules', run: nodeTests },
  types: { needs: 'modules', run: typecheck },
  www: { needs: 'modules', run: (files, args) => unitTests(files, args) },
  stack: { needs: 'modules', run: (files, args) => virtualTests(files, args) },
  screen: { needs: 'modules', run: (files, args) => virtualTests(files, args) },
  seeds: { needs: 'modules', run: withAllSeeds },
  sizes: { needs: 'site', isRelease: true, run: reportSizes },
  package: { needs: 'site', isRelease: true, run: nodeTests },
  edge: { needs: 'modules', run: nodeTests },
  e2e: { needs: 'site', provision: chromium, run: inChromium },
  firefox: { needs: 'site', run: inFirefox },
  access: { needs: 'site', provision: provisionAccess, run: accessTests },
  // It uses one core, and leaves the other to the parts below.
  'wasm-pack': {
    needs: 'packages',
    precompile: precompileEngines,
    run: (_, args) => engines(args, ['chromium']),
  },
  rust: { isBackground: true, run: rust },
  doctests: { isBackground: true, run: (_, args, exec) => doctests(args, exec) },
  clippy: { isBackground: true, run: (_, __, exec) => clippy(exec) },
  'clippy-tools': { isBackground: true, run: (_, __, exec) => clippyTools(exec) },
  rustdoc: { isBackground: true, run: (_, __, exec) => rustdoc(exec) },
  reference: { isBackground: true, run: reference },
  saboteurs: { isBackground: true, run: (_, args, exec) => saboteurs(args, exec) },
  engines: { needs: 'packages', run: (_, args) => engines(args, ['node', 'firefox', 'webkit']) },
  instructions: {
    precompile: (exec) => exec('cargo', ['build', '--release']),
    run: (_, args) => instructions(args),
  },
  // In no tier, because it uses random seeds.
  swarm: { run: (_, args) => swarm(args) },
};

/**
 * @param {string[]} files
 * @param {string[]} args
 * @param {Record<string, string>} settings
 */
function unitTests(files, args, settings = {}) {
  const env = { ...settings, UNIT_FILES: JSON.stringify(files) };
  return tool('vitest', ['run', '--config', 'www/vite.config.ts', ...args], { env });
}

/** @type {Suite['run']} */
async function withAllSeeds(files, args) {
  const env = { ALL_SEEDS: '1' };
  const units = files.filter((file) => file.startsWith('www/'));
  const others = files.filter((file) => !units.includes(file));
  const failed = units.length > 0 ? await unitTests(units, args, env) : 0;
  return (others.length > 0 ? await virtualTests(others, args, env) : 0) || failed;
}

/** @type {Suite['run']} */
function accessTests(files, args) {
  if (hasDebianPackages()) return nodeTests(files, ['--test-concurrency=1', ...args]);
  skip('Orca and Firefox’s translator are installed from Debian’s packages');
  return 0;
}

/** The slowest file compiles the quick and the release modules, with their dependencies. */
const FILE_LIMIT_MS = 25 * 60_000;

/**
 * Two files at a time, on any machine: starved nodes would suspect each other.
 * @type {Suite['run']}
 */
function nodeTests(files, args) {
  // Without a file, Node would search the whole repository for tests.
  if (files.length === 0) throw new Trouble('This part has no test file.');
  const options = ['--test', '--test-reporter=spec', '--test-concurrency=2'];
  // A failed test can leave a timer behind. `--test-force-exit` would skip tests after an `await`.
  const limit = `--test-timeout=${FILE_LIMIT_MS}`;
  return status(process.execPath, [...options, limit, ...args, ...files]);
}
