/**
 * Checks many states of the page in one call to the browser, which is several times cheaper than a
 * round trip for each click and measurement. The layout follows the size of the element, so a sweep
 * resizes the element instead of the window. Its clicks are synthetic: other tests use real input.
 */

import { expect, type Page } from '@playwright/test';
import { labelFaults } from './labels';
import { misleadingGeometry } from './misleading';
import { phoneFaults } from './phone';
import { unreachableControls } from './reach';

export interface Size {
  width: number;
  height: number;
}

const CHECKS = { labelFaults, misleadingGeometry, phoneFaults, unreachableControls };

/** Runs in the browser, so it uses nothing from outside its body. */
function toolsOf(checks: typeof CHECKS, faults: string[]) {
  const host = document.querySelector('dynamo-playground');
  const root = host?.shadowRoot;
  if (!host || !root) throw new Error('there is no page');
  const frame = () => new Promise(requestAnimationFrame);
  const normal = (text?: string | null) => (text ?? '').replace(/\s+/g, ' ').trim();
  const visible = (selector: string) =>
    [...root.querySelectorAll<HTMLElement>(selector)].filter((one) => one.checkVisibility());

  /** Returns the first true result of `probe`, or its last result after `ms`. */
  async function poll<T>(probe: () => T, ms: number): Promise<T> {
    const deadline = performance.now() + ms;
    for (;;) {
      const result = probe();
      if (result || performance.now() > deadline) return result;
      await frame();
    }
  }

  /** Waits for a visible element whose text contains or matches `text`. */
  async function find(selector: string, text: string | RegExp = ''): Promise<HTMLElement> {
    const matches = ({ textContent }: Element) =>
      typeof text === 'string'
        ? normal(textContent).includes(normal(text))
        : text.test(normal(textContent));
    const found = await poll(() => visible(selector).find(matches), 30_000);
    if (found) return found;
    const seen = visible(selector).map(({ textContent }) => normal(textContent));
    throw new Error(`no ${selector} has the text ${text}; found ${JSON.stringify(seen)}`);
  }

  function resize({ width, height }: Size): void {
    host?.setAttribute('style', `width: ${width}px; height: ${height}px`);
  }

  return {
    find,
    resize,
    has: (selector: string) => visible(selector).length > 0,

    /** Waits until no visible element matches. */
    async gone(selector: string): Promise<void> {
      if (await poll(() => visible(selector).length === 0, 30_000)) return;
      throw new Error(`${selector} is still there: ${normal(visible(selector)[0]?.textContent)}`);
    },

    /** Waits for an enabled button with this text, and clicks it. */
    async press(text: string | RegExp, selector = 'button'): Promise<void> {
      (await find(`${selector}:not(:disabled, [aria-disabled=true])`, text)).click();
    },

    /** Records the faults of the drawing at each size. It begins with the present size. */
    async checkDrawing(state: string, sizes: Size[]): Promise<void> {
      const isPresent = ({ width }: Size) => Number(width === host.clientWidth);
      for (const size of sizes.toSorted((a, b) => isPresent(b) - isPresent(a))) {
        resize(size);
        // A new size is measured in one frame and drawn in the next.
        await frame().then(frame);
        const stage = await find('.stage');
        const found = () => [...checks.labelFaults(stage), ...checks.misleadingGeometry(stage)];
        const name = `${size.width}-${state}`;
        // Labels may still be moving. After the first fault the test has failed, and need not wait.
        const isLegible = await poll(() => found().length === 0, faults.length > 0 ? 500 : 15_000);
        if (!isLegible) faults.push(...found().map((fault) => `${name}: ${fault}`));
        await Reflect.get(globalThis, 'saveScreenshot')?.(name);
      }
    },

    /** Records what is too small or hidden at a phone's size. */
    async checkPhone(state: string, size: Size): Promise<void> {
      resize(size);
      await frame().then(frame);
      await poll(() => visible('[aria-busy=true]').length === 0, 30_000);
      await poll(() => checks.phoneFaults(host).length === 0, faults.length > 0 ? 200 : 3000);
      faults.push(...checks.phoneFaults(host).map((fault) => `${state}: ${fault}`));
    },

    /** Records by how much the page, or the lesson's panel, scrolls at this size. */
    async checkFit(state: string, size: Size): Promise<void> {
      resize(size);
      await frame().then(frame);
      const panes = visible('.guide').filter(
        (one) => getComputedStyle(one).overflowY !== 'visible',
      );
      const excess = () =>
        Math.max(...[host, ...panes].map((one) => one.scrollHeight - one.clientHeight));
      if (await poll(() => excess() <= 1, faults.length > 0 ? 200 : 3000)) return;
      faults.push(`${size.width}-${state}: scrolls by ${excess()} px`);
    },

    /** Records the controls that cannot be pressed at the present size. */
    async checkControls(state: string): Promise<void> {
      faults.push(...(await checks.unreachableControls(host)).map((fault) => `${state}: ${fault}`));
    },
  };
}

export type Tools = ReturnType<typeof toolsOf>;

const pagesWithScreenshots = new WeakSet<Page>();

/**
 * Runs `work` in the page, and fails the test if it recorded a fault. `work` can use only its
 * arguments, and `data` must be JSON. The window must be as large as every size that it sets.
 * With `E2E_SHOTS` set to a folder, each checked drawing is saved there.
 */
export async function sweep<Data>(
  page: Page,
  data: Data,
  work: (tools: Tools, data: Data) => Promise<void>,
): Promise<void> {
  const element = page.locator('dynamo-playground');
  const folder = process.env.E2E_SHOTS;
  if (folder && !pagesWithScreenshots.has(page)) {
    pagesWithScreenshots.add(page);
    await page.exposeFunction('saveScreenshot', async (name: string) => {
      await element.screenshot({ path: `${folder}/${name}.png` });
    });
  }
  await element.locator('.app').waitFor();
  const checks = Object.entries(CHECKS).map(([name, check]) => `${name}: ${check}`);
  const faults = await page.evaluate(`(async () => {
    const faults = [];
    await (${work})((${toolsOf})({ ${checks} }, faults), ${JSON.stringify(data)});
    return faults;
  })()`);
  expect.soft(faults).toEqual([]);
}
