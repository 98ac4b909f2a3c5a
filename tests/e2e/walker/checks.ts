/** What must hold after each move of the walker. */

import { expect, type Page, test } from '@playwright/test';
import { transition } from '../support/lifecycle';
import { face } from '../support/page';
import { outOfReach } from '../support/reach';
import { type Sight, type Stored, sightOf, storedBy, UNSEEN } from './sight';

/** These cover other controls on purpose, until the user closes them. */
export const POPUPS =
  '.allkeys, dialog[open], .views[open], .node-menu, .drawer, .cutter, :popover-open';
/** A document of the same origin that runs no script. */
export const BLANK = '/manifest.webmanifest';

/** The controls that promise a place from its beginning, or another run of it. */
const RESTARTS =
  /^(Start over|Present (a|the)|Run the demo|Compare six|Back to step|A cart in six)|current$/;

const MOTION_MS = 300;

export class Checks {
  /** These fail the walk at its end, so that one walk finds them all. */
  readonly unreachable = new Set<string>();
  /** How each place was left: at its latest visit, and at each of its history entries. */
  readonly #latest = new Map<string, Sight>();
  readonly #byEntry = new Map<string, Sight>();
  readonly #placeByTitle = new Map<string, string>();
  readonly #errors: string[] = [];
  #stored: Stored = { local: {}, session: {} };
  #previousKey = '';
  /** What a fresh load has already confirmed. */
  readonly #confirmed = new Set<string>();

  /** `fresh` is a page of another browser profile. */
  constructor(
    private readonly page: Page,
    private readonly fresh: Page,
  ) {
    for (const one of [page, fresh])
      one.on('pageerror', ({ stack }) => this.#errors.push(`${stack}`));
  }

  /** A document that has had the focus must not lose it. */
  async #keepsFocus(): Promise<void> {
    const isKept = (host: Element) => {
      const hasFocus = Boolean(host.shadowRoot?.activeElement);
      host.addEventListener('focusin', () => Reflect.set(host, 'hadFocus', true), { once: true });
      return hasFocus || !Reflect.get(host, 'hadFocus');
    };
    const host = this.page.locator('dynamo-playground').first();
    await expect.poll(() => host.evaluate(isKept), 'the focus').toBe(true);
  }

  /** A lesson's detour is never stored, so the walker returns from it to the step. */
  async #storableSight(): Promise<Sight> {
    const sight = await sightOf(this.page);
    const detour = this.page.locator('.lesson.detour');
    if (!(await detour.count())) return sight;
    await detour.locator('.go').dispatchEvent('click');
    await expect(detour).toHaveCount(0, { timeout: 30_000 });
    return sightOf(this.page);
  }

  async after(move: string): Promise<Sight> {
    const { page } = this;
    const sight = await this.#storableSight();
    const text = JSON.stringify([sight, page.url()]);
    const checks = {
      focus: () => this.#keepsFocus(),
      fresh: () => this.#confirmed.has(text) || this.#matchesFreshLoad(sight),
      header: () => this.#hasHeaderAndTitle(sight),
      reach: () => this.#controlsAreReachable(),
      ring: () => this.#ringFitsItsBox(),
      resume: () => this.#resumes(sight, move),
      storage: () => this.#keepsStoredWork(),
      workers: () => this.#hasStoppedOtherPlaces(sight),
    };
    const skipped = process.env.WALK_SKIP?.split(',') ?? [];
    for (const [name, check] of Object.entries(checks))
      if (!skipped.includes(name)) await test.step(name, async () => check());
    expect(await page.getByText(/^\s*The engine stopped/).count(), 'engine panics').toBe(0);
    expect(this.#errors, 'page errors').toEqual([]);
    this.#confirmed.add(text);
    return sight;
  }

  async #matchesFreshLoad(sight: Sight): Promise<void> {
    const { page, fresh } = this;
    // Each visit to the live ring is a fresh load, and its journals cannot be copied.
    if (sight.place.startsWith('live')) return;
    await transition(page, 'pagehide');
    await fresh.evaluate(
      ({ local, session }) => {
        for (const storage of [localStorage, sessionStorage]) storage.clear();
        Object.assign(localStorage, local);
        Object.assign(sessionStorage, session);
      },
      await storedBy(page),
    );
    // Without a handover, as from a link of the header, the address would start its place anew.
    await fresh.evaluate(
      (address) =>
        sessionStorage.setItem('dynamo-playground.handover', JSON.stringify({ address })),
      page.url(),
    );
    await fresh.goto(page.url());
    const differences = async () => {
      const loaded = await sightOf(fresh);
      // A running guide may have moved on meanwhile.
      return differing(sight, loaded).length ? differing(await this.#storableSight(), loaded) : [];
    };
    await expect
      .poll(differences, { message: `a fresh load of ${page.url()}`, timeout: 30_000 })
      .toEqual([]);
    await fresh.goto(BLANK);
  }

  async #hasHeaderAndTitle({ place, layout, title }: Sight): Promise<void> {
    const other = this.#placeByTitle.get(title) ?? place;
    // The run of a question has the question's title.
    if (!place.includes('Back to the question')) {
      expect(other, `the only place with the title "${title}"`).toBe(place);
      this.#placeByTitle.set(title, place);
    }
    if (layout === 'lecture') return;
    const header = this.page.locator('.masthead nav:visible');
    await expect(header, `the header of ${place}`).toContainText(/Course\s*Whiteboard\s*Shop/);
    const [first] = new URL(this.page.url()).searchParams.keys();
    const isInCourse = /^(page|figure|puzzles)/.test(place) || layout === 'learn';
    const isLed = first === 'lesson' || first === 'demonstration';
    const shown = async () => {
      if (isInCourse || isLed) return 'Course';
      if (await this.page.locator('.app.in-story').count()) return /Whiteboard|Shop/;
      return (await this.page.locator('.app.shop').count()) ? 'Shop' : 'Whiteboard';
    };
    const name = await shown();
    const current = header.locator('[aria-current=page]').first();
    await expect(current, `the highlighted place of ${place}`).toHaveText(name);
    if (first === 'explore' || first === 'whiteboard') expect(title).toMatch(name);
  }

  async #controlsAreReachable(): Promise<void> {
    const wrong = async () => {
      const hasPopup = await this.page.locator(POPUPS).filter({ visible: true }).count();
      const all = await outOfReach(this.page, hasPopup ? POPUPS : '*');
      // Hashes place the keys, so on a crowded ring they overlap.
      return all.filter((one) => !/^Key .*covered by <\w+ class="(hit|dia)"/.test(one));
    };
    // A control of a running ring may be in motion, so only what lasts counts.
    let lasting = await wrong();
    for (let looks = 0; looks < 2 && lasting.length > 0; looks++) {
      await this.page.waitForTimeout(MOTION_MS);
      lasting = (await wrong()).filter((one) => lasting.includes(one));
    }
    for (const one of lasting) this.unreachable.add(`${new URL(this.page.url()).search} ${one}`);
    const path = test.info().outputPath(`out-of-reach-${this.unreachable.size}.png`);
    if (lasting.length > 0) await this.page.screenshot({ path });
  }

  async #ringFitsItsBox(): Promise<void> {
    const misfits = (rings: SVGSVGElement[]) =>
      rings.filter((ring) => Math.abs(ring.viewBox.baseVal.height - ring.clientHeight) > 2).length;
    const rings = this.page.locator('.view > svg.ring:visible');
    await expect.poll(() => rings.evaluateAll(misfits), 'rings drawn for another size').toBe(0);
  }

  async #resumes(sight: Sight, move: string): Promise<void> {
    const [{ page }, { place }] = [this, sight];
    const address = new URL(page.url()).searchParams;
    const key = `${place} ${address.get('lesson') ?? address.get('scenario')}`;
    const isReturn = move === 'reload' || key !== this.#previousKey;
    const left = this.#latest.get(key);
    if (/^history/.test(move)) {
      // Another entry of the same run may have taken it further.
      const known = [...this.#byEntry.values()].filter((one) => one.place === place);
      for (const field of ['run', 'step', 'view', 'layout'] as const) {
        const isKnown = known.some((one) => differing(one, sight, [field]).length === 0);
        expect(isKnown, `${place} was left with the ${field} ${sight[field]}`).toBe(true);
      }
    } else if (move === 'reload' && left) {
      await expect
        .poll(async () => differing(left, await sightOf(page)), 'after a reload')
        .toEqual([]);
    } else if (isReturn && left && !mayRestart(move, left, address)) {
      const lost = differing(left, sight, ['run', 'step', ...(left.run ? [] : ['notes' as const])]);
      expect(lost, `${place}, as it was left`).toEqual([]);
    }
    this.#latest.set(key, sight);
    this.#byEntry.set(await page.evaluate('navigation.currentEntry.key'), sight);
    this.#previousKey = key;
  }

  async #keepsStoredWork(): Promise<void> {
    const [before, now] = [this.#stored, await storedBy(this.page)];
    const [had, has] = [before, now].map(({ local, session }) => {
      const steps: Record<string, number> = JSON.parse(local['dynamo-lessons'] ?? '{}');
      return [
        ...Object.entries(steps).flatMap(([title, length]) =>
          Array.from({ length }, (_, i) => `${title} ${i}`),
        ),
        ...Object.keys(JSON.parse(session['dynamo-playground.tried'] ?? '{}')),
        ...Object.keys(JSON.parse(local['dynamo-playground.puzzles'] ?? '{}')),
        ...(local['dynamo-playground.own']?.match(/note\d+/g) ?? []),
      ];
    });
    expect(
      had?.filter((one) => !has?.includes(one)),
      'progress, ticks and drafts',
    ).toEqual([]);
    this.#stored = now;
  }

  async #hasStoppedOtherPlaces({ place, view }: Sight): Promise<void> {
    const { page } = this;
    if (place.startsWith('live')) return;
    const isCovered = place.startsWith('page');
    // A tool keeps its results, and its workers, while a page covers it.
    const hasTool = isCovered || /compare|futures|break|puzzle|growth|pair|designs/i.test(view);
    const hasExperiment = (await page.locator('.experiment').count()) > 0;
    const limits: Record<string, number> = {
      worker: hasTool ? 3 : 1,
      'painter-worker': hasTool ? 4 : 1,
      'experiments-worker': hasTool || hasExperiment ? Infinity : 0,
      'lab-worker': place.includes('Lab') ? 1 : 0,
      'practice-worker': place.includes('Practice') ? 1 : 0,
    };
    const surplus = () => {
      const names = page
        .workers()
        .map((one) => /\/(?:later-)?([a-z-]*worker)/.exec(one.url())?.[1] ?? one.url());
      return names.filter(
        (name) => names.filter((one) => one === name).length > (limits[name] ?? 0),
      );
    };
    await expect.poll(surplus, `the workers of ${place}, ${view}`).toEqual([]);
    await expect.poll(() => page.evaluate('activeIntervals.size'), 'interval timers').toBe(0);
    if (!isCovered) return;
    const now = () => face(page, async (it) => (await it.state()).now_ms);
    const passed = async () => {
      const before = await now();
      await page.evaluate(() =>
        new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame)),
      );
      return (await now()) - before;
    };
    await expect.poll(passed, 'the time that passes behind a page').toBe(0);
  }
}

function mayRestart(move: string, left: Sight, address: URLSearchParams): boolean {
  const isNextLecture = left.step !== '' && /^(Next lesson|PageDown)/.test(move);
  // A run without an address is a new one each time: a closed lesson, or an edited text.
  const isNamed = ['explore', 'lesson', 'puzzle', 'scenario'].some((name) => address.has(name));
  const isNew = left.run !== '' && !isNamed && !/^The first minute/.test(move);
  return RESTARTS.test(move) || isNextLecture || isNew || /(\d+) of \1$/.test(left.step);
}

function differing(one: Sight, other: Sight, fields = Object.keys(one) as (keyof Sight)[]) {
  return fields
    .map((field) => [field, one[field], other[field]])
    .filter(([, first, second]) => first !== second && first !== UNSEEN && second !== UNSEEN);
}
