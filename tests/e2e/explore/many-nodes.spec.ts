/** Gossip, suspicions, hints and a sloppy write in one picture. tests/screen checks them against the nodes. */

import { expect, type Page, test } from '@playwright/test';
import { LiveShop } from '../support/live-shop';
import { face, Playground } from '../support/page';

const SLOW = { timeout: 60_000 };

/** Reads the ring and its key in one frame. */
const pictureOf = (page: Page) =>
  page.locator('.view').evaluate((view) => {
    const all = (selector: string) => [...view.querySelectorAll<SVGElement>(selector)];
    const counted = (entry: string) =>
      Number(view.querySelector(`.mark-key [data-entry=${entry}] > b`)?.textContent);
    const labels = all('.dot-labels rect, .hints rect').map((one) => one.getBoundingClientRect());
    const key = all('.mark-key > li').map((one) => one.getBoundingClientRect());
    const number = all('.centre text').map((one) => one.getBoundingClientRect());
    const touch = (a: DOMRect, b: DOMRect) =>
      a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const middles = key.map(({ top, bottom }) => Math.round((top + bottom) / 20));
    return {
      lines: all('.shop-gossip > g').length,
      marks: Number(all('.shop-news [data-mark=suspected]')[0]?.dataset.count ?? 0),
      suspecting: counted('suspected'),
      envelopes: all('.hints').map((one) => Number(one.textContent?.match(/\d+\s*$/))),
      hints: counted('hint'),
      down: all('.node.crashed').length,
      named: all('.dot-labels [data-state=crashed], .node.crashed .nl').length,
      hasSloppyWrite: all('.followed .arrow.hinted').length > 0,
      overlaps: labels.filter((one) => [...labels, ...number].some((it) => touch(one, it))).length,
      keyLines: new Set(middles).size,
    };
  });

async function expectWholePicture(page: Page, down: number): Promise<void> {
  let picture = await pictureOf(page);
  const isWhole = async () => {
    picture = await pictureOf(page);
    return picture.lines > 0 && picture.marks > 1 && picture.hints > 0 && picture.hasSloppyWrite;
  };
  await expect.poll(isWhole, { ...SLOW, intervals: [100] }).toBe(true);
  expect(picture).toMatchObject({ down, named: down, overlaps: 0, marks: picture.suspecting });
  expect(picture.envelopes.reduce((sum, count) => sum + count, 0)).toBe(picture.hints);
  expect(picture.keyLines).toBeLessThanOrEqual(2);
}

const killEveryTenth = (page: Page) =>
  face(page, async (it) => {
    const names = Object.keys((await it.state()).nodes).sort(
      (a, b) => Number(a.slice(1)) - Number(b.slice(1)) || a.localeCompare(b),
    );
    const victims = names.filter((_, i) => i % 10 === 9);
    await Promise.all(victims.map((node) => it.command({ crash: { node } })));
  });

test.use({ viewport: { width: 1280, height: 720 } });

test('one click kills ten of a hundred nodes, and the ring shows all that follows', async ({
  page,
}) => {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await page.locator('.task-menu summary').click();
  await ring.button('Kill ten of a hundred nodes').click();
  await ring.button('Kill every tenth of 100').click();
  await expectWholePicture(page, 10);
  await expect(ring.sentence).toContainText('10 nodes are down. Timeouts');

  await page.locator('.node[data-node="40"]').hover({ force: true });
  await expect(page.locator('.node[data-node="40"] .dot-name')).toHaveText('O1');
  await expect(page.locator('.node[data-node="40"] .dot-name')).toBeVisible();
  await page.getByLabel('Show gossip').uncheck();
  await expect(page.locator('.shop-gossip > g')).toHaveCount(0);

  await ring.button('Restart all 10').click();
  await expect(
    page.locator('.shop-news [data-mark=heartbeat]:not([data-count="0"])'),
  ).toBeVisible();
  await expect(page.locator('.flight[data-work=handoff]').first()).toBeVisible();
  await ring.button('Skip to the end').click();
  await expect(page.getByTestId('status')).toHaveText('Recovered');
  await expect(page.locator('.hints')).toHaveCount(0);

  await ring.button('Timeline').click();
  await page.getByRole('button', { name: /A busy shop/ }).click();
  await expect(page.locator('.ring .node')).toHaveCount(12);
});

for (const [nodes, viewport] of [
  [12, { width: 1280, height: 720 }],
  [36, { width: 390, height: 664 }],
  [102, { width: 1280, height: 720 }],
] as const) {
  test(`${nodes} real nodes show the same at ${viewport.width} pixels`, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    const stored = { link: `#ring=many.${'0'.repeat(32)}`, isFounded: false, obsolete: [], nodes };
    await page.addInitScript(
      (text) => localStorage.setItem('dynamo.live-shop', text),
      JSON.stringify(stored),
    );
    await LiveShop.open(page);
    await expect(page.locator('.marks [data-mark=whole][data-count="120"]')).toBeVisible(SLOW);
    await killEveryTenth(page);
    await expectWholePicture(page, Math.floor(nodes / 10));
  });
}
