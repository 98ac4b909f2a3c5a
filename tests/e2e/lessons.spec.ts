/** Lessons as their readers take them: read, bet, watch, and do what is asked. */

import { expect, test } from '@playwright/test';
import { animations } from './page';
import { Reader } from './reader';

test('lesson 1 by pointer: who keeps a cart, and four puts that nobody passes on', async ({
  page,
}) => {
  const lesson = await Reader.open(page, 'Nobody is in charge');
  const { ring } = lesson;
  await lesson.next();
  await lesson.next();
  await lesson.answer('It keeps the milk itself.', /D passed the put on\./);
  await lesson.next();
  await lesson.answer('Milk', /Right\. D only passed the put on/);
  await lesson.next();
  await lesson.answer('D, E and F', /Right: the first node clockwise/);
  await lesson.next();

  await lesson.told('Put four new keys');
  for (const key of ['cart:bea', 'cart:cid', 'cart:dot', 'cart:eli']) {
    await page.getByRole('textbox', { name: 'key' }).fill(key);
    // Its place is on the ring before anything is sent, and the list says who keeps it.
    await expect(page.getByRole('button', { name: `Key ${key}` })).toBeVisible();
    await page.getByRole('tab', { name: 'Key' }).click();
    await expect(page.getByRole('tabpanel')).toContainText(key);
    await ring.put('jam', await ring.replica(1));
  }
  await lesson.told('Done.');
  await ring.button('Go on').click();
  await lesson.told('Remember: the hash of a key decides');
  await expect(ring.button('Next lesson')).toBeVisible();
});

test('lesson 2 by keyboard: a node dies at checkout', async ({ page }) => {
  const lesson = await Reader.open(page, 'A machine with Ann’s cart dies');
  const press = (key: string) => page.keyboard.press(key);
  await lesson.over();
  await press('PageDown');
  await lesson.told('How many nodes have the eggs');
  await lesson.waits();
  // A question waits for an answer, whatever else is pressed.
  await press('PageDown');
  await lesson.step(2);
  await press('2');
  await press('PageDown');
  await lesson.told('Right: A and B.');
  await press('PageUp');
  await lesson.step(1);
  await expect(lesson.panel.getByRole('button', { name: 'Next', exact: true })).toBeVisible();
  await press('PageDown');
  await lesson.told('Right: A and B.');
  await press('PageDown');
  await lesson.told('Where does the third copy go?');
  await lesson.waits();
  await press('3');
  await press('PageDown');
  await lesson.told('To D alone.');
  await press('PageDown');
  await lesson.told('Look at D.');
  await press('PageDown');

  await lesson.told('Let two of the three nodes');
  await lesson.waits();
  await press('h');
  await lesson.told('Kill B or A.');
  await lesson.ring.node('B').focus();
  await press('k');
  await expect(lesson.ring.node('B')).toHaveAccessibleName(/crashed/);
  await lesson.ring.put('jam', 'A');
  await lesson.told('Done.');
  // Once more, on a ring with other places.
  await press('PageDown');
  await lesson.told('Once more, on a new ring.');
  await expect(lesson.ring.node('B')).toHaveAccessibleName(/up/);
});

test('lesson 6: the eggs come back, and Ann is helped', async ({ page }) => {
  const lesson = await Reader.open(page, 'Ann changes one cart in two places');
  const { ring } = lesson;
  await lesson.next();
  await lesson.answer('Both carts', /Right\. Neither put knew/);
  await lesson.next();
  await lesson.answer('Not sure', /Eggs, jam and milk\. The eggs are back!/);
  await lesson.next();
  await lesson.next();
  await lesson.told('Make the cart hold exactly');
  await page.getByRole('textbox', { name: 'key' }).fill('cart:ann');
  await ring.get('A');
  await ring.accepted(/1 version/);
  await ring.put('jam, milk', 'A');
  await ring.accepted(/accepted/);
  await ring.get('B');
  await lesson.told('Done.');

  // What is done is known when the reader comes back.
  await page.reload();
  await lesson.told('Done.');
  await ring.button('Close').click();
  await ring.button('All lessons').click();
  const row = page.getByRole('dialog').getByRole('button', { name: 'Ann changes one cart' });
  await expect(row).toContainText('step 5 of 6');
});

test('Play goes from step to step, stops at a question, and a reload changes nothing', async ({
  page,
}) => {
  const lesson = await Reader.open(page, 'Nobody is in charge');
  await animations(page, 'play');
  const transport = page.getByRole('toolbar', { name: 'Transport' });
  await transport.getByRole('button', { name: 'Play' }).click();
  // The reader has time for the second step, and then for the question as long as it takes.
  await lesson.step(2);
  await expect(transport.getByRole('button', { name: 'Pause' })).toBeVisible();
  await lesson.told('What does D do with the put?');
  await expect(transport.getByRole('button', { name: 'Play' })).toBeVisible();
  await transport.getByRole('button', { name: 'Play' }).click();
  await expect(page.getByRole('alert')).toContainText('The question comes first');

  await animations(page, 'hold');
  await lesson.answer('It keeps the milk itself.', /D passed the put on\./);
  await expect(page.getByRole('alert')).toHaveCount(0);
  const moment = transport.getByRole('timer');
  const before = await moment.innerText();
  await page.reload();
  await lesson.step(3);
  await lesson.told(/It keeps the milk itself\..*your choice/s);
  await expect(moment).toHaveText(before);
  await lesson.next();
  await lesson.told('What does the client get from E?');
});

test('a task that is half done stays half done after a reload, and says when it is lost', async ({
  page,
}) => {
  const lesson = await Reader.open(page, 'A machine with Ann’s cart dies');
  const { ring } = lesson;
  await lesson.next();
  await lesson.answer('Two', 'Right: A and B.');
  await lesson.next();
  await lesson.answer('To one more node', 'Right, to D.');
  await lesson.next();
  await lesson.next();
  await lesson.told('Let two of the three nodes');
  await ring.node('B').click();
  await ring.button('Kill B').click();
  await page.reload();
  await lesson.step(5);
  await expect(ring.node('B')).toHaveAccessibleName(/crashed/);
  for (const name of ['A', 'D']) {
    await ring.node(name).click();
    await ring.button(`Kill ${name}`).click();
  }
  await lesson.told('Too many nodes have crashed. Choose “This step again”.');
  await ring.button('This step again').click();
  await expect(ring.node('B')).toHaveAccessibleName(/, up,/);
  await ring.node('B').click();
  await ring.button('Kill B').click();
  await ring.put('jam', 'A');
  await lesson.told('Done.');
});
