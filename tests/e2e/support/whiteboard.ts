/** The whiteboard as a teacher uses it, on any engine. It counts her clicks. */

import { expect, type Locator, type Page } from '@playwright/test';
import type { Version, WorldState } from '../../../www/shared/generated/api';
import { Machine } from './nodes';
import { face } from './page';

/** An engine under the whiteboard. */
export interface Engine {
  name: string;
  /** Starts the engine's server, if it has one, and returns the whiteboard's address. */
  start(): Promise<string>;
  stop?(): Promise<void>;
  /** Whether a join moves ranges all around the ring, so that row 4 does not apply. */
  rebalances?: boolean;
}

let machine: Machine | undefined;

export const SIMULATED: Engine = { name: 'the simulator', start: async () => '/?whiteboard' };
export const WORKERS: Engine = { name: 'workers', start: async () => '/?live' };
export const WORKERD: Engine = {
  name: 'workerd',
  rebalances: true,
  async start() {
    machine = new Machine();
    return (await machine.edge()).link;
  },
  stop: async () => machine?.end(),
};
export const ENGINES: readonly Engine[] = [SIMULATED, WORKERS, WORKERD];

/** A request plays in slow motion, and may wait for a timeout. */
export const SLOW = { timeout: 60_000 };

type Client = 'Ann' | 'Bob';

const valuesOf = (versions: readonly Version[] = []): string[] =>
  versions.map(({ value }) => String(value)).sort();

export class Whiteboard {
  /** Typing is free. Focusing a field is a click, and choosing from a list is two. */
  clicks = 0;
  readonly caption: Locator;
  readonly table: Locator;

  private constructor(readonly page: Page) {
    this.caption = page.getByTestId('caption');
    this.table = page.getByRole('table', { name: 'Who stores what' });
  }

  static on(page: Page): Whiteboard {
    return new Whiteboard(page);
  }

  static async open(page: Page, engine: Engine = SIMULATED): Promise<Whiteboard> {
    await page.goto(await engine.start());
    const board = new Whiteboard(page);
    await expect(board.caption).toContainText('cart:ann belongs on A, B and C', SLOW);
    return board;
  }

  /** Returns the clicks since the last call. */
  takeClicks(): number {
    const { clicks } = this;
    this.clicks = 0;
    return clicks;
  }

  async click(control: Locator): Promise<void> {
    this.clicks += 1;
    await control.click();
  }

  button(name: string | RegExp, within: Page | Locator = this.page): Locator {
    return within.getByRole('button', { name, exact: true });
  }

  /** On a phone, opens the tab of that name. */
  async show(name: Client | 'Stores' | 'Ring'): Promise<void> {
    const tab = this.page.getByRole('tab', { name, selected: false });
    if (await tab.count()) await tab.click();
  }

  card(client: Client): Locator {
    return this.page.getByRole('group', { name: client, exact: true });
  }

  node(name: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^Node ${name},`) });
  }

  /** Presses a button of the ring's controls. */
  async press(name: string | RegExp): Promise<void> {
    await this.show('Ring');
    await this.click(this.button(name));
  }

  async choose(within: Page | Locator, name: string, option: string): Promise<void> {
    this.clicks += 2;
    await within.getByRole('combobox', { name, exact: true }).selectOption(option);
  }

  /** Starts a new simulated board of this many nodes. */
  async startOver(nodes: number): Promise<void> {
    await this.press('Start over');
    await this.choose(this.page, 'Nodes', `${nodes}`);
    await this.press('Start a new board');
    await expect(this.page.locator('.ring .node')).toHaveCount(nodes);
  }

  async via(client: Client, node: string): Promise<void> {
    await this.show(client);
    await this.choose(this.card(client), 'via', node);
  }

  async type(client: Client, field: 'Key' | 'Value', text: string): Promise<void> {
    await this.show(client);
    const input = this.card(client).getByLabel(field, { exact: true });
    await this.click(input);
    await input.fill(text);
  }

  /** Presses a button of a client's card, and waits for the caption that it leads to. */
  async send(client: Client, button: string | RegExp, caption: string | RegExp): Promise<void> {
    await this.show(client);
    await this.click(this.button(button, this.card(client)));
    await expect(this.caption).toContainText(caption, SLOW);
  }

  /** Clicks a node, and then an entry of its menu. */
  async act(node: string, entry: string): Promise<void> {
    await this.click(this.node(node));
    await this.click(this.button(entry, this.page.locator('.node-menu')));
  }

  async state(): Promise<WorldState> {
    return (await face(this.page, (it) => it.state())) as unknown as WorldState;
  }

  /** Returns the marks in a key's row of the table, by node. */
  async row(key: string): Promise<Record<string, string>> {
    await this.show('Stores');
    const nodes = await this.table.locator('thead .node-tag').allTextContents();
    const row = this.table.getByRole('row').filter({ has: this.button(key) });
    const cells = await row.getByRole('cell').allTextContents();
    const marks = cells.map((cell, i) => [nodes[i], cell.trim()]);
    return Object.fromEntries(marks.filter(([, mark]) => mark));
  }

  /** Returns the counts below a row of bars, by node. */
  async bars(name: 'all keys' | 'reads'): Promise<Record<string, number>> {
    await this.show('Stores');
    const nodes = await this.table.locator('thead .node-tag').allTextContents();
    const header = this.page.getByRole('rowheader', { name, exact: true });
    const row = this.table.getByRole('row').filter({ has: header });
    const cells = await row.getByRole('cell').allTextContents();
    return Object.fromEntries(cells.map((cell, i) => [nodes[i], Number(cell)]));
  }

  /** Presses a button of the controls for many keys. */
  async pressData(name: string): Promise<void> {
    await this.show('Stores');
    await this.click(this.button(name, this.page.getByRole('group', { name: 'Data' })));
  }

  /** Checks the selected key's cards on the ring, and its row, against the nodes' stores. */
  async expectTruePicture(key: string, marks: Record<string, string>): Promise<void> {
    await expect.poll(() => this.row(key), SLOW).toEqual(marks);
    for (const [name, { keys, hints }] of Object.entries((await this.state()).nodes)) {
      const label = this.page.locator(`.label[data-of="${name}"]`);
      const hint = hints.find((one) => one.key === key);
      expect(marks[name] === 'hint', `${name} has a hint`).toBe(hint !== undefined);
      if (hint) await expect(label).toContainText(`hint for ${hint.for}`);
      else {
        const lines = await label.locator('.datum').allTextContents();
        const drawn = lines.join(' ').split(/[, ]+/).filter(Boolean).sort();
        const stored = valuesOf(keys[key]).flatMap((value) => value.split(', '));
        expect(drawn, `the card of ${name}`).toEqual(stored.sort());
        expect(name in marks, `${name} has a mark`).toBe(stored.length > 0);
      }
    }
  }

  /** Returns where something stands on the ring: degrees clockwise from the top, and its radius. */
  placeOf(thing: Locator): Promise<{ degrees: number; radius: number }> {
    return thing.evaluate((element) => {
      const { e, f } = (element as SVGGElement).transform.baseVal.getItem(0).matrix;
      const degrees = Math.round((Math.atan2(e, -f) * 180) / Math.PI + 360) % 360;
      return { degrees, radius: Math.round(Math.hypot(e, f)) };
    });
  }
}
