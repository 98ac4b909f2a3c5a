/** No violation that axe can find: each width, each theme, and what opens over the page. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, type Face, Playground, showView, stallExperiments } from '../support/page';

/** Siblings, a crashed node, a suspicion and a hint: as much as the stage can show at once. */
const FULL = {
  version: 1,
  title: 'Everything at once',
  seed: 'mallard-42',
  config: { nodes: 6, n: 3, r: 2, w: 2, network: { latency_ms: [20, 70] } },
  script: [
    { at_ms: 0, put: { as: 'p1', key: 'cart:ann', value: 'milk', via: 'A' } },
    { at_ms: 400, cut: { from: ['A', 'B', 'C'], to: ['D', 'E', 'F'] } },
    { at_ms: 500, put: { as: 'p3', key: 'cart:ann', value: 'eggs', via: 'B', context: 'p1' } },
    { at_ms: 500, put: { as: 'p4', key: 'cart:ann', value: 'tea', via: 'E', context: 'p1' } },
    { at_ms: 2400, heal: {} },
    { at_ms: 4000, crash: { node: 'D' } },
    { at_ms: 5000, get: { as: 'g1', key: 'cart:ann', via: 'E' } },
    { at_ms: 5400, get: { as: 'g2', key: 'cart:ann', via: 'F' } },
  ],
  until_ms: 3_600_000,
};

for (const width of [1440, 900, 390]) {
  test(`axe finds nothing at ${width} pixels, in every theme`, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    const ring = await Playground.open(page);
    // An analysis is seconds: what differs by width or by theme is looked at in each, once.
    if (width === 1440) expect(await violations(page), 'on opening').toEqual([]);
    await ring.at(FULL, 5440);
    await page.getByRole('button', { name: 'Key cart:ann' }).press('Enter');
    await expect(page.getByRole('tabpanel', { name: 'Key' })).toContainText('siblings');
    expect(await violations(page), 'dark').toEqual([]);
    for (const theme of ['light', 'projector']) {
      await ring.button('Keyboard shortcuts').click();
      await page.getByRole('combobox', { name: 'theme' }).selectOption(theme);
      await expect(page.locator('dynamo-playground')).toHaveAttribute('data-theme', theme);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toHaveCount(0);
      // A theme changes colours, and nothing else that axe looks at.
      expect(await violations(page, { rules: ['color-contrast'] }), theme).toEqual([]);
    }
    // All that opens: the cut's form, the guide, keys.
    if (width < 720) await page.getByRole('tab', { name: 'Ring', exact: true }).press('Enter');
    await ring.button('Partition…').press('Enter');
    await ring.button('Keyboard shortcuts').press('Enter');
    expect(await violations(page), 'opened').toEqual([]);
    // What takes the place of one of them.
    await page.keyboard.press('Escape');
    await ring.show('Stores');
    await ring.button('Add a node…').press('Enter');
    await ring.button('Share').press('Enter');
    await expect(page.getByRole('textbox', { name: 'link to this moment' })).toBeVisible();
    expect(await violations(page), 'a link').toEqual([]);
    await page.keyboard.press('Escape');
    await ring.show('Ring');
    await page
      .getByRole('button', { name: /^Settings/ })
      .first()
      .press('Enter');
    await page.getByLabel('R', { exact: true }).fill('9');
    await ring.button('Apply and restart').press('Enter');
    await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
    expect(await violations(page), 'a node more, and settings').toEqual([]);
    await page.keyboard.press('Escape');
    await showView(page, 'Tables');
    await expect(page.getByRole('table').first()).toBeVisible();
    expect(await violations(page), 'the tables').toEqual([]);
  });
}

for (const width of [1440, 390]) {
  test(`axe finds nothing in the menu and in the guide of a scenario at ${width} pixels`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 844 });
    const ring = await Playground.open(page);
    await page.getByRole('button', { name: /^Scenario: / }).press('Enter');
    const menu = page.getByRole('dialog', { name: 'Scenarios' });
    const offer = menu.getByRole('button', { name: /^Sloppy quorum With/ });
    await expect(offer).toBeVisible();
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide).toBeLessThanOrEqual(width);
    expect(await violations(page), 'menu').toEqual([]);
    await animations(page, 'hold');
    await offer.press('Enter');
    const lesson = page.getByRole('region', { name: 'Lesson' });
    await expect(lesson).toContainText('guarantee that a read sees the last write');
    for (const question of [/Watch it fall back to F/, /What does Bob get/]) {
      await ring.button('To the end').press('Enter');
      await lesson.getByRole('button', { name: 'Next', exact: true }).press('Enter');
      await expect(lesson).toContainText(question);
    }
    expect(await violations(page), 'a question').toEqual([]);
    await lesson.getByRole('button', { name: 'Milk only' }).press('Enter');
    await ring.button('To the end').press('Enter');
    await expect(lesson).toContainText('neither has received the eggs.');
    expect(await violations(page), 'its answer').toEqual([]);
  });
}

test('axe finds nothing in a load’s figures and among the rarer faults', async ({ page }) => {
  const ring = await Playground.open(page);
  const workload = { clients: 10, keys: 20, ops_per_second: 50, for_ms: 20_000 };
  await ring.at({ ...FULL, script: [{ at_ms: 1, workload }] }, 2000);
  await page.getByRole('tab', { name: 'This ring' }).click();
  await expect(page.getByRole('table', { name: 'Load so far' })).toBeVisible();
  expect(await violations(page), 'figures').toEqual([]);
  await ring.node('B').press('Enter');
  await page.getByText('More faults').press('Enter');
  expect(await violations(page), 'faults').toEqual([]);
});

test('axe finds nothing in an experiment, in every theme', async ({ page }) => {
  await stallExperiments(page);
  await Playground.open(page);
  await page.getByRole('button', { name: /^Scenario: / }).press('Enter');
  await page.getByRole('button', { name: /^Throughput against machines/ }).press('Enter');
  await expect(page.getByRole('table', { name: 'Throughput by ring size' })).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).press('Enter');
  expect(await violations(page), 'dark').toEqual([]);
  for (const theme of ['light', 'projector']) {
    await page.locator('dynamo-playground').evaluate((playground, name) => {
      (playground as HTMLElement).dataset.theme = name;
    }, theme);
    expect(await violations(page, { rules: ['color-contrast'] }), theme).toEqual([]);
  }
});

test('axe finds nothing in an answer to Why?', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(FULL, 5440);
  await page.getByRole('button', { name: 'Key cart:ann' }).press('Enter');
  await page
    .getByRole('button', { name: /^Why\? does it have/ })
    .first()
    .press('Enter');
  await expect(page.getByRole('list', { name: 'Why' })).toBeVisible();
  expect(await violations(page)).toEqual([]);
});

test('axe finds nothing in the panel of a start that failed', async ({ page }) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto('/?explore');
  await expect(page.getByRole('alert')).toBeVisible();
  expect(await violations(page)).toEqual([]);
});

test('the key list, the tables and the face tell the same two siblings', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(FULL, 5440);
  const state = await page.evaluate(async () => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: Face;
    };
    return playground.scenario();
  });
  expect(JSON.parse(state).script).toHaveLength(FULL.script.length);
  await page.getByRole('button', { name: 'Key cart:ann' }).press('Enter');
  await expect(page.getByRole('heading', { name: '2 siblings' })).toBeVisible();
  await showView(page, 'Tables');
  const rows = page.getByRole('table', { name: /^Keys/ }).getByRole('rowheader');
  await expect(rows).toHaveText(['cart:ann', 'cart:ann']);
});

test('axe finds nothing where two runs or 400 futures are shown, in every theme', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await ring.at(FULL, 5440);
  for (const [name, shown] of [
    ['Compare', /^The runs diverge/],
    ['Futures', /^400 futures from/],
  ] as const) {
    await page.getByRole('button', { name: /^Scenario: / }).press('Enter');
    await page.getByRole('button', { name: new RegExp(`^${name}`) }).press('Enter');
    const view = page.getByRole('region', { name, exact: true });
    await expect(view.locator('[data-announce]')).toHaveText(shown, { timeout: 60_000 });
    expect(await violations(page), name).toEqual([]);
    for (const theme of ['light', 'projector', 'dark']) {
      await page.locator('dynamo-playground').evaluate((playground, to) => {
        (playground as HTMLElement).dataset.theme = to;
      }, theme);
      expect(await violations(page, { rules: ['color-contrast'] }), `${name}, ${theme}`).toEqual(
        [],
      );
    }
  }
});

test('axe judges text by its own colour, also in the middle of a fade', async ({ page }) => {
  await page.setContent(`<div><template shadowrootmode="open">
    <style>
      p { background: #fff; animation: fade 10s linear -9s paused }
      i { color: #ccc }
      @keyframes fade { to { opacity: 0 } }
    </style>
    <p><b>strong</b> <i>pale</i></p></template></div>`);
  const found = await violations(page, { rules: ['color-contrast'] });
  expect(found).toEqual(['color-contrast: <i>pale</i>']);
  await expect(page.locator('p')).toHaveCSS('opacity', '0.1');
});
