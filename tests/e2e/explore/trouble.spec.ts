/** When the page cannot start, it says why; when the module traps, it hands on the run. */

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { type Face, Playground } from '../support/page';

const face = 'dynamo-playground';

// A download may still be under way when a test ends.
test.afterEach(({ page }) => page.unrouteAll({ behavior: 'ignoreErrors' }));

test('a module that cannot be fetched is told in a sentence, not in an empty ring', async ({
  page,
}) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto('/?explore');
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('The engine did not start');
  await expect(alert).toContainText('could not be loaded');
});

test('a server that sends something else as the module is named as the reason', async ({
  page,
}) => {
  await page.route('**/*.wasm', (route) =>
    route.fulfill({ contentType: 'application/wasm', body: '<!doctype html><p>not here</p>' }),
  );
  await page.goto('/?explore');
  await expect(page.getByRole('alert')).toContainText('sent an invalid WebAssembly module');
});

test('a policy that forbids WebAssembly is named as the reason', async ({ page }) => {
  await page.route('**/*', async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), 'content-security-policy': "script-src 'self'" };
    await route.fulfill({ response, headers });
  });
  await page.goto('/?explore');
  await expect(page.getByRole('alert')).toContainText('Content-Security-Policy of this page');
});

test('a browser without WebAssembly is told so', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'WebAssembly'));
  await page.goto('/?explore');
  await expect(page.getByRole('alert')).toContainText('The simulator needs WebAssembly');
});

test('a browser without workers plays on the page’s own thread', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'Worker'));
  const ring = await Playground.openRunning(page);
  await ring.hurry();
  await ring.put('milk', 'A');
  await ring.responded('Saved');
});

test('a refused scenario leaves the old ring running and says what was found', async ({ page }) => {
  await Playground.openRunning(page);
  const message = await page.evaluate(async (tag) => {
    const { playground } = document.querySelector(tag) as unknown as { playground: Face };
    await playground.ready;
    return playground.load({ version: 1, seed: 1, config: { nodes: 6, n: 0 }, until_ms: 10 }).then(
      () => '',
      (error: Error) => error.message,
    );
  }, face);
  expect(message).toContain('config.n');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Node F, up/ })).toBeVisible();
});

/**
 * Damages the world in the module's own memory before the second command, so that the real module
 * runs into its own panic: each list of the six nodes (room, place, length) is given no length, and
 * looking for a node there is out of bounds. Anything wilder, such as nothing but zeros, traps
 * wherever the compiler laid things out, often without a word.
 * Written before the worker's script, it stands between the two.
 */
const DAMAGE = `
for (const name of ['instantiate', 'instantiateStreaming']) {
  const real = WebAssembly[name];
  WebAssembly[name] = async (...args) => {
    const { instance, module } = await real(...args);
    const { exports } = instance;
    let commands = 0;
    const sim_commands = (pointer, ...rest) => {
      const words = new Uint32Array(exports.memory.buffer, pointer, 1024);
      if (++commands === 2) {
        for (let i = 2; i < words.length; i++) {
          const isPlace = words[i - 1] > 1024 && words[i - 1] < exports.memory.buffer.byteLength;
          const hasRoom = words[i - 2] === 6 || words[i - 2] === 8;
          if (words[i] === 6 && hasRoom && isPlace) words[i] = 0;
        }
      }
      return exports.sim_commands(pointer, ...rest);
    };
    return { instance: { exports: { ...exports, sim_commands } }, module };
  };
}
`;

async function damaged(page: Page): Promise<void> {
  await page.route(/\/worker[^/]*\.(js|ts)(\?.*)?$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `${DAMAGE}${await response.text()}` });
  });
}

// Reads the clipboard, and follows a worker's script: Chromium's to do.
test('a trap ends the engine, shows what is known, and the run can be handed on and gone back in', {
  tag: '@emulated',
}, async ({ page, context, baseURL }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await damaged(page);
  const ring = await Playground.openRunning(page);
  await ring.hurry();
  await ring.put('milk', 'A');
  await ring.responded('Saved');
  const clock = page.getByLabel('Virtual time');
  await expect.poll(async () => Number.parseFloat(await clock.innerText())).toBeGreaterThan(2);
  await ring.button('Pause').click();
  await ring.button('Put').last().click();

  const panel = page.getByRole('alertdialog', { name: /^The engine stopped at \d+\.\d{3} s$/ });
  await expect(panel).toBeVisible();
  await expect(panel).toBeFocused();
  await expect(page.getByRole('alert')).toHaveCount(0);
  // The panic's own message, with the place in the source, as the hook wrote it.
  await expect(panel).toContainText(/\w+ .*\(\S+\.rs:\d+\)/);
  await expect(panel).toContainText('mallard-42');
  await expect(panel).toContainText(/([0-9a-f]{4} ){3}[0-9a-f]{4}/);
  await expect(page.getByRole('region', { name: 'Checks' })).toContainText('stopped');
  await expect(panel.getByRole('link')).toHaveCount(0);

  const script = await copiedScript(page);
  expect(script.map((entry) => entry.put.value)).toEqual(['milk', 'jam']);
  const download = page.waitForEvent('download');
  await ring.button('Save report').click();
  const report = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
  expect(report.scenario.script).toEqual(script);
  expect(report).toMatchObject({ started: true, seed: 'mallard-42' });
  expect(report.build).toMatch(/^[\w-]+$/);
  expect(report.event).toBeGreaterThan(0);

  // Back: another engine, the last whole second, and the ring can be used.
  await page.getByRole('button', { name: /^Back to \d+\.000 s$/ }).click();
  await expect(panel).toHaveCount(0);
  await expect(clock).toHaveText(/\.000/);
  await ring.node('C').click();
  await ring.button('Kill C').click();
  await expect(ring.node('C')).toHaveAccessibleName(/crashed/);

  // What was copied plays in a page that was not damaged.
  const sound = await context.newPage();
  await sound.goto(`${baseURL}?explore`);
  const ops = await sound.evaluate(
    async ([tag, text]) => {
      const { playground } = document.querySelector(tag ?? '') as unknown as { playground: Face };
      await playground.ready;
      await playground.load(text ?? '');
      await playground.seek(60_000);
      return (await playground.state()).ops;
    },
    [face, JSON.stringify(report.scenario)],
  );
  expect(Object.values(ops).map((op) => op.outcome)).toEqual(['ok', 'ok']);
});

test('a site that knows its repository links to it, and offers an issue after a trap', async ({
  page,
  context,
}) => {
  await page.goto('/');
  await expect(page.getByRole('link', { name: 'Manual' })).toBeVisible();
  const source = page.getByRole('link', { name: 'Source' });
  await expect(source).toHaveCount(0);

  const repository = new URL('/ann/playground', page.url()).href;
  await page.route(
    ({ pathname }) => pathname === '/',
    async (route) => {
      const response = await route.fetch();
      const tag = `<link id="repository" href="${repository}">`;
      await route.fulfill({ response, body: (await response.text()).replace('<link', `${tag}$&`) });
    },
  );
  await page.reload();
  await expect(source).toHaveAttribute('href', repository);

  await damaged(page);
  const ring = await Playground.open(page);
  await ring.put('milk', 'A');
  await ring.button('Put').last().click();
  const panel = page.getByRole('alertdialog');
  const error = await panel.locator('code').first().innerText();
  await context.route('**/issues/new?*', (route) => route.fulfill({ body: 'A form' }));
  const opened = context.waitForEvent('request', (one) => one.url().startsWith(repository));
  await panel.getByRole('link', { name: 'Open an issue' }).click();
  const request = await opened;
  expect(await request.allHeaders()).not.toHaveProperty('referer');
  const body = new URL(request.url()).searchParams.get('body');
  expect(body).toContain(error);
  expect(body).not.toMatch(/milk|mallard/);
});

async function copiedScript(page: Page): Promise<{ put: { value: string } }[]> {
  await page.getByRole('button', { name: 'Copy scenario' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  return JSON.parse(text).script;
}

for (const [opener, script] of [
  ['Settings', 'settings-form'],
  ['Scenario', 'directory'],
] as const) {
  test(`when the ${script} does not come its panel says so, and the ring goes on`, async ({
    page,
  }) => {
    await page.route(`**/later-${script}*`, (route) => route.abort());
    const ring = await Playground.openRunning(page);
    await page.getByRole('button', { name: new RegExp(`^${opener}`) }).click();
    const panel = page.getByRole('dialog');
    await expect(panel.getByRole('alert')).toContainText(/could not be loaded.*load the page/);
    await panel.getByRole('button', { name: 'Close' }).click();
    await expect(panel).toBeHidden();
    await ring.put('milk', 'A');
    await ring.hurry();
    await ring.responded('Saved');
  });
}

test('too little memory is not called a bug', async ({ playwright, launchOptions }) => {
  const args = [...(launchOptions.args ?? []), '--js-flags=--wasm-max-mem-pages=160'];
  const browser = await playwright.chromium.launch({ ...launchOptions, args });
  const page = await browser.newPage();
  await page.goto('/?explore');
  const panel = page.getByRole('alertdialog');
  await expect(panel).toContainText('ran out of memory', { timeout: 120_000 });
  await expect(panel).not.toContainText('bug');
  await browser.close();
});
