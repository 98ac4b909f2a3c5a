// @ts-check
// Drives the system's WebKitGTK over WebDriver. Playwright can drive only its own build of WebKit.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from './ports.mjs';

const START_MS = 120_000;
const SCRIPT_MS = 240_000;
/** The driver makes a double click of two clicks within 500 ms, and the page ignores its second. */
const BETWEEN_CLICKS_MS = 550;
/** Leaves room for a page of 1440 by 900 below the browser's toolbar. */
const WINDOW = { width: 1440, height: 960 };
/** The virtual display has no GPU, and compositing in software makes each frame 8 times slower. */
const DISPLAY = { GDK_BACKEND: 'x11', WEBKIT_DISABLE_COMPOSITING_MODE: '1' };

/** Returns the reason to skip a test in WebKit, if there is one. `.ci/run` installs both programs. */
export function webKitSkipReason() {
  const { status } = spawnSync('sh', ['-c', 'command -v WebKitWebDriver && command -v xvfb-run']);
  return status === 0 ? undefined : 'it needs WebKitWebDriver and xvfb-run';
}

/** One window on its own virtual display. Its methods are named as those of Playwright's `Page`. */
export class WebKit {
  #folder = mkdtempSync(join(tmpdir(), 'dynamo-webkit-'));
  #output = '';
  #url;
  #driver;

  /** @param {{ port?: number, env?: Record<string, string> }} options */
  static async launch({ port, env = {} } = {}) {
    const browser = new WebKit(port ?? (await freePort()), env);
    try {
      await browser.#connect();
    } catch (cause) {
      await browser.close();
      throw new Error(`WebKit did not start: ${browser.#output}`, { cause });
    }
    return browser;
  }

  /**
   * @param {number} port
   * @param {Record<string, string>} settings
   */
  constructor(port, settings) {
    const screen = `-screen 0 ${WINDOW.width}x${WINDOW.height}x24`;
    const args = ['-a', '-s', screen, 'WebKitWebDriver', `--port=${port}`];
    const env = { ...process.env, TMPDIR: this.#folder, ...DISPLAY, ...settings };
    this.#url = `http://127.0.0.1:${port}`;
    this.#driver = spawn('xvfb-run', args, { env, detached: true });
    const record = (/** @type {unknown} */ text) => {
      this.#output += text;
    };
    this.#driver.on('error', record);
    for (const stream of [this.#driver.stdout, this.#driver.stderr]) stream.on('data', record);
    process.once('exit', this.#terminate);
  }

  /** @param {string} url */
  goto(url) {
    return this.send('/url', { url });
  }

  /**
   * Returns the value of an expression, which may be a promise.
   * @param {string} expression
   */
  async evaluate(expression) {
    const script = `(async () => ({ value: await (${expression}) }))()
      .catch((error) => ({ thrown: String(error) })).then(arguments[0])`;
    const { value, thrown } = await this.send('/execute/async', { script, args: [] });
    if (thrown) throw new Error(`WebKit: ${thrown}`);
    return value;
  }

  #clickedAt = -Infinity;

  mouse = {
    /** @type {(x: number, y: number) => Promise<void>} */
    click: async (x, y) => {
      await sleep(Math.max(0, this.#clickedAt + BETWEEN_CLICKS_MS - performance.now()));
      const move = { type: 'pointerMove', duration: 0, x: Math.round(x), y: Math.round(y) };
      const actions = [move, { type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }];
      await this.send('/actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
      this.#clickedAt = performance.now();
    },
  };

  /** @param {{ path: string }} options */
  async screenshot({ path }) {
    // Without compositing, the driver waits until the page paints again.
    await this.evaluate(`void (self.repaint = document.documentElement.animate(
      { opacity: [1, 0.999] }, { duration: 1000, iterations: Infinity }))`);
    writeFileSync(path, await this.send('/screenshot'), 'base64');
    await this.evaluate('repaint.cancel()');
  }

  /**
   * Sends any WebDriver command of the session: a POST if it has a body, and otherwise a GET.
   * @param {string} path
   * @param {object} [body]
   */
  async send(path, body) {
    const options = body && { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(this.#url + path, options);
    const { value } = JSON.parse(await response.text());
    if (!response.ok) throw new Error(`WebKit: ${path}: ${value.error}: ${value.message}`);
    return value;
  }

  async close() {
    process.off('exit', this.#terminate);
    if (this.#terminate()) await once(this.#driver, 'exit');
    for (const stream of this.#driver.stdio) stream?.destroy();
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  get #isRunning() {
    return this.#driver.exitCode === null && this.#driver.signalCode === null;
  }

  /** Ends the whole process group. SIGTERM lets Xvfb delete its lock file. */
  #terminate = () => this.#isRunning && this.#driver.pid && process.kill(-this.#driver.pid);

  async #connect() {
    const deadline = performance.now() + START_MS;
    while (!(await this.send('/status').catch(() => false))) {
      if (!this.#isRunning || performance.now() > deadline) throw new Error('No driver responds.');
      await sleep(50);
    }
    const alwaysMatch = { timeouts: { script: SCRIPT_MS } };
    const { sessionId } = await this.send('/session', { capabilities: { alwaysMatch } });
    this.#url += `/session/${sessionId}`;
    await this.send('/window/rect', WINDOW);
  }
}
