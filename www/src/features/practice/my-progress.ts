/** "My progress": what this browser has stored, as a file to save or to merge. */

import { html, nothing, type TemplateResult } from 'lit';
import { KINDS } from '../../../shared/practice/kinds.ts';
import {
  checkSize,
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
import { loadProgress, storeName, storeProgress } from './storage';

export class MyProgress implements Page {
  #note = '';
  #error = '';
  /** The lab draft of the opened file, if this browser kept a different one. */
  #otherDraft: string | null = null;

  constructor(private readonly context: Context) {}

  async open(file: File): Promise<void> {
    [this.#note, this.#error, this.#otherDraft] = ['', '', null];
    try {
      checkSize(file.size);
      const other = readProgress(new Uint8Array(await file.arrayBuffer()));
      const own = loadProgress();
      const merged = mergeProgress(own, other);
      storeProgress(merged);
      const added = count(merged.practice.length - own.practice.length, 'new answer');
      this.#note = `${file.name} is merged with your progress, with ${added}.`;
      if (other.lab !== merged.lab) this.#otherDraft = other.lab;
    } catch (error) {
      this.#error = `${file.name} was not opened: ${messageOf(error)}. Nothing has changed.`;
    }
    this.context.changed();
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
        elsewhere. Opening a file adds to your progress, and never replaces it.</p>
      <label class="field"><span>Your name, for the file</span>
        <input .value=${progress.name} maxlength=${NAME_LENGTH_MAX} autocomplete="name"
          @input=${(event: Event) => storeName(typed(event))} /></label>
      <div class="row"><button class="go" @click=${this.#save}>Save file</button>
        <button class="btn" @click=${this.#pick}>Open file</button>
        <span class="aside">Anyone can edit a file, so it does not prove who answered.</span></div>
      <p data-announce>${this.#note || nothing}</p>
      ${errorLine(this.#error)} ${this.#draftOffer()} ${totals(progress)}`;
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
