/** The ways to the whiteboard, and back. */

import { expect, test } from '@playwright/test';
import { animations, face, showView } from '../support/page';
import { Whiteboard } from '../support/whiteboard';

test.beforeEach(({ page }) => animations(page, 'skip'));

test('the header leads there, and a link, the views and the settings keep the whiteboard', async ({
  page,
}) => {
  const board = Whiteboard.on(page);
  await page.goto('/');
  await board.button('Whiteboard').click();
  await expect(page).toHaveURL(/\?whiteboard$/);
  await expect(page).toHaveTitle(/^Whiteboard/);
  await expect(board.button('Whiteboard')).toHaveAttribute('aria-current', 'page');
  await face(page, (it) => it.command({ put: { key: 'apple', value: 'red', via: 'B' } }));
  await face(page, (it) => it.next());
  await board.expectTruePicture('apple', { B: 'current', C: 'current', D: 'current' });
  await showView(page, 'Sequence');
  await expect(page.getByRole('group', { name: /put of apple: 4 messages/ })).toBeVisible();
  await showView(page, 'Number line');
  await showView(page, 'Ring');
  await expect(board.node('A')).toBeVisible();
  await board.button('Timeline').click();
  await expect(page.getByRole('timer', { name: 'Virtual time' })).toBeVisible();

  await board.button('Share').click();
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await board.expectTruePicture('apple', { B: 'current', C: 'current', D: 'current' });
  await board.button('Settings').click();
  await page.getByRole('dialog').getByLabel('quorum').selectOption('strict');
  await board.button('Apply').click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(board.card('Ann')).toBeVisible();
  expect(JSON.parse(await face(page, (it) => it.scenario())).config.quorum).toBe('strict');
});

test('the first minute goes on at the whiteboard, with Ann’s context', async ({ page }) => {
  const board = Whiteboard.on(page);
  await page.goto('/');
  for (const name of ['Add milk', 'Kill C', 'Add eggs', 'Kill B too', 'Add jam', 'Restart both'])
    await board.button(name).click();
  await board.button('The whiteboard').click();
  await board.expectTruePicture('cart:ann', { A: 'current', B: 'current', C: 'current' });
  await expect(board.card('Ann')).toContainText('Context: [A:3]');
  await expect(board.card('Ann').getByLabel('Value')).toHaveValue('milk, eggs, jam');
});

test('a lesson and its lecture open a copy, and return to the same screen', async ({ page }) => {
  const board = Whiteboard.on(page);
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await page.goto('/?lesson=2&step=3');
  await expect(page.locator('.app')).toHaveAttribute('aria-busy', 'false');
  await expect(lesson).toContainText('Step 3 of');
  const shown = async () => [await lesson.innerText(), await face(page, (it) => it.digest())];
  const before = await shown();
  const { nodes, now_ms } = await board.state();
  await board.button('Whiteboard').click();
  await expect(board.card('Ann')).toBeVisible();
  const copy = JSON.parse(await face(page, (it) => it.scenario()));
  expect([copy.guide, copy.until_ms]).toEqual([undefined, 10 * 3_600_000]);
  expect(copy.script.filter(({ at_ms }: { at_ms: number }) => at_ms > now_ms + 1e-3)).toEqual([]);
  expect((await board.state()).nodes.A?.keys).toEqual(nodes.A?.keys);
  await board.act('F', 'Kill F');
  await board.button('Back to lesson 2').click();
  await expect.poll(shown).toEqual(before);

  await board.button('Present').click();
  await expect(page.locator('.wall')).toBeVisible();
  await page.keyboard.press('o');
  await expect(board.node('F')).toHaveAccessibleName(/up/);
  await expect(board.card('Ann')).toBeVisible();
  await expect(page).toHaveURL(/\?whiteboard$/);
  await page.reload();
  await expect(board.card('Ann')).toBeVisible();
  await page.keyboard.press('o');
  await expect(page.locator('.wall')).toBeVisible();
  expect(await face(page, (it) => it.digest())).toBe(before[1]);
});

test('a lesson on the whiteboard hides the table and the open node during a question', async ({
  page,
}) => {
  const board = Whiteboard.on(page);
  const inside = page.getByRole('region', { name: 'Inside A' });
  await page.goto('/?lesson=2&step=3&screen=2&layout=explore');
  await expect(page.locator('.app.whiteboard')).toHaveAttribute('aria-busy', 'false');
  await expect(board.button(/Not sure/)).toBeVisible();
  await board.node('A').click();
  await board.button('Inspector').click();
  await expect(page.getByRole('heading', { name: 'Node A' })).toBeVisible();
  await board.button('Inspector').click();
  await expect(board.table).toBeHidden();
  await expect(inside).toBeHidden();
  await board.button(/Not sure/).click();
  await board.button('Inside B').click();
  await expect(page.getByRole('region', { name: 'Inside B' })).toBeVisible();
});

test('a copy keeps its way back after Start over, and leaves the visitor’s own whiteboard', async ({
  page,
}) => {
  const board = await Whiteboard.open(page);
  await board.type('Ann', 'Key', 'mine');
  await board.send('Ann', 'Put', 'write of mine');
  await board.choose(page, 'N', '1');
  await expect(board.caption).toContainText('With N = 1, your actions');
  await page.goto('/?lesson=2&step=3');
  await expect(page.locator('.app')).toHaveAttribute('aria-busy', 'false');
  await board.button('Whiteboard').click();
  await board.type('Ann', 'Key', 'apple');
  await board.send('Ann', 'Put', 'write of apple');
  await board.startOver(6);
  await expect(board.caption).toContainText('The key cart:ann belongs on');
  for (const client of ['Ann', 'Bob'] as const)
    await expect(board.card(client).getByLabel('Key')).toHaveValue('cart:ann');
  await expect(board.button('Back to lesson 2')).toBeVisible();
  await board.button('Whiteboard').click();
  await expect(board.button('mine', board.table)).toBeVisible();
  await board.button('Undo').click();
  await expect(board.caption).toHaveText('You undid the change to N = 1.');
});
