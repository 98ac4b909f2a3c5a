/** The playground on another origin, in a sandboxed frame, and in a browser that is too old. */

import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect, type Locator, test } from '@playwright/test';
import { serveSite } from '../../../www/server/adapters/node/site';
import type { DynamoPlaygroundElement } from '../../../www/src/shell/public';
import { shownText } from '../support/text';

const POLICY = "script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
const RUN = '{ "version": 1, "title": "Mine", "config": { "nodes": 4 }, "until_ms": 60000 }';
const servers: Server[] = [];
let [cdn, strictCdn, blog] = ['', '', ''];

async function listen(server: Server): Promise<string> {
  servers.push(server.listen(0, '127.0.0.1'));
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.beforeAll(async () => {
  const site = serveSite(fileURLToPath(new URL('../../../dist', import.meta.url)));
  cdn = await listen(createServer(site));
  strictCdn = await listen(
    createServer((request, out) => site(request, out.setHeader('Content-Security-Policy', POLICY))),
  );
  const frame = (origin: string) => `<iframe sandbox="allow-scripts" width="1380" height="800"
    src="${origin}/?layout=explore&scenario=${encodeURIComponent(RUN)}"></iframe>`;
  const pages: Record<string, string> = {
    '/element': `<script type="module" src="${cdn}/dynamo-playground.js"></script>
      <style>* { text-align: center; text-transform: uppercase; font-family: fantasy }</style>
      <dynamo-playground layout="explore" scenario='${RUN}'
      ></dynamo-playground>`,
    '/sandbox': frame(cdn),
    '/strict-sandbox': frame(strictCdn),
  };
  blog = await listen(
    createServer(({ url = '' }, out) => {
      out.setHeader('Content-Type', 'text/html').end(`<!doctype html>${pages[url] ?? ''}`);
    }),
  );
});

test.afterAll(() => {
  for (const server of servers) server.close().closeAllConnections();
});

async function choose(ring: Locator, name: RegExp): Promise<void> {
  await ring.getByRole('button', { name: /^Scenario: / }).click();
  await ring.getByRole('button', { name }).click();
}

for (const path of ['/element', '/sandbox', '/strict-sandbox']) {
  test(`forms, Compare and Futures work in ${path}`, async ({ page }) => {
    await page.goto(blog + path);
    const within = path === '/element' ? page : page.frameLocator('iframe');
    const ring = within.locator('dynamo-playground');
    const ann = ring.getByRole('group', { name: 'Ann' });
    await ann.getByLabel('Value').press('Enter');
    await expect(ann).toContainText(/Saving|Saved/);
    await choose(ring, /^Futures/);
    await expect(shownText(ring, /^400 futures from/)).toBeVisible({
      timeout: 90_000,
    });
    // Only a policy forces the experiments onto the page's thread.
    const hasWorker = () =>
      ring.evaluate(() =>
        performance
          .getEntriesByType('resource')
          .every(({ name }) => !name.includes('dynamo_swarm')),
      );
    expect(await hasWorker()).toBe(path !== '/strict-sandbox');
    await choose(ring, /^Compare/);
    await expect(shownText(ring, /The runs are identical up to/)).toBeVisible({ timeout: 60_000 });
    await expect(ring.getByRole('alert')).toHaveCount(0);
  });
}

test('an element ignores its page’s text styles, and shares a link that opens', async ({
  page,
}) => {
  await page.goto(`${blog}/element`);
  const ring = page.locator('dynamo-playground');
  const app = ring.locator('.app');
  await expect(app).toHaveCSS('height', '640px');
  await expect(app).toHaveCSS('text-align', 'start');
  await expect(app).toHaveCSS('text-transform', 'none');
  await expect(app).not.toHaveCSS('font-family', 'fantasy');
  await ring.evaluate(({ playground }: DynamoPlaygroundElement) =>
    playground.command({ crash: { node: 'B' } }),
  );
  await ring.getByRole('button', { name: 'Share' }).click();
  const field = ring.getByRole('textbox', { name: 'link to this moment' });
  await expect(field).toHaveValue(/^http.*\/element#run=1\./);
  const link = await field.inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(ring.getByRole('button', { name: /^Node B, crashed/ })).toBeVisible();
});

test('a browser that is too old is told the minimum versions, and joins no class', async ({
  page,
}) => {
  await page.addInitScript('delete window.DecompressionStream');
  const sockets: string[] = [];
  page.on('websocket', (socket) => sockets.push(socket.url()));
  await page.goto(`${blog}/element`);
  await expect(page.getByRole('alert')).toContainText('Safari 17');
  // The oldest browsers cannot parse the main script.
  await page.route('**/assets/index-*.js', (route) => route.abort());
  await page.goto(`${cdn}/#room=123456`);
  await expect(page.getByRole('alert')).toContainText('Safari 17');
  expect(sockets).toEqual([]);
});
