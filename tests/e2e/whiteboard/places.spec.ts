/** The three places, the engine of each, and what the whiteboard keeps with every view and panel. */

import { expect, type Page, test } from '@playwright/test';
import { Live } from '../support/live';
import { Machine } from '../support/nodes';
import { animations, face, showView } from '../support/page';
import { SLOW, Whiteboard, WORKERS } from '../support/whiteboard';

test.use({ viewport: { width: 1280, height: 720 } });

const place = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Places' }).getByText(name, { exact: true });
const engine = (page: Page, name: string) =>
  page.getByRole('group', { name: 'Engine' }).getByText(name);

async function expectPlace(page: Page, name: string, on: string, address: RegExp): Promise<void> {
  await expect(page).toHaveURL(address);
  await expect(page.locator(`.app.${name.toLowerCase()}`)).toBeVisible(SLOW);
  await expect(place(page, name)).toHaveAttribute('aria-current', 'page');
  await expect(engine(page, on)).toHaveAttribute('aria-current', 'true');
  await expect(page).toHaveTitle(new RegExp(`^${name} ${on === 'Simulated' ? '·' : 'on real'}`));
}

test('an address that names the simulator overrides the remembered engine', async ({ page }) => {
  await Whiteboard.open(page, WORKERS);
  await page.goto('/?whiteboard');
  await place(page, 'Shop').click();
  await place(page, 'Whiteboard').click();
  await expectPlace(page, 'Whiteboard', 'Simulated', /\?whiteboard$/);
});

test('the place that is pressed with Enter keeps the focus', async ({ page }) => {
  await page.goto('/');
  const press = async (name: string): Promise<void> => {
    const button = page.locator('.links:not([inert] *)').getByText(name, { exact: true });
    await button.press('Enter');
    await expect(
      page.locator(`.app.${name.toLowerCase()}[aria-busy=false]:not([inert])`),
    ).toBeVisible();
    await expect(button).toBeFocused();
  };
  await press('Shop');
  await press('Whiteboard');
  await place(page, 'Course').press('Enter');
  await expect(page.getByRole('searchbox')).toBeFocused();
  await press('Shop');
});

test('the ring of edge stays open in both places, also after the simulator', async ({ page }) => {
  const machine = new Machine();
  try {
    await page.goto((await machine.edge()).link);
    const board = Whiteboard.on(page);
    await board.type('Ann', 'Key', 'apple');
    await board.send('Ann', 'Put', 'write of apple succeeded');
    await engine(page, 'Simulated').click();
    await expectPlace(page, 'Whiteboard', 'Simulated', /\?whiteboard$/);
    await place(page, 'Shop').click();
    await expectPlace(page, 'Shop', 'Real nodes', /\?live=shop#ring=/);
    await expect(page.locator('.zone-card')).toContainText('Edge', SLOW);
    await page.goBack();
    await engine(page, 'Real nodes').click();
    await expectPlace(page, 'Whiteboard', 'Real nodes', /\?live#ring=/);
    await expect(board.button('apple', board.table)).toBeVisible(SLOW);
    await place(page, 'Shop').click();
    await expectPlace(page, 'Shop', 'Real nodes', /\?live=shop#ring=/);
    await page.goBack();
    await expectPlace(page, 'Whiteboard', 'Real nodes', /\?live#ring=/);
    await (await new Live(page).tool('Follow gossip')).click();
    await place(page, 'Shop').click();
    await expectPlace(page, 'Shop', 'Real nodes', /\?live=shop#ring=/);
    await page.goBack();
    await expectPlace(page, 'Whiteboard', 'Real nodes', /\?live#ring=/);
  } finally {
    await machine.end();
  }
});

test('every view and panel keeps the header, the caption, the cards and the controls', async ({
  page,
}) => {
  await animations(page, 'skip');
  const board = await Whiteboard.open(page);
  await board.send('Ann', 'Put', 'A, B and C store it');
  const frame = () =>
    Promise.all([
      ...['.masthead', '.board-footer'].map((it) => page.locator(it).boundingBox()),
      page
        .locator('.masthead')
        .innerText()
        .then((it) => it.replace(/View:\s+\w+/, '')),
      ...['.board-caption', '.board-controls'].map((it) => page.locator(it).innerText()),
      page.locator('.key-form').count(),
      board.button('Undo').count(),
    ]);
  const before = await frame();
  for (const view of ['Sequence', 'Versions', 'Merkle', 'Membership', 'Compare', 'Ring']) {
    await showView(page, view);
    await expect(page.locator('.app')).toHaveAttribute('aria-busy', 'false');
    await expect.poll(frame, view).toEqual(before);
  }
  await board.button('Editor').click();
  const text = page.getByRole('textbox', { name: 'The scenario as text' });
  await expect(text).toBeFocused();
  await expect.poll(frame, 'the editor').toEqual(before);

  await page.getByText('Ann and Bob', { exact: true }).click();
  await board.send('Bob', 'Put', 'Bob’s write of cart:ann succeeded');
  await expect(text).toContainText('"jam"');
  await board.button('Undo').click();
  await expect(board.caption).toContainText('You undid Bob’s write');
  await text.press('ControlOrMeta+End');
  await expect(text).toContainText('"milk"');
  await expect(text).not.toContainText('"jam"');

  const edited = (await face(page, (it) => it.scenario())).replace(/"n": ?3/, '"n": 4');
  await text.fill(edited);
  await expect(page.getByRole('combobox', { name: 'N', exact: true })).toHaveValue('4');
  await expect(page).toHaveURL(/\?whiteboard&editor$/);

  // A text that the ring does not run is kept as a draft, instead of being rewritten.
  await text.fill('{ "version": 1, "title": "Half done", "config": { "n": 0 } }');
  await expect(page.getByText('1 error')).toBeVisible();
  await board.button('Undo').click();
  await expect(text).toBeHidden();
  await expect(page.getByRole('alert')).toContainText('The editor has closed');
  expect(await page.evaluate("localStorage['dynamo-playground.own']")).toContain('Half done');
});

test('a lesson’s copy shows the whole run, with the timeline in place of Undo', async ({
  page,
}) => {
  const board = Whiteboard.on(page);
  const script = async () => JSON.parse(await face(page, (it) => it.scenario())).script;
  await page.addInitScript("localStorage.setItem('dynamo-playground.layout', 'explore')");
  await page.goto('/?lesson=2');
  await expect(page.locator('.app.learn')).toHaveAttribute('aria-busy', 'false');
  const whole = await script();
  await place(page, 'Whiteboard').click();
  await expect(board.button('Undo')).toBeVisible();
  await expect(engine(page, 'Real nodes')).toBeHidden();
  expect((await script()).length).toBeLessThan(whole.length);
  await board.button('Show the whole run').click();
  await expect(page.getByRole('region', { name: 'Time' })).toBeVisible();
  await expect(board.button('Undo')).toBeHidden();
  await expect(board.card('Bob')).toBeVisible();
  await expect(page).toHaveURL('/');
  expect(await script()).toEqual(whole);
  await page.reload();
  await board.button('Back to lesson 2').click();
  await expect(place(page, 'Course')).toHaveAttribute('aria-current', 'page');
  await expect(page).toHaveURL(/\?lesson=2$/);
});

test('beside an example’s steps, the inspector proposes a merge in Ann’s card', async ({
  page,
}) => {
  const script = [
    { at_ms: 100, put: { key: 'k', value: 'milk', via: 'A' } },
    { at_ms: 200, put: { key: 'k', value: 'jam', via: 'B' } },
    { at_ms: 500, get: { key: 'k', via: 'A', client: 'Ann' } },
  ];
  const guide = [{ say: 'Two siblings.', at_ms: 900, look: { key: 'k' } }];
  const example = { version: 1, config: { nodes: 3 }, until_ms: 9000, script, guide };
  await animations(page, 'skip');
  await page.goto(`/?layout=explore&scenario=${encodeURIComponent(JSON.stringify(example))}`);
  const board = Whiteboard.on(page);
  await board.button('Inspector').click();
  await page.getByRole('tab', { name: 'Key' }).click();
  await board.button('Merge…').click();
  await expect(board.card('Ann').getByRole('group', { name: 'Merge' })).toBeVisible();
});
