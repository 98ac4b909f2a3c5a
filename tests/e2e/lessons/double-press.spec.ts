/** The second press of a double click or a double tap does nothing, whatever has come under it. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { clicks } from '../support/clicks';
import { PHONE } from '../support/drawing';
import { animations, face, Playground } from '../support/page';
import { LESSONS, Reader } from '../support/reader';

async function open(page: Page, address: string): Promise<Reader> {
  await animations(page, 'skip');
  await page.goto(address);
  return new Reader(new Playground(page));
}

async function centreOf(control: Locator): Promise<{ x: number; y: number }> {
  await control.hover();
  const { x = 0, y = 0, width = 0, height = 0 } = (await control.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

const UNASKED = LESSONS.flatMap(({ guide }, lesson) =>
  guide.flatMap((_, at) => {
    const steps = guide.slice(at, at + 2);
    const isPlain = steps.every(
      (step) => !(step.ask ?? step.quiz ?? step.do ?? step.look?.view ?? step.before ?? step.after),
    );
    return isPlain && at + 2 < guide.length ? { lesson: lesson + 1, step: at + 1 } : [];
  }),
);

test('a double click on Next goes one step, and two quick keys go two', async ({ page }) => {
  const { lesson = 0, step = 0 } = UNASKED[0] ?? {};
  const reader = await open(page, `/?lesson=${lesson}&step=${step}`);
  const click = clicks(page);
  await click(reader.nextButton);
  await reader.step(step + 1);
  await click(reader.nextButton);
  // Commands run in order, so a click that had counted would show in this key's result.
  await page.keyboard.press('PageUp');
  await reader.step(step);
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await reader.step(step + 2);
});

test('steady clicks go on, although the system keeps counting them', async ({ page }) => {
  const { lesson = 0, step = 0 } = UNASKED[0] ?? {};
  const reader = await open(page, `/?lesson=${lesson}&step=${step}`);
  const click = clicks(page, 400);
  for (const steps of [1, 1, 2]) {
    await click(reader.nextButton);
    await reader.step(step + steps);
  }
});

test('a double click on Put writes once', async ({ page }) => {
  const { ring } = await open(page, '/?explore');
  await ring.button('Put or get your own key').click();
  await page.getByLabel('Key', { exact: true }).fill('note');
  const click = clicks(page);
  await click(ring.button('Put'));
  await expect(page.locator('.key-answer')).toContainText('note was saved');
  await click(ring.button('Put'));
  await ring.button('Get').click();
  await expect(page.locator('.key-answer')).toContainText('note has');
  const { script } = JSON.parse(await face(page, (playground) => playground.scenario()));
  expect(script.filter(({ put }: { put?: object }) => put)).toHaveLength(1);
});

test('a double click on Next lesson stops at that lesson’s first step', async ({ page }) => {
  const reader = await open(page, `/?lesson=1&step=${LESSONS[0]?.guide.length}`);
  await reader.panel.getByRole('button', { name: /Not sure/ }).click();
  const click = clicks(page);
  await click(reader.ring.button('Next lesson'));
  await reader.step(1);
  await click(reader.nextButton);
  await page.keyboard.press('PageDown');
  await reader.told('First, a good day.');
  // Had the click counted, this key would not lead back to the first screen.
  await page.keyboard.press('PageUp');
  await reader.told('At Amazon’s scale');
});

test('each quick click on a puzzle’s Next step counts', async ({ page }) => {
  const { ring } = await open(page, '/?puzzle=1');
  const status = page.getByTestId('puzzle-status');
  await ring.button('Send Ann’s write to A').click();
  const click = clicks(page);
  await click(ring.button('Next step'));
  await expect(status).toContainText('put acknowledgement B → A');
  await click(ring.button('Next step'));
  await expect(status).not.toContainText(/put acknowledgement B → A|Running/);
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('a double tap on Next answers no question', { tag: '@emulated' }, async ({ page }) => {
    const reader = await open(page, '/?lesson=2&step=1&screen=3');
    await reader.told('its own counts as one');
    const point = await centreOf(reader.nextButton);
    const session = await page.context().newCDPSession(page);
    const began = Date.now();
    // Each tap carries its own time, so the machine's speed does not matter.
    const tap = async (afterMs: number) => {
      const timestamp = (began + afterMs) / 1000;
      const send = (type: 'touchStart' | 'touchEnd', touchPoints: (typeof point)[]) =>
        session.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
      await send('touchStart', [point]);
      await send('touchEnd', []);
    };
    await tap(0);
    const choice = reader.panel.locator('.choice').first();
    await expect(choice).toHaveAttribute('aria-disabled', 'false');
    const other = reader.panel.locator('.choice').nth(1);
    // Which choice comes under the finger depends on the fonts.
    await choice.evaluate(({ style }, { y }) => {
      style.cssText = `position: fixed; z-index: 99; left: 0; top: ${y - 20}px; width: 100vw`;
    }, point);
    // Safari does not count taps, and neither does Chromium after so long.
    await tap(450);
    await choice.evaluate((one) => one.removeAttribute('style'));
    Object.assign(point, await centreOf(other));
    await tap(1000);
    await expect(other).toHaveAttribute('aria-pressed', 'true');
  });
});
