/** The built page as a site: under a path, without a network, and when a new release comes. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect, type Page, test } from '@playwright/test';
import { writeOffline } from '../../../www/publish';
import { serveSite } from '../../../www/server/adapters/node/site';
import { LiveShop } from '../support/live-shop';
import { Playground, showView } from '../support/page';

const BUILT = fileURLToPath(new URL('../../../dist', import.meta.url));
const PATH = '/courses/dynamo/';

// Elsewhere the page's own tests want the network, and nothing that is kept.
test.use({ serviceWorkers: 'allow' });
test.skip(Boolean(process.env.E2E_URL), 'what is served there was not built');

/**
 * As the page does over https; from this machine it keeps nothing by itself. Answers what has
 * become of the release that is published now.
 */
const keep = (page: Page) =>
  page.evaluate(async () => {
    const kept = await navigator.serviceWorker.register('./offline.js');
    let found: ServiceWorker | null = null;
    kept.addEventListener('updatefound', () => {
      found = kept.installing;
    });
    // A browser looks for another release when it likes to. Some refuse here what was not kept.
    await kept.update().catch(() => {});
    const worker = kept.installing ?? found ?? kept.active;
    const isOver = () => !worker || /activated|redundant/.test(worker.state);
    while (!isOver()) await new Promise((resolve) => setTimeout(resolve, 50));
    return worker?.state;
  });

test('a release is kept whole, and another takes its place whole or not at all', async ({
  page,
}, info) => {
  const release = (title: string, change: (folder: string) => void = () => {}) => {
    const folder = info.outputPath(title);
    cpSync(BUILT, folder, { recursive: true });
    const home = `${folder}/index.html`;
    const text = readFileSync(home, 'utf8').replace(
      /<title>.*<\/title>/,
      `<title>${title}</title>`,
    );
    writeFileSync(home, text);
    writeOffline(folder);
    change(folder);
    return serveSite(folder);
  };
  let serve: RequestListener = release('first');
  const server = createServer((request, response) => {
    // Under any path: what asks for something outside of it gets nothing.
    const { url = '' } = request;
    // Packing takes seconds, and nothing here is far away.
    delete request.headers['accept-encoding'];
    request.url = url.startsWith(PATH) ? url.slice(PATH.length - 1) : '/outside';
    serve(request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const home = `http://127.0.0.1:${(server.address() as AddressInfo).port}${PATH}`;
  try {
    const ring = await Playground.open(page, home);
    expect(await keep(page)).toBe('activated');
    // Not `setOffline`: Firefox's driver then cancels what the service worker would answer.
    serve = (request) => request.socket.destroy();
    await page.reload();
    await expect(ring.node('A')).toBeVisible();
    // What is loaded later is there too.
    await showView(page, 'Merkle');
    await expect(page.getByRole('alert')).toHaveCount(0);
    const shop = await LiveShop.open(page, `${home}?live=shop`);
    await shop.moveToWindow('East');
    await shop.press('Close East’s window');
    await page.goto(`${home}manual/glossary.html`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Glossary');
    await page.goto(`${home}manual/find.html`);
    await page.getByRole('searchbox').first().fill('hinted handoff');
    await expect(page.locator('mark').first()).toBeVisible();
    await page.goto(home);

    // A host that is half updated: the page's file is still the old one.
    const old = readFileSync(`${info.outputPath('first')}/index.html`);
    serve = release('second', (folder) => writeFileSync(`${folder}/index.html`, old));
    expect(await keep(page)).toBe('redundant');
    await page.reload();
    await expect(page).toHaveTitle(/first$/);

    serve = release('third');
    expect(await keep(page)).toBe('activated');
    await page.reload();
    await expect(page).toHaveTitle(/third$/);
    await expect(ring.node('A')).toBeVisible();
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
