/** A live ring whose workers have zones. `tests/stack` checks what survives the loss of one. */

import { expect, type Page, test } from '@playwright/test';
import { Live, SLOW } from '../support/live';

const ZONES = { Zones: 'West, Central, East' };

const status = (page: Page) => page.getByTestId('status');
const zones = (page: Page) => page.getByTestId('zones');

/** Runs scenario commands, and returns the names of their requests. */
const run = (page: Page, commands: object[]): Promise<string[]> =>
  page.evaluate(
    `Promise.all(${JSON.stringify(commands)}.map((command) =>
      document.querySelector('dynamo-playground').playground.command(command)))`,
  );

/** Sends requests, and returns the values that each has read, once all have succeeded. */
async function request(live: Live, commands: object[]): Promise<unknown[]> {
  const names = await run(live.page, commands);
  const results = async () => {
    const { ops } = await live.state();
    return names.map((name) => ops[name]);
  };
  const outcomes = async () => (await results()).map((op) => op?.outcome);
  await expect.poll(outcomes, SLOW).toEqual(names.map(() => 'ok'));
  return (await results()).map((op) => op?.versions?.map(({ value }) => value));
}

const erase = (page: Page, names: string) =>
  run(
    page,
    [...names].map((node) => ({ crash: { node, disk: 'lose' } })),
  );

test('new nodes get the smallest zone, and zones outlast the loss of every journal', async ({
  page,
}) => {
  const live = await Live.open(page);
  await live.startOver(ZONES);
  await expect(zones(page)).toHaveText('Zones: West (A, D), Central (B, E), East (C, F)', SLOW);
  await expect(status(page)).toHaveText('Healthy', SLOW);
  await request(live, [{ put: { key: 'k', value: 'milk' } }]);
  expect(await request(live, [{ get: { key: 'k' } }])).toEqual([['milk']]);
  await live.addNode.click();
  await expect(zones(page)).toContainText('West (A, D, G)', SLOW);
  const opened = page.context().waitForEvent('page');
  await live.useTool('Add a node in another tab');
  const other = await opened;
  const all = 'Zones: West (A, D, G), Central (B, E, H), East (C, F)';
  await expect(zones(page)).toHaveText(all, SLOW);

  await erase(page, 'ABCDEFGH');
  await other.close();
  await page.reload();
  await expect(zones(page)).toHaveText(all, SLOW);
  // The page says "Recovered" if its first check came before all nodes had started.
  await expect(status(page)).toHaveText(/^(Healthy|Recovered)$/, SLOW);
});
