/** "Dynamo in 15 minutes", and the manual's search. www/site has the tests of links and ranking. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { LOW_PHONE } from '../support/drawing';
import { animations } from '../support/page';
import { phoneFaults } from '../support/phone';
import { shownText } from '../support/text';

const ARTICLE = 'manual/how-dynamo-works.html';
const SLOW = { timeout: 90_000 };

async function press(figure: Locator, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) {
    await figure.getByRole('button', { name }).click();
    await expect(figure.locator('[aria-busy=true]')).toHaveCount(0, SLOW);
  }
}

const slide = (figure: Locator, key: string, index = 0) =>
  figure.getByRole('slider').nth(index).press(key);
const shows = (figure: Locator, text: string | RegExp) => expect(figure).toContainText(text, SLOW);

/** What each section's "Try it" asks for, and what it promises. */
const TRIES: Record<string, (figure: Locator) => Promise<void>> = {
  async 'A node to kill'(figure) {
    await press(figure, 'Kill C', 'Add eggs');
    await shows(figure, 'hint for C');
    await press(figure, 'Kill B too', 'Add jam');
    await shows(figure, 'sloppy quorum');
    await press(figure, 'Restart both');
    await expect(figure.locator('.label[data-of=C]')).toContainText(/milk, eggs,\s*jam/, SLOW);
  },
  async 'Consistent hashing'(figure) {
    await figure.getByRole('slider').fill('100');
    await shows(figure, /16 of 120 keys move.*95 of 120 keys move.*only from C/s);
  },
  async 'Virtual nodes'(figure) {
    await slide(figure, 'End');
    await shows(figure, 'Goal reached');
  },
  async Quorums(figure) {
    await shows(figure, 'Stale read');
    for (const index of [1, 2]) await slide(figure, 'ArrowRight', index);
    await shows(figure, 'must share a node');
  },
  async 'Sloppy quorums'(figure) {
    await press(figure, 'Write to D');
    await shows(figure, 'D replaces B, because W = 2');
    await shows(figure, 'Stale read');
  },
  async 'Eventual consistency'(figure) {
    await press(figure, 'Split the network', 'remove eggs', 'read the cart');
    await shows(figure, 'The read is stale');
    await press(figure, 'add jam', 'Reconnect', 'read again', 'Merge');
    await shows(figure, 'the eggs that Ann removed are back');
  },
  async 'Vector clocks'(figure) {
    await press(figure, /Ann.* B$/, /Bob.* C$/);
    await shows(figure, 'V3 and V4 are concurrent');
    await press(figure, 'Read as Ann', /Ann.* A$/);
    await shows(figure, 'returns only V5');
  },
  async 'Read repair'(figure) {
    await press(figure, ...Array(4).fill('Show me'));
    await shows(figure, 'Goal reached');
  },
  async Gossip(figure) {
    await press(figure, ...Array(4).fill('Next round'));
    await shows(figure, 'All 20 nodes know');
  },
  async 'Failure detection'(figure) {
    await shows(figure, '0 false suspicions');
    await slide(figure, 'End');
    await shows(figure, /Goal reached.*[1-9] false suspicion/s);
  },
  async 'Tail latency'(figure) {
    const read = async () =>
      [
        ...(await figure.locator('.drawing').innerText()).matchAll(
          /(?:Median|percentile)\s+(\d+)\sms/g,
        ),
      ].map(([, ms]) => Number(ms));
    await shows(figure, 'Median');
    const before = await read();
    await slide(figure, 'End');
    await shows(figure, 'Goal reached');
    const [median, tail] = (await read()).map((ms, i) => ms - (before[i] ?? 0));
    expect(median).toBeLessThan(10);
    expect(tail).toBeGreaterThan(10 * (median ?? 0));
  },
  async 'A holiday rush'(figure) {
    await press(figure, 'Start the rush', 'Grow the ring');
    await shows(figure, /7\d%\s+12 nodes.*15 nodes/s);
  },
  async 'The whole design'(figure) {
    await shows(
      figure,
      /Compared with Majority, Dynamo had fewer failed changes.*more stale reads/s,
    );
    await expect(figure.locator('td')).toHaveCount(3 * 2);
  },
};

/** Returns the parts of a figure that would keep a finger from scrolling the page. */
const scrollTraps = (host: Element): string[] =>
  [host, ...(host.shadowRoot?.querySelectorAll('*') ?? [])].flatMap((part) => {
    const { overflowY, touchAction } = getComputedStyle(part);
    const excess = /auto|scroll/.test(overflowY) ? part.scrollHeight - part.clientHeight : 0;
    return excess > 1 || touchAction === 'none' ? `${part.getAttribute('class')} ${excess}` : [];
  });

const heightOf = (page: Page) => page.evaluate('document.documentElement.scrollHeight');

test('on a phone, each figure does what the text says, and fits its space', async ({ page }) => {
  test.slow();
  await animations(page, 'skip');
  await page.setViewportSize(LOW_PHONE);
  await page.goto(ARTICLE);
  const height = await heightOf(page);
  await expect(page.getByRole('figure')).toHaveCount(Object.keys(TRIES).length);
  for (const [index, [name, work]] of Object.entries(TRIES).entries()) {
    const figure = page.getByRole('figure', { name: `Figure: ${name}` });
    await figure.scrollIntoViewIfNeeded();
    await work(figure);
    await expect(page.locator('.app'), 'later figures have not started').toHaveCount(index + 1);
    for (const faults of [phoneFaults, scrollTraps]) {
      // When a caption grows, the ring is scaled down until the next frame has measured it.
      const found = () => figure.locator('dynamo-playground').evaluate(faults);
      await expect.configure({ soft: true }).poll(found, name).toEqual([]);
    }
  }
  expect(await heightOf(page)).toBe(height);
});

test('the whole table has the figures of the article’s', async ({ page }) => {
  const figures = async () => {
    await shows(page.locator('.designs'), 'Compared with');
    return page.locator('tbody tr:nth-child(-n+3) td:nth-of-type(-n+2) b').allInnerTexts();
  };
  await page.goto(ARTICLE);
  await page.getByRole('figure').last().scrollIntoViewIfNeeded();
  const brief = await figures();
  await page.getByRole('link', { name: 'The whole table' }).click();
  await expect(page.getByRole('heading', { name: '6 designs' })).toBeVisible(SLOW);
  expect([brief.length, await figures()]).toEqual([6, brief]);
});

test('a term is defined in place, and an anchor or a search opens its fold', async ({ page }) => {
  await page.goto('/?course');
  await page.getByRole('link', { name: 'Read the article' }).click();
  await page.getByRole('button', { name: 'hinted handoff', exact: true }).press('Space');
  await expect(page.getByRole('note')).toContainText('fallback node');
  expect(await violations(page, { tags: ['wcag2a', 'wcag2aa', 'wcag22aa'] })).toEqual([]);
  await page.goto(`${ARTICLE}#replication`);
  await expect(shownText(page, 'The walk skips')).toBeInViewport();

  await page.getByRole('searchbox').fill('What is a <b>Lamport</b> clock?');
  await page.keyboard.press('Enter');
  const hit = page.getByRole('listitem').filter({ hasText: 'is a single counter' });
  await expect(hit.locator('mark').first()).toHaveText('Lamport');
  expect(await violations(page)).toEqual([]);
  await hit.getByRole('link').click();
  await expect(page.locator(':target')).toContainText('is a single counter');
  await expect(page.locator(':target')).toBeInViewport();
  await page.goBack();
  await expect(page.getByRole('searchbox')).toHaveValue(/<b>Lamport/);
});

test.describe('without JavaScript, on a phone', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 360, height: 740 } });

  test('the article leaves no gaps for its figures, and fits the screen', async ({ page }) => {
    await page.goto(ARTICLE);
    await expect(page.getByRole('img', { name: 'Six nodes' })).toBeVisible();
    await expect(page.getByRole('figure')).toHaveCount(0);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
  });
});
