/** The page as a person finds it: by role and name. */

import { expect, type Locator, type Page } from '@playwright/test';
import type { AnimationMode } from '../../../www/src/state/guide/animations';
import TASK_LIST from '../../fixtures/task-list.json' with { type: 'json' };

/** Sets how the steps of a run or a lesson are animated, from now on and after a reload. */
export async function animations(page: Page, mode: AnimationMode): Promise<void> {
  const script = `globalThis.dynamoAnimations = '${mode}'`;
  await page.addInitScript(script);
  await page.evaluate(script);
}

/**
 * Lets each experiment worker do one task and withholds the others, so that an experiment is still
 * running when the test cancels it. Call it before the page opens.
 */
export async function stallExperiments(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        if (!String(url).includes('experiments-worker')) return;
        this.addEventListener('message', () => {
          this.postMessage = () => {};
        });
      }
    };
  });
}

/** The automation face, as a test's own code in the page sees it. */
export interface Face {
  ready: Promise<void>;
  load(scenario: object | string): Promise<void>;
  command(command: object): Promise<string>;
  seek(ms: number): Promise<void>;
  run(): Promise<void>;
  pause(): Promise<void>;
  next(): Promise<boolean>;
  step(kind: string): Promise<boolean>;
  state(): Promise<{
    now_ms: number;
    ops: Record<string, { outcome: string }>;
    nodes: Record<string, { state: string }>;
  }>;
  digest(): Promise<string>;
  scenario(): Promise<string>;
}

/** Asks what the page offers to programs. */
export const face = <T>(page: Page, ask: (face: Face) => T | Promise<T>): Promise<T> =>
  page.evaluate(`(${ask})(document.querySelector('dynamo-playground').playground)`) as Promise<T>;

/** The button of the menu of views, which names the one on the stage. */
export const viewButton = (page: Page): Locator => page.locator('.views summary');

export async function showView(page: Page, name: string): Promise<void> {
  await viewButton(page).click();
  const menu = page.locator('.view-list');
  const entry = menu.getByRole('button', { name: new RegExp(`^${name} `) });
  const fold = menu.getByRole('button', { name: 'More views', expanded: false });
  if (!(await entry.isVisible()) && (await fold.isVisible())) await fold.click();
  await entry.click();
}

/** Opens the time bar's details, and returns the speed slider. */
export async function speedSlider(page: Page): Promise<Locator> {
  const details = page.locator('.time-switch[aria-expanded]');
  if ((await details.getAttribute('aria-expanded')) === 'false') await details.click();
  return page.getByRole('slider', { name: 'Speed' });
}

export async function newSeed(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Settings/ }).click();
  await page.getByRole('button', { name: 'New seed' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

/** Six quiet nodes with many tokens, on the whiteboard. */
export const SIX_NODES = '/?view=ring&layout=explore';

export class Playground {
  readonly page: Page;
  readonly sentence: Locator;
  /** Ann's card, or the only one. */
  readonly card: Locator;
  readonly tasks: Locator;

  constructor(page: Page) {
    this.page = page;
    this.sentence = page.getByTestId('sentence');
    this.card = page.locator('.key-form').first();
    this.tasks = page.getByRole('list', { name: 'Tasks' }).getByRole('listitem');
  }

  /** Opens a ring, and pauses it: a running ring redraws constantly, and changes under the test. */
  static async open(page: Page, address = SIX_NODES): Promise<Playground> {
    const playground = await Playground.openRunning(page, address);
    await face(page, (it) => it.pause());
    return playground;
  }

  /** Opens a ring as a visitor finds it, with time passing. */
  static async openRunning(page: Page, address = SIX_NODES): Promise<Playground> {
    const failures: string[] = [];
    page.on('pageerror', (error) => failures.push(error.message));
    await page.goto(address);
    const playground = new Playground(page);
    await expect(playground.node('A')).toBeVisible();
    if (address === SIX_NODES) await playground.unfoldAll();
    expect(failures).toEqual([]);
    return playground;
  }

  /** On a phone, opens the tab of that name. */
  async show(name: string | RegExp): Promise<void> {
    const tab = this.page.getByRole('tab', { name, exact: true, selected: false });
    if (await tab.count()) await tab.click();
  }

  /** Unfolds the whiteboard's inspector and its timeline. */
  async unfoldAll(): Promise<void> {
    await expect(this.page.locator('.app.whiteboard')).toHaveAttribute('aria-busy', 'false');
    await this.show('Stores');
    const folds = this.page.locator('.board-fold > :first-child, .time-switch[aria-expanded]');
    for (const fold of await folds.all())
      if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.dispatchEvent('click');
    await this.show(/^(Ann|Actions)$/);
  }

  /** Opens six nodes with a guide that is a list of tasks, paused. */
  static async openTasks(page: Page): Promise<Playground> {
    const playground = await Playground.open(page);
    await playground.at(TASK_LIST, 0);
    return playground;
  }

  /** Loads a scenario and stands at this moment of it, paused. */
  async at(scenario: object, ms: number): Promise<void> {
    await this.page.evaluate(
      async ([text, at]) => {
        const { playground } = document.querySelector('dynamo-playground') as unknown as {
          playground: Face;
        };
        await playground.ready;
        await playground.pause();
        await playground.load(text as string);
        await playground.pause();
        await playground.seek(at as number);
      },
      [JSON.stringify(scenario), ms],
    );
  }

  /** Lets virtual time pass at once, and pauses. */
  async advance(ms: number): Promise<void> {
    await this.page.locator('dynamo-playground').evaluate(async (element, by) => {
      const { playground } = element as unknown as { playground: Face };
      await playground.pause();
      await playground.seek((await playground.state()).now_ms + by);
    }, ms);
  }

  node(name: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^Node ${name},`) });
  }

  /** Clicks a node, and then an entry of its menu. */
  async act(node: string, action: string): Promise<void> {
    await this.node(node).click();
    await this.menuEntry(action).click();
  }

  /** Opens or closes the fold or menu whose summary begins with this text. */
  async unfold(name: string): Promise<void> {
    await this.page.locator('summary', { hasText: new RegExp(`^\\s*${name}`) }).click();
  }

  menuEntry(name: string): Locator {
    return this.page.locator('.node-menu').getByRole('button', { name, exact: true });
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** The node's accessible name: what it is, for eyes and ears alike. */
  async named(name: string): Promise<string> {
    return (await this.node(name).getAttribute('aria-label')) ?? '';
  }

  /** Real seconds are dear: virtual time may run a hundred times faster than on opening. */
  async hurry(): Promise<void> {
    await (await speedSlider(this.page)).fill('1000');
  }

  async slowly(): Promise<void> {
    await (await speedSlider(this.page)).fill('600');
  }

  /** Presses a button of a card, and waits until its request has begun. */
  async send(button: string | RegExp, card = this.card): Promise<void> {
    const requests = () =>
      face(this.page, async (it) => Object.keys((await it.state()).ops).length);
    const before = await requests();
    await card.getByRole('button', { name: button, exact: true }).click();
    await expect.poll(requests).toBeGreaterThan(before);
  }

  async put(value: string, via: string, card = this.card): Promise<void> {
    await card.getByLabel('Value', { exact: true }).fill(value);
    await card.getByRole('combobox', { name: 'via' }).selectOption(via);
    await this.send(/^(Put|Overwrite)$/, card);
  }

  async get(via: string, card = this.card): Promise<void> {
    await card.getByRole('combobox', { name: 'via' }).selectOption(via);
    await this.send('Get', card);
  }

  /** Waits until the card shows this response. */
  async responded(text: string | RegExp, card = this.card): Promise<void> {
    await expect(card.locator('.key-result')).toContainText(text);
  }

  /** Who wears this number in the key's preference list, read where people read it. */
  async replica(place: number): Promise<string> {
    const panel = this.page.getByRole('tabpanel');
    const row = panel
      .locator('.rr')
      .filter({ has: this.page.getByText(String(place), { exact: true }) });
    return (await row.first().locator('b').first().textContent())?.trim() ?? '';
  }
}

/** Opens the fold of the course map, unless it is open. */
export async function unfoldTools(page: Page): Promise<void> {
  const fold = page.locator('.map-tools');
  if ((await fold.getAttribute('open')) === null) await fold.locator('summary').click();
}

/** Changes the browser's setting, and returns to the page. */
export async function setDefaultFontSize(page: Page, standard: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setFontSizes', { fontSizes: { standard } });
  await page.waitForFunction(
    (px) => matchMedia(`(max-width: ${innerWidth / px + 1}em)`).matches,
    standard,
  );
  await page.evaluate(() => window.dispatchEvent(new Event('focus')));
}
