/** What the whiteboard has only on real nodes. `tests/screen/whiteboard.test.mjs` checks it against the journals. */

import { type BrowserContext, expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectLegible, PROJECTOR } from '../support/drawing';
import { keptIn, restoreJournals } from '../support/journals';
import { Live } from '../support/live';
import { Tab } from '../support/tab';
import { SLOW, Whiteboard, WORKERD, WORKERS } from '../support/whiteboard';

const CURRENT = { A: 'current', B: 'current', C: 'current' };
/** Where A to L stand in the simulator. */
const DEGREES = [7, 55, 135, 207, 247, 289, 95, 328, 171, 31, 268, 115];

test.use({ viewport: PROJECTOR });

test('each engine keeps its own keys, and a reload says that the contexts are gone', async ({
  page,
}) => {
  const board = await Whiteboard.open(page);
  const rows = board.table.locator('tbody th');
  const engine = (name: string) =>
    page.getByRole('group', { name: 'Engine' }).getByRole('link', { name });
  await board.type('Ann', 'Key', 'zebra');
  await board.send('Ann', 'Put', 'D, E and F store it');
  await engine('Real nodes').click();
  await expect(board.caption).toContainText('cart:ann belongs on A, B and C', SLOW);
  await expect(rows).toHaveText(['cart:ann']);
  await expect(board.button('Undo')).toHaveCount(0);
  await board.type('Bob', 'Key', 'apple');
  await board.send('Bob', 'Put', 'B, C and D store it');
  await expect(board.card('Bob')).toContainText('Context: [B:1]');

  await engine('Simulated').click();
  await expect(rows).toHaveText(['zebra'], SLOW);
  await engine('Real nodes').click();
  for (const load of [async () => {}, () => page.reload()]) {
    await load();
    await expect(board.caption).toContainText('Ann and Bob lose their contexts', SLOW);
    await expect(rows).toHaveText(['apple', 'cart:ann']);
    await expect(page.locator('.ring .label', { hasText: 'apple' })).toBeVisible();
  }
  await board.button('apple', board.table).click();
  await board.expectTruePicture('apple', { B: 'current', C: 'current', D: 'current' });
});

test('a put waits for nodes that are still starting', async ({ page }) => {
  let resolve = (): void => {};
  const isPut = new Promise<void>((done) => {
    resolve = done;
  });
  await page.route(/dynamo_peer.*\.wasm/, (route) => isPut.then(() => route.continue()));
  await page.goto('/?live');
  const board = Whiteboard.on(page);
  await board.type('Bob', 'Key', 'quince');
  await board.send('Bob', 'Put', 'Starting the nodes');
  await board.type('Bob', 'Key', 'walrus');
  resolve();
  await expect(board.caption).toContainText('Bob’s write of quince succeeded', SLOW);
  await board.send('Bob', 'Put', 'Bob’s write of walrus succeeded');
  await expect(board.table.locator('tbody th')).toContainText(['quince', 'walrus']);
});

test('a change of W is explained during the guided steps, which then go on', async ({ page }) => {
  const board = await Whiteboard.open(page, WORKERS);
  const { main } = new Live(page);
  await main.click();
  await expect(main).toHaveText('Kill C', SLOW);
  await board.press('W = 3');
  await expect(board.caption).toContainText('R + W');
  await main.click();
  await expect(board.caption).toContainText('Can Ann still add to her cart?', SLOW);
});

test('a card’s request waits in a pause, and a kill hits it in mid-air', async ({ page }) => {
  const board = await Whiteboard.open(page, WORKERS);
  const { pace } = new Live(page);
  await board.button('Pause').click();
  await expect(pace).toHaveText('The next request will wait');
  await board.type('Bob', 'Key', 'apple');
  await board.send('Bob', 'Put', 'B has Bob’s write, and its messages have not left');
  await expect(pace).toHaveText('Real nodes, held between messages');
  await board.button('Next hop').click();
  await expect(board.caption).toContainText('from B to C and D are in mid-air');
  await expect(board.button('Play')).toBeVisible(SLOW);
  await board.button('Inside C').click();
  await expect(page.getByRole('region', { name: 'Inside C' })).toContainText('It stores no key');
  await expect(page.locator('.board-exchange')).toHaveCount(0);
  await board.act('B', 'Kill B');
  await board.button('Play').click();
  await expect(board.caption).toContainText('Bob’s write timed out. Yet B, C and D store it', SLOW);
  await expect(board.card('Bob')).toContainText(/B is down.*Failed: timed out/s);
  await expectLegible(page, 'real-timeout');
});

test('a sceptic sees a journal grow, adds a node in another tab, and closes that', async ({
  page,
  context,
}) => {
  const board = await Whiteboard.open(page, WORKERS);
  await board.button('Inside A').click();
  const facts = page.getByRole('list', { name: 'Host' }).getByRole('listitem');
  await expect(facts).toHaveText([
    'Runs as a worker in this tab',
    /^Journal [\d.]+ k?B$/,
    /^BroadcastChannel [1-9]\d* sent$/,
    'WebSocket 0 sent',
  ]);
  const before = await facts.nth(1).innerText();
  await board.type('Ann', 'Value', 'milk '.repeat(40));
  await board.send('Ann', 'Put', 'A, B and C store it');
  await expect(facts.nth(1)).not.toHaveText(before, { useInnerText: true });

  board.takeClicks();
  const opened = context.waitForEvent('page');
  await board.click(page.getByText('Hosts and tools'));
  const invitation = page.getByRole('link', { name: 'Add a node in another tab' });
  await expect(invitation).toBeInViewport({ ratio: 1 });
  await board.click(invitation);
  expect(board.takeClicks()).toBe(2);
  const other = Whiteboard.on(await opened);
  await expect(other.caption).toContainText('This tab runs G. Close it', SLOW);
  await expect(board.caption).toHaveText(
    /cart:ann moves from C to G\. G runs in another tab: close that tab/,
    SLOW,
  );
  const { radius } = await board.placeOf(board.node('A'));
  expect(await board.placeOf(board.node('G'))).toEqual({ degrees: 95, radius });
  expect(await violations(page)).toEqual([]);

  await other.page.close();
  await expect(board.caption).toContainText('G does not report', SLOW);
  await expect(page.getByRole('img', { name: /^\w suspects G$/ })).toHaveCount(6, SLOW);
  await expect(board.caption).toContainText('Every running node suspects it');
  await expect(board.button('Resume G')).toHaveCount(0);
  await board.button('Restart G').click();
  await expect.poll(() => board.row('cart:ann'), SLOW).toMatchObject({ G: 'current' });
  await expect(board.node('G')).toHaveAccessibleName(/, up,.*worker$/, SLOW);
});

/** Lets a test make every BroadcastChannel of the nodes' workers drop what they send. */
async function withSilencer(context: BrowserContext): Promise<void> {
  const silencer = `{
    const { postMessage } = BroadcastChannel.prototype;
    let isSilent = false;
    new BroadcastChannel('silence').onmessage = ({ data }) => { isSilent = data; };
    BroadcastChannel.prototype.postMessage = function (data) {
      if (!isSilent) postMessage.call(this, data);
    };
  }`;
  await context.route(/assets\/later-worker[^/]*\.js$/, async (route) => {
    const body = silencer + (await (await route.fetch()).text());
    await route.fulfill({ contentType: 'text/javascript', body });
  });
}

test('no gossip is drawn while the channel is silent, or the tab is hidden', async ({
  page,
  context,
}) => {
  await withSilencer(context);
  await Whiteboard.open(page, WORKERS);
  const arrows = page.locator('.board-exchange');
  const switches = [
    (is: boolean) => page.evaluate((it) => new BroadcastChannel('silence').postMessage(it), is),
    // A headless browser hides no page.
    (value: boolean) =>
      page.evaluate(
        (it) => void Object.defineProperty(document, 'hidden', { value: it, configurable: true }),
        value,
      ),
  ];
  /** Watches for as long as three rounds of gossip take. */
  const countNewArrows = (ring: Element) =>
    new Promise((resolve) => {
      let most = 0;
      const count = (): void => {
        most = Math.max(most, ring.querySelectorAll('.board-exchange').length);
      };
      new MutationObserver(count).observe(ring, { childList: true, subtree: true });
      setTimeout(() => resolve(most), 3_000);
    });
  for (const setQuiet of switches) {
    await expect(arrows.first()).toBeAttached(SLOW);
    await setQuiet(true);
    await expect(arrows).toHaveCount(0, SLOW);
    expect(await page.locator('svg.ring').evaluate(countNewArrows)).toBe(0);
    await setQuiet(false);
  }
  await expect(arrows.first()).toBeAttached(SLOW);
});

test('Start over makes a ring of 3 or 12 on the circle, and keeps its larger sizes', async ({
  page,
}) => {
  const board = await Whiteboard.open(page, WORKERS);
  const live = new Live(page);
  for (const size of [3, 12, 24]) {
    await live.startOver({ Nodes: String(size) });
    await expect(live.nodes).toHaveCount(size, SLOW);
    await expect(live.main).toHaveText('Add milk', SLOW);
    if (size > DEGREES.length) continue;
    const places = await Promise.all((await live.nodes.all()).map((it) => board.placeOf(it)));
    expect(places.map(({ degrees }) => degrees)).toEqual(DEGREES.slice(0, size));
    await expectLegible(page, `real-${size}`);
  }
  await board.send('Ann', 'Put', 'store it');
});

test('a stored ring with letter tokens opens with its positions and its data', async ({ page }) => {
  await page.goto('/');
  await restoreJournals(page, 'opfs', keptIn('opfs-letter-tokens'));
  const link = '#ring=kept.00112233445566778899aabbccddeeff';
  const stored = `{"link":"${link}","isFounded":true,"obsolete":[],"nodes":3,"zones":[],"hasLetterTokens":true}`;
  await page.evaluate((text) => localStorage.setItem('dynamo.live', text), stored);
  const live = await Live.open(page);
  const board = Whiteboard.on(page);
  await expect(live.nodes).toHaveCount(3);
  const places = await Promise.all((await live.nodes.all()).map((it) => board.placeOf(it)));
  expect(places.map(({ degrees }) => degrees)).toEqual(DEGREES.slice(0, 3));
  await new Tab(page).get('value', /has the value:\s+milk\s+vector clock/);
});

test('on workerd, a request is a recording, and a kill counts down', async ({ page }) => {
  try {
    const board = await Whiteboard.open(page, WORKERD);
    const live = new Live(page);
    await board.button('Pause').click();
    await board.button('Put', board.card('Ann')).click();
    await expect(live.pace).toHaveText('A recording');
    await expect.poll(() => live.stored('cart:ann'), SLOW).toMatchObject({ B: 'milk', C: 'milk' });
    await expect(board.card('Ann')).toContainText('Saving…');
    await expect(board.button('Next hop')).toHaveCount(0);
    await board.button('Play').click();
    await board.expectTruePicture('cart:ann', CURRENT);
    await board.act('B', 'Look inside');
    await expect(page.getByRole('list', { name: 'Host' })).toContainText(
      /Runs as a Durable Object.*Journal.*BroadcastChannel 0 sent.*WebSocket [1-9]/s,
    );
    await board.act('C', 'Kill C');
    await expect(page.getByRole('list', { name: 'Faults in effect' })).toContainText(
      /C restarts in [12]:/,
    );
    await expectLegible(page, 'real-workerd');
  } finally {
    await WORKERD.stop?.();
  }
});
