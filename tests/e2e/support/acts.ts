/** Each lesson's task by hand: first a likely mistake and its feedback, then the solution. */

import { expect, type Locator } from '@playwright/test';
import type { Reader } from './reader';

type Act = (reader: Reader) => Promise<void>;
type Choices = { Node?: string; Key?: string; Value?: string; Context?: string };

/** A phone shows Explore's controls in a tab of their own. */
async function showTab({ page }: Reader, name: string): Promise<void> {
  const tab = page.getByRole('tab', { name, exact: true });
  if (await tab.isVisible()) await tab.click();
}

async function row(reader: Reader, words: string): Promise<Locator> {
  await showTab(reader, 'Actions');
  return reader.page.locator('.task-controls').getByRole('group', { name: words });
}

/** Makes the choices in the sentence that has these words, and presses its button. */
export async function send(reader: Reader, words: string, choices: Choices = {}): Promise<void> {
  const sentence = await row(reader, words);
  await sentence.waitFor();
  const direct = sentence.getByRole('button', { name: `through ${choices.Node ?? ''}` }).first();
  if (await direct.count()) return direct.click();
  for (const [name, label] of Object.entries(choices)) {
    await sentence.getByRole('combobox', { name }).selectOption({ label });
  }
  await sentence.locator('.go').click();
}

async function says(reader: Reader, text: string | RegExp): Promise<void> {
  await showTab(reader, 'Guide');
  await reader.told(text);
}

/** Checks that the feedback appears exactly once, and that the task is still open. */
async function isTold(reader: Reader, text: string): Promise<void> {
  await says(reader, text);
  expect((await reader.panel.innerText()).split(text)).toHaveLength(2);
  await expect(reader.ring.button('Skip')).toBeVisible();
}

async function nodeAction({ ring }: Reader, name: string, action: string): Promise<void> {
  await ring.node(name).click();
  await ring.button(action).click();
}

const kill = (reader: Reader, name: string) => nodeAction(reader, name, `Kill ${name}`);
const restart = (reader: Reader, name: string) => nodeAction(reader, name, `Restart ${name}`);

async function separate(reader: Reader, ...names: string[]): Promise<void> {
  await row(reader, 'Separate');
  for (const name of names) await reader.ring.button(`Side of node ${name}`).click();
  await send(reader, 'Separate');
}

/** For a lesson without an entry in `ACTS`. */
export const showMe: Act = ({ ring }) => ring.button('Show me').click();

/** By the number of the lesson. */
export const ACTS: Record<string, Act> = {
  '01': async (reader) => {
    await send(reader, 'writes jam', { Node: 'A' });
    await isTold(reader, 'so the write was forwarded');
    await send(reader, 'writes jam', { Node: 'C' });
  },
  '02': async (reader) => {
    await send(reader, 'adds jam');
    await isTold(reader, 'both still up');
    await kill(reader, 'B');
    await send(reader, 'adds jam');
  },
  '03': async (reader) => {
    await send(reader, 'adds tea');
    await isTold(reader, 'no hint was needed');
    await kill(reader, 'B');
    await send(reader, 'adds tea');
    await expect(reader.page.getByRole('button', { name: /, 1 hint/ })).toBeVisible();
    await restart(reader, 'B');
  },
  '04': async (reader) => {
    await send(reader, 'adds jam');
    await isTold(reader, 'at least two nodes are up');
    await kill(reader, 'B');
    await kill(reader, 'C');
    await send(reader, 'adds jam');
  },
  '05': async (reader) => {
    await send(reader, 'Bob reads');
    await isTold(reader, 'Write first, then read');
    await separate(reader, 'C', 'D', 'E');
    await send(reader, 'adds jam', { Node: 'C' });
    await says(reader, '2 of 3 done');
    await send(reader, 'Bob reads', { Node: 'A' });
  },
  '06': async (reader) => {
    await send(reader, 'Ann writes', { Value: 'jam, milk, tea' });
    await isTold(reader, 'became a sibling');
    await send(reader, 'Ann reads');
    await expect(reader.page.getByText(/reads\s+2 versions/)).toBeVisible();
    await send(reader, 'Ann writes', { Context: 'the read’s context' });
    await expect(reader.page.locator('.graph .newest')).toHaveText([
      /\sjam, milk, tea.*Stored on/s,
    ]);
    await send(reader, 'Ann reads');
  },
  '07': async (reader) => {
    await send(reader, 'Ann buys', { Node: 'A' });
    await says(reader, '1 of 3 done');
    await send(reader, 'Bob buys', { Node: 'A' });
    await isTold(reader, 'superseded the first');
    await send(reader, 'Ann buys', { Node: 'B' });
    await expect(reader.page.locator('.feedback')).not.toContainText('superseded the first');
    await send(reader, 'checks');
  },
  '08': async (reader) => {
    await send(reader, 'reads', { Key: 'cart:50' });
    await isTold(reader, 'only the key that was read');
    await send(reader, 'reads', { Key: 'cart:52' });
  },
  '09': async (reader) => {
    const { ring } = reader;
    await kill(reader, 'B');
    await isTold(reader, 'still a member');
    await restart(reader, 'B');
    await ring.act('B', 'Remove from the ring…');
    await ring.menuEntry('Remove B for good').click();
  },
  '11': async (reader) => {
    await send(reader, 'adds tea');
    await isTold(reader, 'nothing to suspect');
    await separate(reader, 'C');
    await send(reader, 'adds tea');
    await send(reader, 'adds tea');
  },
  '12': async (reader) => {
    const replicas = ['E', 'F', 'A'];
    await send(reader, 'Ann reads');
    await isTold(reader, 'not solved yet');
    await send(reader, 'adds pie');
    await says(reader, '1 of 4 done');
    await send(reader, 'Time');
    for (const name of replicas) await kill(reader, name);
    for (const name of replicas) await restart(reader, name);
    await send(reader, 'Time');
    // The read before the write proves nothing.
    await says(reader, '3 of 4 done');
    await send(reader, 'Ann reads');
  },
  '13': async (reader) => {
    await send(reader, 'Ann writes');
    await isTold(reader, 'did not include every sibling');
    await says(reader, '0 of 2 done');
    await send(reader, 'Ann reads');
    await send(reader, 'Ann writes', { Context: 'the read’s context' });
  },
  '14': async (reader) => {
    await send(reader, 'Referee');
    await isTold(reader, 'no read can miss it');
    await separate(reader, 'A');
    await send(reader, 'Referee', { Value: '2:0' });
    await says(reader, '2 of 3 done');
    await send(reader, 'Ann reads', { Node: 'B' });
    await isTold(reader, 'Nothing is wrong yet');
    await send(reader, 'Ann reads', { Node: 'A' });
    await send(reader, 'Ann reads', { Node: 'B' });
  },
  '15': async (reader) => {
    await send(reader, 'Ann deletes');
    await says(reader, '1 of 3 done');
    await send(reader, 'Bob reads');
    await isTold(reader, 'Bob has seen the delete');
    await send(reader, 'Bob adds');
    await send(reader, 'Ann deletes');
    await says(reader, '2 of 3 done');
    await send(reader, 'Bob reads');
  },
  '16': async (reader) => {
    await kill(reader, 'A');
    await kill(reader, 'B');
    await send(reader, 'adds jam');
    await isTold(reader, 'Two replicas are still up');
    await restart(reader, 'B');
    await kill(reader, 'E');
    await send(reader, 'adds jam');
  },
};
