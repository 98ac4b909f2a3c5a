/** Change the settings, let the search attack both rings, and compare the price. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import type { SearchAnswer } from '../../../shared/search';
import { sign } from '../../ui/sign';
import { faultCount, type Question } from './question';
import { progressOf, runsOf, share } from './results';
import { type Searcher, SearchTask } from './searcher';
import { select } from './select';

type Value = string | number | boolean;

interface Setting {
  name: string;
  label: string;
  initial: Value;
  choices: [Value, string][];
}

const ON_OFF: Setting['choices'] = [
  [true, 'on'],
  [false, 'off'],
];

/** R, W and the quorum, and the settings that bear on this question. */
function settingsOf({ config = {}, search }: Question): Setting[] {
  const setting = (name: string, label: string, usual: Value, choices: Setting['choices']) => [
    { name, label, choices, initial: (config[name] as Value | undefined) ?? usual },
  ];
  const upToN = Array.from({ length: Number(config.n ?? 3) }, (_, i): [Value, string] => [
    i + 1,
    `${i + 1}`,
  ]);
  const quorums = ['sloppy', 'strict', 'primaries'].map((word): [Value, string] => [word, word]);
  const buffer: Setting['choices'] = [
    [Number(config.write_buffer), 'on'],
    [0, 'off'],
  ];
  const isAboutForwarding = search.claim === 'single' || search.claim === 'writable';
  return [
    ...setting('r', 'R', 2, upToN),
    ...setting('w', 'W', 2, upToN),
    ...setting('quorum', 'Quorum', 'sloppy', quorums),
    ...(config.write_buffer ? setting('write_buffer', 'Write buffer', 0, buffer) : []),
    ...(isAboutForwarding ? setting('forward_puts', 'Write forwarding', true, ON_OFF) : []),
  ];
}

export class Defence {
  #changes: Record<string, Value> = {};
  #wasStopped = false;
  readonly #before: SearchTask;
  readonly #after: SearchTask;

  /** The attack starts with `faults` faults, and can rise to the question's budget. */
  constructor(
    private readonly question: Question,
    private faults: number,
    searcher: Searcher,
    private readonly changed: () => void,
    private readonly show: (question: Question, result: SearchAnswer) => void,
  ) {
    this.#before = new SearchTask(searcher, changed);
    this.#after = new SearchTask(searcher, changed);
  }

  get #defended(): Question {
    return { ...this.question, config: { ...this.question.config, ...this.#changes } };
  }

  /** Both searches are exhaustive, so that their shares can be compared. */
  #attack = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (this.#after.isRunning || this.#before.isRunning) return;
    const isComplete = (result: SearchAnswer | null) => result && !this.#wasStopped;
    const options = { exhaustive: true, at_most: `${this.faults}` };
    this.#wasStopped = false;
    const after = await this.#after.start(this.#defended, options);
    if (!isComplete(after) || this.#before.result) return;
    if (!isComplete(await this.#before.start(this.question, options))) {
      this.#before.reset();
      this.changed();
    }
  };

  #stop = (): void => {
    this.#wasStopped = true;
    for (const task of [this.#after, this.#before]) if (task.isRunning) task.stop();
  };

  close(): void {
    this.#before.reset();
    this.#after.reset();
  }

  template(): TemplateResult {
    const { puzzle } = this.question.search;
    const advice = html`<details><summary>Which setting?</summary>${puzzle?.defence}</details>`;
    return html`<form class="defence" aria-labelledby="defence-title" @submit=${this.#attack}>
      <h3 id="defence-title">Now defend the ring</h3>
      <p>Change a setting, and let the search attack again.</p>
      <div class="fields">${settingsOf(this.question).map((setting) => this.#field(setting))}</div>
      <div class="fields"><button class="btn">Attack again</button>${this.#strength()}</div>
      ${progressOf(this.#after, this.#stop)} ${progressOf(this.#before, this.#stop)}
      <div role="status">${this.#outcome()}</div>
      ${puzzle?.defence ? advice : nothing}
    </form>`;
  }

  #strength(): TemplateResult {
    const { faults: kinds, at_most } = this.question.search;
    const counts = Array.from({ length: at_most + 1 }, (_, i) => i);
    const choose = (faults: number) => {
      this.faults = faults;
      this.close();
      this.changed();
    };
    const text = (n: number) => `with up to ${faultCount(kinds, n)}`;
    const choices = counts.filter((n) => n > 0 || n === this.faults);
    return select('Strength of the attack', choices, this.faults, text, choose);
  }

  #field({ name, label, initial, choices }: Setting): TemplateResult {
    const chosen = choices.find(([value]) => value === (this.#changes[name] ?? initial));
    const choose = ([value]: [Value, string]) => {
      this.#changes = { ...this.#changes, [name]: value };
      this.#after.reset();
      this.changed();
    };
    const field = select(label, choices, chosen, ([, text]) => text, choose);
    return html`<label>${label} ${field}</label>`;
  }

  #outcome(): TemplateResult | typeof nothing {
    const [before, after] = [this.#before.result, this.#after.result];
    if (!after) return nothing;
    const show = html`<button type="button" class="link"
      @click=${() => this.show(this.#defended, after)}>Show me</button>`;
    const [mark, verdict] = VERDICTS[after.verdict];
    return html`<p>${sign(mark)} <b>${verdict}</b> ${after.summary}
        ${after.verdict === 'found' ? show : nothing}</p>
      ${before && !this.#wasStopped ? price(before, after) : nothing}`;
  }
}

const VERDICTS = {
  none: ['ok', 'The defence held.'],
  found: ['bad', 'The search broke it again.'],
  stopped: ['wait', 'Stopped.'],
  untested: ['wait', 'Undecided.'],
} as const;

function price(before: SearchAnswer, after: SearchAnswer): TemplateResult {
  const row = (title: string, of: (result: SearchAnswer) => number) =>
    html`<tr><th scope="row">${title}</th><td>${share(of(before), before)}</td>
      <td>${share(of(after), after)}</td></tr>`;
  return html`<table class="price" ${ref(reveal)}>
    <caption>${comparison(before, after)}</caption>
    <thead><tr><th scope="col">Runs in which</th><th scope="col">Before</th>
      <th scope="col">After</th></tr></thead>
    <tbody>${row('the attack works', (one) => one.runs_broken)}
      ${row('a request fails', (one) => one.runs_with_failed_request)}</tbody></table>`;
}

/** The searches differ in their number of runs, so the count and the share must agree. */
function comparison(before: SearchAnswer, after: SearchAnswer): string {
  const failed = (one: SearchAnswer) => one.runs_with_failed_request;
  const percent = (one: SearchAnswer) => Math.round((100 * failed(one)) / runsOf(one));
  const trend = [failed, percent].reduce((sum, of) => sum + Math.sign(of(after) - of(before)), 0);
  if (trend === 2) return 'The price: under these faults, requests fail more often.';
  return `Under these faults, requests fail ${trend === -2 ? 'less often' : 'about as often'}.`;
}

/** The table is not in the page yet when this is called. */
function reveal(table?: Element): void {
  if (table) requestAnimationFrame(() => table.scrollIntoView({ block: 'nearest' }));
}
