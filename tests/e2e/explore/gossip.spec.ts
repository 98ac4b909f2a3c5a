/** The picture of gossip in a browser. Its sentences and arrows are tested in lower layers. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { Gossip } from '../support/gossip';
import { Live, SLOW } from '../support/live';
import { LiveShop } from '../support/live-shop';
import { Machine } from '../support/nodes';
import { face } from '../support/page';

const [LAPTOP, PHONE] = [
  { width: 1366, height: 768 },
  { width: 390, height: 664 },
];

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

test('a heartbeat is followed by keyboard and by ear, and survives a reload', async ({ page }) => {
  await page.goto('/?explore');
  const gossip = new Gossip(page);
  await gossip.press('Follow gossip');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeFocused();
  await gossip.says(/^E raises/);
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('live')).toContainText(/calls ., and .* E is alive/);
  await page.getByRole('button', { name: /^Node E, up, number \d/ }).focus();
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  await gossip.says(/^E is down/);
  await gossip.stepTo(/Each decides/);
  await expect(page.getByRole('button', { name: /suspects E after/ })).toHaveCount(11);
  await gossip.expectLegible();
  expect(await violations(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await page.reload();
  await expect(page.getByTestId('count')).toHaveText('11 of 11 suspect E');
  await gossip.expectLegible();
  await page.goBack();
  await expect(page.getByTestId('status')).toHaveText('Degraded');
});

test('a worker that restarts greets the others, which is not called gossip', async ({ page }) => {
  const [live, gossip] = [await Live.open(page), new Gossip(page)];
  await live.choose('C', 'Follow its gossip');
  await gossip.says(/^C raises/);
  await gossip.press('Kill C');
  await gossip.says(/^C is down/);
  await gossip.press('Restart C');
  await expect(page.locator('.mark-key')).toContainText(/greeting.*not gossip/, {
    timeout: 60_000,
  });
  await page.evaluate('history.back()');
  await expect(live.main).toBeFocused();
});

/** Kills E among the shoppers, and then lets gossip find it without them. */
async function followFailures(page: Page): Promise<void> {
  const gossip = new Gossip(page);
  await gossip.press('Kill E');
  await expect(page.locator('.incident')).toContainText(/[1-9]\d* of \d+ suspect E/, SLOW);
  await gossip.press('Follow gossip');
  await gossip.says(/^Before it stops, E raises|^E’s last number/);
  await gossip.stepTo(/^All \d+ heard it/);
  await expect(page.locator('.arrow.gossip').first()).toBeAttached();
  await gossip.expectLegible();
  await gossip.stepTo(/timed out/);
  await gossip.press('Restart E');
  await gossip.says(/^E is back.* heard of E/);
  await expect(page.locator('.arrow.told').first()).toBeAttached();
  await gossip.press('Back to the shop');

  await page.getByRole('button', { name: 'Next thing to try' }).click(SLOW);
  await gossip.press('Stop the traffic and kill E');
  await gossip.says(/^Before it stops, E raises/);
  await gossip.stepTo(/too old.* Each decides/);
  await gossip.expectLegible();
  await gossip.press('Back to the shop');
  await gossip.says(/^E is down\. \d+ nodes? suspected E because gossip/);
  await expect.poll(() => new LiveShop(page).acknowledged(), SLOW).toBeGreaterThan(5);
}

test('a failure is followed in the simulated shop', async ({ page }) => {
  await page.goto('/?explore');
  await face(page, (it) => it.ready);
  await face(page, (it) => it.seek(3000));
  await followFailures(page);
});

test('a failure is followed in the shop on workers', async ({ page }) => {
  test.slow();
  await LiveShop.open(page);
  await followFailures(page);
});

test('a failure is followed in the shop on the edge', async ({ page }) => {
  test.slow();
  const machine = new Machine();
  try {
    const { link } = await machine.edge('--nodes', '8', '--zones', 'West,Central');
    const shop = await LiveShop.open(page, link);
    await shop.press('Add East in this tab');
    await expect(shop.caption).toContainText('East holds every cart.', { timeout: 180_000 });
    await page.locator('.task-menu summary').click();
    await page.getByRole('button', { name: 'Kill a node' }).click();
    await followFailures(page);
  } finally {
    await machine.end();
  }
});

test('on the real whiteboard, it follows the node that was killed from its menu', async ({
  page,
}) => {
  const [live, gossip] = [await Live.open(page), new Gossip(page)];
  await live.choose('A', 'Kill A');
  await expect(live.node('A')).not.toHaveAccessibleName(/, up/, SLOW);
  await live.useTool('Follow gossip');
  await expect(page.getByRole('button', { name: 'Restart A' })).toBeVisible(SLOW);
  await gossip.stepTo(/suspect A .* Each decides/);
});

for (const nodes of [6, 12, 48]) {
  for (const viewport of [LAPTOP, PHONE]) {
    test(`${nodes} nodes are legible at ${viewport.width} pixels`, async ({ page }) => {
      await page.goto('/?explore');
      await face(page, (it) => it.ready);
      const scenario = JSON.stringify({ version: 1, config: { nodes }, until_ms: 600_000 });
      await page.evaluate(
        `document.querySelector('dynamo-playground').playground.load(${scenario})`,
      );
      const gossip = new Gossip(page);
      await gossip.press('Inspector');
      await gossip.press('Follow gossip');
      await page.setViewportSize(viewport);
      await gossip.stepTo(/^All \d+ heard/);
      await expect(page.locator('.arrow.gossip')).toHaveCount(nodes - 1);
      await expect(page.locator('.beat-card')).toHaveCount(nodes > 12 ? 0 : nodes);
      await gossip.press('Split the ring');
      await gossip.stepTo(/cannot cross/);
      await gossip.expectLegible();
    });
  }
}

for (const lesson of [10, 11]) {
  test(`lesson ${lesson} ends by offering it`, async ({ page }) => {
    await page.goto(`/?lesson=${lesson}`);
    const [, last] = /Step 1 of (\d+)/.exec(await page.locator('section.lesson').innerText()) ?? [];
    await page.goto(`/?lesson=${lesson}&step=${last}`);
    await expect(page.locator('.lesson')).toContainText('Exam question 2', { timeout: 60_000 });
    await page.getByRole('button', { name: /seed node can|backup copy/ }).click();
    await page.getByRole('button', { name: /follow a heartbeat/ }).click();
    await new Gossip(page).says(/^E raises/);
  });
}

test('no timeout’s cross lies under the badge of the node that is down', async ({ page }) => {
  await page.goto('/?explore');
  await face(page, (it) => it.ready);
  await face(page, (it) => it.seek(3000));
  // H's badge faces the centre, from where the requests come.
  await face(page, (it) => it.command({ crash: { node: 'H' } }));
  await face(page, (it) => it.seek(9000));
  const gossip = new Gossip(page);
  await gossip.press('Follow gossip');
  await gossip.stepTo(/timed out/);
  for (const viewport of [LAPTOP, PHONE]) {
    await page.setViewportSize(viewport);
    await expect(page.locator('.arrow.blocked').first()).toBeAttached();
    const narrowestGap = () =>
      page.locator('svg.ring').evaluate((ring) => {
        const circlesOf = (selector: string) =>
          [...ring.querySelectorAll(selector)].map((mark) => {
            const { x, y, width } = mark.getBoundingClientRect();
            return { x: x + width / 2, y: y + width / 2, r: width / 2 };
          });
        const gaps = circlesOf('.node .mark-backing').flatMap((a) =>
          circlesOf('.blocked .tip').map((b) => Math.hypot(a.x - b.x, a.y - b.y) - a.r - b.r),
        );
        return Math.min(...gaps);
      });
    await expect.poll(narrowestGap).toBeGreaterThan(0);
  }
});
