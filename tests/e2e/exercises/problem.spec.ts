/** "Enter a problem": from a paste to its answer, and to a ring with the student's numbers. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectLegible, PHONE } from '../support/drawing';
import { showView } from '../support/page';
import { shownText } from '../support/text';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const answer = (page: Page) => page.getByRole('region', { name: 'Answer' });

for (const viewport of [{ width: 1366, height: 768 }, PHONE]) {
  test(`a paste is questioned, corrected and answered at ${viewport.width} pixels`, async ({
    page,
  }) => {
    const fits = () => page.locator('.practice').evaluate((it) => it.scrollWidth <= it.clientWidth);
    await page.setViewportSize(viewport);
    await page.goto('/?practice=problem');
    await field(page, 'Key at').fill('2000, 3950');
    await field(page, 'Nodes and tokens').fill('A: 1,400\nB: 2,600\nC: 3,900\nN=2');
    await expect(page.locator('mark')).toHaveText(['1,400', '2,600', '3,900']);
    await expect(answer(page)).toHaveCount(0);
    expect([await violations(page), await fits()]).toEqual([[], true]);
    await page.getByRole('button', { name: /^It groups thousands/ }).click();
    await expect(answer(page)).toBeFocused();
    await expect(answer(page)).toContainText('The key at 2000: B, C');
    await expect(answer(page)).toContainText('The key at 3950: A, B');

    await field(page, 'Positions in row 2').fill('1,900');
    await expect(page.getByRole('alert')).toHaveText('“1,900” is not a number.');
    await field(page, 'Positions in row 2').fill('1900');
    await field(page, 'New node at').fill('E: 2100');
    await page.reload();
    await expect(answer(page)).toContainText('That moves the key at 2000. No other key moves.');
    expect([await violations(page), await fits()]).toEqual([[], true]);

    await field(page, 'New node at').fill('');
    await field(page, 'Key at').fill('−5');
    await field(page, 'Nodes and tokens').fill('n1 is at −6, n2 at −5 and 7, n3 at 0, n4 at 3');
    await button(page, 'Open the ring').click();
    await expect(page.locator('svg.ring .position')).toHaveText(['−6', '−5', '0', '3', '7']);
    await expectLegible(page, 'numbered-ring');
  });
}

test('a link shows the student’s numbers in every view, and takes new ones', async ({
  page,
  browser,
}) => {
  await page.goto('/?practice=problem');
  await field(page, 'Nodes and tokens').fill('A: 1/8, B: 3/4, C: 5/16, D: 0.9');
  await field(page, 'Key at').fill('1/2');
  await expect(field(page, 'Link')).toHaveValue(/#run=1\./);
  const friend = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await friend.goto(await field(page, 'Link').inputValue());
  await expect(friend.locator('svg.ring .position')).toHaveText(['1/8', '5/16', '3/4', '0.9']);
  const expectNoGeneratedKey = async (where: string) => {
    await expect(friend.getByText('key at 1/2').first()).toBeVisible();
    expect(await friend.locator('.app').ariaSnapshot(), where).not.toMatch(/key-\d/);
  };
  for (const view of ['Sequence', 'Versions', 'History', 'Merkle', 'Tables', 'Ring']) {
    await showView(friend, view);
    await expectNoGeneratedKey(view);
  }
  await button(friend, 'Inspector').click();
  for (const name of ['Request', 'This ring', 'Key']) {
    await friend.getByRole('tab', { name, exact: true }).click();
    await expectNoGeneratedKey(name);
  }

  await showView(friend, 'Number line');
  const ann = friend.getByRole('group', { name: 'Ann' });
  await ann.getByLabel('Position').fill('0.8');
  await ann.getByRole('button', { name: 'Put' }).click();
  await expect(shownText(friend, 'the key at 0.8 are D, A and C')).toBeVisible();
  await showView(friend, 'Ring');
  await friend.getByRole('button', { name: 'Add a node…' }).click();
  await field(friend, 'position').fill('0.75');
  await expect(shownText(friend, 'B already has a token there.')).toBeVisible();
  await field(friend, 'position').fill('7/8');
  await button(friend, 'Join').click();
  await expect(friend.locator('svg.ring .position').getByText('7/8')).toBeVisible({
    timeout: 60_000,
  });
  await friend.locator('button.nrw').click();
  await field(friend, 'N').fill('2');
  await button(friend, 'Apply and restart').click();
  await expect(friend.locator('.board-controls')).toContainText('N 2');
  await expect(friend.locator('svg.ring .position').getByText('5/16')).toBeVisible();
  await friend.close();
});

test('the text shows what was read, and its numbers can be pinned', async ({ page }) => {
  await page.goto('/?practice=problem');
  await field(page, 'Nodes and tokens').fill(
    'At t=1 we see 15, 45 and 75 of 128. Walk back from key 110.',
  );
  await page.getByRole('button', { name: 'These are the nodes' }).click();
  await expect(answer(page)).toContainText('The key at 110: N15');
  await expect(answer(page)).toContainText('does not take “Walk back” into account');
  await expect(answer(page)).toContainText('Not read: “1”, “128”');
  await page.getByRole('combobox', { name: 'The ring’s size' }).selectOption({ label: '128' });
  await expect(page.locator('mark')).toHaveText(['15, 45 and 75', '128', '110']);
  await expect(field(page, 'Ring to')).toHaveAttribute('placeholder', '127');
  expect(await violations(page)).toEqual([]);
});

test('the marks of a long table merge, and leave out what was not read', async ({ page }) => {
  const rows = (from: number) =>
    Array.from({ length: 250 }, (_, i) => `n${from + i}\t${(from + i) * 3}`).join('\n');
  await page.goto('/?practice=problem');
  // `fill` sends an event for each line, but a paste sends one.
  await field(page, 'Nodes and tokens').evaluate(
    (textarea: HTMLTextAreaElement, text) => {
      textarea.value = text;
      textarea.dispatchEvent(new Event('input'));
    },
    `${rows(1)}\nSome nodes are slow.\n${rows(251)}\n\nKey 5.`,
  );
  await expect(page.locator('mark.node')).toHaveText([rows(1), rows(251)]);
});

test('a paste from a word processor keeps its exponents', async ({ page }) => {
  await page.goto('/?practice=problem');
  const field = page.locator('textarea');
  const raised = '<span style="vertical-align:super">6</span>';
  for (const [html, text] of [
    [
      `<p>A = 2<sup>4</sup>,\nB = 2${raised}</p> <p>the 2<sup>nd</sup></p>`,
      'A = 2⁴, B = 2⁶\nthe 2nd',
    ],
    [
      '<table><tr><td><p>A</p><td>2<sup>-1</sup><tr><td>B<td>2<sup>m</sup></table>',
      'A\t2⁻¹\nB\t2^(m)',
    ],
  ] as const) {
    await field.fill('');
    await field.evaluate((element, source) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/html', source);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, html);
    await expect(field).toHaveValue(text);
  }
});
