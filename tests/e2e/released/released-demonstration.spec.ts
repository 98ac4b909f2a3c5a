/** Opens the links in the demonstration of release 0.9.0, and checks what its text said of each. */

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { Playground } from '../support/page';

const SLOW = { timeout: 60_000 };

/** These runs have changed since their links were made, so they open with a warning. */
const CHANGED = ['about one read in nine is stale', 'No node was in both', 'the table'];
const warning = (page: Page) => page.getByText('runs this scenario differently');

async function follow(page: Page, name: string, shown: RegExp): Promise<void> {
  const file = new URL('../../fixtures/released/demonstration-links.json', import.meta.url);
  await page.goto('about:blank');
  await page.goto(JSON.parse(readFileSync(file, 'utf8'))[name]);
  await expect(page.locator('.app')).toContainText(shown, { useInnerText: true, ...SLOW });
  await expect(warning(page)).toHaveCount(CHANGED.includes(name) ? 1 : 0);
}

const count = async (page: Page, outcome: string) =>
  Number(await page.locator(`[data-outcome="${outcome}"] b`).textContent());
const counts = (page: Page, ...outcomes: string[]) =>
  Promise.all(outcomes.map((outcome) => count(page, outcome)));

test.use({ viewport: { width: 1366, height: 768 } });

test('the kill costs nothing, and its recovery leads on to the partition', async ({ page }) => {
  const ring = new Playground(page);
  await follow(page, 'None fails', /E is down. No cart change failed/);
  const holders = page.locator('.ring .hints');
  expect(await holders.evaluateAll((all) => all.map((it) => it.dataset.holder))).toEqual([
    '5',
    '6',
    '7',
  ]);
  expect(await counts(page, 'failed', 'stale', 'missing')).toEqual([0, 0, 0]);
  await expect(ring.button('Kill F too')).toBeVisible();
  await follow(page, 'The hints are handed off', /Recovered\s+in \d\.\d s.*\d hints delivered/s);
  await ring.unfold('East');
  await ring.button('Cut off East').click();
  await expect(ring.sentence).toContainText('East is cut off.');
});

test('a heartbeat spreads, a write goes to a fallback node, and the end is real', async ({
  page,
}) => {
  await follow(page, "E's newest heartbeat spreads", /calls \w, and .* that E is alive/);
  await follow(page, 'A fallback node stores a hint', /suspects that E has failed.*fallback node/);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.story-caption')).toContainText('F stores a hinted replica');
  await follow(page, 'the shop on twelve real nodes', /East.*this tab.*BroadcastChannel/s);
});

test('the partition makes about one read in nine stale', async ({ page }) => {
  await follow(page, 'about one read in nine is stale', /Degraded\s+for 20.0 s/);
  const all = await counts(page, 'failed', 'stale', 'missing', 'current', 'siblings');
  const [failed, stale = 0, missing = 0, current = 0, siblings = 0] = all;
  expect(failed).toBe(0);
  expect((stale + missing) / (stale + missing + current + siblings)).toBeCloseTo(1 / 9, 2);
});

test('the stale read misses the write’s quorum, and a clicker can go past its end', async ({
  page,
}) => {
  await follow(
    page,
    'No node was in both',
    /cart-55.*No node was in both.*Write from Central.*Read from East/s,
  );
  const caption = page.locator('.story-caption');
  await expect(caption.getByRole('button', { name: 'Done' })).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(caption).toBeHidden();
  await page.keyboard.press('PageDown');
  await new Playground(page).button('Share').click();
  await expect(page.getByRole('textbox', { name: /link/i })).toHaveValue(/#run=/, SLOW);
});

test('the table shows what Majority and last write wins give up', async ({ page }) => {
  await follow(page, 'the table', /Dynamo had fewer failed changes/);
  const cells = (name: RegExp) => page.getByRole('row', { name }).locator('td');
  await expect(cells(/^Majority/).nth(0)).toHaveText(/^\s*3\d%/);
  await expect(cells(/^Majority/).nth(1)).toHaveText(/^\s*0%/);
  await expect(cells(/^Last write wins/).nth(2)).toHaveText(/^\s*0%/);
  await expect(cells(/^Last write wins/).nth(3)).toHaveText(/^\s*[1-9]/);
});

test('three more nodes serve more of the rush, and gossip has spread the news', async ({
  page,
}) => {
  await follow(page, 'fifteen serve about 85%', /7[3-7]% by 12 nodes, 8[3-7]% by 15/);
  await new Playground(page).button('Gossip spread it').click();
  await expect(page.locator('.story-caption')).toContainText(/records that [MNO] has joined/, SLOW);
  await page.getByLabel('Next step').click({ clickCount: 8 });
  await expect(page.locator('.arrow.gossip').first()).toBeAttached(SLOW);
});

test('the link of release 0.7.0 shows its shop without zones in today’s layout', async ({
  page,
}) => {
  const file = new URL('../../fixtures/released/shop-table-link.txt', import.meta.url);
  await page.goto(`/${readFileSync(file, 'utf8').trim()}`);
  await expect(page.locator('.designs')).toContainText(
    /A to F cut off.*had fewer failed.*either side/s,
    SLOW,
  );
  await expect(warning(page)).toHaveCount(1);
  const ring = new Playground(page);
  await ring.button('Back to the ring').click();
  await expect(ring.sentence).toHaveText(/^A to F are cut off from G to L\. .* stale reads/);
  await ring.button('Heal the network').click();
  await expect(page.getByTestId('status')).toHaveText(/^Recover/);
});
