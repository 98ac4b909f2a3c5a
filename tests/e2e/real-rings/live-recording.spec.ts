/** What a live ring says of its recordings, its transports and a reload. `tests/screen` has more moments. */

import { expect, type Page, test } from '@playwright/test';
import { Live, SLOW } from '../support/live';
import { LiveShop } from '../support/live-shop';
import { Machine } from '../support/nodes';

test.use({ viewport: { width: 1366, height: 768 } });

/** The time for which a replay shows one hop. */
const HOP_MS = 700;

/** Lets a replay's hops wait while Ann's card says “Saving…”, so that a click cannot come too late. */
const holdHops = (page: Page) =>
  page.addInitScript(`{
    const later = setTimeout;
    const card = () => document.querySelector('dynamo-playground').shadowRoot.querySelector('[aria-label=Ann]');
    const hop = (work) => later(() => (card()?.textContent.includes('Saving') ? hop(work) : work()), ${HOP_MS});
    globalThis.setTimeout = (work, ms, ...rest) => (ms === ${HOP_MS} ? hop(work) : later(work, ms, ...rest));
  }`);

const command = (page: Page, json: object) =>
  page.evaluate(
    `document.querySelector('dynamo-playground').playground.command(${JSON.stringify(json)})`,
  );

interface Arrow {
  from: string;
  to: string;
  /** A double line is a wide stroke with a narrow one upon it. */
  widths: number[];
}

/** Runs in the page. Returns the arrows of a write, with the nodes nearest to their ends. */
function arrowsOf(ring: Element): Arrow[] {
  const nearest = (line: SVGPathElement, length: number): string => {
    const { x, y } = line.getPointAtLength(length).matrixTransform(line.getScreenCTM() ?? {});
    const distance = (node: Element): number => {
      const { left, top, width, height } = node.getBoundingClientRect();
      return Math.hypot(left + width / 2 - x, top + height / 2 - y);
    };
    const [node] = [...ring.querySelectorAll('[data-node]')].sort(
      (a, b) => distance(a) - distance(b),
    );
    return /^Node (\w+)/.exec(node?.getAttribute('aria-label') ?? '')?.[1] ?? '';
  };
  return [...ring.querySelectorAll('.arrow.writing')].flatMap((arrow) => {
    const lines = [...arrow.querySelectorAll<SVGPathElement>('.shaft')];
    const widths = lines.map((line) => Number.parseFloat(getComputedStyle(line).strokeWidth));
    const [line] = lines;
    return line ? { from: nearest(line, 0), to: nearest(line, line.getTotalLength()), widths } : [];
  });
}

test('on workerd and workers, a kill ends the replay, and the arrows show their transports', async ({
  page,
}) => {
  const machine = new Machine();
  try {
    const { link, member } = await machine.edge('--nodes', '3');
    await holdHops(page);
    await page.goto(link);
    const live = new Live(page);
    for (const size of [4, 5]) {
      await live.addNode.click();
      await member('A').knows(size);
    }
    await expect(live.main).toHaveText('Add milk', SLOW);
    const key = page.getByRole('list', { name: 'Transports of the arrows' }).getByRole('listitem');
    await expect(key).toHaveText(['BroadcastChannel', 'WebSocket']);
    await expect(key.last().locator('.socket')).toBeVisible();

    // Only the workers D and E share a BroadcastChannel. Some keys have both as replicas.
    let arrows: Arrow[] = [];
    for (let i = 0; new Set(arrows.map(({ to }) => to === 'E')).size < 2; i++) {
      expect(i).toBeLessThan(60);
      await command(page, { put: { key: `key-${i}`, value: 'tea', via: 'D' } });
      await expect(live.caption).toContainText(new RegExp(`key-${i}\\b`), SLOW);
      await expect(live.caption).toContainText('succeeded', SLOW);
      await expect(live.pace).toHaveText('', SLOW);
      arrows = (await page.locator('svg.ring').evaluate(arrowsOf)).filter((it) => it.from === 'D');
    }
    for (const { to, widths } of arrows) expect(widths).toHaveLength(to === 'E' ? 1 : 2);
    const widths = arrows.map(({ widths: [outer = 0] }) => outer);
    expect(Math.max(...widths)).toBeGreaterThan(2 * Math.min(...widths));

    await page.getByRole('button', { name: 'Show Ann’s cart' }).click();
    await expect(live.main).toHaveText('Add milk', SLOW);
    await live.main.click();
    await expect(live.ann).toContainText('Saving…', SLOW);
    await expect(live.caption).toContainText('coordinates Ann’s write', SLOW);
    await expect(live.pace).toHaveText('A recording');
    const [coordinator = ''] = (await live.caption.innerText()).split(/\s/);
    await live.choose(coordinator, `Kill ${coordinator}`);
    await expect(live.label(coordinator)).toContainText('down', SLOW);
    // The replay could not go on, so the kill alone has ended it.
    expect(await live.caption.innerText()).toMatch(/^That was a recording: the write had already/);
    await expect(live.ann).toContainText('Saved');
    await expect(live.pace).toHaveText('');
    await expect(page.locator('.annotations .arrow')).toHaveCount(0);
  } finally {
    await machine.end();
  }
});

test('on a phone, a recording is labelled, and leaves Ann’s card in view', async ({ page }) => {
  // A tab cannot hold the nodes of another.
  await Live.open(await page.context().newPage());
  await page.setViewportSize({ width: 390, height: 664 });
  await holdHops(page);
  const live = await Live.open(page);
  await live.press('Add milk');
  await expect(live.pace).toHaveText('A recording', SLOW);
  for (const part of [live.pace, live.ann]) await expect(part).toBeInViewport({ ratio: 0.99 });
});

test('“WebSocket 0” opens the recipe for the edge server', async ({ page, context }) => {
  const shop = await LiveShop.open(page);
  await expect(shop.rate('socket')).toHaveText('0');
  await expect(page.locator('.transport-key')).toHaveCount(0);
  const opened = context.waitForEvent('page');
  // The link lies over the figure.
  await shop.rate('socket').click({ force: true });
  const manual = await opened;
  await expect(manual.locator(':target')).toBeInViewport(SLOW);
  await expect(manual.locator(':target + *')).toContainText('npm run edge');
});

test('a reload does not claim to have ended a partition that another tab keeps', async ({
  page,
  context,
}) => {
  const live = await Live.open(page);
  const link = await page.getByLabel('Link to this ring').inputValue();
  const other = await Live.open(await context.newPage(), link.replace('#', '?live#'));
  await other.partition(['A', 'B']);
  await live.choose('F', 'Kill F');
  await expect(live.node('F')).not.toHaveAccessibleName(/, up,/, SLOW);
  await expect(page.getByRole('button', { name: 'Heal all faults' })).toBeVisible(SLOW);
  await page.reload();
  await expect(page.getByRole('button', { name: 'Heal the network' })).toBeVisible(SLOW);
  await expect(page.getByRole('alert')).toContainText('That ended the outage of F.', SLOW);
});

test('a script’s kill ends a recorded story, and the page says so', async ({ page }) => {
  const shop = await LiveShop.open(page);
  await page.getByRole('button', { name: 'Follow one write' }).click();
  await expect(page.locator('.story-next')).toBeFocused(SLOW);
  await command(page, { crash: { node: 'E' } });
  await expect(shop.caption).toContainText('The recorded write had already finished', SLOW);
  await shop.press('Continue');
  await expect(shop.caption).toContainText('E is down.', SLOW);
});
