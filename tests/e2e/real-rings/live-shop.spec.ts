/** The shop on real nodes, with real windows and a real server. Its words are tested in tests/screen. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { Live, SLOW } from '../support/live';
import { LiveShop } from '../support/live-shop';
import { Machine } from '../support/nodes';

const POWER = 'Close this window to cut the power.';
const WELL = /^(Healthy|Recovered)$/;

test.use({ viewport: { width: 1366, height: 768 } });

test('a data centre’s window closes, and the shop goes on', async ({ page, browserName }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Shop', exact: true }).click();
  await page.getByRole('link', { name: 'Real nodes' }).click();
  const shop = new LiveShop(page);
  await expect(shop.main).toHaveText('Kill E', SLOW);
  const window = await shop.moveToWindow('East');
  await expect(window.getByRole('main')).toContainText(POWER, SLOW);
  await expect(window.getByRole('listitem')).toHaveText(Array(4).fill(/[1-9]\d* keys/), SLOW);
  await expect(shop.main).toHaveText('Close East’s window', SLOW);
  await expect(window.getByRole('main')).not.toContainText('Switch back');
  await window.close();
  await expect(shop.caption).toContainText('East’s window is closed.', SLOW);
  await expect.poll(() => shop.acknowledged(), SLOW).toBeGreaterThan(15);
  await expect(page.locator('.followed .arrow.hinted').first()).toBeAttached(SLOW);
  await expect(shop.rate('socket')).toHaveText('0');
  await shop.expectWords(120);
  const workers = page.workers().filter((worker) => !worker.url().includes('painter'));
  if (browserName === 'chromium') expect(workers).toHaveLength(8);

  await page.getByRole('button', { name: 'Follow one write' }).click();
  await expect(page.locator('.story-next')).toBeFocused(SLOW);
  await page.keyboard.press('PageDown');
  await expect(shop.caption).toHaveText(/The replica\s[CFIL] is down/);
  await page.evaluate('history.back()');
  await shop.press('Restart East');
  await expect(shop.status).toHaveText('Recovered', SLOW);
  await expect(page.locator('.incident')).toContainText(/\d hints delivered/);
});

test('East serves alone while the edge server is stopped', async ({ page }) => {
  const machine = new Machine();
  const start = () => machine.edge('--nodes', '8', '--zones', 'West,Central');
  try {
    const shop = await LiveShop.open(page, (await start()).link);
    await shop.press('Add East in this tab');
    await expect(shop.caption).toContainText('East holds every cart.', { timeout: 180_000 });
    await expect(shop.rate('socket')).not.toHaveText('0');
    await machine.interrupt();
    await expect(shop.caption).toContainText('West and Central do not respond.', SLOW);
    await expect.poll(() => shop.acknowledged(), SLOW).toBeGreaterThan(15);
    // A new worker needs its script, which that server has served.
    await shop.choose('T1', 'Kill T1');
    await shop.press('Restart T1');
    await expect(shop.node('T1')).toHaveAccessibleName(/, up,/, SLOW);
    await start();
    await expect(shop.status).toHaveText('Recovered', { timeout: 180_000 });
  } finally {
    await machine.end();
  }
});

test('on the edge ring, nodes light their arcs, and arcs name their owners', async ({ page }) => {
  const machine = new Machine();
  try {
    const { link } = await machine.edge('--nodes', '8', '--zones', 'West,Central');
    const shop = await LiveShop.open(page, link);
    await shop.press('Add East in this tab');
    await expect(shop.status).toHaveText('Rebalanced', { timeout: 180_000 });
    const [arcs, lit] = [page.locator('.band [data-range]'), page.locator('.band .lift')];
    const litRanges = () =>
      lit.evaluateAll((all) => all.map((one) => Number(one.getAttribute('data-range'))));
    const count = await arcs.count();
    await expect(lit).toHaveCount(0);

    // The arrow keys visit every node, and each arc is lit for exactly one of them.
    const owners: string[] = [];
    await page.keyboard.press('Shift');
    await shop.node('A').focus();
    for (let i = 0; i < 12; i++) {
      const name = (await page.locator('.node:focus .nl').textContent()) ?? '';
      const isNew = (ranges: number[]) => ranges.length > 0 && !ranges.some((it) => owners[it]);
      await expect.poll(async () => isNew(await litRanges())).toBe(true);
      for (const range of await litRanges()) owners[range] = name;
      await page.keyboard.press('ArrowRight');
    }
    expect([owners.filter(Boolean).length, new Set(owners).size]).toEqual([count, 12]);
    await shop.main.focus();
    await expect(lit).toHaveCount(0);

    const rangesOf = (name: string) => owners.flatMap((owner, i) => (owner === name ? i : []));
    for (const name of ['C', 'T2']) {
      await shop.node(name).hover();
      await expect.poll(litRanges).toEqual(rangesOf(name));
    }
    for (const name of ['D', 'T3']) {
      const [range = 0] = rangesOf(name);
      const { x, y } = await arcs
        .nth(range)
        .locator('path')
        .evaluate((path: SVGPathElement) => {
          const middle = path.getPointAtLength(path.getTotalLength() / 2);
          const { x, y } = middle.matrixTransform(path.getScreenCTM() ?? undefined);
          return { x, y };
        });
      await page.mouse.move(x, y);
      await expect(page.locator('.band .owner')).toHaveText(name);
      expect(await litRanges()).toEqual(rangesOf(name));
    }
    await shop.caption.hover();
    await expect(lit).toHaveCount(0);
  } finally {
    await machine.end();
  }
});

test('either window reloads during a move, and no journal is lost', async ({ page }) => {
  const shop = await LiveShop.open(page);
  for (const delay of [0, 400, 900]) {
    const window = await shop.moveToWindow('East');
    await window.getByRole('heading', { name: 'East' }).waitFor();
    for (const one of delay === 400 ? [page, window] : [window, page]) {
      await page.waitForTimeout(delay);
      await one.reload();
    }
    await expect(window.getByRole('listitem')).toHaveText(Array(4).fill(/\d\d keys/), SLOW);
    await expect(shop.card('East')).toContainText('own window', SLOW);
    await shop.chooseFor('East', 'Move back to this tab');
    await expect.poll(() => window.isClosed(), SLOW).toBe(true);
    await expect(shop.status).toHaveText(WELL, SLOW);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
  const copies = async () =>
    Object.values((await shop.state()).nodes).flatMap(({ keys }) => Object.keys(keys));
  await expect.poll(copies, SLOW).toHaveLength(3 * 120);
});

test('a blocked window is a link, and Start over ends it', async ({ page, context }) => {
  await page.addInitScript('window.open = () => null');
  const shop = await LiveShop.open(page);
  await shop.chooseFor('West', 'Move to its own window');
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Open West' }).click();
  const window = await opened;
  await expect(window.getByRole('main')).toContainText(POWER, SLOW);
  await expect(window.getByRole('main')).toContainText('Switch back to that tab');
  expect(await violations(window)).toEqual([]);
  await page.getByText('More actions').click();
  await expect(page.getByRole('button', { name: 'Put or get your own key' })).toBeVisible();
  await shop.startOver({ Nodes: '6' });
  await expect(shop.nodes).toHaveCount(6, SLOW);
  await expect(page).toHaveURL(/\?live=shop$/);
  await expect.poll(() => window.isClosed(), SLOW).toBe(true);
});

test('a worker that cannot start is named, and the ring goes on', async ({ page }) => {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    let hasFailed = false;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message.args?.name !== 'K' || hasFailed)
        return Reflect.apply(postMessage, this, [message, ...rest]);
      hasFailed = true;
      this.dispatchEvent(new ErrorEvent('error', { message: 'Out of memory' }));
    };
  });
  const shop = await LiveShop.open(page);
  await expect(page.getByRole('alert')).toContainText('K has stopped: Out of memory');
  await expect(shop.caption).toHaveText(/has started 11\sof the 12\snodes/);
  await shop.press('Start over with 6 nodes');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Nodes')).toHaveValue('6');
  await dialog.getByLabel('Nodes').selectOption('102');
  await expect(dialog).toContainText(/102 nodes need about 1\.\d GB/);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: 'Skip', exact: true }).click(SLOW);
  await shop.press('Restart K');
  await expect(shop.status).toHaveText(WELL, SLOW);
});

test('a large ring whose start has not finished asks before it starts again', async ({ page }) => {
  const shop = await LiveShop.open(page);
  await page.getByText('More actions').click();
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message.call !== 'start') Reflect.apply(postMessage, this, [message, ...rest]);
    };
  });
  await shop.startOver({ Nodes: '36' });
  await expect(page.locator('.start-progress')).toContainText('0 of 36 started', SLOW);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Start 36 nodes again?' })).toBeVisible(SLOW);
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Start over with 6 nodes' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: 'Start 36 nodes' }).click();
  await expect(page.locator('.start-progress')).toContainText(/[1-9]\d* of 36/, SLOW);
});

test('a fault in a recorded story happens now, and the page says so', async ({ page }) => {
  const shop = await LiveShop.open(page);
  await page.getByRole('button', { name: 'Follow one write' }).click();
  await expect(page.locator('.story-next')).toBeFocused(SLOW);
  await shop.node('E').click();
  await expect(page.locator('.node-menu')).toContainText('A fault happens now');
  await page.locator('.node-menu').getByRole('button', { name: 'Kill E' }).click();
  await expect(shop.caption).toContainText('“Kill E” takes effect now.', SLOW);
  await shop.press('Continue');
  await expect(shop.caption).toContainText('E is down.', SLOW);
});

test('it works with a clicker, by ear and on a phone, and each ring keeps its address', async ({
  page,
}) => {
  const shop = await LiveShop.open(page);
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('live')).toContainText('E is down.', SLOW);
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Follow one write' }).press('Enter');
  const next = page.locator('.story-next');
  for (; (await next.innerText()) === 'Next'; await page.keyboard.press('PageDown')) {
    await shop.expectWords(80);
  }
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.shop-caption')).toBeFocused();
  await page.setViewportSize({ width: 390, height: 664 });
  for (const part of [shop.main, shop.node('G'), page.locator('[data-figure=stale]')]) {
    await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  expect(await violations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Whiteboard' }).click();
  await page.getByRole('tab', { name: 'Ring', exact: true }).click();
  await page.getByRole('link', { name: 'Real nodes' }).click();
  await expect(new Live(page).main).toHaveText('Add milk', SLOW);
  await expect(shop.nodes).toHaveCount(6);
  await page.getByRole('link', { name: 'Shop', exact: true }).click();
  await expect(shop.nodes).toHaveCount(12, SLOW);
  await page.getByRole('link', { name: 'Simulated' }).click();
  await page.getByRole('link', { name: 'Real nodes' }).click();
  await expect(shop.nodes).toHaveCount(12, SLOW);
  await expect(page).toHaveURL(/\?live=shop$/);
});

for (const address of ['/?live=shop', '/?explore']) {
  test(`a low phone shows every thing to try at ${address}`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await LiveShop.open(page, address);
    await page.locator('.task-menu summary').click();
    const entries = page.locator('.task-menu button');
    await expect(entries.nth(6)).toBeVisible();
    for (const entry of await entries.all()) await expect(entry).toBeInViewport({ ratio: 0.99 });
  });
}
