/** Performs the steps of a released sequence, and describes the result. It fits every release. */

import type { Frame, Page } from '@playwright/test';

/** Runs in the browser. Records the element's latest documented event. */
export function recordEvents(): void {
  const record = (event: Event) => {
    const { detail } = event as CustomEvent;
    if (detail?.view) Reflect.set(window, 'latest', detail);
  };
  for (const name of ['ready', 'change']) addEventListener(name, record, true);
}

/** Runs in the browser. Returns the place, view and layout, or null while something is loading. */
async function describe(): Promise<string | null> {
  const host = document.querySelector('dynamo-playground');
  const find = (selector: string) => host?.shadowRoot?.querySelector(selector);
  if (find('.app.live')) return 'live ring';
  if (!host || !find('.app')) return null;
  const { title, script = [] } = JSON.parse(await Reflect.get(host, 'playground').scenario());
  await Reflect.get(host, 'updateComplete');
  const page = find('#menu-title, .cover-head h1')?.textContent?.trim();
  if (find('.app[aria-busy=true]')) return null;
  if (page) return `page: ${page}`;
  const layout = find('.app.learn') ? 'learn' : 'explore';
  const parts = [title.split(':')[0], Reflect.get(window, 'latest').view, layout];
  if (JSON.stringify(script).includes('by-the-reader')) parts.push('changed');
  return parts.join(', ');
}

function playgroundsOf(page: Page): Frame[] {
  const frames = page
    .mainFrame()
    .childFrames()
    .filter((frame) => !frame.isDetached());
  frames.sort((one, other) => one.name().localeCompare(other.name()));
  return frames.length > 0 ? frames : [page.mainFrame()];
}

/** Describes every playground on the page, or returns null while one is loading. */
export async function shownOn(page: Page): Promise<string | null> {
  const all = await Promise.all(
    playgroundsOf(page).map((frame) => frame.evaluate(describe).catch(() => null)),
  );
  return all.includes(null) ? null : all.join(' + ');
}

let hostPages = 0;

/** Opens a new page of somebody's course notes. */
async function openHost(page: Page, site: URL, body: string): Promise<void> {
  const { href } = new URL(`notes-${++hostPages}.html`, site);
  await page.route(href, (route) =>
    route.fulfill({ contentType: 'text/html', body: `<!doctype html>${body}` }),
  );
  await page.goto(href);
}

/** A step is a verb and its arguments. With several frames, it acts in the first. */
export async function perform(page: Page, site: URL, step: string): Promise<unknown> {
  const [verb, ...args] = step.split(' ');
  const text = args.join(' ');
  const [frame = page.mainFrame()] = playgroundsOf(page);
  const element = frame.locator('dynamo-playground');
  switch (verb) {
    case 'open':
      return page.goto(new URL(text, site).href);
    case 'reload':
      return page.reload();
    case 'back':
      return page.goBack();
    case 'copy-address': {
      const address = page.url();
      await openHost(page, site, '<script>sessionStorage.clear()</script>');
      return page.goto(address);
    }
    case 'frames': {
      const frames = args.map(
        (query, i) =>
          `<iframe name="${i}" src="${new URL(query, site)}" width="760" height="640"></iframe>`,
      );
      return openHost(page, site, frames.join(''));
    }
    case 'element': {
      const script = '<script type="module" src="dynamo-playground.js"></script>';
      return openHost(page, site, `${script}<dynamo-playground ${text}></dynamo-playground>`);
    }
    case 'set':
      return element.evaluate(
        (host, [name = '', value = null]) => Reflect.set(host, name, value),
        text.split('='),
      );
    case 'change':
      return element.evaluate((host) =>
        Reflect.get(host, 'playground').command({ put: { key: 'k', value: 'by-the-reader' } }),
      );
    case 'header': {
      // The recordings have the releases' names. Explore and Live ring are the two engines of Shop.
      const header = frame.locator('.masthead:visible').last();
      const name = { Explore: 'Simulated', 'Live ring': 'Real nodes' }[text];
      await header.getByText(name ? 'Shop' : text, { exact: true }).click();
      return name ? header.getByText(name).click() : undefined;
    }
    default:
      throw new Error(`Unknown step "${step}". Add its verb to sequence-steps.ts.`);
  }
}
