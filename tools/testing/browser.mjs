// @ts-check
// The Playwright tests, against the site in dist/.

import { skip } from '../lib/parts.mjs';
import { freePort } from '../lib/ports.mjs';
import { tool, which } from '../lib/process.mjs';
import { buildProgram } from '../lib/target.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { findPlayableFirefox, OFFLINE_FIREFOX, provisionChromium } from '../provision/browser.mjs';

const WITH_COMMAND_LINE = 'tests/e2e/scenarios/scenarios-figures.spec.ts';

/** @param {string[]} args */
const isSelection = (args) => args.some((arg) => /^(-g|--grep|--list)(=|$)/.test(arg));

/**
 * @param {string[]} files
 * @param {string[]} args
 */
export async function inChromium(files, args) {
  return playwright(files, args, {
    E2E_BROWSER: 'chromium',
    CHROME_PATH: await chromium(),
    // A selection of tests seldom needs the command line, and then runs it through cargo.
    E2E_PROGRAM:
      files.includes(WITH_COMMAND_LINE) && !isSelection(args) ? await buildProgram() : '',
  });
}

/**
 * @param {string[]} files
 * @param {string[]} args
 */
export async function inFirefox(files, args) {
  const path = await firefox();
  if (!path) return 0;
  return playwright(files, args, {
    ...OFFLINE_FIREFOX,
    E2E_BROWSER: 'firefox',
    FIREFOX_PATH: path,
  });
}

/**
 * @param {string[]} files
 * @param {string[]} args
 * @param {Record<string, string>} settings
 */
async function playwright(files, args, settings) {
  const env = {
    ...settings,
    E2E_FILES: JSON.stringify(files),
    E2E_PORT: String(await freePort()),
  };
  const config = ['--config', 'tests/e2e/playwright.config.ts'];
  return tool('playwright', ['test', ...config, ...args], { env });
}

/** @returns {Promise<string>} Prefers the headless shell, which takes less processor time. */
export async function chromium() {
  const shell = !process.env.CHROME_PATH && which('chromium-headless-shell');
  if (shell) console.log(`Browser: ${shell}`);
  return shell || provisionChromium();
}

/** @returns {Promise<string>} Firefox's path. It may be empty, except in CI. */
async function firefox() {
  const path = await findPlayableFirefox();
  const missing = 'no Firefox was found that Playwright can drive';
  if (path) console.log(`Browser: ${path}`);
  else if (process.env.CI) throw new Trouble(`CI requires Firefox, but ${missing}.`);
  else skip(missing);
  return path ?? '';
}
