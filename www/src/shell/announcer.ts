/**
 * The page's one live region. Text on the page stays ordinary content, which a screen reader can
 * reread; an element with `data-announce` is also spoken when it appears or changes. With the value
 * `running`, only its new sentences are spoken, and a change of their numbers is no news.
 */

import { sentencesOf } from '../ui/statement';

const SCAN_MS = 250;
const PAUSE_MS = 1000;
/** A number that changes without an action is spoken only when it has come to rest. */
const REST_MS = 3000;
const QUEUED_MAX = 20;

export interface Statement {
  text: string;
  isRunning: boolean;
}

/** The digits of a name, such as K1 or cart-7, stay. */
const withoutNumbers = (text: string): string =>
  text.replace(/([a-z]-?\d+)|<?\d[\d.,]*|s\b/gi, '$1');

/** Decides which of the statements on the page are news. */
export class Statements {
  /** For each wording on the page: the text that was spoken, and the present one with its age. */
  #known = new Map<string, { spoken: string; shown: string; since: number }>();
  #actedAt = Number.NEGATIVE_INFINITY;

  /** Whether a changed number still waits to be spoken. */
  get isUnsettled(): boolean {
    return [...this.#known.values()].some(({ spoken, shown }) => spoken !== shown);
  }

  acted(now: number): void {
    this.#actedAt = now;
  }

  newsIn(statements: readonly Statement[], now: number): string[] {
    const [before, news] = [this.#known, [] as string[]];
    this.#known = new Map();
    for (const { text: whole, isRunning } of statements) {
      for (const text of isRunning ? sentencesOf(whole) : [whole]) {
        const wording = withoutNumbers(text);
        const old = before.get(wording);
        if (this.#known.has(wording)) continue;
        const since = old?.shown === text ? old.since : now;
        const rest = since - this.#actedAt < PAUSE_MS ? SCAN_MS : REST_MS;
        const isNews = !old || (text !== old.spoken && now - since >= rest);
        this.#known.set(wording, {
          spoken: isNews || isRunning ? text : old.spoken,
          shown: text,
          since,
        });
        if (!isNews) continue;
        // A definition that opens below a paragraph is spoken without that paragraph.
        const start = [...before.values()].find(({ spoken }) => text.startsWith(`${spoken} `));
        news.push(text.slice(start?.spoken.length).trim());
      }
    }
    return news;
  }
}

/** Ends each line with a full stop, so that the voice pauses there. */
const spokenText = ({ innerText }: HTMLElement): string =>
  innerText
    .split('\n')
    .map((line) => line.trim().replace(/[^.?!:…]$/, '$&.'))
    .filter(Boolean)
    .join(' ');

export class Announcer {
  readonly region = document.createElement('div');
  readonly #statements = new Statements();
  #queued: string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #spokenAt = Number.NEGATIVE_INFINITY;
  /** Returns a sentence about what has happened in a run that has no narrator. */
  events: () => string = () => '';

  constructor(private readonly host: HTMLElement) {
    Object.assign(this.region, { className: 'unseen announcer', ariaLive: 'polite' });
    this.region.dataset.testid = 'live';
    for (const type of ['click', 'input']) {
      host.addEventListener(type, () => this.#statements.acted(performance.now()));
    }
  }

  /** Speaks a sentence that has no element of its own. */
  say = (sentence: string): void => {
    this.#queued = [...this.#queued, sentence].slice(-QUEUED_MAX);
    this.rendered();
  };

  rendered(): void {
    const wait = Math.max(SCAN_MS, this.#spokenAt + PAUSE_MS - performance.now());
    this.#timer ??= setTimeout(() => this.#speak(), Math.ceil(wait));
  }

  #speak(): void {
    this.#timer = undefined;
    const { host } = this;
    const root = host.shadowRoot;
    if (!root || root.querySelector('.app[aria-busy=true]:not([inert])')) return;
    const shown = [...root.querySelectorAll<HTMLElement>('[data-announce]')]
      .filter((one) => one.getClientRects().length > 0 && !one.closest('[inert]'))
      .map((one) => ({ text: spokenText(one), isRunning: one.dataset.announce === 'running' }));
    const news = this.#statements.newsIn(shown, performance.now());
    const text = [...new Set([...this.#queued.splice(0), ...news, this.events()])].join(' ').trim();
    // An embedded element must not interrupt somebody who reads the page around it.
    if (text && (host.hasAttribute('page') || root.activeElement)) {
      this.region.replaceChildren(
        Object.assign(document.createElement('p'), { textContent: text }),
      );
      this.#spokenAt = performance.now();
    }
    if (this.#statements.isUnsettled) this.rendered();
  }
}
