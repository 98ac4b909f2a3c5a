/**
 * `<dynamo-playground>`: the page. It lays out the parts, turns keys into acts, and carries
 * `playground`, the face for automation and for people who script it.
 */

import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { newSecret, type RingLink, readLink, writeLink } from '../engine/link';
import { checksBox } from '../features/checks/checks';
import { goOn, joinClass, sitIn, teach } from '../features/classroom/entry';
import { leadsToSeat } from '../features/classroom/seat';
import { Door } from '../features/editor/door';
import { ExperimentPanel } from '../features/experiments/experiments';
import { Inspector } from '../features/inspector/inspector';
import { lessonDeed } from '../features/lessons/keys';
import { Desk } from '../features/requests/desk';
import { legend } from '../features/ring/corners';
import { deedsIn } from '../features/tab-node/deeds';
import { RealGuide } from '../features/tab-node/guide';
import { rowsOf } from '../features/timeline/branches';
import { THEMES, TimeBar } from '../features/timeline/time';
import { App } from '../state/app';
import { type Deeds, deedOfPress, FIELDS } from '../state/keys';
import { formerName, remember } from '../state/rings';
import { keyPanel, type Settings, settingsRows } from '../ui/keyhelp';
import { withoutLandmarks } from '../ui/landmarks';
import { reveal } from '../ui/reveal';
import { announce } from './announce';
import { ViewBox } from './box';
import { deedsOf } from './deeds';
import { face } from './face';
import { guide, lineNow, strip } from './guide';
import { LaterPanel } from './later';
import { LiveRegion } from './live';
import { ScenarioMenu } from './menu';
import { notice } from './notice';
import { Panels } from './panels';
import { PanicPanel } from './panic';
import type { Playground, Theme } from './public';
import { sentence } from './sentence';
import { Sheet } from './sheet';
import { Steps } from './steps';
import { sheets } from './styles';
import { setup, shareButton, top } from './top';
import { grant, type Wish } from './wish';

export class DynamoPlayground extends LitElement {
  static override styles = sheets;

  /** The same one for as long as the page lives, whatever it opens. */
  readonly playground: Playground = face(() => {
    if (!this.#isBegun && this.isConnected) this.#begin();
    return this.#app;
  });
  /** Its ring begins when it comes into sight. */
  #isBegun = false;
  #app!: App;
  #views!: ViewBox;
  #desk!: Desk;
  #inspector!: Inspector;
  #time!: TimeBar;
  #live!: LiveRegion;
  #panic!: PanicPanel;
  #setting!: LaterPanel;
  #share!: LaterPanel;
  #menu!: ScenarioMenu;
  #door!: Door;
  #experiments!: ExperimentPanel;
  #real: RealGuide | null = null;
  #sheet = new Sheet(() => this.requestUpdate());
  #theme: Theme = 'dark';
  #letters = true;
  #drawer = false;
  #keysShown = false;
  #wasFatal = false;
  #panels = new Panels(
    [
      { panel: () => this.#setting, first: '.setpanel', opener: 'button.nrw' },
      { panel: () => this.#share, first: '.sharepanel', opener: 'button.share' },
      { panel: () => this.#menu, first: '.menu input', opener: 'button.scenario' },
      { panel: () => this.#experiments, first: '.experiment', opener: 'button.scenario' },
    ],
    (selector) => void this.updateComplete.then(() => this.#focus(selector)),
  );
  #width = 0;
  #sized = new ResizeObserver(() => this.#measure());
  #forced = matchMedia('(forced-colors: active)');
  #render = () => this.requestUpdate();
  #steps = new Steps(() => this.#app);
  #recoloured = () => this.#isBegun && this.#views.themed();
  #seen = new IntersectionObserver((entries) => {
    const isSeen = entries.at(-1)?.isIntersecting ?? true;
    if (isSeen && !this.#isBegun) this.#begin();
    if (this.#isBegun) this.#app.player.see(isSeen);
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
    this.#width = this.clientWidth;
    this.#sized.observe(this);
    this.#seen.observe(this);
    if (this.isWhole) {
      this.#begin();
      window.addEventListener('hashchange', this.#linked);
      this.#steps.start();
    }
    this.#forced.addEventListener('change', this.#recoloured);
    window.addEventListener('keydown', this.#keys);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#sized.disconnect();
    this.#forced.removeEventListener('change', this.#recoloured);
    window.removeEventListener('keydown', this.#keys);
    window.removeEventListener('hashchange', this.#linked);
    this.#steps.stop();
    this.#seen.disconnect();
    if (this.#isBegun) this.#stop();
    this.#isBegun = false;
  }

  #measure(): void {
    if (this.#width === this.clientWidth) return;
    this.#width = this.clientWidth;
    if (this.#isBegun) this.#app.width = this.#width;
    this.requestUpdate();
  }

  /** The top bar has room for everything. */
  get #isRoomy(): boolean {
    return this.#width >= 900;
  }

  #stop(): void {
    this.#app.removeEventListener('change', this.#changed);
    this.#app.room?.end();
    this.#live.stop();
    this.#experiments.close();
    this.#views.stop();
    this.#door.stop();
    this.#time.detach();
    this.#app.stop();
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
    if (trouble) this.#app.ready.then(() => this.#app.say(trouble)).catch(() => {});
  }

  /** Somebody put another ring's link into this very tab. */
  #linked = (): void => {
    this.#stop();
    this.#begin();
  };

  /** Joins a ring, or founds one that nobody knows yet. */
  #enter = (known: RingLink | null): void => {
    const enter = async () => {
      const link = known ?? { ring: await this.#app.freshSeed(), secret: newSecret(), via: '' };
      this.#goTo(writeLink(link));
    };
    enter().catch((error: unknown) => this.#app.say(error));
  };

  #goTo(fragment: string): void {
    history.pushState(null, '', fragment || location.pathname + location.search);
    this.#linked();
  }

  #start(link: RingLink | null): void {
    const app = new App(link, this.isWhole);
    announce(app, this);
    this.#isBegun = true;
    app.width = this.#width;
    this.#app = app;
    this.#real =
      link &&
      new RealGuide(
        app,
        deedsIn(app, (fragment) => this.#goTo(fragment)),
      );
    this.#desk = new Desk(app);
    this.#views = new ViewBox(app, this);
    this.#inspector = new Inspector(app, this.#desk);
    this.#time = new TimeBar(app);
    this.#panic = new PanicPanel(app);
    const changed = this.#panelChanged;
    const setting = {
      ...{ title: 'Settings of the ring', what: 'The settings', look: 'setpanel' },
      load: async (close: () => void) =>
        new (await import('../features/settings/settings-form')).SettingsForm(app, changed, close),
    };
    this.#setting = new LaterPanel(setting, changed);
    const share = {
      ...{ title: 'Share', what: 'What shares a run', look: 'sharepanel' },
      load: async (close: () => void) =>
        new (await import('../features/share/share-form')).ShareForm(
          app,
          this.renderRoot,
          changed,
          close,
        ),
    };
    this.#share = new LaterPanel(share, changed);
    this.#experiments = new ExperimentPanel(app, this.#panelChanged);
    this.#door = new Door(app, this, this.#render);
    this.#menu = new ScenarioMenu(app, this.#panelChanged, {
      own: this.#door,
      enter: this.#enter,
      experiment: (name) => void this.#experiments.open(name),
    });
    this.#live = new LiveRegion(this.#render);
    app.addEventListener('change', this.#changed);
    app.addEventListener('parted', this.#steps.parted);
    // Where the inspector is a sheet's tab, what was touched comes up.
    const toTop = () => {
      for (const pane of this.renderRoot.querySelectorAll('.guide, .pane')) pane.scrollTop = 0;
    };
    app.addEventListener('step', () => {
      this.#sheet.choose('guide');
      toTop();
    });
    app.addEventListener('class', () => teach(app, this.shadowRoot));
    app.addEventListener('inspect', () => this.#sheet.choose('insp'));
    app.addEventListener('told', () => {
      this.#sheet.choose('insp');
      const seen = () => reveal(this.renderRoot.querySelector('.because'));
      void this.updateComplete.then(seen);
      this.#live.say(app.why?.sentences[0]?.text ?? 'Nothing has led to it yet.');
    });
    app.addEventListener('opened', () => {
      if (this.#door.writing) return;
      // What the guide says of it begins at the top.
      toTop();
      this.#live.say(`${app.snap?.ring.title || 'A scenario'} is open.`);
    });
    app.open(link ? this.#join(app, link) : this.#open(app));
    app.player.start();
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
        app.addEventListener('opened', leave, { once: true });
        return;
      } catch (error) {
        trouble = error;
      }
    }
    const isAsked = Boolean(wish.scenario || wish.lesson);
    if (trouble || (!isAsked && !(await app.past.recall()))) {
      await app.load(app.source);
      app.play();
    }
    if (trouble) app.say(trouble);
    else await this.show(wish);
  }

  /** What cannot be shown is told, beside what is shown already. */
  protected async show(wish: Wish): Promise<void> {
    const app = this.#app;
    if (!this.#isBegun) return;
    if (app.notice) {
      app.notice = '';
      app.changed();
    }
    try {
      await grant(app, wish);
    } catch (error) {
      if (!app.snap && !app.fatal) await app.load(app.source);
      app.say(error);
    }
  }

  async #join(app: App, link: RingLink): Promise<void> {
    try {
      const name = await app.join(formerName(link.ring));
      remember(link, name);
      await joinClass(app, link, this.shadowRoot);
      // For whoever embeds the page: what to call this tab is theirs to say.
      const detail = { name, ring: link.ring };
      this.dispatchEvent(new CustomEvent('dynamo-node', { detail, bubbles: true }));
    } catch (error) {
      if (this.#app === app) this.#real?.refuse(error);
      throw error;
    }
  }

  #changed = (): void => {
    this.#live.hear(this.#app.marks, this.#app.frame.nextEvent);
    this.requestUpdate();
  };

  protected override updated(_changed: Map<PropertyKey, unknown>): void {
    if (!this.#isBegun) return;
    if (!this.isWhole) withoutLandmarks(this.renderRoot);
    this.#views.rendered();
    this.#time.attach();
    this.#live.written();
    const fatal = this.#app.fatal !== null;
    // What takes the place of the ring takes the focus with it.
    if (fatal && !this.#wasFatal) this.#focus('.panic[tabindex]');
    this.#wasFatal = fatal;
  }

  #focus(selector: string): void {
    this.renderRoot.querySelector<HTMLElement>(selector)?.focus();
  }

  protected override render(): TemplateResult | typeof nothing {
    if (!this.#isBegun) return nothing;
    const app = this.#app;
    const phone = app.isPhone;
    const isTold = app.guide.isLesson || app.room?.title || this.#door.writing;
    const wide = this.#width >= 1200 || (isTold && !phone);
    return html`<div class="app ${app.fatal ? 'stopped' : ''} ${app.link ? 'real' : ''}
      ${rowsOf(app) ? 'has-runs' : ''}" .style=${`--rows:${rowsOf(app)}`}>
      ${top(app, phone, {
        toggleKeys: this.#toggleKeys,
        settings: this.#setting,
        share: this.#isRoomy ? this.#share : null,
        menu: this.#menu,
        tabs: this.#isRoomy ? this.#views.tabs() : nothing,
        enter: this.#enter,
      })}
      ${wide ? this.#wideGuide() : nothing} ${wide || phone ? nothing : this.#folded()}
      ${this.#isRoomy ? nothing : html`<nav aria-label="Views">${this.#views.tabs()}</nav>`}
      <main class="stage" id="stage" aria-label="Stage">
        ${this.#views.template()}
        ${sentence(app, phone, this.#views.tellsFirst, this.#door.writing?.sentence)}
        ${phone ? nothing : this.#desk.template()} ${notice(app)} ${app.room?.stage?.()}
        ${this.#panic.template()}
      </main>
      ${phone ? this.#bottomSheet() : this.#aside()}
      ${app.link ? nothing : this.#time.template(this.#theme, this.setTheme)}
      ${this.#setting.template()} ${this.#share.template()}
      ${this.#menu.template()} ${this.#experiments.template()}
      ${this.#keysShown ? keyPanel(this.#settings(), this.#toggleKeys, app.link !== null) : nothing}
      <div class="unseen" role="status" aria-live="polite" data-testid="live"
        >${this.#live.text}</div>
    </div>`;
  }

  /** A scenario's text stands where its guide does. */
  #guide(withChecks: boolean): TemplateResult {
    const { room } = this.#app;
    const told = () => room?.guide?.() ?? guide(this.#app, this.#menu.name(), withChecks);
    return this.#real?.template() ?? this.#door.writing?.template(told) ?? told();
  }

  #wideGuide(): TemplateResult {
    return html`<aside class="guide" aria-label="Guide" tabindex="0">${this.#guide(true)}</aside>`;
  }

  #aside(): TemplateResult {
    return html`<aside class="insp" aria-label="Inspector">${this.#views.aside()}
      ${this.#inspector.template()}</aside>`;
  }

  #folded(): TemplateResult {
    const toggle = () => {
      this.#drawer = !this.#drawer;
      this.requestUpdate();
    };
    const { real } = this.#app;
    const told = this.#real ? `This tab is node ${real?.name ?? '…'}` : lineNow(this.#app);
    const whole = () => html`${this.#guide(true)} ${this.#more()}`;
    return strip(told, this.#drawer, toggle, whole);
  }

  /** What has no room in a narrow page's bars, and on its stage. */
  #more(): TemplateResult {
    const run = () =>
      html`<section class="more"><h3>This run</h3>${setup(this.#app, this.#setting)}${
        this.#isRoomy ? nothing : html`<p>${shareButton(this.#share, 'btn')}</p>`
      }</section>`;
    return html`${this.#real ? nothing : run()}${
      // The ring's own corner has room for it.
      this.#width >= 860 || !this.#app.seen.size
        ? nothing
        : html`<section class="more"><h3>Messages seen so far</h3>${legend(this.#app)}</section>`
    }`;
  }

  #bottomSheet(): TemplateResult {
    return this.#sheet.template({
      guide: () => html`<aside class="guide" aria-label="Guide">${this.#guide(false)}
        ${this.#more()}
        ${
          this.#real
            ? nothing
            : html`<section class="more"><h3>Step by</h3>${this.#time.stepping()}</section>`
        }
        <section class="more"><h3>Page</h3>${settingsRows(this.#settings())}</section></aside>`,
      desk: () => this.#desk.template(),
      insp: () => this.#aside(),
      ...(this.#real ? {} : { checks: () => checksBox(this.#app) }),
    });
  }

  #settings(): Settings {
    return {
      theme: this.#theme,
      letters: this.#letters,
      setTheme: this.setTheme,
      setLetters: (on) => {
        this.#letters = on;
        this.requestUpdate();
      },
    };
  }

  protected setTheme = (theme: Theme): void => {
    this.#theme = THEMES.includes(theme) ? theme : 'dark';
    this.dataset.theme = this.#theme;
    this.#recoloured();
    this.requestUpdate();
  };

  #toggleKeys = (): void => {
    this.#keysShown = !this.#keysShown;
    this.requestUpdate();
    const next = this.#keysShown ? '.allkeys' : '[aria-label="All keys"]';
    void this.updateComplete.then(() => this.#focus(next));
  };

  #panelChanged = (): void => {
    this.requestUpdate();
    this.#panels.changed();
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
    const act = lessonDeed(press, this.#app) ?? deedOfPress(press, this.#deeds(), this.#letters);
    if (!act) return;
    event.preventDefault();
    act();
  };

  #deeds(): Deeds {
    const focused = this.shadowRoot?.activeElement?.closest<SVGElement>('[data-node]');
    return deedsOf({
      app: this.#app,
      time: this.#time,
      focused: Number(focused?.dataset.node ?? -1),
      help: this.#toggleKeys,
      away: () => {
        if (this.#keysShown) this.#toggleKeys();
        else if (!this.#panels.close() && !this.#views.leave()) this.#app.unselect();
      },
    });
  }
}
