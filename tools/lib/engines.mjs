// @ts-check
// Runs the Rust unit tests as wasm, through wasm-pack, in Node and in every installed browser.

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
import { Trouble } from './trouble.mjs';

/**
 * @typedef {object} Engine
 * @property {string} flag Selects the engine in wasm-pack.
 * @property {string[]} [driver] wasm-pack's flag for the driver, then the programs to look for.
 * @property {() => unknown} [browser] Returns a true value if the browser is installed.
 */

/** The runner skips a test program for another engine with success, so the tests are counted. */
const TESTS_MIN = 40;

/**
 * Keeps WebKitGTK on its baseline compiler. With the optimising one it sometimes traps or computes
 * a wrong digest, and it has also trapped in safe Rust with the interpreter enabled.
 */
export const STRICT_WEBKIT = {
  JSC_useOMGJIT: 'false',
  JSC_useWasmIPInt: 'false',
  JSC_useWasmLLInt: 'false',
};

/** The unit tests are short, so optimising them takes longer than it saves. */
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
 * Other arguments go to wasm-pack.
 * @param {string[]} args
 * @param {string[]} defaults
 * @returns {Promise<number>} The exit status.
 */
export async function engines(args, defaults) {
  const { names, rest } = select(args, defaults);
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
    const others = rest.toSpliced([...rest, '--'].indexOf('--'), 0, ...cargo);
    const [program, ...line] = [...prefix, wasmPack, 'test', ...own, ...others];
    const { code, out } = await tee(program, line, { env });
    lines.push(verdict(name, code, out));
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
 * Returns a line that begins with ✓ if the runner succeeded and enough tests passed.
 * @param {string} name
 * @param {number} code
 * @param {string} out
 */
export function verdict(name, code, out) {
  const summaries = [...out.matchAll(/^test result: \w+\. (\d+) passed; (\d+) failed/gm)];
  const [passed, failed] = [1, 2].map((i) => summaries.reduce((sum, row) => sum + +row[i], 0));
  const mark = code === 0 && failed === 0 && passed >= TESTS_MIN ? '✓' : '✕';
  const tooFew = passed < TESTS_MIN ? `, at least ${TESTS_MIN} must run` : '';
  return `${mark} ${name}: ${passed} passed, ${failed} failed${tooFew}`;
}
