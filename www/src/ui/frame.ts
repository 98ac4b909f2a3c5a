/** The grid of every screen, on both engines. One template keeps the stage's element, and its canvas. */

import { html, type TemplateResult } from 'lit';
import type { Screen } from './mode';

/** What a page adds to the regions of its screen. */
export interface Frame {
  /** Further classes of the grid. */
  look: string;
  /** The view, with the screen's caption and controls, and any notices. */
  stage: unknown;
  stageName?: string;
  /** Replaces the screen's details. */
  sheet?: unknown;
  dialogs: unknown;
  /** Whether a page of the course covers it. */
  isCovered?: boolean;
  isBusy?: boolean;
  /** How many other branches the timeline shows. */
  branches?: number;
}

export function frame(screen: Screen, page: Frame): TemplateResult {
  const { header, guide, footer, details, timeline } = screen;
  const { stageName = 'Stage', isBusy = false, branches = 0 } = page;
  return html`<div class="app ${screen.look} ${page.look} ${branches ? 'has-runs' : ''}"
    ?inert=${page.isCovered} aria-busy=${isBusy} .style=${`--rows:${branches}`}>
    ${header?.()} ${guide?.()}
    <main class="stage" id="stage" aria-label=${stageName}>${page.stage}</main>
    ${footer?.()} ${page.sheet ?? details?.()} ${timeline?.()} ${page.dialogs}</div>`;
}
