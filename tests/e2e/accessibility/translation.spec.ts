/** The page survives changes to its elements. `tests/access/` runs the real translator. */

import { expect, type Page } from '@playwright/test';
import { test } from '../support/light';
import { Playground } from '../support/page';

const caption = (page: Page) => page.getByTestId('sentence');

test('a counter goes on after Firefox has rebuilt it, and names are exempt', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto('/?explore');
  const ring = new Playground(page);
  await expect(ring.button('Kill E')).toBeEnabled();
  await page.locator('.outcomes *, .shop-caption *').evaluateAll((all) => {
    for (const one of all.filter(({ textContent }) => textContent?.trim()))
      one.replaceChildren(...[...one.childNodes].filter((node) => !(node instanceof Comment)));
  });
  await ring.button('Kill E').click();
  await expect(caption(page)).toContainText(/^E is down\. .* cart change/);
  expect(errors).toEqual([]);
  const names = page.getByText(/^\s*[A-L]\s*$/);
  const exempt = await names.evaluateAll((all) =>
    all.map((one) => Boolean(one.closest('[translate=no]'))),
  );
  expect(new Set(exempt)).toEqual(new Set([true]));
});

test('a failed render resumes the run, and a second one says so', async ({ page }) => {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Kill E').click();
  await expect(caption(page)).toContainText('E is down');
  const damage = () =>
    page.locator('.outcomes b').evaluateAll((all) => {
      for (const one of all) one.textContent = 'damaged';
    });
  await damage();
  await expect(page.getByText('damaged')).toHaveCount(0);
  await expect(caption(page)).toContainText('E is down');
  await expect(async () => {
    await damage();
    expect(await page.getByRole('alert').allInnerTexts()).toEqual([
      expect.stringContaining('could not be drawn'),
    ]);
  }).toPass({ timeout: 30_000 });
});
