/** The Learn layout: the first minute, and a ring that agrees with the engine. */

import { expect, type Page, test } from '@playwright/test';
import type { WorldState } from '../../../www/shared/generated/api';
import { violations } from '../support/accessible';
import { clockwiseFromKey, expectLegible } from '../support/drawing';
import { animations, face, Playground, showView } from '../support/page';

const BUTTONS = [
  'Add milk',
  'Kill C',
  'Add eggs',
  'Kill B too',
  'Add jam',
  'Restart both',
  'Take the course',
];

const stateOf = async (page: Page) => (await face(page, (it) => it.state())) as WorldState;
const label = (page: Page, of: string) => page.locator(`.label[data-of="${of}"]`);

async function firstVisit(page: Page): Promise<Playground> {
  await animations(page, 'skip');
  await page.goto('/');
  const ring = new Playground(page);
  await expect(ring.button('Add milk')).toBeVisible();
  return ring;
}

async function expectTrueValues(page: Page): Promise<void> {
  for (const [name, { keys, hints }] of Object.entries((await stateOf(page)).nodes)) {
    const values = (keys['cart:ann'] ?? []).map(({ value }) => String(value));
    const drawn = label(page, name).locator('.datum').filter({ hasNotText: 'empty' });
    if (hints[0]) await expect(label(page, name)).toContainText(`hint for ${hints[0].for}`);
    else await expect(drawn).toHaveText(values);
  }
}

for (const [width, height] of [
  [390, 844],
  [740, 640],
  [1280, 720],
  [1920, 1080],
] as const) {
  test(`seven clicks lead to lesson 1 at ${width} by ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const ring = await firstVisit(page);
    for (const [i, name] of BUTTONS.entries()) {
      await expect(ring.button(name)).toBeInViewport({ ratio: 0.99 });
      if (name === 'Restart both') await expect(label(page, 'D')).not.toContainText('stale');
      await expectTrueValues(page);
      await expectLegible(page, `first-${i}`);
      await ring.button(name).click();
    }
    await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Consistent hashing');
  });
}

test('the first screen is small, and the keyboard alone gets through it', async ({ page }) => {
  const ring = await firstVisit(page);
  await expect(page.getByRole('banner')).toContainText('Amazon’s Dynamo');
  const controls = page.locator('button, a, input, select, summary, [role=button]:not(.node)');
  expect(await controls.filter({ visible: true }).count()).toBeLessThanOrEqual(12);
  expect((await page.locator('.app').innerText()).split(/\s+/).length).toBeLessThanOrEqual(80);
  expect(await violations(page)).toEqual([]);
  // Eight controls of the header, the ring and its first node come before the main button.
  for (let i = 0; i < 11; i++) await page.keyboard.press('Tab');
  for (const name of BUTTONS.slice(0, 3)) {
    await expect(ring.button(name)).toBeFocused();
    await page.keyboard.press('Enter');
  }
  await expect(ring.button('Kill B too')).toBeFocused();
  for (const key of ['Shift+Tab', 'Shift+Tab', 'ArrowRight', 'ArrowRight', 'Enter']) {
    await page.keyboard.press(key);
  }
  await expect(ring.menuEntry('Restart C')).toBeFocused();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await ring.button('Take the course').press('Enter');
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 1 of');
  expect(await violations(page)).toEqual([]);
});

test('the idle first screen requests no animation frames', async ({ page }) => {
  await firstVisit(page);
  // Frame ids are consecutive, so a gap means that the page asked for one too.
  const requested = () =>
    page.evaluate(async () => {
      let first = 0;
      await new Promise((drawn) => {
        first = requestAnimationFrame(drawn);
      });
      return requestAnimationFrame(() => {}) - first - 1;
    });
  await expect.poll(requested).toBe(0);
});

test('whichever node is killed, the next one clockwise stores the hint', async ({ page }) => {
  const ring = await firstVisit(page);
  const order = await clockwiseFromKey(page);
  expect(order).toHaveLength(6);
  for (const [place, name] of order.entries()) {
    await ring.button('Add milk').click();
    await expect(ring.button('Kill C')).toBeVisible();
    await ring.node(name).click();
    await page.getByRole('group', { name: 'Actions for' }).getByText(`Kill ${name}`).click();
    if (place >= 3) {
      await expect(page.getByTestId('caption')).toContainText(
        new RegExp(`news of ${name} .* no part in the cart`),
      );
      await ring.button('Kill C').click();
    }
    const replica = place < 3 ? name : 'C';
    await ring.button('Add eggs').click();
    await expect(ring.button(`Kill ${replica === 'C' ? 'B' : 'C'} too`)).toBeVisible();
    const fallback = order.slice(3).find((other) => other !== name) ?? '';
    expect((await stateOf(page)).nodes[fallback]?.hints).toEqual([
      { for: replica, key: 'cart:ann' },
    ]);
    await expect(label(page, replica)).toContainText('stale');
    await expectTrueValues(page);
    await ring.act(replica, `Restart ${replica}`);
    await expect(ring.button('Take the course')).toBeVisible();
    await expect(label(page, replica)).toContainText('milk, eggs');
    await ring.button('Start over').click();
  }
});

test('a switch keeps the run and is remembered, and a link keeps its layout', async ({ page }) => {
  await animations(page, 'skip');
  await page.goto('/?lesson=2');
  const ring = new Playground(page);
  await expect(ring.button('Next')).toBeVisible();
  const digest = await face(page, (it) => it.digest());
  await ring.button('Share').click();
  await page.getByRole('checkbox', { name: 'Include my answers' }).check();
  const field = page.getByRole('textbox', { name: 'link to this moment' });
  await expect(field).toHaveValue(/#run=/);
  const link = await field.inputValue();
  await page.keyboard.press('Escape');
  const time = ((await stateOf(page)).now_ms / 1000).toFixed(3);
  await ring.button('Whiteboard').click();
  await ring.button('Show the whole run').click();
  await expect(page).toHaveURL('/');
  for (const load of [async () => {}, () => page.reload()]) {
    await load();
    await expect(page.getByRole('timer')).toContainText(time);
    expect(await face(page, (it) => it.digest())).toBe(digest);
  }
  await ring.button(/^Back to lesson/).click();
  await expect(page.locator('.app.learn')).toBeVisible();
  await page.goto(link);
  await expect(page.locator('.app.learn')).toBeVisible();
});

test('an embedded lesson has a large ring in a 740 px column', async ({ page }) => {
  const body = `<script type="module" src="/dynamo-playground.js"></script>
    <dynamo-playground lesson="2" style="width:740px;height:640px"></dynamo-playground>`;
  await page.route('**/column', (route) => route.fulfill({ contentType: 'text/html', body }));
  await animations(page, 'skip');
  await page.goto('/column');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(label(page, 'C')).toContainText('milk');
  await expectLegible(page, 'embed');
  const dial = await page.locator('.dial').boundingBox();
  expect(dial?.width).toBeGreaterThan(300);
});

for (const [nodes, layout] of [
  [6, 'learn'],
  [24, 'explore'],
  [200, 'learn'],
] as const) {
  test(`${layout} marks exactly the informed nodes among ${nodes}`, async ({ page }) => {
    const ring = await Playground.open(page, `/?layout=${layout}`);
    const script = [
      { at_ms: 1000, join: { name: 'New', via: 'A' } },
      { at_ms: 10_000, crash: { node: 'C' } },
      { at_ms: 30_000, restart: { node: 'C' } },
    ];
    await ring.at({ version: 1, seed: 'news', config: { nodes }, script, until_ms: 60_000 }, 0);
    type Node = WorldState['nodes'][string];
    const delay = 300 * Math.log2(nodes);
    const moments: [number, string, string, (node: Node) => unknown][] = [
      [1000 + delay, 'New', 'know New joined', (node) => node.members?.includes('New')],
      [21_500, 'C', 'suspect C', (node) => node.suspects?.includes('C')],
      [30_600, 'C', 'know C is up', (node) => !node.suspects?.includes('C')],
    ];
    // The last moment goes back in time.
    for (const [ms, about, phrase, knows] of [...moments, ...moments.slice(0, 1)]) {
      await page.evaluate(`document.querySelector('dynamo-playground').playground.seek(${ms})`);
      const informed = Object.entries((await stateOf(page)).nodes)
        .filter(([name, node]) => name !== about && knows(node))
        .map(([name]) => `Node ${name}`);
      expect(informed).not.toEqual([]);
      await expect(page.locator('.centre')).toHaveAttribute(
        'aria-label',
        `${informed.length} of ${nodes} ${phrase}`,
      );
      const marked = await page
        .locator('svg.ring')
        .evaluate((svg) =>
          [...svg.querySelectorAll<SVGElement>('[data-informed]')].map(
            ({ dataset }) =>
              svg.querySelector(`[data-node="${dataset.informed}"]`)?.ariaLabel?.split(',')[0],
          ),
        );
      expect(marked.sort()).toEqual(informed.sort());
      // The administrator tells A of the join, and nobody passes a suspicion on.
      const told = phrase === 'suspect C' ? 0 : informed.length - (about === 'New' ? 1 : 0);
      const arrows = await page.locator('.told-by').count();
      // A node that learns of a recovery by its own probe was told by nobody.
      if (phrase === 'know C is up') expect(arrows).toBeLessThan(told);
      else expect(arrows).toBe(told);
      await expectLegible(page, `news-${nodes}-${Math.round(ms)}`);
    }
  });
}

test('Explore shows a read’s value, keeps a chosen context, and lists its tools', async ({
  page,
}) => {
  const ring = await Playground.openRunning(page);
  await ring.hurry();
  await ring.put('plums', 'A');
  await ring.responded('Saved');
  await ring.get('B');
  await ring.responded('Read: plums');
  await ring.button('Pause').click();
  await expectLegible(page, 'explore');
  await ring.card.getByRole('button', { name: 'More' }).click();
  await page.getByLabel('Context').selectOption('None: a blind write');
  await ring.put('pears', 'C');
  const { put } = JSON.parse(await face(page, (it) => it.scenario())).script.at(-1);
  expect([put.value, put.context]).toEqual(['pears', undefined]);
  await showView(page, 'Compare');
  await expect(page.getByRole('region', { name: 'Compare' })).toBeVisible();
});
