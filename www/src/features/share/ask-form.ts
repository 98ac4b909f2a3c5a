/** The form that turns a board into a lesson, and gives the students' link. It loads on demand. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { ROUNDING_MS } from '../../engine/actions';
import { tied } from '../../state/content/format';
import type { ScenarioJson } from '../../state/content/scenarios';
import { urlOfRun } from '../../state/embed';
import { type Run, startOfGuide, writeRun } from '../../state/share';
import { count } from '../../state/text';
import { adopt } from '../../ui/adopt';
import { saveJson } from '../../ui/save';
import { sign } from '../../ui/sign';
import styles from './ask.css?inline';
import { AskDraft, DEFAULT_TITLE, type Field, proposedText, TITLE_CHARS_MAX } from './ask-draft';
import { QUESTIONS_MAX } from './ask-plan';
import type { ProposedStep } from './ask-steps';
import { copy } from './clipboard';

const styled = new WeakSet<ShadowRoot>();

/** The teacher's words outlast the form, for as long as the board stays the same. */
const drafts = new WeakMap<ShadowRoot, { of: string; draft: AskDraft }>();

const typedIn = ({ target }: Event): string => (target as HTMLInputElement).value;

export class AskForm {
  #draft: AskDraft | undefined;
  #lesson: ScenarioJson | undefined;
  #address = '';
  #trouble = '';
  #copying: 'untried' | 'copied' | 'refused' = 'untried';
  /** Only the latest change may give the link, or an error. */
  #changes = 0;

  constructor(
    board: Run,
    private readonly page: ShadowRoot,
    private readonly changed: () => void,
    private readonly close: () => void,
  ) {
    if (!styled.has(page)) adopt(page, styles);
    styled.add(page);
    void this.#update(async () => {
      const { config, seed, script = [] } = board.scenario;
      const actions = script.filter(({ at_ms }) => at_ms <= board.at_ms + ROUNDING_MS);
      const of = JSON.stringify([config, seed, actions]);
      const kept = drafts.get(page);
      this.#draft = kept?.of === of ? kept.draft : await AskDraft.of(board.scenario, board.at_ms);
      drafts.set(page, { of, draft: this.#draft });
      await this.#draft.propose();
    });
  }

  /** Makes the lesson and its link anew, after `prepare`. */
  async #update(prepare?: () => Promise<void>): Promise<void> {
    this.#changes += 1;
    const change = this.#changes;
    let lesson: ScenarioJson | undefined;
    let address = '';
    let trouble = '';
    try {
      await prepare?.();
      lesson = this.#draft?.lesson();
      if (lesson) address = urlOfRun(this.page.host, await writeRun(startOfGuide(lesson)));
    } catch (error) {
      trouble = error instanceof Error ? error.message : String(error);
    }
    if (change !== this.#changes) return;
    this.#lesson = lesson;
    this.#address = address;
    this.#trouble = trouble;
    this.#copying = 'untried';
    this.changed();
  }

  #toggle(draft: AskDraft, id: string): void {
    if (!draft.ticked.delete(id)) draft.ticked.add(id);
    this.#lesson = undefined;
    this.#address = '';
    this.#trouble = '';
    void this.#update(() => draft.propose());
    this.changed();
  }

  template(): TemplateResult {
    const draft = this.#draft;
    return html`<div class="ask-form" role="group" aria-label="Ask a question" tabindex="0">
        ${draft?.requests.length ? [this.#requests(draft), this.#texts(draft)] : nothing}</div>
      ${this.#link()}
      <div class="acts2">
        <button class="go" ?disabled=${!this.#address} @click=${this.#copy}
          >${this.#copying === 'copied' ? 'Copied' : 'Copy link'}</button>
        <button class="btn" ?disabled=${!this.#address} @click=${this.#preview}>Try as a student</button>
        <button class="btn" ?disabled=${!this.#lesson} @click=${this.#save}>Save lesson</button>
        <button class="btn" @click=${this.close}>Close</button></div>
      <p class="unseen" data-announce>${this.#copying === 'copied' ? 'Copied.' : ''}</p>`;
  }

  /** The newest request comes first, so that the ticked one is in sight. */
  #requests(draft: AskDraft): TemplateResult {
    const isFull = draft.ticked.size >= QUESTIONS_MAX;
    const rows = draft.requests.toReversed().map(({ request: { id }, text }) => {
      const isTicked = draft.ticked.has(id);
      return html`<label class="check"><input type="checkbox" .checked=${live(isTicked)}
        ?disabled=${isFull && !isTicked} @change=${() => this.#toggle(draft, id)} />
        <span>${tied(text)}</span></label>`;
    });
    return html`<fieldset class="ask-requests">
      <legend>Which requests should students predict? Tick up to ${QUESTIONS_MAX}. The newest is first.</legend>
      <div>${rows}</div></fieldset>`;
  }

  #texts(draft: AskDraft): TemplateResult | typeof nothing {
    if (draft.steps.length === 0) return nothing;
    const retitle = (event: Event): void => {
      draft.title = typedIn(event);
      void this.#update();
    };
    const list = (steps: ProposedStep[]) =>
      repeat(
        steps,
        ({ id }) => id,
        (one) => this.#step(draft, one),
      );
    const others = draft.steps.filter(({ step }) => !step.ask);
    return html`<p>Students will see these texts. You can reword any of them.</p>
      <label class="ask-text"><span>Title</span><input maxlength=${TITLE_CHARS_MAX}
        placeholder=${DEFAULT_TITLE} .value=${draft.title} @input=${retitle} /></label>
      ${list(draft.steps.filter(({ step }) => step.ask))}
      <details><summary>The ${count(others.length, 'step')} without a question</summary>
        ${list(others)}</details>`;
  }

  #step(draft: AskDraft, proposed: ProposedStep): TemplateResult {
    const { step, truth } = proposed;
    const name = `Step ${draft.steps.indexOf(proposed) + 1}`;
    const text = (field: Field, label: unknown): TemplateResult => {
      const reword = (event: Event): void => {
        draft.reword(proposed, field, typedIn(event));
        void this.#update();
      };
      return html`<label class="ask-text"><span>${label}</span><textarea
        rows=${typeof field === 'number' || field === 'question' ? 1 : 2}
        placeholder=${proposedText(proposed, field)} .value=${draft.textOf(proposed, field)}
        @input=${reword}></textarea></label>`;
    };
    if (!step.ask) return text('say', name);
    const happened = html` ${sign('ok')}<span class="unseen">(this happened)</span>`;
    return html`<div class="ask-question" role="group" aria-label=${name}>
      ${text('say', name)} ${text('question', 'Question')}
      ${step.ask.choices.map((_, i) => text(i, html`Choice ${i + 1}${i === truth ? happened : nothing}`))}
      ${text('right', 'If right')} ${text('wrong', 'If wrong')}</div>`;
  }

  #link(): TemplateResult {
    if (this.#trouble)
      return html`<p class="why" role="alert">${sign('bad')}<span>${this.#trouble}</span></p>`;
    if (!this.#address) return html`<p class="note">Writing the lesson…</p>`;
    const selectAll = ({ target }: Event): void => (target as HTMLInputElement).select();
    const refusal = html`<p class="note">The browser refused to copy. Copy the link from the field.</p>`;
    return html`<label class="f"><span>link for your students</span>
        <input readonly .value=${this.#address} @focus=${selectAll} /></label>
      ${this.#copying === 'refused' ? refusal : nothing}`;
  }

  #copy = async (): Promise<void> => {
    this.#copying = (await copy(this.#address)) ? 'copied' : 'refused';
    this.changed();
  };

  #preview = (): void => void window.open(this.#address, '_blank', 'noopener');

  #save = (): void => {
    if (this.#lesson) saveJson('dynamo-lesson.json', this.#lesson);
  };
}
