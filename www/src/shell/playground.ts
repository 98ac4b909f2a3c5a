/**
 * `<dynamo-playground>`: starts the session that the URL or the attributes ask for, handles
 * the keyboard, and exposes the scripting API as `playground`.
 */

import { html, LitElement, nothing, type TemplateResult, unsafeCSS } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { RingLink } from '../engine/link';
import { goOn, sitIn } from '../features/classroom/entry';
import { leadsToSeat } from '../features/classroom/seat';
import { type App, createApp } from '../state/app';
import { pressOf } from '../state/key-press';
import { actionFor } from '../state/keys';
import { isLayoutName } from '../state/layout';
import { withoutPunctuation } from '../state/punctuation';
import { takeLink } from '../state/ring-address';
import { takeServerSecret } from '../state/server-secret';
import { tabMemory } from '../state/tab-memory';
import { notLoaded } from '../state/text';
import { type Excerpt, type GuideExit, UiState } from '../state/ui-state';
import { isPresenting } from '../state/ways';
import { guardComposition } from '../ui/composition';
import { guardDoublePress } from '../ui/double-press';
import { withoutLandmarks } from '../ui/landmarks';
import { followTextScale } from '../ui/text-scale';
import { themeSettings } from '../ui/theme-menu';
import { applyToDocument, ThemeSetting } from '../ui/theme-setting';
import { announce } from './announce';
import { Announcer } from './announcer';
import { openExcerpt } from './excerpt';
import { either, face } from './face';
import { FocusKeeper } from './focus-keeper';
import { keepKeys } from './host-keys';
import { keyHandlers } from './keys';
import { Layout } from './layout';
import { layoutWidth } from './layout-width';
import type { OpenRing } from './live-ring';
import { Address } from './navigation/address';
import { arrive } from './navigation/arrival';
import type { Params } from './navigation/parameters';
import { applyProperties } from './navigation/properties';
import { Parts } from './parts';
import { preparePrints } from './print';
import type { Playground } from './public';
import { followVisit } from './ring-visit';
import styles from './styles.css?inline';
import { TranslationGuard } from './translation';
import { scaleToWall } from './wall-scale';

/** A second failure within this time would probably repeat for ever. */
const RECOVERY_MS = 10_000;
const BROKEN =
  'The page could not be drawn. Reload it, and switch off any extension that changes its text.';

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
  /** Set by the article, for each of its figures. */
  excerpt: Excerpt | null = null;
  /** Whether the simulator runs. Its ring begins when it comes into sight. */
  #isBegun = false;
  /** A live ring replaces the simulator, once its code has loaded. */
  #opening: Promise<OpenRing> | null = null;
  #live: OpenRing['page'] | null = null;
  #isLiveMissing = false;
  /** Whether this document has already shown a simulator or a live ring. */
  #isRestarted = false;
  #stopFollowing: (() => void) | null = null;
  #parts!: Parts;
  #layout = new Layout(() => this.requestUpdate());
  readonly #theme = new ThemeSetting(
    () => this.isWhole && parent === window,
    (theme) => {
      this.dataset.theme = theme;
      if (this.isWhole) applyToDocument(theme);
      this.#restyled();
    },
  );
  #letters = true;
  readonly #announcer = new Announcer(this);
  #translation?: TranslationGuard;
  #focus?: FocusKeeper;
  /** When a render last failed. Each new value rebuilds all elements. */
  #failedAt = Number.NEGATIVE_INFINITY;
  #isBroken = false;
  #connection?: AbortController;
  #sized = new ResizeObserver(() => this.#measure());
  #forced = matchMedia('(forced-colors: active)');
  #address: Address | null = null;
  /** The document's own title, which follows that of the place. */
  readonly #siteTitle = document.title;
  #recoloured = () => (this.#isBegun ? this.#parts : this.#live)?.themed?.();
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

  /** The stores of its simulator, once that runs. A handout draws its pictures with them. */
  get app(): App | undefined {
    return this.#isBegun ? this.#parts.app : undefined;
  }

  /** What it is to show; the page's own ring where it does not say. */
  protected params(): Params {
    return {};
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    themeSettings.set(this, this.#theme);
    this.#theme.follow(signal);
    followTextScale(this.renderRoot as ShadowRoot, this.#restyled, signal);
    guardComposition(this, { signal });
    guardDoublePress(this.renderRoot, { signal });
    this.#sized.observe(this);
    this.#seen.observe(this);
    if (this.isWhole) {
      this.#begin();
      window.addEventListener('hashchange', this.#linked);
      window.addEventListener('resize', this.#fitWall, { signal });
      // While the page was in the back/forward cache, a place may have changed its engine.
      window.addEventListener('pageshow', () => this.requestUpdate(), { signal });
    }
    this.#forced.addEventListener('change', this.#recoloured);
    const keyboard: HTMLElement | Window = this.isWhole ? window : this;
    keyboard.addEventListener('keydown', this.#keys as EventListener, { signal });
    if (!this.isWhole) keepKeys(this, signal);
    preparePrints(this, signal);
    this.#translation = new TranslationGuard(this.renderRoot, signal);
    this.#focus = new FocusKeeper(this.renderRoot as ShadowRoot, signal);
    if (!this.isWhole || parent !== window) this.#embed(signal).catch(() => {});
  }

  async #embed(signal: AbortSignal): Promise<void> {
    const { fixHeight, followLinks, fitFrame } = await import('./embedded');
    if (parent !== window) fitFrame(this, signal);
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
    this.#isRestarted = true;
    this.#address?.stop();
    if (this.#isBegun) this.#parts.stop();
    this.#address = null;
    this.#stopFollowing?.();
    this.#live?.stop();
    this.#isBegun = false;
    this.#live = null;
    this.#opening = null;
  }

  #measure(): void {
    const ui = this.#isBegun ? this.#parts.app.ui : this.#live?.ring.ui;
    if (!ui || ui.width === layoutWidth(this)) return;
    ui.width = layoutWidth(this);
    this.requestUpdate();
  }

  /** As the address says: a live ring, or a simulated one. */
  #begin(): void {
    let link: RingLink | null = null;
    let trouble: unknown = null;
    try {
      const address = withoutPunctuation(location.href);
      if (this.isWhole && address !== location.href) history.replaceState(null, '', address);
      if (this.isWhole) {
        takeServerSecret();
        link = takeLink();
      }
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
    this.#begin();
  };

  #openLive(link: RingLink | null, watches: boolean): void {
    const opening = import('./live-ring').then(({ openRing }): OpenRing | Promise<never> => {
      if (this.#opening !== opening)
        return Promise.reject(new Error('The page has left the ring.'));
      const open = openRing(this, link, watches, this.#linked, this.#announcer.say);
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
    app.ui.width = layoutWidth(this);
    app.ui.guideExit = this.guideExit;
    app.ui.excerpt = this.excerpt;
    const { layout, explore } = this.params();
    if (this.isWhole && leadsToSeat()) app.ui.chosenLayout = 'explore';
    else app.ui.chosenLayout = isLayoutName(layout) ? layout : 'learn';
    app.ui.adjust({ layout: typeof explore === 'string' ? 'explore' : app.ui.chosenLayout });
    announce(app, this);
    this.#parts = new Parts(app, this, this.#announcer);
    this.#layout.show(this.#parts);
    this.#isBegun = true;
    app.session.open(this.#open(app));
    if (this.isWhole && !leadsToSeat()) this.#address = new Address(app, this.#parts.router);
    app.playback.player.start();
  }

  /** The run or the class that the address leads to, what was asked for, or the page's own ring. */
  async #open(app: App): Promise<void> {
    if (this.excerpt) return openExcerpt(app, this.excerpt.name);
    if (this.isWhole && leadsToSeat()) return sitIn(app, this.shadowRoot);
    if (this.isWhole) goOn(app, this.shadowRoot);
    const isReturn = this.#isRestarted || tabMemory().isReturn;
    await arrive(app, this.#parts.router, this.params(), isReturn);
  }

  /** Follows a change of the attributes. An error appears beside what is shown already. */
  protected show(params: Params): void {
    if (!this.#isBegun) return;
    const { app } = this.#parts;
    app.ui.guard(applyProperties(app, params, this.params()));
  }

  protected override performUpdate(): void {
    try {
      this.#translation?.around(() => super.performUpdate());
    } catch (error) {
      reportError(error);
      this.#recover();
    }
  }

  /** Starts again at the same place, as a reload would, or else says that the page has stopped. */
  #recover(): void {
    if (this.#isBroken) return;
    this.#isBroken = performance.now() - this.#failedAt < RECOVERY_MS;
    this.#failedAt = performance.now();
    this.requestUpdate();
    this.#end();
    if (!this.#isBroken) this.#begin();
  }

  protected override updated(_changed: Map<PropertyKey, unknown>): void {
    this.#announcer.rendered();
    this.#focus?.check();
    this.#live?.rendered?.();
    if (this.#isBegun) {
      if (!this.isWhole) withoutLandmarks(this.renderRoot);
      this.#parts.rendered();
      this.#address?.update();
    }
    if (!this.isWhole) return;
    this.#updateTitle();
    this.#fitWall();
  }

  #fitWall = (): void => scaleToWall(this, this.#isBegun && isPresenting(this.#parts.app));

  /** The history entry of a place that is being left must keep its title. */
  #updateTitle(): void {
    if (this.#isBegun && (this.#parts.router.isBusy || !this.#parts.app.run.kept)) return;
    const place = (this.#isBegun ? this.#parts : this.#live)?.title ?? [];
    const title = [...place, this.#siteTitle].filter(Boolean).join(' · ');
    if (title !== document.title) document.title = title;
  }

  protected override render(): TemplateResult {
    return html`${keyed(this.#failedAt, this.#page())}${this.#announcer.region}`;
  }

  #page(): TemplateResult | typeof nothing {
    if (this.#isBroken) return html`<p role="alert">${BROKEN}</p>`;
    if (this.#isLiveMissing)
      return html`<p role="alert">${notLoaded('The ring of real nodes')}</p>`;
    const page = this.#isBegun ? this.#layout : this.#live;
    if (!page) return nothing;
    return page.template({
      theme: this.#theme,
      letters: this.#letters,
      setLetters: (on) => {
        this.#letters = on;
        this.requestUpdate();
      },
    });
  }

  protected setTheme(name: string): void {
    this.#theme.setOverride(name);
  }

  #keys = (event: KeyboardEvent): void => {
    const press = pressOf(event);
    const isOurs = event.composedPath().includes(this) || event.target === document.body;
    if (event.defaultPrevented || !press || !isOurs) return;
    // In the article, keys scroll the page.
    if (this.excerpt && press.key !== 'Escape') return;
    // Shortcuts must not act on the run behind a page.
    if (this.#isBegun && this.#parts.app.ui.place.page && press.key !== 'Escape') return;
    const focused = this.shadowRoot?.activeElement?.closest<SVGElement>('[data-node]');
    const node = Number(focused?.dataset.node ?? -1);
    const handlers = this.#isBegun
      ? keyHandlers(this.#parts, node, this.#letters)
      : this.#live?.keyHandlers?.(node, this.#letters);
    const act = actionFor(press, handlers ?? []);
    if (!act) return;
    event.preventDefault();
    act();
  };
}
