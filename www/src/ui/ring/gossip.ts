/** Draws the spread of one piece of news: who knows it, who told whom, and how many know. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Informed, News } from '../../engine/news';
import type { LearnedBy, LogEvent } from '../../engine/types';
import { colourOf, drawBadge } from '../marks';
import { drawEdge } from './activity';
import { type Geometry, nodeAt, nodeTurn, polar, pt, shifted } from './geometry';

const PHRASES: Record<News['kind'], (name: string) => string> = {
  join: (name) => `know ${name} joined`,
  leave: (name) => `know ${name} left`,
  failure: (name) => `suspect ${name}`,
  recovery: (name) => `know ${name} is up`,
};
/** One round of gossip. An edge fades within it. */
const ROUND_MS = 1000;
const FADED = 0.14;
/** A mark would hide a smaller disc, and so stands outside it. */
const TAGGED_DISC_PX = 16;

/** Returns the opacity of an edge that is this much older than the newest. */
export const opacityOf = (age_ms: number): number => Math.max(FADED, 1 - age_ms / ROUND_MS);

/** Returns the share of the nodes that know, over time. Both axes run from 0 to 1. */
export function growthOf({ informed, uninformed }: News): { x: number; y: number }[] {
  const times = informed.flatMap(({ at_ms }) => at_ms ?? []).sort((a, b) => a - b);
  const total = informed.length + uninformed.length;
  const [first = 0] = times;
  // Gossip takes about log2(n) rounds, so the axis seldom has to grow.
  const span = Math.max((times.at(-1) ?? 0) - first, Math.log2(total) * ROUND_MS);
  return times.map((at_ms, i) => ({ x: (at_ms - first) / span, y: (i + 1) / total }));
}

/** Among many nodes an edge is a chord without an arrowhead: short ones keep near the ring. */
function chord(g: Geometry, from: number, to: number): SVGTemplateResult {
  const [a, b] = [nodeAt(g, from), nodeAt(g, to)];
  const pull = Math.max(0.2, 0.85 - Math.hypot(a.x - b.x, a.y - b.y) / (2 * g.orbit));
  const control = { x: ((a.x + b.x) / 2) * pull, y: ((a.y + b.y) / 2) * pull };
  return svg`<path class="chord" d="M${pt(a)}Q${pt(control)} ${pt(b)}" />`;
}

function edge(g: Geometry, { node, from, at_ms }: Informed, newest_ms: number) {
  if (from === undefined) return nothing;
  if (g.isSmall) return drawEdge(g, from, node, 'told-by');
  const opacity = opacityOf(newest_ms - (at_ms ?? newest_ms));
  return svg`<g class="told-by" opacity=${opacity.toFixed(2)}>${chord(g, from, node)}</g>`;
}

/** How long an exchange without news stays on the ring: one round, by default. */
const EXCHANGE_MS = 1000;

/** Draws who has contacted whom in the latest round. */
export function drawExchanges(g: Geometry, marks: readonly LogEvent[], now: number) {
  const isRecent = ({ kind, at_ms }: LogEvent) => kind === 'gossip' && now - at_ms < EXCHANGE_MS;
  return (g.dots ? [] : marks.slice(-4 * g.nodes).filter(isRecent)).map(
    ({ node = 0, peer = 0, at_ms }) =>
      svg`<g opacity=${(1 - (0.8 * (now - at_ms)) / EXCHANGE_MS).toFixed(2)}
        >${drawEdge(g, node, peer, 'told-by')}</g>`,
  );
}

/** The curve stands above the count. The dotted line marks all nodes. */
function curve(news: News, size: number): SVGTemplateResult {
  const [width, height, bottom] = [size * 5.2, size * 2, -size * 1.7];
  const points = growthOf(news).map(({ x, y }) =>
    pt({ x: (x - 0.5) * width, y: bottom - y * height }),
  );
  const line = (y: number) => `M${-width / 2} ${y}h${width}`;
  return svg`<rect class="knock" x=${-size * 3.7} y=${-size * 4.2} width=${size * 7.4}
      height=${size * 6.8} rx=${size} />
    <path class="limit" d=${line(bottom - height) + line(bottom)} />
    <path class="gossip-curve ${colourOf(news.kind === 'failure' ? 'suspected' : 'gossip')}" d="M${-width / 2} ${bottom}${points.map((one) => `L${one}`).join('')}" />`;
}

/** Marks a node that has heard some news with a heart, and one that suspects `suspect` with "E?". */
export function drawKnowledge(g: Geometry, node: number, suspect?: string): SVGTemplateResult {
  const { x, y } = nodeAt(g, node);
  const mark = suspect === undefined ? 'heartbeat' : 'suspected';
  if (g.dots) return drawBadge(mark, { x, y }, 2 * g.disc + 3);
  const size = Math.max(12, g.disc * 0.62);
  const corner = { x: x - g.disc * 0.8, y: y - g.disc * 0.8 };
  const at =
    g.disc < TAGGED_DISC_PX
      ? shifted({ x, y }, polar(nodeTurn(g, node), g.disc + size * 0.6))
      : corner;
  if (suspect === undefined || suspect.length > 2 || g.disc < TAGGED_DISC_PX)
    return drawBadge(mark, at, size * 1.1);
  const width = size * (1.2 + 0.65 * suspect.length);
  return svg`<g class="suspicion" transform="translate(${pt(at)})">
    <rect x=${-width / 2} y=${-size * 0.68} width=${width} height=${size * 1.36} rx=${size * 0.4} />
    <text translate="no" y=${size * 0.36} .style=${`font-size:${size}px`}>${suspect}?</text></g>`;
}

/** Draws who knows the news and who told whom. With `hasVeils`, the other nodes are dimmed. */
function drawInformed(g: Geometry, news: News, name: string, hasVeils: boolean): SVGTemplateResult {
  return svg`<g class="news ${news.kind} ${g.dots ? 'dots' : ''} ${g.isSmall ? '' : 'large'}">
    ${news.informed.map((one) => edge(g, one, news.updated_ms))}
    ${(hasVeils ? news.uninformed : []).map((node) => {
      const { x, y } = nodeAt(g, node);
      return svg`<circle class="veil" cx=${x} cy=${y} r=${g.disc + 1} />`;
    })}
    ${news.informed.map(
      ({ node }) => svg`<g data-informed=${node} aria-hidden="true"
        >${drawKnowledge(g, node, news.kind === 'failure' ? name : undefined)}</g>`,
    )}</g>`;
}

function evidenceOf({ informed }: News): string {
  const has = (evidence: LearnedBy) => informed.some(({ by }) => by === evidence);
  if (has('old_heartbeat')) return has('timeout') ? 'each by itself' : 'by old heartbeat';
  return has('timeout') ? 'by own timeout' : '';
}

export function drawNews(g: Geometry, news: News, name: string, size: number): SVGTemplateResult {
  const count = `${news.informed.length} of ${news.informed.length + news.uninformed.length}`;
  const phrase = PHRASES[news.kind](name);
  const small = Math.max(11, size * 0.75);
  const style = `font-size:${small}px`;
  const elapsed = news.spread_ms ? `after ${(news.spread_ms / 1000).toFixed(1)} s` : '';
  const note = news.kind === 'failure' ? evidenceOf(news) : elapsed;
  const hasCurve = !g.isSmall && news.informed.length > 0 && g.orbit > size * 8;
  return svg`${drawInformed(g, news, name, g.plain || !g.isSmall)}
    <g class="centre" role="img" aria-label="${count} ${phrase}">
      ${hasCurve ? curve(news, size) : nothing}
      <text class="figure" y="-2" .style=${`font-size:${size * 1.4}px`}>${count}</text>
      <text y=${small * 1.3} .style=${style}>${phrase}</text>
      ${note ? svg`<text y=${small * 2.6} .style=${style}>${note}</text>` : nothing}
    </g>`;
}
