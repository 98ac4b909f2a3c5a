/** The views and controls of Explore's shop. */

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { face, Playground, showView } from '../support/page';

const CART_VIEWS = {
  'Number line': /hashes to \d+, so its replicas are .*E/,
  Sequence: /a shopper wrote .* for E/,
  Merkle: /The roots differ/,
  Versions: /hint for E/,
  History: /What the nodes stored/,
  Tables: /cart-\d+, one row per version/,
};

async function degraded(page: Page): Promise<Playground> {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  await face(page, (it) => it.seek(4000));
  await ring.act('E', 'Kill E');
  await ring.advance(12_000);
  return ring;
}

test('each view opens on the same affected cart', async ({ page }) => {
  await degraded(page);
  const [body, carts] = [page.locator('.cart-body'), new Set<string>()];
  for (const [name, text] of Object.entries(CART_VIEWS)) {
    await showView(page, name);
    await expect(body).toContainText(text);
    expect(await body.innerHTML()).not.toMatch(/cart:ann|load \d/);
    carts.add(await page.getByLabel('Cart', { exact: true }).inputValue());
  }
  expect(carts.size).toBe(1);
});

test('while the shop runs, each view holds still, and follows the choice of a cart', async ({
  page,
}) => {
  const ring = await degraded(page);
  const [body, cart] = [page.locator('.cart-body'), page.getByLabel('Cart', { exact: true })];
  const now = () => face(page, async (it) => (await it.state()).now_ms);
  const wait = async (ms: number) => expect.poll(now).toBeGreaterThan((await now()) + ms);
  await ring.button('Play').click();
  for (const name of Object.keys(CART_VIEWS)) {
    await showView(page, name);
    const before = await cart.inputValue();
    await ring.button('Next affected cart').click();
    await expect(cart).not.toHaveValue(before);
    const subject = name === 'Number line' ? body.locator('.line-pointer') : body;
    await expect.poll(() => subject.innerHTML()).toContain(await cart.inputValue());
    await wait(1000);
    const text = await body.textContent();
    await wait(2000);
    expect(await body.textContent(), name).toBe(text);
    expect(await violations(page), name).toEqual([]);
  }
});

test('a drag from outside partitions the ring, and run and ticks survive the live ring', async ({
  page,
}) => {
  const ring = await degraded(page);
  await ring.act('E', 'Restart E');
  await ring.advance(10_000);
  const tick = page.locator('.task-menu button', { hasText: 'Kill a node' });
  await expect(tick).toContainText('Last result');
  const [left, right] = [await ring.node('J').boundingBox(), await ring.node('D').boundingBox()];
  if (!left || !right) throw new Error('there is no ring');
  await page.mouse.move(left.x - 30, left.y - 35);
  await page.mouse.down();
  await page.mouse.move(right.x + right.width + 30, right.y + right.height + 35, { steps: 4 });
  await page.mouse.up();
  const reason = 'A to D, K and L are cut off from E to J.';
  await expect(page.locator('.reason')).toHaveText(reason);
  await page.getByRole('link', { name: 'Real nodes' }).click();
  await page.getByRole('link', { name: 'Simulated' }).click();
  await expect(page.locator('.reason')).toHaveText(reason);
  await expect(tick).toContainText('Last result');
});

test('the same kill is replayed on 100 nodes, where the node has a label', async ({ page }) => {
  const ring = await degraded(page);
  await page.getByRole('button', { name: /^Settings/ }).click();
  await page.getByLabel('nodes', { exact: true }).fill('100');
  await ring.button('Replay my actions').click();
  await expect(page.locator('.dot-labels [data-state=crashed]')).toHaveText('E');
});

test('the stored sample of ticks is read', async ({ page }) => {
  const file = new URL('../../fixtures/released/browser/things-tried.json', import.meta.url);
  await page.addInitScript(
    (text) => sessionStorage.setItem('dynamo-playground.tried', text),
    readFileSync(file, 'utf8'),
  );
  await page.goto('/?explore');
  await expect(page.locator('.task-menu button', { hasText: 'Last result' })).toHaveCount(5);
  await expect(page.locator('.task-menu button', { hasNotText: 'Last result' })).toHaveText([
    'Let gossip find a dead node',
    'Lose a data centre',
    'Cut off a data centre',
    'Serve a holiday rush',
    'Lose a node for good',
    'Kill ten of a hundred nodes',
  ]);
});
