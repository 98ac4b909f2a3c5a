/** A visitor kills a node in the middle of a write, with real input and animations on. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import type { WorldState } from '../../../www/shared/generated/api';
import { expectLegible } from '../support/drawing';
import { duringWrite, timeOf } from '../support/moment';
import { face, Playground } from '../support/page';
import { expectReadable, LOW_PHONES } from '../support/readable';

/** A visitor reads a menu for this long. A write that was not held would end meanwhile. */
const READING_MS = 2000;
const TIMED_OUT = /write timed out\. Yet .* store.*timeout means “unknown”/s;
const SLOW = { timeout: 90_000 };

interface Place {
  /** Opens it, and returns the button that starts a write through A. */
  open(ring: Playground): Promise<Locator>;
  /** A has sent the write to the replicas by this age of it, and has no acknowledgement. */
  sent_ms: number;
  account: string;
}

async function openLesson(ring: Playground): Promise<Locator> {
  await ring.page.goto('/?lesson=1&step=3&screen=3');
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
  await expect(account).toContainText(TIMED_OUT, SLOW);
  return account;
}

async function followOneWrite(page: Page): Promise<Playground> {
  const ring = await Playground.openRunning(page, '/?explore');
  await ring.button('Kill E').click();
  if ((page.viewportSize()?.width ?? 0) < 720)
    await page.getByRole('tab', { name: 'Health' }).click();
  await ring.button('Follow one write').click();
  await expect(page.locator('.story-side h2')).toHaveText('One write', SLOW);
  return ring;
}

/** Presses Next in a story until its caption matches. */
async function stepTo(ring: Playground, caption: RegExp): Promise<void> {
  const count = ring.page.locator('.story-count');
  while (!caption.test(await ring.sentence.innerText())) {
    const before = await count.innerText();
    await ring.button('Next').click();
    await expect(count).not.toHaveText(before);
  }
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

  for (const phone of LOW_PHONES) {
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

test('Space pauses after a kill in the middle of a write', async ({ page }) => {
  const ring = await holdWrite(page, PLACES['a lesson'] as Place);
  await duringWrite(ring.menuEntry('Kill A'), 5, 'Space');
  await expect(ring.button('Continue')).toBeFocused();
  await expectStandstill(page);
});

test('a presenter’s Space still reveals the answer, and goes on', async ({ page }) => {
  const ring = new Playground(page);
  await openLesson(ring);
  await ring.button('Present').click();
  await page.keyboard.press('Space');
  await expect(page.locator('.choice.true')).toBeVisible(SLOW);
  await page.keyboard.press('Space');
  await expect(page.locator('.lesson .told')).toContainText('is its coordinator');
});

test('the shop runs on under an open menu', async ({ page }) => {
  const ring = await Playground.openRunning(page, '/?explore');
  await expect(ring.button('Kill E')).toBeEnabled(SLOW);
  await ring.node('A').click();
  const before = await timeOf(page);
  await expect.poll(() => timeOf(page), SLOW).toBeGreaterThan(before + 1000);
  await expect(ring.menuEntry('Kill A')).toBeVisible();
});

for (const phone of LOW_PHONES) {
  test(`three Restart buttons cover no account at ${phone.width} px`, async ({ page }) => {
    await page.setViewportSize(phone);
    await page.goto('/?lesson=2&step=2');
    const ring = new Playground(page);
    await expect(ring.button(/Not sure/)).toHaveAttribute('aria-disabled', 'false', SLOW);
    for (const node of 'BA') {
      await ring.act(node, `Kill ${node}`);
      await expect(ring.button(`Restart ${node}`)).toHaveAttribute('aria-disabled', 'false', SLOW);
      await expectReadable(page.getByTestId('account'));
    }
    await expect(ring.button(/^Restart/)).toHaveCount(3);
    for (const button of await page.locator('.ways button').all())
      await expect(button).toBeInViewport({ ratio: 0.99 });
  });

  test(`a story invites the coordinator’s death at ${phone.width} px`, async ({ page }) => {
    await page.setViewportSize(phone);
    const ring = await followOneWrite(page);
    const invitation = ring.button(/^What if \w dies now\?$/);
    await expect(invitation).toBeHidden();
    await stepTo(ring, /sends the write to/);
    const coordinator = (await ring.sentence.innerText()).charAt(0);
    await ring.button(`What if ${coordinator} dies now?`).click();
    await expect(page.locator('.story-side h2')).toHaveText(`What if ${coordinator} is down?`);
    await expect(invitation).toBeHidden();
    await expect(page.locator('.story-next')).toBeFocused();
    await stepTo(ring, TIMED_OUT);
    await expectReadable(ring.sentence);
  });
}

test('a node’s menu in a story has only faults', async ({ page }) => {
  const ring = await followOneWrite(page);
  await ring.node('D').click();
  await expect(page.locator('.node-menu button')).toHaveText([
    'Kill D',
    'Lose the disk',
    'Isolate',
    'Slow down',
    'Set its clock back',
  ]);
});

test('a lesson’s ring invites a what-if until the visitor has tried one', async ({ page }) => {
  const ring = new Playground(page);
  const invitation = page.getByText('What if? Click a node to kill it.');
  await openLesson(ring);
  await expect(invitation).toBeInViewport();
  await ring.act('F', 'Kill F');
  await ring.button('Back to step 3').click();
  await expect(ring.button(/It forwards the write/)).toBeVisible();
  await expect(invitation).toBeHidden();
  expect(await page.evaluate(() => localStorage['dynamo-playground.what-if'])).toBe('tried');
  await openLesson(ring);
  await expect(page.locator('.lesson-time')).toBeVisible();
  await expect(invitation).toBeHidden();
});

test('the invitation stays one line beside a run’s settings', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('/?lesson=5&step=6');
  const ring = new Playground(page);
  await expect(ring.button(/Not sure/)).toHaveAttribute('aria-disabled', 'false', SLOW);
  const heightInEm = (text: Element): number =>
    text.clientHeight / Number.parseFloat(getComputedStyle(text).fontSize);
  const invitation = page.locator('.invitation');
  await expect(page.locator('.lesson-time')).toContainText('strict quorum');
  await expect(invitation).toBeVisible();
  expect(await invitation.evaluate(heightInEm)).toBeLessThan(2);
});

test('the first minute’s last screen kills A during a write', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('/');
  const ring = new Playground(page);
  const boxesOfButtons = () =>
    page
      .locator('.narration .buttons > *')
      .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  await expect(ring.button('Add milk')).toBeVisible();
  const boxes = await boxesOfButtons();
  for (const name of ['Add milk', 'Kill C', 'Add eggs', 'Kill B too', 'Add jam', 'Restart both']) {
    await ring.button(name).click();
    expect(await boxesOfButtons(), name).toEqual(boxes);
  }
  const invitation = ring.button('What if A dies during a write?');
  await expect(invitation).toBeInViewport({ ratio: 0.99, ...SLOW });
  expect(await boxesOfButtons()).toEqual(boxes);
  await page.setViewportSize({ width: 320, height: 568 });
  await expectLegible(page, 'last-screen');
  expect((await page.locator('.dial').boundingBox())?.height).toBeGreaterThan(140);
  for (const size of [{ width: 667, height: 375 }, ...LOW_PHONES]) {
    await page.setViewportSize(size);
    await expectReadable(page.getByTestId('caption'));
    for (const way of await page.locator('.paths > :visible').all()) await expectReadable(way);
  }
  await duringWrite(invitation, 5, 'Space');
  await expect(ring.node('A')).toHaveAccessibleName(/, up,/);
  await ring.button('Continue').click();
  await expect(page.getByTestId('caption')).toContainText(TIMED_OUT, SLOW);
  await expectReadable(page.getByTestId('caption'));
  const { nodes } = (await face(page, (it) => it.state())) as WorldState;
  expect(nodes.A?.state).toBe('crashed');
  for (const name of 'BC')
    expect(nodes[name]?.keys['cart:ann']).toMatchObject([{ value: 'milk, eggs, jam, tea' }]);

  // The fault can be undone, and the course stays one press away.
  for (const name of ['Read the cart', 'Restart A']) {
    for (const way of ['Restart A', 'Take the course']) await expectReadable(ring.button(way));
    await ring.button(name).click();
    await expect(ring.button('Take the course')).toBeVisible(SLOW);
  }
  await expect(ring.node('A')).toHaveAccessibleName(/, up,/);
  await ring.button('Take the course').click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible(SLOW);
});
