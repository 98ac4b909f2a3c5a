/** A host like GitHub Pages, and further releases to publish on it. */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { type BrowserContext, test as base, expect, type Page } from '@playwright/test';
import manifest from '../../../package.json' with { type: 'json' };
import { writeOffline } from '../../../www/publish';
import { filesOf, StaticHost } from '../../bench/static-host.mjs';
import { SLOW } from './live';
import { face } from './page';

export type Files = Map<string, Buffer>;

export const BUILT = fileURLToPath(new URL('../../../dist', import.meta.url));

/** Returns the built site as release `major`.0.0, with a new name for every asset. */
export async function release(major: number): Promise<Files> {
  const files = filesOf(BUILT);
  const hashes = [...files.keys()].flatMap(
    (path) => /^\/assets\/.*(.{8})\.\w+$/.exec(path)?.[1] ?? [],
  );
  const anyHash = new RegExp(hashes.join('|'), 'g');
  const renamed = (text: string) => text.replace(anyHash, (hash) => `v${major}_${hash.slice(3)}`);
  const edited = (text: string) =>
    renamed(text).replaceAll(`\`${manifest.version}\``, `\`${major}.0.0\``);
  const folder = mkdtempSync(join(tmpdir(), 'dynamo-release-'));
  try {
    for (const [path, bytes] of files) {
      mkdirSync(dirname(folder + path), { recursive: true });
      writeFileSync(folder + renamed(path), /\.(html|js)$/.test(path) ? edited(`${bytes}`) : bytes);
    }
    await writeOffline(folder);
    return filesOf(folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}

export const without = (files: Files, paths: RegExp): Files =>
  new Map([...files].filter(([path]) => !paths.test(path)));

export const linkTo = (run: object): string =>
  `#run=1.${deflateRawSync(JSON.stringify(run)).toString('base64url')}`;

/** Waits for the engine, and checks that every asset of the page is of this release. */
export async function expectRelease(page: Page, files: Files): Promise<void> {
  await expect(page.locator('[data-node]').first()).toBeAttached(SLOW);
  await face(page, (it) => it.ready);
  const assets = await page.evaluate(() =>
    performance.getEntriesByType('resource').flatMap(({ name }) => /\/assets\/.*/.exec(name) ?? []),
  );
  expect(assets).not.toEqual([]);
  expect(assets.filter((path) => !files.has(path))).toEqual([]);
}

/** Waits until the service worker has installed the published release, or has failed to. */
export async function settled(page: Page): Promise<void> {
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.ready).update().catch(() => {});
  });
  const state = async () => {
    const { installing, waiting, active } = await navigator.serviceWorker.ready;
    return (installing ?? waiting ?? active)?.state;
  };
  const advance = async () => {
    if ((await page.evaluate(state)) === 'installed') await stopIdleWorkers(page);
    return page.evaluate(state);
  };
  await expect.poll(advance, { ...SLOW, intervals: [100] }).toBe('activated');
}

/**
 * A request can restart the outgoing worker just as Chromium stops it. Its successor then waits for
 * the next stop, but Chromium does not stop an idle worker while a debugger is attached.
 */
async function stopIdleWorkers(page: Page): Promise<void> {
  if (page.context().browser()?.browserType().name() !== 'chromium') return;
  await page.waitForLoadState('networkidle');
  const isWaiting = async () => (await navigator.serviceWorker.ready).waiting !== null;
  if (!(await page.evaluate(isWaiting))) return;
  const session = await page.context().newCDPSession(page);
  await session.send('ServiceWorker.enable');
  await session.send('ServiceWorker.stopAllWorkers');
  await session.detach();
}

export class Site {
  constructor(
    readonly host: StaticHost,
    readonly context: BrowserContext,
  ) {}

  /** Opens a tab, which must run this release. */
  async open(files: Files, address = ''): Promise<Page> {
    const page = await this.context.newPage();
    await page.goto(this.host.url + address);
    await expectRelease(page, files);
    return page;
  }

  async visit(files: Files, address = ''): Promise<void> {
    await (await this.open(files, address)).close();
  }

  /** A visit that lasts until the service worker has nothing left to do. */
  async longVisit(files: Files): Promise<void> {
    const page = await this.open(files);
    await settled(page);
    await page.close();
  }

  /** Checks that this release opens without a network, with a server error, and during a stall. */
  async expectOfflineCopy(files: Files): Promise<void> {
    const { host } = this;
    host.isDown = true;
    await this.visit(files, '?lesson=2');
    host.isDown = false;
    host.admit = () => 503;
    await this.visit(files);
    let resume = () => {};
    const stall = new Promise<number>((resolve) => {
      resume = () => resolve(503);
    });
    host.admit = () => stall;
    await this.visit(files);
    resume();
    host.admit = () => true;
  }
}

export const test = base.extend<{ site: Site }>({
  serviceWorkers: 'allow',
  site: async ({ playwright, browserName, launchOptions }, use) => {
    base.skip(Boolean(process.env.E2E_URL), 'it serves the built site itself');
    const host = await new StaticHost().start('identity', BUILT, '/courses/dynamo/');
    const isChromium = browserName === 'chromium';
    const args = [...(launchOptions.args ?? []), ...(isChromium ? [host.trustFlag] : [])];
    const browser = await playwright[browserName].launch({ ...launchOptions, args });
    await use(new Site(host, await browser.newContext({ ignoreHTTPSErrors: !isChromium })));
    await browser.close();
    host.close();
  },
});
