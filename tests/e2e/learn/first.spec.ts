/** A guide that is a list of tasks can be followed as it is written. */

import { expect, test } from '@playwright/test';
import { face, Playground } from '../support/page';

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
  [900, 768],
  [390, 844],
] as const) {
  test(`at ${width} by ${height} the first sentence is done as it says`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const ring = await Playground.openTasks(page);
    await face(page, (it) => it.run());
    const isPhone = width < 720;
    const toTry = page
      .getByRole('main')
      .getByText(/^\s*Click node \w+ and kill it\. Can Ann still fill her cart\?/)
      .filter({ visible: true });
    await expect(toTry).toBeVisible();
    const [, name = ''] = /node (\w+)/.exec(await toTry.innerText()) ?? [];
    await ring.node(name).click();
    await ring.button(`Kill ${name}`).click();
    await expect(toTry).toBeHidden();
    // What is left to do stands where it is seen without a click.
    await expect(
      page.getByText(`${name} is down. Now press Send to write the cart.`),
    ).toBeVisible();
    if (isPhone) await page.getByRole('tab', { name: 'Actions' }).click();
    await ring.button('Send').click();
    await ring.accepted(/p1.*accepted/s);
    const holder = page.getByRole('button', { name: /^Node \w+, up, .*1 hint/ });
    await expect(holder).toHaveCount(1, { timeout: 15_000 });
    await expect(ring.sentence).toContainText(`until ${name} recovers`);
    if (isPhone) await page.getByRole('tab', { name: 'Guide' }).click();
    if (width === 900) await ring.button('Guide').click();
    await expect(ring.tasks.first()).toContainText('done');
  });
}

test('whichever node is dead, a put goes through one that is up, and the run repeats', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  for (const [i, name] of ['A', 'B', 'C', 'D', 'E', 'F'].entries()) {
    await ring.node(name).click();
    await ring.button(`Kill ${name}`).click();
    await ring.button('Send').click();
    await expect(ring.answers.first()).toContainText(`p${i + 1}`);
    await ring.advance(3000);
    await expect(ring.answers.first()).toContainText(/accepted/);
    await expect(ring.answers.first()).not.toContainText(`via ${name}`);
    await ring.node(name).click();
    await ring.button(`Restart ${name}`).click();
  }
  const again = await face(page, async (face) => {
    await face.pause();
    const { now_ms: now } = await face.state();
    const digest = await face.digest();
    await face.load(await face.scenario());
    await face.seek(now);
    return { digest, again: await face.digest() };
  });
  expect(again.again).toBe(again.digest);
});

test('a node that is chosen is asked, also when it is dead', async ({ page }) => {
  const ring = await Playground.openRunning(page);
  await ring.node('B').click();
  await ring.button('Kill B').click();
  await ring.put('milk', 'B');
  await ring.accepted(/node B is down.*refused/s);
});
