/**
 * A scenario as text, where the guide is. The ring beside it always plays the last text without a
 * mistake; a mistake stands below its line, in the words of the command line.
 */

import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { EditorState, type StateEffect } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { html, nothing, type TemplateResult } from 'lit';
import { ROUNDING_MS } from '../../engine/actions';
import type { ScenarioError } from '../../engine/types';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { isOnSixNodes } from '../../state/content/subject';
import { siteOf } from '../../state/embed';
import { isFirstMinute, isWhiteboard } from '../../state/layout';
import { count } from '../../state/text';
import { adopt } from '../../ui/adopt';
import { save } from '../../ui/save';
import { sign } from '../../ui/sign';
import { appendEntry, type Entry } from './append';
import { help } from './help';
import { coloured, errorsOf, failures, margin, mistakes, type Shown, shown, tell } from './marks';
import { markOf, newOwn, type Own, owned, reviseOwn } from './own';
import { STARTER } from './starter';
import { laidOut } from './text';
import { undecidedPredictions } from './undecided';
import { unknownTerms } from './unknown-terms';
import styles from './writing.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'past'>;

/** Nobody is told of a mistake while still typing the word. */
const WAIT_MS = 400;
/** Completion lists no more names of nodes. */
const NODES_MAX = 200;

const KEPT_AS_DRAFT =
  'The editor has closed, because its text no longer describes the run. That text is under Examples.';

function isPlainJson(text: string): boolean {
  try {
    return Boolean(JSON.parse(text));
  } catch {
    return false;
  }
}

export class Writing {
  #app: Deps;
  #own: Own;
  #changed: () => void;
  #close: () => void;
  #view: EditorView;
  #removeStyles: () => void;
  #root: ShadowRoot | null;
  #mistake: ScenarioError | null = null;
  #warnings: string[] = [];
  /** Instead of the text, what its readers see in its place. */
  #isGuideShown = false;
  #timer = 0;
  #isStopped = false;
  /** This text is being opened, and no other run. */
  #isOpening = false;
  /** The run before the first change is kept, as any that is left. */
  #hasLeft = false;
  /** Whether the text became a new draft, because another tab had edited the old one. */
  #isCopy = false;
  /** Actions on the ring that are added to the text as soon as it is valid. */
  #pending: Entry[] = [];
  /** The run's entries that have been seen, as JSON. */
  #known = new Set<string>();
  /** The length of the run's scenario, which Undo shortens. */
  #keptLength = 0;
  readonly #manual: URL | null;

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
    const site = siteOf(host);
    this.#manual = site?.protocol.startsWith('http')
      ? new URL('manual/scenarios.html', site)
      : null;
    this.#newEntries();
    this.#view = new EditorView({
      ...(this.#root && { root: this.#root }),
      state: EditorState.create({ doc: this.#own.text, extensions: this.#extensions() }),
    });
    this.#removeStyles = adopt(this.#root, styles);
    app.ui.on('change', this.#moved);
    app.ui.on('reset', this.#opened);
    app.ui.on('command', this.#acted);
    window.addEventListener('pagehide', this.#keep);
    void this.#check();
    requestAnimationFrame(() => this.#view.focus());
  }

  get id(): string {
    return this.#own.id;
  }

  stop(): void {
    this.#isStopped = true;
    this.#keep();
    this.#app.ui.off('change', this.#moved);
    this.#app.ui.off('reset', this.#opened);
    this.#app.ui.off('command', this.#acted);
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
      help(() => {
        const { snap, frame } = this.#app.run;
        const nodes = snap?.ring.nodes.slice(0, NODES_MAX).map(({ name }) => name) ?? [];
        return { nodes, now: frame.now };
      }),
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
    if (this.#text !== this.#own.text) this.#revise({ text: this.#text });
  };

  #revise(change: Partial<Own>): void {
    const { id } = this.#own;
    this.#own = reviseOwn(this.#own, change);
    if (this.#own.id === id || this.#isStopped) return;
    this.#app.ui.adjust({ draft: this.#own.id });
    this.#isCopy = true;
  }

  #opened = (): void => {
    if (!this.#isOpening) this.#followRun();
  };

  /**
   * Rewrites the text after the whiteboard's Undo, or a change of its size. Any other run closes the
   * editor, and so does a text with a comment or an error, which then stays among the drafts.
   */
  #followRun(): void {
    if (!isWhiteboard(this.#app) || !isPlainJson(this.#text) || this.#mistake) {
      if (isWhiteboard(this.#app)) this.#app.ui.say(KEPT_AS_DRAFT);
      this.#close();
      return;
    }
    this.#newEntries();
    const insert = `${laidOut(JSON.parse(this.#app.run.kept) as ScenarioJson)}\n`;
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert } });
  }

  /** Returns the entries that the run's script has gained since the last call. */
  #newEntries(): Entry[] {
    const { script = [] } = JSON.parse(this.#app.run.kept) as ScenarioJson;
    const added = script.filter((entry) => !this.#known.has(JSON.stringify(entry)));
    this.#known = new Set(script.map((entry) => JSON.stringify(entry)));
    return added;
  }

  #acted = (): void => void this.#check();

  #append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const changes = this.#view.state.changes(appendEntry(this.#text, entry));
      const effects: StateEffect<unknown>[] = [];
      changes.iterChangedRanges((_a, _b, _c, end) => effects.push(EditorView.scrollIntoView(end)));
      this.#view.dispatch({ changes, effects, annotations: isolateHistory.of('full') });
    }
  }

  async #check(): Promise<void> {
    this.#keep();
    const text = this.#text;
    try {
      const told = await this.#app.session.ask('check', { text });
      // Ignore the result if the text has changed since.
      if (text !== this.#text || this.#isStopped) return;
      if (!this.#isOpening) this.#pending.push(...this.#newEntries());
      this.#mistake = 'place' in told ? told : null;
      this.#warnings = told.warnings;
      if ('place' in told) this.#show({ mistake: told });
      else if (this.#pending.length > 0) {
        this.#append(this.#pending.splice(0));
        return await this.#check();
      } else {
        const source = JSON.parse(told.scenario) as ScenarioJson;
        const entries = (source.script ?? []).map((entry, i) => ({ entry, place: told.lines[i] }));
        const unknown = [...told.unknown, ...unknownTerms(source, text)];
        unknown.sort((a, b) => a.place[0] - b.place[0]);
        this.#show({ mistake: null, unknown, undecided: [], entries });
        await this.#play(told.scenario, source);
        // An unknown name would also make its prediction fail.
        if (unknown.length === 0) this.#app.ui.guard(this.#checkPredictions(source, text));
      }
      this.#changed();
    } catch (error) {
      this.#app.ui.say(error);
    }
  }

  async #checkPredictions(source: ScenarioJson, text: string): Promise<void> {
    const isOutdated = (): boolean => this.#isStopped || text !== this.#text;
    const undecided = await undecidedPredictions(this.#app.session, source, text, isOutdated);
    if (isOutdated() || undecided.length === 0) return;
    this.#show({ undecided });
    this.#changed();
  }

  /** The ring goes on from its moment: what the new text does not change is not played again. */
  async #play(scenario: string, source: ScenarioJson): Promise<void> {
    const app = this.#app;
    const plays = markOf(source);
    const { title = '', script = [], until_ms } = source;
    const shown = JSON.parse(app.run.kept) as ScenarioJson;
    const isRunning = plays === markOf(shown);
    // A text that was only looked at is not listed among the user's own.
    if (!isRunning || owned().some(({ id }) => id === this.#own.id)) {
      this.#revise({ title: title || this.#own.title, plays });
    }
    if (isRunning) return;
    const isStarter = !this.#hasLeft && this.#text === STARTER;
    // What somebody has done with the ring is a run of its own.
    const hasActs = !isWhiteboard(app) && (shown.script ?? []).length > app.run.given;
    if (!this.#hasLeft || hasActs) app.past.leave();
    this.#hasLeft = true;
    const at_ms = isStarter ? 0 : Math.min(app.run.frame.now, Number(until_ms));
    // An edited whiteboard stays free play, unless it gets a guide, another duration or a later script.
    const staysFree =
      isWhiteboard(app) &&
      !source.guide &&
      until_ms === shown.until_ms &&
      script.every((entry) => entry.at_ms <= at_ms + ROUNDING_MS);
    const kind = staysFree ? { subject: app.run.subject, given: 0 } : { given: script.length };
    this.#isOpening = true;
    try {
      await app.actions.restore({ name: this.#own.title, scenario, at_ms, ...kind });
    } finally {
      this.#newEntries();
      this.#isOpening = false;
    }
    if (isStarter) app.playback.go();
  }

  #show(change: Partial<Shown>): void {
    const { frame, snap } = this.#app.run;
    const expects = snap?.state.expects ?? [];
    this.#view.dispatch({ effects: tell.of({ ...change, now: frame.now, expects }) });
  }

  /** Follows Undo. Redraws the marks when time passes an entry, or the result of an `expect` changes. */
  #moved = (): void => {
    const { kept } = this.#app.run;
    const wasUndone = isWhiteboard(this.#app) && kept.length < this.#keptLength;
    this.#keptLength = kept.length;
    if (wasUndone && !this.#isOpening) this.#followRun();
    if (this.#isStopped) return;
    const { entries, now, expects } = this.#view.state.field(shown);
    const results = this.#app.run.snap?.state.expects ?? [];
    const to = this.#app.run.frame.now;
    const [low, high] = [Math.min(now, to), Math.max(now, to)];
    const hasPassed = entries.some(({ entry }) => entry.at_ms > low && entry.at_ms <= high);
    if (hasPassed || JSON.stringify(results) !== JSON.stringify(expects)) this.#show({});
  };

  #goTo = (): void => {
    const marks = this.#view.state.field(shown);
    const [anchor] = (errorsOf(marks)[0] ?? failures(marks)[0])?.place ?? [];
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
    return this.#mistake ? 'The ring runs the last valid version of your text.' : '';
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
    const marks = this.#view.state.field(shown);
    const failed = failures(marks).length;
    const problems = [
      this.#mistake && '1 error',
      marks.unknown.length && count(marks.unknown.length, 'unknown name'),
      marks.undecided.length && count(marks.undecided.length, 'faulty prediction'),
      failed && `${count(failed, 'expectation')} failed`,
    ];
    const problem = problems.find(Boolean);
    const state = problem
      ? html`<span>${sign('bad')}${problem}</span><button class="quiet" @click=${this.#goTo}
          >Go to it<kbd>F8</kbd></button>`
      : html`<span>${sign('ok')}The ring runs this text</span>`;
    const href = this.#manual?.href;
    const manual = href && html`<a href=${href} target="_blank">Scenario manual</a>`;
    return html`<div class="edf">${state}<span class="gap"></span>
      <button class="btn" title="Run from the start (Ctrl Enter)" @click=${this.#replay}
        >Run again</button>
      <button class="btn" title="Save as a file (Ctrl S)" @click=${this.#save}>Save</button>
      ${this.#warnings.map((text) => html`<p class="warning" role="status"><b>Warning</b> ${text}.</p>`)}
      ${this.#isCopy ? html`<p class="warning" data-announce>Another tab has changed this scenario, so your text is now a separate copy.</p>` : nothing}
      <p class="tip">${this.#tip()} ${manual ?? nothing}</p></div>`;
  }

  #tip(): TemplateResult | string {
    const { length } = this.#pending;
    if (length > 0) return `${count(length, 'action')} will be added when the text is valid.`;
    if (this.#app.ui.isPhone) return '';
    return html`<kbd>Ctrl Space</kbd> completes, and <kbd>F1</kbd> or hovering explains a field.
      Your actions on the ring are added to the script.`;
  }
}

/** As its author typed it, where nobody has acted since; else as the engine has it. */
function ownOf(app: Deps): Own {
  const scenario = JSON.parse(app.run.kept) as ScenarioJson;
  const mark = markOf(scenario);
  const typed = owned().find(({ plays }) => plays === mark);
  if (typed) return typed;
  const isOpening = isFirstMinute(app) || isOnSixNodes(app.run.subject);
  if (isOpening && !scenario.script?.length) {
    return owned().find(({ text }) => text === STARTER) ?? newOwn('My scenario', STARTER);
  }
  return newOwn(scenario.title || 'My scenario', `${laidOut(scenario)}\n`);
}
