/** The features of one session, wired to each other. A layout only arranges their templates. */

import type { LitElement } from 'lit';
import { currentDownload } from '../engine/download';
import { teach } from '../features/classroom/entry';
import { Door } from '../features/editor/door';
import { ExperimentPanel } from '../features/experiments/experiments';
import { FirstMinute } from '../features/first-minute/first-minute';
import { Inspector } from '../features/inspector/inspector';
import { Speaker, type WithSpeaker } from '../features/lessons/speaker';
import { Tools } from '../features/ring/tools';
import { TimeBar } from '../features/timeline/time';
import type { App } from '../state/app';
import { rememberEngine } from '../state/engines';
import { isLearn } from '../state/layout';
import { plainText } from '../state/node-marks';
import { isShop } from '../state/shop/scenario';
import { tabMemory } from '../state/tab-memory';
import { Visits } from '../state/visits';
import { reveal } from '../ui/reveal';
import type { Announcer } from './announcer';
import { ViewBox } from './box';
import { DownloadNotice } from './download-notice';
import { EventSummary } from './event-summary';
import { LazyExplorer } from './explorer';
import { LaterPanel } from './later';
import { Menu } from './menu';
import { Modes } from './modes';
import { titleOf } from './navigation/parameters';
import { Router, type Surface } from './navigation/router';
import { Pages } from './pages';
import { Panels } from './panels';
import { PanicPanel } from './panic';

/** Waits for the engine. Rejects if the page could not open any run. */
async function firstRun({ run, session }: App): Promise<void> {
  await session.settled();
  if (!run.kept) throw new Error('No run is open.');
}

export class Parts {
  readonly app: App & WithSpeaker;
  readonly views: ViewBox;
  readonly tools: Tools;
  readonly firstMinute: FirstMinute;
  readonly inspector: Inspector;
  readonly time: TimeBar;
  readonly #events = new EventSummary();
  readonly explorer: LazyExplorer;
  readonly modes: Modes;
  readonly download: DownloadNotice;
  readonly panic: PanicPanel;
  readonly settings: LaterPanel;
  readonly share: LaterPanel;
  readonly menu: Menu = new Menu(this);
  readonly pages: Pages = new Pages(this);
  readonly router: Router;
  readonly door: Door;
  readonly experiments: ExperimentPanel;
  readonly panels = new Panels(
    [
      { panel: () => this.settings, first: '.setpanel', opener: 'button.nrw' },
      { panel: () => this.share, first: '.sharepanel', opener: 'button.share' },
      {
        panel: () => this.experiments,
        first: '.experiment',
        opener: 'button:is(.scenario, .to-course)',
      },
    ],
    (selector) => this.focusAfterRender(selector),
  );
  areKeysShown = false;
  #wasFatal = false;

  constructor(
    app: App,
    readonly host: LitElement,
    private readonly announcer: Announcer,
  ) {
    const render = () => host.requestUpdate();
    const changed = () => {
      render();
      this.panels.changed();
    };
    this.app = { ...app, speaker: new Speaker(app) };
    this.tools = new Tools(app);
    this.firstMinute = new FirstMinute(app, host);
    this.views = new ViewBox(app, host);
    this.inspector = new Inspector(app, (get) =>
      (isShop(app.run) && !app.guide.isLesson
        ? this.explorer.shopPanels()
        : this.modes.whiteboard.loaded
      )?.merge(get),
    );
    this.time = new TimeBar(app);
    this.download = new DownloadNotice(currentDownload(), render);
    this.panic = new PanicPanel(app);
    this.settings = new LaterPanel(changed, {
      title: 'Ring settings',
      what: 'The settings',
      look: 'setpanel',
      load: async (close) => {
        const [{ SettingsForm }, { compareWith }] = await Promise.all([
          import('../features/settings/settings-form'),
          import('../features/compare/against'),
          firstRun(app),
        ]);
        return new SettingsForm(app, changed, close, (now, other) => compareWith(app, now, other));
      },
    });
    this.share = new LaterPanel(changed, {
      title: 'Share',
      what: 'The Share panel',
      look: 'sharepanel',
      load: async (close) => {
        const [{ ShareForm }] = await Promise.all([
          import('../features/share/share-form'),
          firstRun(app),
        ]);
        return new ShareForm(app, host.renderRoot, changed, close);
      },
    });
    this.experiments = new ExperimentPanel(app, changed);
    this.door = new Door(app, host);
    announcer.events = this.#events.take;
    this.explorer = new LazyExplorer(app, host, announcer.say);
    this.modes = new Modes(this);
    this.router = new Router(
      app,
      this.#surface(),
      new Visits(app.ui.isWhole ? tabMemory().store : null),
    );
    this.#listen();
  }

  /** The parts of the document's title. */
  get title(): string[] {
    const { ui, run, guide } = this.app;
    const own = this.pages.title || ui.room?.title;
    return own ? [own] : titleOf(ui.place, run.source.title ?? '', guide.views);
  }

  #surface(): Surface {
    return {
      closePanels: () => {
        this.areKeysShown = false;
        this.panels.close();
        this.tools.closeForm();
      },
      closeView: () => this.views.close(),
      loadPage: (page) => this.pages.load(page),
      closePage: () => this.pages.close(),
      openEditor: (draft) => this.door.edit(draft),
      closeEditor: this.door.close,
      loadStories: () => this.explorer.load(),
    };
  }

  #listen(): void {
    const { app, host, announcer } = this;
    const scrollToTop = () => {
      for (const pane of host.renderRoot.querySelectorAll('.guide, .pane')) pane.scrollTop = 0;
    };
    app.ui.on('change', this.#changed);
    app.ui.on('step', scrollToTop);
    app.ui.on('settings', this.settings.toggle);
    app.ui.on('class', () => teach(app, host.shadowRoot));
    app.ui.on('told', () => app.ui.guard(this.#tellWhy()));
    app.ui.on('opened', () => {
      if (this.door.writing) return;
      scrollToTop();
      // A lesson also opens runs from step to step.
      if (!app.guide.isLesson)
        announcer.say(`${app.run.snap?.ring.title || 'A scenario'} is open.`);
    });
  }

  async #tellWhy(): Promise<void> {
    const { app, host, announcer } = this;
    const { why } = app.ui;
    if (why) why.account = await (await import('../account/why')).accountAbout(app, why.about);
    if (why !== app.ui.why) return;
    app.ui.changed();
    void host.updateComplete.then(() => reveal(host.renderRoot.querySelector('.because')));
    const first = why?.sentences[0] ?? why?.story?.steps.at(-1);
    announcer.say(
      plainText(
        `${why?.account?.text ?? ''} ${first?.text ?? 'No event explains this yet.'}`,
      ).trim(),
    );
  }

  #changed = (): void => {
    const { isNarrated } = this.modes.active;
    const { run, guide } = this.app;
    if (!isNarrated) this.#events.hear(run.marks, run.frame.nextEvent);
    // A step's text and a story's caption say what happens. In a task, only the events do.
    if (this.modes.overlay || (guide.isLesson && guide.phase !== 'task')) this.#events.take();
    this.host.requestUpdate();
  };

  rendered(): void {
    this.views.rendered(this.router.isBusy);
    this.modes.whiteboard.loaded?.figure?.rendered();
    this.time.attach();
    const { isWhole, place } = this.app.ui;
    const { kind, id } = place.subject;
    // A lesson's copy is always simulated, so it is no choice of an engine.
    if (isWhole && !place.page && !id && (kind === 'whiteboard' || kind === 'shop'))
      rememberEngine(kind, 'simulated');
    const isFatal = this.app.run.fatal !== null;
    // The crash panel replaces the ring, so it takes the focus.
    if (isFatal && !this.#wasFatal) this.focusAfterRender('.panic[tabindex]');
    this.#wasFatal = isFatal;
  }

  themed(): void {
    this.views.themed();
    this.modes.whiteboard.loaded?.figure?.themed();
  }

  stop(): void {
    this.app.ui.off('change', this.#changed);
    this.app.ui.room?.end();
    this.pages.stop();
    this.download.stop();
    this.experiments.close();
    this.views.stop();
    this.modes.whiteboard.loaded?.stop();
    this.door.stop();
    this.time.detach();
    this.app.actions.stop();
  }

  toggleKeys = (): void => {
    this.areKeysShown = !this.areKeysShown;
    this.host.requestUpdate();
    this.focusAfterRender(this.areKeysShown ? '.allkeys' : '[aria-label="Keyboard shortcuts"]');
  };

  /** Escape: closes the topmost panel or view, or else clears the selection. */
  dismiss = (): void => {
    const { ui } = this.app;
    if (this.areKeysShown) this.toggleKeys();
    else if (this.menu.page) ui.guard(ui.go({}));
    else if (this.panels.close() || ui.place.page) return;
    else if (ui.stories?.isOpen) ui.guard(ui.stories.leave());
    else if (!this.views.leave() && !isLearn(this.app)) ui.unselect();
  };

  focusAfterRender(selector: string): void {
    const { updateComplete, renderRoot } = this.host;
    void updateComplete.then(() => renderRoot.querySelector<HTMLElement>(selector)?.focus());
  }
}
