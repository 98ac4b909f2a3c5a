// The unit tests as wasm, in the engines that are here: Node, Chromium, Firefox, WebKit.
//
// A test program that is not meant for an engine is skipped there with success, so what counts is
// the number in the runner's own summary.

import { dirname } from 'node:path';
import { findChromium, findFirefox } from '../provision/browser.mjs';
import { demandCargoTool, findCargoTool, pathWith } from '../provision/cargotools.mjs';
import { provisionRunner, RUNNER_ON_PATH } from '../provision/runner.mjs';
import { heading, skip } from './parts.mjs';
import { wasmTarget } from './paths.mjs';
import { isProgram, tee, which } from './process.mjs';
import { Trouble } from './trouble.mjs';

/** Fewer in an engine is a failure, whatever the runner's exit status. */
export const LEAST = 40;

const BROWSER = { WASM_BINDGEN_USE_BROWSER: '1' };

/** For the runner, however it is called. */
export const PATIENCE = {
  // On a busy machine a browser starts slowly.
  WASM_BINDGEN_TEST_TIMEOUT: '120',
  WASM_BINDGEN_TEST_DRIVER_TIMEOUT: '30',
  // A failed test is told in full by itself; where the runner was then helps nobody.
  RUST_BACKTRACE: '0',
};

/** In the order in which they run. `driver` is a variable's name and the programs to look for. */
export const ENGINES = {
  node: { env: {} },
  chromium: {
    driver: ['CHROMEDRIVER', 'chromedriver'],
    browser: findChromium,
    env: BROWSER,
  },
  firefox: {
    driver: ['GECKODRIVER', 'geckodriver'],
    browser: findFirefox,
    env: BROWSER,
  },
  webkit: {
    driver: ['SAFARIDRIVER', 'WebKitWebDriver', 'safaridriver'],
    // WebKitGTK's driver brings its own browser, which has no headless mode.
    needsScreen: process.platform === 'linux',
    env: BROWSER,
    // JavaScriptCore on Linux now and then traps where every engine goes on, with other people's
    // modules as well: https://github.com/oven-sh/bun/issues/17146
    flaw: /RuntimeError: Out of bounds memory access/,
  },
};

/** What CI may not skip: WebKit is a guest wherever it can be had. */
const REQUIRED = process.env.CI ? ['node', 'chromium', 'firefox'] : ['node'];

/** `npm test -- engines`, or some: `npm test -- engines --only=firefox`. */
export async function engines(args) {
  const only = chosen(args);
  const runner = await provisionRunner();
  // Debian 12 has no package of Firefox's driver.
  if (process.env.CI && only.includes('firefox')) await demandCargoTool('geckodriver');
  const lines = [];
  let failed = 0;
  for (const name of only) {
    const found = find(ENGINES[name]);
    if (found.missing) {
      if (REQUIRED.includes(name)) {
        failed = 1;
        lines.push(`✕ required in CI, but ${name}: ${found.missing}`);
      } else skip(`${name}: ${found.missing}`);
      continue;
    }
    heading(`engine ${name}`);
    const count = await counted(() => run(runner, found), ENGINES[name].flaw);
    if (!count.isGood) failed = 1;
    lines.push(`${count.isGood ? '✓' : '✕'} ${name.padEnd(9)} ${count.text}`);
  }
  heading('engines');
  console.log(lines.join('\n'));
  return failed;
}

/** What an engine's own known flaw has ended is played again, and the verdict says so. */
export async function counted(play, flaw, triesMax = 3) {
  for (let tries = 1; ; tries++) {
    const { code, out } = await play();
    const count = judge(code, out);
    const again = tries > 1 ? `, on attempt ${tries} after the engine crashed` : '';
    if (count.isGood || tries === triesMax || !flaw?.test(out)) {
      return { ...count, text: count.text + again };
    }
  }
}

function chosen(args) {
  const option = args.find((arg) => arg.startsWith('--only='));
  const names = option?.slice('--only='.length).split(',') ?? Object.keys(ENGINES);
  const stranger = names.find((name) => !Object.hasOwn(ENGINES, name));
  if (stranger === undefined) return names;
  const allowed = Object.keys(ENGINES).join(', ');
  throw new Trouble(`engines --only: found ${stranger}, allowed ${allowed}`, 2);
}

/** What leads the runner to an engine: variables, a program to go through; or what is missing. */
export function find({ driver, browser, needsScreen = false, env }) {
  if (!driver) return { env };
  const [variable, ...programs] = driver;
  const path = process.env[variable] ?? programs.map(findCargoTool).find(Boolean);
  if (!path || !isProgram(path)) return { missing: `its driver, ${programs[0]}, was not found` };
  if (browser && !browser()) return { missing: 'its driver is installed, but the browser is not' };
  const found = { env: { ...env, [variable]: path } };
  if (!needsScreen || process.env.DISPLAY) return found;
  // A screen of its own, on which nobody looks.
  if (which('xvfb-run')) return { ...found, through: ['xvfb-run', '-a'] };
  return { missing: 'there is no display (DISPLAY is unset), and xvfb-run is not installed' };
}

function run(runner, { env, through = [] }) {
  const line = [...through, 'cargo', 'test', '--target', wasmTarget, '--lib', RUNNER_ON_PATH];
  return tee(line[0], line.slice(1), {
    env: { PATH: pathWith(dirname(runner)), ...PATIENCE, ...env },
  });
}

/** Reads the runner's summaries; no summary is no test. */
export function judge(code, out) {
  const summaries = [...out.matchAll(/^test result: (\w+)\. (\d+) passed; (\d+) failed/gm)];
  const passed = summaries.reduce((sum, [, , count]) => sum + Number(count), 0);
  const failures = summaries.reduce((sum, [, , , count]) => sum + Number(count), 0);
  const isGood = code === 0 && failures === 0 && passed >= LEAST;
  const least = passed < LEAST ? `, at least ${LEAST} must run` : '';
  return { isGood, passed, text: `${passed} passed, ${failures} failed${least}` };
}
