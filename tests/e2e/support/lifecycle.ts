/** What a phone does to a page: it serves it without HTTPS, suspends it, and caches it. */

import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { test as base, type Page } from '@playwright/test';
import { bundleLan } from '../../../tools/lib/edge.mjs';

const PLAIN_HOST = 'plain.test';
/** Longer than a lease lasts. */
const PAUSE_MS = 8_000;

/** Returns the address on a host name that is not a secure context, as with `--lan`. */
export const insecure = (address: string): string => address.replace('127.0.0.1', PLAIN_HOST);

interface Fixtures {
  /** A page in a Chromium of its own, which resolves the host of `insecure` to this machine. */
  phone: Page;
  /** Stops a page's process, with its workers. Returns a function that resumes it. */
  suspend(page: Page): Promise<() => void>;
}

interface WorkerFixtures {
  /** The link that the server of `--lan` prints, which contains its secret. */
  presenterLink: string;
  /** The address of that server. */
  lan: string;
}

export const test = base.extend<Fixtures, WorkerFixtures>({
  presenterLink: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from it
    async ({}, use) => {
      const { serveLan } = await import(pathToFileURL(await bundleLan()).href);
      const site = fileURLToPath(new URL('../../../dist', import.meta.url));
      const { server, link } = await serveLan(site, 0, '127.0.0.1');
      await use(link);
      server.close();
      server.closeAllConnections();
    },
    { scope: 'worker' },
  ],
  lan: [({ presenterLink }, use) => use(new URL('/', presenterLink).href), { scope: 'worker' }],
  phone: async ({ playwright, launchOptions }, use) => {
    const rules = [`--host-resolver-rules=MAP ${PLAIN_HOST} 127.0.0.1`, '--no-proxy-server'];
    const args = [...(launchOptions.args ?? []), ...rules];
    const browser = await playwright.chromium.launch({ ...launchOptions, args });
    const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
    await use(await context.newPage());
    await browser.close();
  },
  suspend: async ({ browserName }, use) => {
    base.skip(browserName !== 'chromium' || process.platform === 'win32', 'signals a renderer');
    const suspended = new Set<number>();
    const resume = (id: number): void => void (suspended.delete(id) && process.kill(id, 'SIGCONT'));
    await use(async (page) => {
      const id = await processOf(page);
      suspended.add(id);
      process.kill(id, 'SIGSTOP');
      return () => resume(id);
    });
    for (const id of suspended) resume(id);
  },
});

/** Resumes a suspended page once its leases have expired. */
export const afterLeases = (resume: () => void): Promise<void> => sleep(PAUSE_MS).then(resume);

/** Sends the events of the back/forward cache, which Playwright disables. */
export async function transition(page: Page, type: 'pagehide' | 'pageshow'): Promise<void> {
  await page.evaluate(
    (name) => dispatchEvent(new PageTransitionEvent(name, { persisted: true })),
    type,
  );
}

/** Only the first event of a trace tells which process renders a page. */
async function processOf(page: Page): Promise<number> {
  type Event = { args?: { data?: { frames?: { processId?: number }[] } } };
  const session = await page.context().newCDPSession(page);
  const events: Event[] = [];
  session.on('Tracing.dataCollected', ({ value }) => events.push(...(value as Event[])));
  const complete = new Promise((resolve) => session.once('Tracing.tracingComplete', resolve));
  await session.send('Tracing.start', { categories: '-*,disabled-by-default-devtools.timeline' });
  await session.send('Tracing.end');
  await complete;
  await session.detach();
  const id = events.flatMap(({ args }) => args?.data?.frames ?? [])[0]?.processId;
  if (!id) throw new Error('The trace does not name the page’s process.');
  return id;
}
