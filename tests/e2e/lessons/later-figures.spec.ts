/** The figures of lessons 8 and 10 to 12, each by mouse, by touch and by keyboard. */

import { expect, type Page, test } from '@playwright/test';
import { LESSONS_KEY } from '../../../www/src/state/content/storage-keys';
import { violations } from '../support/accessible';
import { LAPTOP, PHONE } from '../support/drawing';
import { animations } from '../support/page';
import { lessonNumber } from '../support/reader';

const HANDS = ['click', 'tap', 'keyboard'] as const;
const DOUBLE_TAP_MS = 500;
const WCAG = { tags: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] };

function studentOf(page: Page, hand: (typeof HANDS)[number]) {
  const settled = () =>
    expect(page.locator('.step-figure')).toHaveAttribute('aria-busy', 'false', { timeout: 60_000 });
  let previous: string | RegExp = '';
  return {
    async press(...names: (string | RegExp)[]) {
      for (const name of names) {
        // A tap on a new control that has appeared under the finger would count as a double tap.
        if (hand === 'tap' && name !== previous) await page.waitForTimeout(DOUBLE_TAP_MS);
        previous = name;
        const button = page.getByRole('button', { name, exact: true, disabled: false });
        await (hand === 'keyboard' ? button.press('Enter') : button[hand]());
        await settled();
      }
    },
    async slideToEnd(name: string) {
      const slider = page.getByRole('slider', { name, exact: true });
      const { width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
      const position = { x: width - 2, y: height / 2 };
      await (hand === 'keyboard' ? slider.press('End') : slider[hand]({ position }));
      await settled();
    },
    async sees(text: string | RegExp, isReached: boolean) {
      await expect(page.locator('.step-figure')).toContainText(text, { timeout: 60_000 });
      await expect(page.locator('.figure-goal')).toContainText(
        isReached ? 'Goal reached:' : 'Goal:',
      );
      if (isReached && hand === 'tap') expect(await violations(page, WCAG)).toEqual([]);
    },
  };
}

for (const hand of HANDS) {
  test.describe(`by ${hand}`, () => {
    test.use({ viewport: hand === 'tap' ? PHONE : LAPTOP, hasTouch: hand === 'tap' });

    test('news spreads, after a wrong prediction and a crash of its source', async ({ page }) => {
      const { press, sees } = studentOf(page, hand);
      await animations(page, 'skip');
      await page.goto('/?lesson=10&step=1&screen=3');
      await sees('Only A knows', false);
      await press('A gossips with B', 'B gossips with C');
      await sees('C learns that D left and E joined', true);
      await press('Next', ...Array(4).fill('Next round'));
      await sees('All 20 nodes know after 4 rounds', true);
      await press('Next');
      await sees('How many will 200 take?', false);
      await expect(page.locator('.step-figure').getByRole('slider')).toBeHidden();
      await press(/About 40/);
      await sees('200 nodes take 6 rounds', true);
      await press('Next', 'Kill A', 'Next round');
      await sees('The news waits on its disk', false);
      await press('Start again', 'Next round', 'Kill A', ...Array(4).fill('Next round'));
      await sees('All 20 nodes know after 5 rounds', true);
    });

    test('a longer timeout trades false suspicions for time', async ({ page }) => {
      const { press, sees, slideToEnd } = studentOf(page, hand);
      await page.goto('/?lesson=11');
      await sees('2 false suspicions of B 3.9 s', false);
      await slideToEnd('Timeout');
      await sees('0 false suspicions of B 10.9 s', false);
      await press('Next');
      await sees('A never notices', false);
      await slideToEnd('Client requests');
      await sees('1.6 s to detect', true);
    });

    test('an embedded Merkle tree leads to the cart, after a wrong turn', async ({ page }) => {
      const { press, sees } = studentOf(page, hand);
      const body = `<!doctype html><html lang="en"><title>Notes</title><main><h1>Notes</h1>
        <script type="module" src="/dynamo-playground.js"></script>
        <dynamo-playground view="difference" style="max-width:740px"></dynamo-playground></main>`;
      await page.route('**/notes', (route) => route.fulfill({ contentType: 'text/html', body }));
      await page.goto('/notes');
      await press(/^Change cart:3/);
      await sees('4 of 15 hashes', true);
      await press('Find it', /^carts 1–32/);
      await sees('wasted two hashes', false);
      await press(/33–64/, /33–48/, /41–48/, /41–44/, /41–42/, /^cart:42/);
      await sees('15 hashes sent 63 of 64', true);
      await press('Repair it', 'Keep A’s');
      await sees('would lose a write', false);
      await press('Another key', 'Keep both');
      await sees('as siblings', true);
    });

    test('a slow replica moves the tail, and W = 3 moves it further', async ({ page }) => {
      const { press, sees, slideToEnd } = studentOf(page, hand);
      await page.goto('/?view=tail');
      await sees('more than 64 ms', false);
      await slideToEnd('Slowness of C');
      await sees('from 64 to 106 ms', true);
      await press('Change W');
      await slideToEnd('W');
      await sees(/from 64 to 1,\d{3}/, true);
    });
  });
}

test('a reader who continues at the write buffer sees the run without it', async ({ page }) => {
  const stored = [LESSONS_KEY, JSON.stringify({ [lessonNumber(12).title]: 3 })] as const;
  await page.addInitScript((item) => localStorage.setItem(...item), stored);
  await page.goto('/');
  await page.getByText('Course', { exact: true }).click();
  await page.getByRole('button', { name: /^12\. Tail latency/ }).click();
  await expect(page.locator('.charts')).toContainText('528 ms', { timeout: 60_000 });
});
