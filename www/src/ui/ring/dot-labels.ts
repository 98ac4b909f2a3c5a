/** In a shop whose nodes are dots, labels those that the page's words can name. */

import { type SVGTemplateResult, svg } from 'lit';
import { nodeOf, nodesOf } from '../../engine/actions';
import type { RunView } from '../../state/run-store';
import { deliverable } from '../../state/shop/handoffs';
import type { UiState } from '../../state/ui-state';
import { groupOf, sidesOf } from '../node-groups';
import { type Geometry, innermost, nodeAt, nodeTurn, type Point, polar, pt } from './geometry';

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
    ...named.map((name) => run.nodeIndex(name)),
  ];
  return [...new Set(nodes)].filter((node) => run.nodeName(node));
}

export interface DotLabel extends Point {
  node: number;
  width: number;
  height: number;
}

/** How many places beside its node a label tries. */
const TRIES = 40;
/** Room for the number of a replica, which stands inside its dot. */
const INSET = 30;

/** Puts each label at the nearest free place inside the dots, or omits it if there is none. */
export function placeLabels(
  g: Geometry,
  nodes: readonly number[],
  nameOf: (node: number) => string,
): DotLabel[] {
  const height = 21 * Math.max(g.k, 0.9) * g.textScale;
  const placed: DotLabel[] = [];
  for (const node of nodes) {
    const width = height * (0.55 + 0.48 * nameOf(node).length);
    const candidates = Array.from({ length: TRIES }, (_, i) => {
      const shift = (Math.ceil(i / 2) * (i % 2 ? 1 : -1) * height) / (12 * g.orbit);
      const turn = nodeTurn(g, node) + shift;
      const way = polar(turn, 0.5);
      const half = Math.abs(way.x) * width + Math.abs(way.y) * height;
      return polar(turn, innermost(g) - INSET - half);
    });
    const at = candidates.find(({ x, y }) =>
      placed.every(
        (other) =>
          Math.abs(other.x - x) > (other.width + width) / 2 + 2 ||
          Math.abs(other.y - y) > height + 2,
      ),
    );
    if (at) placed.push({ ...at, node, width, height });
  }
  return placed;
}

export function drawDotLabels(
  g: Geometry,
  run: RunView,
  focus: Focus,
  isHere: (node: number) => boolean,
): SVGTemplateResult {
  const labels = placeLabels(g, namedNodes(run, focus).filter(isHere), (node) =>
    run.nodeName(node),
  );
  const leaders = labels.map((label) => {
    const hasNumber = run.snap?.key?.walk.some(({ node, place }) => node === label.node && place);
    const { x, y } = nodeAt(g, label.node);
    const edge = Math.hypot(x, y) - g.disc - (hasNumber ? 20 : 2);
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
