/**
 * A seeded user moves among the places, engines, views and panels, with Back, Forward and reloads.
 * After each move, the page must agree with `walk-model.ts`. `WALKS=1..100` runs more seeds.
 */

import { expect, type Locator, type Page, test } from '@playwright/test';
import * as fc from 'fast-check';
import { Live } from '../support/live';
import { showView, viewButton } from '../support/page';
import { SLOW, Whiteboard } from '../support/whiteboard';
import {
  Model,
  nodeWorkersOf,
  queryOf,
  type RingStop,
  ringOf,
  type Stop,
  titleOf,
  VIEWS,
  type View,
} from './walk-model';

const MOVES = 30;
const KEY_PREFIX = 'walk-';
/** The build's name for `engine/peer/worker.ts`. */
const NODE_WORKER = /\/later-worker-/;

/** What only this view puts on the stage. */
const DRAWINGS: Record<View, string> = {
  Ring: 'svg.ring:not(.seq)',
  Sequence: 'svg.seq, .view > .first, .cart-request',
  Versions: '.lineage',
  Merkle: '.merkle',
  Membership: '.members',
  Compare: '.compare, .designs',
};

const [first = 1, last = first] = (process.env.WALKS ?? '1..6').split('..').map(Number);

test.use({ viewport: { width: 1280, height: 720 } });

interface Move {
  name: string;
  weight: number;
  /** Returns what the page should show afterwards. */
  run(): Promise<Stop>;
}

/** The browser's own record of its history. */
interface Position {
  key: string;
  back?: string;
  forward?: string;
}

class Walk {
  readonly model = new Model();
  /** The rings whose keys were found again in a later document, or after another ring. */
  readonly resumedRings = new Set<string>();
  /** The rings that have not been resumed since their latest put. */
  readonly #unconfirmed = new Map<string, RingStop>();
  readonly #board: Whiteboard;
  /** What each history entry showed when it was left. */
  readonly #entries = new Map<string, Stop>();
  readonly #counts = new Map<string, number>();
  #position: Position = { key: '' };
  #puts = 0;

  constructor(private readonly page: Page) {
    this.#board = Whiteboard.on(page);
  }

  /** `draw` is in [0, 1). A move becomes less likely each time that it is made. */
  choose(draw: number): Move {
    const moves = this.#moves();
    const weights = moves.map(({ name, weight }) => weight / (1 + (this.#counts.get(name) ?? 0)));
    let rest = draw * weights.reduce((sum, weight) => sum + weight);
    const index = weights.findIndex((weight) => {
      rest -= weight;
      return rest < 0;
    });
    const move = moves.at(index) as Move;
    this.#counts.set(move.name, (this.#counts.get(move.name) ?? 0) + 1);
    return move;
  }

  /** Returns the next move towards a ring whose latest key has yet to be found again. */
  confirmation(): Move | undefined {
    const [target] = this.#unconfirmed.values();
    if (!target) return undefined;
    const { stop } = this.model;
    const isThere = stop.place !== 'Course' && ringOf(stop) === ringOf(target);
    const within = isThere ? 'reload' : ringOf(target);
    const wanted = stop.place === target.place ? within : target.place;
    const moves = this.#moves();
    return moves.find(({ name }) => name === wanted) ?? moves[0];
  }

  async make(move: Move): Promise<void> {
    const before = this.model.stop;
    const { key } = this.#position;
    const stop = await move.run();
    this.model.arrive(stop);
    await this.check();
    const nameOf = (one: Stop): string => (one.place === 'Course' ? one.page : ringOf(one));
    const hasMoved = nameOf(stop) !== nameOf(before);
    if (hasMoved) expect(this.#position.key, 'another place has another entry').not.toBe(key);
    const hasKeys = stop.place !== 'Course' && this.model.keysOf(stop).length > 0;
    if (!hasKeys || !(hasMoved || move.name === 'reload')) return;
    this.resumedRings.add(ringOf(stop));
    this.#unconfirmed.delete(ringOf(stop));
  }

  async check(): Promise<void> {
    const { page } = this;
    const { stop } = this.model;
    await this.#checkStage(stop);
    const nodeWorkers = () => page.workers().filter((it) => NODE_WORKER.test(it.url())).length;
    await expect.poll(nodeWorkers, { ...SLOW, message: 'node workers' }).toBe(nodeWorkersOf(stop));
    if (stop.place !== 'Course') await this.#checkRing(stop);
    await expect(this.#places.locator('[aria-current=page]')).toHaveText([stop.place]);
    await expect(page).toHaveTitle([...titleOf(stop), 'Dynamo playground'].join(' · '));
    await expect(page).toHaveURL(`/${queryOf(stop)}`);
    this.#position = await page.evaluate(() => {
      const keys = navigation.entries().map(({ key }) => key);
      const at = navigation.currentEntry?.index ?? 0;
      return { key: keys[at] ?? '', back: keys[at - 1], forward: keys[at + 1] };
    });
    this.#entries.set(this.#position.key, stop);
  }

  /** The course map covers the stage, and has a header of its own. */
  get #places(): Locator {
    return this.page.locator('nav[aria-label=Places]:not([inert] *)');
  }

  get #engines(): Locator {
    return this.page.getByRole('group', { name: 'Engine' });
  }

  async #checkStage(stop: Stop): Promise<void> {
    const courseLook = stop.place === 'Course' && (stop.page === 'map' ? '[inert]' : '.learn');
    const look = courseLook || `.${stop.place.toLowerCase()}:not([inert])`;
    await expect(this.page.locator(`.app${look}`)).toHaveAttribute('aria-busy', 'false', SLOW);
  }

  async #checkRing(stop: RingStop): Promise<void> {
    const { page } = this;
    await expect(page.locator('#stage').locator(DRAWINGS[stop.view]).first()).toBeVisible(SLOW);
    await expect(this.#engines.locator('[aria-current=true]')).toHaveText(stop.engine);
    await expect(page.locator('.cm-content')).toHaveCount(stop.hasEditor ? 1 : 0);
    if (stop.engine === 'Simulated') await expect(viewButton(page)).toContainText(stop.view);
    const keys = this.model.keysOf(stop);
    await expect.poll(() => this.#storedKeys(), { ...SLOW, message: 'stored keys' }).toEqual(keys);
    // The editor takes the room of the table.
    if (stop.place === 'Whiteboard' && !stop.hasEditor)
      await expect(this.#board.table.locator('tbody th', { hasText: KEY_PREFIX })).toHaveText(keys);
  }

  /** Returns the walk's keys in the nodes' stores. */
  async #storedKeys(): Promise<string[]> {
    const { nodes } = await this.#board.state();
    const keys = Object.values(nodes).flatMap((node) => Object.keys(node.keys));
    return [...new Set(keys)].filter((key) => key.startsWith(KEY_PREFIX)).sort();
  }

  #moves(): Move[] {
    const { stop } = this.model;
    const common = [...this.#headerMoves(stop), ...this.#browserMoves(stop)];
    if (stop.place === 'Course') return common;
    const takesPuts = stop.place === 'Whiteboard' || stop.engine === 'Real nodes';
    // An empty ring has nothing to lose.
    if (takesPuts && this.model.keysOf(stop).length === 0) return [this.#put(stop)];
    const engine = stop.engine === 'Simulated' ? 'Real nodes' : 'Simulated';
    const toggle = async (): Promise<Stop> => {
      await this.#engines.getByRole('link', { name: engine }).click();
      return this.model.resumed(stop.place, engine);
    };
    return [
      ...common,
      { name: ringOf({ ...stop, engine }), weight: 5, run: toggle },
      ...(stop.place === 'Whiteboard' && !stop.hasEditor ? [this.#put(stop)] : []),
      ...(stop.engine === 'Simulated' ? this.#simulatorMoves(stop) : this.#realMoves(stop)),
    ];
  }

  #headerMoves(stop: Stop): Move[] {
    const others = (['Course', 'Whiteboard', 'Shop'] as const).filter((it) => it !== stop.place);
    return others.map((place) => ({
      name: place,
      weight: place === 'Course' ? 2 : 5,
      run: async () => {
        await this.#places.getByText(place, { exact: true }).click();
        return place === 'Course' ? { place, page: 'map' } : this.model.resumed(place);
      },
    }));
  }

  #browserMoves(stop: Stop): Move[] {
    const { page } = this;
    const travel = (name: string, weight: number, key: string, go: () => unknown): Move => ({
      name,
      weight,
      run: async () => {
        const to = this.#entries.get(key);
        if (!to) throw new Error(`${name} leads to a history entry that no move has ended in.`);
        await go();
        return to;
      },
    });
    const { back, forward } = this.#position;
    const reload = () => page.reload().then(() => stop);
    return [
      { name: 'reload', weight: 3, run: reload },
      ...(back ? [travel('Back', 6, back, () => page.goBack())] : []),
      ...(forward ? [travel('Forward', 8, forward, () => page.goForward())] : []),
    ];
  }

  #simulatorMoves(stop: RingStop): Move[] {
    const { page } = this;
    const views = VIEWS.filter((view) => view !== stop.view).map(
      (view): Move => ({
        name: view,
        weight: 1.5,
        run: () => showView(page, view).then(() => ({ ...stop, view })),
      }),
    );
    // The editor hides the column that has the other panels' buttons.
    if (stop.place === 'Shop' || stop.hasEditor) return [...views, this.#settings(stop)];
    const folds = ['Timeline', 'Inspector'].map(
      (name): Move => ({
        name,
        weight: 3,
        run: async () => {
          const button = this.#board.button(name);
          const wasOpen = (await button.getAttribute('aria-expanded')) === 'true';
          await button.click();
          await expect(button).toHaveAttribute('aria-expanded', String(!wasOpen));
          return stop;
        },
      }),
    );
    const edit = async (): Promise<Stop> => {
      await this.#board.button('Editor').click();
      return { ...stop, hasEditor: true };
    };
    return [...views, this.#settings(stop), ...folds, { name: 'Editor', weight: 4, run: edit }];
  }

  #realMoves(stop: RingStop): Move[] {
    if (stop.place === 'Shop') return [this.#settings(stop)];
    const run = async (): Promise<Stop> => {
      await new Live(this.page).useTool('Start the shoppers');
      return this.model.resumed('Shop', 'Real nodes');
    };
    return [{ name: 'Start the shoppers', weight: 3, run }];
  }

  #settings(stop: RingStop): Move {
    const { page } = this;
    const run = async (): Promise<Stop> => {
      await page.getByRole('button', { name: /^Settings/ }).click();
      await expect(page.getByRole('dialog')).toBeVisible();
      await expect(page).toHaveURL(`/${queryOf(stop)}`);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
      return stop;
    };
    return { name: 'Settings', weight: 2, run };
  }

  #put(stop: RingStop): Move {
    const run = async (): Promise<Stop> => {
      this.#puts += 1;
      const key = KEY_PREFIX + String(this.#puts).padStart(2, '0');
      if (stop.place === 'Shop') await this.#markShop(key);
      else {
        await this.#board.type('Ann', 'Key', key);
        await this.#board.send('Ann', 'Put', `write of ${key} succeeded`);
      }
      this.model.acknowledge(stop, key);
      this.#unconfirmed.set(ringOf(stop), stop);
      return stop;
    };
    return { name: 'put', weight: 3, run };
  }

  /** Shoppers would fill a new ring with the same carts, so only a key of its own identifies it. */
  async #markShop(key: string): Promise<void> {
    const live = new Live(this.page);
    await expect(this.page.locator('.shop-action')).toHaveAttribute('aria-disabled', 'false', SLOW);
    const id = await live.command({ put: { key, value: 'mark' } });
    await expect.poll(async () => (await live.state()).ops[id]?.outcome, SLOW).toBe('ok');
  }
}

for (let seed = first; seed <= last; seed++) {
  test(`walk ${seed} among the places`, async ({ page }) => {
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    const walk = new Walk(page);
    const percentages = await fc.sample(fc.noBias(fc.nat(99)), { seed, numRuns: MOVES });
    const names: string[] = [];
    const make = async (move: Move): Promise<void> => {
      names.push(move.name);
      await test.step(move.name, () => walk.make(move));
      expect(errors).toEqual([]);
    };
    try {
      await page.goto('/');
      await walk.check();
      for (const percentage of percentages) await make(walk.choose(percentage / 100));
      for (let move = walk.confirmation(); move; move = walk.confirmation()) await make(move);
    } finally {
      console.log(`walk ${seed}: ${names.join(' → ')}`);
    }
    // CI runs only this seed, so it must return to each ring that has keys.
    if (seed === 1) expect(walk.resumedRings.size, 'rings that kept their keys').toBe(3);
  });
}
