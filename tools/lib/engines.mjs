// @ts-check
// Runs the Rust tests as wasm, through wasm-pack, in Node and in every installed browser.

import { dirname } from 'node:path';
import { findChromium, findFirefox } from '../provision/browser.mjs';
import {
  demandCargoTool,
  findCargoTool,
  pathWith,
  provisionCargoTool,
} from '../provision/cargotools.mjs';
import { provisionRunner, runnerOption } from '../provision/runner.mjs';
import { heading, skip } from './parts.mjs';
import { wasmTarget } from './paths.mjs';
import { tee, which } from './process.mjs';
import { withRelay } from './test-relay.mjs';
import { Trouble } from './trouble.mjs';

/**
 * @typedef {object} Engine
 * @property {string} flag Selects the engine in wasm-pack.
 * @property {string[]} [driver] wasm-pack's flag for the driver, then the programs to look for.
 * @property {() => unknown} [browser] Returns a true value if the browser is installed.
 */

/** The runner skips a test program for another engine with success, so the tests are counted. */
const TESTS_MIN = 40;
/** The modules of tests/rust/ring, which every browser must run. */
const TRANSPORTS = ['broadcast_channel', 'web_socket'];

/**
 * Keeps WebKitGTK on its baseline compiler. With the optimising one it sometimes traps or computes
 * a wrong digest, and it has also trapped in safe Rust with the interpreter enabled.
 */
export const STRICT_WEBKIT = {
  JSC_useOMGJIT: 'false',
  JSC_useWasmIPInt: 'false',
  JSC_useWasmLLInt: 'false',
};

/**
 * The unit tests are short, so optimising them takes longer than it saves. A direct `wasm-pack test`
 * optimises: Cargo has no profile for one target, and the native tests and the modules need it.
 */
const UNOPTIMISED = '--config=profile.dev.opt-level=0';

const RUNNER_ENV = {
  // A backtrace would show the runner, not the failed test.
  RUST_BACKTRACE: '0',
  ...STRICT_WEBKIT,
};

/** @type {Record<string, Engine>} */
const ENGINES = {
  node: { flag: '--node' },
  chromium: { flag: '--chrome', driver: ['--chromedriver', 'chromedriver'], browser: findChromium },
  firefox: { flag: '--firefox', driver: ['--geckodriver', 'geckodriver'], browser: findFirefox },
  webkit: { flag: '--safari', driver: ['--safaridriver', 'WebKitWebDriver', 'safaridriver'] },
};
const REQUIRED = process.env.CI ? ['node', 'chromium'] : ['node'];

/**
 * Runs the engines that `--only=firefox` or wasm-pack's own flags name, or else the default ones.
 * `partition` says what the other arguments mean.
 * @param {string[]} args
 * @param {string[]} defaults
 * @returns {Promise<number>} The exit status.
 */
export async function engines(args, defaults) {
  const { names, rest } = select(args, defaults);
  const { options, filters } = partition(rest);
  const isFiltered = filters.length > 0 || options.some((it) => /^--(lib|test)(=|$)/.test(it));
  const wasmPack = await demandCargoTool('wasm-pack');
  // Debian 12 has no package of Firefox's driver.
  if (names.includes('firefox') && findFirefox()) await provisionCargoTool('geckodriver');
  // wasm-pack downloads no runner if it finds the right version on PATH.
  const env = { ...RUNNER_ENV, PATH: pathWith(dirname(await provisionRunner())) };
  const lines = [];
  for (const name of names) {
    const { flag, driver: [driverFlag] = [] } = ENGINES[name];
    const given = rest.includes(driverFlag) ? rest[rest.indexOf(driverFlag) + 1] : undefined;
    const { missing, driver, prefix = [] } = locate(name, given);
    if (missing) {
      const isRequired = REQUIRED.includes(name) || args.includes(flag);
      if (isRequired) lines.push(`✕ ${name}: ${missing}`);
      else skip(`${name}: ${missing}`);
      continue;
    }
    heading(`wasm-pack test ${flag}`);
    const own = [flag, ...(driver ? ['--headless'] : [])];
    if (driver && !given) own.push(driverFlag, driver);
    // Options for cargo go after wasm-pack's own, and before those for the tests.
    const cargo = [UNOPTIMISED, runnerOption({ inBrowser: Boolean(driver) })];
    // The tests over WebSocket are marked as ignored, because they need the relay.
    const ignored = filters.some((it) => /^--(include-)?ignored$/.test(it))
      ? []
      : ['--include-ignored'];
    const others = [...options, ...cargo, '--', ...ignored, ...filters];
    const [program, ...line] = [...prefix, wasmPack, 'test', ...own, ...others];
    const { code, out } = await withRelay(() => tee(program, line, { env }));
    lines.push(verdict(name, code, out, isFiltered));
  }
  heading('engines');
  console.log(lines.join('\n'));
  return lines.every((line) => line.startsWith('✓')) ? 0 : 1;
}

/** @param {import('./process.mjs').Exec} exec */
export async function precompileEngines(exec) {
  await exec('cargo', ['build', '-p', 'runner']);
  await exec('cargo', ['build', '--tests', '--target', wasmTarget, UNOPTIMISED]);
  // Elsewhere the installation needs the user's consent.
  if (process.env.CI) await provisionCargoTool('wasm-pack', exec).catch(() => {});
}

/**
 * @param {string[]} args
 * @param {string[]} defaults
 * @returns {{ names: string[], rest: string[] }}
 */
export function select(args, defaults) {
  const all = Object.keys(ENGINES);
  const only = args.find((arg) => arg.startsWith('--only='));
  const flagged = all.filter((name) => args.includes(ENGINES[name].flag));
  const names =
    only?.slice('--only='.length).split(',') ?? (flagged.length > 0 ? flagged : defaults);
  const unknown = names.find((name) => !all.includes(name));
  if (unknown !== undefined) {
    throw new Trouble(`engines --only: found ${unknown}, allowed ${all.join(', ')}`, 2);
  }
  const used = [only, '--headless', ...all.map((name) => ENGINES[name].flag)];
  return { names, rest: args.filter((arg) => !used.includes(arg)) };
}

/**
 * Separates the options for wasm-pack and cargo from the arguments for the tests. Those are a name
 * at the start, and everything after `--`.
 * @param {string[]} args
 * @returns {{ options: string[], filters: string[] }}
 */
export function partition(args) {
  const end = [...args, '--'].indexOf('--');
  const start = end > 0 && !args[0].startsWith('-') ? 1 : 0;
  const filters = [...args.slice(0, start), ...args.slice(end + 1)];
  return { options: args.slice(start, end), filters };
}

/**
 * Returns an engine's driver and the command that provides a display, or what is missing.
 * @param {string} name
 * @param {string} [given] The driver's path.
 * @returns {{ missing?: string, driver?: string, prefix?: string[] }}
 */
export function locate(name, given) {
  const { driver: [, ...programs] = [], browser } = ENGINES[name];
  if (programs.length === 0) return {};
  const driver = given ?? programs.map(findCargoTool).find(Boolean);
  if (!driver) return { missing: `its driver, ${programs[0]}, was not found` };
  if (browser && !browser()) return { missing: 'its driver is installed, but the browser is not' };
  // WebKitGTK has no headless mode.
  if (name !== 'webkit' || process.platform !== 'linux' || process.env.DISPLAY) return { driver };
  if (which('xvfb-run')) return { driver, prefix: ['xvfb-run', '-a'] };
  return { missing: 'there is no display (DISPLAY is unset), and xvfb-run is not installed' };
}

/**
 * Returns a line that begins with ✓ if the runner succeeded, and left out no test that it should run.
 * @param {string} name
 * @param {number} code
 * @param {string} out
 * @param {boolean} isFiltered Whether the user has selected some of the tests.
 */
export function verdict(name, code, out, isFiltered = false) {
  const summary = /^test result: \w+\. (\d+) passed; (\d+) failed; (\d+) ignored/gm;
  const rows = [...out.matchAll(summary)];
  const [passed, failed, ignored] = [1, 2, 3].map((i) => rows.reduce((sum, it) => sum + +it[i], 0));
  const gaps = ignored > 0 ? [`${ignored} ignored`] : [];
  if (isFiltered) {
    if (passed + failed === 0) gaps.push('no test ran');
  } else if (passed < TESTS_MIN) {
    gaps.push(`at least ${TESTS_MIN} must run`);
  } else if (ENGINES[name].driver) {
    const absent = TRANSPORTS.filter((transport) => !out.includes(`test ${transport}::`));
    gaps.push(...absent.map((transport) => `no test of ${transport} ran`));
  }
  const mark = code === 0 && failed === 0 && gaps.length === 0 ? '✓' : '✕';
  return [`${mark} ${name}: ${passed} passed`, `${failed} failed`, ...gaps].join(', ');
}
