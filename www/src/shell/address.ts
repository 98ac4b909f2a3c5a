/**
 * Keeps the address and the browser's history in step with the page. Each lesson, puzzle, built-in
 * scenario and lab has an address, and so have practice, the course map and the gallery. Each run
 * that the user leaves has a history entry too, under the same address.
 */

import type { ScenarioJson } from '../state/content/scenarios';
import { isFirstMinute } from '../state/layout';
import { SHOP } from '../state/shop';
import type { Parts } from './parts';
import { grant, openDefault, PLACES, type Wish, wishIn } from './wish';

/** What a history entry remembers besides its address. */
interface Entry {
  run?: string;
  title?: string;
  /** The step of a guide, counted from 0. */
  step?: number;
}

/** Returns the parameter that opens a lesson, a puzzle or a built-in scenario. */
export async function placeOf(source: ScenarioJson): Promise<Wish> {
  if (!source.title || isFirstMinute({ run: { source } })) return {};
  if (source.title === SHOP.title) return { explore: '' };
  if (source.search) {
    const puzzle = (await import('../features/puzzles/catalogue')).puzzleOf(source);
    if (puzzle) return { puzzle: puzzle.id };
  }
  if (!source.guide) return {};
  const lesson = (await import('../state/content/lessons')).lessonOf(source);
  if (lesson) return { lesson: String(lesson.number) };
  const example = (await import('../state/content/catalogue')).exampleOf(source);
  return example ? { scenario: example.id } : {};
}

export class Address {
  readonly #listeners = new AbortController();
  /** What the page showed when the address was last written. */
  #shown = '';
  #step: number | undefined;
  #hash = location.hash;
  /** Whether the current entry was added for a run that is still being opened. */
  #isFresh = false;
  /** While the page follows the address, the address does not follow the page. */
  #navigation: Promise<unknown> | null = null;

  constructor(private readonly parts: Parts) {
    const { ui, past, session } = parts.app;
    const { signal } = this.#listeners;
    window.addEventListener('popstate', this.#popped, { signal });
    window.addEventListener('pagehide', past.save, { signal });
    past.onLeave = this.#runReplaced;
    const settle = () => {
      this.#isFresh = false;
    };
    ui.on('command', settle, { signal });
    ui.on('opened', () => this.update(true), { signal });
    this.#navigate(() => session.ready);
  }

  stop(): void {
    this.#listeners.abort();
  }

  /** Call it after each render. */
  update(hasOpened = false): void {
    if (this.#navigation) return;
    if (this.#summary() !== this.#shown) void this.#follow(this.#isFresh ? 'replace' : 'push');
    else if (hasOpened || this.#entry().step !== this.#step) this.#write('replace');
    else return;
    this.#isFresh = false;
  }

  #summary(): string {
    const { app, menu } = this.parts;
    const { cover, view } = app.ui;
    return (
      menu.page ??
      JSON.stringify(cover?.place ?? [app.run.source.title, view === 'puzzles', this.#isComparing])
    );
  }

  /** The shop's comparison fills the page, so Back leaves it. */
  get #isComparing(): boolean {
    const { run, ui } = this.parts.app;
    return ui.view === 'compare' && run.source.title === SHOP.title;
  }

  #entry(): Entry {
    const { run, past, guide } = this.parts.app;
    return { run: past.id, title: run.source.title, step: guide.isLesson ? guide.at : undefined };
  }

  async #place(): Promise<Wish> {
    const { app, menu } = this.parts;
    if (menu.page) return { [menu.page]: '' };
    if (app.ui.cover) return app.ui.cover.place;
    const place = await placeOf(app.run.source).catch((): Wish => ({}));
    if (this.#isComparing) return { ...place, view: 'compare' };
    return app.ui.view === 'puzzles' && !place.puzzle ? { view: 'puzzles' } : place;
  }

  async #follow(how: 'push' | 'replace'): Promise<void> {
    const shown = this.#summary();
    this.#shown = shown;
    const place = await this.#place();
    if (shown !== this.#shown || this.#listeners.signal.aborted) return;
    const kept = [...new URLSearchParams(location.search)].filter(([name]) => !isPlace(name));
    const query = `${new URLSearchParams([...Object.entries(place), ...kept] as string[][])}`;
    const url = location.pathname + (query && `?${query.replace(/=(?=&|$)/g, '')}`);
    const isSame = url === location.pathname + location.search + location.hash;
    this.#write(isSame ? 'replace' : how, url);
  }

  #write(how: 'push' | 'replace', url?: string, entry = this.#entry()): void {
    this.#step = entry.step;
    try {
      history[`${how}State`](entry, '', url);
    } catch {
      // A sandboxed frame may not change its address.
    }
    this.#hash = location.hash;
  }

  #runReplaced = (from: string, to: string): void => {
    if (this.#navigation || this.#listeners.signal.aborted) return;
    this.#write('replace', undefined, { ...history.state, run: from });
    // The choice from a menu gets its entry when the menu closes.
    if (this.parts.menu.isOpen) return;
    this.#write('push', undefined, { ...this.#entry(), run: to });
    this.#isFresh = true;
  };

  /** Another fragment restarts the whole page, so this leaves it alone. */
  #popped = ({ state }: PopStateEvent): void => {
    if (location.hash !== this.#hash) return;
    const wish = wishIn(location.search);
    this.#navigate(() => this.#arrive(wish, state ?? {}));
  };

  async #arrive(wish: Wish, { run, title, step }: Entry): Promise<void> {
    const { app, menu } = this.parts;
    const { lab, practice, question, watch, course, scenarios, ...place } = wish;
    const isCovered = Boolean(lab) || practice !== null;
    if (!isCovered) app.ui.cover?.close();
    if (menu.isOpen) menu.close();
    if (this.#isComparing && place.view !== 'compare') app.ui.showView('');
    const isSameTitle = title === app.run.source.title;
    // The shop has a layout of its own, which must not stay when the user goes back.
    if (!isSameTitle) app.ui.layout = title === SHOP.title ? 'explore' : app.ui.chosenLayout;
    const isRestored = run !== undefined && (await app.past.stepTo(run, title));
    if (!isRestored && !isSameTitle && !isCovered && course === null && scenarios === null) {
      const isNamed = place.lesson || place.scenario || place.puzzle || place.explore !== null;
      await (isNamed ? grant(this.parts, place, step) : openDefault(app));
    }
    if (place.view === 'puzzles' || place.view === 'compare') app.ui.showView(place.view);
    else if (app.ui.view === 'puzzles' && !place.puzzle) app.ui.showView('');
    await grant(this.parts, {
      course,
      scenarios,
      practice,
      question,
      watch,
      lab: app.ui.cover?.place.lab ? null : lab,
    });
  }

  /** Runs one navigation after another. */
  #navigate(work: () => Promise<unknown>): void {
    const navigation = Promise.resolve(this.#navigation)
      .then(work)
      .catch(this.parts.app.ui.say)
      .then(() => {
        if (this.#navigation !== navigation || this.#listeners.signal.aborted) return;
        this.#navigation = null;
        this.#settle();
      });
    this.#navigation = navigation;
  }

  /** Accepts the address as it is, unless it names nothing or the user has moved on meanwhile. */
  #settle(): void {
    const names = [...new URLSearchParams(location.search).keys()];
    const { page } = this.parts.menu;
    this.#shown = this.#summary();
    this.#write('replace');
    // Practice chooses a question if the address names none.
    const isVague = !names.some(isPlace) || this.parts.app.ui.cover?.place.question;
    if (page && !names.includes(page)) void this.#follow('push');
    else if (!location.hash && isVague) void this.#follow('replace');
  }
}

const isPlace = (name: string): boolean => (PLACES as readonly string[]).includes(name);
