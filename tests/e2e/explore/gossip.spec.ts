/** The picture of gossip in a browser. Its sentences and arrows are tested in lower layers. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { Gossip } from '../support/gossip';
import { Live } from '../support/live';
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
  await expect(page.getByRole('button', { name: 'Follow gossip' })).toBeFocused();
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
