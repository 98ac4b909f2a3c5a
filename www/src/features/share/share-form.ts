/**
 * What there is to hand on: a link to this moment of this run, the run as a file, what the stage
 * shows as a picture, and the log.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { siteOf, urlOfRun } from '../../state/embed';
import { type Run, runOf, startOfGuide, writeRun } from '../../state/share';
import { figure, notLoaded, seconds } from '../../state/text';
import { pictureOf, pixelsOf } from '../../ui/picture';
import { save, saveJson } from '../../ui/save';
import { sign } from '../../ui/sign';
import { THEME_NAMES, themeInAddress } from '../../ui/theme-setting';
import type { AskForm } from './ask-form';
import { copy } from './clipboard';
import { type EmbedLook, elementCode, frameCode } from './embed-code';
import { csvOf, rowsOf } from './logfile';
import { editedLesson, isLessonUnchanged, stepQuery } from './step-link';

type Deps = Pick<
  App,
  'run' | 'ui' | 'session' | 'playback' | 'excursions' | 'actions' | 'past' | 'guide'
>;

/** What people act with is no part of what they look at. */
const NOT_IN_PICTURE = '.key-form, .board-controls, .toolbar, .hand, .notice, .lag-note';

export class ShareForm {
  #app: Deps;
  #page: ShadowRoot;
  #changed: () => void;
  #close: () => void;
  #run: Run | null = null;
  #runAddress = '';
  /** The link without answers: to a built-in lesson's screen, or to the start of the editor's lesson. */
  #stepAddress = '';
  readonly #edited: ScenarioJson | undefined;
  #isExact = true;
  #trouble = '';
  #copied: 'link' | 'embed' | 'no' | '' = '';
  #embedLook: EmbedLook = {};
  /** Replaces this form, once the teacher has chosen Ask a question. */
  #askForm: AskForm | undefined;

  constructor(app: Deps, page: ParentNode, changed: () => void, close: () => void) {
    this.#app = app;
    this.#page = page as ShadowRoot;
    this.#changed = changed;
    this.#close = close;
    const [site, query] = [siteOf(this.#page.host), stepQuery(app)];
    this.#edited = editedLesson(app);
    if (this.#edited) this.#isExact = false;
    else if (site && query) {
      this.#stepAddress = new URL(query, site).href;
      this.#isExact = !isLessonUnchanged(app);
    }
    void this.#make(app);
  }

  get #address(): string {
    return this.#isExact ? this.#runAddress : this.#stepAddress;
  }

  async #make(app: Deps): Promise<void> {
    const { playing } = app.playback.player;
    try {
      this.#run = await runOf(app);
      // The link keeps its moment, and the ring goes on.
      if (playing) app.playback.play();
      if (this.#edited) {
        this.#stepAddress = urlOfRun(this.#page.host, await writeRun(startOfGuide(this.#edited)));
      }
      const link = await writeRun(this.#run);
      this.#runAddress = urlOfRun(this.#page.host, link);
    } catch (error) {
      this.#trouble = error instanceof Error ? error.message : String(error);
    }
    this.#changed();
  }

  template(): TemplateResult {
    if (this.#askForm) return this.#askForm.template();
    const run = this.#run;
    return html`${this.#trouble ? this.#refused() : this.#link()}
      <div class="acts2">
        ${this.#copier('go', 'link', this.#address)}
        ${run?.scenario.board ? html`<button class="btn" @click=${() => this.#do(() => this.#ask(run))}>Ask a question</button>` : nothing}
        <button class="btn" ?disabled=${!run} @click=${this.#save}>Save run</button>
        <button class="btn" @click=${this.#close}>Close</button></div>
      ${this.#embedding()} ${this.#files()}
      <p class="unseen" data-announce>${/link|embed/.test(this.#copied) ? 'Copied.' : ''}</p>`;
  }

  #copier(look: string, what: 'link' | 'embed', text: string): TemplateResult {
    return html`<button class=${look} ?disabled=${!this.#address}
      @click=${() => this.#copy(what, text)}>${
        this.#copied === what ? 'Copied' : `Copy ${what}`
      }</button>`;
  }

  async #ask(board: Run): Promise<void> {
    const { AskForm } = await import('./ask-form').catch(() => {
      throw new Error(notLoaded('The form for a question'));
    });
    this.#askForm = new AskForm(board, this.#page, this.#changed, this.#close);
    // The button that has the focus is about to go.
    this.#page.querySelector<HTMLElement>('.sharepanel')?.focus();
    this.#changed();
  }

  /** A line for somebody's own page that shows this moment. */
  #embed(): string {
    const isFrame = this.#app.ui.isWhole || (!this.#isExact && !this.#edited);
    return this.#address && (isFrame ? frameCode : elementCode)(this.#address, this.#embedLook);
  }

  #embedding(): TemplateResult {
    const run = this.#run;
    const { theme, isBare = false } = this.#embedLook;
    const choose = (change: EmbedLook): void => {
      this.#embedLook = { ...this.#embedLook, ...change };
      this.#copied = '';
      this.#changed();
    };
    // A frame keeps the theme that this page has in its address.
    const shown = theme ?? ((this.#app.ui.isWhole && themeInAddress()) || 'dark');
    const themeButton = (name: 'dark' | 'light'): TemplateResult =>
      html`<button aria-pressed=${shown === name} @click=${() => choose({ theme: name })}
        >${THEME_NAMES[name]}</button>`;
    // `bare` keeps a lesson's steps, and does nothing to the shop.
    const hasPicture = run?.scenario.board || (run?.layout === 'learn' && !run.scenario.guide);
    const bare = html`<label class="check"><input type="checkbox" .checked=${isBare}
      @change=${() => choose({ isBare: !isBare })} /> Picture alone</label>`;
    return html`<div class="acts2" role="group" aria-label="Embed">
      ${this.#copier('btn', 'embed', this.#embed())}
      <span class="seg" role="group" aria-label="Theme of the embed"
        >${themeButton('dark')}${themeButton('light')}</span>
      ${hasPicture ? bare : nothing}</div>`;
  }

  #files(): TemplateResult {
    const button = (name: string, label: string, act: () => Promise<void>) =>
      html`<button class="btn" aria-label=${label} @click=${() => this.#do(act)}>${name}</button>`;
    return html`<div class="acts2"><span>picture of this view</span>
        ${button('PNG', 'Save the picture as PNG', async () => {
          save('dynamo.png', await pixelsOf(this.#picture()));
        })}
        ${button('SVG', 'Save the picture as SVG', async () => {
          save('dynamo.svg', new Blob([this.#picture()], { type: 'image/svg+xml' }));
        })}</div>
      <div class="acts2"><span>the newest 20,000 events</span>
        ${button('JSON', 'Save the log as JSON', async () => {
          saveJson('dynamo-log.json', await this.#log());
        })}
        ${button('CSV', 'Save the log as CSV', async () => {
          save('dynamo-log.csv', new Blob([csvOf(await this.#log())], { type: 'text/csv' }));
        })}</div>`;
  }

  #picture(): string {
    const stage = this.#page.querySelector<HTMLElement>('#stage');
    return stage ? pictureOf(stage, NOT_IN_PICTURE) : '';
  }

  async #log() {
    return rowsOf(await this.#app.session.ask('log', {}), (node) => this.#app.run.nodeName(node));
  }

  async #do(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#trouble = error instanceof Error ? error.message : String(error);
      this.#changed();
    }
  }

  #refused(): TemplateResult {
    return html`<p class="why" role="alert">${sign('bad')}<span>${this.#trouble}</span></p>`;
  }

  #link(): TemplateResult {
    const run = this.#run;
    if (!run || !this.#address) return html`<p class="note">Creating the link…</p>`;
    const whole = (event: Event) => (event.target as HTMLInputElement).select();
    const about = this.#isExact
      ? `This run at ${seconds(run.at_ms)} s, with every action so far and your selection. Anyone with the link can rewind it, continue it and act in it.`
      : `${this.#edited ? 'Your lesson from its first screen' : 'This screen of the lesson'}, without your answers.`;
    const choice = html`<label class="check"><input type="checkbox" .checked=${this.#isExact}
      @change=${this.#toggleExact} /> Include my answers and changes</label>`;
    return html`<p>${about}</p>
      <label class="f"><span>link to this ${this.#isExact ? 'moment' : this.#edited ? 'lesson' : 'step'}</span>
        <input readonly .value=${this.#address} @focus=${whole} /></label>
      ${this.#stepAddress ? choice : nothing}
      <p class="note">${figure(this.#address.length)} characters. ${
        this.#copied === 'no'
          ? 'The browser refused to copy. Copy the link from the field.'
          : nothing
      } Save run writes a scenario file, which the command line also runs.</p>`;
  }

  #toggleExact = (): void => {
    [this.#isExact, this.#copied] = [!this.#isExact, ''];
    this.#changed();
  };

  async #copy(what: 'link' | 'embed', text: string): Promise<void> {
    this.#copied = (await copy(text)) ? what : 'no';
    this.#changed();
  }

  #save = (): void => {
    const { scenario } = this.#run ?? {};
    if (scenario) saveJson(`dynamo-run-${scenario.seed ?? 'run'}.json`, scenario);
  };
}
