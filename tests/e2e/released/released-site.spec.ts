/** A browser that knows the last release gets this one, and keeps its data. */

import { expect } from '@playwright/test';
import { filesOf } from '../../bench/static-host.mjs';
import { releasedSite } from '../../edge/support/released.mjs';
import { expectRelease, settled, test, without } from '../support/deployments';
import { CART, Live, SLOW } from '../support/live';
import { animations, face, showView } from '../support/page';

// Two workers would build the release in the same folder at once.
test.describe.configure({ mode: 'default' });

test.beforeAll(() => {
  test.setTimeout(0);
  releasedSite();
});

test('progress, runs and journals survive the update from the last release', async ({ site }) => {
  const { host, context } = site;
  const [released, current] = [filesOf(releasedSite()), host.files];
  current.set(
    '/index.html',
    Buffer.from(`${current.get('/index.html')}<!-- added by the host -->`),
  );
  host.files = released;
  const tab = await site.open(released, '?layout=explore');
  const digest = await face(tab, async (it) => {
    await it.pause();
    await it.command({ crash: { node: 'B' } });
    await it.seek(60_000);
    return it.digest();
  });
  await settled(tab);
  const student = await site.open(released, '?lesson=2');
  await animations(student, 'skip');
  // The first step has three screens.
  for (let screen = 0; screen < 3; screen++)
    await student.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(student.getByRole('region', { name: 'Lesson' })).toContainText('Step 2 of');
  // Progress counts the steps that are done.
  await student.locator('.choice').first().click();
  await expect(student.locator('.choice.true')).toBeVisible();
  const before = await Live.open(student, `${host.url}?live`);
  const copies = { A: 'milk', B: 'milk', C: 'milk' };
  await before.press('Add milk');
  await before.expectCopies(copies);
  await student.close();

  host.files = without(current, /\/core-/);
  await site.longVisit(released);
  host.files = current;
  // The released worker may serve this one visit from its copy.
  await site.longVisit(new Map([...released, ...current]));
  await site.visit(current);
  await site.expectOfflineCopy(current);

  await showView(tab, 'Merkle');
  await expect(tab.locator('.merkle').first()).toBeVisible();
  await showView(tab, 'Ring');
  await expectRelease(tab, released);
  await tab.reload();
  await expectRelease(tab, current);
  expect(await face(tab, (it) => it.digest())).toBe(digest);
  await tab.getByRole('button', { name: /^Course/ }).click();
  await expect(tab.getByRole('button', { name: /Sloppy quorum.*step 2 of/ })).toBeVisible();
  const after = await Live.open(await context.newPage(), `${host.url}?live`);
  await after.expectCopies(copies);
  await after.page.close();

  host.files = released;
  await site.longVisit(released);
  await site.expectOfflineCopy(released);
});

// The wire version is the last release's. Once it rises, expect a refusal in the caption instead.
test('a tab of this release shows the ring of a tab of the last one, and takes over when that closes', async ({
  site,
}) => {
  const { host, context } = site;
  const [released, current] = [filesOf(releasedSite()), host.files];
  // Without a service worker, each tab gets the release that the host has then.
  host.files = without(released, /offline\.js/);
  const old = await Live.open(await context.newPage(), `${host.url}?live`);
  await expectRelease(old.page, released);
  await old.press('Add milk');
  const copies = { A: 'milk', B: 'milk', C: 'milk' };
  await old.expectCopies(copies);
  host.files = without(new Map([...released, ...current]), /offline\.js/);
  const fresh = new Live(await context.newPage());
  await fresh.page.goto(`${host.url}?live&new`);
  await expect.poll(() => fresh.drawn(), SLOW).toEqual(copies);
  await old.page.close();
  await expectRelease(fresh.page, current);
  await fresh.press('Restart 6 nodes');
  await fresh.expectCopies(copies);
  await face(fresh.page, (it) => it.command({ join: { name: '' } }));
  await expect(fresh.node('G')).toHaveAccessibleName(/, up,/, SLOW);
  await expect(fresh.page.getByTestId('status')).toHaveText(/Healthy|Recovered|Rebalanced/, SLOW);
});

test('a tab’s ring with hints and an unfinished join loses nothing in the update', async ({
  site,
}) => {
  const { host, context } = site;
  const [released, current] = [filesOf(releasedSite()), host.files];
  const put = async (live: Live, key: string) => {
    const id = await live.command({ put: { key, value: key, via: 'D' } });
    await expect.poll(async () => (await live.state()).ops[id]?.outcome, SLOW).toBe('ok');
  };
  const nodesOf = async (live: Live) => Object.values((await live.state()).nodes);
  const keysOfG = async (live: Live) => Object.keys((await live.state()).nodes.G?.keys ?? {});

  host.files = without(released, /offline\.js/);
  const old = await Live.open(await context.newPage(), `${host.url}?live`);
  await expectRelease(old.page, released);
  const keys = Array.from({ length: 40 }, (_, i) => `k${i}`);
  for (const key of keys) await put(old, key);
  // These are the cart's replicas, so its only copies will be hints.
  for (const node of 'ABC') await old.command({ crash: { node } });
  await expect
    .poll(async () => (await old.state()).nodes.D?.suspects?.toSorted(), SLOW)
    .toEqual(['A', 'B', 'C']);
  await put(old, CART);
  // The partitions that G takes from them cannot move while they are down.
  await old.command({ join: { name: '' } });
  await expect(old.node('G')).toHaveAccessibleName(/, up,/, SLOW);
  const before = await nodesOf(old);
  expect(before.filter((node) => CART in node.keys)).toEqual([]);
  expect(before.flatMap(({ hints }) => hints.map(({ key }) => key))).toContain(CART);
  const received = await keysOfG(old);
  await old.page.close();

  host.files = without(current, /offline\.js/);
  const fresh = await Live.open(await context.newPage(), `${host.url}?live&new`);
  await expectRelease(fresh.page, current);
  const stored = async () => {
    const nodes = await nodesOf(fresh);
    const valuesOf = (key: string) => nodes.flatMap((node) => node.keys[key] ?? []);
    return {
      hints: nodes.flatMap(({ hints }) => hints),
      copies: [...keys, CART].map((key) => valuesOf(key).map(({ value }) => value)),
    };
  };
  const copies = [...keys, CART].map((key) => [key, key, key]);
  await expect.poll(stored, SLOW).toEqual({ hints: [], copies });
  const late = (await keysOfG(fresh)).filter((key) => key !== CART && !received.includes(key));
  expect(late, 'the keys that G still waited for at the stop').not.toEqual([]);
});
