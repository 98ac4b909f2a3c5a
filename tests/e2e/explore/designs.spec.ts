/** From stale reads to the table of designs. Their figures are tested in features/compare. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, face, Playground } from '../support/page';
import { lessonNumber, Reader } from '../support/reader';

const SLOW = { timeout: 60_000 };
const TRADE = /Dynamo had fewer failed changes .* but more stale reads/;

const view = (page: Page) => page.getByRole('region', { name: 'Compare' });
const sentence = (page: Page) => view(page).locator('[data-announce]:not(.unseen)');
const cells = (page: Page, name: RegExp) =>
  view(page).getByRole('row', { name }).locator('td:not(.row-actions)');
const overflow = (box: Locator) => box.evaluate((it) => it.scrollHeight - it.clientHeight);

/** Goes from the first screen to a shop in which East has been cut off for 15 seconds. */
async function split(page: Page, tab = async (_name: string) => {}): Promise<Playground> {
  await page.goto('/');
  const ring = new Playground(page);
  await face(page, (it) => it.ready);
  await ring.button('Shop').click();
  await ring.button('Pause').click();
  await face(page, (it) => it.seek(5000));
  await tab('Actions');
  await ring.unfold('East');
  await ring.button('Cut off East').click();
  await ring.advance(15_000);
  await tab('Shoppers');
  const stale = page.locator('[data-figure="stale"]');
  await expect(stale).toHaveText(/[1-9]\d?%\s+stale reads/);
  await expect(stale).toBeInViewport();
  return ring;
}

test.use({ viewport: { width: 1280, height: 720 } });

test('a partition leads to the table, to two rings, and back, without scrolling', async ({
  page,
}) => {
  const ring = await split(page);
  await expect(page.locator('.followed')).toBeVisible();
  await expect(page.locator('.series .means-inconsistent').nth(1)).toHaveAttribute('d', /^M/);
  await expect(page.getByRole('group', { name: 'The ring, seen from East' })).toContainText(
    /\b0\sof\s\d+\schanges failed\s+[1-9]\d*\sstale reads/,
  );
  for (const name of ['Guide', 'Inspector']) {
    expect(await overflow(page.getByRole('complementary', { name }))).toBe(0);
  }
  const [digest, workers] = [await face(page, (it) => it.digest()), page.workers().length];

  await ring.button('Compare designs').press('Enter');
  await expect(sentence(page)).toHaveText(TRADE, SLOW);
  await expect(view(page)).toBeFocused();
  expect(await overflow(view(page))).toBe(0);
  const figures = await cells(page, /^Majority/).allInnerTexts();
  for (const key of ['Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  const other = view(page).getByRole('region', { name: 'Majority' });
  for (const name of [
    /^West and Central: 0 of \d+ changes failed, 0 stale reads$/,
    /^East: ([1-9]\d+) of \1 changes failed, 0 stale reads$/,
  ])
    await expect(other.getByRole('img', { name })).toBeVisible(SLOW);
  await expect(cells(page, /^Majority/)).toHaveText(figures, { useInnerText: true });
  expect(await overflow(view(page))).toBe(0);

  await page.goBack();
  await expect(ring.button('Compare designs')).toBeFocused();
  expect(await face(page, (it) => it.digest())).toBe(digest);
  await expect.poll(() => page.workers().length).toBe(workers);
});

test('a design of one’s own is checked, and stays after a reload and in a link', async ({
  page,
}) => {
  const ring = await split(page);
  await ring.button('Compare designs').click();
  await ring.button('Add your own design…').click();
  await expect(ring.button('Add to the table')).toBeInViewport();
  const r = page.getByRole('textbox', { name: 'R', exact: true });
  for (const [value, error] of [
    ['2', /“Dynamo” has these settings/],
    ['9', /found 9/],
  ] as const) {
    await r.fill(value);
    await r.press('Enter');
    await expect(page.getByRole('alert')).toHaveText(error);
  }
  await r.fill('3');
  await r.press('Enter');
  await expect(sentence(page)).toContainText(
    /Compared with Dynamo, R = 3 had|R = 3 from Dynamo/,
    SLOW,
  );
  await expect(page.locator('tr.added')).toContainText('R = 3 (yours)');
  expect(await violations(page)).toEqual([]);
  const text = await view(page).innerText();
  await page.reload();
  await expect(view(page)).toHaveText(text, { useInnerText: true, ...SLOW });
  await ring.button('Share').click();
  const other = await page.context().newPage();
  await other.goto(await page.getByRole('textbox', { name: /link/i }).first().inputValue());
  await expect(view(other)).toHaveText(text, { useInnerText: true, ...SLOW });
  await other.getByRole('button', { name: 'Remove R = 3' }).click();
  await expect(sentence(other)).toHaveText(TRADE, SLOW);
  await other.getByRole('button', { name: 'Side by side with Fastest' }).click();
  await expect(sentence(other)).toContainText('slower writes', SLOW);
  expect(await violations(other)).toEqual([]);
});

test('a run that separates nothing offers a partition', async ({ page }) => {
  await page.goto('/?explore&view=compare');
  await expect(sentence(page)).toContainText('does not separate Dynamo from Majority', SLOW);
  await page.getByRole('button', { name: /^Try a partition/ }).click();
  await expect(sentence(page)).toHaveText(TRADE, SLOW);
});

test('an earlier incident can be chosen, and stays after a reload', async ({ page }) => {
  const ring = await split(page);
  await ring.button('Reconnect East').click();
  await ring.advance(5000);
  await ring.act('E', 'Kill E');
  await ring.button('Compare designs').click();
  await expect(sentence(page)).toHaveText(/^Compared with One copy, Dynamo had fewer failed/, SLOW);
  await page.getByLabel('Incident').selectOption({ label: '5.0 s: East cut off' });
  await expect(sentence(page)).toHaveText(/^Compared with Majority/, SLOW);
  await page.reload();
  await expect(view(page)).toContainText('Counted 5.0 s to 20.0 s: East cut off.', SLOW);
});

test('the lesson on quorums ends with the table, which another page can embed', async ({
  page,
}) => {
  const lesson = lessonNumber(4);
  const reader = await Reader.open(page, lesson.title);
  await animations(page, 'skip');
  const offer = reader.panel.getByRole('button', { name: /^Compare six designs/ });
  const onward = reader.panel.getByRole('button', {
    name: /^(Next|Skip.*|.*Not sure.*)$/,
    disabled: false,
  });
  for (;;) {
    await expect(offer.or(onward).first()).toBeVisible();
    if (await offer.isVisible()) break;
    const before = await reader.panel.innerText();
    await onward.first().click();
    await expect(reader.panel).not.toHaveText(before, { useInnerText: true });
  }
  await offer.click();
  await expect(sentence(page)).toHaveText(TRADE, SLOW);
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByRole('textbox', { name: /link/i }).first().inputValue();
  await page.route('**/slides', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><script type="module" src="/dynamo-playground.js"></script>
        <dynamo-playground scenario="${link}"></dynamo-playground>`,
    }),
  );
  await page.goto('/slides');
  await expect(page.getByText(TRADE).first()).toBeVisible(SLOW);
});

test('a long comparison can be cancelled, and started again', async ({ page }) => {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  await face(page, async (it) => {
    const scenario = JSON.parse(await it.scenario());
    scenario.script.push({ at_ms: 35_000_000, crash: { node: 'E' } });
    await it.load(scenario);
  });
  await ring.button('Compare designs').click();
  const progress = view(page).getByRole('progressbar');
  await expect(progress).toHaveAttribute('value', /^0\.\d/);
  await ring.button('Cancel').click();
  await expect(sentence(page)).toHaveText('The comparison was cancelled.');
  await ring.button('Compare again').click();
  await expect(progress).toBeVisible();
});

test.describe('on a phone @emulated', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });
  test('each figure stands below its heading', async ({ page }) => {
    const ring = await split(page, (name) => page.getByRole('tab', { name }).tap());
    for (const button of ['Compare designs', 'Side by side with Majority']) {
      await ring.button(button).tap();
      await expect(sentence(page)).toHaveText(TRADE, SLOW);
      const heading = await page.getByRole('columnheader', { name: /^Stale/ }).boundingBox();
      expect(
        (
          await cells(page, /^Majority/)
            .nth(1)
            .boundingBox()
        )?.x,
      ).toBe(heading?.x);
    }
  });
});

test('after a lesson the shop has its own speed, and so shows requests', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await Reader.open(page, lessonNumber(2).title);
  await new Playground(page).button('Shop').click();
  await expect(page.locator('.request-outcome').first()).toBeAttached();
});
