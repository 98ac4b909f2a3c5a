/** The element in a page of somebody else: several of them, a frame, and a strict policy. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type BrowserContext, expect, type Page, test } from '@playwright/test';
import type { DynamoPlaygroundElement } from '../../../www/src/shell/public';
import { violations } from '../support/accessible';
import { SECRET } from '../support/nodes';
import { type Face, face, Playground } from '../support/page';
import { LESSONS, lessonNumber } from '../support/reader';

const POLICY = "script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
/** A teacher's own page: three elements and a frame, two of the four in sight. */
const course = (file: string) =>
  readFileSync(fileURLToPath(new URL(`../../fixtures/host-page/${file}`, import.meta.url)), 'utf8');
const OWN: Record<string, [string, string]> = {
  '/course': ['text/html', course('index.html')],
  '/course.css': ['text/css', course('course.css')],
  '/sandbox': ['text/html', `<iframe sandbox="allow-scripts" src="/#ring=ducks.${SECRET}">`],
};

/** All that the page's own server sends, as a university's may send it. */
async function strict(context: BrowserContext): Promise<void> {
  const headers = { 'content-security-policy': POLICY, 'access-control-allow-origin': '*' };
  await context.route('**/*', async (route) => {
    const path = new URL(route.request().url()).pathname;
    const own = OWN[path];
    if (own) return route.fulfill({ contentType: own[0], body: own[1], headers });
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), ...headers } });
  });
}

// A download may still be under way when a test ends.
test.afterEach(({ context }) => context.unrouteAll({ behavior: 'ignoreErrors' }));

const ring = (page: Page, id: string) => page.locator(`#${id}`);
const isPlaying = (page: Page, id: string) =>
  ring(page, id).getByRole('button', { name: 'Pause' }).first();

test('a frame that can hold no real node says what to do instead', async ({ page, context }) => {
  await strict(context);
  await page.goto('/sandbox');
  const alert = page.frameLocator('iframe').getByRole('alert');
  await expect(alert).toContainText(/open the page in its own tab/i);
});

test('an element chooses its layout by the width within its borders', async ({ page, context }) => {
  await strict(context);
  await page.goto('/course');
  const tabs = ring(page, 'second').getByRole('tab', { name: 'Actions' });
  for (const [width, count] of [
    [719, 1],
    [720, 0],
  ] as const) {
    await ring(page, 'second').evaluate((element, px) => {
      const box = { boxSizing: 'content-box', border: '10px solid', width: `${px}px` };
      Object.assign(element.style, box);
    }, width);
    await expect(tabs).toHaveCount(count, { timeout: 30_000 });
  }
});

// Reads what a policy refused, and axe: Chromium's to do.
test('three elements and a frame share a page under a strict policy', {
  tag: '@emulated',
}, async ({ page, context }) => {
  const errors: string[] = [];
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(error.message));
  await strict(context);
  await page.goto('/course');

  // Each has the layout of its own box.
  const tabs = (id: string) => ring(page, id).getByRole('tab', { name: 'Actions' });
  await expect(tabs('second')).toBeVisible({ timeout: 30_000 });
  await expect(ring(page, 'wide').getByRole('button', { name: /^Node A, up/ })).toBeVisible();
  await expect(tabs('wide')).toHaveCount(0);
  await expect(ring(page, 'wide').getByRole('button', { name: 'Scenario: My ring' })).toBeVisible();
  await expect(ring(page, 'second')).toContainText(lessonNumber(2).title);

  // What is out of sight has not begun.
  expect(await ring(page, 'last').locator('.app').count()).toBe(0);

  // A key is for the one with the focus, and for none when none has it.
  await page.evaluate(() => {
    const both = document.querySelectorAll<DynamoPlaygroundElement>('#wide, #second');
    return Promise.all([...both].map((one) => one.playground.pause()));
  });
  await page.getByRole('heading', { name: 'Lecture 9' }).click();
  await page.keyboard.press('Space');
  await expect(isPlaying(page, 'wide')).toHaveCount(0);
  await ring(page, 'wide')
    .getByRole('button', { name: /^Node A, up/ })
    .focus();
  await page.keyboard.press('Space');
  await expect(isPlaying(page, 'wide')).toBeVisible();
  await expect(isPlaying(page, 'second')).toHaveCount(0);

  await ring(page, 'last').scrollIntoViewIfNeeded();
  await expect(ring(page, 'last').getByRole('table').first()).toBeVisible();
  const frame = page.frameLocator('iframe');
  await frame.locator('dynamo-playground').scrollIntoViewIfNeeded();
  await expect(frame.getByRole('button', { name: /^Node A, up/ })).toBeVisible({ timeout: 30_000 });

  // Three elements repeat each other's landmarks: good practice says otherwise, WCAG does not.
  const tags = ['wcag2a', 'wcag2aa', 'wcag21aa'];
  expect(await violations(page, { tags })).toEqual([]);
  // Nothing of the page around is theirs.
  const left = await page.evaluate(() => [
    localStorage.length,
    sessionStorage.length,
    history.length,
  ]);
  expect([...left.slice(0, 2), new URL(page.url()).hash]).toEqual([0, 0, '']);
  expect(errors).toEqual([]);
});

test('a link far into a run opens where no worker may start', { tag: '@emulated' }, async ({
  page,
  context,
}) => {
  const run = { version: 1, config: { nodes: 12 }, until_ms: 900_000 };
  await (await Playground.open(page)).at(run, 600_000);
  const digest = await face(page, (face) => face.digest());
  await page.getByRole('button', { name: 'Share' }).click();
  const field = page.getByRole('textbox', { name: 'link to this moment' });
  await expect(field).toHaveValue(/#run=/);
  const link = await field.inputValue();
  await strict(context);
  await page.goto('/course');
  const frame = page.locator('iframe');
  await frame.evaluate((it, src) => {
    (it as HTMLIFrameElement).src = src;
  }, link);
  await frame.scrollIntoViewIfNeeded();
  const inside = frame.contentFrame().locator('dynamo-playground');
  await expect(inside.getByRole('button', { name: /^Node A,/ })).toBeVisible();
  const found = await inside.evaluate(async (element) => {
    const { playground } = element as unknown as { playground: Face };
    return [(await playground.state()).now_ms, await playground.digest()];
  });
  expect(found).toEqual([600_000, digest]);
});

test('what is asked for and is not there is told, to people and to the page', async ({ page }) => {
  await page.goto('/?lesson=99&layout=explore');
  const notice = page.getByText(`lesson: found 99, allowed 1 to ${LESSONS.length}`);
  await expect(notice).toBeVisible({ timeout: 30_000 });
  const told = await page.evaluate(async () => {
    const element = document.querySelector('dynamo-playground') as DynamoPlaygroundElement;
    const error = new Promise((resolve) => {
      element.addEventListener('error', (event) =>
        resolve((event as Event as CustomEvent).detail.message),
      );
    });
    element.scenario = 'no-such-thing';
    return error;
  });
  expect(told).toContain('scenario: found no-such-thing, allowed a built-in name');
  await page.evaluate(() => {
    const element = document.querySelector('dynamo-playground') as DynamoPlaygroundElement;
    element.scenario =
      '{ "version": 1, /* mine */ "title": "My own ring", "config": {}, "until_ms": 9000 }';
  });
  await expect(page.getByRole('button', { name: 'My own ring' })).toBeVisible();
});
