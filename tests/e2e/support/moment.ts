/**
 * Real input in the middle of an animation, which runs as users see it.
 *
 * A test that first waited for the moment and then clicked would miss it on a loaded machine. So the
 * page blocks at that moment, as it would in a long task, until the browser has queued the input.
 * Nothing in the page is paused, focused or sought.
 */

import type { Locator, Page } from '@playwright/test';
import { type Face, face } from './page';

type Input = { click: Locator } | 'Space';

const SIGNAL = '/the-moment-has-come';

export const timeOf = async (page: Page): Promise<number> =>
  (await face(page, (it) => it.state())).now_ms;

/** Runs in the page. It tells the test where `target` is, once a new write is `age_ms` old. */
async function blockInWrite(
  target: Element,
  { age_ms, signal }: { age_ms: number; signal: string },
): Promise<void> {
  const { host } = target.getRootNode() as ShadowRoot;
  const { playground } = host as unknown as { playground: Face };
  const watch = async (): Promise<void> => {
    for (let start_ms = Number.POSITIVE_INFINITY; ;) {
      const { now_ms, ops } = await playground.state();
      if (Object.values(ops).some(({ outcome }) => outcome === 'pending'))
        start_ms = Math.min(start_ms, now_ms);
      if (now_ms >= start_ms + age_ms) break;
    }
    const { x, y, width, height } = (
      target.querySelector('.disc') ?? target
    ).getBoundingClientRect();
    const request = new XMLHttpRequest();
    request.open('POST', signal, false);
    request.send(JSON.stringify({ x: x + width / 2, y: y + height / 2 }));
  };
  void watch();
}

/** Clicks `start`, and gives the input when the write that it starts is `age_ms` of virtual time old. */
export async function duringWrite(start: Locator, age_ms: number, input: Input): Promise<void> {
  const page = start.page();
  const session = await page.context().newCDPSession(page);
  const target = input === 'Space' ? start : input.click;
  await target.evaluate(blockInWrite, { age_ms, signal: SIGNAL });
  let events: Promise<unknown>[] = [];
  await page.route(
    `**${SIGNAL}`,
    async (route) => {
      const point = route.request().postDataJSON() as { x: number; y: number };
      const mouse = { ...point, button: 'left', clickCount: 1 } as const;
      const space = { key: ' ', code: 'Space', windowsVirtualKeyCode: 32 };
      // These resolve only once the page has handled them.
      events =
        input === 'Space'
          ? [
              session.send('Input.dispatchKeyEvent', { type: 'keyDown', text: ' ', ...space }),
              session.send('Input.dispatchKeyEvent', { type: 'keyUp', ...space }),
            ]
          : [
              session.send('Input.dispatchMouseEvent', { type: 'mousePressed', ...mouse }),
              session.send('Input.dispatchMouseEvent', { type: 'mouseReleased', ...mouse }),
            ];
      await route.fulfill({ status: 204 });
    },
    { times: 1 },
  );
  await Promise.all([page.waitForResponse(`**${SIGNAL}`), start.click()]);
  await Promise.all(events);
  await session.detach();
}
