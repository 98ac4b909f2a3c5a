/** "Make a set": a link to fixed questions, and the same questions on paper. */

import { html, nothing, type TemplateResult } from 'lit';
import { wholeNumber } from '../../../shared/positions.ts';
import { KINDS } from '../../../shared/practice/kinds.ts';
import { checkedSet, type QuestionSet, setCode, setName } from '../../../shared/practice/sets.ts';
import { addressWith, type Context, errorLine, linkRow, messageOf, type Page, typed } from './page';
import { randomSeed } from './quiz';
import { printSheet } from './sheet';

export class SetForm implements Page {
  readonly #kinds = new Set(KINDS.map(({ id }) => id));
  readonly #fields = { count: '10', seed: randomSeed() };
  #note = '';

  constructor(private readonly context: Context) {}

  #say = (note: string): void => {
    this.#note = note;
    this.context.changed();
  };

  template(): TemplateResult {
    const kind = ({ id, title, lesson }: (typeof KINDS)[number]) => {
      const toggle = () => {
        if (!this.#kinds.delete(id)) this.#kinds.add(id);
        this.#say('');
      };
      return html`<label class="check"><input type="checkbox" .checked=${this.#kinds.has(id)}
        @change=${toggle} />${title} <span class="aside">lesson ${lesson}</span></label>`;
    };
    const field = (name: 'count' | 'seed', label: string) => {
      const change = (event: Event) => {
        this.#fields[name] = typed(event);
        this.#say('');
      };
      return html`<label class="field"><span>${label}</span>
        <input .value=${this.#fields[name]} autocomplete="off" @input=${change} /></label>`;
    };
    return html`<h2>Make a set</h2>
      <p>Everyone who opens the link gets the same questions. Another seed gives other numbers.</p>
      <fieldset class="results" aria-label="Kinds of question">${KINDS.map(kind)}</fieldset>
      <div class="row">${field('count', 'Number of questions')} ${field('seed', 'Seed')}</div>
      ${this.#actions()} <p class="aside" data-announce>${this.#note || nothing}</p>`;
  }

  #actions(): TemplateResult | typeof nothing {
    const kinds = KINDS.map(({ id }) => id).filter((id) => this.#kinds.has(id));
    let set: QuestionSet;
    try {
      set = checkedSet({
        seed: this.#fields.seed.trim(),
        count: wholeNumber(this.#fields.count),
        kinds,
      });
    } catch (error) {
      return errorLine(messageOf(error));
    }
    const link = addressWith(`?practice=${setName(set)}`);
    const print = (isKey: boolean) => () =>
      printSheet(this.context.generator, set, isKey).catch((error) => this.#say(messageOf(error)));
    return html`${linkRow(link, this.#say)}
      <div class="row">
        <button class="go" @click=${() => this.context.show(setName(set))}>Try the set</button>
        <button class="btn" @click=${print(false)}>Print the questions</button>
        <button class="btn" @click=${print(true)}>Print the answer key</button></div>
      <p class="aside">On paper, this is set ${setCode(set)}. Students hand in the file that My
        progress saves. To mark a class, run
        <code>npx --no-install dynamo-playground progress "FOLDER" --set "LINK" --out marks.csv</code>. Anyone who
        knows the seed can print the answer key, so use a set for practice, not for a grade.</p>`;
  }
}
