/**
 * `<dynamo-playground>`: starts the session that the URL or the attributes ask for, handles
 * the keyboard, and exposes the scripting API as `playground`.
 */

import { LitElement, nothing, type TemplateResult, unsafeCSS } from 'lit';
import { type RingLink, readLink } from '../engine/link';
import { goOn, joinClass, sitIn } from '../features/classroom/entry';
import { leadsToSeat } from '../features/classroom/seat';
import { enterLab } from '../features/lab/entry';
import { lessonDeed } from '../features/lessons/keys';
import { type App, createApp } from '../state/app';
import { FIRST_MINUTE } from '../state/content/scenarios';
import { deedOfPress, FIELDS } from '../state/keys';
import { isLayoutName, isLearn, storedLayout } from '../state/layout';
import { formerName, remember } from '../state/rings';
import { UiState } from '../state/ui-state';
import { withoutLandmarks } from '../ui/landmarks';
import { THEMES } from '../ui/theme';
import { announce } from './announce';
import { deedsOf } from './deeds';
import { face } from './face';
import { Layout } from './layout';
import { Parts } from './parts';
import type { Playground, Theme } from './public';
import { Steps } from './steps';
import styles from './styles.css?inline';
import { grant, type Wish } from './wish';

const wasReloaded = (): boolean =>
  performance.getEntriesByType('navigation').some((one) => Reflect.get(one, 'type') === 'reload');

export class DynamoPlayground extends LitElement {
  static override styles = [unsafeCSS(styles)];

  /** The same one for as long as the page lives, whatever it opens. */
  readonly playground: Playground = face(() => {
    if (!this.#isBegun && this.isConnected) this.#begin();
    return this.#parts?.app;
  });
  /** Its ring begins when it comes into sight. */
  #isBegun = false;
  #parts!: Parts;
  #layout = new Layout(() => this.requestUpdate());
  #theme: Theme = 'dark';
  #letters = true;
  #connection?: AbortController;
  #sized = new ResizeObserver(() => this.#measure());
  #forced = matchMedia('(forced-colors: active)');
  #steps = new Steps(() => this.#parts.app);
  #recoloured = () => this.#isBegun && this.#parts.views.themed();
  #seen = new IntersectionObserver((entries) => {
    const isSeen = entries.at(-1)?.isIntersecting ?? true;
    if (isSeen && !this.#isBegun) this.#begin();
    if (this.#isBegun) this.#parts.app.playback.player.see(isSeen);
  });

  /** Address, history and what the browser keeps are its own. */
  get isWhole(): boolean {
    return this.hasAttribute('page');
  }

  /** What it is to show; the page's own ring where it does not say. */
  protected wish(): Wish {
    return {};
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#sized.observe(this);
    this.#seen.observe(this);
    if (this.isWhole) {
      this.#begin();
      window.addEventListener('hashchange', this.#linked);
      this.#steps.start();
    }
    this.#forced.addEventListener('change', this.#recoloured);
    window.addEventListener('keydown', this.#keys);
    this.#connection = new AbortController();
    if (!this.isWhole || parent !== window) this.#embed(this.#connection.signal).catch(() => {});
  }

  async #embed(signal: AbortSignal): Promise<void> {
    const { fixHeight, followLinks, submitForms } = await import('./embedded');
    if (parent !== window) submitForms(this.renderRoot, signal);
    const open = (scenario: string) => {
      this.playground.ready.then(() => this.show({ scenario })).catch(() => {});
    };
    if (this.isWhole) return;
    fixHeight(this, signal);
    followLinks(this, open, signal);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#connection?.abort();
    this.#sized.disconnect();
    this.#forced.removeEventListener('change', this.#recoloured);
    window.removeEventListener('keydown', this.#keys);
    window.removeEventListener('hashchange', this.#linked);
    this.#steps.stop();
    this.#seen.disconnect();
    if (this.#isBegun) this.#parts.stop();
    this.#isBegun = false;
  }

  #measure(): void {
    if (!this.#isBegun || this.#parts.app.ui.width === this.clientWidth) return;
    this.#parts.app.ui.width = this.clientWidth;
    this.requestUpdate();
  }

  /** As the address says: a node of a real ring, or a simulated one. */
  #begin(): void {
    let link: RingLink | null = null;
    let trouble: unknown = null;
    try {
      if (this.isWhole) link = readLink(location.hash);
    } catch (error) {
      trouble = error;
    }
    this.#start(link);
    // What is loaded first wipes away what was said before.
    if (trouble)
      this.#parts.app.session.ready.then(() => this.#parts.app.ui.say(trouble)).catch(() => {});
  }

  /** Somebody put another ring's link into this very tab. */
  #linked = (): void => {
    this.#parts.stop();
    this.#begin();
  };

  #goTo(fragment: string): void {
    history.pushState(null, '', fragment || location.pathname + location.search);
    this.#linked();
  }

  #start(link: RingLink | null): void {
    const app = createApp(new UiState(this.isWhole), link);
    app.ui.width = this.clientWidth;
    const { layout } = this.wish();
    if (link || (this.isWhole && leadsToSeat())) app.ui.layout = 'explore';
    else if (isLayoutName(layout)) app.ui.layout = layout;
    else app.ui.layout = this.isWhole ? storedLayout() : 'learn';
    app.past.onLeave = this.#steps.parted;
    announce(app, this);
    this.#parts = new Parts(app, this, (fragment) => this.#goTo(fragment));
    this.#layout.show(this.#parts);
    this.#isBegun = true;
    app.session.open(link ? this.#join(this.#parts, link) : this.#open(app));
    app.playback.player.start();
  }

  /** The run or the class that the address leads to, what was asked for, or the page's own ring. */
  async #open(app: App): Promise<void> {
    if (this.isWhole && leadsToSeat()) return sitIn(app, this.shadowRoot);
    if (this.isWhole) goOn(app, this.shadowRoot);
    let trouble: unknown = null;
    const wish = this.wish();
    if (this.isWhole && location.hash.startsWith('#run=')) {
      try {
        const { openRun } = await import('../state/share');
        const before = app.past.runs.recall();
        if (before) app.past.runs.leave(before);
        await openRun(app, location.hash);
        // Whatever is opened next is not what the address leads to.
        const leave = () => history.replaceState(null, '', location.pathname + location.search);
        app.ui.on('opened', leave, { once: true });
        return;
      } catch (error) {
        trouble = error;
      }
    }
    // After a reload the lesson continues, although the address still names its beginning.
    if (!trouble && wish.lesson && this.isWhole && wasReloaded() && (await app.past.recall()))
      return;
    const isAsked = Boolean(wish.scenario || wish.lesson);
    if (trouble || (!isAsked && !(await app.past.recall()))) {
      const isGuided = isLearn(app) && !wish.view;
      await app.actions.load(isGuided ? FIRST_MINUTE : app.run.source);
      if (!isGuided) app.playback.play();
    }
    if (trouble) app.ui.say(trouble);
    else await this.show(wish);
  }

  /** What cannot be shown is told, beside what is shown already. */
  protected async show(wish: Wish): Promise<void> {
    if (!this.#isBegun) return;
    const { app } = this.#parts;
    if (app.ui.notice) app.ui.dismissNotice();
    try {
      await grant(app, wish);
      if (wish.lab) await enterLab(app, this, wish.lab);
    } catch (error) {
      if (!app.run.snap && !app.run.fatal) await app.actions.load(app.run.source);
      app.ui.say(error);
    }
  }

  async #join({ app, real }: Parts, link: RingLink): Promise<void> {
    try {
      const name = await app.actions.join(formerName(link.ring));
      remember(link, name);
      await joinClass(app, link, this.shadowRoot);
      // For whoever embeds the page: what to call this tab is theirs to say.
      const detail = { name, ring: link.ring };
      this.dispatchEvent(new CustomEvent('dynamo-node', { detail, bubbles: true }));
    } catch (error) {
      if (this.#parts.app === app) real?.refuse(error);
      throw error;
    }
  }

  protected override updated(_changed: Map<PropertyKey, unknown>): void {
    if (!this.#isBegun) return;
    if (!this.isWhole) withoutLandmarks(this.renderRoot);
    this.#parts.rendered();
  }

  protected override render(): TemplateResult | typeof nothing {
    if (!this.#isBegun) return nothing;
    return this.#layout.template({
      theme: this.#theme,
      letters: this.#letters,
      setTheme: this.setTheme,
      setLetters: (on) => {
        this.#letters = on;
        this.requestUpdate();
      },
    });
  }

  protected setTheme = (theme: Theme): void => {
    this.#theme = THEMES.includes(theme) ? theme : 'dark';
    this.dataset.theme = this.#theme;
    this.#recoloured();
    this.requestUpdate();
  };

  #keys = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    const path = event.composedPath();
    const at = path[0] as Element;
    if (at === document.body ? !this.isWhole : !path.includes(this)) return;
    const press = {
      key: event.key,
      code: event.code,
      shift: event.shiftKey,
      typing: at.matches?.(FIELDS) ?? false,
      onButton: at.matches?.('button, summary, input, [role=tab]') ?? false,
      onStage: path.some((part) => part instanceof Element && part.classList.contains('stage')),
    };
    const focused = this.shadowRoot?.activeElement?.closest<SVGElement>('[data-node]');
    const deeds = deedsOf(this.#parts, Number(focused?.dataset.node ?? -1));
    const act = lessonDeed(press, this.#parts.app) ?? deedOfPress(press, deeds, this.#letters);
    if (!act) return;
    event.preventDefault();
    act();
  };
}
