/** The walker's commands. Each chooses among the controls that are visible, as a user does. */

import type { Page } from '@playwright/test';
import * as fc from 'fast-check';
import { BLANK, POPUPS } from './checks';

export interface Walk {
  page: Page;
  /** Records a move, and checks the page after it. */
  moved(name: string): Promise<void>;
}

/** These open another window or a file dialog, need a class server, or move on by themselves. */
const AVOIDED = /Print|Speaker|[Cc]lass|[Ff]ile|Save|Download|Copy|CSV|PNG|SVG|^Play/;

/** Runs in the browser. Picks a group and then a control, so that small groups get their turn. */
function choose([selector, pick, popups, avoided]: readonly [string, number, string, string]) {
  const root = document.querySelector('dynamo-playground')?.shadowRoot;
  const visible = (query: string) =>
    [...(root?.querySelectorAll<HTMLElement>(query) ?? [])].filter((one) =>
      one.checkVisibility({ visibilityProperty: true }),
    );
  const hasPopup = visible(popups).length > 0;
  const controls = visible(selector).filter(
    (one) =>
      !one.matches(':disabled, [aria-disabled=true], [target], [download], [href^=manual]') &&
      !new RegExp(avoided).test(
        (one.ariaLabel ?? one.textContent ?? '').split(':')[0]?.trim() ?? '',
      ) &&
      (!hasPopup || one.closest(popups)),
  );
  const groupOf = (one: Element) => one.closest('section, aside, nav, main');
  const groups = [...new Set(controls.map(groupOf))];
  const group = controls.filter((one) => groupOf(one) === groups[pick % groups.length]);
  return group[Math.floor(pick / groups.length) % group.length] ?? null;
}

/** Presses one of the controls that match. Returns false if there is none. */
async function press({ page, moved }: Walk, selector: string, pick = 0): Promise<boolean> {
  const chosen = await page.evaluateHandle(choose, [
    selector,
    pick,
    POPUPS,
    AVOIDED.source,
  ] as const);
  const control = chosen.asElement();
  if (!control) return false;
  const [name, leaves] = await control.evaluate((one) => {
    const text = (one.ariaLabel ?? one.textContent ?? '').trim().replace(/\s+/g, ' ').slice(0, 50);
    const isCurrent = one.matches('.topics [aria-current], .missed .offer');
    return [
      isCurrent ? `${text}, current` : text,
      one.matches('.masthead a') || /^Stress test:/.test(text),
    ] as const;
  });
  try {
    await Promise.all([leaves && page.waitForEvent('load'), control.click({ timeout: 20_000 })]);
  } catch (error) {
    // A running ring replaces its controls.
    if (!/not attached/.test(`${error}`)) throw error;
  }
  await moved(name);
  return true;
}

async function key({ page, moved }: Walk, name: string): Promise<void> {
  await page.keyboard.press(name);
  await moved(name);
}

/** Closes a popup or a lecture, which hide the header. */
async function dismiss(walk: Walk): Promise<void> {
  const open = walk.page.locator(`${POPUPS}, .lesson.wall`).filter({ visible: true });
  if (await open.count()) await key(walk, 'Escape');
}

async function traverse({ page, moved }: Walk, by: -1 | 1): Promise<void> {
  const target: string | undefined = await page.evaluate(
    `navigation.entries()[navigation.currentEntry.index + ${by}]?.url`,
  );
  if (!target || target.endsWith(BLANK)) return;
  await (by < 0 ? page.goBack() : page.goForward());
  await moved(by < 0 ? 'history back' : 'history forward');
}

async function openFromMap(walk: Walk, selector: string, pick: number): Promise<void> {
  await dismiss(walk);
  await press(walk, '.to-course:not([aria-expanded=true]), .masthead a[href^="?course"]');
  if (selector.includes('topics')) await press(walk, '.menu-head .quiet');
  await press(walk, '.map-tools:not([open]) summary');
  await press(walk, selector, pick);
  await type(walk, pick);
}

async function type({ page, moved }: Walk, pick: number): Promise<void> {
  const field = page.locator('.cm-content:visible, .practice textarea:visible').first();
  if (!(await field.count())) return;
  await field.focus();
  await page.keyboard.press('ControlOrMeta+Home');
  // Every other note makes the text invalid.
  await page.keyboard.insertText(`${pick % 2 ? '// ' : ''}note${pick}\n`);
  await moved('type');
}

async function kill(walk: Walk, pick: number): Promise<void> {
  if (await press(walk, '.stage .node', pick)) await press(walk, '.node-menu button');
}

async function explore(walk: Walk): Promise<void> {
  await dismiss(walk);
  await press(walk, '.to-whiteboard');
}

type Move = (walk: Walk, pick: number) => Promise<unknown>;

/** Each command with its weight. */
const MOVES: Record<string, [number, Move]> = {
  any: [8, (walk, pick) => press(walk, 'button, summary, a[href^="?"]', pick)],
  main: [3, (walk, pick) => press(walk, '.go, .skip, .example', pick)],
  clicker: [2, (walk) => key(walk, 'PageDown')],
  header: [2, (walk, pick) => dismiss(walk).then(() => press(walk, '.links :is(a, button)', pick))],
  lesson: [3, (walk, pick) => openFromMap(walk, '.units .offer', pick)],
  beyond: [5, (walk, pick) => openFromMap(walk, '.beyond :is(.offer, a)', pick)],
  gallery: [1, (walk, pick) => openFromMap(walk, '.topics .offer', pick)],
  glance: [
    4,
    async (walk, pick) => {
      await openFromMap(walk, '.offer', pick);
      await traverse(walk, -1);
      await traverse(walk, -1);
    },
  ],
  kill: [2, kill],
  type: [1, type],
  view: [
    2,
    async (walk, pick) => {
      if (!(await walk.page.locator('.views:visible').count())) await explore(walk);
      if (!(await press(walk, '.views summary'))) return;
      await press(walk, '.view-fold[aria-expanded=false]');
      await press(walk, '.view-list button[aria-current]', pick);
    },
  ],
  story: [
    2,
    async (walk, pick) => {
      await explore(walk);
      await kill(walk, pick);
      await press(walk, '[role=tab]:nth-child(1)');
      await press(walk, '.card-end details:not([open]) > summary');
      await press(walk, '.outcomes button', pick);
    },
  ],
  back: [
    5,
    async (walk, pick) => {
      for (let left = pick % 3; left >= 0; left--) await traverse(walk, -1);
    },
  ],
  forward: [3, (walk) => traverse(walk, 1)],
  reload: [2, ({ page, moved }) => page.reload().then(() => moved('reload'))],
};

export const COMMANDS = Object.entries(MOVES).flatMap(([name, [weight, move]]) => {
  const command = fc.noShrink(fc.noBias(fc.nat(9999))).map(
    (pick): fc.AsyncCommand<object, Walk> => ({
      check: () => true,
      run: async (_, walk) => void (await move(walk, pick)),
      toString: () => `${name}(${pick})`,
    }),
  );
  return Array.from({ length: weight }, () => command);
});
