/** What a hand on the keyboard can do, and what a screen reader is told. */

import { expect, type Locator, type Page } from '@playwright/test';
import { test } from '../support/light';
import { Playground } from '../support/page';

const side = (page: Page, name: string) =>
  page
    .getByRole('form', { name: 'Partition the network' })
    .getByRole('button', { name, exact: true });

test('the ring is one Tab stop, arrows walk round it, K kills and restarts', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.node('A').focus();
  await page.keyboard.press('ArrowRight');
  await expect(ring.node('B')).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(ring.node('F')).toBeFocused();
  await expect(page.locator('.ring [tabindex="0"]')).toHaveCount(1);

  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Node F' })).toBeVisible();
  await page.keyboard.press('k');
  await expect(ring.node('F')).toHaveAccessibleName(/crashed/);
  await expect(page.getByTestId('live')).toContainText('F crashed');
  await page.keyboard.press('k');
  await expect(ring.node('F')).toHaveAccessibleName(/, up,/);
});

test('Space holds time, a full stop steps on, a comma steps back', async ({ page }) => {
  const ring = await Playground.openRunning(page);
  await ring.node('A').focus();
  await page.keyboard.press('Space');
  await expect(ring.button('Play')).toBeVisible();
  // The clock may stand at one millisecond for several events; no two leave one digest.
  const digest = () =>
    page.evaluate(() => {
      type Face = { playground: { digest(): Promise<string> } };
      const element = document.querySelector('dynamo-playground') as unknown as Face;
      return element.playground.digest();
    });
  const seen = [await digest()];
  for (let step = 0; step < 3; step++) {
    await page.keyboard.press('.');
    await expect.poll(digest).not.toBe(seen.at(-1));
    seen.push(await digest());
  }
  await page.keyboard.press(',');
  await expect.poll(digest).toBe(seen.at(-2));
});

test('no letter acts while somebody types', async ({ page }) => {
  const ring = await Playground.openRunning(page);
  const value = ring.card.getByRole('textbox', { name: 'Value' });
  await value.fill('');
  await value.pressSequentially('k ,.?');
  await expect(value).toHaveValue('k ,.?');
  await expect(ring.button('Pause')).toBeVisible();
  await expect(page.getByRole('button', { name: /crashed/ })).toHaveCount(0);
});

test('a cut is chosen without a pointer, one way if wished', async ({ page }) => {
  const ring = await Playground.openRunning(page);
  await ring.button('Partition…').press('Enter');
  await side(page, 'B').press('Enter');
  await page.getByLabel('One way').press('Space');
  await ring.button('Partition').press('Enter');
  await expect(ring.sentence).toContainText('drops all messages from B to A, C, D, E and F');
  await ring.button('Heal all').press('Enter');
  await expect(ring.button('Heal all')).toBeHidden();
});

/** Moves the focus with Tab or Shift+Tab alone, and then presses `key`. */
async function tabTo(goal: Locator, key: string): Promise<void> {
  const { keyboard } = goal.page();
  await expect(goal).toBeVisible();
  // A lookup by role is too slow to repeat after each press.
  const element = await goal.elementHandle();
  let way = '';
  for (let presses = 0; presses < 90; presses++) {
    const position = await element?.evaluate((it) => {
      const focused = (it.getRootNode() as ShadowRoot).activeElement;
      if (focused === it) return 'here';
      const order = focused?.compareDocumentPosition(it) ?? 0;
      return order & Node.DOCUMENT_POSITION_PRECEDING ? 'before' : 'after';
    });
    if (position === 'here') return keyboard.press(key);
    way ||= position === 'before' ? 'Shift+Tab' : 'Tab';
    await keyboard.press(way);
  }
  throw new Error(`${way} does not reach ${goal}`);
}

test('Tab reaches the speed, and all that makes and merges siblings', async ({ page }) => {
  const ring = await Playground.open(page);
  const card = (name: string) => page.getByRole('group', { name, exact: true });
  const answered = async (client: string, response: string) => {
    await ring.responded(/…/, card(client));
    await ring.advance(3000);
    await ring.responded(response, card(client));
  };
  await tabTo(page.locator('.ring [tabindex="0"]'), ']');
  const speed = page.getByRole('slider', { name: 'Speed' });
  await expect(speed).toHaveAttribute('aria-valuetext', /200 ms/);
  await page.keyboard.press('[');
  await expect(speed).toHaveAttribute('aria-valuetext', /100 ms/);

  await tabTo(ring.button('Partition…'), 'Enter');
  for (const name of 'ABC') await tabTo(side(page, name), 'Space');
  await tabTo(ring.button('Partition'), 'Enter');
  for (const [client, via, value] of [
    ['Ann', 'B', 'jam'],
    ['Bob', 'F', 'tea'],
  ] as const) {
    await tabTo(card(client).getByRole('combobox', { name: 'via' }), via);
    await tabTo(card(client).getByRole('textbox', { name: 'Value' }), 'ControlOrMeta+a');
    await page.keyboard.type(`${value}\n`);
    await answered(client, 'Saved');
  }
  await tabTo(ring.button('Heal all'), 'Enter');
  await expect(ring.button('Heal all')).toBeHidden();
  await ring.advance(30_000);
  await tabTo(card('Ann').getByRole('textbox', { name: 'Key' }), 'Enter');
  await answered('Ann', '2 siblings');
  await tabTo(ring.button('Merge into “jam, tea”'), 'Enter');
  await answered('Ann', 'Saved');
});
