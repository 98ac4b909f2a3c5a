/** Nodes on the orbit: the drawing is the truth. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { drawBadge, drawMark } from '../marks';
import type { NodeLook } from '../names';
import { discPath, tintOf } from '../tint';
import { type Geometry, nodeAt, nodeTurn, polar, pt } from './geometry';

export interface NodeDrawing {
  index: number;
  name: string;
  label: string;
  look: NodeLook;
  diskLost: boolean;
  selected: boolean;
  /** The one Tab stop of the ring rests here. */
  stop: boolean;
  place: number;
  stand: boolean;
  /** What waits for it. */
  queue: number;
  /** In percent. Absent unless it is shown. */
  busy?: number;
  /** Whether it has no part in the open story. */
  isBystander?: boolean;
  /** How far what can be hit reaches. */
  hit: number;
}

function hatch(d: number): SVGTemplateResult[] {
  const lines = [];
  for (let i = 0; i < 17; i++) {
    const x = -d * 3 + (i * d) / 4.2;
    const up = (x + 2 * d).toFixed(1);
    lines.push(svg`<path d="M${x.toFixed(1)} ${d.toFixed(1)}L${up} ${(-d).toFixed(1)}" />`);
  }
  return lines;
}

/** Returns the path of a node's disc, or of an outline at a distance from it. */
export const outlineOf = (g: Geometry, node: number, distance = 0): string =>
  discPath(g.disc + distance, g.tints?.[node]);

function crashedBody(g: Geometry, index: number): SVGTemplateResult {
  const d = g.disc;
  const id = `hatch-${index}`;
  return svg`<clipPath id=${id}><path d=${outlineOf(g, index, -1)} /></clipPath>
    <g class="hatch" clip-path="url(#${id})">${hatch(d)}</g>
    <path class="disc-edge" d=${outlineOf(g, index)} /><circle class="xback" r=${d * 0.5} />`;
}

function badge({ look, diskLost }: NodeDrawing, d: number) {
  const at = `translate(${d * 0.74} ${-d * 0.74})`;
  const r = d * 0.33;
  const m = d * 0.13;
  if (look === 'crashed') {
    const size = diskLost ? Math.max(13, d * 0.9) : d * 0.7;
    return drawBadge(diskLost ? 'diskLost' : 'down', { x: d * 0.76, y: -d * 0.76 }, size);
  }
  if (look === 'unknown') {
    return svg`<g class="qbadge" transform=${at}><circle r=${r} />
      <text y=${r * 0.52} .style=${`font-size:${r * 1.5}px`}>?</text></g>`;
  }
  if (look === 'paused') {
    const bars = `M${-m * 0.8} ${-m * 1.1}V${m * 1.1}M${m * 0.8} ${-m * 1.1}V${m * 1.1}`;
    return svg`<g class="sbadge" transform=${at}><circle r=${r} /><path d=${bars} /></g>`;
  }
  if (look === 'slow') {
    const snail =
      `M${-r * 0.62} ${r * 0.42}H${r * 0.3}Q${r * 0.72} ${r * 0.42} ${r * 0.66} ${-r * 0.28}` +
      `M${r * 0.1} ${r * 0.4}A${r * 0.4} ${r * 0.4} 0 1 1 ${r * 0.22} ${-r * 0.12}` +
      `A${r * 0.2} ${r * 0.2} 0 1 0 ${-r * 0.1} ${r * 0.12}`;
    return svg`<g class="sbadge" transform=${at}><circle r=${r} />
      <path class="thin" d=${snail} /></g>`;
  }
  return nothing;
}

/** Helps to find a replica among hundreds of dots. It stands inside the ring. */
function placeBadge(g: Geometry, node: NodeDrawing) {
  if (!node.place) return nothing;
  const at = polar(nodeTurn(g, node.index) + 0.5, g.disc + 12 + (node.index % 3) * 2);
  const type = Math.max(10, 12 * g.k).toFixed(1);
  return svg`<g class="bd ${node.stand ? 'stand' : ''}" transform="translate(${pt(at)})">
    <circle class="knock" r=${11 * g.k} /><circle r=${9 * g.k} />
    <text y=${4.1 * g.k} .style=${`font-size:${type}px`}>${node.place}</text></g>`;
}

const QUEUE_SHOWN = 8;

/** What waits for the node stands in line below it; a longer line is counted. */
function queueLine(g: Geometry, { queue }: NodeDrawing) {
  if (!queue) return nothing;
  const size = Math.max(3.5, 5 * g.k);
  const step = size * 1.5;
  const shown = Math.min(QUEUE_SHOWN, queue);
  const left = -(shown * step - size * 0.5) / 2;
  const y = g.disc + 9 * g.k;
  const squares = Array.from({ length: shown }, (_, i) => left + i * step);
  return svg`<g class="queue" aria-hidden="true">
    ${squares.map((x) => svg`<rect x=${x} y=${y} width=${size} height=${size} />`)}
    ${
      queue > QUEUE_SHOWN
        ? svg`<text class="msub l" x=${-left + 4} y=${y + size}>${queue}</text>`
        : nothing
    }</g>`;
}

/** In percent. */
export const SATURATED = 90;

/** A meter across the foot of the disc. */
function busyMeter({ disc }: Geometry, { busy }: NodeDrawing) {
  if (busy === undefined) return nothing;
  const [width, height] = [disc * 1.8, Math.max(5, disc * 0.4)];
  return svg`<g class="busy-meter ${busy >= SATURATED ? 'saturated' : ''}" aria-hidden="true"
      transform="translate(${pt({ x: -width / 2, y: disc * 0.58 })})">
    <rect width=${width} height=${height} rx="2" />
    <rect x="1.5" y="1.5" width=${((width - 3) * busy) / 100} height=${height - 3} /></g>`;
}

export function nodeBody(g: Geometry, node: NodeDrawing): SVGTemplateResult {
  const d = g.disc;
  // A tab's name may be a word: it is set as wide as the disc.
  const type = Math.max(11, d * Math.min(0.76 * g.textScale, 1.1, 1.8 / node.name.length));
  // Hatching stands for the data on a stopped disk, so a node without its disk is empty.
  return svg`<circle class="knock" r=${d + 5} />
    <path class="disc ${node.diskLost ? 'erased' : ''}" d=${outlineOf(g, node.index)} />
    ${node.look === 'crashed' && !node.diskLost ? crashedBody(g, node.index) : nothing}
    <text translate="no" class="nl" y=${(type * 0.35).toFixed(1)}
      .style=${`font-size:${type.toFixed(1)}px`}>${node.name}</text>
    ${badge(node, d)}`;
}

/** A dot, and its state as a sign of its own: shape first, then hue. */
function dotBody(g: Geometry, node: NodeDrawing): SVGTemplateResult {
  const d = g.disc;
  const m = d * 0.55;
  if (node.look === 'crashed')
    return drawMark(node.diskLost ? 'diskLost' : 'down', undefined, 2 * d + 5);
  if (node.look === 'paused') {
    return svg`<circle class="dot" r=${d + 1.5} />
      <path class="dotx" d="M${-m * 0.7} ${-m}V${m}M${m * 0.7} ${-m}V${m}" />`;
  }
  if (node.look === 'slow') return svg`<path class="dot" d="M0 ${-d}L${d} ${d}H${-d}Z" />`;
  return svg`<path class="dot ${node.diskLost ? 'open' : ''}" d=${outlineOf(g, node.index)} />`;
}

/** Rings that only a chosen or focused node shows. */
export const nodeOutlines = (g: Geometry, index: number): SVGTemplateResult => svg`
    <path class="chosen" d=${outlineOf(g, index, 5)} fill="none" />
    <path class="focus1" d=${outlineOf(g, index, 5)} /><path class="focus2" d=${outlineOf(g, index, 8)} />`;

/** Dots are too many for a tint each. */
const hasZoneTint = ({ tints }: Geometry, { index }: NodeDrawing): boolean =>
  (tints?.[index] ?? 0) < 0;

/** Shown on hover or focus, in a shop or a live ring. It stands inside all rows of dots. */
function dotName(g: Geometry, { index, name }: NodeDrawing) {
  if (!g.tints) return nothing;
  const at = polar(nodeTurn(g, index) + 0.5, g.disc + (g.rows - 1) * g.rowApart + 28);
  return svg`<text translate="no" class="dot-name" transform="translate(${pt(at)})">${name}</text>`;
}

const classes = (g: Geometry, node: NodeDrawing): string =>
  [
    'node',
    node.look,
    g.dots && !hasZoneTint(g, node) ? '' : tintOf(node.index, g.tints),
    node.selected ? 'sel' : '',
    node.isBystander ? 'bystander' : '',
  ].join(' ');

const moved = (g: Geometry, node: NodeDrawing): string => {
  const at = nodeAt(g, node.index);
  return `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`;
};

/** One of many hundreds: it has no more elements than it shows, so that a large ring opens fast. */
export function drawDot(g: Geometry, node: NodeDrawing): SVGTemplateResult {
  return svg`<g class=${classes(g, node)} role="button" tabindex=${node.stop ? 0 : -1}
      aria-label=${node.label} aria-pressed=${node.selected} data-node=${node.index}
      transform=${moved(g, node)}><circle class="hit" r=${node.hit} />${dotBody(g, node)}${
        node.selected || node.stop ? nodeOutlines(g, node.index) : nothing
      }${placeBadge(g, node)}${dotName(g, node)}</g>`;
}

export function drawNode(g: Geometry, node: NodeDrawing): SVGTemplateResult {
  return svg`<g class=${classes(g, node)}
      role="button" tabindex=${node.stop ? 0 : -1} aria-label=${node.label}
      aria-pressed=${node.selected} data-node=${node.index} transform=${moved(g, node)}>
    <circle class="hit" r=${node.hit} />
    ${nodeBody(g, node)} ${nodeOutlines(g, node.index)} ${queueLine(g, node)} ${busyMeter(g, node)}
  </g>`;
}
