/** In a shop whose nodes are dots, labels those that are down, or that the page's words can name. */

import { type SVGTemplateResult, svg } from 'lit';
import { nodeOf, nodesOf } from '../../engine/actions';
import type { RunView } from '../../state/run-store';
import { deliverable } from '../../state/shop/handoffs';
import { CIRCLE_MAX } from '../../state/shop/scenario';
import type { UiState } from '../../state/ui-state';
import { groupOf, sidesOf } from '../node-groups';
import { type Label, placeBeside } from './beside';
import { type Geometry, nodeAt, nodeTurn, polar, pt } from './geometry';

type Focus = Pick<UiState, 'spotlight' | 'selection'>;

/** Returns the nodes of the latest incident, in the groups in which sentences name them. */
function groupsOfIncident(run: RunView): string[][] {
  const { health: report, ring } = run.snap ?? {};
  if (!report || !run.incident || !ring) return [];
  const began_ms = run.incident.from_ms;
  const actions = run.actions.filter((action) => action.from_ms >= began_ms && nodeOf(action));
  const kinds = [...new Set(actions.map(({ kind }) => kind))];
  const hints = [report.hints, deliverable(report)].flatMap((groups) => [
    groups.map(({ holder }) => holder),
    groups.map(({ target }) => target),
  ]);
  const indices = [...hints, ...sidesOf(ring.cuts, [...ring.nodes.keys()])];
  return [
    ...kinds.map((kind) => nodesOf(actions, kind)),
    ...indices.map((nodes) => nodes.map((node) => run.nodeName(node))),
  ];
}

/** Returns the nodes to label, the most important first. */
export function namedNodes(run: RunView, { spotlight, selection }: Focus): number[] {
  const { walk = [], holders = [] } = run.snap?.key ?? {};
  const down = run.snap?.health?.health.outstanding.down ?? [];
  // A story's arrows need the room, and a crowd has too many that are down.
  const namesAllDown = !spotlight && run.frame.nodes <= CIRCLE_MAX;
  const named = [down, ...(spotlight ? [] : groupsOfIncident(run))].flatMap((group) => {
    const names = [...new Set(group)];
    const words = groupOf(names).split(/,? /);
    return names.filter((name) => words.includes(name));
  });
  const nodes = [
    ...(spotlight?.edges.flatMap(({ from, to }) => [from, to]) ?? []),
    ...(spotlight?.marked ?? []),
    ...[...walk.filter(({ place }) => place), ...holders].map(({ node }) => node),
    selection.node,
    ...[...(namesAllDown ? down : []), ...named].map((name) => run.nodeIndex(name)),
  ];
  return [...new Set(nodes)].filter((node) => run.nodeName(node));
}

export interface DotLabel extends Label {
  node: number;
}

/** Puts each label at the nearest free place, or omits it if there is none. */
export function placeLabels(
  g: Geometry,
  nodes: readonly number[],
  nameOf: (node: number) => string,
  mayBeOutside = false,
): DotLabel[] {
  const height = 21 * Math.max(g.k, 0.9) * g.textScale;
  const placed: DotLabel[] = [];
  for (const node of nodes) {
    const width = height * (0.55 + 0.48 * nameOf(node).length);
    const label = placeBeside(g, node, { width, height }, placed, mayBeOutside);
    if (label) placed.push({ ...label, node });
  }
  return placed;
}

export function drawDotLabels(
  g: Geometry,
  run: RunView,
  labels: readonly DotLabel[],
): SVGTemplateResult {
  const leaders = labels.map((label) => {
    const hasNumber = run.snap?.key?.walk.some(({ node, place }) => node === label.node && place);
    const { x, y } = nodeAt(g, label.node);
    const radius = Math.hypot(x, y);
    const way = Math.sign(Math.hypot(label.x, label.y) - radius);
    const edge = radius + way * (g.disc + (hasNumber ? 20 : 2));
    return `M${pt(polar(nodeTurn(g, label.node), edge))}L${pt(label)}`;
  });
  const tag = ({ node, x, y, width, height }: DotLabel) => {
    const name = run.nodeName(node);
    return svg`<g data-state=${run.snap?.state.nodes[name]?.state ?? ''}>
      <rect x=${x - width / 2} y=${y - height / 2} width=${width} height=${height} rx=${height / 2} />
      <text translate="no" x=${x} y=${y + height * 0.24} .style=${`font-size:${height * 0.68}px`}>${name}</text></g>`;
  };
  return svg`<g class="dot-labels" aria-hidden="true"
    ><path d=${leaders.join('')} />${labels.map(tag)}</g>`;
}
