/** What each lesson asks to be done, as a person does it: by what the page shows. */

import { expect } from '@playwright/test';
import type { Reader } from './reader';

type Act = (reader: Reader) => Promise<void>;

const isLearn = (page: Reader['page']) => page.locator('.app.learn').isVisible();

async function kill({ ring }: Reader, name: string): Promise<void> {
  await ring.node(name).click();
  await ring.button(`Kill ${name}`).click();
}

async function restart({ ring }: Reader, name: string): Promise<void> {
  await ring.node(name).click();
  await ring.button(`Restart ${name}`).click();
}

/** Who keeps a key, as the ring or the inspector lists them once it is typed. */
async function keepersOf({ page }: Reader, key: string): Promise<string[]> {
  await page.getByRole('textbox', { name: 'key' }).fill(key);
  if (await isLearn(page)) {
    await expect(page.getByRole('img', { name: `Hash: ${key} ↻` })).toBeVisible();
    const labels = await page.locator('.label.stored').all();
    return Promise.all(
      labels.slice(0, 3).map(async (one) => `${await one.getAttribute('data-of')}`),
    );
  }
  await page.getByRole('tab', { name: 'Key' }).click();
  await expect(page.getByRole('heading', { name: key })).toBeVisible();
  const names = page.getByRole('tabpanel').locator('.rr b');
  await expect(names.nth(2)).toBeVisible();
  return (await names.allTextContents()).slice(0, 3).map((name) => name.trim());
}

/** The run stands still, or goes on: the large button beside Next. */
const toggleTime = ({ page }: Reader) =>
  page
    .getByRole('toolbar', { name: 'Transport' })
    .or(page.locator('.controls'))
    .getByRole('button', { name: /^(Play|Pause)$/ });

async function cutOff({ ring }: Reader, ...names: string[]): Promise<void> {
  await ring.button('Partition…').click();
  for (const name of names) await ring.button(`Side of node ${name}`).click();
  await ring.button('Partition').click();
}

async function join({ page, ring }: Reader, name: string, via: string): Promise<void> {
  await ring.button('Add a node…').click();
  await page.getByRole('textbox', { name: 'name' }).fill(name);
  await page.getByLabel('join through').selectOption(via);
  await ring.button('Join').click();
  await expect(ring.node(name)).toBeVisible();
}

/** For a lesson without an entry in `ACTS`. */
export const showMe: Act = ({ ring }) => ring.button('Show me').click();

/** By the number of the lesson. */
export const ACTS: Record<string, Act> = {
  '01': async (reader) => {
    for (const key of ['cart:bea', 'cart:cid', 'cart:dot', 'cart:eli']) {
      const [first = ''] = await keepersOf(reader, key);
      await reader.ring.put('jam', first);
    }
  },
  '02': async (reader) => {
    await kill(reader, 'B');
    await reader.ring.put('jam', 'A');
  },
  '03': async (reader) => {
    await kill(reader, 'B');
    await reader.ring.put('tea', 'A');
    await expect(reader.page.getByRole('button', { name: /, 1 hint/ })).toBeVisible();
    await restart(reader, 'B');
  },
  '04': async (reader) => {
    await kill(reader, 'B');
    await kill(reader, 'C');
    await reader.ring.put('jam', 'A');
  },
  '05': async (reader) => {
    const { ring } = reader;
    await cutOff(reader, 'C', 'D', 'E');
    await ring.put('jam', 'C');
    await ring.accepted(/p1.*accepted/s);
    await ring.get('A');
  },
  '06': async ({ ring }) => {
    await ring.get('A');
    await ring.accepted(/1 version/);
    await ring.put('jam, milk', 'A');
    await ring.accepted(/accepted/);
    await ring.get('B');
  },
  '07': async (reader) => {
    const { page, ring } = reader;
    const [first = '', second = ''] = await keepersOf(reader, 'seat:13');
    await ring.put('Ann', first);
    await ring.accepted(/p1.*accepted/s);
    await page.getByLabel('value').fill('Bob');
    await page.getByLabel('via').selectOption(second);
    await page.getByLabel('context').selectOption('none');
    await ring.button('Send').click();
    await ring.accepted(/p2.*accepted/s);
    await ring.get(second);
  },
  '08': async (reader) => {
    await keepersOf(reader, 'cart:52');
    await reader.ring.get('A');
  },
  '09': async ({ ring }) => {
    await ring.node('B').click();
    if (await isLearn(ring.page)) return ring.button('Leave the ring').click();
    await ring.button('Leave the ring…').click();
    await ring.button('Let B leave').click();
  },
  '10': async (reader) => {
    await join(reader, 'Y', 'B');
    await join(reader, 'Z', 'F');
  },
  '11': async (reader) => {
    await cutOff(reader, 'C');
    await reader.ring.put('tea', 'B');
  },
  '12': async (reader) => {
    const { ring } = reader;
    const keepers = await keepersOf(reader, 'cart:pie');
    await ring.put('pie', 'A');
    await ring.accepted(/accepted/);
    await toggleTime(reader).click();
    for (const name of keepers) await kill(reader, name);
    for (const name of keepers) await restart(reader, name);
    await toggleTime(reader).click();
    for (const name of keepers) await expect(ring.node(name)).toHaveAccessibleName(/, up,/);
    await ring.get('A');
  },
  '13': async ({ ring }) => {
    await ring.get('A');
    await ring.accepted(/g1.*2 versions/s);
    await ring.button('Merge').first().click();
    await ring.button('Send').click();
  },
};
