/** The page in surroundings that it does not control: host pages, small windows, translators. */

import { expect, type Page, test } from '@playwright/test';
import { animations, face, speedSlider } from '../support/page';

const lesson = (page: Page) => page.getByRole('region', { name: 'Lesson' });
const node = (page: Page, name: string) => page.getByRole('button', { name: `Node ${name},` });

async function host(page: Page, markup: string): Promise<void> {
  const body = `<!doctype html><meta name="viewport" content="width=device-width">
    <script type="module" src="dynamo-playground.js"></script><body style="margin:0">${markup}`;
  await page.route('**/notes.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/notes.html');
  await expect(node(page, 'A')).toBeVisible();
}

test('the host page gets only the keys that the element does not use', async ({ page }) => {
  await host(
    page,
    `<dynamo-playground layout="explore" view="ring"></dynamo-playground><script>
      window.taken = [];
      document.addEventListener('keydown', ({ key }) => taken.push(key));</script>`,
  );
  await page.getByRole('group', { name: 'Bob' }).getByLabel('Value').pressSequentially('bobs');
  await (await speedSlider(page)).press('ArrowLeft');
  await page.getByRole('button', { name: 'Legend' }).press(' ');
  await node(page, 'A').press('ArrowRight');
  await page.keyboard.press('o');
  expect(await page.evaluate('taken')).toEqual(['o']);
});

test('a pointer hits what it points at in a scaled slide', async ({ page }) => {
  const scenario = JSON.stringify({
    version: 1,
    config: { nodes: 100 },
    script: [],
    until_ms: 9000,
  });
  await host(
    page,
    `<div style="width:1200px;transform:scale(0.6)">
      <dynamo-playground scenario='${scenario}'></dynamo-playground></div>`,
  );
  await expect(node(page, 'Z2')).toBeVisible();
  await face(page, (it) => it.pause());
  await node(page, 'M').click();
  await expect(page.getByRole('button', { name: 'Kill M', exact: true })).toBeVisible();
});

test('a lesson goes on after a browser has translated it, and announces its question', async ({
  page,
}) => {
  await animations(page, 'skip');
  await page.goto('/?lesson=2&screen=3');
  await expect(lesson(page)).toContainText('its own counts as one');
  await lesson(page).evaluate((root) => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    for (const text of texts.filter(({ data }) => data.trim())) {
      text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data }));
    }
  });
  await lesson(page).getByRole('button', { name: 'Next', exact: true }).click();
  await expect(lesson(page)).toContainText('Step 2 of');
  await expect(page.getByTestId('live')).toContainText('How many nodes');
});

test('on a phone held sideways, the ring and the main button are in view', async ({ page }) => {
  for (const width of [640, 844]) {
    await page.setViewportSize({ width, height: 340 });
    for (const [address, main] of [
      ['/?lesson=1', 'Next'],
      ['/', 'Add milk'],
    ] as const) {
      // A tab would continue its last run.
      await page.addInitScript('sessionStorage.clear()');
      await page.goto(address);
      const button = page.getByRole('button', { name: main, exact: true });
      for (const part of [button, ...[...'ABCDEF'].map((name) => node(page, name))]) {
        await expect(part).toBeInViewport({ ratio: 0.95 });
      }
    }
  }
});

test('at 400% zoom, a lesson scrolls with the page and not in a slit', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 180 });
  await page.goto('/?lesson=2');
  await expect(lesson(page)).toContainText('Step 1 of');
  const hidden = await page.locator('.guide').evaluate((it) => it.scrollHeight - it.clientHeight);
  expect(hidden).toBeLessThanOrEqual(1);
});

test('scripts that are served with a wrong type are named as the problem', async ({ page }) => {
  await page.route(/\.js$/, async (route) => {
    await route.fulfill({ response: await route.fetch(), contentType: 'text/plain' });
  });
  await page.goto('/');
  const advice = page.getByText('check that it serves .js files as text/javascript');
  await advice.evaluate((it) => it.getAnimations()[0]?.finish());
  await expect(advice).toBeVisible();
  // Other scripts may still be downloading.
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a page is printed in the light theme, and then returns to its own', async ({ page }) => {
  await page.goto('/?lesson=2&theme=projector');
  const element = page.locator('dynamo-playground');
  await expect(element).toHaveAttribute('data-theme', 'projector');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(element).toHaveAttribute('data-theme', 'light');
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect(element).toHaveAttribute('data-theme', 'projector');
});
