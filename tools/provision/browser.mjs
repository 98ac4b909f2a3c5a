// A Chromium for the tests in a browser, and the Firefox that is there.
//
// Order: CHROME_PATH, the system's, the npm package with a headless build for Linux, Playwright's
// own download. Gives the path of the program, or undefined when Playwright has its own.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inRoot } from '../lib/paths.mjs';
import { capture, isProgram, tool, which } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { provisionPackages } from './packages.mjs';

const PACKAGE = '@sparticuz/chromium';
const VERSION = '147.0.0';
// Under target/, because `npm ci` empties node_modules.
const FOLDER = inRoot('target/browser');

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
const CHROMIUMS = {
  darwin: [
    'Google Chrome.app/Contents/MacOS/Google Chrome',
    'Chromium.app/Contents/MacOS/Chromium',
  ],
  win32: ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'],
};
const FIREFOXES = {
  darwin: ['Firefox.app/Contents/MacOS/firefox'],
  win32: ['Mozilla Firefox/firefox.exe'],
};

/**
 * Finds an application that is installed for this user or for all. The folders of Windows are those
 * that Playwright searches for its channel `chrome`.
 * @param {Record<string, string[]>} applications Relative paths for each system, the best first.
 */
function findApplication(applications) {
  const { platform, env } = process;
  const folders =
    platform === 'win32'
      ? [env.LOCALAPPDATA, env.PROGRAMFILES, env['PROGRAMFILES(X86)']].filter(Boolean)
      : [join(homedir(), 'Applications'), '/Applications'];
  return (applications[platform] ?? [])
    .flatMap((path) => folders.map((folder) => join(folder, path)))
    .find(isProgram);
}

/** The system's Firefox, or undefined: it is used where it is, and not fetched. */
export function findFirefox() {
  const path = process.env.FIREFOX_PATH;
  if (path && !isProgram(path))
    throw new Trouble(`FIREFOX_PATH does not point to a program: ${path}`);
  return path || which('firefox') || which('firefox-esr') || findApplication(FIREFOXES);
}

/** Without this, Firefox ignores its driver's setting, and polls Mozilla's settings server. */
export const OFFLINE_FIREFOX = { MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' };

/** @param {string | undefined} executablePath */
export async function launchFirefox(executablePath) {
  const { firefox } = await import('@playwright/test');
  const env = { ...process.env, ...OFFLINE_FIREFOX };
  return firefox.launch({ channel: 'moz-firefox', executablePath, env });
}

/** Like `findFirefox`, unless it is too old: Playwright speaks to it with commands that are quite new. */
export async function findPlayableFirefox() {
  const path = findFirefox();
  if (!path) return undefined;
  try {
    const browser = await launchFirefox(path);
    await browser.close();
    return path;
  } catch (error) {
    console.log(
      `Playwright cannot drive ${path}; try a newer version: ${error.message.split('\n')[0]}`,
    );
    return undefined;
  }
}

/** The one that is here: CHROME_PATH, or the system's. */
export function findChromium() {
  return chosen() ?? system();
}

export async function provisionChromium() {
  const found = findChromium();
  if (found) return announce(found);
  await provisionPackages();
  const own = await playwrightsOwn();
  if (own) return announce(own);
  const packaged = await fromPackage();
  if (packaged) return announce(packaged);
  return announce(await download());
}

function announce(path) {
  console.log(`Browser: ${path}`);
  return path;
}

function chosen() {
  const path = process.env.CHROME_PATH;
  if (path && !isProgram(path))
    throw new Trouble(`CHROME_PATH does not point to a program: ${path}`);
  return path || undefined;
}

function system() {
  const named = NAMES.map((name) => which(name)).find(Boolean);
  return named ?? findApplication(CHROMIUMS);
}

async function playwrightsOwn() {
  const { chromium } = await import('@playwright/test');
  const path = chromium.executablePath();
  if (!existsSync(path)) return undefined;
  if (process.platform !== 'linux' || capture(path, ['--version']).ok) return path;
  throw new Trouble(
    'Playwright’s Chromium does not start. Install your distribution’s Chromium or, on Debian and ' +
      'Ubuntu, the missing libraries with:\n\n    npx playwright install-deps chromium\n',
  );
}

/** Undefined where the package has no build for this machine, or does not run on it. */
async function fromPackage() {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined;
  const manifest = `${FOLDER}/package.json`;
  if (!existsSync(`${FOLDER}/node_modules/${PACKAGE}`)) {
    console.log(`No Chromium found: fetching ${PACKAGE} ${VERSION} …`);
    const args = ['install', '--prefix', FOLDER, '--no-save', `${PACKAGE}@${VERSION}`];
    const { ok, err } = capture('npm', [...args, '--no-audit', '--no-fund', '--loglevel=error']);
    if (!ok) {
      console.log(`${PACKAGE} could not be fetched: ${err.trim().split('\n')[0]}`);
      return undefined;
    }
  }
  const entry = createRequire(manifest).resolve(PACKAGE);
  const { default: chromium } = await import(pathToFileURL(entry).href);
  const path = await chromium.executablePath();
  // It brings no shared libraries: on a bare machine it may be unable to start.
  if (capture(path, ['--version']).ok) return path;
  console.log(`${PACKAGE} does not start on this machine.`);
  return undefined;
}

async function download() {
  console.log('Fetching Playwright’s Chromium …');
  if ((await tool('playwright', ['install', 'chromium'])) !== 0) {
    throw new Trouble(
      'Playwright’s Chromium could not be fetched (npx playwright install chromium). ' +
        'Install Chromium or Chrome yourself, or set CHROME_PATH.',
    );
  }
  const path = await playwrightsOwn();
  if (!path) throw new Trouble('Playwright installed Chromium but cannot find it.');
  return path;
}
