/** The automation face: playback speed changes when things are drawn, never what happens. */

import { expect, type Page } from '@playwright/test';
import { test } from '../support/light';
import { type Face, face, Playground, speedSlider } from '../support/page';

const SCENARIO = {
  version: 1,
  title: 'Two speeds',
  seed: 'heron-7',
  config: { nodes: 6, n: 3, r: 2, w: 2 },
  script: [
    { at_ms: 300, put: { as: 'p1', key: 'cart:ann', value: 'milk', via: 'A' } },
    { at_ms: 900, crash: { node: 'C', disk: 'keep' } },
    { at_ms: 1200, put: { as: 'p2', key: 'cart:ann', value: 'eggs', via: 'B' } },
    { at_ms: 2100, restart: { node: 'C' } },
    { at_ms: 2600, get: { as: 'g1', key: 'cart:ann', via: 'D' } },
  ],
  until_ms: 4000,
};

/** Plays the whole scenario at one setting of the speed slider and tells the digest at its end. */
async function playAt(page: Page, slider: string): Promise<{ digest: string; now: number }> {
  await (await speedSlider(page)).fill(slider);
  return page.evaluate(async (scenario) => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: {
        ready: Promise<void>;
        load(scenario: object): Promise<void>;
        run(): Promise<void>;
        pause(): Promise<void>;
        state(): Promise<{ now_ms: number }>;
        digest(): Promise<string>;
      };
    };
    await playground.ready;
    await playground.pause();
    await playground.load(scenario);
    await playground.run();
    for (;;) {
      const { now_ms: now } = await playground.state();
      if (now >= scenario.until_ms) return { digest: await playground.digest(), now };
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }, SCENARIO);
}

test('two runs at different playback speeds end with the same digest', async ({ page }) => {
  await Playground.openRunning(page);
  const fast = await playAt(page, '1000');
  const slow = await playAt(page, '790');
  expect(fast.digest).toMatch(/^[0-9a-f]{16}$/);
  expect(slow).toEqual(fast);
});

test('a seek back and a straight run to the same moment have the same digest', async ({ page }) => {
  await Playground.open(page);
  const [there, back] = await page.evaluate(async (scenario) => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: {
        ready: Promise<void>;
        load(scenario: object): Promise<void>;
        seek(ms: number): Promise<void>;
        pause(): Promise<void>;
        digest(): Promise<string>;
      };
    };
    await playground.ready;
    await playground.pause();
    await playground.load(scenario);
    await playground.seek(1500);
    const straight = await playground.digest();
    await playground.seek(4000);
    await playground.seek(1500);
    return [straight, await playground.digest()];
  }, SCENARIO);
  expect(back).toBe(there);
});

test('a bad command is refused with the engine’s sentence, and the world goes on', async ({
  page,
}) => {
  await Playground.open(page);
  const message = await page.evaluate(async () => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: { ready: Promise<void>; command(c: object): Promise<string> };
    };
    await playground.ready;
    return playground.command({ crash: { node: 'Z', disk: 'keep' } }).then(
      () => '',
      (error: Error) => error.message,
    );
  });
  expect(message).toContain('Z');
  await expect(page.getByRole('button', { name: /^Node A, up/ })).toBeVisible();
});

const LINKED = {
  version: 1,
  title: 'Linked',
  seed: 'heron-7',
  config: { nodes: 5 },
  until_ms: 9000,
};

test('what is asked while a link opens waits, and is answered by the run it leads to', async ({
  page,
}) => {
  await Playground.open(page);
  const told = await page.evaluate(async (scenario) => {
    const host = document.querySelector('dynamo-playground') as unknown as { playground: Face };
    const { playground } = host;
    const run = { scenario, at_ms: 1234, digest: '', build: '' };
    const packed = new Blob([JSON.stringify(run)])
      .stream()
      .pipeThrough(new CompressionStream('deflate-raw'));
    const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
    const base64 = btoa(String.fromCharCode(...bytes))
      .replaceAll('+', '-')
      .replaceAll('/', '_');
    // Asked of the run that is left, right before and right after the page turns away from it.
    const before = playground.state();
    location.assign(`#run=1.${base64.replace(/=+$/, '')}`);
    const after = await new Promise<Promise<number>>((resolve) => {
      const ask = async () => (await playground.state()).now_ms;
      window.addEventListener('hashchange', () => resolve(ask()), { once: true });
    });
    return [(await before).now_ms, after, (await playground.state()).now_ms];
  }, LINKED);
  expect(told[1]).toBe(1234);
  expect(told[2]).toBe(1234);
});

test('what is asked before there is a page waits for it', async ({ page }) => {
  await page.goto('/?explore', { waitUntil: 'commit' });
  const names = await page.evaluate(async () => {
    await customElements.whenDefined('dynamo-playground');
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: Face;
    };
    const name = await playground.command({ put: { key: 'k', value: 'v' } });
    return [name, ...Object.keys((await playground.state()).ops)];
  });
  expect(names).toEqual(['p1', 'p1']);
});

test('where no run ever comes, calls fail with the reason', async ({ page }) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto('/?explore');
  const reasons = await page.evaluate(async () => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: Face;
    };
    const calls = [
      playground.ready,
      playground.load({}),
      playground.command({}),
      playground.seek(1),
      playground.run(),
      playground.pause(),
      playground.step('event'),
      playground.state(),
      playground.digest(),
    ];
    const told = await Promise.allSettled(calls);
    return told.map((one) => (one.status === 'rejected' ? `${one.reason.message}` : 'done'));
  });
  expect(new Set(reasons).size).toBe(1);
  expect(reasons[0]).toContain('could not be loaded');
});

test.describe('with animations', () => {
  test.use({ animationMode: 'play' });

  test('run and next close the menu that a reader has left open, and go on', async ({ page }) => {
    const ring = await Playground.open(page);
    const menu = page.locator('.node-menu');
    const now = () => face(page, async (playground) => (await playground.state()).now_ms);
    await ring.node('B').click();
    const before = await now();
    await expect(menu).toBeVisible();
    await face(page, (playground) => playground.run());
    await expect(menu).toBeHidden();
    await expect(ring.node('B')).toBeFocused();
    await expect.poll(now).toBeGreaterThan(before);

    await face(page, async (playground) => {
      await playground.pause();
      await playground.command({ put: { key: 'cart:ann', value: 'milk' } });
    });
    await ring.node('B').click();
    await expect(menu).toBeVisible();
    expect(await face(page, (playground) => playground.next())).toBe(true);
    await expect(menu).toBeHidden();
  });
});
