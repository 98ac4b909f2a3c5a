/** The live ring on workers of one browser. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectLegible } from '../support/drawing';
import { keptIn, restoreJournals } from '../support/journals';
import { Live, SLOW } from '../support/live';
import { Tab } from '../support/tab';
import { shownText } from '../support/text';
import { Whiteboard } from '../support/whiteboard';

const PROJECTOR = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 750 };

/** Lists the journals in this browser as `ring/node`. */
const journals = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const rings = await (await navigator.storage.getDirectory()).getDirectoryHandle('dynamo');
    const found: string[] = [];
    for await (const [ring, folder] of rings.entries()) {
      for await (const node of (folder as FileSystemDirectoryHandle).keys()) {
        found.push(`${ring}/${node}`);
      }
    }
    return found.sort();
  });

test('the first minute runs on six workers, survives a reload and starts over', async ({
  page,
  browserName,
}) => {
  const isChromium = browserName === 'chromium';
  await page.goto('/?live');
  const live = new Live(page);
  const replicas = await live.firstMinute(async (step, holder) => {
    await expect(live.nodes).toHaveCount(6, SLOW);
    for (const size of [PHONE, PROJECTOR]) {
      await page.setViewportSize(size);
      await expectLegible(page, `live-${step}`);
      if (holder && isChromium) expect(await violations(page)).toEqual([]);
    }
    const running = page.workers().filter((worker) => !worker.url().includes('painter'));
    if (isChromium) expect(running).toHaveLength(holder ? 5 : 6);
  });
  expect(replicas).toEqual(['A', 'B', 'C']);

  await page.reload();
  await live.press('Read the cart');
  await expect(live.main).toHaveText('Kill C', SLOW);
  const cart = 'milk, eggs, jam';
  await live.expectCopies({ A: cart, B: cart, C: cart });

  const before = await journals(page);
  expect(before).toHaveLength(6);
  await live.startOver();
  await expect(live.main).toHaveText('Add milk', SLOW);
  await live.expectCopies({});
  const kept = async () => (await journals(page)).filter((one) => before.includes(one));
  await expect.poll(kept, SLOW).toEqual([]);
});

test('a partition makes siblings, and a lost disk is refilled', async ({ page }) => {
  const live = await Live.open(page);
  await live.partition(['A', 'B']);
  await live.press('Add milk');
  // C, D and E cannot reach A and B, so they accept a concurrent write with two hints.
  await live.press('Bob adds eggs on the other side');
  await expect
    .poll(() => live.drawn(), SLOW)
    .toMatchObject({ A: 'milk', B: 'milk', C: 'eggs', D: expect.stringMatching(/^hint for/) });
  await live.press('Heal the network');
  await live.expectCopies({ A: 'eggs | milk', B: 'eggs | milk', C: 'eggs | milk' });
  await live.press('Read the cart');
  await live.press('Add jam');
  const items = /(milk, eggs|eggs, milk), jam/;
  const value = live.ann.getByLabel('Value', { exact: true });
  await expect(value).toHaveValue(items, SLOW);
  const merged = await value.inputValue();
  await live.expectCopies({ A: merged, B: merged, C: merged });

  await live.choose('B', 'Lose the disk');
  await expect(live.label('B')).toHaveAccessibleName(/down.*; empty; ✕ its disk failed$/);
  await live.node('B').press('k');
  await live.expectCopies({ A: merged, B: merged, C: merged });
});

test('two clients of one node make siblings, whose dots tell them apart', async ({ page }) => {
  const live = await Live.open(page);
  const board = Whiteboard.on(page);
  const result = live.ann.locator('.result');
  const put = async (client: 'Ann' | 'Bob', value: string) => {
    await board.type(client, 'Value', value);
    await board.button('Put', board.card(client)).click();
  };
  await board.button('More', live.ann).click();
  await put('Ann', 'tea');
  await expect(result).toContainText('The put supersedes nothing', SLOW);
  await put('Ann', 'left');
  await expect(result).toContainText('supersedes “tea”', SLOW);
  await board.via('Bob', 'A');
  await put('Bob', 'right');
  await expect(live.label('A')).toHaveAccessibleName(/concurrent.*left; dot A:2.*dot A:3/, SLOW);
  await expect(page.getByRole('link', { name: /Lesson 13/ })).toBeVisible();

  await board.type('Ann', 'Key', 'k'.repeat(1025));
  await board.button('Get', live.ann).click();
  await expect(page.getByRole('alert')).toContainText('found 1025 bytes, allowed 1 to 1024');
});

test('a second tab joins, its requests are drawn, and either tab kills', async ({ context }) => {
  const first = await Live.open(await context.newPage());
  const tab = await Tab.open(context, await new Tab(first.page).invitation());
  await tab.isMember();
  await expect(first.node('G')).toHaveAccessibleName(/other tab$/, SLOW);
  await expect(first.page.getByRole('img', { name: /6 of 6 know G joined/ })).toBeVisible(SLOW);
  await tab.put('greeting', '<b>hello</b>');
  await expect(first.caption).toContainText('Remote Ann’s write of greeting succeeded', SLOW);
  await expect(first.page.locator('.label.stored', { hasText: '<b>hello</b>' })).toHaveCount(
    3,
    SLOW,
  );
  await expect(first.ann.locator('.key-result')).toHaveCount(0);

  const second = new Live(tab.page);
  await first.choose('G', 'Kill G');
  await second.choose('A', 'Kill A');
  for (const live of [first, second]) {
    await expect(live.page.getByRole('button', { name: /^Node [AG], crashed/ })).toHaveCount(2);
  }
  await first.startOver();
  await expect(tab.page.getByRole('alert')).toContainText('Another tab has started over');
});

test('a ring keeps the settings of Start over, and new nodes take them', async ({
  context,
  browserName,
}) => {
  const live = await Live.open(await context.newPage());
  const { page } = live;
  await live.press('Add milk');
  await page.getByRole('button', { name: 'Start over' }).click();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(live.main).toHaveText('Kill C', SLOW);

  await live.startOver({ N: '2', W: '1', Versioning: 'last write wins', Quorum: 'strict quorum' });
  await live.press('Add milk');
  const stamped = expect.stringMatching(/^\d\d:\d\d:\d\d\.\d+ \| milk$/);
  await expect.poll(() => live.drawn(), SLOW).toEqual({ A: stamped, B: stamped });
  await page.reload();
  const settings = 'N = 2, R = 2, W = 1, last write wins, strict quorum';
  await page.getByText('Hosts and tools').click();
  await expect(page.getByText(settings)).toBeVisible(SLOW);
  await expect(page.getByTestId('status')).toHaveText(/Healthy|Recovered/, SLOW);
  // Playwright sends Firefox two single clicks instead of a double click.
  await live.addNode.click({ clickCount: browserName === 'firefox' ? 1 : 2 });
  await expect(live.node('G')).toBeVisible(SLOW);
  const tab = await Tab.open(context, await new Tab(page).invitation());
  await tab.isMember();
  // The double click has added one worker.
  await expect(
    page.locator('.hosts li', { hasText: 'in this tab' }).locator('.node-tag'),
  ).toHaveCount(7);
  await expect(tab.page.getByRole('alert')).toHaveCount(0);
  await tab.put('k', 'v');
  await expect(tab.result).toContainText('supersedes every version with an earlier timestamp');
});

const UNAVAILABLE = {
  'web workers': 'delete globalThis.Worker',
  storage: "Storage.prototype.setItem = () => { throw new DOMException('', 'SecurityError') }",
};

for (const [what, script] of Object.entries(UNAVAILABLE)) {
  test(`without ${what}, the page says so`, async ({ page }) => {
    await page.addInitScript(script);
    await page.goto('/?live');
    await expect(page.getByRole('alert')).toContainText(what);
    await expect(page.getByRole('button', { name: 'Try again' })).toBeVisible();
  });
}

test('a ring that an earlier release stored opens with its data', async ({ context }) => {
  const page = await context.newPage();
  await page.goto('/');
  await restoreJournals(page, 'opfs', keptIn('opfs'));
  const link = '#ring=kept.00112233445566778899aabbccddeeff';
  const stored = `{"link":"${link}","isFounded":true,"obsolete":[]}`;
  await page.evaluate((text) => localStorage.setItem('dynamo.live', text), stored);
  const live = await Live.open(page);
  await expect(live.nodes).toHaveCount(3);
  await new Tab(page).get('value', /has the value:\s+milk\s+vector clock/);

  const settings =
    '{"n":3,"r":1,"w":3,"versioning":"dotted","quorum":"primaries","read_repair":"blocking"}';
  const later = stored.replace(/}$/, `,"settings":${settings}}`);
  await page.evaluate((text) => localStorage.setItem('dynamo.live', text), later);
  await page.reload();
  await page.getByText('Hosts and tools').click();
  await expect(shownText(page, 'R = 1, W = 3, primaries only, blocking read repair')).toBeVisible(
    SLOW,
  );
  await new Tab(page).get('value', /has the value:\s+milk\s+vector clock/);
});
