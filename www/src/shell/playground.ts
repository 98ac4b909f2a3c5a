/**
 * `<dynamo-playground>`: starts the session that the URL or the attributes ask for, handles
 * the keyboard, and exposes the scripting API as `playground`.
 */

import { html, LitElement, nothing, type TemplateResult, unsafeCSS } from 'lit';
import type { RingLink } from '../engine/link';
import { goOn, sitIn } from '../features/classroom/entry';
import { leadsToSeat } from '../features/classroom/seat';
import { lessonDeed } from '../features/lessons/keys';
import { type App, createApp } from '../state/app';
import { pressOf } from '../state/key-press';
import { deedOfPress } from '../state/keys';
import { isLayoutName, storedLayout } from '../state/layout';
import { withoutPunctuation } from '../state/punctuation';
import { takeLink } from '../state/ring-address';
import { sourceOf } from '../state/runs';
import { openShop } from '../state/shop';
import { notLoaded } from '../state/text';
import { type GuideExit, UiState } from '../state/ui-state';
import { guardComposition } from '../ui/composition';
import { withoutLandmarks } from '../ui/landmarks';
import { followTextScale } from '../ui/text-scale';
import { THEMES } from '../ui/theme';
import { Address, placeOf } from './address';
import { announce } from './announce';
import { deedsOf, storyAction } from './deeds';
import { either, face } from './face';
import { keepKeys } from './host-keys';
import { Layout } from './layout';
import type { OpenRing } from './live-ring';
import { Parts } from './parts';
import { printInLight } from './print';
import type { Playground, Theme } from './public';
import { followVisit } from './ring-visit';
import styles from './styles.css?inline';
import { surviveTranslation } from './translation';
import { grant, openDefault, type Wish } from './wish';

/** Whether the page was reloaded, or reached by Back, Forward or a link of its live ring. */
const isReturnVisit = (): boolean =>
  document.referrer.startsWith(`${location.origin}${location.pathname}?live`) ||
  performance.getEntriesByType('navigation').some((one) => Reflect.get(one, 'type') !== 'navigate');

export class DynamoPlayground extends LitElement {
  static override styles = [unsafeCSS(styles)];

  /** The same one for as long as the page lives, whatever it opens. */
  readonly playground: Playground = either(
    face(() => {
      if (!this.#isBegun && !this.#opening && this.isConnected) this.#begin();
      return this.#parts?.app;
    }),
    () => this.#opening?.then(({ playground }) => playground) ?? null,
  );
  /** Set by a page of this playground that shows a guide in an element of its own. */
  guideExit: GuideExit | null = null;
  /** Whether the simulator runs. Its ring begins when it comes into sight. */
  #isBegun = false;
  /** A live ring replaces the simulator, once its code has loaded. */
  #opening: Promise<OpenRing> | null = null;
  #live: OpenRing['page'] | null = null;
  #isLiveMissing = false;
  #stopFollowing: (() => void) | null = null;
  #parts!: Parts;
  #layout = new Layout(() => this.requestUpdate());
  #theme: Theme = 'dark';
  #letters = true;
  #connection?: AbortController;
  #sized = new ResizeObserver(() => this.#measure());
  #forced = matchMedia('(forced-colors: active)');
  #address: Address | null = null;
  /** Whether this document has shown another ring before. */
  #isRestarted = false;
  #recoloured = () => (this.#isBegun ? this.#parts.views : this.#live)?.themed();
  #restyled = (): void => {
    this.#recoloured();
    this.requestUpdate();
  };
  #seen = new IntersectionObserver((entries) => {
    const isSeen = entries.at(-1)?.isIntersecting ?? true;
    if (isSeen && !this.#isBegun && !this.#opening) this.#begin();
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
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    followTextScale(this.renderRoot as ShadowRoot, this.#restyled, signal);
    guardComposition(this, { signal });
    this.#sized.observe(this);
    this.#seen.observe(this);
    if (this.isWhole) {
      this.#begin();
      window.addEventListener('hashchange', this.#linked);
    }
    this.#forced.addEventListener('change', this.#recoloured);
    const keyboard: HTMLElement | Window = this.isWhole ? window : this;
    keyboard.addEventListener('keydown', this.#keys as EventListener, { signal });
    if (!this.isWhole) keepKeys(this, signal);
    printInLight(this, signal);
    surviveTranslation(this.renderRoot, signal);
    if (!this.isWhole || parent !== window) this.#embed(signal).catch(() => {});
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
    window.removeEventListener('hashchange', this.#linked);
    this.#seen.disconnect();
    this.#end();
  }

  #end(): void {
    if (this.#isBegun) this.#parts.stop();
    this.#address?.stop();
    this.#address = null;
    this.#stopFollowing?.();
    this.#live?.stop();
    this.#isBegun = false;
    this.#live = null;
    this.#opening = null;
  }

  #measure(): void {
    const ui = this.#isBegun ? this.#parts.app.ui : this.#live?.ring.ui;
    if (!ui || ui.width === this.clientWidth) return;
    ui.width = this.clientWidth;
    this.requestUpdate();
  }

  /** As the address says: a live ring, or a simulated one. */
  #begin(): void {
    let link: RingLink | null = null;
    let trouble: unknown = null;
    try {
      const address = withoutPunctuation(location.href);
      if (this.isWhole && address !== location.href) history.replaceState(null, '', address);
      if (this.isWhole) link = takeLink();
    } catch (error) {
      trouble = error;
    }
    const watches = this.isWhole && new URLSearchParams(location.search).has('live');
    if (link || (watches && !location.hash)) {
      this.#openLive(link, watches);
      return;
    }
    this.#start();
    // What is loaded first wipes away what was said before.
    if (trouble)
      this.#parts.app.session.ready.then(() => this.#parts.app.ui.say(trouble)).catch(() => {});
  }

  /** Replaces the page with the one that the address now leads to. */
  #linked = (): void => {
    this.#end();
    this.#isRestarted = true;
    this.#begin();
  };

  #openLive(link: RingLink | null, watches: boolean): void {
    const opening = import('./live-ring').then(({ openRing }): OpenRing | Promise<never> => {
      if (this.#opening !== opening)
        return Promise.reject(new Error('The page has left the ring.'));
      const open = openRing(this, link, watches, this.#linked);
      this.#live = open.page;
      return open;
    });
    this.#opening = opening;
    this.#stopFollowing = followVisit({ close: () => this.#end(), reopen: this.#linked });
    this.#isLiveMissing = false;
    opening
      .catch(() => {
        this.#isLiveMissing = this.#opening === opening;
      })
      .finally(() => this.requestUpdate());
    this.requestUpdate();
  }

  #start(): void {
    const app = createApp(new UiState(this.isWhole));
    app.ui.width = this.clientWidth;
    app.ui.guideExit = this.guideExit;
    const { layout, explore } = this.wish();
    if (this.isWhole && leadsToSeat()) app.ui.layout = 'explore';
    else if (isLayoutName(layout)) app.ui.layout = layout;
    else app.ui.layout = this.isWhole ? storedLayout() : 'learn';
    app.ui.chosenLayout = app.ui.layout;
    if (typeof explore === 'string') app.ui.layout = 'explore';
    announce(app, this);
    this.#parts = new Parts(app, this);
    this.#layout.show(this.#parts);
    this.#isBegun = true;
    app.session.open(this.#open(app));
    if (this.isWhole && !leadsToSeat()) this.#address = new Address(this.#parts);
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
        const leave = () =>
          history.replaceState(history.state, '', location.pathname + location.search);
        app.ui.on('opened', leave, { once: true });
        return;
      } catch (error) {
        trouble = error;
      }
    }
    if (!trouble && (await this.#isResumable(app, wish)) && (await app.past.recall())) return;
    const isAsked =
      Boolean(wish.scenario || wish.lesson || wish.puzzle) || typeof wish.explore === 'string';
    if (trouble || (!isAsked && !(await app.past.recall()))) {
      // A returning visitor who prefers Explore's layout gets the shop.
      const isExploring = this.isWhole && app.ui.layout === 'explore' && !wish.layout && !wish.view;
      await (isExploring ? openShop(app) : openDefault(app, Boolean(wish.view)));
    }
    if (trouble) app.ui.say(trouble);
    else await this.show(wish);
  }

  /** After a reload the run continues, although the address names only its beginning. */
  async #isResumable(app: App, wish: Wish): Promise<boolean> {
    const saved = this.isWhole && (this.#isRestarted || isReturnVisit()) && app.past.runs.recall();
    if (!saved) return false;
    const [[name, value] = []] = Object.entries(await placeOf(sourceOf(saved)));
    return name !== undefined && wish[name as keyof Wish] === value;
  }

  /** What cannot be shown is told, beside what is shown already. */
  protected async show(wish: Wish): Promise<void> {
    if (!this.#isBegun) return;
    const { app } = this.#parts;
    if (app.ui.notice) app.ui.dismissNotice();
    try {
      await grant(this.#parts, wish);
    } catch (error) {
      if (!app.run.snap && !app.run.fatal) await app.actions.load(app.run.source);
      app.ui.say(error);
    }
  }

  protected override updated(_changed: Map<PropertyKey, unknown>): void {
    this.#live?.rendered();
    if (!this.#isBegun) return;
    if (!this.isWhole) withoutLandmarks(this.renderRoot);
    this.#parts.rendered();
    this.#address?.update();
  }

  protected override render(): TemplateResult | typeof nothing {
    if (this.#isLiveMissing) return html`<p role="alert">${notLoaded('The live ring')}</p>`;
    const page = this.#isBegun ? this.#layout : this.#live;
    if (!page) return nothing;
    return page.template({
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
    this.#restyled();
  };

  #keys = (event: KeyboardEvent): void => {
    const press = pressOf(event);
    const isOurs = event.composedPath().includes(this) || event.target === document.body;
    if (event.defaultPrevented || !press || !isOurs) return;
    const focused = this.shadowRoot?.activeElement?.closest<SVGElement>('[data-node]');
    const node = Number(focused?.dataset.node ?? -1);
    const act = this.#isBegun
      ? (storyAction(press, this.#parts.app) ??
        lessonDeed(press, this.#parts.app) ??
        deedOfPress(press, deedsOf(this.#parts, node), this.#letters))
      : this.#live?.shortcut(press, node, this.#letters);
    if (!act) return;
    event.preventDefault();
    act();
  };
}
