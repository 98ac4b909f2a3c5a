/** Arranges the parts as Learn or as Explore, which has columns, a folded guide or a sheet. */

import { html, nothing, type TemplateResult } from 'lit';
import { checksBox } from '../features/checks/checks';
import { RING_TOOLS, type Tool } from '../features/ring/tools';
import { rowsOf } from '../features/timeline/branches';
import { isLearn } from '../state/layout';
import { isShop } from '../state/shop';
import type { UiState } from '../state/ui-state';
import { keyPanel, type Settings, settingsRows } from '../ui/keyhelp';
import { notice } from '../ui/notice';
import { guide, lineNow, strip } from './guide';
import { exploreHeader, learnHeader, pageHeader, settingsButton } from './header';
import { learnFooter, learnLesson } from './learn';
import type { Parts } from './parts';
import { sentence } from './sentence';
import { Sheet } from './sheet';

const SHOP_TOOLS: readonly Tool[] = ['heal', 'shoppers', 'request', 'cut', 'add'];

export class Layout {
  #sheet = new Sheet(() => this.render());
  #isDrawerOpen = false;
  #parts!: Parts;

  constructor(private readonly render: () => void) {}

  /** Shows a new session. The open tab and the drawer stay as they are. */
  show(parts: Parts): void {
    this.#parts = parts;
    const { ui } = parts.app;
    ui.on('step', () => this.#sheet.choose('guide'));
    ui.on('inspect', () => this.#sheet.choose('insp'));
    ui.on('told', () => this.#sheet.choose('insp'));
    // On a phone, a story needs the sheet's room for its cards.
    ui.on('story', () => this.#sheet.setFolded(ui.stories?.isOpen ?? false));
    ui.on('opened', () => isShop(parts.app.run) && this.#sheet.choose('health'));
  }

  /** Both layouts share one stage element, so that switching keeps the view and its canvas. */
  template(preferences: Settings): TemplateResult {
    const parts = this.#parts;
    const { app, views, panic, live, settings, share, pages, experiments } = parts;
    const { fatal } = app.run;
    const learn = isLearn(app);
    const { before, below, after } = learn
      ? {
          before: [app.ui.guideExit ? nothing : learnHeader(parts), learnLesson(parts)],
          below: learnFooter(parts),
          after: nothing,
        }
      : this.#explore(preferences);
    const isBusy = parts.router.isBusy || views.isLoading || Boolean(app.ui.stories?.isSearching);
    const isCovered = app.ui.place.page !== null;
    const keys = parts.areKeysShown ? keyPanel(preferences, parts.toggleKeys) : nothing;
    return html`${pages.template(() => [pageHeader(parts), keys])}
    <div ?inert=${isCovered} aria-busy=${isBusy}
      class="app ${learn ? 'learn' : this.#isShop ? 'shop' : ''} ${fatal ? 'stopped' : ''}
      ${rowsOf(app) ? 'has-runs' : ''}" .style=${`--rows:${rowsOf(app)}`}>
      ${before}
      <main class="stage" id="stage" aria-label="Stage">
        ${views.template()} ${below} ${notice(app)} ${replayProgress(app.ui)} ${app.ui.room?.stage?.()} ${panic.template()}
      </main>
      ${after} ${app.ui.room?.bar()}
      ${settings.template()} ${share.template()} ${experiments.template()}
      ${isCovered ? nothing : keys}
      <div class="unseen" role="status" aria-live="polite" data-testid="live">${live.text}</div>
    </div>`;
  }

  get #isShop(): boolean {
    const { run, guide } = this.#parts.app;
    return isShop(run) && !guide.isLesson;
  }

  /** `shop.css` has the same breakpoint. */
  get #hasThreeColumns(): boolean {
    const { ui } = this.#parts.app;
    return this.#isShop ? ui.width >= 1000 : ui.isWide;
  }

  #explore(preferences: Settings): Record<'before' | 'below' | 'after', unknown[]> {
    const { app, views, time, door, desk, tools, explorer } = this.#parts;
    const { isPhone, room } = app.ui;
    const needsGuide = app.guide.isLesson || room?.title || door.writing;
    const isWide = this.#hasThreeColumns || (needsGuide && !isPhone);
    const hasOwnCaption = this.#isShop && !door.writing;
    const form = this.#isShop && tools.hasRequestForm ? desk.template() : nothing;
    const shopTools = this.#isShop && !isPhone ? tools.template(SHOP_TOOLS) : nothing;
    return {
      before: [
        exploreHeader(this.#parts),
        isWide ? this.#wideGuide() : isPhone ? nothing : this.#foldedGuide(),
      ],
      below: [
        room?.caption?.() ??
          (app.ui.stories?.isOpen
            ? app.ui.stories.caption()
            : hasOwnCaption
              ? explorer.get()?.narration()
              : sentence(app, isPhone, views.tellsFirst, door.writing?.sentence)),
        isPhone ? nothing : this.#isShop ? form : this.#actions(),
      ],
      after: [isPhone ? this.#bottomSheet(preferences) : this.#aside(), time.template(shopTools)],
    };
  }

  #actions(): TemplateResult {
    const { desk, tools, taskControls } = this.#parts;
    if (taskControls.isOffered) return taskControls.template();
    if (this.#isShop)
      return html`${tools.template(['shoppers', 'cut', 'add', 'heal'])} ${desk.template()}`;
    return html`${desk.template()} ${tools.template([...RING_TOOLS, 'legend'])}`;
  }

  /** The editor and a classroom each replace the guide. */
  #guide(withChecks: boolean): TemplateResult {
    const { app, door, menu, explorer } = this.#parts;
    const own = () =>
      this.#isShop && !app.guide.isOpen
        ? html`${explorer.get()?.thingsToTry.template()} ${withChecks ? checksBox(app) : nothing}`
        : guide(app, menu.name(), withChecks);
    const usual = () => app.ui.room?.guide?.() ?? own();
    return door.writing?.template(usual) ?? usual();
  }

  #wideGuide(): TemplateResult {
    return html`<aside class="guide" aria-label="Guide" tabindex="0">${this.#outcomes('guide')}
      ${this.#guide(true)}</aside>`;
  }

  /** Returns what shoppers saw, if it belongs in this place. */
  #outcomes(place: 'guide' | 'aside' | 'sheet'): unknown {
    const { app, door, explorer } = this.#parts;
    const hasColumn = this.#hasThreeColumns && !door.writing && !app.ui.room?.guide;
    const own = app.ui.isPhone ? 'sheet' : hasColumn ? 'guide' : 'aside';
    return this.#isShop && place === own ? explorer.get()?.outcomes() : nothing;
  }

  #foldedGuide(): TemplateResult {
    const { app } = this.#parts;
    const toggle = () => {
      this.#isDrawerOpen = !this.#isDrawerOpen;
      this.render();
    };
    const line = (this.#isShop && this.#parts.explorer.get()?.thingsToTry.line) || lineNow(app);
    return strip(line, this.#isDrawerOpen, toggle, () => this.#guide(true));
  }

  /** A lesson asks what will happen, so the panel must not tell. */
  #health(): unknown {
    const { app, explorer } = this.#parts;
    return app.guide.isLesson ? nothing : explorer.get()?.panel();
  }

  #aside(): TemplateResult {
    const { app, views, inspector } = this.#parts;
    const { selection, why, isPhone, stories } = app.ui;
    if (stories?.isOpen) {
      // The story of a recovery has no key. The panel shows how far it has come.
      const health = selection.key || isPhone ? nothing : this.#health();
      return html`<aside class="insp" aria-label="Inspector">${health} ${inspector.template()}</aside>`;
    }
    const isInspecting = selection.tab !== 'ring' || why || selection.message >= 0;
    const hasOwnTab = this.#isShop && isPhone;
    return html`<aside class="insp" aria-label="Inspector">${hasOwnTab ? nothing : this.#health()}
      ${this.#outcomes('aside')} ${views.aside()} ${!this.#isShop || isPhone || isInspecting ? inspector.template() : nothing}</aside>`;
  }

  #bottomSheet(preferences: Settings): TemplateResult {
    const { app } = this.#parts;
    return this.#sheet.template({
      health: this.#isShop ? () => html`${this.#health()}` : undefined,
      shoppers: this.#isShop ? () => html`${this.#outcomes('sheet')}` : undefined,
      guide: () => html`<aside class="guide" aria-label="Guide">${this.#guide(this.#isShop)}
        ${section('This run', settingsButton(this.#parts))} ${section('Page', settingsRows(preferences))}</aside>`,
      desk: () => this.#actions(),
      insp: () => this.#aside(),
      checks: this.#isShop ? undefined : () => checksBox(app, true),
    });
  }
}

const section = (title: string, body: unknown): TemplateResult =>
  html`<section class="more"><h3>${title}</h3>${body}</section>`;

function replayProgress({ replay }: UiState): TemplateResult | typeof nothing {
  if (!replay) return nothing;
  const { from_ms = 0, at_ms, to_ms } = replay;
  return html`<label class="notice replaying">Replaying the run up to minute ${Math.ceil(to_ms / 60_000)}…
    <progress max=${to_ms - from_ms} value=${at_ms - from_ms}></progress></label>`;
}
