/** What each size of the ring has served of a rush, as bars. */

import { html, type TemplateResult } from 'lit';
import type { HealthReport } from '../../engine/types';
import { percent } from '../../state/shop/outcomes';
import { measuredSizes } from '../../state/shop/traffic';
import { count } from '../../state/text';

export function servedBars(report: HealthReport): TemplateResult {
  const bars = measuredSizes(report).map(
    ({ nodes, served, asked }) => html`<li><b>${percent({ part: served, whole: asked })}</b>
      <i .style=${`--share:${served / asked}`}></i> ${count(nodes, 'node')}</li>`,
  );
  return html`<div class="served-bars"><span>Requests served</span> <ol>${bars}</ol></div>`;
}
