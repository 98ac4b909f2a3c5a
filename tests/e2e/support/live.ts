/** The page of a live ring, and a comparison of its picture with what the nodes store. */

import { expect, type Locator, type Page } from '@playwright/test';
import type { Playground } from '../../../www/src/shell/public';

/** For each node with a copy of a key: its values, and whom it holds hints for. */
type Copies = Record<string, string>;

export const CART = 'cart:ann';
/** Real nodes share the machine with other tests. */
export const SLOW = { timeout: 60_000 };

export class Live {
  readonly caption: Locator;
  readonly main: Locator;
  readonly nodes: Locator;
  readonly ann: Locator;
  /** Says whether a request is held, or a recording. */
  readonly pace: Locator;

  constructor(readonly page: Page) {
    this.caption = page.getByTestId('caption');
    // The stress test, and the last release, have their main button in a narration.
    this.main = page.locator('.board-time .go, .narration .go');
    this.ann = page.getByRole('group', { name: 'Ann', exact: true });
    this.pace = page.locator('.board-pace > span');
    this.nodes = page.locator('[data-node]');
  }

  static async open(page: Page, address = '/?live'): Promise<Live> {
    await page.goto(address);
    const live = new Live(page);
    await expect(live.main).not.toHaveText('Running…', SLOW);
    return live;
  }

  label(of: string): Locator {
    return this.page.locator(`.label[data-of="${of}"]`);
  }

  node(name: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^Node ${name},`) });
  }

  /** Waits until the main button has this label, and clicks it. */
  async press(label: string): Promise<void> {
    await expect(this.main).toHaveText(label, SLOW);
    await this.main.click();
  }

  /** Unfolds the hosts and tools, and returns one of their buttons. */
  async tool(name: string): Promise<Locator> {
    const tools = this.page.getByRole('group', { name: 'Hosts', exact: true });
    if (!(await tools.isVisible())) await this.page.getByText('Hosts and tools').click();
    return tools.getByRole('button', { name }).or(tools.getByRole('link', { name }));
  }

  async useTool(name: string): Promise<void> {
    await (await this.tool(name)).click();
  }

  /** The button among the ring's controls. The main button can have the same label. */
  get addNode(): Locator {
    return this.page.locator('.board-controls').getByRole('button', { name: 'Add a node' });
  }

  /** Chooses from a node's menu. */
  async choose(name: string, action: string): Promise<void> {
    await this.node(name).click();
    const menu = this.page.getByRole('group', { name: `Actions for ${name}` });
    await menu.getByRole('button', { name: action }).click();
  }

  /** `settings` has the options to choose in the dialog, by the label of their field. */
  async startOver(settings: Record<string, string> = {}): Promise<void> {
    await this.page.getByRole('button', { name: 'Start over' }).click();
    for (const [name, label] of Object.entries(settings)) {
      await this.page.getByRole('combobox', { name, exact: true }).selectOption({ label });
    }
    await this.page.getByRole('button', { name: 'Start the new ring' }).click();
  }

  async partition(side: readonly string[]): Promise<void> {
    await this.page.getByRole('button', { name: 'Partition…' }).click();
    const form = this.page.getByRole('form', { name: 'Partition the network' });
    for (const name of [...side, 'Partition'])
      await form.getByRole('button', { name, exact: true }).click();
    await expect(this.page.getByRole('button', { name: 'Heal the network' })).toBeVisible(SLOW);
  }

  state(): ReturnType<Playground['state']> {
    return this.page.evaluate("document.querySelector('dynamo-playground').playground.state()");
  }

  /** Runs a script's command. */
  command(command: object): Promise<string> {
    return this.page.evaluate(
      `document.querySelector('dynamo-playground').playground.command(${JSON.stringify(command)})`,
    );
  }

  /** Reads the labels of the running nodes. Long values are compared by their beginning. */
  async drawn(): Promise<Copies> {
    const labels = await this.page
      .locator('.label.stored')
      .evaluateAll((all) => all.map((one) => one.getAttribute('aria-label') ?? ''));
    const copies = labels.flatMap((label) => {
      const [, node = '', role = '', rest = ''] = /^(\S+): ([^;]*); (.*)$/.exec(label) ?? [];
      const values = rest.split('; ').filter((line) => !line.startsWith('[') && line !== 'empty');
      if (role.includes('down') || values.length === 0) return [];
      return [[node, /^hint for [^·]*[^· ]/.exec(role)?.[0] ?? values.sort().join(' | ')]];
    });
    return Object.fromEntries(copies);
  }

  /** Asks the running nodes. A worker of this tab answers from its store, not from a report. */
  async stored(key: string): Promise<Copies> {
    const copies = Object.entries((await this.state()).nodes).flatMap(([name, node]) => {
      const owners = node.hints.filter((hint) => hint.key === key).map((hint) => hint.for);
      const values = (node.keys[key] ?? []).map(({ value }) => String(value)).sort();
      const copy = owners.length > 0 ? `hint for ${owners.join(', ')}` : values.join(' | ');
      return node.state === 'up' && copy ? [[name, copy]] : [];
    });
    return Object.fromEntries(copies);
  }

  async expectCopies(copies: Copies, key = CART): Promise<void> {
    await expect.poll(() => this.drawn(), SLOW).toEqual(copies);
    expect(await this.stored(key)).toEqual(copies);
  }

  /**
   * Plays the first minute with its buttons, and calls `check` after each step with the node that
   * holds a hint then. Returns the replicas in the order of the preference list.
   */
  async firstMinute(
    check: (step: string, holder?: string) => Promise<void>,
    { awaitsSuspicions = false } = {},
  ): Promise<string[]> {
    await check('start');
    await this.press('Add milk');
    await expect(this.main).toHaveText(/^Kill /, SLOW);
    // After a join, the caption may begin with a transfer that ended during the write.
    const names = /(\w+), (\w+) and (\w+) each store/.exec(await this.caption.innerText()) ?? [];
    const replicas = names.slice(1);
    // The last replica that accepts faults.
    const victim = (await this.main.innerText()).replace('Kill ', '');
    const [first = '', second = ''] = replicas.filter((name) => name !== victim);
    await this.expectCopies({ [first]: 'milk', [second]: 'milk', [victim]: 'milk' });
    await expect(this.ann.getByLabel('Value', { exact: true })).toHaveValue('milk');
    await expect(this.ann.locator('.key-result')).toHaveText('Saved');
    // On a busy machine a replica responds late, and the handoff of its hint replaces the quorum.
    const quorum = this.page.getByRole('img', { name: 'W = 2: 2 of 2 replies' });
    await expect(quorum.or(this.page.locator('.annotations .arrow.hinted')).first()).toBeVisible();
    await check('milk');

    await this.press(`Kill ${victim}`);
    if (awaitsSuspicions) await this.#awaitSuspicions(victim);
    await this.press('Add eggs');
    await expect(this.main).toHaveText(/^Kill \w+ too$/, SLOW);
    const skipped = `${first} skipped ${victim} because it suspects ${victim}`;
    const either = new RegExp(
      `${skipped}|${first} did not suspect ${victim} yet, .* waited for a timeout`,
    );
    await expect(this.caption).toContainText(awaitsSuspicions ? skipped : either, SLOW);
    // If a fallback node responds late, the next one gets a hint too.
    const [, named = ''] =
      /\. ([^.]+) stores? (a )?hinted/.exec(await this.caption.innerText()) ?? [];
    const holders = named.split(/, | and /);
    const [holder = ''] = holders;
    const hints = Object.fromEntries(holders.map((name) => [name, `hint for ${victim}`]));
    const both = 'milk, eggs';
    await this.expectCopies({ [first]: both, [second]: both, ...hints });
    await expect(this.label(holder)).toHaveAccessibleName(/; milk, eggs$/);
    await expect(this.label(victim)).toHaveAccessibleName(/down, stale.*; milk$/);
    await check('hint', holder);

    await this.press(await this.main.innerText());
    await this.press('Add jam');
    await expect(this.caption).toContainText('sloppy quorum counted', SLOW);
    await this.press('Restart both');
    const cart = `${both}, jam`;
    await expect(this.caption).toContainText(
      /hinted handoff.*: .*every replica has caught up/i,
      SLOW,
    );
    await this.expectCopies({ [first]: cart, [second]: cart, [victim]: cart });
    await expect(this.page.locator('.detection .suspicion')).toHaveCount(0, SLOW);
    await check('handoff');
    return replicas;
  }

  /** The nodes gossip, and their news of the victim ages, until all suspect it. */
  async #awaitSuspicions(victim: string): Promise<void> {
    await expect(this.page.locator('.detection .news-age').first()).toBeVisible(SLOW);
    await expect(this.page.locator('.board-exchange').first()).toBeAttached(SLOW);
    await expect(this.main).toHaveText('Add eggs');
    await expect(this.caption).toContainText('decided by itself to suspect', SLOW);
    await expect(this.page.locator('.detection .suspicion')).toHaveText(
      Array(5).fill(`${victim}?`),
    );
  }
}
