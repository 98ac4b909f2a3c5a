/** The tables beside the picture, and the one voice: what is drawn is also said, and calmly. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { type Face, Playground, showView, viewButton } from '../support/page';

const SCENARIO = {
  version: 1,
  title: 'A crash and a hint',
  seed: 'heron-7',
  config: { nodes: 6, n: 3, r: 2, w: 2, network: { latency_ms: [20, 70] } },
  script: [
    { at_ms: 100, put: { as: 'p1', key: 'cart:ann', value: 'milk', via: 'A' } },
    { at_ms: 800, crash: { node: 'B' } },
    { at_ms: 900, put: { as: 'p2', key: 'cart:ann', value: 'milk, eggs', via: 'E' } },
  ],
  until_ms: 3_600_000,
};

const named = (page: Page, name: RegExp): Locator => page.getByRole('table', { name });

test('the tables are opened by keyboard and say what the ring shows', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(SCENARIO, 1500);
  const names = ['A', 'B', 'C', 'D', 'E', 'F'];
  const drawn = await Promise.all(names.map((name) => ring.named(name)));
  await expect(page.getByRole('button', { name: 'Key cart:ann' })).toBeAttached();
  await viewButton(page).press('Enter');
  await ring.button('More views').press('Enter');
  await ring.button(/^Tables /).press('Enter');
  await expect(page.getByRole('region', { name: 'As tables' })).toBeVisible();

  const nodes = named(page, /^Ring, 6 nodes, 64 partitions/).getByRole('row');
  await expect(nodes).toHaveCount(7);
  for (const [i, name] of names.entries()) {
    const [, state, keys, hints] = (drawn[i] ?? '').split(', ');
    const row = nodes.filter({ has: page.getByRole('rowheader', { name, exact: true }) });
    await expect(row.getByRole('cell').nth(0)).toHaveText(state ?? '');
    await expect(row.getByRole('cell').nth(2)).toHaveText(keys?.split(' ')[0] ?? '');
    const held = hints?.startsWith('0') ? 'none' : `${hints?.split(' ')[0]} for B`;
    await expect(row.getByRole('cell').nth(3)).toHaveText(held);
  }

  const keys = named(page, /^Keys/);
  const newest = keys.getByRole('row').filter({ hasText: 'milk, eggs' });
  await expect(newest).toHaveCount(1);
  await expect(newest.getByRole('cell').first()).toHaveText(/^\d+$/);
  await expect(keys).toContainText('for B');

  await expect(named(page, /^Messages, \d+ in flight/)).toBeVisible();
  const matrix = named(page, /^Membership/);
  await expect(matrix.getByRole('columnheader')).toHaveText([
    'Node',
    'A is up',
    'B is crashed',
    ...['C', 'D', 'E', 'F'].map((name) => `${name} is up`),
  ]);
  // Nobody is told: whoever has not missed its heartbeat yet is wrong about it, and that is said.
  await expect(matrix.getByRole('cell', { name: 'up, wrong' }).first()).toBeVisible();
});

/** Notes when anything below an element changes, in the page's own time. */
async function watch(element: Locator): Promise<() => Promise<{ at: number; text: string }[]>> {
  await element.evaluate((node) => {
    const seen: { at: number; text: string }[] = [];
    (window as unknown as { seen: typeof seen }).seen = seen;
    const note = () => seen.push({ at: performance.now(), text: node.textContent?.trim() ?? '' });
    const options = { childList: true, subtree: true, characterData: true };
    new MutationObserver(note).observe(node, options);
  });
  return () =>
    element
      .page()
      .evaluate(() => (window as unknown as { seen: { at: number; text: string }[] }).seen);
}

function gaps(times: readonly { at: number }[]): number[] {
  return times.slice(1).map((one, i) => one.at - (times[i]?.at ?? 0));
}

const SECOND_MS = 1000;

/** Stops the page's clock. Returns a function that advances it until a condition holds. */
async function stopClock(page: Page): Promise<(holds: () => Promise<boolean>) => Promise<void>> {
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 10 * SECOND_MS);
  const tick = (holds: () => Promise<boolean>) => page.clock.runFor(100).then(holds);
  return (holds) => expect.poll(() => tick(holds), { intervals: [0], timeout: 120_000 }).toBe(true);
}

test('the tables change at most once a second, however fast the ring runs', async ({ page }) => {
  await page.clock.install();
  const ring = await Playground.openRunning(page);
  await ring.hurry();
  await showView(page, 'Tables');
  const tables = page.getByRole('region', { name: 'As tables' });
  await expect(tables).toBeVisible();
  const until = await stopClock(page);
  const seen = await watch(tables);
  await until(async () => (await seen()).length > 3);
  expect(Math.min(...gaps(await seen()))).toBeGreaterThanOrEqual(SECOND_MS);
});

test('one polite voice says at most a sentence a second, and gathers the rest', async ({
  page,
}) => {
  await page.clock.install();
  const ring = await Playground.open(page);
  const voice = page.getByTestId('live');
  await expect(voice).toHaveAttribute('aria-live', 'polite');
  const seen = await watch(voice);
  const goesTo = (ms: number) =>
    page.evaluate((at) => {
      const { playground } = document.querySelector('dynamo-playground') as unknown as {
        playground: Face;
      };
      return playground.seek(at);
    }, ms);
  await ring.at({ ...SCENARIO, title: 'Crowd' }, 0);
  const until = await stopClock(page);
  const hears = (words: string) =>
    until(async () => (await seen()).some(({ text }) => text.includes(words)));
  await hears('Crowd is open.');
  // Each time many things at once, and the next as soon as the last was heard.
  await goesTo(1500);
  await hears('B crashed');
  await goesTo(15_000);
  await hears('suspects B');
  const said = (await seen()).filter((one) => one.text !== '');
  expect(said.length).toBeGreaterThan(2);
  expect(Math.min(...gaps(said))).toBeGreaterThanOrEqual(SECOND_MS);
  for (const { text } of said) expect(text).toMatch(/^\S.*\.$/);
  // What was not recited is counted.
  expect(said.some(({ text }) => /\(and \d+ more\)\.$/.test(text))).toBe(true);
  expect(said.some(({ text }) => text.startsWith('B crashed'))).toBe(true);
});

test('a screen reader finds landmarks, names and states, and the ring as one group', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await ring.at(SCENARIO, 1500);
  for (const [role, name] of [
    ['main', 'Stage'],
    ['complementary', 'Clients'],
    ['complementary', 'Stores'],
    ['region', 'Time'],
    ['toolbar', 'Scenario'],
    ['toolbar', 'Transport'],
    ['group', 'Ann'],
    ['group', 'Bob'],
    ['group', 'Ring of 6 nodes, 64 partitions'],
    ['slider', 'Moment'],
  ] as const) {
    await expect(page.getByRole(role, { name }), `${role} ${name}`).toHaveCount(1);
  }
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Dynamo Playground');
  const standIn = page.getByRole('button', { name: /^Node [A-F], up, 0 keys, 1 hint$/ });
  await expect(standIn).toHaveCount(1);
  await expect(ring.node('B')).toHaveAccessibleName('Node B, crashed, 1 key, 0 hints');
  // The ring is its nodes and keys; the bezel's letters are for eyes, and tables tell them.
  const heard = await page.getByRole('group', { name: /^Ring of/ }).ariaSnapshot();
  expect(heard.split('\n').filter((line) => !/^\s*- (group|button) "/.test(line))).toEqual([]);
  // What a check's sign shows is said as well.
  await page.getByRole('heading', { name: /^Checks/ }).click();
  const checks = page.getByRole('list', { name: 'Checks' }).getByRole('listitem');
  await expect(checks.first()).toHaveText(
    /^\s*Acknowledged writes survive\s+holds, checked since 0\.\d s\s*$/,
  );

  // No control goes without a name, and what is drawn only is hidden from whoever cannot see it.
  const nameless = await page.evaluate(() => {
    const root = document.querySelector('dynamo-playground')?.shadowRoot;
    const controls = root?.querySelectorAll('button, select, input, summary, [role=button]') ?? [];
    return [...controls]
      .filter((it) => {
        const labels = (it as HTMLInputElement).labels;
        const label = labels?.length ? labels[0]?.textContent : it.textContent;
        return !(it.getAttribute('aria-label') || label?.trim());
      })
      .map((it) => it.outerHTML.slice(0, 80));
  });
  expect(nameless).toEqual([]);
});
