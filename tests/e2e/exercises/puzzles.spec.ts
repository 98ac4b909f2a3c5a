/** The puzzles and the search in the page. Each puzzle's solution is in `puzzles.test.ts`. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, Playground, stallExperiments, unfoldTools } from '../support/page';
import { shownText } from '../support/text';

const SEARCH = { timeout: 30_000 };

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

async function idle(page: Page): Promise<void> {
  await expect(page.locator('.puzzle')).toHaveAttribute('aria-busy', 'false');
}

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) {
    await idle(page);
    await page.getByRole('region', { name: 'Your move' }).getByRole('button', { name }).click();
  }
}

async function openPuzzle(page: Page, title: RegExp): Promise<void> {
  await animations(page, 'skip');
  await page.goto('/');
  await button(page, /^Course/).click();
  await unfoldTools(page);
  await button(page, title).click();
  await idle(page);
}

test('a puzzle is solved, defended, remembered and shared', async ({ page, browser }) => {
  await openPuzzle(page, /Two sides/);
  const status = page.getByTestId('puzzle-status');
  await expect(page.getByTestId('best')).toHaveText('1 network partition');
  await press(page, 'Separate A', 'Separate D', 'Partition', 'Send Ann’s write to A', 'Skip');
  await expect(page.getByTestId('budget')).toHaveText('1 of 1 used');
  await press(page, 'Send Bob’s read to A', 'Skip');
  await expect(status).toContainText('Not solved.');
  await press(page, 'Undo', 'Undo', 'Send Bob’s read to B', 'Skip');
  await expect(status).toContainText('Solved with 1 network partition. You matched the search.');

  await button(page, 'Share').click();
  const link = page.getByRole('dialog').getByRole('textbox').first();
  await expect(link).toHaveValue(/#run=/);
  const friend = await browser.newPage();
  await friend.goto(await link.inputValue());
  await expect(friend.getByTestId('puzzle-status')).toContainText('Solved with 1');
  await expect(button(friend, 'Run the search')).toBeVisible();
  await button(friend, 'All puzzles').click();
  await expect(friend.getByText(/^0 of \d+ solved/)).toBeVisible();
  await friend.close();

  await press(page, 'Defend the ring', 'R: 1');
  const defence = page.getByTestId('defence');
  await expect(defence).toContainText('Your attack still works.');
  await expect(defence).toContainText('The search finds an attack.', SEARCH);
  await press(page, 'R: 2', 'Quorum: strict');
  await expect(defence).toContainText('Your attack no longer works.');
  await expect(status).toContainText('defended ring: Ann’s write failed');
  await expect(defence).toContainText('The search finds no attack.', SEARCH);
  await expect(defence).toContainText('The price is availability', SEARCH);
  expect(await violations(page)).toEqual([]);

  await page.reload();
  await expect(button(page, 'Quorum: strict')).toHaveAttribute('aria-pressed', 'true');
  await button(page, 'All puzzles').click();
  await expect(button(page, /Two sides.*Solved with 1.*Defended/)).toBeVisible();
});

test('a stale read ends before read repair fills its replica, also after a reload', async ({
  page,
}) => {
  await openPuzzle(page, /Stored elsewhere/);
  await press(page, 'Crash A', 'Crash B', 'Send Ann’s write to C', 'Skip');
  await press(page, 'Restart A', 'Restart B', 'Send Bob’s read to A', 'Skip');
  const expectEnding = async () => {
    await expect(page.getByTestId('puzzle-status')).toContainText('through A returns nothing');
    await expect(page.locator('.board')).toContainText(/replica 1\s*empty/);
  };
  await expectEnding();
  await page.reload();
  await expectEnding();
});

test('a puzzle without a solution hides its answer until the learner commits to one', async ({
  page,
}) => {
  await openPuzzle(page, /The strict quorum/);
  await press(page, 'Send Ann’s write', 'Skip', 'Send Bob’s read to B', 'Skip');
  await expect(page.getByTestId('puzzle-status')).toContainText('Not solved.');
  await expect(page.getByTestId('best')).toHaveText('Hidden');
  await expect(button(page, 'Show me')).toBeHidden();
  await button(page, 'Possible').click();
  await expect(page.getByText('Not quite: it is impossible.').first()).toBeVisible(SEARCH);
  await button(page, 'All puzzles').click();
  await expect(shownText(page, /^0 of \d+ solved/)).toBeVisible();

  await button(page, /The strict quorum/).click();
  await idle(page);
  await button(page, 'Impossible').click();
  await expect(page.getByText('Correct: it is impossible.').first()).toBeVisible(SEARCH);
  expect(await violations(page)).toEqual([]);
  await button(page, 'Next puzzle').click();
  await expect(page.getByRole('heading', { name: 'A read goes back' })).toBeVisible();
  await button(page, 'All puzzles').click();
  await expect(shownText(page, /^1 of \d+ solved/)).toBeVisible();
});

test('delays make a read go back, and blocking read repair defends the ring', async ({ page }) => {
  await openPuzzle(page, /A read goes back/);
  const status = page.getByTestId('puzzle-status');
  await press(page, 'Send Ann’s write', 'Delay put C → A', 'Delay put C → B', 'Skip');
  await press(page, 'Send Bob’s read', 'Skip', 'Send Cy’s read to A', 'Skip');
  await expect(status).toContainText('Not solved. A single copy');
  await press(page, 'Undo', 'Undo', 'Undo', 'Delay get C → B', 'Skip');
  await press(page, 'Send Cy’s read to A', 'Skip');
  await expect(status).toContainText(/Solved with 3 delayed messages.*but returned nothing/);
  await press(page, 'Defend the ring', 'Read repair: blocking');
  const defence = page.getByTestId('defence');
  await expect(defence).toContainText('Your attack no longer works.');
  await expect(defence).toContainText('The search finds no attack.', SEARCH);
  await expect(defence).toContainText('The price is availability', SEARCH);
});

test('Show me steps through the search’s solution by keyboard, without a score', async ({
  page,
}) => {
  await openPuzzle(page, /No quorum/);
  await button(page, 'Show me').press('Enter');
  await expect(page.getByText(/B crashes, just before/).first()).toBeVisible();
  const status = page.getByTestId('puzzle-status');
  for (const ms of [99, 120, 140, 320, 360, 380, 884, 904, 981, 1001]) {
    await expect(status).toContainText(`${ms} ms:`);
    await page.keyboard.press('PageDown');
  }
  await expect(status).toContainText('The search’s result.');
  await expect(button(page, 'Let me try').first()).toBeFocused();
  await button(page, 'All puzzles').click();
  await expect(shownText(page, /^0 of \d+ solved/)).toBeVisible();
});

async function openSearch(page: Page, nodes: number): Promise<void> {
  const playground = await Playground.open(page);
  await playground.at({ version: 1, config: { nodes, r: 1, w: 1 }, until_ms: 1000 }, 0);
  await button(page, /^Scenario:/).click();
  await button(page, /^Break it/).click();
}

test('Explore offers a smaller ring, finds a counterexample and opens it', async ({ page }) => {
  await openSearch(page, 12);
  await button(page, 'Use 6 nodes with the same settings').click();
  await page.getByRole('combobox', { name: 'Kind of fault' }).selectOption('dropped messages');
  await button(page, 'Search').click();
  await expect(page.getByTestId('search-result')).toContainText('1 dropped message is enough');
  await button(page, 'R: 3').click();
  await expect(page.getByTestId('defence')).toContainText('The search finds', SEARCH);
  await button(page, 'R: 1').click();
  await expect(page.getByTestId('defence')).toHaveText('');
  await button(page, 'Show me').click();
  await expect(page.getByRole('complementary', { name: 'Guide' })).toContainText('Clients send');
});

test('Stop ends a search whose workers do not answer', async ({ page }) => {
  await stallExperiments(page);
  await openSearch(page, 4);
  await button(page, 'Search').click();
  await button(page, 'Stop').click();
  await expect(page.getByRole('progressbar', { name: 'Search' })).toBeHidden();
  await expect(button(page, 'Search')).toBeEnabled();
});
