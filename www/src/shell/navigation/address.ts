/**
 * Writes the place to the address and the browser's history, and follows Back and Forward. Each run
 * that the user leaves has a history entry too, even under the same address.
 */

import type { App } from '../../state/app';
import { tabMemory } from '../../state/tab-memory';
import { destinationAt, type Entry } from './arrival';
import { PLACE_PARAMETERS, paramsIn, paramsOf, positionOf } from './parameters';
import type { Router } from './router';

export class Address {
  readonly #listeners = new AbortController();
  /** The value of `#key` for the current entry; null while the page follows the address. */
  #entryKey: string | null = null;
  #written = '';
  #hash = location.hash;
  /** What the page showed on arrival. A link stays in the address for as long as it shows that. */
  #linked: string | undefined;
  #hasArrived = false;

  constructor(
    private readonly app: App,
    private readonly router: Router,
  ) {
    const { signal } = this.#listeners;
    window.addEventListener('popstate', this.#popped, { signal });
    window.addEventListener('pagehide', router.save, { signal });
    // A phone may discard a hidden tab without `pagehide`.
    document.addEventListener('visibilitychange', router.save, { signal });
    void app.session.settled().then(() => {
      this.#hasArrived = true;
      this.update();
    });
  }

  stop(): void {
    this.router.save();
    this.#listeners.abort();
  }

  /** Call it after each render. */
  update(): void {
    const { ui, run, guide, past } = this.app;
    const isCurrent = this.#hasArrived && !this.#listeners.signal.aborted;
    // Without a run, the address must stay as it is for another attempt.
    if (!isCurrent || this.router.isBusy || !run.kept || location.hash !== this.#hash) return;
    // The step has yet to choose its view.
    if (guide.isBetweenSteps || ui.stories?.isSearching) return;
    const step = guide.isLesson ? guide.at : undefined;
    const { subject, layout, view } = ui.place;
    const entry: Entry = { subject, layout, view, run: past.id, step, frame: tabMemory().frame };
    const story = ui.stories?.bookmark();
    const path = location.pathname + this.#query();
    const shown = JSON.stringify([entry, story, path, this.#hash && run.kept.length]);
    if (shown === this.#written) return;
    // An address that has failed to open stays, so that a reload tries it again.
    const hasFailed = this.#linked === undefined && ui.notice !== '';
    this.#linked ??= shown;
    const url = path + (shown === this.#linked ? this.#hash : '');
    // A place that the user has left before it opened keeps its entry too.
    const leftEarly = this.router.wasInterrupted && path !== location.pathname + location.search;
    const isNew = this.#entryKey === null ? leftEarly : this.#entryKey !== this.#key;
    try {
      if (!hasFailed)
        history[isNew ? 'pushState' : 'replaceState'](
          { ...entry, ...(story && { story }) },
          '',
          url,
        );
    } catch {
      // A sandboxed frame may not change its address.
    }
    [this.#written, this.#entryKey, this.#hash] = [shown, this.#key, location.hash];
  }

  /** Changes whenever Back should lead to what was shown before. */
  get #key(): string {
    const { ui, past } = this.app;
    const { page, draft, subject, view } = ui.place;
    if (page) return JSON.stringify(paramsOf(ui.place, []));
    // A story and the shop's comparison fill the page.
    if (ui.stories?.isOpen) return `${past.id} story`;
    return (
      draft ??
      `${past.id} ${['shop', 'demonstration'].includes(subject.kind) && view === 'compare'}`
    );
  }

  #query(): string {
    const { ui, guide } = this.app;
    const others = [...new URLSearchParams(location.search)].filter(([name, value]) =>
      name === 'layout' ? value === ui.layout : !PLACE_PARAMETERS.some((one) => one === name),
    );
    const own = Object.entries(paramsOf(ui.place, guide.views, positionOf(this.app))) as string[][];
    const query = `${new URLSearchParams([...own, ...others])}`;
    return query && `?${query.replace(/=(?=&|$)/g, '')}`;
  }

  /** Another fragment restarts the whole page, so this leaves it alone. */
  #popped = ({ state }: PopStateEvent): void => {
    if (location.hash !== this.#hash) return;
    const { app, router } = this;
    const to = destinationAt(app, router.visits, paramsIn(location.search), state ?? {});
    [this.#entryKey, this.#written] = [null, ''];
    app.ui.guard(router.go(to.page ? { page: to.page } : { ...to, story: state?.story ?? null }));
    router.wasInterrupted = false;
  };
}
