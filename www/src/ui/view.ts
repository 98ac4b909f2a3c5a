/** What a view is: one way to look at a run, on the stage. */

import type { nothing, TemplateResult } from 'lit';
import type { Question } from '../engine/protocol';
import type { Ring } from '../engine/types';
import type { App } from '../state/app';
import type { ScenarioJson } from '../state/content/scenarios';
import type { Clicker, Deeds } from '../state/keys';

/**
 * It draws from what the app knows (`frame`, `snap`, `marks`, `selection`) and keeps no model of
 * the ring. One is made when it is chosen, and dropped when another one is, unless it stays.
 */
export interface View {
  /** What fills the box. Called again whenever something has changed. */
  template(): TemplateResult;
  /** After each render: its elements are in the page. */
  rendered?(): void;
  /** What it tells beside the stage, above what the inspector shows. */
  aside?(): TemplateResult | typeof nothing;
  /** Once for each frame of the screen, for what moves between two renders. */
  draw?(realMs: number): void;
  /**
   * What it wants to know besides the app's own JSON, each question under a name of its own: a
   * reader of the engine and its arguments. The answers stand in `run.snap.answers` under the same
   * names.
   */
  questions?(): Record<string, Question>;
  /** The theme has changed: colours are to be read anew. */
  themed?(): void;
  /** It is dropped: another view takes its place, or the page closes. */
  stop?(): void;
  /** It tells newcomers itself what to try, so the sentence below it does not. */
  readonly tellsFirst?: boolean;
  /** Styles of its own, as the text of a stylesheet. */
  readonly styles?: string;
}

/** A view that may control the run itself. */
export interface ControllingView extends View {
  /** Its own handlers for the page's keys. A view that has them also replaces Learn's footer. */
  readonly keys?: Partial<Deeds> & Clicker;
}

/** What a view's file exports as `view`. The host is the element, whose colours a canvas reads. */
export type MakeView = (app: App, host: HTMLElement) => ControllingView;

/** An entry of the menu beside a clicked node. */
export interface NodeAction {
  /** Set for the entries that all rings share: see `node-actions.ts`. */
  ability?: string;
  label: string;
  title?: string;
  /** Says above the entries where they take effect, if that is not the pictured run. */
  note?: string;
  act(): unknown;
  /** If present, the menu shows these entries instead of acting, so that the user confirms. */
  submenu?(): NodeAction[];
}

/** A row of the list. */
export interface ViewRow {
  /** Names the view in links. */
  id: string;
  /** The menu's text. */
  name: string;
  /** What the view shows, in a few words. */
  title: string;
  /** A tool: the course map lists it too, and Esc closes it. */
  isAskedFor?: boolean;
  /** The menu omits it: only a lesson or a link shows it. */
  isForLessons?: boolean;
  /** An interactive figure: it does not show the run, and its whole state is `ui.asked[id]`. */
  isFigure?: boolean;
  /** If present, the menu lists the view only for these rings. */
  appliesTo?(ring: Ring): boolean;
  /** Whether Learn shows this view, and no other, while the scenario is open. */
  opensFor?(scenario: ScenarioJson): boolean;
  /** Its many elements take long to make, so they are kept while another view is open. */
  stays?: boolean;
  /** All but the first come when somebody looks at them. */
  load(): Promise<{ view: MakeView }>;
}
