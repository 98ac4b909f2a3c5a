/** What people take along: the stage as a picture, the log for a spreadsheet and for a program. */

import { expect, type Page, test } from '@playwright/test';
import sharp from 'sharp';
import { face, Playground } from '../support/page';
import { savedBy } from '../support/saved';

const saved = async (page: Page, button: string): Promise<Buffer> =>
  (await savedBy(page, () => page.getByRole('button', { name: button }).click())).bytes;

test('the ring is a drawing that stands alone, and the same in pixels', async ({ page }) => {
  const ring = await Playground.open(page);
  await expect(ring.node('A')).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  const svg = (await saved(page, 'Save the picture as SVG')).toString();
  const png = await saved(page, 'Save the picture as PNG');
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  // Twice as wide as what is on the screen.
  const width = Number(/^<svg[^>]* width="([\d.]+)"/.exec(svg)?.[1]);
  expect(png.readUInt32BE(16)).toBe(Math.trunc(width) * 2);
  const shown = await page.evaluate((text) => {
    const drawing = new DOMParser().parseFromString(text, 'image/svg+xml');
    const letters = [...drawing.querySelectorAll('text')].map((one) => one.textContent?.trim());
    return {
      letters,
      names: [...new Set([...drawing.querySelectorAll('*')].map((e) => e.tagName))],
    };
  }, svg);
  expect(shown.letters).toEqual(expect.arrayContaining(['A', 'B', 'C', 'D', 'E', 'F']));
  expect(shown.names).not.toContain('foreignObject');
  expect(shown.letters).not.toContain('Partition');
});

test('a saved picture shows how far a node has refilled', async ({ page }) => {
  const ring = await Playground.open(page, '/?explore');
  await face(page, (it) => it.seek(20_000));
  await face(page, (it) => it.command({ crash: { node: 'E', disk: 'lose' } }));
  await ring.advance(1000);
  await face(page, (it) => it.command({ restart: { node: 'E' } }));
  await ring.advance(100);
  await expect(page.locator('.level:not(.is-high)')).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  const png = await saved(page, 'Save the picture as PNG');
  const { left, top, fill } = await page.locator('.level .vessel').evaluate((vessel) => {
    const stage = (vessel.closest('#stage') as Element).getBoundingClientRect();
    const { x, y, width, height } = vessel.getBoundingClientRect();
    return {
      left: Math.round(2 * (x + width / 2 - stage.x)),
      top: Math.round(2 * (y + height / 6 - stage.y)),
      fill: getComputedStyle(vessel).fill,
    };
  });
  const pixel = await sharp(png).extract({ left, top, width: 1, height: 1 }).raw().toBuffer();
  expect(`rgb(${pixel.subarray(0, 3).join(', ')})`).toBe(fill);
});

test('the log is saved with the names of nodes and what people wrote', async ({ page }) => {
  const ring = await Playground.open(page);
  const put = { key: '=1+1', value: 'milk', via: 'B', as: 'mine' };
  await ring.at({ version: 1, until_ms: 9000, script: [{ at_ms: 1000, put }] }, 2000);
  await page.getByRole('button', { name: 'Share' }).click();
  const rows = JSON.parse((await saved(page, 'Save the log as JSON')).toString());
  const asked = rows.find((row: { key?: string }) => row.key === '=1+1');
  expect(asked).toMatchObject({ op: 'mine', key: '=1+1' });
  const csv = (await saved(page, 'Save the log as CSV')).toString();
  expect(csv).toContain(`,mine,'=1+1,`);
  expect(csv.trimEnd().split('\r\n')).toHaveLength(rows.length + 1);
});
