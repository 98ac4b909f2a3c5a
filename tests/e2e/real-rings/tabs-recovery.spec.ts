/** A live ring returns after its tab was suspended, cached or closed, and after storage errors. */

import { expect, type Page } from '@playwright/test';
import { afterLeases, insecure, test, transition } from '../support/lifecycle';
import { CART, Live, SLOW } from '../support/live';
import { Tab } from '../support/tab';

const ownNodes = (page: Page) => page.getByRole('button', { name: /^Node \w+, up.*worker$/ });

async function withMilk(page: Page, address?: string): Promise<Live> {
  const live = await Live.open(page, address);
  await live.press('Add milk');
  await expect(live.main).toHaveText('Kill C', SLOW);
  return live;
}

async function expectWhole(page: Page, value = 'milk'): Promise<void> {
  await expect(ownNodes(page)).toHaveCount(6, SLOW);
  await expect
    .poll(() => new Tab(page).read(CART), SLOW)
    .toEqual({ outcome: 'ok', values: [value] });
}

test('without Web Locks, nodes outlast a pause, and return from a tab that took them over', async ({
  suspend,
  phone,
  lan,
}) => {
  const address = insecure(`${lan}?live`);
  await withMilk(phone, address);
  expect(await phone.evaluate(() => 'locks' in navigator)).toBe(false);
  await afterLeases(await suspend(phone));
  await expectWhole(phone);

  const resume = await suspend(phone);
  const second = await Live.open(await phone.context().newPage(), address);
  await second.press('Read the cart');
  await second.press('Kill C');
  await second.press('Add eggs');
  await expect(second.main).toHaveText('Kill B too', SLOW);
  resume();
  await expect(phone.getByRole('alert')).toContainText(
    'Another tab has taken over A, B, C, D',
    SLOW,
  );
  await expect(ownNodes(phone)).toHaveCount(0);
  await second.page.close();
  await expectWhole(phone, 'milk, eggs');
  await expect(phone.getByRole('alert')).toBeHidden();
});

test('a node cannot append to an IndexedDB journal that another has opened since', async ({
  context,
}) => {
  const tab = await Tab.open(context, `/#ring=teal.${'0'.repeat(32)}&without=opfs`);
  await tab.isMember();
  await tab.page.evaluate(async () => {
    const opening = indexedDB.open('dynamo-journal/teal/A');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const store = opening.result.transaction('appends', 'readwrite').objectStore('appends');
    await new Promise((resolve) =>
      store.add(new Uint8Array()).addEventListener('success', resolve),
    );
    opening.result.close();
  });
  await new Live(tab.page).addNode.click();
  await expect(tab.page.getByRole('alert')).toContainText('another tab has opened the journal');
  await tab.sees(2);
});

test('a tab says that it waits for a suspended one, and can start over', async ({
  suspend,
  page,
  context,
}) => {
  await withMilk(page);
  let resume = await suspend(page);
  const second = new Live(await context.newPage());
  await second.page.goto('/?live');
  await expect(second.caption).toContainText('run in another tab, which does not respond', SLOW);
  resume();
  await expect(second.main).toHaveText('Read the cart', SLOW);

  resume = await suspend(page);
  await expect(second.caption).toContainText('run in another tab, which does not respond', SLOW);
  await second.startOver();
  await second.press('Add milk');
  await expectWhole(second.page);
  resume();
  await expect(page.getByRole('alert')).toContainText('Another tab has started over');
});

test('a cached page releases its nodes, and one press restarts all of a closed tab', async ({
  page,
  context,
}) => {
  await withMilk(page);
  await transition(page, 'pagehide');
  await expect.poll(() => page.evaluate(() => navigator.locks.query())).toMatchObject({ held: [] });
  await transition(page, 'pageshow');
  await expectWhole(page);

  const second = await Live.open(await context.newPage());
  await page.close();
  await second.press('Restart 6 nodes');
  await expectWhole(second.page);
});

test('an error of storage or of the server deletes nothing', async ({ page, context }) => {
  await withMilk(page);
  const alert = page.getByRole('alert');
  await context.route(/assets\/[^/]*worker[^/]*\.js$/, async (route) => {
    const failing = `navigator.storage.getDirectory = () =>
      Promise.reject(new DOMException('Out of memory', 'UnknownError'));`;
    await route.fulfill({
      contentType: 'text/javascript',
      body: failing + (await (await route.fetch()).text()),
    });
  });
  await page.reload();
  await expect(alert).toContainText('storage could not be read: Out of memory');
  // Earlier releases made no note of the store.
  const notes = await page.evaluate(() => {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith('dynamo.store.'));
    const values = keys.map((key) => localStorage.getItem(key));
    for (const key of keys) localStorage.removeItem(key);
    return values;
  });
  expect(notes).toEqual(['opfs']);
  await page.reload();
  await expect(alert).toContainText('storage could not be read: Out of memory');

  await context.unrouteAll();
  await context.route(/dynamo_peer.*\.wasm$/, (route) => route.fulfill({ status: 404 }));
  await page.reload();
  await expect(alert).toContainText('The server answered 404');
  await context.unrouteAll();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expectWhole(page);
});

/** Overwrites the journals of nodes that are not running. */
async function damageHeaders(page: Page, names: string[]): Promise<void> {
  const damage = async (name: string) => {
    const rings = await (await navigator.storage.getDirectory()).getDirectoryHandle('dynamo');
    for await (const ring of rings.keys()) {
      const node = await (await rings.getDirectoryHandle(ring)).getDirectoryHandle(name);
      for (const half of ['0', '1']) {
        const file = await (await node.getFileHandle(half)).createWritable();
        await file.write('this is not the header of a journal');
        await file.close();
      }
    }
  };
  // The browser releases the files of a terminated worker a little later.
  for (const name of names) await expect(() => page.evaluate(damage, name)).toPass(SLOW);
}

test('a ring of which no node can start offers to try again or to start over', async ({ page }) => {
  await withMilk(page);
  await page.goto('./?lesson=1');
  await damageHeaders(page, [...'ABCDEF']);
  await page.goto('./?live');
  await expect(page.getByTestId('caption')).toHaveText('This tab could not start its nodes.', SLOW);
  await expect(new Live(page).main).toHaveText('Restart 6 nodes');
  await expect(page.getByRole('button', { name: 'Start over' })).toBeVisible();
});

test('a node whose journal is unreadable can lose its disk, and then refills', async ({ page }) => {
  const live = await withMilk(page);
  await live.press('Kill C');
  await damageHeaders(page, ['C']);
  await page.reload();
  await expect(page.getByRole('alert')).toContainText('the journal cannot be read', SLOW);
  await live.choose('C', 'Lose the disk');
  await expect(page.getByText('C has lost its disk').first()).toBeVisible(SLOW);
  await live.choose('C', 'Restart C');
  await expectWhole(page);
  await expect(page.getByRole('button', { name: /^Node C, up, 1 key/ })).toBeVisible(SLOW);
});
