/** A visitor kills a node in the middle of a write, with real input and animations on. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { duringWrite, timeOf } from '../support/moment';
import { face, Playground } from '../support/page';

/** A visitor reads a menu for this long. A write that was not held would end meanwhile. */
const READING_MS = 2000;
const SLOW = { timeout: 90_000 };
const PHONES = [
  { width: 390, height: 664 },
  { width: 360, height: 640 },
];

interface Place {
  /** Opens it, and returns the button that starts a write through A. */
  open(ring: Playground): Promise<Locator>;
  /** A has sent the write to the replicas by this age of it, and has no acknowledgement. */
  sent_ms: number;
  account: string;
}

async function openLesson(ring: Playground): Promise<Locator> {
  await ring.page.goto('/?lesson=1&step=3');
  const choice = ring.button(/It forwards the write/);
  await expect(choice).toHaveAttribute('aria-disabled', 'false', SLOW);
  return choice;
}

const PLACES: Record<string, Place> = {
  'the first minute': {
    async open(ring) {
      await ring.page.goto('/');
      return ring.button('Add milk');
    },
    sent_ms: 10,
    account: 'caption',
  },
  'a lesson': { open: openLesson, sent_ms: 8, account: 'account' },
  'a presented lesson': {
    async open(ring) {
      const choice = await openLesson(ring);
      await ring.button('Present').click();
      return choice;
    },
    sent_ms: 8,
    account: 'account',
  },
  'the article’s first figure': {
    async open(ring) {
      await ring.page.goto('/manual/how-dynamo-works.html');
      await ring.page.locator('dynamo-playground').first().scrollIntoViewIfNeeded();
      await expect(ring.page.locator('.app').first()).toHaveAttribute('aria-busy', 'false', SLOW);
      await ring.button('Kill C').click();
      return ring.button('Add eggs');
    },
    sent_ms: 10,
    account: 'caption',
  },
};

async function expectStandstill(page: Page): Promise<void> {
  // The engine answers in order, so the second reply comes after any tick that was under way.
  await timeOf(page);
  const before = await timeOf(page);
  await page.waitForTimeout(READING_MS);
  expect(await timeOf(page)).toBe(before);
  const { ops } = await face(page, (it) => it.state());
  expect(Object.values(ops).map(({ outcome }) => outcome)).toContain('pending');
}

/** Opens A's menu in the middle of the write, and reads it. */
async function holdWrite(page: Page, place: Place): Promise<Playground> {
  const ring = new Playground(page);
  const start = await place.open(ring);
  await face(page, (it) => it.ready);
  await duringWrite(start, place.sent_ms, { click: ring.node('A').first() });
  await expect(ring.menuEntry('Kill A')).toBeVisible();
  await expectStandstill(page);
  return ring;
}

async function killCoordinator(ring: Playground, place: Place): Promise<Locator> {
  await ring.menuEntry('Kill A').click();
  const account = ring.page.getByTestId(place.account).first();
  await expect(account).toContainText(/write timed out.*timeout means “unknown”/s, SLOW);
  return account;
}

/** Every line of the text is on the screen, and nothing lies over it. */
async function expectReadable(text: Locator): Promise<void> {
  const hiddenLines = (element: Element): number => {
    const range = document.createRange();
    range.selectNodeContents(element);
    const root = element.getRootNode() as ShadowRoot;
    const isSeen = (x: number, y: number) => element.contains(root.elementFromPoint(x, y));
    return [...range.getClientRects()].filter(
      ({ left, top, right, bottom, width }) =>
        width > 4 && !(isSeen(left + 2, top + 3) && isSeen(right - 2, bottom - 3)),
    ).length;
  };
  await expect.poll(() => text.evaluate(hiddenLines)).toBe(0);
}

for (const [name, place] of Object.entries(PLACES)) {
  test(`in ${name}, a menu holds the write, and its coordinator is killed`, async ({ page }) => {
    const ring = await holdWrite(page, place);
    await expect(ring.button('Pause').first()).toBeInViewport({ ratio: 0.99 });
    await killCoordinator(ring, place);
  });

  if (name === 'a presented lesson') continue;

  test(`in ${name}, Space pauses after the click, and continues`, async ({ page }) => {
    const ring = new Playground(page);
    const start = await place.open(ring);
    await face(page, (it) => it.ready);
    await duringWrite(start, place.sent_ms, 'Space');
    await expect(ring.button('Continue')).toBeFocused();
    await expectStandstill(page);
    await page.keyboard.press('Space');
    await expect(page.locator('.label.client').first()).toContainText('Saved', SLOW);
    await expect(page.locator('[data-pause]')).toHaveCount(0, SLOW);
    await expect(page.locator(':is(.ways, .narration) .go').first()).toBeFocused();
  });

  for (const phone of PHONES) {
    test(`in ${name}, the account can be read at ${phone.width} px`, async ({ page }) => {
      await page.setViewportSize(phone);
      await expectReadable(await killCoordinator(await holdWrite(page, place), place));
    });
  }
}

test('a write goes on when the menu is closed', async ({ page }) => {
  const ring = await holdWrite(page, PLACES['the first minute'] as Place);
  await page.keyboard.press('Escape');
  await expect(ring.button('Kill C')).toBeVisible(SLOW);
});

test('a presenter’s Space still reveals the answer, and goes on', async ({ page }) => {
  const ring = new Playground(page);
  await openLesson(ring);
  await ring.button('Present').click();
  await page.keyboard.press('Space');
  await expect(page.locator('.choice.true')).toBeVisible(SLOW);
  await page.keyboard.press('Space');
  await expect(page.locator('.lhead')).toContainText('Step 4 of');
});

test('the shop runs on under an open menu', async ({ page }) => {
  const ring = await Playground.openRunning(page, '/?explore');
  await expect(ring.button('Kill E')).toBeEnabled(SLOW);
  await ring.node('A').click();
  const before = await timeOf(page);
  await expect.poll(() => timeOf(page), SLOW).toBeGreaterThan(before + 1000);
  await expect(ring.menuEntry('Kill A')).toBeVisible();
});
