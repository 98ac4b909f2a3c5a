/**
 * The speaker's own window beside the wall: what comes next, and the time. It belongs to the page
 * that opened it and draws from the same guide, so that it needs no address and no network.
 */

import type { App } from '../../state/app';
import { notLoaded } from '../../state/text';
import { isPresenting } from '../../state/ways';
import { originOf } from '../../state/whiteboard-origin';

/** The browser finds the same window by it, also after the wall was loaded again. */
const NAME = 'dynamo-speaker';
const SIZE = 'popup,width=760,height=620';
const BLOCKED = 'The browser blocked the speaker’s window. Allow pop-ups, then press S.';
const CLOSED = 'The speaker’s window is closed. S opens it again.';
const BLANK = 'about:blank';
const WATCH_MS = 500;

/** Returns nothing if the window shows another origin, such as the browser's error page. */
function documentOf(tab: Window): Document | undefined {
  try {
    return tab.document;
  } catch {
    return undefined;
  }
}

export interface WithSpeaker {
  speaker: Speaker;
}

export class Speaker {
  /** What the wall has to say of it; mostly nothing. */
  told = '';
  /** For a while the class is to look at the speaker. */
  isDark = false;
  #app: App;
  #tab: Window | null = null;
  /** The window's document when it was filled. A reload replaces it. */
  #filled: Document | undefined;
  /** There was a wall when somebody looked last. */
  #isUp = false;
  #watch: ReturnType<typeof setInterval> | undefined;
  /** Ends what fills the window. */
  #leave: () => void = () => {};

  constructor(app: App) {
    this.#app = app;
    app.ui.on('change', () => {
      // The talk goes on while a place opens, and on the whiteboard's copy of its run.
      if (app.ui.revisitedStep !== 'opening') {
        const isUp = app.guide.isPresented || originOf(app)?.to.isPresented === true;
        if (this.#isUp && !isUp) this.close();
        this.#isUp = isUp;
      }
      this.isDark &&= isPresenting(app);
    });
  }

  /** To be called by a click or a key: browsers open windows for people alone. */
  open(): void {
    if (this.#tab && !this.#tab.closed) this.#tab.focus();
    else this.#take(window.open('', NAME, SIZE));
  }

  #take(tab: Window | null): void {
    if (!tab) {
      this.#tell(BLOCKED);
      return;
    }
    this.#tab = tab;
    this.#tell('');
    this.#watch = setInterval(() => this.#look(), WATCH_MS);
    window.addEventListener('pagehide', this.#gone);
    window.addEventListener('hashchange', this.#gone);
    void this.#fill(tab);
  }

  /** The wall is over, and its speaker's window with it. */
  close(): void {
    const tab = this.#tab;
    this.#end();
    tab?.close();
    this.told = '';
    this.isDark = false;
  }

  darken(isDark = !this.isDark): void {
    this.isDark = isDark;
    this.#app.ui.changed();
  }

  async #fill(tab: Window): Promise<void> {
    try {
      this.#filled = tab.document;
      const { fill } = await import('./speaker-page');
      if (tab === this.#tab) this.#leave = fill(tab, { ...this.#app, speaker: this });
    } catch {
      this.close();
      this.#tell(notLoaded('The speaker’s window'));
    }
  }

  #look(): void {
    const tab = this.#tab;
    if (tab?.closed) {
      this.#end();
      this.#tell(CLOSED);
    } else if (tab) this.#refillIfReloaded(tab);
  }

  #refillIfReloaded(tab: Window): void {
    const document = documentOf(tab);
    if (document === this.#filled) return;
    // A reload may also open the wall's address there, which would start a second playground.
    if (document?.URL !== BLANK) {
      tab.location.replace(BLANK);
      return;
    }
    this.#leave();
    void this.#fill(tab);
  }

  /** The wall goes, perhaps to be loaded again: the window stays and says so. */
  #gone = (): void => this.#end();

  #end(): void {
    clearInterval(this.#watch);
    window.removeEventListener('pagehide', this.#gone);
    window.removeEventListener('hashchange', this.#gone);
    this.#tab = null;
    this.#leave();
    this.#leave = () => {};
  }

  #tell(text: string): void {
    this.told = text;
    this.#app.ui.changed();
  }
}
