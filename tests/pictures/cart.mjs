// Ann's cart on real nodes, filmed without cuts.
// Each step waits for what the page says, so a run that goes otherwise fails, and saves nothing.

import { film, press } from './film.mjs';
import { saveGif } from './save.mjs';

/** Less than a message's flight, so the replicas have not answered yet. */
const MENU_AFTER_MS = 700;

export const pictures = {
  'sloppy-write': { query: '?live', record: sloppyWrite, width: 1280 },
  'held-write': { query: '?live', record: heldWrite, width: 1280 },
};

const main = (page, hasText) => page.locator('.board-time .go', { hasText });
const node = (page, name) => page.getByRole('button', { name: RegExp(`^Node ${name},`) });
const menuItem = (page, action, name) =>
  page
    .getByRole('group', { name: `Actions for ${name}` })
    .getByRole('button', { name: `${action} ${name}` });

const healthy = (page) =>
  page
    .getByTestId('status')
    .getByText(/^(Healthy|Recovered)$/)
    .waitFor({ state: 'attached' });

/** Waits for a caption, and leaves time to read it. */
async function show(page, sentence, ms) {
  await page.mouse.move(0, 0);
  await page.getByTestId('caption').getByText(sentence).waitFor();
  await page.waitForTimeout(ms);
}

/** Restarts a node that has missed the eggs, and waits until its hint has arrived. */
async function restart(page, name) {
  await press(node(page, name));
  await press(menuItem(page, 'Restart', name));
  await page.mouse.move(0, 0);
  await page.getByLabel(RegExp(`^${name}: replica \\d[^;]*; milk, eggs`)).waitFor();
  await main(page, /^(?!\s*(Pause|Running))/).waitFor();
  await healthy(page);
  await page.waitForTimeout(500);
}

/** The README's first animation: a kill, the suspicions, a sloppy write and the handoff. */
async function sloppyWrite(page) {
  await healthy(page);
  await main(page, 'Add milk').click();
  await main(page, 'Kill C').waitFor();
  const end = await film(page);
  await page.waitForTimeout(500);
  await press(main(page, 'Kill C'));
  await show(page, /each node decided by itself to suspect it/, 2_000);
  await press(main(page, 'Add eggs'));
  await show(page, /skipped C because it suspects C/, 2_500);
  await restart(page, 'C');
  await show(page, /That was hinted handoff/, 0);
  await saveGif(end(3_000), 'sloppy-write');
}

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

/** A coordinator is killed in the middle of a write, and recovers. */
async function heldWrite(page) {
  await main(page, 'Add milk').waitFor();
  await healthy(page);
  await node(page, 'A').evaluate(openMenuInFirstHop, MENU_AFTER_MS);
  const end = await film(page);
  await page.waitForTimeout(500);
  await press(main(page, 'Add milk'));
  await press(menuItem(page, 'Kill', 'A'));
  await show(page, /timed out\. Yet A, B and C store it/, 3_500);
  await press(main(page, 'Read the cart'));
  await show(page, /took effect/, 1_500);
  await press(main(page, 'Add eggs'));
  await show(page, /stores a hinted replica/, 1_500);
  await restart(page, 'A');
  await saveGif(end(3_000), 'held-write');
}
