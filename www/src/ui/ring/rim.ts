/** The hash space as a band of ranges in their owners' colours, clockwise from twelve o'clock. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Ring, Walk } from '../../engine/types';
import { tintOf } from '../tint';
import { arc, cellOf, type Geometry, hasLetter, middleOf, polar } from './geometry';

export interface RimFocus {
  /** The selected key's preference list. Its ranges stand out. */
  walk: readonly Walk[];
  /** The selected node, whose ranges stand out; or -1. */
  node: number;
  /** The ranges that a previewed join or leave would move. They replace the other two. */
  planned: ReadonlySet<number>;
  /** The node that has the pointer or the focus, or -1. Its ranges replace the first two. */
  pointed: number;
  /** The range under the pointer, which names its owner however narrow it is; or -1. */
  named: number;
}

/** With more ranges than this, only those that stand out are drawn singly. */
const CELLS_MAX = 512;
/** How much wider than the band a range is when it stands out. */
const LIFT = 1.5;
const NAME_PX = 20;

/** Stands outside the band, where neither it nor the pointer hides a narrow range. */
function ownerName(g: Geometry, ring: Ring, i: number): SVGTemplateResult {
  const { x, y } = polar(middleOf(cellOf(g, i)), g.out + NAME_PX);
  const within = (at: number, size: number) =>
    Math.sign(at) * Math.min(Math.abs(at), size / 2 - NAME_PX / 2);
  return svg`<text translate="no" class="owner" x=${within(x, g.width)} y=${within(y, g.height)}
    >${ring.nodes[ring.owners[i] ?? -1]?.name}</text>`;
}

function cell(g: Geometry, ring: Ring, i: number, isLifted: boolean): SVGTemplateResult {
  const whole = cellOf(g, i);
  const gap = Math.min((whole.to - whole.from) * 0.08, 0.0013);
  const owner = ring.owners[i] ?? -1;
  const name = ring.nodes[owner]?.name ?? '';
  const radius = g.out - g.band / 2;
  const { x, y } = polar(middleOf(whole), radius);
  const letter = svg`<text translate="no" class="own" x=${x.toFixed(1)} y=${(y + 3.9).toFixed(1)}>${name}</text>`;
  const hasTint = owner >= 0 && (g.isSmall || isLifted);
  return svg`<g class="cell ${hasTint ? tintOf(owner, g.tints) : ''} ${isLifted ? 'lift' : ''}"
    data-range=${i}>
    <path class="base" d=${arc(whole.from + gap, whole.to - gap, radius)}
      stroke-width=${isLifted ? g.band * LIFT : g.band} />
    ${isLifted && name.length === 1 && hasLetter(g, whole) ? letter : nothing}</g>`;
}

/** Draws all ranges of a node in one stroke or, where nodes have no colours, the whole band. */
function band(g: Geometry, { owners, nodes }: Ring): SVGTemplateResult[] {
  const radius = g.out - g.band / 2;
  const stroke = (tint: string, d: string) =>
    svg`<g class="cell ${tint}"><path class="base" d=${d} stroke-width=${g.band} /></g>`;
  const arcOf = (i: number): string => arc(cellOf(g, i).from, cellOf(g, i).to, radius);
  const arcsOf = (node: number) => owners.map((owner, i) => (owner === node ? arcOf(i) : ''));
  return g.isSmall
    ? nodes.map((_, node) => stroke(tintOf(node, g.tints), arcsOf(node).join('')))
    : [stroke('', arc(0, 1, radius))];
}

/** Figure 2: each range has the colour of the node at its clockwise end. */
function ranges(g: Geometry, ring: Ring): SVGTemplateResult {
  return svg`${ring.owners.map((owner, i) => {
    const { from, to } = cellOf(g, i);
    return svg`<path class="range ${tintOf(owner ?? 0, g.tints)}" d=${arc(from, to, g.orbit)}
      stroke-width=${g.band} />`;
  })}`;
}

export function rim(g: Geometry, ring: Ring, focus: RimFocus): SVGTemplateResult {
  const { walk, node, planned, named } = focus;
  if (g.onCircle) return ranges(g, ring);
  const listed = new Set(
    walk.flatMap((step) => (step.skipped === undefined ? step.partition : [])),
  );
  // A key's preference list stays, so that the pointer can walk along it.
  const pointed = named >= 0 && listed.size > 0 ? -1 : focus.pointed;
  const isLifted = (i: number) => {
    if (planned.size > 0) return planned.has(i);
    return pointed >= 0 ? ring.owners[i] === pointed : listed.has(i) || ring.owners[i] === node;
  };
  const isBand = g.partitions > CELLS_MAX;
  const cells = ring.owners.flatMap((_, i) =>
    isBand && !isLifted(i) ? [] : cell(g, ring, i, isLifted(i)),
  );
  // The Tables view tells a screen reader who owns what.
  return svg`<g class="band ${pointed >= 0 ? 'pointed' : ''}" aria-hidden="true"
    >${isBand ? band(g, ring) : nothing}${cells}${named >= 0 ? ownerName(g, ring, named) : nothing}</g>`;
}
