/** Shows each side's title and counts with its ring. A count opens an example from that side. */

import { html, nothing, type TemplateResult } from 'lit';
import { plural } from '../../../shared/prose.ts';
import { count, figure } from '../../state/text';
import { markIcon } from '../marks';
import type { SideFigures } from './side-figures';
import type { SideLayout } from './side-layout';

export type SideCount = 'failed' | 'stale_or_missing' | 'hints';
export type OpenCount = (count: SideCount, side: SideFigures) => void;

function counts(side: SideFigures, open?: OpenCount): TemplateResult {
  const line = (kind: SideCount, value: number, content: unknown) =>
    value > 0 && open
      ? html`<button data-count=${kind} title=${kind === 'hints' ? 'Follow one write' : 'Show an example'}
          @click=${() => open(kind, side)}>${content}</button>`
      : html`<p data-count=${kind}>${content}</p>`;
  const { hints, outcomes } = side;
  const { failed = 0, acknowledged = 0 } = outcomes?.changes ?? {};
  const stale = outcomes?.stale_reads ?? 0;
  const seen = [
    line(
      'failed',
      failed,
      html`<b>${figure(failed)} of ${figure(failed + acknowledged)}</b> changes failed`,
    ),
    line('stale_or_missing', stale, html`${markIcon('stale')} ${count(stale, 'stale read')}`),
  ];
  const number = `${figure(hints)}${side.hasUnlistedHints ? '+' : ''}`;
  const waiting = html`${markIcon('hint')} ${number} ${plural(hints, 'hint waits', 'hints wait')}`;
  return html`<div>${outcomes ? seen : nothing}</div>${hints > 0 ? line('hints', hints, waiting) : nothing}`;
}

const panel = (name: string, title = name, body: unknown = nothing): TemplateResult =>
  html`<div role="group" aria-label="The ring, seen from ${name}"><p class="side-title">${title}</p> ${body}</div>`;

export const sideTitles = (names: readonly string[], isStacked: boolean): TemplateResult =>
  html`<div class="ring-sides counts-none ${isStacked ? 'is-stacked' : ''}">${names.map((name) => panel(name))}</div>`;

export function sidePanels(
  layout: SideLayout,
  sides: readonly SideFigures[],
  open?: OpenCount,
): TemplateResult {
  const names = sides.map(({ name }) => name);
  if (layout.counts === 'none') return sideTitles(names, layout.isStacked);
  return html`<div class="ring-sides counts-${layout.counts} ${layout.isStacked ? 'is-stacked' : ''}"
    .style=${`--radius:${layout.radius}px`}>${sides.map((side) => panel(side.name, `Seen from ${side.name}`, counts(side, open)))}</div>`;
}
