/** Draws each client's requests as intervals, above what each replica stored. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { listed } from '../../../shared/prose.ts';
import type { HistoryState } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { seconds } from '../../state/text';
import { nodeTag } from '../../ui/node-tag';
import type { Bar, Layout, Span } from './layout';
import { uncertaintyOf } from './statements';
import { endingText, requestText, stateText, violationText } from './words';

export interface Highlight {
  /** The request whose quorum is shown. */
  selected: Bar | undefined;
  /** The request that shows why the selected one is not linearizable. */
  newer: Bar | undefined;
  select(bar: Bar): void;
}

const percent = (fraction: number): string => `${(100 * fraction).toFixed(3)}%`;
const place = ({ left, right }: Span): string =>
  `left:${percent(left)};width:${percent(right - left)}`;

export function chart(run: RunView, layout: Layout, highlight: Highlight): TemplateResult {
  const { lanes, isShared, bars, rows, width } = layout;
  const lane = (client: string | null, at: number) => {
    const name = client ?? (!isShared && lanes.some(Boolean) ? 'Others' : 'Clients');
    return html`<div class="history-row" role="group" aria-label=${name}>
      <span class="who" title=${name}>${lanes.indexOf(client) === at ? name : nothing}</span>
      <div class="track lane"
        >${bars.filter((one) => one.lane === at).map((one) => bar(one, highlight))}</div></div>`;
  };
  const newest = bars.findLast(({ request }) => {
    return request.kind !== 'get' && (request.outcome !== 'refused' || request.resent);
  })?.request.values[0];
  const zoneOf = (node: number) => run.snap?.ring.nodes[node]?.zone ?? '';
  const zones = [...new Set(rows.map(({ node }) => zoneOf(node)))];
  const grouped = zones.flatMap((zone) => rows.filter(({ node }) => zoneOf(node) === zone));
  const row = ({ node, segments }: Layout['rows'][number]) =>
    html`<div class="history-row" role="group" aria-label="Node ${run.nodeName(node)}">
      <span class="who">${nodeTag(run, node)} <small>${zoneOf(node)}</small></span>
      <div class="track">${segments.map((one) => segment(one, newest))}
        ${visits(node, highlight)}</div></div>`;
  return html`<div class="history-chart" .style=${`--width:${width}em`}>
    <h2>What the clients saw</h2>
    <div class="history-rows" .style=${`--rows:${lanes.length}`}
      >${lanes.map(lane)}${arrow(lanes.length, highlight)}</div>
    <h2>What the nodes stored ${quorums(run, highlight)}</h2>
    <div class="history-rows stores" .style=${`--rows:${rows.length}`}>${grouped.map(row)}</div>
  </div>`;
}

function bar(one: Bar, { selected, newer, select }: Highlight): TemplateResult {
  const { request } = one;
  const { kind, outcome, violation, start } = request;
  const look = `${kind === 'get' ? 'is-read' : 'is-write'} is-${outcome}
    ${violation ? 'is-violation' : ''} ${one === newer ? 'is-newer' : ''}
    ${uncertaintyOf(request) ? 'is-uncertain' : ''}`;
  const details = [requestText(request), endingText(request), `from ${seconds(start.ms)} s`];
  const head = html`<i class="arrowhead" .style=${`left:${percent(one.left)}`}></i>`;
  return html`${one === selected && newer ? head : nothing}
    <button class="request ${look}" .style=${place(one)} aria-pressed=${one === selected}
      title=${[...details, violation && violationText(request)].filter(Boolean).join(', ')}
      @click=${() => select(one)}>
    <b>${requestText(request)}</b>
    <small>${one.note}</small></button>`;
}

function segment(one: Span & { state: HistoryState }, newest?: string | null): TemplateResult {
  const { values, is_down, is_hint, disk } = one.state;
  const age = newest !== undefined && values.includes(newest) ? 'is-newest' : 'is-older';
  const look = is_down ? `is-down is-${disk}` : values.length ? age : 'is-empty';
  const text = stateText(one.state);
  return html`<span class="segment ${look} ${is_hint ? 'is-hint' : ''}" title=${text}
    .style=${place(one)}><span>${text}</span></span>`;
}

/** The highlighted reads, each with its look. */
function reads({ selected, newer }: Highlight): [Bar, string][] {
  const both: [Bar | undefined, string][] = [
    [newer, 'is-newer'],
    [selected, selected?.request.violation ? 'is-violation' : ''],
  ];
  return both.flatMap(([one, look]) => (one?.visits.length ? [[one, look] as [Bar, string]] : []));
}

function visits(node: number, highlight: Highlight): TemplateResult[] {
  return reads(highlight).flatMap(([one, look]) =>
    one.visits
      .filter((visit) => visit.node === node)
      .map(({ at }) => html`<i class="visit ${look}" .style=${`left:${percent(at)}`}></i>`),
  );
}

function quorums(run: RunView, highlight: Highlight): TemplateResult[] {
  return reads(highlight).map(([{ request, visits }, look]) => {
    const names = visits.map(({ node }) => run.nodeName(node)).sort();
    return html`<span class="quorum"><i class="visit ${look}"></i>${request.client ?? 'A client'}
      read from ${listed(names)}</span>`;
  });
}

/** From the end of the newer request to the start of the read that went back. */
function arrow(lanes: number, { selected, newer }: Highlight): TemplateResult | typeof nothing {
  if (!selected || !newer) return nothing;
  const [x1, y1, x2, y2] = [newer.right, newer.lane + 0.5, selected.left, selected.lane + 0.5];
  const middle = (x1 + x2) / 2;
  return html`<svg class="went-back" viewBox="0 0 1 ${lanes}" preserveAspectRatio="none"
      aria-hidden="true"
    >${svg`<path d="M${x1} ${y1}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}" />`}</svg>`;
}
