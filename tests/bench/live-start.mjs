// How far a browser gets with a large shop of real nodes, and how long that takes.

import { Trouble } from '../../tools/lib/trouble.mjs';
import { WebKit } from '../../tools/lib/webkit.mjs';
import { findFirefox, launchFirefox } from '../../tools/provision/browser.mjs';
import { sleep } from '../edge/support/programs.mjs';
import { newPage, storingScript } from './shop-page.mjs';
import { withSite } from './site.mjs';

const PATIENCE_MS = 300_000;

/** Each returns a page, and what to close afterwards. */
export const BROWSERS = {
  chromium: async (browser) => [await newPage(browser), browser],
  async firefox() {
    const browser = await launchFirefox(findFirefox());
    return [await newPage(browser), browser];
  },
  async webkit() {
    const page = await WebKit.launch();
    return [page, page];
  },
};

/** Runs in the page. */
function screen() {
  const find = (selector) =>
    document.querySelector('dynamo-playground')?.shadowRoot?.querySelector(selector);
  const text = (selector) => find(selector)?.textContent.trim() ?? '';
  const isFilled = find('.marks [data-mark="whole"][data-count="120"]');
  let outcome = 'waiting';
  if (isFilled && /Healthy|Recovered/.test(text('[data-testid=status]'))) outcome = 'ready';
  else if (find('.failure') || text('.shop-action').startsWith('Start over')) outcome = 'cannot';
  const says = `${text('[data-testid=sentence]')} ${text('[role=alert]')}`.trim();
  return { outcome, seconds: performance.now() / 1000, says };
}

export async function startOf(page, url, nodes) {
  await page.goto(url);
  await page.evaluate(storingScript({ nodes }));
  await page.goto(`${url}?live=shop`);
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(500)) {
    const seen = await page.evaluate(`(${screen})()`);
    if (seen.outcome !== 'waiting' || Date.now() > end) return seen;
  }
}

export function measure({ browser = 'chromium', nodes = 102 }) {
  if (!Object.hasOwn(BROWSERS, browser))
    throw new Trouble(
      `--browser: found ${browser}, allowed ${Object.keys(BROWSERS).join(', ')}`,
      2,
    );
  if (!/^[1-9]\d*$/.test(nodes)) throw new Trouble(`--nodes: found ${nodes}, allowed a count`, 2);
  return withSite(async (chromium, url) => {
    const [page, owner] = await BROWSERS[browser](chromium);
    const seen = await startOf(page, url, Number(nodes)).finally(() => owner.close());
    return [{ browser, nodes, ...seen }];
  });
}

export const complaints = ([{ outcome }]) =>
  outcome === 'waiting' ? ['the shop is not ready, and does not say that it cannot start'] : [];
