/** A mode decides what surrounds the stage, and what the keys do. `shell/modes.ts` lists them. */

import { html, type TemplateResult } from 'lit';
import type { RingPlace } from '../state/engines';
import type { KeyHandler } from '../state/keys';
import type { Offers } from '../state/offers';

/** Renders a part of the page. It is called only if the part is shown. */
export type Region = () => unknown;

/** A tab of a phone's bottom sheet. */
export interface Tab {
  id: string;
  label: string;
  /** The default is the screen's `details`. */
  body?: Region;
}

/**
 * What surrounds the stage, in document order. A region that is omitted stays empty, as in
 * `{ look: 'calm', header: widgets.header, caption: widgets.sentence }`.
 * If a part should look different on one screen, give its widget an option instead of asking `isShop`.
 */
export interface Screen {
  /** The class of the page's grid, for the mode's stylesheet. */
  look: string;
  header?: Region;
  /** Left of the stage. */
  guide?: Region;
  /** Replaces the ring, or whichever view is chosen. */
  view?: Region;
  /** Below the view. A class may replace it with the presenter's caption. */
  caption?: Region;
  controls?: Region;
  /** Below the stage and both columns. */
  footer?: Region;
  /** Right of the stage. */
  details?: Region;
  /** If present, a bottom sheet replaces `details`. */
  tabs?: readonly Tab[];
  timeline?: Region;
}

export interface Mode extends KeyHandler {
  readonly isActive: boolean;
  /** The default is the course. */
  readonly place?: RingPlace;
  /** The default is `ALL_OFFERS`. */
  offers?(): Offers;
  /** Whether it tells screen readers what happens, so that they need not hear every event. */
  readonly isNarrated?: boolean;
  /** The id of the tab that a newly opened run shows. */
  readonly firstTab?: string;
  screen(widgets: Widgets): Screen;
}

/** A mode that opens over another one. It gets the keys first, and replaces its screen. */
export interface Overlay extends KeyHandler {
  readonly isActive: boolean;
  screen(widgets: Widgets): Screen;
}

export type Tool = 'add' | 'cut' | 'heal' | 'legend';

/** The parts of the shell and of other features that a mode can place. */
export interface Widgets {
  readonly isEditing: boolean;
  header(): unknown;
  /** Only the links to other places, and Share. */
  plainHeader(): unknown;
  /** Shows `own`, unless the editor or a class replaces it. */
  guide(own: Region): unknown;
  /** The open lesson or tour, or else the scenario's description. */
  scenarioGuide(options: { withChecks: boolean }): unknown;
  /** A button that opens the whole guide in a drawer. Without a label, the scenario's line follows it. */
  foldedGuide(whole: Region, label?: string): unknown;
  /** The caption that describes the latest events. */
  sentence(): unknown;
  tools(tools: readonly Tool[]): unknown;
  closeToolForm(): void;
  /** Returns null unless a guide's task has controls of its own. */
  taskControls(): unknown;
  checks(): unknown;
  /** The compact panel includes the outcomes. */
  health(options: { isCompact: boolean }): unknown;
  outcomes(footer: unknown): unknown;
  /** What the open view shows beside the stage. */
  viewDetails(): unknown;
  inspector(): unknown;
  /** The settings of the run and of the page, for which a phone's header has no room. */
  settings(): unknown;
  /** A brief timeline shows only faults and requests until it is unfolded. */
  timeline(options?: { isBrief: boolean }): unknown;
}

/** All modes share this element, so the editor keeps the focus when its text changes the mode. */
export const guideColumn = (guide: unknown, above?: unknown, below?: unknown): TemplateResult =>
  html`<aside class="guide" aria-label="Guide" tabindex="0">${above} ${guide} ${below}</aside>`;

export const detailsColumn = (...content: unknown[]): TemplateResult =>
  html`<aside class="insp" aria-label="Inspector">${content}</aside>`;

/** Returns the tabs that the shell opens by itself: for a step, by default, and for a selection. */
export const standardTabs = (
  widgets: Pick<Widgets, 'settings'>,
  guide: Region,
  actions: Region,
  details = 'Details',
): Tab[] => [
  {
    id: 'guide',
    label: 'Guide',
    body: () =>
      html`<aside class="guide" aria-label="Guide">${guide()} ${widgets.settings()}</aside>`,
  },
  { id: 'desk', label: 'Actions', body: actions },
  { id: 'insp', label: details },
];
