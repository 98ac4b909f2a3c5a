// The README's first animation: a real coordinator is killed in the middle of a write, and recovers.
// Each step waits for what the page says, so a run that goes otherwise fails, and saves nothing.

import { film, press } from './film.mjs';
import { saveGif } from './save.mjs';

/** Less than a message's flight, so the replicas have not answered yet. */
const MENU_AFTER_MS = 700;

export const pictures = { 'held-write': { query: '?live', record, width: 1280 } };

/**
 * Runs in the page, and opens the node's menu while the first hop is drawn. That stops the request.
 * The page's own timers pace the hops, so this one comes first however busy the machine is.
 */
function openMenuInFirstHop(node, afterMs) {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (...all) {
    const { args } = all[0];
    if (args?.do === 'release' && args.packets.length > 0) {
      Worker.prototype.postMessage = postMessage;
      setTimeout(() => node.dispatchEvent(new MouseEvent('click', { bubbles: true })), afterMs);
    }
    postMessage.apply(this, all);
  };
}

async function record(page) {
  const main = (hasText) => page.locator('.narration .go', { hasText });
  const node = page.getByRole('button', { name: /^Node A,/ });
  const menu = page.getByRole('group', { name: 'Actions for A' });
  const healthy = () =>
    page
      .getByTestId('status')
      .getByText(/^(Healthy|Recovered)$/)
      .waitFor();
  const show = async (sentence, ms) => {
    await page.mouse.move(0, 0);
    await page.getByTestId('caption').getByText(sentence).waitFor();
    await page.waitForTimeout(ms);
  };
  await main('Add milk').waitFor();
  await healthy();
  await node.evaluate(openMenuInFirstHop, MENU_AFTER_MS);
  const end = await film(page);
  await page.waitForTimeout(500);
  await press(main('Add milk'));
  await press(menu.getByRole('button', { name: 'Kill A' }));
  await show(/timed out\. Yet A, B and C store it/, 3_500);
  await press(main('Read the cart'));
  await show(/succeeded/, 500);
  await press(main('Add eggs'));
  await show(/stores a hinted replica until A recovers/, 1_500);
  await press(node);
  await press(menu.getByRole('button', { name: 'Restart A' }));
  await page.mouse.move(0, 0);
  await page.getByLabel(/^A: replica 1[^;]*; milk, eggs/).waitFor();
  await main(/^(?!\s*(Pause|Running))/).waitFor();
  await healthy();
  await page.waitForTimeout(500);
  await saveGif(end(3_000), 'held-write');
}
