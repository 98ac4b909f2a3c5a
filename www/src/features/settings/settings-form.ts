/**
 * The ring's settings as a form. A ring keeps those that it was made with, so other settings make
 * it anew, and the form says so.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { SimulatedHistory } from '../../ports/simulated/history';
import { simulatedPort } from '../../ports/simulated/port';
import type { App } from '../../state/app';
import { reseeded, type ScenarioJson } from '../../state/content/scenarios';
import { subjectOfRerun } from '../../state/content/subject';
import { hasWorkload } from '../../state/shop/traffic';
import { replay } from '../../state/shop-runs';
import { count, errorText } from '../../state/text';
import { sign } from '../../ui/sign';
import { type Draft, type Field, FOLDED_GROUPS, GROUPS, type Path } from './fields';
import { type Config, draftOf, edited, type Refusal, refusalOf, scenarioOf } from './settings';
import { repairSwitches } from './switches';

type OnCompare = (current: Config, changed: Config) => void;

export class SettingsForm {
  #app: App;
  #changed: () => void;
  #close: () => void;
  #onCompare: OnCompare;
  #draft: Draft;
  /** As the ring is. */
  readonly #before: Draft;
  #keepsScript = true;
  #refusal: Refusal | null = null;

  /** For the ring that is shown. `changed` is told when there is something else to show. */
  constructor(app: App, changed: () => void, close: () => void, onCompare: OnCompare) {
    this.#onCompare = onCompare;
    this.#app = app;
    this.#changed = changed;
    this.#close = close;
    const { n = '', r = '', w = '', nodes = [] } = app.run.snap?.ring ?? {};
    this.#draft = draftOf(app.run.source, {
      nodes: String(nodes.length),
      n: String(n),
      r: String(r),
      w: String(w),
    });
    if (this.#addsDesign) this.#draft.away = undefined;
    this.#before = { ...this.#draft };
  }

  template(): TemplateResult {
    const entries = this.#app.run.source.script?.length ?? 0;
    const replayNote = html`<p class="note" id="set-note">Your actions are replayed under the new
      settings. Start over chooses the number of nodes.</p>`;
    const restartNotes = html`${entries ? this.#script(entries) : nothing}
      <p class="note" id="set-note">The ring restarts at 0 s with the same seed. Only a replay
        repeats your actions.</p>`;
    const seed = html`<p class="seed"><span class="k">seed</span>
      <code>${this.#app.run.snap?.ring.seed}</code>
      <button type="button" class="btn" @click=${() => this.#app.ui.guard(this.#reseed())}
        >New seed</button></p>`;
    return html`<form novalidate @submit=${this.#submit}>
      ${this.#history ? repairSwitches(simulatedPort(this.#app)) : nothing} ${this.#groups(GROUPS)}
      <details class="set-fold"><summary class="quiet">Queues and disks<i class="caret"></i></summary>
        ${this.#groups(FOLDED_GROUPS)}</details>
      ${this.#addsDesign ? nothing : seed}
      ${this.#addsDesign ? nothing : this.#history ? replayNote : restartNotes}
      <div class="form-end">${this.#why('')}<div class="acts2">${this.#buttons()}
        <button type="button" class="btn" @click=${this.#close}>Close</button></div></div>
      </form>`;
  }

  #groups(groups: Record<string, Field[]>): unknown[] {
    return Object.entries(groups).map(([legend, fields]) => {
      if (!fields.some(({ when }) => when(this.#draft))) return nothing;
      const isRow = fields.some(({ path }) => path === 'n');
      return html`<fieldset class=${isRow ? 'quads' : nothing}>
        <legend>${legend}</legend>${fields.map((field) => this.#field(field))}</fieldset>`;
    });
  }

  /** Present on the whiteboard, whose actions no setting may discard. */
  get #history(): SimulatedHistory | undefined {
    return simulatedPort(this.#app).history;
  }

  /** Over the table of designs, Enter must add a row and not restart the run. */
  get #addsDesign(): boolean {
    return this.#app.ui.view === 'compare' && hasWorkload(this.#app.run);
  }

  #buttons(): TemplateResult {
    if (this.#addsDesign) return html`<button class="go">Add to the table</button>`;
    const replayButton = html`<button type="button" class="btn" @click=${this.#replay}
      >Replay my actions</button>`;
    return html`<button class="go" aria-describedby="set-note">${this.#history ? 'Apply' : 'Apply and restart'}</button>
      ${this.#hasActed && !this.#history ? replayButton : nothing}
      <button type="button" class="btn" @click=${this.#compare}>Compare with current</button>`;
  }

  async #reseed(): Promise<void> {
    const { run, session, actions } = this.#app;
    const scenario = reseeded(run.source, await session.ask('seed', {}));
    await (this.#history?.replay(scenario) ?? actions.load(scenario, subjectOfRerun(run.subject)));
    this.#close();
  }

  #script(entries: number): TemplateResult {
    const change = (event: Event) => {
      this.#keepsScript = (event.target as HTMLInputElement).checked;
    };
    return html`<label class="check"><input type="checkbox" .checked=${this.#keepsScript}
      @change=${change} />run the scenario’s script, ${count(entries, 'entry', 'entries')}
      </label>`;
  }

  #field(field: Field): TemplateResult | typeof nothing {
    if (!field.when(this.#draft) || (field.path === 'nodes' && this.#history)) return nothing;
    if (field.isFlag) return this.#flag(field);
    return field.choices.length ? this.#choice(field) : this.#number(field);
  }

  #number({ path, label, help, bounds }: Field): TemplateResult {
    const refused = this.#refusal?.path === path;
    const described = [help && `set-${path}-help`, refused && `set-${path}-why`];
    return html`<label class="pick" title=${help ? `${help}: ${bounds}` : bounds}
        ><span>${label}</span>
        <input id="set-${path}" inputmode="decimal" autocomplete="off" .value=${this.#text(path)}
          placeholder="default" aria-invalid=${refused}
          aria-describedby=${described.filter(Boolean).join(' ') || nothing}
          @input=${this.#take(path)} /></label>
      ${help ? html`<span class="unseen" id="set-${path}-help">${help}</span>` : nothing}
      ${this.#why(path)}`;
  }

  #choice({ path, label, choices }: Field): TemplateResult {
    const chosen = this.#text(path);
    return html`<label class="pick"><span>${label}</span><select id="set-${path}"
      @change=${this.#take(path)}>${choices.map(
        ({ value, label }) =>
          html`<option value=${value} .selected=${value === chosen}>${label}</option>`,
      )}</select></label>${this.#why(path)}`;
  }

  #flag({ path, label }: Field): TemplateResult {
    const change = (event: Event) =>
      this.#set(path, String((event.target as HTMLInputElement).checked));
    return html`<label class="check"><input type="checkbox" id="set-${path}"
      .checked=${this.#text(path) === 'true'} @change=${change} />${label}</label>
      ${this.#why(path)}`;
  }

  /** The engine's own words, at the field that they name. */
  #why(path: Path | ''): TemplateResult | typeof nothing {
    if (this.#refusal?.path !== path) return nothing;
    return html`<p class="why" id="set-${path}-why" role="alert">${sign('bad')}
      <span>${this.#refusal.text}</span></p>`;
  }

  #text(path: Path): string {
    return this.#draft[path] ?? '';
  }

  #set(path: Path, value: string): void {
    this.#draft = edited(this.#draft, path, value);
    this.#changed();
  }

  #take(path: Path) {
    return (event: Event) =>
      this.#set(path, (event.target as HTMLInputElement | HTMLSelectElement).value);
  }

  /** This ring goes on, and one with the changed settings beside it. */
  #compare = ({ currentTarget }: Event): void => {
    const form = (currentTarget as Element).closest('form');
    if (form) void this.#start(this.#checkAndCompare(), form);
  };

  async #checkAndCompare(): Promise<void> {
    const { run, session } = this.#app;
    if (this.#draft.away !== this.#before.away) {
      throw new Error('All designs get the same shoppers. Apply the new share of visits first.');
    }
    const [now = {}, other = {}] = [this.#before, this.#draft].map(
      (draft) => scenarioOf(run.source, draft, true).config,
    );
    const text = JSON.stringify({ ...JSON.parse(run.kept), guide: undefined, config: other });
    const result = await session.ask('check', { text });
    if ('place' in result) throw new Error(errorText(result));
    this.#onCompare(now, other);
  }

  #submit = (event: Event): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const scenario = scenarioOf(this.#app.run.source, this.#draft, this.#keepsScript);
    const subject = subjectOfRerun(this.#app.run.subject);
    const work = this.#addsDesign
      ? this.#checkAndCompare()
      : (this.#history?.replay(scenario) ?? this.#app.actions.load(scenario, subject));
    void this.#start(work, form);
  };

  get #hasActed(): boolean {
    const { kept, given } = this.#app.run;
    return ((JSON.parse(kept || '{}') as ScenarioJson).script?.length ?? 0) > given;
  }

  #replay = ({ currentTarget }: Event): void => {
    const scenario = scenarioOf(JSON.parse(this.#app.run.kept), this.#draft, true);
    const { form } = currentTarget as HTMLButtonElement;
    if (form) void this.#start(replay(this.#app, scenario.config ?? {}, scenario), form);
  };

  async #start(opening: Promise<void>, form: HTMLFormElement): Promise<void> {
    try {
      await opening;
      this.#close();
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      this.#refusal = refusalOf(message);
      this.#changed();
      const refused = form.querySelector<HTMLElement>(`[id="set-${this.#refusal.path}"]`);
      refused?.closest('details')?.setAttribute('open', '');
      refused?.focus();
    }
  }
}
