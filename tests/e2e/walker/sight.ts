/** What a user can see of the page. It reads only the document, so it also fits other releases. */

import type { Page } from '@playwright/test';

export interface Sight {
  /** Names the place by its content, without the address. */
  place: string;
  layout: string;
  step: string;
  view: string;
  /** The caption of a figure, the title of a story, or the heading of a question. */
  detail: string;
  /** The notes that the walker has typed into the open editor or form. */
  notes: string;
  /** The run's settings and commands. */
  run: string;
  title: string;
}

/** Stands for what the editor, or another tab on a phone, hides. */
export const UNSEEN = 'unseen';

/** Runs in the browser. Throws while the page is loading something. */
async function read(): Promise<Sight> {
  const host = document.querySelector('dynamo-playground');
  const root = host?.shadowRoot;
  if (!host || !root) throw new Error('no element');
  const all = (selector: string) =>
    [...root.querySelectorAll<HTMLElement>(selector)].filter((one) =>
      one.checkVisibility({ visibilityProperty: true }),
    );
  const text = (selector: string) => all(selector)[0]?.innerText.replace(/\s+/g, ' ') ?? '';
  // An editor also shows errors between its lines, and they can quote a note.
  const typed = all('.cm-line, textarea').map((one) => Reflect.get(one, 'value') ?? one.innerText);
  const notes =
    typed
      .join()
      .match(/note\d+/g)
      ?.join() ?? '';
  const blank = {
    layout: '',
    step: '',
    view: '',
    detail: '',
    run: '',
    notes,
    title: document.title,
  };
  if (root.querySelector('.app.live')) {
    return { ...blank, place: text('.stressing') ? 'live: stress test' : 'live: ring' };
  }
  const run = JSON.parse(await Reflect.get(host, 'playground').scenario());
  const isBusy = root.querySelector(':is(.app, .menu, .step-figure, .puzzle)[aria-busy=true]');
  if (
    isBusy ||
    all('p').some((one) => /^(Loading|Working|Checking|Generating.*)…$/.test(one.innerText))
  )
    throw new Error(`busy: ${isBusy?.className}`);
  const page = text('#menu-title, .cover-head h1');
  if (page) {
    const tab = text('.cover-head [aria-current], .cover-head .back');
    return { ...blank, place: `page: ${page} ${tab}`.trim(), detail: text('.practice main h2') };
  }
  const view = root.querySelector('.stage > *');
  if (!view || view.matches('.narration, .lesson-time, .sentence, .notice'))
    throw new Error('no view');
  const step = /Step \d+ of \d+/.exec(root.querySelector('.lhead')?.textContent ?? '')?.[0] ?? '';
  const figure = all('.step-figure')[0]?.ariaLabel;
  const isList = text('.stage h2') === 'Puzzles';
  const isAlone = figure && !step && run.title.startsWith('A cart in six');
  const layout = text('.lesson.wall') ? 'lecture' : text('.app.learn') ? 'learn' : 'explore';
  const isScrolled = all('.cm-scroller').some((one) => one.scrollTop > 0);
  const isBehindTab = !text('.edh') && text('#sheet-guide[aria-selected=false], .folded') !== '';
  return {
    ...blank,
    place: isList ? 'puzzles: list' : isAlone ? `figure: ${figure}` : `run: ${run.title}`,
    layout: text('.edh') ? 'editor' : layout,
    step: step || (layout === 'explore' ? 'unseen' : ''),
    view: figure ?? (text('.views summary b') || (view.classList[0] ?? '')),
    detail: text('.step-figure .finding') || (text('.story-caption') && 'a story'),
    run: JSON.stringify([run.seed, run.config, run.script]),
    // The editor draws only the lines near its viewport, and the notes are at the top.
    ...(all('.cm-content > .cm-gap').length > 0 && isScrolled && { notes: 'unseen' }),
    ...(isBehindTab && location.search.includes('editor') && { layout: 'unseen', notes: 'unseen' }),
  };
}

const POLL_MS = 40;
const POLLS_MAX = 400;

/** Waits until the page shows the same thing twice in a row. */
export async function sightOf(page: Page): Promise<Sight> {
  let before = '';
  for (let polls = 0; polls < POLLS_MAX; polls++) {
    // The document may be replaced during a read.
    const sight = await page.evaluate(read).catch(String);
    const now = JSON.stringify([sight, page.url()]);
    if (typeof sight !== 'string' && now === before) return sight;
    before = now;
    await page.waitForTimeout(POLL_MS);
  }
  throw new Error(`The page does not finish loading: ${before}`);
}

export type Stored = Record<'local' | 'session', Record<string, string>>;

export const storedBy = (page: Page): Promise<Stored> =>
  page.evaluate(() => ({ local: { ...localStorage }, session: { ...sessionStorage } }));

/** Runs in the browser, before the page's scripts. */
export function countIntervals(): void {
  const active = new Set<unknown>();
  const [set, clear] = [window.setInterval, window.clearInterval];
  Object.assign(window, {
    activeIntervals: active,
    setInterval(handler: TimerHandler, ms: number) {
      const id = set(handler, ms);
      active.add(id);
      return id;
    },
    clearInterval(id: number) {
      active.delete(id);
      clear(id);
    },
  });
}

/** Runs in the browser. Drawing a busy ring at full rate would take most of a walk's time. */
export function slowFrames(ms: number): void {
  window.requestAnimationFrame = (draw) => window.setTimeout(() => draw(performance.now()), ms);
  window.cancelAnimationFrame = (id) => clearTimeout(id);
}
