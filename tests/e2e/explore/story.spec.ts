/** The story, played in the page by pointer: kill, recover, cut, merge. */

import { expect } from '@playwright/test';
import { test } from '../support/light';
import { face, Playground } from '../support/page';

const NAMES = ['A', 'B', 'C', 'D', 'E', 'F'];

test.use({ animationMode: 'play' });

test('a node is clicked dead, the ring recovers, and a cut leaves siblings to merge', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  // Virtual time passes only where the test says so, however slowly the machine clicks.
  await face(page, (it) => it.seek(0));
  const bob = page.getByRole('group', { name: 'Bob' });
  const answered = async (response: string, card = ring.card) => {
    await ring.advance(3000);
    await ring.responded(response, card);
  };

  // A put finds its three nodes.
  await ring.put('milk', 'A');
  await answered('Saved');
  const first = await ring.replica(1);
  expect(NAMES).toContain(first);
  const others = NAMES.filter((name) => name !== first);
  const [via] = others;
  if (!via) throw new Error('a ring of one node tells no story');

  // Its first replica is killed on its card.
  await ring.node(first).click();
  await ring.button(`Kill ${first}`).click();
  await expect(ring.node(first)).toHaveAccessibleName(/crashed/);

  // The next put is taken all the same, and somebody holds a hint for the dead node.
  await ring.put('milk, eggs', via);
  await answered('Saved');
  const holder = page.getByRole('button', { name: /^Node [A-F], up, .*[1-9]\d* hints?/ });
  await expect(holder.first()).toBeVisible();
  const holderName = (await holder.first().getAttribute('aria-label'))?.charAt(5) ?? '';
  await ring.node(holderName).click();
  await expect(page.getByRole('tabpanel')).toContainText(`for ${first}`);

  // Gossip spreads the missing heartbeat until every node suspects it.
  await ring.advance(30_000);
  await ring.node(first).click();
  await expect(page.getByRole('tabpanel')).toContainText(`suspected by ${others.join(', ')}`);

  // Restarted, it is handed its hint, and holds the newest value.
  await ring.button(`Restart ${first}`).click();
  await expect(ring.node(first)).toHaveAccessibleName(/, up,/);
  await ring.advance(30_000);
  await expect(ring.node(holderName)).toHaveAccessibleName(/, 0 hints/);
  await page.getByRole('button', { name: 'Key cart:ann' }).click();
  await expect(page.getByRole('tabpanel')).toContainText('milk, eggs');
  await expect(page.getByRole('heading', { name: 'Newest version' })).toBeVisible();

  await ring.get('F', bob);
  await answered('Read: milk, eggs', bob);

  // A line drawn across the empty dial cuts the ring; each side takes a put.
  await cutBetween(ring, 'A', 'D');
  await expect(ring.button('Heal all')).toBeEnabled();
  await ring.put('milk, eggs, jam', 'B');
  await answered('Saved');
  await ring.put('milk, eggs, tea', 'F', bob);
  await answered('Saved', bob);

  // Healed, a get shows both; a put with its context leaves one.
  await ring.button('Heal all').click();
  await expect(ring.button('Heal all')).toBeHidden();
  // Until the hints are home a get may find its R answers on one side of what was the cut.
  await ring.advance(30_000);
  await expect(holder).toHaveCount(0);
  await ring.get('A');
  await answered('2 siblings');
  await ring.send(/^Merge into/);
  await answered('Saved');
  await ring.get('A');
  await answered('Read: milk, eggs, jam, tea');
  await expect(page.getByRole('tabpanel')).toContainText('milk, eggs, jam, tea');
});

/** Draws a line from between A and F, past the middle, to between D and C: A, B, C on one side. */
async function cutBetween(ring: Playground, top: string, bottom: string): Promise<void> {
  const box = async (name: string) => {
    const found = await ring.node(name).boundingBox();
    if (!found) throw new Error(`node ${name} is not drawn`);
    return { x: found.x + found.width / 2, y: found.y + found.height / 2 };
  };
  const a = await box(top);
  const d = await box(bottom);
  const mouse = ring.page.mouse;
  const aside = (d.y - a.y) * 0.16;
  await mouse.move(a.x - aside, a.y + aside);
  await mouse.down();
  await mouse.move((a.x + d.x) / 2, (a.y + d.y) / 2, { steps: 4 });
  await mouse.move(d.x + aside, d.y - aside, { steps: 4 });
  await mouse.up();
}

test('a clogged link is drawn while it holds what is sent, and a heal ends it', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  const clog = { from: ['A'], to: ['C'], for_ms: 5000, one_way: true };
  const script = [{ at_ms: 1000, clog }];
  const scenario = { version: 1, config: { nodes: 7 }, until_ms: 60_000, script };
  const drawn = page.locator('.ring .clog .cuta');
  await ring.at(scenario, 900);
  await expect(drawn).toHaveCount(0);
  await ring.at(scenario, 1500);
  await expect(drawn).toHaveCount(1);
  await expect(page.locator('.lanes')).toContainText('A–C clogged');
  await ring.button('Heal all').click();
  await expect(drawn).toHaveCount(0);
  await expect(ring.button('Heal all')).toBeHidden();
  await ring.at(scenario, 6001);
  await expect(drawn).toHaveCount(0);
});

test('a card offers a running node in place of a dead one, which refuses a put', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await ring.node('A').click();
  await ring.button('Kill A').click();
  await ring.put('milk', 'A');
  await ring.advance(3000);
  await ring.responded('Failed: rejected');
  await expect(ring.card).toContainText('A is down');
  await ring.button('Use B').click();
  await ring.send('Put');
  await ring.advance(3000);
  await ring.responded('Saved');
  const [digest, again] = await face(page, async (it) => {
    const [{ now_ms }, before] = [await it.state(), await it.digest()];
    await it.load(await it.scenario());
    await it.seek(now_ms);
    return [before, await it.digest()];
  });
  expect(again).toBe(digest);
});
