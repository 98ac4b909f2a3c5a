/** Draws the whole ring's recovery: hints at their holders, suspicions, and the count of whole keys. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { HealthReport, HintGroup } from '../../engine/types';
import { deliverable } from '../../state/handoffs';
import { percent } from '../../state/outcomes';
import type { RunView } from '../../state/run-store';
import { nounOf } from '../../state/shop/scenario';
import { isUnderLoad, servedShare, shoppersOf } from '../../state/shop/traffic';
import { figure } from '../../state/text';
import type { Spotlight } from '../../state/ui-state';
import { KEY_STATES } from '../key-states';
import { drawCount, drawEdge, drawQuorum } from './activity';
import { type Geometry, nodeAt, nodeTurn, type Point, polar, pt } from './geometry';
import { drawInformed } from './gossip';
import { drawRequests } from './requests';

/** With more handoffs at once, their arrows would hide the ring. */
const ARROWS_MAX = 16;

/** In a ring with a smaller radius, the count and the envelopes would overlap at full length. */
const NARROW_PX = 130;

const textSize = (g: Geometry): number => Math.max(13, Math.min(34, g.orbit / 8.5));

/** With `isStill`, it leaves all arrows to a story. */
export function drawOverview(
  g: Geometry,
  run: RunView,
  report: HealthReport,
  isStill = false,
): SVGTemplateResult {
  const { keys, status } = report.health;
  const news = run.snap?.news;
  const isFlowing = !isStill && status === 'recovering' && run.settings.hinted_handoff;
  const handoffs = isFlowing && report.hints.length <= ARROWS_MAX ? deliverable(report) : [];
  const total = KEY_STATES.reduce((sum, state) => sum + keys[state], 0);
  const noun = `${nounOf(run)}s`;
  const words = g.orbit < NARROW_PX ? 'replicated' : `${noun} fully replicated`;
  const replicated = `${figure(keys.replicated)} of ${figure(total)}`;
  const asked = shoppersOf(run.actions)?.requests_per_second;
  const [count, subject] =
    asked && !isStill && isUnderLoad(report, run.incident)
      ? [
          `${percent({ part: servedShare(report, run.incident), whole: 1 })} served`,
          `of ${figure(asked)}${g.orbit < NARROW_PX ? '' : ' requests'} a second`,
        ]
      : [replicated, words];
  return svg`<g class="overview">${!isStill && news?.kind === 'failure' ? drawInformed(g, news, false) : nothing}
    ${isStill ? nothing : drawRequests(g, run)}
    ${handoffs.map(({ holder, target }) => drawEdge(g, holder, target, 'hinted flowing'))}
    ${g.dots ? nothing : drawHints(g, report.hints)}
    ${drawCount(count, subject, textSize(g))}</g>`;
}

/** Draws an envelope with a count on the inner side of each node that stores hints. */
function drawHints(g: Geometry, groups: readonly HintGroup[]): SVGTemplateResult[] {
  const counts = new Map<number, number>();
  for (const { holder, count } of groups) counts.set(holder, (counts.get(holder) ?? 0) + count);
  const size = Math.max(11, Math.min(24, g.disc * 0.58));
  const icon = g.orbit < NARROW_PX ? 0 : 1.36;
  return [...counts].map(([holder, count]) => {
    const [width, height] = [size * (0.54 + icon + 0.66 * String(count).length), size * 1.5];
    const way = polar(nodeTurn(g, holder), 1);
    const inset = g.disc + 5 + (Math.abs(way.x) * width + Math.abs(way.y) * height) / 2;
    const [left, w, h] = [size * 0.35 - width / 2, size, size * 0.7];
    const envelope = `M${left} ${-h / 2}h${w}v${h}h${-w}zl${w / 2} ${h * 0.6}l${w / 2} ${-h * 0.6}`;
    return svg`<g class="hints" aria-hidden="true" data-holder=${holder}
        transform="translate(${pt(polar(nodeTurn(g, holder), g.orbit - inset))})">
      <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${size * 0.3} />
      <path d=${icon ? envelope : ''} />
      <text translate="no" x=${(size * icon) / 2} y=${size * 0.36} .style=${`font-size:${size}px`}>${count}</text></g>`;
  });
}

/** Draws one step of a story. */
export function drawSpotlight(
  g: Geometry,
  run: RunView,
  { edges, quorum, marked = [] }: Spotlight,
) {
  const replies = quorum?.nodes.map((node) => ({ node, name: run.nodeName(node) })) ?? [];
  const halo = ({ x, y }: Point) => svg`<circle class="halo" cx=${x} cy=${y} r=${g.disc + 5} />`;
  return svg`<g class="overview spotlight">${edges.map(({ from, to, look }) => drawEdge(g, from, to, look))}
    ${marked.map((node) => halo(nodeAt(g, node)))}
    ${quorum ? drawQuorum({ ...quorum, replies, tints: g.tints }, textSize(g) * 0.85) : nothing}</g>`;
}
