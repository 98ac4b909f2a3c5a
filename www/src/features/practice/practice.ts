/** The practice pages. They cover the playground, as the lab does. */

import { html, type LitElement, nothing, type TemplateResult } from 'lit';
import { drawNamed, drawsOf, parseSet, type QuestionSet } from '../../../shared/practice/sets.ts';
import type { App } from '../../state/app';
import { isInCourse } from '../../state/content/subject';
import type { PracticePage } from '../../state/place';
import type { Cover } from '../../state/ui-state';
import { adopt } from '../../ui/adopt';
import coverStyles from '../../ui/cover.css?inline';
import { figureStyles } from './figures';
import { Generator } from './generator';
import { MyProgress } from './my-progress';
import { type Context, messageOf, type Page } from './page';
import styles from './practice.css?inline';
import problemStyles from './problem.css?inline';
import { ProblemForm } from './problem-form';
import { Quiz } from './quiz';
import { SetForm } from './set-form';
import { loadDraft, storeDraft } from './storage';

/** By their names in the address. Any other name is that of a set. */
const PAGES = new Map<string, { title: string; make(context: Context): Page }>([
  ['', { title: 'Questions', make: (context) => new Quiz(context, null) }],
  ['problem', { title: 'Enter a problem', make: (context) => new ProblemForm(context) }],
  ['set', { title: 'Make a set', make: (context) => new SetForm(context) }],
  ['progress', { title: 'My progress', make: (context) => new MyProgress(context) }],
]);

/** Shows a page of practice. If `open` is practice already, its pages keep their state. */
export function openPractice(
  app: App,
  host: LitElement,
  page: PracticePage,
  open: Cover | null,
): Cover {
  const { name, isWatching } = page;
  const question = page.question || (name ? '' : String(loadDraft('question') ?? ''));
  // An invalid link must not leave an empty page open.
  const draws = PAGES.has(name) ? null : drawsOf(setNamed(name));
  if (question) drawNamed(question, draws);
  const practice = open instanceof Practice ? open : new Practice(app, host);
  practice.show(name, question, isWatching);
  return practice;
}

function setNamed(name: string): QuestionSet {
  try {
    return parseSet(name);
  } catch (error) {
    throw new Error(`This link to a set of questions is invalid. ${messageOf(error)}`);
  }
}

class Practice implements Cover, Context {
  readonly generator = new Generator();
  #name = '';
  /** Pages keep their state while another one is shown. */
  readonly #pages = new Map<string, Page>();
  readonly #removeStyles: () => void;
  readonly #listeners = new AbortController();
  /** The set that the first tab returns to, or an empty string for endless practice. */
  #quiz = '';
  #isWatching = false;

  constructor(
    readonly app: App,
    private readonly host: LitElement,
  ) {
    this.#removeStyles = adopt(
      host.shadowRoot,
      coverStyles + styles + problemStyles + figureStyles,
    );
    // The playground would take a dropped file for a scenario.
    const { signal } = this.#listeners;
    window.addEventListener('drop', this.#dropped, { signal, capture: true });
    window.addEventListener('storage', this.#stored, { signal });
    this.changed('.practice');
  }

  get #current(): Quiz | undefined {
    const page = this.#pages.get(this.#name);
    return page instanceof Quiz ? page : undefined;
  }

  get title(): string {
    return `Practice: ${PAGES.get(this.#name)?.title ?? 'A set of questions'}`;
  }

  /** Without `question`, a page of questions stays where it was. */
  show(name: string, question?: string, isWatching = false): void {
    const known = PAGES.get(name);
    const page = this.#pages.get(name) ?? known?.make(this) ?? new Quiz(this, setNamed(name));
    this.#pages.set(name, page);
    [this.#name, this.#isWatching] = [name, isWatching && Boolean(question)];
    if (page instanceof Quiz) {
      this.#quiz = name;
      page.open(question ?? page.address);
    }
    this.changed();
  }

  watch = (): void => {
    this.#isWatching = true;
    this.changed('.back');
  };

  forgetLearner(): void {
    const { ui } = this.app;
    for (const name of ['answer', 'problem', 'question']) storeDraft(name, null);
    for (const name of this.#pages.keys()) if (name !== this.#name) this.#pages.delete(name);
    const subject = isInCourse(ui.place.subject) ? ({ kind: 'first-minute' } as const) : undefined;
    ui.guard(ui.go({ subject, forgetsCourse: true, keepsPage: true }));
  }

  /** Another tab may have answered a question. */
  #stored = (): void => {
    this.#current?.readAnswers();
    this.changed();
  };

  stop(): void {
    this.generator.stop();
    this.#listeners.abort();
    this.#removeStyles();
  }

  changed(focus?: string): void {
    if (this.#listeners.signal.aborted) return;
    const [name, question, isWatching] = [this.#name, this.#current?.address, this.#isWatching];
    if (!name && question) storeDraft('question', question);
    this.app.ui.adjust({ page: { kind: 'practice', name, question, isWatching } });
    if (!focus) return;
    this.host.requestUpdate();
    void this.host.updateComplete.then(() => {
      this.host.renderRoot.querySelector<HTMLElement>(focus)?.focus();
    });
  }

  #back = (): void => {
    this.#isWatching = false;
    this.changed('.practice .watch');
  };

  #dropped = (event: DragEvent): void => {
    const file = event.dataTransfer?.files[0];
    if (!file || !event.composedPath().includes(this.host)) return;
    event.preventDefault();
    event.stopPropagation();
    this.show('progress');
    void (this.#pages.get('progress') as MyProgress).open(file);
  };

  #keys = (event: KeyboardEvent): void => {
    if (this.#isWatching && event.key === 'Escape') this.#back();
  };

  template(header: unknown): TemplateResult {
    const page = this.#pages.get(this.#name);
    const watched = this.#isWatching && this.#current?.scenario;
    const back = html`<button class="btn back" @click=${this.#back}>Back to the question</button>`;
    const close = html`<button class="btn" @click=${this.app.ui.link({})}>Close</button>`;
    const run = html`<dynamo-playground layout="learn" theme=${this.host.dataset.theme ?? 'dark'}
      .guideExit=${{ label: 'Done', leave: this.#back }} .scenario=${JSON.stringify({ ...watched, detours: true })}
      ></dynamo-playground>`;
    return html`<div class="cover practice" tabindex="-1"
        @keydown=${this.#keys} @paste=${(event: Event) => event.stopPropagation()}>
      ${header}<section class="cover-head" aria-label="Pages of practice"><h1>Practice</h1>
        ${watched ? back : [this.#tabs(), close]}</section>
      <main class=${watched ? 'watched' : 'column'}
        >${watched ? run : (page?.template() ?? nothing)}</main></div>`;
  }

  #tabs(): TemplateResult {
    const tabs = [...PAGES].map(([name, { title }]) => {
      const target = name || this.#quiz;
      return html`<button aria-current=${target === this.#name ? 'page' : nothing}
        @click=${() => this.show(target)}>${title}</button>`;
    });
    return html`<nav aria-label="Practice">${tabs}</nav>`;
  }
}
