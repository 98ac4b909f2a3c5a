/** "My progress": what this browser has stored, to save as a file, to merge with one, or to clear. */

import { html, nothing, type TemplateResult } from 'lit';
import { KINDS } from '../../../shared/practice/kinds.ts';
import {
  checkSize,
  conflictOf,
  firstAttempts,
  mergeProgress,
  NAME_LENGTH_MAX,
  type Progress,
  readProgress,
  writeProgress,
} from '../../../shared/practice/progress.ts';
import { LESSONS } from '../../state/content/lessons';
import { progressOf } from '../../state/guide/progress';
import { count } from '../../state/text';
import { save } from '../../ui/save';
import { storageWarning } from '../../ui/storage-warning';
import { type Context, errorLine, messageOf, type Page, typed } from './page';
import { clearProgress, loadProgress, replaceProgress, storeName, storeProgress } from './storage';

interface OpenedFile {
  name: string;
  progress: Progress;
}

/** What waits for the learner's decision. */
type Question = { about: 'clearing' } | { about: 'file'; file: OpenedFile };

const whose = ({ name }: Progress, unnamed = 'progress without a name'): string =>
  name.trim() ? `the progress of “${name.trim()}”` : unnamed;

const conflictText = (own: Progress, { name, progress }: OpenedFile): string =>
  conflictOf(own, progress) === 'names'
    ? `${name} has ${whose(progress)}, but this browser has ${whose(own)}.`
    : `This browser has progress that is not in ${name}.`;

export class MyProgress implements Page {
  #note = '';
  #error = '';
  /** The lab draft of the opened file, if this browser kept a different one. */
  #otherDraft: string | null = null;
  #question: Question | null = null;

  constructor(private readonly context: Context) {}

  async open(file: File): Promise<void> {
    this.#reset();
    try {
      checkSize(file.size);
      const progress = readProgress(new Uint8Array(await file.arrayBuffer()));
      const opened = { name: file.name, progress };
      if (conflictOf(loadProgress(), progress)) this.#ask({ about: 'file', file: opened });
      else this.#merge(opened);
    } catch (error) {
      this.#refuse(file, error);
    }
    this.context.changed();
  }

  #reset(): void {
    this.#note = '';
    this.#error = '';
    this.#otherDraft = null;
    this.#question = null;
  }

  #refuse({ name }: { name: string }, error: unknown): void {
    this.#error = `${name} was not opened: ${messageOf(error)}. Nothing has changed.`;
  }

  #ask(question: Question): void {
    this.#reset();
    this.#question = question;
    this.context.changed('.progress-question');
  }

  #merge({ name, progress: other }: OpenedFile): void {
    const own = loadProgress();
    const merged = mergeProgress(own, other);
    storeProgress(merged);
    const added = count(merged.practice.length - own.practice.length, 'new answer');
    this.#note = `${name} is merged with your progress, with ${added}.`;
    if (other.lab !== merged.lab) this.#otherDraft = other.lab;
  }

  #replace({ name, progress }: OpenedFile): void {
    replaceProgress(progress);
    this.context.forgetLearner();
    this.#note = `This browser now has only the progress in ${name}.`;
  }

  #clear(): void {
    clearProgress();
    this.context.forgetLearner();
    this.#note = 'The progress in this browser is cleared.';
  }

  #pick = (): void => {
    const input = document.createElement('input');
    Object.assign(input, { type: 'file', accept: '.json,.txt,application/json,text/plain' });
    input.addEventListener('change', () => input.files?.[0] && this.open(input.files[0]));
    input.click();
  };

  #save = (): void => {
    const progress = loadProgress();
    const words = progress.name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
    const file = new Blob([writeProgress(progress)], { type: 'application/json' });
    save(`${['dynamo-progress', ...words].join('-')}.json`, file);
  };

  template(): TemplateResult {
    const progress = loadProgress();
    return html`<h2>My progress</h2>
      <p>It is stored in this browser only. ${storageWarning()} Save it as a file to hand it in, or to continue
        elsewhere. Opening a file of yours adds to it. On a shared computer, clear your progress before you leave.</p>
      <label class="field"><span>Your name, for the file</span>
        <input .value=${progress.name} maxlength=${NAME_LENGTH_MAX} autocomplete="name"
          @input=${(event: Event) => storeName(typed(event))} /></label>
      <div class="row"><button class="go" @click=${this.#save}>Save file</button>
        <button class="btn" @click=${this.#pick}>Open file</button>
        <button class="btn" @click=${() => this.#ask({ about: 'clearing' })}>Clear progress…</button>
        <span class="aside">Anyone can edit a file, so it does not prove who answered.</span></div>
      ${this.#question ? this.#decision(this.#question, progress) : nothing}
      <p data-announce>${this.#note || nothing}</p>
      ${errorLine(this.#error)} ${this.#draftOffer()} ${totals(progress)}`;
  }

  #decision(question: Question, own: Progress): TemplateResult {
    const file = question.about === 'file' ? question.file : undefined;
    const choice = (label: string, act?: () => void) => {
      const choose = () => {
        this.#question = null;
        try {
          act?.();
        } catch (error) {
          if (!file) throw error;
          this.#refuse(file, error);
        }
        this.context.changed('.practice .go');
      };
      return html`<button class="btn" @click=${choose}>${label}</button>`;
    };
    const text = file
      ? `${conflictText(own, file)} Merge them only if both are yours, because the earlier answer to each question counts. Replacing deletes this browser’s progress.`
      : `This deletes ${whose(own, 'your progress')} from this browser: lessons, answers, puzzles and the lab’s draft.`;
    const choices = file
      ? [choice('Replace', () => this.#replace(file)), choice('Merge', () => this.#merge(file))]
      : choice('Clear', () => this.#clear());
    return html`<div class="progress-question" role="group" aria-labelledby="progress-question" tabindex="-1">
      <p id="progress-question">${text}</p>
      <div class="row"><button class="btn" @click=${this.#save}>Save a copy first</button>
        ${choices} ${choice('Cancel')}</div></div>`;
  }

  #draftOffer(): TemplateResult | typeof nothing {
    const draft = this.#otherDraft;
    if (draft === null) return nothing;
    const saveDraft = () => save('cart.js', new Blob([draft], { type: 'text/javascript' }));
    return html`<div class="row"><p>The file has a different lab draft. Yours is kept.</p>
      <button class="btn" @click=${saveDraft}>Save the other draft</button></div>`;
  }
}

const tally = (results: readonly boolean[]): string =>
  results.length
    ? `${results.filter(Boolean).length} of ${results.length} correct`
    : 'no answers yet';

function totals({ lessons, answers = {}, puzzles, practice, lab }: Progress): TemplateResult {
  const done = LESSONS.filter((lesson) => progressOf(lesson, lessons).state === 'done');
  const attempts = [...firstAttempts(practice).values()];
  const score = (id: string) =>
    tally(attempts.filter(({ kind }) => kind === id).map(({ correct }) => correct));
  const results = Object.values(answers);
  const rows = [
    ['Lessons', `${done.length} of ${LESSONS.length} done`],
    ['Questions in lessons', tally(results)],
    ['Puzzles', `${Object.keys(puzzles).length} solved`],
    ['Lab', lab === null ? 'no draft yet' : 'a draft'],
    ...KINDS.map(({ id, title }) => [title, score(id)]),
  ];
  return html`<table class="totals" aria-label="Totals">${rows.map(
    ([name, text]) => html`<tr><th scope="row">${name}</th><td>${text}</td></tr>`,
  )}</table>`;
}
