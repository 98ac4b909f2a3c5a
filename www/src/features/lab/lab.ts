/** The lab page. It covers the playground, and shows either the code or one failed test. */

import { html, type LitElement, nothing, type TemplateResult } from 'lit';
import cart from '../../../content/labs/cart.json?raw';
import { fileText } from '../../../shared/file-text.ts';
import { LAB_BYTES_MAX, type Lab, parseLab } from '../../../shared/lab/file.ts';
import { plannedTests, type TestResult } from '../../../shared/lab/report.ts';
import { SOURCE_BYTES_MAX, STARTER, withNewlines } from '../../../shared/lab/source.ts';
import type { Outcome } from '../../../shared/lab/watchdog.ts';
import type { App } from '../../state/app';
import { DRAFT_KEY } from '../../state/content/storage-keys';
import { keyOf } from '../../state/key-press';
import { loadDraft, saveDraft } from '../../state/lab-draft';
import { readUpTo } from '../../state/read-stream';
import type { Cover } from '../../state/ui-state';
import { adopt } from '../../ui/adopt';
import coverStyles from '../../ui/cover.css?inline';
import { reveal } from '../../ui/reveal';
import { save } from '../../ui/save';
import { sign } from '../../ui/sign';
import { startCheck } from './check';
import { CodeEditor } from './code-editor';
import { failure } from './failure';
import failureStyles from './failure.css?inline';
import styles from './lab.css?inline';
import { blockingError, lineButton, resultsOf, summary, testList } from './results';
import { HINTS, SOLVED, TASK } from './task';

type Deps = Pick<App, 'ui'>;

/** Leaves room to see whether more steps follow. */
const BELOW_WRONG_CARD_PX = 56;

/** What the lab showed when it was last closed. */
let left: { lab: string; outcome: Outcome | null; checked: string; hints: number } | undefined;

/** Loads the built-in lab `cart`, or the lab file at an address. Returns what opens its page. */
export async function loadLab(app: Deps, host: LitElement, name: string): Promise<() => Cover> {
  const bytes = name === 'cart' ? null : await fetchLab(name);
  let lab: Lab;
  try {
    lab = parseLab(bytes ? fileText(bytes) : cart);
  } catch (error) {
    throw new Error(`The lab file ${name} is invalid: ${(error as Error).message}`);
  }
  return () => new LabPage(app, host, lab);
}

async function fetchLab(address: string): Promise<Uint8Array> {
  const allowed = 'allowed cart, or the address of a lab file';
  if (!/\/|\.json$/.test(address)) throw new Error(`lab: found ${address}, ${allowed}`);
  const response = await fetch(new URL(address, document.baseURI)).catch(() => null);
  let found = response ? `status ${response.status}` : 'no response';
  if (response?.ok && response.body) {
    const bytes = await readUpTo(response.body, LAB_BYTES_MAX);
    if (bytes) return bytes;
    found = 'more than 1 MB';
  }
  throw new Error(`lab: found ${found} at ${address}, ${allowed}`);
}

class LabPage implements Cover {
  #editor: CodeEditor;
  #removeStyles: () => void;
  #listeners = new AbortController();
  #cancelCheck: (() => void) | null = null;
  #outcome: Outcome | null = null;
  /** The code that `#outcome` is about. */
  #checked = '';
  #hints = 0;
  #isSaved = true;
  /** A message about the code as a whole. `undo` is the code that was replaced. */
  #notice: { text: string; undo?: string } | null = null;
  #watched: TestResult | null = null;

  constructor(
    private readonly app: Deps,
    private readonly host: LitElement,
    private readonly lab: Lab,
  ) {
    const root = host.renderRoot as ShadowRoot;
    this.#editor = new CodeEditor(root, loadDraft() ?? STARTER, this.#edited);
    this.#removeStyles = adopt(root, coverStyles + styles + failureStyles);
    const { signal } = this.#listeners;
    window.addEventListener('storage', this.#editedElsewhere, { signal });
    // A page in the back-forward cache receives no such events.
    window.addEventListener('pageshow', () => this.#editedElsewhere({ key: DRAFT_KEY }), {
      signal,
    });
    // The playground would take a dropped file for a scenario.
    window.addEventListener('drop', this.#dropped, { signal, capture: true });
    if (left?.lab === JSON.stringify(lab)) {
      [this.#outcome, this.#checked, this.#hints] = [left.outcome, left.checked, left.hints];
    }
    this.#focus('.lab');
  }

  get title(): string {
    return `Lab: ${this.lab.title}`;
  }

  stop(): void {
    const lab = JSON.stringify(this.lab);
    left = { lab, outcome: this.#outcome, checked: this.#checked, hints: this.#hints };
    this.#cancelCheck?.();
    this.#listeners.abort();
    this.#editor.destroy();
    this.#removeStyles();
  }

  #edited = (): void => {
    this.#isSaved = saveDraft(this.#editor.source);
    this.#notice = null;
    this.app.ui.changed();
  };

  /** Keeps tabs in step, so that an old tab cannot overwrite newer work. */
  #editedElsewhere = ({ key }: Pick<StorageEvent, 'key'>): void => {
    if (key !== DRAFT_KEY) return;
    const source = loadDraft() ?? STARTER;
    if (source !== this.#editor.source) this.#editor.replace(source);
  };

  #check = (): void => {
    const { source } = this.#editor;
    this.#cancelCheck?.();
    this.#editor.showError(undefined);
    this.#cancelCheck = startCheck({ lab: this.lab, source }, (outcome) => {
      this.#cancelCheck = null;
      this.#outcome = outcome;
      this.#checked = source;
      const problem = resultsOf(outcome)?.find((test) => test.problem)?.problem;
      if (source === this.#editor.source) this.#editor.showError(blockingError(outcome) ?? problem);
      this.app.ui.changed();
      this.#afterRender('.lab-summary', reveal);
    });
    this.app.ui.changed();
  };

  #stop = (): void => {
    this.#cancelCheck?.();
    this.#cancelCheck = null;
    this.app.ui.changed();
  };

  #replace(source: string, text: string): void {
    const undo = this.#editor.source;
    this.#editor.replace(source);
    this.#notice = { text, undo };
    this.app.ui.changed();
  }

  #pickFile = (): void => {
    const input = document.createElement('input');
    Object.assign(input, { type: 'file', accept: '.js,.txt,text/javascript,text/plain' });
    input.addEventListener('change', () => void this.#openFile(input.files?.[0]));
    input.click();
  };

  #dropped = (event: DragEvent): void => {
    const file = event.dataTransfer?.files[0];
    if (!file || !event.composedPath().includes(this.host)) return;
    event.preventDefault();
    event.stopPropagation();
    this.#watched = null;
    void this.#openFile(file);
  };

  async #openFile(file: File | undefined): Promise<void> {
    if (!file) return;
    try {
      if (file.size > SOURCE_BYTES_MAX) throw new Error('it is larger than 200 kB');
      const source = fileText(new Uint8Array(await file.arrayBuffer()));
      this.#replace(withNewlines(source), `Opened ${file.name}.`);
    } catch (error) {
      this.#notice = { text: `${file.name} was not opened: ${(error as Error).message}.` };
      this.app.ui.changed();
    }
  }

  #save = (): void => save('cart.js', new Blob([this.#editor.source], { type: 'text/javascript' }));

  #watch = (test: TestResult): void => {
    this.#watched = test;
    this.app.ui.changed();
    this.#focus('.lab-reason .go');
    this.#afterRender('.lab-wrong', (card) => {
      // Scrolls only the history, and not a page that embeds the lab.
      const history = card.closest('.lab-history') as HTMLElement;
      const bottom = card.offsetTop + card.offsetHeight + BELOW_WRONG_CARD_PX;
      history.scrollTop = Math.min(card.offsetTop, bottom - history.clientHeight);
    });
  };

  #back = (): void => {
    this.#focus(`.lab [data-test="${CSS.escape(this.#watched?.name ?? '')}"]`);
    this.#watched = null;
    this.app.ui.changed();
  };

  #showHint = (): void => {
    this.#hints += 1;
    this.app.ui.changed();
    this.#focus('.lab-hints li:last-child');
  };

  #keys = (event: KeyboardEvent): void => {
    if (this.#watched) {
      if (event.key === 'Escape') this.#back();
      return;
    }
    const action = { Enter: this.#check, s: this.#save }[keyOf(event)];
    if (!action || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    action();
  };

  #afterRender(selector: string, action: (element: HTMLElement) => void): void {
    this.host.requestUpdate();
    void this.host.updateComplete.then(() => {
      const element = this.host.renderRoot.querySelector<HTMLElement>(selector);
      if (element) action(element);
    });
  }

  #focus(selector: string): void {
    this.#afterRender(selector, (element) => element.focus());
  }

  /** The code stays in the document while a failure is shown, so that it keeps its state. */
  template(header: unknown): TemplateResult {
    const { name = '', explanation } = this.#watched ?? {};
    return html`<div class="cover lab" tabindex="-1"
        @keydown=${this.#keys} @paste=${(event: Event) => event.stopPropagation()}>
      ${header}<section class="cover-head" aria-label="Lab"><h1>${this.title}</h1>
        <button class="btn" @click=${this.app.ui.link({})}>Close the lab</button></section>
      <main class="lab-body" ?hidden=${Boolean(explanation)}>
        ${TASK} ${this.#code()} ${this.#results()}</main>
      ${explanation ? failure(name, explanation, this.#back) : nothing}</div>`;
  }

  #code(): TemplateResult {
    const reset = () => this.#replace(STARTER, 'The starting code is back.');
    return html`<section class="lab-code" aria-label="Editor">${this.#editor.dom}
      <div class="lab-tools">
        <button class="go" aria-keyshortcuts="Control+Enter Meta+Enter" title="Ctrl+Enter"
          @click=${this.#check}>Check</button>
        <button class="quiet" @click=${this.#save}>Save file</button>
        <button class="quiet" @click=${this.#pickFile}>Open file</button>
        <button class="quiet" @click=${reset}>Start over</button></div>
      <div class="lab-notice">${this.#noticeLine()}</div></section>`;
  }

  #noticeLine(): TemplateResult {
    const usual = this.#isSaved
      ? 'Your code is saved in this browser only.'
      : 'This browser is not saving your code. Use Save file.';
    const { text = usual, undo } = this.#notice ?? {};
    const restore = () => {
      this.#editor.replace(undo ?? '');
      this.#editor.goTo(1);
    };
    return html`<p data-announce>${text}</p>
      ${undo === undefined ? nothing : html`<button class="btn" @click=${restore}>Undo</button>`}`;
  }

  #results(): TemplateResult {
    const outcome = this.#outcome;
    const results = resultsOf(outcome);
    const isChecking = this.#cancelCheck !== null;
    const isCurrent = !isChecking && this.#checked === this.#editor.source;
    const error = isChecking ? undefined : blockingError(outcome);
    const isSolved = !isChecking && results?.every(({ passed }) => passed);
    const actions = {
      watch: this.#watch,
      goTo: (line: number) => this.#editor.goTo(line),
    };
    const status = outcome ? summary(outcome) : 'Press Check to run the tests on a simulated ring.';
    const stop = html`<button class="btn" @click=${this.#stop}>Stop</button>`;
    return html`<section class="lab-results" aria-labelledby="lab-results">
      <h2 id="lab-results">Tests</h2>
      <div class="lab-summary">${error ? sign('bad') : isSolved ? sign('ok') : nothing}
        <p data-announce data-testid="lab-summary">${isChecking ? 'Checking…' : status}</p>
        ${isChecking ? stop : lineButton(error?.line, actions)}</div>
      ${outcome && !isChecking && !isCurrent ? html`<p>The code has changed since.</p>` : nothing}
      ${isSolved && isCurrent && this.lab.random ? html`<p>${SOLVED}</p>` : nothing}
      ${testList(results ?? plannedTests(this.lab), actions)} ${this.#hintList()}</section>`;
  }

  #hintList(): TemplateResult {
    const shown = HINTS.slice(0, this.#hints);
    const more = html`<button class="btn" @click=${this.#showHint}
      >Show hint ${shown.length + 1} of ${HINTS.length}</button>`;
    return html`<h2>Hints</h2>
      <ol class="lab-hints">${shown.map((hint) => html`<li tabindex="-1">${hint}</li>`)}</ol>
      ${shown.length < HINTS.length ? more : nothing}`;
  }
}
