/** Kills each worker during each hop of a request. `tests/screen/held-kills.test.mjs` also reads the dead node's journal. */

import { expect, test } from '@playwright/test';
import { heldNote, pauseAfter } from '../support/held';
import { CART, Live, SLOW } from '../support/live';
import { KILLS, simulate } from '../support/simulated-kill';

for (const kill of KILLS) {
  const { kind, node, hops } = kill;

  test(`a ${kind} ends as simulated if ${node} is killed at hop ${hops}`, async ({ page }) => {
    const live = await Live.open(page);
    if (kind === 'get') {
      await live.press('Add milk');
      await expect(live.main).toHaveText('Kill C', SLOW);
      await page.reload();
    }
    await pauseAfter(live, kind === 'get' ? 'Read the cart' : 'Add milk', hops);
    await live.choose(node, `Kill ${node}`);
    await expect(heldNote(page)).toHaveCount(0, SLOW);

    const { outcome, holders } = simulate(kill);
    const stored = Object.entries(await live.stored(CART)).map(([name, copy]) =>
      copy === 'milk' ? name : copy.replace('hint', name),
    );
    expect(stored.sort()).toEqual(holders.filter((holder) => holder !== node));
    expect((await live.state()).ops[`${kind[0]}1`]?.outcome).toBe(outcome);
    await expect(live.ann).toContainText(outcome === 'ok' ? /Saved|Read: / : 'Failed: timed out');
    await expect(live.caption).toContainText(outcome === 'ok' ? /Ann’s/ : /timed out/);
  });
}
