/**
 * A scenario as text, where the guide is. The ring beside it always plays the last text without a
 * mistake; a mistake stands below its line, in the words of the command line.
 */

import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { html, type TemplateResult } from 'lit';
import type { ScenarioError } from '../../engine/types';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { adopt } from '../../ui/adopt';
import { save } from '../../ui/save';
import { sign } from '../../ui/sign';
import { coloured, margin, mistakes, type Shown, shown, tell } from './marks';
import { keepOwn, markOf, newOwn, type Own, owned } from './own';
import { laidOut } from './text';
import styles from './writing.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'past'>;

/** Nobody is told of a mistake while still typing the word. */
const WAIT_MS = 400;

export class Writing {
  #app: Deps;
  #own: Own;
  #changed: () => void;
  #close: () => void;
  #view: EditorView;
  #removeStyles: () => void;
  #root: ShadowRoot | null;
  #mistake: ScenarioError | null = null;
  /** Instead of the text, what its readers see in its place. */
  #isGuideShown = false;
  #timer = 0;
  /** This text is being opened, and no other run. */
  #isOpening = false;
  /** The run before the first change is kept, as any that is left. */
  #hasLeft = false;

  /** Without a text of one's own, that of the run in view. */
  constructor(
    app: Deps,
    host: HTMLElement,
    own: Own | null,
    changed: () => void,
    close: () => void,
  ) {
    this.#app = app;
    this.#changed = changed;
    this.#close = close;
    this.#own = own ?? ownOf(app);
    this.#root = host.shadowRoot;
    this.#view = new EditorView({
      ...(this.#root && { root: this.#root }),
      state: EditorState.create({ doc: this.#own.text, extensions: this.#extensions() }),
    });
    this.#removeStyles = adopt(this.#root, styles);
    app.ui.on('change', this.#moved);
    app.ui.on('opened', this.#opened);
    window.addEventListener('pagehide', this.#keep);
    void this.#check();
    requestAnimationFrame(() => this.#view.focus());
  }

  stop(): void {
    this.#keep();
    this.#app.ui.off('change', this.#moved);
    this.#app.ui.off('opened', this.#opened);
    window.removeEventListener('pagehide', this.#keep);
    this.#view.destroy();
    this.#removeStyles();
  }

  #extensions() {
    const act = (deed: () => void) => () => {
      deed();
      return true;
    };
    const keys = [
      { key: 'F8', run: act(this.#goTo) },
      { key: 'Mod-.', run: act(this.#repair) },
      { key: 'Mod-Enter', run: act(this.#replay) },
      { key: 'Mod-s', run: act(this.#save) },
      // From here the keys of the page work again.
      { key: 'Escape', run: act(() => this.#root?.querySelector<HTMLElement>('.edh')?.focus()) },
    ];
    return [
      ...[margin, lineNumbers(), history(), coloured, mistakes(this.#repair)],
      keymap.of([...keys, ...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({
        'aria-label': 'The scenario as text',
        spellcheck: 'false',
      }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) this.#typed();
      }),
    ];
  }

  get #text(): string {
    return this.#view.state.doc.toString();
  }

  #typed(): void {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => void this.#check(), WAIT_MS);
  }

  /** What was typed and not kept yet. */
  #keep = (): void => {
    clearTimeout(this.#timer);
    if (this.#text === this.#own.text) return;
    this.#own = { ...this.#own, text: this.#text };
    keepOwn(this.#own);
  };

  /** Another run has taken the place of the one that is written here. */
  #opened = (): void => {
    if (!this.#isOpening) this.#close();
  };

  async #check(): Promise<void> {
    this.#keep();
    const text = this.#text;
    try {
      const told = await this.#app.session.ask('check', { text });
      // Whoever has typed on is told of the newer text.
      if (text !== this.#text) return;
      this.#mistake = 'place' in told ? told : null;
      if ('place' in told) this.#show({ mistake: told });
      else {
        const source = JSON.parse(told.scenario) as ScenarioJson;
        const entries = (source.script ?? []).map((entry, i) => ({ entry, place: told.lines[i] }));
        this.#show({ mistake: null, entries });
        await this.#play(told.scenario, source);
      }
      this.#changed();
    } catch (error) {
      this.#app.ui.say(error);
    }
  }

  /** The ring goes on from its moment: what the new text does not change is not played again. */
  async #play(scenario: string, source: ScenarioJson): Promise<void> {
    const app = this.#app;
    const plays = markOf(source);
    const { title = '', script = [], until_ms } = source;
    const shown = JSON.parse(app.run.kept) as ScenarioJson;
    if (plays === markOf(shown)) return;
    // What somebody has done with the ring is a run of its own.
    const hasActs = (shown.script ?? []).length > app.run.given;
    if (!this.#hasLeft || hasActs) app.past.leave();
    this.#hasLeft = true;
    this.#own = { ...this.#own, title: title || this.#own.title, plays };
    keepOwn(this.#own);
    const at_ms = Math.min(app.run.frame.now, Number(until_ms));
    this.#isOpening = true;
    try {
      await app.actions.restore({ name: this.#own.title, scenario, given: script.length, at_ms });
    } finally {
      this.#isOpening = false;
    }
  }

  #show(change: Partial<Shown>): void {
    this.#view.dispatch({ effects: tell.of({ ...change, now: this.#app.run.frame.now }) });
  }

  /** Time has moved on; it is drawn anew only where that passes an entry of the script. */
  #moved = (): void => {
    const { entries, now } = this.#view.state.field(shown);
    const to = this.#app.run.frame.now;
    const [low, high] = [Math.min(now, to), Math.max(now, to)];
    if (entries.some(({ entry }) => entry.at_ms > low && entry.at_ms <= high)) this.#show({});
  };

  #goTo = (): void => {
    const [anchor] = this.#view.state.field(shown).mistake?.place ?? [];
    if (anchor === undefined) return;
    this.#view.dispatch({ selection: { anchor }, scrollIntoView: true });
    this.#view.focus();
  };

  #repair = (): void => {
    const { mistake } = this.#view.state.field(shown);
    const insert = mistake?.nearest;
    if (!mistake || !insert) return;
    const [from, to] = mistake.place;
    this.#view.dispatch({ changes: { from, to, insert } });
    this.#view.focus();
    clearTimeout(this.#timer);
    void this.#check();
  };

  #replay = (): void => {
    const replay = async () => {
      await this.#app.playback.seek(0);
      this.#app.playback.go();
    };
    replay().catch(this.#app.ui.say);
  };

  #save = (): void => {
    const name = this.#own.title.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 60) || 'scenario';
    save(`${name}.json`, new Blob([this.#text], { type: 'application/json' }));
  };

  /** What stands under the ring while it plays another text than the one that is seen. */
  get sentence(): string {
    return this.#mistake ? 'The ring plays your last text without a mistake.' : '';
  }

  /** `guide` is what stands there for readers. */
  template(guide: () => TemplateResult): TemplateResult {
    const tab = (name: string, isGuide: boolean) => {
      const choose = () => {
        this.#isGuideShown = isGuide;
        this.#changed();
      };
      return html`<button aria-pressed=${this.#isGuideShown === isGuide} @click=${choose}
        >${name}</button>`;
    };
    return html`<div class="writing"><div class="edh" tabindex="-1"><h2>${this.#own.title}</h2>
        <span class="seg">${tab('Text', false)}${tab('Guide', true)}</span>
        <button class="btn" @click=${this.#close}>Close</button></div>
      ${this.#isGuideShown ? guide() : html`${this.#view.dom} ${this.#foot()}`}</div>`;
  }

  #foot(): TemplateResult {
    const state = this.#mistake
      ? html`<span>${sign('bad')}1 mistake</span><button class="quiet" @click=${this.#goTo}
          >Go to it<kbd>F8</kbd></button>`
      : html`<span>${sign('ok')}The ring plays this text</span>`;
    return html`<div class="edf">${state}<span class="gap"></span>
      <button class="btn" title="From the start (Ctrl Enter)" @click=${this.#replay}
        >Play again</button>
      <button class="btn" title="As a file (Ctrl S)" @click=${this.#save}>Save</button></div>`;
  }
}

/** As its author typed it, where nobody has acted since; else as the engine has it. */
function ownOf({ run: { kept } }: Deps): Own {
  const scenario = JSON.parse(kept) as ScenarioJson;
  const mark = markOf(scenario);
  const typed = owned().find(({ plays }) => plays === mark);
  if (typed) return typed;
  return newOwn(scenario.title || 'My scenario', `${laidOut(scenario)}\n`);
}
