/** The shop's stories on the screen. Their sentences are checked in features/stories. */

import { expect, type Page } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectLegible, LOW_PHONE } from '../support/drawing';
import { Gossip } from '../support/gossip';
import { test } from '../support/light';
import { face, Playground } from '../support/page';
import { wordsOnScreen } from '../support/words';

test.use({ viewport: { width: 1366, height: 768 } });

const now = (page: Page) => face(page, async (it) => (await it.state()).now_ms);

async function pausedShop(page: Page): Promise<Playground> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  await face(page, (it) => it.seek(10_000));
  return ring;
}

/** Opens a story, and presses a clicker's key up to its last step. Returns its captions. */
async function watch(page: Page, name: string | RegExp, title: string): Promise<string> {
  await page.getByRole('button', { name }).press('Enter');
  await expect(page.locator('.story-side h2')).toContainText(title);
  await expect(page.locator('.story-next')).toBeFocused();
  const [place, captions] = [page.locator('.story-count'), [] as string[]];
  const steps = Number((await place.innerText()).split(' of ')[1]);
  for (let step = 1; step <= steps; step++) {
    if (step > 1) await page.keyboard.press('PageDown');
    await expect(place).toHaveText(`${step} of ${steps}`);
    captions.push(await page.getByTestId('sentence').innerText());
    const { count, small } = await page.locator('.app').evaluate(wordsOnScreen);
    expect.soft(count, captions.at(-1)).toBeLessThanOrEqual(80);
    expect.soft(small, captions.at(-1)).toEqual([]);
  }
  return captions.join(' ').replaceAll(/\s/g, ' ');
}

test('a clicker steps through a detection, a write and its hint', async ({ page }) => {
  const ring = await pausedShop(page);
  await ring.act('E', 'Kill E');
  await ring.advance(15_000);
  const gossip = new Gossip(page);
  await gossip.press('The nodes noticed');
  await expect(page.locator('.spread-count')).toContainText('Replay');
  await gossip.stepTo(/Each decides/);
  await expect(page.getByTestId('count')).toHaveText('11 of 11 suspect E');
  await gossip.press('Back to the shop');
  await watch(page, 'Follow one write', 'One write');
  await expect(ring.sentence).toContainText('a strict quorum would have accepted');
  await expect(page.locator('.label.is-hint')).toContainText('hint for E');
  await expect(page.locator('.label[data-of="E"]')).toContainText('down');
  await watch(page, 'Follow its hint as E restarts', 'A hinted handoff');
  await expect(page.locator('.label.is-hint')).toHaveCount(0);
  await ring.button('Back to the shop').click();
  await expect(ring.button('Play')).toBeVisible();
});

test('a fault in a story is a what-if, which leaves the shop untouched', async ({ page }) => {
  const ring = await pausedShop(page);
  await ring.act('E', 'Kill E');
  await ring.advance(15_000);
  await ring.button('Follow one write').click();
  const title = page.locator('.story-side h2');
  await expect(title).toHaveText('One write');
  const next = page.locator('.story-next');
  const [count, sends] = [page.locator('.story-count'), /sends the write to/];
  for (let step = 2; !sends.test(await ring.sentence.innerText()); step++) {
    await next.click();
    await expect(count).toContainText(`${step} of`);
  }
  const coordinator = (await ring.sentence.innerText()).charAt(0);
  const [digest, scenario] = await face(page, (it) => Promise.all([it.digest(), it.scenario()]));
  await ring.node(coordinator).click();
  await expect(page.locator('.node-menu')).toContainText('What if?');
  await ring.button(`Kill ${coordinator}`).click();
  await expect(title).toHaveText(`What if ${coordinator} is down?`);
  while ((await next.innerText()) !== 'Done') {
    const before = await count.innerText();
    await page.keyboard.press('PageDown');
    await expect(count).not.toHaveText(before);
  }
  await expect(ring.sentence).toContainText(/timed out. Yet .* store/);
  await expect(page.locator('.story-reality')).toContainText('write succeeded without E');
  expect(await violations(page)).toEqual([]);
  await ring.button('Undo the what-if').click();
  await expect(ring.sentence).toContainText(sends);
  await ring.act(coordinator, 'Lose the disk');
  await expect(title).toContainText('loses its disk');
  await ring.button('Back to the shop').click();
  await expect(page.locator('.story-side')).toHaveCount(0);
  expect(await face(page, (it) => Promise.all([it.digest(), it.scenario()]))).toEqual([
    digest,
    scenario,
  ]);
});

test('a restart in the story of a hint shows the handoff, and its account names it', async ({
  page,
}) => {
  const ring = await pausedShop(page);
  await ring.act('E', 'Kill E');
  await ring.advance(15_000);
  await watch(page, 'Follow one write', 'One write');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const hint = page.locator('.label.is-hint');
  await expect(hint).toContainText('hint for E');
  await ring.act('E', 'Restart E');
  await expect(page.locator('.story-side h2')).toHaveText('What if E returns?');
  const next = page.locator('.story-next');
  await next.click();
  await expect(ring.sentence).toContainText(/has sent E the hinted replica/);
  await expect(hint).toContainText('hint for E');
  await next.click();
  await expect(ring.sentence).toContainText(/E stores .*handoff from/);
  await next.click();
  await expect(ring.sentence).toContainText('deletes its hint');
  await expect(hint).toHaveCount(0);
  await next.click();
  await expect(ring.sentence).toContainText(/Hinted handoff updated E from \w after/);
  await expect(page.locator('.story-reality')).toContainText('keeps a hint until E returns');
  await expect(next).toHaveText('Done');
});

test('a stale read ends on both quorums, and survives Back, a reload and a link', async ({
  page,
}) => {
  const ring = await pausedShop(page);
  await ring.unfold('East');
  await ring.button('Cut off East').click();
  await expect(ring.sentence).toContainText('East is cut off');
  await ring.advance(20_000);
  const before = await now(page);
  expect(await watch(page, /% stale reads/, 'A stale read')).toContain('you partitioned');
  const quorums = page.locator('.quorum-card');
  await expect(quorums).toHaveText([/^Write from \w+: W = 2/, /^Read from \w+: R = 2/]);
  await expect(page.locator('.bystander').first()).toBeVisible();
  const last = await quorums.allTextContents();
  await ring.button('sloppy quorum').click();
  await expect(page.getByRole('note')).toContainText('sloppy quorum:');
  await ring.unfold('History');
  await expect(page.locator('.strip-legend')).toBeInViewport();
  expect(await violations(page)).toEqual([]);

  await page.goBack();
  await expect(ring.sentence).toContainText('East is cut off');
  expect(await now(page)).toBe(before);
  await page.goForward();
  await expect(quorums).toHaveText(last);
  await page.reload();
  await expect(quorums).toHaveText(last);
  await ring.button('Share').click();
  const link = page.getByRole('textbox', { name: /link/i }).first();
  await expect(link).toHaveValue(/#run=/);
  const other = await page.context().newPage();
  await other.goto(await link.inputValue());
  await expect(other.locator('.quorum-card')).toHaveText(last);
  await new Playground(other).button('Shop').click();
  await expect(other.getByTestId('status')).toHaveText('Degraded');
  expect(await now(other)).toBe(before);
});

test('a cart shows its history and its cause', async ({ page }) => {
  const ring = await pausedShop(page);
  await ring.act('E', 'Kill E');
  await ring.advance(12_000);
  await page.getByRole('button', { name: /(with fewer|lack a replica|under-replicated)$/ }).click();
  await expect(page.locator('.strips .strip-span-hint').first()).toBeInViewport();
  await page.getByRole('button', { name: 'Why? is a copy in a hint' }).click();
  await page.getByRole('button', { name: /The cause: you killed E/ }).click();
  await expect(page.locator('.story-caption')).toContainText('The cause: you killed E');
});

test('on a low phone, the last picture of a write keeps its cards apart', async ({ page }) => {
  await page.setViewportSize(LOW_PHONE);
  const ring = await pausedShop(page);
  await ring.button('Kill E').click();
  await ring.advance(12_000);
  await page.getByRole('tab', { name: 'Health' }).click();
  await ring.button('Follow one write').click();
  await page.locator('.story-next').waitFor();
  // A press after the last step would close the story.
  const caption = page.locator('.story-caption');
  while ((await page.locator('.story-next').innerText()).includes('Next')) {
    const before = await caption.textContent();
    await page.keyboard.press('PageDown');
    await expect.poll(() => caption.textContent()).not.toBe(before);
  }
  await expect(page.locator('.hint-offer')).toBeVisible();
  await expectLegible(page, 'one-write');
});
