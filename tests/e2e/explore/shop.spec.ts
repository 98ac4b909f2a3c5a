/** Explore's shop, as a visitor uses it. The panel's words are tested in features/health. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { face, Playground, unfoldTools } from '../support/page';
import { shownText } from '../support/text';
import { wordsOnScreen } from '../support/words';

const status = (page: Page) => page.getByTestId('status');
const now = (page: Page) => face(page, async (it) => (await it.state()).now_ms);
const marks = (page: Page, mark: string) => page.locator(`.marks [data-mark="${mark}"]`);

/** Opens the shop paused, with E down for some seconds. */
async function degraded(page: Page): Promise<Playground> {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  await ring.advance(4000);
  await ring.act('E', 'Kill E');
  await ring.advance(12_000);
  await expect(status(page)).toHaveText('Degraded');
  return ring;
}

test('the entries of an open menu keep their places when the node changes', async ({ page }) => {
  const ring = await degraded(page);
  await page.getByRole('button', { name: /^Node A,/ }).click();
  const entries = page.locator('.node-menu button');
  await expect(entries.first()).toHaveText('Kill A');
  const before = await entries.allInnerTexts();
  await face(page, (it) => it.command({ crash: { node: 'A' } }));
  await expect(entries).toHaveText([...before, 'Restart A']);
  await expect(entries.first()).toBeDisabled();
  await page.keyboard.press('Enter');
  await entries.last().click();
  await ring.advance(100);
  await expect(page.getByRole('button', { name: /^Node A, up/ })).toBeVisible();
});

const SCREENS = {
  'on a projector': { viewport: { width: 1280, height: 720 } },
  'on a phone @emulated': { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true },
};

for (const [where, screen] of Object.entries(SCREENS)) {
  test.describe(where, () => {
    test.use(screen);
    test('from the first screen, a killed node recovers in real time', async ({ page }) => {
      await page.goto('/');
      const ring = new Playground(page);
      await face(page, (it) => it.ready);
      await ring.button('Shop').click();
      await expect(status(page)).toHaveText('Healthy');
      await expect(page).toHaveURL(/\?explore$/);
      await expect(marks(page, 'whole')).toHaveAttribute('data-count', '120');
      await ring.act('E', 'Kill E');
      await expect(status(page)).toHaveText('Degraded');
      await expect(status(page)).toBeInViewport();
      await expect(page.locator('.ring .hints').first()).toBeInViewport();
      await expect(marks(page, 'short')).not.toHaveAttribute('data-count', '0');
      await ring.act('E', 'Restart E');
      await expect(status(page)).toHaveText('Recovered');
      await expect(marks(page, 'whole')).toHaveAttribute('data-count', '120');
      await page.goBack();
      await expect(ring.button('Add milk')).toBeVisible();
    });
  });
}

test('by keyboard, a screen reader hears each fault, its cost and the recovery', async ({
  page,
}) => {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await expect(status(page)).toHaveText('Healthy');
  const log = await page.getByTestId('live').evaluateHandle((region) => {
    const texts: unknown[] = [];
    new MutationObserver(() => texts.push(region.textContent)).observe(region, { childList: true });
    return texts;
  });
  const spoken = () => log.evaluate((texts) => texts.join(' '));
  const hears = (words: RegExp) => expect.poll(spoken, { timeout: 60_000 }).toMatch(words);
  await ring.node('A').focus();
  for (const key of [...Array(4).fill('ArrowRight'), 'Enter', 'Enter']) {
    await page.keyboard.press(key);
  }
  await hears(/Degraded\..* E is down\./);
  await expect(shownText(page, /^Hints wait$/)).toBeVisible();
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  await hears(/Recovered\./);
  await page.locator('summary', { hasText: 'East' }).focus();
  for (const key of ['Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
  await hears(/East is cut off\..* stale reads/);
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  await hears(/\d% of reads were stale\. Recover/);
  expect(await spoken()).not.toContain('Hints wait');
});

test('a key shows its replicas, by its mark or by its state', async ({ page }) => {
  const ring = await degraded(page);
  await page.getByRole('button', { name: /(with fewer|lack a replica|under-replicated)$/ }).click();
  await expect(page.locator('.label.is-hint')).toContainText('hint for E');
  await expect(page.locator('.label[data-of="E"]')).toContainText('down');
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.locator('.label')).toHaveCount(0);
  const spot = await marks(page, 'whole')
    .locator('path')
    .evaluate((path: SVGPathElement) => {
      const { x, y } = path.getPointAtLength(0).matrixTransform(path.getScreenCTM() ?? undefined);
      return { x, y: y + 4 };
    });
  await page.mouse.click(spot.x, spot.y);
  await expect(page.locator('.label.stored')).toHaveCount(3);
  await expect(ring.node('E')).toBeVisible();
});

test('a drag rewinds, an action branches, and a link reproduces the run', async ({ page }) => {
  const ring = await degraded(page);
  const track = await page.getByRole('slider', { name: 'Moment' }).boundingBox();
  if (!track) throw new Error('there is no timeline');
  const at = (second: number) => [track.x + (track.width * second) / 64, track.y + 30] as const;
  await page.mouse.move(...at(14));
  await page.mouse.down();
  await page.mouse.move(...at(2), { steps: 5 });
  await expect(status(page)).toHaveText('Healthy');
  await page.mouse.up();
  await expect.poll(() => now(page)).toBeCloseTo(2000, -3);
  await ring.act('H', 'Isolate');
  await ring.advance(20_000);
  await expect(page.locator('.reason')).toHaveText('H is cut off from the other nodes.');
  await ring.button('Timeline').click();
  await expect(page.getByRole('button', { name: 'with “E crashed”' })).toBeVisible();

  const panel = await page.getByRole('region', { name: 'Health' }).innerText();
  await ring.button('Share').click();
  const link = await page.getByRole('textbox', { name: /link/i }).first().inputValue();
  const other = await page.context().newPage();
  await other.goto(link);
  await expect(other.getByRole('region', { name: 'Health' })).toHaveText(panel, {
    useInnerText: true,
  });
});

test('a click picks a node for a partition, and its menu reconnects it alone', async ({ page }) => {
  const ring = await degraded(page);
  await ring.unfold('More actions');
  await ring.button('Partition…').click();
  await ring.node('A').click();
  await expect(page.locator('.node-menu')).toHaveCount(0);
  await ring.button('Partition').click();
  await ring.act('H', 'Isolate');
  await ring.act('A', 'Reconnect A');
  await expect(ring.sentence).toContainText('E is down. H is cut off from the other nodes.');
  await page.getByRole('button', { name: /^Add (a )?node/ }).click();
  await ring.button('Join').click();
  await expect(page.locator('#join-plan')).toContainText('End the network partition first');
  await expect(page.locator('.zone-node')).toHaveCount(12);
});

test('every step of the things to try has few words, large enough for a class', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  await face(page, (it) => it.seek(3000));
  const next = 'Next thing to try';
  const silentKill = 'Stop the traffic and kill E';
  for (const label of [
    ...['Kill E', 'Kill F too', 'Restart both', next],
    ...[silentKill, 'Back to the shop', 'Restart E', next, 'Switch East off', 'Restart East', next],
    ...['Cut East off', 'Compare with Majority', 'Back to the ring', 'Reconnect East', next],
    ...['Start the rush', ...Array(3).fill('Grow the ring'), 'Add 3 nodes', 'End the rush', next],
    ...['Lose E’s disk', 'Restart E', next, 'Kill E for good', 'Wait a minute', 'Remove E', next],
    ...['Lose 3 disks', 'Restart all 3'],
  ]) {
    await ring.button(label).click();
    await expect(ring.button(label === 'Add 3 nodes' ? 'Grow the ring' : label)).toBeHidden();
    const isTable = label.startsWith('Compare');
    if (isTable) await page.locator('.designs[aria-busy=false]').waitFor();
    // A recovery has words of its own while it lasts.
    const waits = [500, 12_000, ...(/^(Cut|Restart|Remove)/.test(label) ? [45_000] : [])];
    for (const ms of isTable || [next, silentKill].includes(label) ? [0] : waits) {
      if (label === silentKill) await expect(ring.sentence).toContainText('raises its heartbeat');
      else await ring.advance(ms);
      const { count, small } = await page.locator('.app').evaluate(wordsOnScreen);
      expect.soft(count, label).toBeLessThanOrEqual(isTable ? 200 : 120);
      expect.soft(small, label).toEqual([]);
    }
  }
  await expect(status(page)).toHaveText(/^Recovered, \d+ carts lost/);
});

test('three faults keep the screen’s limits, and one click undoes each', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  await face(page, (it) => it.seek(3000));
  const linesOf = (element: Element) => {
    const { top } = element.firstElementChild?.getBoundingClientRect() ?? { top: 0 };
    const range = document.createRange();
    range.selectNodeContents(element);
    const { height, bottom } = range.getBoundingClientRect();
    const line = Number.parseFloat(getComputedStyle(element).lineHeight);
    return Math.round((element.matches('ul') ? bottom - top : height) / line);
  };
  const cutOffEast = () => ring.unfold('East').then(() => ring.button('Cut off East').click());
  for (const [cut, reconnect] of [
    [() => ring.act('H', 'Isolate'), 'Heal the network'],
    [cutOffEast, 'Reconnect East'],
  ] as const) {
    await ring.act('E', 'Lose the disk');
    await ring.act('A', 'Slow down');
    await cut();
    for (const undo of ['Restart E', 'Speed A up', reconnect]) {
      await ring.advance(6000);
      const { count, small } = await page.locator('.app').evaluate(wordsOnScreen);
      expect.soft(count, undo).toBeLessThanOrEqual(120);
      expect.soft(small, undo).toEqual([]);
      for (const text of [ring.sentence, page.locator('.view > .mark-key')])
        expect.soft(await text.evaluate(linesOf), undo).toBeLessThanOrEqual(2);
      await expect(page.locator('.incident [data-state=current]')).toHaveCount(1);
      await page.locator('.shop-caption').getByRole('button', { name: undo }).click();
    }
    await ring.advance(30_000);
    await expect(status(page)).toHaveText('Recovered');
  }
});

test('by keyboard, the traffic overloads the ring, and nodes come and go', async ({ page }) => {
  await page.goto('/?explore');
  const [ring, traffic] = [new Playground(page), page.getByRole('slider', { name: 'Traffic' })];
  await ring.button('Pause').click();
  await traffic.press('End');
  await expect(page.locator('.rush-legend')).toContainText('asked 560/s');
  await ring.advance(8000);
  await expect(status(page)).toHaveText('Overloaded');
  await expect(page.getByRole('button', { name: /^Node .*, (9\d|100)% busy/ })).toHaveCount(12);
  const [, served] =
    /served (3\d|4[0-2])%/.exec(await page.locator('.rush-legend').innerText()) ?? [];
  await expect(page.locator('.ring .centre')).toHaveAccessibleName(
    `${served}% served of 560 requests a second`,
  );
  await expect(ring.sentence).toContainText(`Requests served: ${served}%.`);
  await ring.button('Add 3 nodes').press('Enter');
  await expect(page.locator('.zone-node')).toHaveCount(15);
  await ring.advance(10_000);
  await expect(page.locator('.incident')).toContainText(/Gossip spread it\s+15 of 15 views agree/);
  expect(await violations(page)).toEqual([]);
  await traffic.press('Home');
  await ring.button('Remove 3').press('Enter');
  await expect(page.locator('.zone-node')).toHaveCount(12);
  await ring.advance(20_000);
  await expect(status(page)).toHaveText('Rebalanced');
  await expect(page.locator('.busy-meter')).toHaveCount(0);
});

test('a sleep of an hour adds no burst of time', async ({ page }) => {
  await page.clock.install();
  await page.goto('/?explore');
  await expect(status(page)).toHaveText('Healthy');
  const before = await now(page);
  await page.clock.fastForward('01:00:00');
  await expect.poll(() => now(page)).toBeGreaterThan(before + 300);
  expect(await now(page)).toBeLessThan(60_000);
});

test('the ring follows the window after a figure and Back', async ({ page }) => {
  await page.goto('/?explore');
  const ring = page.locator('.view > svg.ring');
  await expect(ring).toBeVisible();
  await page.getByRole('button', { name: /^Course/ }).click();
  await expect(page).toHaveURL(/course/);
  await unfoldTools(page);
  await page.getByRole('button', { name: /^Find the difference/ }).click();
  await expect(page.locator('.finding')).toBeVisible();
  await expect(page).toHaveURL(/view=difference/);
  await page.evaluate(() => history.go(-2));
  await expect(ring).toBeVisible();
  await page.setViewportSize({ width: 1280, height: 600 });
  const excess = (svg: SVGSVGElement) => Math.abs(svg.viewBox.baseVal.height - svg.clientHeight);
  await expect.poll(() => ring.evaluate(excess)).toBeLessThan(2);
});

test('a visitor stores a key, makes siblings across a partition, and merges them', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?explore');
  const ring = new Playground(page);
  const form = page.getByRole('form', { name: 'Request form' });
  const send = async (button: string, result: string | RegExp) => {
    await ring.button(button).click();
    await expect(form).toContainText(result);
  };
  const field = (name: string) => form.getByRole('textbox', { name, exact: true });
  const east = async (action: string) => {
    await ring.unfold('East');
    await page
      .locator('.zone-card')
      .getByRole('button', { name: `${action} East` })
      .click();
    await expect(form.getByRole('radio')).toHaveCount(action === 'Cut off' ? 2 : 0);
    await ring.advance(8000);
  };
  await ring.button('Pause').click();
  await ring.button('Put or get your own key').press('Enter');
  await expect(field('Key')).toBeFocused();
  await send('Put', 'the key is empty');
  await field('Key').pressSequentially('café <b>');
  await expect(form.getByText('abfdc19608fad5ef69df39b0710dd06c')).toBeInViewport();
  await ring.button('More').click();
  await field('Metadata name 1').fill('by=<i>');
  await send('Put', 'in its own field');
  await send('Get', 'café <b> was not found');
  await field('Metadata name 1').fill('by');
  await field('Metadata value 1').fill('<i>, a=b');
  await send('Put', 'was saved');
  // With an empty value, Enter puts nothing. In the key, it gets.
  await field('Value').press('Enter');
  await field('Key').press('Enter');
  await expect(form).toContainText(/an empty value\s+metadata by:\s+<i>, a=b\s+vector clock \w:1/);
  await expect(ring.button('Merge them…')).toBeHidden();
  await expect(page.locator('.label.stored').first()).not.toContainText('cart');
  await ring.button('More').click();
  expect((await page.locator('.app').evaluate(wordsOnScreen)).count).toBeLessThanOrEqual(120);
  await ring.button('More').click();
  await east('Cut off');
  for (const side of ['West', 'East']) {
    await form.getByRole('radio', { name: side }).check();
    await field('Value').fill(side);
    await field('Metadata value 1').fill(side.toLowerCase());
    await field('Value').press('Enter');
    await expect(form).toContainText('was saved');
    await send('Get', new RegExp(`the value:\\s+${side}`));
  }
  expect(await violations(page)).toEqual([]);
  await east('Reconnect');
  await send('Get', '2 siblings');
  await send('Merge them…', 'the union of their items');
  await expect(field('Merged value')).toBeFocused();
  await expect(field('Merged value')).toHaveValue(/^(West, East|East, West)$/);
  await field('Merged value').fill('{"sides":\n2}');
  await send('Put the merge', 'Pick a value for the metadata “by”');
  expect(await violations(page)).toEqual([]);
  await form.getByRole('radio', { name: 'east' }).check();
  await send('Put the merge', 'was saved');
  await send('Get', /the value:\s+\{"sides":\n2\}\s+metadata by:\s+east/);
  await field('Key').fill('another');
  await expect(form.locator('.result')).toBeEmpty();
  await page.keyboard.press('Escape');
  await expect(ring.button('Put or get your own key')).toBeFocused();
  await expect(page.locator('.label.stored')).toHaveCount(0);
});
