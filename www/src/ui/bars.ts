/** The one drawing of a node's share, in its tint. `marks.css` has its styles. */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';

export interface Bar {
  /** Its length, from 0 to 1. */
  share: number;
  /** An earlier length. What the bar has lost since is a dashed outline. */
  former?: number;
  /** The class of its tint. By default, that of its surroundings. */
  tint?: string;
}

/** Draws a bar into the unit square, from left to right. */
export const drawBar = ({ share, former = 0, tint = '' }: Bar): SVGTemplateResult =>
  svg`<g class="share ${tint}"><rect width=${share} height="1" />${
    former > share
      ? svg`<rect class="former" x=${share} width=${former - share} height="1" />`
      : nothing
  }</g>`;

/** A bar within text, which must give its figure too. */
export const barIcon = (bar: Bar, isUpright = false): TemplateResult =>
  html`<svg class="share-icon" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true"
    ><g transform=${isUpright ? 'matrix(0 -1 1 0 0 1)' : nothing}>${drawBar(bar)}</g></svg>`;
