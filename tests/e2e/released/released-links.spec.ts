/** Links made by version 0.3.0 open at the time and digest at which they were shared. */

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from '../support/light';
import { face, Playground } from '../support/page';

const links = JSON.parse(
  readFileSync(new URL('../../fixtures/released/browser/links.json', import.meta.url), 'utf8'),
);

for (const { name, fragment, at_ms, digest } of links) {
  test(`the released link "${name}" opens at its digest`, async ({ page }) => {
    await page.goto(`/${fragment}`);
    const ring = new Playground(page);
    await expect(ring.node('A')).toBeVisible();
    await expect(page.locator('.app:is(.whiteboard, .shop)')).toBeVisible();
    expect(await face(page, (it) => it.digest())).toBe(digest);
    expect((await face(page, (it) => it.state())).now_ms).toBe(at_ms);
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
}
