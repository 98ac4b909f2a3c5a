/** A tab that is a node of a real ring, and the ways to end one. */

import { randomBytes } from 'node:crypto';
import { type BrowserContext, expect, type Locator, type Page } from '@playwright/test';
import { SLOW } from './live';

interface OwnNode {
  members: string[];
  keys: Record<string, unknown>;
  hints: { for: string; key: string }[];
}

interface Face {
  command(command: object): Promise<string>;
  state(): Promise<{
    ops: Record<string, { outcome: string; versions?: { value?: string }[] }>;
    nodes: Record<string, OwnNode>;
  }>;
}

export interface Outcome {
  outcome: string;
  values: string[];
}

export class Tab {
  readonly page: Page;
  readonly result: Locator;
  readonly #card: Locator;

  constructor(page: Page) {
    this.page = page;
    this.#card = page.getByRole('group', { name: 'Ann', exact: true });
    this.result = this.#card.locator('.result');
  }

  static async open(context: BrowserContext, address: string): Promise<Tab> {
    const page = await context.newPage();
    await page.goto(address);
    return new Tab(page);
  }

  /** Opens the link of a ring that does not exist yet. */
  static async found(context: BrowserContext): Promise<Tab> {
    const tab = await Tab.open(context, `/#ring=teal.${randomBytes(16).toString('hex')}`);
    await tab.isMember();
    return tab;
  }

  async isMember(): Promise<void> {
    const name = new RegExp(`^Node ${await this.name()}, up`);
    await expect(this.page.getByRole('button', { name })).toBeVisible({ timeout: 20_000 });
  }

  /** Waits until the picture has exactly this many nodes, and this tab's node knows them all. */
  async sees(members: number): Promise<void> {
    await expect(this.page.locator('[data-node]')).toHaveCount(members, { timeout: 20_000 });
    const known = async () => (await this.#own()).members.length;
    await expect.poll(known, { timeout: 20_000 }).toBe(members);
  }

  async name(): Promise<string> {
    const subtitle = await this.page.getByText(/This tab is node \S+ of/).innerText();
    return /node (\S+) of/.exec(subtitle)?.[1] ?? '';
  }

  /** The link that invites another tab. */
  invitation(): Promise<string> {
    return this.page.getByLabel('Link to this ring').inputValue();
  }

  /** Uses Ann's card. Under More, it has Delete, and tells a result in full. */
  async #send(op: 'Put' | 'Get' | 'Delete', key: string, value?: string): Promise<void> {
    const card = this.#card;
    await card.getByLabel('Key', { exact: true }).fill(key);
    if (value !== undefined) await card.getByLabel('Value', { exact: true }).fill(value);
    const more = card.getByRole('button', { name: 'More', exact: true, expanded: false });
    if (await more.count()) await more.click();
    await card
      .getByRole('button', { name: op === 'Put' ? /^(Put|Overwrite)$/ : op, exact: true })
      .click();
  }

  async put(key: string, value: string): Promise<void> {
    await this.#send('Put', key, value);
    await expect(this.result).toContainText(`${key} was saved.`, SLOW);
  }

  async get(key: string, result: RegExp): Promise<void> {
    await this.#send('Get', key);
    await expect(this.result).toHaveText(result, SLOW);
  }

  async delete(key: string): Promise<void> {
    await this.#send('Delete', key);
    await expect(this.result).toContainText(`The delete of ${key} succeeded.`, SLOW);
  }

  // ── many at once, by the face for automation ────────────────────────────────────────────────

  /** Asks and waits for the answer, without a person's hands. */
  ask(command: object): Promise<Outcome> {
    return this.page.evaluate(async (json) => {
      const { playground } = document.querySelector('dynamo-playground') as unknown as {
        playground: Face;
      };
      const name = await playground.command(json);
      for (;;) {
        const op = (await playground.state()).ops[name];
        if (op && op.outcome !== 'pending') {
          // A put that was passed on twice has two versions of one value.
          const values = new Set((op.versions ?? []).map((version) => version.value ?? ''));
          return { outcome: op.outcome, values: [...values] };
        }
        await new Promise((wait) => setTimeout(wait, 5));
      }
    }, command);
  }

  /** What a get says; one that came to no answer in time, on a starved machine, is asked again. */
  async read(key: string): Promise<Outcome> {
    for (let tries = 1; ; tries++) {
      const answer = await this.ask({ get: { key } });
      if (answer.outcome === 'ok' || tries === 3) return answer;
    }
  }

  /** Puts one key after another, for as long as the tab lives; tells of each that was accepted. */
  async putOnAndOn(prefix: string, accepted: (key: string) => void): Promise<void> {
    await this.page.exposeFunction('acceptedPut', accepted);
    await this.page.evaluate((start) => {
      const { playground } = document.querySelector('dynamo-playground') as unknown as {
        playground: Face;
      };
      const told = (window as unknown as { acceptedPut(key: string): Promise<void> }).acceptedPut;
      const one = async (key: string) => {
        const name = await playground.command({ put: { key, value: key } });
        for (;;) {
          const outcome = (await playground.state()).ops[name]?.outcome;
          if (outcome === 'ok') return told(key);
          if (outcome !== 'pending') return;
          await new Promise((wait) => setTimeout(wait, 1));
        }
      };
      const loop = async (lane: number) => {
        for (let i = 0; ; i++) await one(`${start}-${lane}-${i}`);
      };
      for (let lane = 0; lane < 4; lane++) void loop(lane);
    }, prefix);
  }

  /** The keys that this very node stores, hints apart. */
  async stored(): Promise<string[]> {
    return Object.keys((await this.#own()).keys);
  }

  /** The keys of the hints that it holds for another. */
  async hints(owner: string): Promise<string[]> {
    const { hints } = await this.#own();
    return hints.filter((hint) => hint.for === owner).map((hint) => hint.key);
  }

  async #own(): Promise<OwnNode> {
    const name = await this.name();
    return this.page.evaluate(async (me) => {
      const { playground } = document.querySelector('dynamo-playground') as unknown as {
        playground: Face;
      };
      const own = (await playground.state()).nodes[me];
      if (!own) throw new Error(`${me} does not know itself`);
      return own;
    }, name);
  }

  /** The renderer dies, between one instruction and the next; nobody is told. */
  async kill(): Promise<void> {
    const crashed = this.page.waitForEvent('crash');
    const session = await this.page.context().newCDPSession(this.page);
    // The answer never comes: who would give it is dead.
    session.send('Page.crash').catch(() => {});
    await crashed;
    await this.page.close();
  }
}
