/** A visitor holds real workers in the middle of a request, with real input and animations on. */

import { expect, type Page, test } from '@playwright/test';
import { expectLegible } from '../support/drawing';
import { heldNote, pauseAfter } from '../support/held';
import { CART, Live, SLOW } from '../support/live';
import { LiveShop } from '../support/live-shop';
import { face } from '../support/page';
import { Tab } from '../support/tab';

const ALL_MILK = { A: 'milk', B: 'milk', C: 'milk' };

const PAUSE_MS = 90_000;

const suspects = async (live: Live) =>
  Object.values((await live.state()).nodes).flatMap((node) => node.suspects);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function nextHop(live: Live): Promise<void> {
  await button(live.page, 'Next hop').click();
  await expect(live.main).toHaveText('Pause');
  await expect(live.main).toHaveText('Continue', SLOW);
}

test('a coordinator that is killed in the middle of a write leaves a timeout, and two copies', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const live = await Live.open(page);
  await pauseAfter(live, 'Add milk', 0);
  await nextHop(live);
  expect(await live.stored(CART)).toEqual({ A: 'milk' });
  await nextHop(live);
  await live.node('A').click();
  await expectLegible(page, 'held-menu');
  await expect(live.ann).toContainText('Saving…');
  await button(page, 'Kill A').click();
  await expect(live.node('A')).not.toHaveAccessibleName(/^Node A, up/, SLOW);
  await live.press('Continue');
  await expect(live.caption).toContainText('Skipping', SLOW);

  await expect(live.caption).toContainText(/Ann’s write timed out\. Yet A, B and C store it/, SLOW);
  await expect(live.caption).toBeInViewport({ ratio: 0.99 });
  await expect(live.ann).toContainText('Failed: timed out');
  expect(await live.stored(CART)).toEqual({ B: 'milk', C: 'milk' });
  await expectLegible(page, 'held-timeout');
  await live.press('Read the cart');
  await expect(live.caption).toContainText('So Ann’s write took effect', SLOW);
  await button(page, 'Restart A').click();
  await live.expectCopies(ALL_MILK);
});

test('a kill before the messages leave hides the write, until a repair that is named', async ({
  page,
}) => {
  const live = await Live.open(page);
  await pauseAfter(live, 'Add milk', 0);
  await expect(live.caption).toContainText('its messages have not left');
  await live.choose('A', 'Kill A');
  await live.press('Read the cart');
  await expect(live.caption).toContainText('The read did not find Ann’s write', SLOW);
  await button(page, 'Restart A').click();
  await expect(live.caption).toContainText('Anti-entropy updated B and C from A', {
    timeout: 180_000,
  });
  await live.press('Read the cart');
  await expect(live.caption).toContainText('So Ann’s write took effect', SLOW);
});

test('one pause outlasts a hidden page, a question, an open node and two kills', async ({
  page,
}) => {
  const live = await Live.open(page);
  await pauseAfter(live, 'Add milk', 0);
  await nextHop(live);
  await page.evaluate(() => {
    // A headless browser hides no page.
    Object.defineProperty(document, 'hidden', { value: true, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
    Reflect.deleteProperty(document, 'hidden');
  });
  await live.choose('E', 'Remove from the ring');
  await expect(live.main).toHaveText('Remove E');
  await button(page, 'Cancel').click();
  await live.choose('A', 'Look inside');
  const inside = page.getByRole('region', { name: 'Inside A' });
  await expect(inside.getByRole('definition')).toHaveText(['milk [A:1]']);
  await expect(inside.locator('tbody th')).toHaveText([...'BCDEF']);
  await expect(inside).toContainText(/a worker in this tab.*BroadcastChannel\s+[1-9]/s);
  await button(page, 'Close').click();
  for (const node of 'AB') {
    await live.choose(node, `Kill ${node}`);
    await expect(live.node(node)).not.toHaveAccessibleName(/^Node ., up/, SLOW);
  }
  await expect(heldNote(page)).toBeVisible();
  await live.press('Continue');
  await expect(live.caption).toContainText('timed out. Yet A and C store it', SLOW);
  expect(await live.stored(CART)).toEqual({ C: 'milk' });
});

test('buttons alone lead from the first screen to a real timeout', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/');
  const live = new Live(page);
  const labels = ['Add milk', 'Kill C', 'Add eggs', 'Kill B too', 'Add jam', 'Restart both'];
  for (const label of labels) await button(page, label).click();
  await page.getByRole('link', { name: 'Try it on real nodes' }).click();
  await button(page, 'What if A dies during a write?').click();
  await expect(live.caption).toContainText(/Ann’s write timed out\. Yet A, B and C store it/, SLOW);
  await expect(live.caption).toBeInViewport({ ratio: 0.99 });
  await expect(live.main).toBeInViewport();
});

test('Space pauses a request, and a clicker continues it', async ({ page }) => {
  const live = await Live.open(page);
  await live.press('Add milk');
  await page.keyboard.press('Space');
  await expect(live.main).toHaveText('Continue');
  await live.expectCopies({ A: 'milk' });
  await expectLegible(page, 'held-paused');
  await page.keyboard.press('PageDown');
  await expect(live.main).toHaveText('Kill C', SLOW);
});

test('a script goes on past a reader’s pause and menu', async ({ page }) => {
  const live = await Live.open(page);
  const menu = page.locator('.node-menu');
  const openMenu = async () => {
    await live.node('F').click();
    await expect(menu).toBeVisible();
  };
  await pauseAfter(live, 'Add milk', 0);
  await openMenu();
  const refusals = await face(page, async (playground) => {
    await Promise.all([playground.ready, playground.pause(), playground.state()]);
    const calls = ['load', 'seek', 'next', 'step', 'digest', 'scenario'];
    return Promise.all(calls.map((name) => Reflect.get(playground, name)().catch(String)));
  });
  for (const refusal of refusals) expect(refusal).toContain('only in the simulator');
  await expect(menu).toBeVisible();
  await face(page, (playground) => playground.run());
  await expect(menu).toBeHidden();
  await expect(live.ann.locator('.key-result')).toHaveText('Saved', SLOW);

  await live.command({ crash: { node: 'C' } });
  await pauseAfter(live, 'Add eggs', 0);
  await openMenu();
  await live.command({ put: { key: 'note', value: 'tea' } });
  await expect(menu).toBeHidden();
  await expect(heldNote(page)).toBeHidden();
  await expect.poll(async () => Object.values(await live.stored('note')), SLOW).toContain('tea');
});

test('a script’s run continues a recording that the reader has paused', async ({ page }) => {
  const live = await Live.open(page);
  await live.command({ crash: { node: 'B' } });
  await live.press('Add milk');
  await expect(live.main).toHaveText(/^(Kill|Restart) /, SLOW);
  await live.choose('B', 'Restart');
  await live.press('Pause');
  await expect(live.main).toHaveText('Continue');
  await face(page, (playground) => playground.run());
  await live.expectCopies(ALL_MILK);
});

test('a write that is paused for 90 seconds at any hop is saved, and nobody is suspected', async ({
  browser,
}) => {
  const pauseAt = async (hops: number) => {
    const context = await browser.newContext();
    const live = await Live.open(await context.newPage());
    await pauseAfter(live, 'Add milk', hops);
    await live.page.waitForTimeout(PAUSE_MS);
    await live.press('Continue');
    await expect(live.main).toHaveText('Kill C', SLOW);
    await expect(live.ann.locator('.key-result')).toHaveText('Saved');
    await live.expectCopies(ALL_MILK);
    expect(await suspects(live)).toEqual([]);
    await context.close();
  };
  await Promise.all([0, 1, 2].map(pauseAt));
});

test('a node that restarts during a hold takes part in the write, and in gossip', async ({
  page,
}) => {
  const live = await Live.open(page);
  await pauseAfter(live, 'Add milk', 0);
  await live.choose('E', 'Kill E');
  await expect(live.main).toHaveText('Pause', SLOW);
  await live.main.click();
  await live.choose('E', 'Restart E');
  await expect(live.node('E')).toHaveAccessibleName(/^Node E, up/, SLOW);
  await expect(heldNote(page)).toBeVisible();
  await expect(heldNote(page)).toHaveCount(0, SLOW);
  await live.expectCopies(ALL_MILK);
  await live.choose('E', 'Follow its gossip');
  await expect(page.getByTestId('count')).toHaveText(/^5 of 5 /, SLOW);
});

test('the recording of a handoff has Pause too', async ({ page }) => {
  const live = await Live.open(page);
  await live.command({ crash: { node: 'B' } });
  await live.press('Add milk');
  await expect(live.main).toHaveText(/^(Kill|Restart) /, SLOW);
  await live.choose('B', 'Restart');
  await live.press('Pause');
  await expect(live.main).toHaveText('Continue');
  const caption = await live.caption.innerText();
  // The nodes run on, and only the picture waits.
  await expect.poll(() => live.stored(CART), SLOW).toEqual(ALL_MILK);
  await page.waitForTimeout(5_000);
  // The reason for that moment's handoff comes with the nodes' reports on gossip, which may be late.
  const isDue = /has a hinted replica to deliver|can deliver its hint|sends its hint|hint waits/;
  await expect(live.caption).toHaveText(isDue.test(caption) ? isDue : caption);
  expect(await live.drawn()).not.toEqual(ALL_MILK);
  await live.press('Continue');
  await live.expectCopies(ALL_MILK);
});

/** A reload leaves nobody to tell. */
const NOTICES: Record<string, string> = {
  'a script’s command': 'A script has sent a command',
  'following gossip': 'Gossip needs running clocks',
  'the stress test': 'The stress test was opened',
  'a second tab': 'Another tab or node has contacted the ring',
};

const ENDINGS: Record<string, (live: Live) => Promise<unknown>> = {
  'a script’s command': (live) => live.command({ reconnect: {} }),
  'the stress test': async (live) => {
    const { page } = live;
    await live.useTool('Stress test');
    await expect(page).toHaveTitle(/^Stress test/, SLOW);
    await page.getByRole('button', { name: /^Whiteboard/ }).click();
  },
  'following gossip': async (live) => {
    const { page } = live;
    await live.useTool('Follow gossip');
    await expect(page.locator('.spread-toggle')).toBeVisible(SLOW);
    await page.goBack();
  },
  'a second tab': async ({ page }) => Live.open(await page.context().newPage()),
  'a reload': async ({ page, main }) => {
    await page.reload();
    await expect(main).not.toHaveText('Running…', SLOW);
  },
};

for (const [ending, end] of Object.entries(ENDINGS)) {
  test(`${ending} ends a hold, and every acknowledged write reads back`, async ({ page }) => {
    const live = await Live.open(page);
    const ledger: Record<string, string> = { [CART]: 'milk' };
    const put = async (key: string, value: string) => {
      const id = await live.command({ put: { key, value } });
      await expect.poll(async () => (await live.state()).ops[id]?.outcome, SLOW).toBe('ok');
      ledger[key] = value;
    };
    await put('before', 'jam');
    await live.press('Show Ann’s cart');
    await pauseAfter(live, 'Add milk', 1);
    await end(live);
    const notice = NOTICES[ending];
    if (notice) await expect(page.getByRole('alert')).toContainText(notice, SLOW);
    await expect(live.main).toHaveText(/Kill C|Read the cart/, SLOW);
    await expect(heldNote(page)).toHaveCount(0);

    await put('after', 'figs');
    for (const [key, value] of Object.entries(ledger)) {
      expect(await new Tab(page).read(key)).toEqual({ outcome: 'ok', values: [value] });
    }
  });
}

test('the shop’s recorded write leads to a live one, and Back returns to the shoppers', async ({
  page,
}) => {
  const shop = await LiveShop.open(page);
  await page.getByRole('button', { name: 'Follow one write' }).click();
  await page.getByRole('button', { name: 'Try a live write' }).click();
  const live = new Live(page);
  await expect(live.main).toBeFocused();
  await expect(live.caption).toContainText('its messages have not left', SLOW);
  const coordinator = (await live.caption.innerText()).charAt(0);
  await expect(page.locator('.links [aria-current=page]')).toHaveText('Shop');
  await expect(page).toHaveTitle(/^Shop on real nodes/);
  await expect(page).toHaveURL(/\?live=shop$/);
  await nextHop(live);
  await expect(live.nodes).toHaveCount(12);
  await live.choose(coordinator, `Kill ${coordinator}`);
  await live.press('Continue');
  await expect(live.caption).toContainText(`${coordinator} went down before it answered`, SLOW);
  await expectLegible(page, 'held-shop');
  await page.goBack();
  await expect(shop.caption).toContainText(`${coordinator} is down.`, SLOW);
  await expect.poll(() => shop.acknowledged(), SLOW).toBeGreaterThan(10);
  await page.locator('.task-menu summary').click();
  const task = page.getByRole('button', { name: /Kill a node during a write/ });
  await expect(task).toContainText(`with ${coordinator} killed, Ann’s write timed out`);
  await task.click();
  await page
    .getByRole('button', { name: `Restart ${coordinator}` })
    .first()
    .click();
  await button(page, 'Try a live write').click();
  await expect(live.caption).toContainText('its messages have not left', SLOW);
  await button(page, 'Shop').click();
  await expect(shop.caption).toBeVisible();
});
