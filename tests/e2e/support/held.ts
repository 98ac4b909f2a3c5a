/** Stops a request on a held ring after an exact number of hops, however slow the machine is. */

import { expect, type Page } from '@playwright/test';
import { type Live, SLOW } from './live';

export const heldNote = (page: Page) =>
  page.locator('.board-pace').getByText('Real nodes, held between messages');

/** Runs in the page. It watches the page's commands to its workers, and clicks Pause. */
function pauseAtHop(button: HTMLElement, hops: number): void {
  const { postMessage } = Worker.prototype;
  let left = hops;
  let isCounted = false;
  Worker.prototype.postMessage = function (this: Worker, ...all: Parameters<typeof postMessage>) {
    const { args } = all[0];
    const isStep = args?.do === 'begin' || (args?.do === 'release' && args.packets.length > 0);
    // The commands of one hop are all sent in one task.
    if (isStep && !isCounted) {
      isCounted = true;
      setTimeout(() => {
        isCounted = false;
        if (left-- > 0) return;
        Worker.prototype.postMessage = postMessage;
        button.click();
      });
    }
    postMessage.apply(this, all);
  } as typeof postMessage;
}

/** Presses the main button when it has this label, and pauses its request after so many hops. */
export async function pauseAfter(live: Live, label: string, hops: number): Promise<void> {
  await expect(live.main).toHaveText(label, SLOW);
  await live.main.evaluate(pauseAtHop, hops);
  await live.main.click();
  await expect(live.main).toHaveText('Continue', SLOW);
  await expect(heldNote(live.page)).toBeVisible(SLOW);
}
