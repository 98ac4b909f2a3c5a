/** A ring of real tabs: each its own node and journal, in its own process. */

import { expect, test } from '@playwright/test';
import { Tab } from '../support/tab';

/** Only Chromium can be told to crash; a test that kills is for it alone. */
const killing = (browserName: string) => test.skip(browserName !== 'chromium', 'kills a renderer');

/** A ring of three, and whoever comes later is let in by its link. */
async function three(context: Parameters<typeof Tab.found>[0], suffix = '') {
  const a = await Tab.found(context);
  const link = (await a.invitation()) + suffix;
  const b = await Tab.open(context, link);
  await b.isMember();
  const c = await Tab.open(context, link);
  await c.isMember();
  for (const tab of [a, b, c]) await tab.sees(3);
  return { tabs: [a, b, c] as const, link };
}

test('what is put in one tab is got in another, merged in a third, and deleted', async ({
  context,
}) => {
  const { tabs } = await three(context);
  const [a, b, c] = tabs;
  expect([await a.name(), await b.name(), await c.name()]).toEqual(['A', 'B', 'C']);
  await a.put('cart:ann', 'milk');
  await b.get('cart:ann', /has the value:\s+milk\s+vector clock/);
  await b.put('cart:ann', 'milk, eggs');
  await c.get('cart:ann', /has the value:\s+milk, eggs\s+vector clock/);
  await c.delete('cart:ann');
  await a.get('cart:ann', /was not found/);
});

test('two puts that knew nothing of each other are siblings, and the picture shows both', async ({
  context,
}) => {
  const { tabs } = await three(context);
  const [a] = tabs;
  for (const value of ['milk', 'tea']) await a.ask({ put: { key: 'cart:ann', value } });
  await a.get('cart:ann', /has 2 siblings/);
  for (const node of ['A', 'B', 'C']) {
    const label = a.page.locator(`.label.stored[data-of="${node}"]`);
    await expect(label).toHaveAccessibleName(/concurrent.*(milk.*tea|tea.*milk)/);
  }
});

test('a tab that is loaded again is who it was, and has what it had', async ({ context }) => {
  const { tabs } = await three(context);
  const [, b] = tabs;
  await b.put('cart:ann', 'milk');
  await expect.poll(() => b.stored()).toContain('cart:ann');
  await b.page.reload();
  await b.isMember();
  expect(await b.name()).toBe('B');
  expect(await b.stored()).toContain('cart:ann');
  await b.get('cart:ann', /has the value:\s+milk\s+vector clock/);
});

/** Each takes ten seconds. */
const ROUNDS = 4;

test('kill after kill, nothing that was acknowledged is lost', async ({ context, browserName }) => {
  killing(browserName);
  const { tabs, link } = await three(context);
  const [a] = tabs;
  let victim = tabs[2];
  const all: string[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const accepted: string[] = [];
    await victim.putOnAndOn(`round${round}`, (key) => accepted.push(key));
    await expect.poll(() => accepted.length, { intervals: [20] }).toBeGreaterThan(10);
    await victim.kill();
    const lasting = [...accepted];
    all.push(...lasting);
    for (const key of lasting) {
      expect((await a.read(key)).values, key).toEqual([key]);
    }
    victim = await Tab.open(context, link);
    await victim.isMember();
    expect(await victim.name()).toBe('C');
    // It coordinated these puts, so each was in its journal before anybody heard of it.
    expect(await victim.stored()).toEqual(expect.arrayContaining(lasting));
  }
  expect(await victim.stored()).toEqual(expect.arrayContaining(all));
});

test('without OPFS the journal is in IndexedDB, and as good', async ({ context, browserName }) => {
  killing(browserName);
  const { tabs, link } = await three(context, '&without=opfs');
  const [a, , c] = tabs;
  await expect(c.page.getByRole('complementary', { name: 'Stores' })).toContainText('IndexedDB');
  const accepted: string[] = [];
  await c.putOnAndOn('idb', (key) => accepted.push(key));
  await expect.poll(() => accepted.length, { timeout: 60_000 }).toBeGreaterThan(10);
  await c.kill();
  const lasting = [...accepted];
  const back = await Tab.open(context, link);
  await back.isMember();
  expect(await back.name()).toBe('C');
  await expect
    .poll(() => back.stored(), { timeout: 20_000 })
    .toEqual(expect.arrayContaining(lasting));
  for (const key of lasting) expect((await a.read(key)).values).toEqual([key]);
});

test('a tab that leaves hands all over, and may come back as a new member', async ({ context }) => {
  const { tabs, link } = await three(context);
  const [a, b, c] = tabs;
  const d = await Tab.open(context, link);
  await d.isMember();
  await c.sees(4);
  const keys = Array.from({ length: 12 }, (_, i) => `cart:${i}`);
  for (const key of keys) await c.ask({ put: { key, value: key } });
  await c.page.getByRole('button', { name: /^Node C/ }).click();
  await c.page.getByRole('button', { name: 'Remove from the ring…' }).click();
  await c.page.getByRole('button', { name: 'Remove C' }).click();
  await expect(c.page.getByText(/This tab is node/)).toBeHidden({ timeout: 40_000 });
  // Three are left for three copies: each has every key.
  for (const tab of [a, b, d]) {
    await tab.sees(3);
    await expect
      .poll(() => tab.stored(), { timeout: 20_000 })
      .toEqual(expect.arrayContaining(keys));
  }
  const back = await Tab.open(context, link);
  await back.isMember();
  await a.sees(4);
});
