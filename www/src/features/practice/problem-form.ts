/** "Enter a problem": an exercise gets its worked answer, and becomes a ring to experiment on. */

import { html, nothing, type TemplateResult } from 'lit';
import { labelOf } from '../../../shared/position-labels.ts';
import type { Problem } from '../../../shared/practice/problem.ts';
import { type Answer, scenarioOfProblem, WRITE } from '../../../shared/practice/problem-answer.ts';
import type { ScenarioJson } from '../../state/content/scenarios';
import { THIS_PAGE } from '../../state/release';
import { DIGEST_VERSION, writeRun } from '../../state/share';
import { addressWith, type Context, errorLine, linkRow, messageOf, type Page, typed } from './page';
import { type Field, ProblemDraft } from './problem-draft';
import { answerPart, tablePart } from './problem-parts';
import { type Pins, questionPart, readingPart } from './problem-text';
import { pasteWithExponents } from './rich-paste';

/** Half-typed text is usually invalid, so a complaint waits for a pause. */
const PAUSE_MS = 700;

const NEXT_FOCUS = '.practice :is(.offer, .worked, [aria-invalid="true"]):not(textarea)';

const button = (label: string, press: () => void): TemplateResult =>
  html`<button type="button" class="btn" @click=${press}>${label}</button>`;

export class ProblemForm implements Page {
  readonly #draft = new ProblemDraft();
  #typing: ReturnType<typeof setTimeout> | undefined;
  /** The link to the ring, or why the engine cannot run it. */
  #ring: Promise<void> = Promise.resolve();
  #link = '';
  #refusal = '';
  #note = '';
  /** The engine's answer to the latest problem that it has finished, or why it has none. */
  #solved: { problem: Problem; answer?: Answer; error?: string } | null = null;
  #solving: Promise<void> | null = null;

  constructor(private readonly context: Context) {
    this.#changed();
  }

  #changed(focus?: string): void {
    const { problem } = this.#draft.reading;
    [this.#link, this.#refusal, this.#note] = ['', '', ''];
    if (problem) this.#ring = this.#prepareRing(problem);
    this.context.changed();
    void this.#solve().then(() => this.context.changed(focus));
  }

  /** Changes that arrive while the engine works share one further request. */
  #solve(): Promise<void> {
    const work = async () => {
      for (;;) {
        const { problem } = this.#draft.reading;
        if (!problem || problem === this.#solved?.problem) return;
        this.#solved = await this.context.generator.answer(problem).then(
          (answer) => ({ problem, answer }),
          (error) => ({
            problem,
            error: `The simulator cannot run this ring. ${messageOf(error)}`,
          }),
        );
      }
    };
    this.#solving ??= work().finally(() => {
      this.#solving = null;
    });
    return this.#solving;
  }

  async #prepareRing(problem: Problem): Promise<void> {
    const [link, refusal] = await this.#linkTo(problem).then(
      (address) => [address, ''],
      (error) => ['', `The simulator cannot run this ring. ${messageOf(error)}`],
    );
    if (problem !== this.#draft.reading.problem) return;
    [this.#link, this.#refusal] = [link ?? '', refusal ?? ''];
    this.context.changed();
  }

  /** Throws if the engine refuses the ring. */
  async #linkTo(problem: Problem): Promise<string> {
    const { session } = this.context.app;
    const scenario = { ...scenarioOfProblem(problem) } as ScenarioJson;
    await session.ready;
    const checked = await session.ask('check', { text: JSON.stringify(scenario) });
    if ('place' in checked) throw new Error(`Found ${checked.found}, allowed ${checked.allowed}.`);
    const hasKey = problem.keys.length > 0;
    const fragment = await writeRun({
      scenario,
      at_ms: WRITE.done_ms,
      digest: '',
      digest_version: DIGEST_VERSION,
      ...THIS_PAGE,
      selection: { tab: hasKey ? 'key' : 'ring', node: -1, key: '', op: hasKey ? WRITE.name : '' },
    });
    return addressWith(fragment);
  }

  #open = async (): Promise<void> => {
    await this.#ring;
    const { app } = this.context;
    if (!this.#link) return;
    app.ui.guard(app.ui.go({ subject: { kind: 'scenario', id: this.#link } }));
  };

  #endTyping = (): void => {
    clearTimeout(this.#typing);
    this.#typing = undefined;
    this.context.changed();
  };

  #input(field: Field) {
    return (event: Event) => {
      this.#draft.type(field, typed(event));
      this.#endTyping();
      const isTyped = /^(?:insertText|insertCompositionText|delete)/.test(
        (event as InputEvent).inputType ?? '',
      );
      if (isTyped) this.#typing = setTimeout(this.#endTyping, PAUSE_MS);
      this.#changed();
    };
  }

  /** Enter in a field leads to the answer. */
  #submit = (event: Event): void => {
    event.preventDefault();
    this.#endTyping();
    void this.#solve().then(() => this.context.changed('.practice :is(.worked, .offer)'));
  };

  template(): TemplateResult {
    const { problem, sheet, error, question } = this.#draft.reading;
    const invalid = this.#typing ? undefined : (error?.at ?? question?.field);
    const field = (name: Field, label: string, usual?: string | number) =>
      html`<label class="field ${label.length > 1 ? '' : 'short'}"><span>${label}</span>
        <input id="problem-${name}" .value=${this.#draft.text(name)} autocomplete="off"
          spellcheck="false" placeholder=${usual ?? ''} aria-invalid=${invalid === name}
          aria-describedby="problem-error" @input=${this.#input(name)} /></label>`;
    const setting = (name: 'n' | 'r' | 'w') =>
      field(
        name,
        name.toUpperCase(),
        sheet?.settings[name] ?? (name === 'n' ? '' : problem?.[name]),
      );
    const bound = (name: 'low' | 'high', label: string) =>
      field(
        name,
        label,
        sheet?.settings[name] ?? (problem && labelOf(problem.ring[name], problem.ring.labels)),
      );
    return html`<h2>Enter a problem</h2>
      <p>This page solves only ring problems: which nodes store a key, and what a join moves.
        Type or paste the ring as your handout gives it: a sentence, a table, or a list
        such as <code>A=10, B=35</code> or <code>N8, N14, N21</code>.</p>
      <form class="stack problem-form" @submit=${this.#submit} @paste=${pasteWithExponents}>
        <label class="field"><span>Nodes and tokens</span>
          <textarea id="problem-tokens" rows="4" spellcheck="false"
            .value=${this.#draft.text('tokens')} aria-invalid=${invalid === 'tokens'}
            aria-describedby="problem-error" @input=${this.#input('tokens')}></textarea></label>
        <div class="row">${field('key', 'Key at')} ${field('join', 'New node at')}
          ${setting('n')} ${setting('r')} ${setting('w')}
          ${bound('low', 'Ring from')} ${bound('high', 'Ring to')}</div>
        <button hidden></button>
        ${this.#typing ? nothing : [this.#question(), errorLine(error?.text, 'problem-error')]}
        <div class="outcome"><div class="stack">${this.#table(invalid)}</div>
          <div class="stack">${this.#answer()}</div></div>
      </form>`;
  }

  #pins(): Pins {
    return {
      pinned: (pin) => this.#draft.pinned(pin),
      pin: (pin, start) => {
        this.#draft.pin(pin, start);
        this.#changed(NEXT_FOCUS);
      },
    };
  }

  #question(): TemplateResult | typeof nothing {
    const { question } = this.#draft.reading;
    if (!question) return nothing;
    const { field, id } = question;
    const choose = (option: string) => {
      this.#draft.answer(field, id, option);
      this.#changed(NEXT_FOCUS);
    };
    const pins = field === 'tokens' ? this.#pins() : undefined;
    return questionPart(this.#draft.text(field), question, choose, pins);
  }

  #table(invalid: unknown): TemplateResult {
    const draft = this.#draft;
    const { sheet, rows } = draft.reading;
    const correct = (corrected: typeof rows, focus?: string) => {
      draft.correct(corrected);
      this.#changed(focus);
    };
    const add = () =>
      correct(
        [...rows, { role: 'node', name: '', positions: '' }],
        '.understood tr:last-child input',
      );
    const undo = () => {
      draft.undoAdjustments();
      this.#changed('#problem-tokens');
    };
    const text = draft.text('tokens');
    return html`${sheet && text.trim() ? readingPart(text, sheet, this.#pins()) : nothing}
      ${rows.length ? tablePart(rows, invalid, correct) : nothing}
      <div class="row">
        ${sheet ? button('Add a row', add) : nothing}
        ${draft.isAdjusted ? button('Read the text again', undo) : nothing}
      </div>`;
  }

  #answer(): TemplateResult | typeof nothing {
    const { problem, sheet } = this.#draft.reading;
    if (!problem) return nothing;
    const { answer, error } = this.#solved?.problem === problem ? this.#solved : {};
    if (!answer) return error ? errorLine(error) : html`<p class="aside">Working…</p>`;
    const copied = (note: string) => {
      this.#note = note;
      this.context.changed();
    };
    const ring = html`<div class="row link-row">
        <button type="button" class="go" @click=${this.#open}>Open the ring</button></div>
      ${linkRow(this.#link, copied)} <p class="aside" data-announce>${this.#note}</p>`;
    return html`${answerPart(problem, answer, sheet?.notes ?? [])}
      ${this.#refusal ? errorLine(this.#refusal) : ring}`;
  }
}
