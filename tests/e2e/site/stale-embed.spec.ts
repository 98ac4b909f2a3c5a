/** After a deployment, the HTTP cache leads an embed on another origin to deleted files. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect } from '@playwright/test';
import type { DynamoPlaygroundElement } from '../../../www/src/shell/public';
import { release, test } from '../support/deployments';
import { SLOW } from '../support/live';

const EMBEDS = {
  element: (url: string) => `<script type="module" src="${url}dynamo-playground.js?v=1"></script>
    <dynamo-playground></dynamo-playground>`,
  frame: (url: string) => `<iframe src="${url}" width="1200" height="700"></iframe>`,
};

test.use({ serviceWorkers: 'block' });

for (const [kind, markup] of Object.entries(EMBEDS)) {
  test(`the advised reload repairs a stale ${kind}`, async ({ site: { host, context } }) => {
    const blog = createServer((_, out) => {
      out.setHeader('Content-Type', 'text/html').end(`<!doctype html>${markup(host.url)}`);
    });
    await once(blog.listen(0, '127.0.0.1'), 'listening');
    context.on('close', () => blog.close());
    const page = await context.newPage();
    const embed = kind === 'frame' ? page.frameLocator('iframe') : page;
    const share = embed.getByRole('button', { name: 'Share' });
    const ready = async () => {
      await share.waitFor();
      const element = embed.locator('dynamo-playground');
      await element.evaluate(({ playground }: DynamoPlaygroundElement) => playground.ready);
    };
    await page.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`);
    await ready();

    host.files = await release(2);
    const refreshed = kind === 'element' && page.waitForResponse(/dynamo-playground\.js/);
    await share.click();
    await expect(embed.getByRole('alert')).toContainText('reload the page');
    if (refreshed) await (await refreshed).finished();
    await Promise.all([page.waitForResponse(/core-v2_/), page.reload()]);
    await ready();
    await share.click();
    await expect(embed.getByRole('button', { name: 'Copy link' })).toBeEnabled(SLOW);
  });
}
