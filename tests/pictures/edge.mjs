// The README's animation: eight Durable Objects and four workers survive a kill.

import { withCleanup } from '../bench/against.mjs';
import { healthy, startEdgeRing } from '../bench/shop-page.mjs';
import { saveGif } from './save.mjs';

const FRAME_MS = 140;
const OUTAGE_MS = 9_000;

export const pictures = {
  'real-nodes': { query: '', record: (page) => withCleanup((t) => record(t, page)), width: 1280 },
};

async function openShop(t, page) {
  const flags = ['--nodes', '8', '--zones', 'West,Central'];
  await page.goto(await startEdgeRing(t, flags));
  await page.getByRole('button', { name: 'Add East in this tab' }).click();
  await page.getByTestId('sentence').getByText('East holds every cart.').waitFor();
  await healthy(page);
  await page.locator('.task-menu summary').click();
  await page.getByRole('button', { name: 'Kill a node' }).click();
}

/** Films the page in real time, because real nodes cannot be paused. Returns what ends the film. */
async function film(page) {
  const session = await page.context().newCDPSession(page);
  const shots = [];
  let latest;
  session.on('Page.screencastFrame', ({ data, sessionId }) => {
    latest = { data, sessionId };
  });
  // The browser sends the next frame once this one is acknowledged.
  const timer = setInterval(() => {
    if (!latest) return;
    shots.push({ shot: Buffer.from(latest.data, 'base64'), at: performance.now() });
    void session.send('Page.screencastFrameAck', { sessionId: latest.sessionId });
    latest = undefined;
  }, FRAME_MS);
  await session.send('Page.startScreencast', { format: 'png' });
  return (lastMs) => {
    clearInterval(timer);
    const durationOf = (i) => Math.round((shots[i + 1]?.at ?? shots[i].at + lastMs) - shots[i].at);
    return shots.map(({ shot }, i) => ({ shot, ms: durationOf(i) }));
  };
}

async function record(t, page) {
  const press = async (button) => {
    await button.hover();
    await page.waitForTimeout(1_000);
    await button.click();
  };
  await openShop(t, page);
  const end = await film(page);
  await page.waitForTimeout(1_000);
  await press(page.getByRole('button', { name: /^Node E,/ }));
  const menu = page.getByRole('group', { name: 'Actions for E' });
  await press(menu.getByRole('button', { name: 'Kill E' }));
  await page.mouse.move(0, 0);
  await page.waitForTimeout(OUTAGE_MS);
  await press(page.getByRole('button', { name: 'Restart E' }).first());
  await page.mouse.move(0, 0);
  await page.getByRole('button', { name: 'Watch it again' }).waitFor();
  await page.waitForTimeout(500);
  await saveGif(end(3_000), 'real-nodes');
}
