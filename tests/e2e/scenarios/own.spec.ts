/** Scenarios that people have: dropped, opened, pasted and written. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { face, Playground } from '../support/page';
import { shownText } from '../support/text';

/** As somebody types it, and a word processor saves it. */
const BY_HAND = `// For Monday
{ “version”: 1, "title": "Ann’s cart on three nodes", "seed": "by-hand",
  "config": { "nodes": 3 }, /* the smallest ring */
  "script": [
    { "at_ms": 500, "put": { "key": "cart:ann", "value": "milk" } },
    { "at_ms": 900, "crash": { "node": "B" } },
  ],
  "until_ms": 5000,
}
`;

const utf16 = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');

async function drop(page: Page, name: string, bytes: Buffer): Promise<void> {
  const data = await page.evaluateHandle(
    ([name, bytes]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(bytes as number[])], name as string));
      return transfer;
    },
    [name, [...bytes]] as const,
  );
  await page.locator('#stage').dispatchEvent('drop', { dataTransfer: data });
}

const editor = (page: Page) => page.getByRole('textbox', { name: 'The scenario as text' });
const menu = (page: Page) => page.getByRole('button', { name: /^Scenario: / });

async function write(page: Page): Promise<void> {
  await menu(page).click();
  await page.getByRole('button', { name: /^Write a scenario/ }).click();
  await expect(editor(page)).toBeFocused();
}

test('a file is dropped, plays, and is in the menu after a reload', async ({ page }) => {
  const ring = await Playground.open(page);
  await drop(page, 'monday.json', utf16(BY_HAND));
  await expect(page.getByRole('complementary', { name: 'Guide' })).toContainText('on three nodes');
  await expect(ring.node('C')).toBeVisible();
  await expect(ring.node('D')).toHaveCount(0);
  await page.reload();
  // The header moves when the run has loaded, so an earlier click can miss.
  await expect(ring.node('C')).toBeVisible();
  await menu(page).click();
  const mine = page.getByRole('button', { name: 'Ann’s cart on three nodes', exact: true });
  await expect(mine).toBeVisible();
});

test('a second spelling of a zone runs, with a warning there and in the editor', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  const nodes = ['West', 'West', 'west'].map((zone, i) => ({ name: `N${i}`, zone }));
  const text = JSON.stringify({ version: 1, config: { nodes }, until_ms: 1000 });
  await drop(page, 'zones.json', Buffer.from(text));
  const warning = 'config.nodes[2].zone: "west" differs from "West"';
  await expect(page.getByRole('alert')).toContainText(warning);
  await expect(ring.node('N2')).toBeVisible();
  await write(page);
  await expect(page.locator('.edf .warning')).toContainText(warning);
});

test('what is pasted plays; what is no text is refused by name', async ({ page }) => {
  const ring = await Playground.open(page);
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    const event = new Event('paste', { bubbles: true, composed: true, cancelable: true });
    // Not every browser takes the data of an event that a program makes.
    Object.defineProperty(event, 'clipboardData', { value: clipboardData });
    document.body.dispatchEvent(event);
  }, BY_HAND);
  await expect(ring.node('D')).toHaveCount(0);
  await drop(page, 'cat.png', Buffer.from([0x89, 0x50, 0x4e, 0x47]));
  await expect(page.getByRole('alert')).toContainText('cat.png: it is not text in UTF-8');
  await expect(ring.node('C')).toBeVisible();
});

test('a mistake stands at its place, and its repair is a key away', async ({ page }) => {
  const ring = await Playground.open(page);
  await menu(page).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: /^Open a file/ }).click();
  const text = BY_HAND.replace('"nodes": 3', '"nodes": 3, "n": 3, "w": 4');
  const file = { name: 'monday.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await (await chooser).setFiles(file);
  const alert = page.getByRole('alert');
  await expect(alert).toHaveText('config.w found 4, allowed 1 to 3 (N is 3)');
  await expect(ring.sentence).toContainText('last valid version of your text');
  // The ring from before is still there.
  await expect(ring.node('F')).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await editor(page).press('Control+.');
  await expect(alert).toHaveCount(0);
  await expect(ring.node('D')).toHaveCount(0);
  await expect(editor(page)).toContainText('"w": 3');
});

test('the editor marks a lesson’s unknown names, and Share links to its start', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await write(page);
  const succeeds = { outcome: { op: 'ann-eggs', is: 'ok' } };
  const choices = [
    { text: 'It fails.', when: { not: succeeds } },
    { text: 'It succeeds.', when: succeeds },
  ];
  const ask = { question: 'What happens?', choices, right: 'Right.', wrong: 'Wrong.' };
  const script = [{ at_ms: 100, put: { as: 'renamed', key: 'cart:ann', value: 'eggs' } }];
  const guide = [{ say: 'Ann needs a [[quorom]].', at_ms: 500, ask }];
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(JSON.stringify({ version: 1, until_ms: 900, script, guide }));
  await expect(page.getByRole('alert')).toContainText([
    'guide[0].say found the unknown term "quorom"',
    'guide[0].ask.choices[0].when.not.outcome.op found the unknown request "ann-eggs"',
    'guide[0].ask.choices[1].when.outcome.op',
  ]);
  await expect(shownText(page, '3 unknown names')).toBeVisible();

  await ring.button('Share').click();
  const link = page.getByRole('textbox', { name: 'link to this lesson' });
  await expect(link).toHaveValue(/#run=/);
  const reader = await page.context().newPage();
  await reader.goto(await link.inputValue());
  await reader.getByRole('button', { name: /It succeeds/ }).click();
  await expect(reader.getByRole('region', { name: 'Lesson' })).toContainText('has an error');
});

test('the ring plays what is written, and a reload keeps the text', async ({ page }) => {
  const ring = await Playground.open(page);
  await write(page);
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(BY_HAND);
  await expect(ring.node('D')).toHaveCount(0);
  // Letters are letters here, and keys of the page again after Escape.
  await page.keyboard.press('Control+End');
  await page.keyboard.type('// k w ? ');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(editor(page)).not.toBeFocused();
  await page.reload();
  await write(page);
  await expect(editor(page)).toContainText('// k w ?');
  await expect(editor(page)).toContainText('// For Monday');
});

test('the editor completes, explains, marks a failed expect and records actions', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await write(page);
  const text = editor(page);
  await expect(text).toContainText('"expect": { "hints": { "count": 1 } }');
  const runs = () => face(page, (face) => face.scenario());
  await expect.poll(runs).toContain('My scenario');
  await face(page, (face) => face.pause().then(() => face.seek(2000)));
  await expect(shownText(page, 'The ring runs this text')).toBeVisible();

  await ring.node('A').click();
  await page.getByRole('button', { name: 'Kill A' }).click();
  await expect(text).toContainText(
    /"restart": .* \},\s*\{ "at_ms": [\d.]+, "crash": \{ "node": "A"/,
  );
  await expect(text).toContainText('// A fallback node stores a hint for C.');

  await text.getByText('"until_ms"').hover();
  await expect(page.locator('.field-help')).toContainText('number from 0 to 36,000,000');

  await text.getByText('// A fallback node').click();
  await page.keyboard.press('End');
  await page.keyboard.type('\nex');
  // Typing above the error's note must keep the line break.
  await expect(text.getByRole('alert')).toBeVisible();
  await page.keyboard.type('p');
  await expect(text.locator('.cm-line.at')).toHaveText('exp');
  // The list ignores clicks until it has been refreshed for the last letter.
  const list = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)');
  await list.getByRole('option', { name: 'expect' }).click();
  await expect(list).toBeHidden();
  await page.keyboard.type('1500');
  await page.keyboard.press('Tab');
  await page.keyboard.insertText('"hints": { "count": 7 }');
  await expect(text.getByRole('alert')).toContainText(/^expect failed: .*7/);
  await expect(text.locator('.cm-line.at')).toContainText('"at_ms": 1500');
  expect(await runs()).toContain('"node": "A"');
});

test('a program may hand over the same text', async ({ page }) => {
  const ring = await Playground.open(page);
  await page.evaluate(`globalThis.text = ${JSON.stringify(BY_HAND)}`);
  await face(page, (playground) => playground.load((globalThis as never as { text: string }).text));
  await expect(ring.node('D')).toHaveCount(0);
});

test('two tabs keep each other’s scenarios, and both texts of one that both edit', async ({
  page,
  context,
}) => {
  const other = await context.newPage();
  const titles = () =>
    page.evaluate(() =>
      JSON.parse(localStorage.getItem('dynamo-playground.own') ?? '[]')
        .map(({ title }: { title: string }) => title)
        .sort(),
    );
  const scenario = (title: string) => JSON.stringify({ version: 1, title, until_ms: 1000 });
  const retitle = async (tab: Page, title: string) => {
    await tab.bringToFront();
    await editor(tab).press('Control+a');
    await tab.keyboard.insertText(scenario(title));
  };
  for (const tab of [page, other]) await Playground.open(tab);
  await drop(page, 'a.json', Buffer.from(scenario('First')));
  await expect.poll(titles).toEqual(['First']);
  await drop(other, 'b.json', Buffer.from(scenario('Second')));
  await expect.poll(titles).toEqual(['First', 'Second']);

  await menu(page).click();
  await page.getByRole('button', { name: 'Second', exact: true }).click();
  for (const tab of [page, other]) {
    await expect(menu(tab)).toHaveAccessibleName(/Second/);
    // In Firefox, a tab in the background cannot have the focus.
    await tab.bringToFront();
    await write(tab);
  }
  await retitle(page, 'Left');
  await expect.poll(titles).toEqual(['First', 'Left']);
  await retitle(other, 'Right');
  await expect(shownText(other, 'your text is now a separate copy')).toBeVisible();
  await expect.poll(titles).toEqual(['First', 'Left', 'Right']);
  await other.reload();
  await expect(editor(other)).toContainText('Right');
});
