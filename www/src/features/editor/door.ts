/**
 * The ways on which a scenario that people have comes into the page: a file that is dropped,
 * opened or pasted, or a text. The engine reads it, as the command line does. What has a mistake
 * is opened as a text, with the mistake at its place.
 */

import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Subject } from '../../state/content/subject';
import { openGuide } from '../../state/open-guide';
import { notLoaded } from '../../state/text';
import { newOwn, type Own, owned } from './own';
import type { Writing } from './writing';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'past' | 'guide'>;

/** A script begins so long before its first act: time to see the ring at rest. */
const BEFORE_MS = 300;
/** A scenario begins with a brace, with a comment, or with what set it off elsewhere. */
const LIKE_JSON = /^\s*(\{|\/[/*]|```)/;
/** The search of the menu is none of them: a scenario that is pasted there is not looked for. */
const TAKES_TEXT = 'input:not([type=search]), textarea, [contenteditable=true]';
const KINDS = '.json,.jsonc,.json5,.txt,application/json,text/plain';

/** A scenario begins as its makers meant it: with its guide, or shortly before its first act. */
export async function begin(app: Deps, scenario: ScenarioJson, subject: Subject): Promise<void> {
  if (scenario.guide) return openGuide(app, scenario);
  await app.actions.load(scenario, subject);
  const acts = (scenario.script ?? []).map((entry) => entry.at_ms);
  if (acts.length) await app.playback.seek(Math.min(...acts) - BEFORE_MS);
  app.playback.go();
}

export class Door {
  /** The text that is open where the guide is. */
  writing: Writing | null = null;
  #app: Deps;
  #host: HTMLElement;

  constructor(app: Deps, host: HTMLElement) {
    this.#app = app;
    this.#host = host;
    // Before an editor, or the browser, takes a file for something else.
    host.addEventListener('dragover', this.#over, true);
    host.addEventListener('drop', this.#dropped, true);
    window.addEventListener('paste', this.#pasted);
  }

  stop(): void {
    this.close();
    this.#host.removeEventListener('dragover', this.#over, true);
    this.#host.removeEventListener('drop', this.#dropped, true);
    window.removeEventListener('paste', this.#pasted);
  }

  close = (): void => {
    this.writing?.stop();
    this.writing = null;
    this.#app.ui.adjust({ draft: null });
  };

  /** Asks for a file. */
  pick = (): void => {
    const input = document.createElement('input');
    Object.assign(input, { type: 'file', accept: KINDS });
    input.addEventListener('change', () =>
      this.#app.ui.guard(this.#read([...(input.files ?? [])])),
    );
    input.click();
  };

  /** The last of them stays open; all are in the menu. */
  async #read(files: readonly File[]): Promise<void> {
    const { readScenario } = await import('../../state/scenario-files');
    for (const file of files) {
      await this.open(newOwn(file.name.replace(/\.\w+$/, ''), await readScenario(file)));
    }
  }

  /** Plays it, or shows what hinders that. */
  async open(listed: Own): Promise<void> {
    const { openOwn } = await import('./open-own');
    await openOwn(this.#app, listed, (scenario, subject) => begin(this.#app, scenario, subject));
  }

  /** Opens the editor on a stored draft, or else on the run's text. Returns the draft's id. */
  async edit(draft: string): Promise<string> {
    const { Writing } = await import('./writing').catch(() => {
      throw new Error(notLoaded('The editor'));
    });
    const { ui } = this.#app;
    const own = owned().find(({ id }) => id === draft) ?? null;
    this.writing = new Writing(this.#app, this.#host, own, () => ui.changed(), this.close);
    ui.emit('step');
    return this.writing.id;
  }

  #over = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
  };

  #dropped = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (!files.length) return;
    event.preventDefault();
    event.stopPropagation();
    this.#app.ui.guard(this.#read(files));
  };

  /** Where nothing else takes it; a search for scenarios takes none either. */
  #pasted = (event: ClipboardEvent): void => {
    const path = event.composedPath();
    const isHere = path[0] === document.body ? this.#app.ui.isWhole : path.includes(this.#host);
    const isField = path.some((at) => at instanceof Element && at.matches(TAKES_TEXT));
    if (event.defaultPrevented || isField || !isHere) return;
    const files = [...(event.clipboardData?.files ?? [])];
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (!files.length && !LIKE_JSON.test(text)) return;
    event.preventDefault();
    this.#app.ui.guard(files.length ? this.#read(files) : this.open(newOwn('My scenario', text)));
  };
}
