/** Draws a frame: the nodes, the number that each one has, and who told whom. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Cut } from '../../engine/types';
import { drawMark } from '../../ui/marks';
import { drawArrow, drawEdge, edgeCurve, onEachRing } from '../../ui/ring/activity';
import { drawBreaks } from '../../ui/ring/cuts';
import {
  type Box,
  type Geometry,
  measure,
  nodeAt,
  nodeTurn,
  type Point,
  polar,
  pt,
  type Split,
  shifted,
  split,
} from '../../ui/ring/geometry';
import { drawKnowledge } from '../../ui/ring/gossip';
import { drawDot, drawNode, outlineOf } from '../../ui/ring/nodes';
import { isOverSocket } from '../../ui/ring/sockets';
import { drawSplit, halvesOf, splitGeometry } from '../../ui/ring/two-rings';
import { type Frame, type Hearing, isAboutMembers, isAboutSilence, type NodeFrame } from './frame';
import { labelOf } from './words';

export interface Layout {
  g: Geometry;
  /** The index under which the page knows each node, by its id. */
  indices: ReadonlyMap<number, number>;
  /** The size of the cards' text. Zero if there is no room for cards. */
  textPx: number;
}

/** In multiples of the text's size. */
const CARD = { width: 4.7, height: 2.6 };
/** Between a disc and its card. */
const GAP_PX = 11;
/** The room for the title of a side. */
const TITLE_PX = 30;
/** A smaller disc has no room for a letter. */
const DISC_MIN_PX = 9;

/** Gossip ignores tokens, so the nodes stand evenly apart, in the ring's order. */
export function layOut(box: Box, frame: Frame, indexOf: (name: string) => number): Layout {
  const [{ width, height, textScale = 1 }, { length }] = [box, frame.nodes];
  const side = Math.min(width, height);
  const spacing = (radius: number) => 2 * radius * Math.sin(Math.PI / Math.max(6, length));
  const largest = Math.max(14, side / 23);
  const orbitWith = (px: number) =>
    Math.min(width / 2 - CARD.width * px, height / 2 - CARD.height * px) - largest - GAP_PX - 3;
  const fits = (px: number) =>
    spacing(orbitWith(px) + largest + GAP_PX + 1.6 * px) > Math.hypot(CARD.width, CARD.height) * px;
  const sizes = side < 440 ? [12 * textScale, 11] : [Math.max(16 * textScale, side / 34), 16];
  const textPx = isAboutMembers(frame) ? 0 : (sizes.find(fits) ?? 0);
  const discAt = (orbit: number) => Math.max(1.5, Math.min(largest, spacing(orbit) * 0.34));
  const orbit = Math.max(30, textPx ? orbitWith(textPx) : side / 2 - discAt(side / 2) - GAP_PX - 3);
  const [disc, indices] = [discAt(orbit), new Map<number, number>()];
  const [turns, tints]: [number[], number[]] = [[], []];
  const channels: number[] = [];
  let spare = Math.max(length, ...frame.nodes.map(({ name }) => indexOf(name)));
  for (const [place, { id, name, tint, channel }] of frame.nodes.entries()) {
    const index = indexOf(name) < 0 ? ++spare : indexOf(name);
    indices.set(id, index);
    [turns[index], tints[index]] = [place / length, tint];
    if (channel !== undefined) channels[index] = channel;
  }
  const placed = {
    orbit,
    disc,
    turns,
    tints,
    channels,
    rows: 1,
    dots: disc < DISC_MIN_PX,
    k: Math.max(0.9, disc / 18),
  };
  return { g: { ...measure(box, length, 1), ...placed }, indices, textPx };
}

/** Like `layOut`, with a ring for each side of a partition. `sides` has the nodes' ids. */
export function layOutSides(
  box: Box,
  frame: Frame,
  indexOf: (name: string) => number,
  { sides: ids, apart }: Pick<Split, 'sides' | 'apart'>,
): Layout {
  const { width, height, ...halves } = halvesOf(box);
  const room = halves.isStacked
    ? { width, height }
    : { width: width - GAP_PX, height: height - 2 * TITLE_PX };
  const { g: part, indices, textPx } = layOut({ ...box, ...room }, frame, indexOf);
  const sides = ids.map((side) => side.flatMap((id) => indices.get(id) ?? []));
  const g = splitGeometry(layOut(box, frame, indexOf).g, part, { ...halves, sides, apart });
  return { g, indices, textPx };
}

function drawCard({ g, textPx: px }: Layout, frame: Frame, node: NodeFrame, index: number) {
  const { number, age_ms, hasHeard, suspicion } = node;
  const [width, height, way] = [CARD.width * px, CARD.height * px, polar(nodeTurn(g, index), 1)];
  const reach = (Math.abs(way.x) * width + Math.abs(way.y) * height) / 2;
  const at = shifted(nodeAt(g, index), polar(nodeTurn(g, index), g.disc + GAP_PX + reach));
  const { suspect_after_ms = 1 } = frame.rules ?? {};
  const hasBar = hasAgeBars(frame) && node.id !== frame.subject.id && number !== undefined;
  const bar = (look: string, share: number) =>
    svg`<rect class=${look} x=${-1.85 * px} y=${0.55 * px} height=${0.35 * px} rx="2" width=${3.7 * px * share} />`;
  const below = suspicion
    ? svg`<text class="reason" y=${px}>${suspicion.isTimeout ? 'timeout' : 'old'}</text>`
    : hasBar && [bar('track', 1), bar('age', Math.min(1, age_ms / suspect_after_ms))];
  const { name } = frame.subject;
  const text = suspicion ? `${name.length <= 4 ? name : ''}?` : `${number ?? '–'}`;
  const [hasHeart, y] = [!suspicion && text.length <= 4, below ? -0.5 * px : 0];
  return svg`<g class="beat-card ${suspicion ? 'suspects' : hasHeard ? 'heard' : ''}" aria-hidden="true"
      transform="translate(${pt(at)})" .style=${`font-size:${px}px`}>
    <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${px / 2.5} />
    ${hasHeart ? drawMark(hasHeard ? 'heartbeat' : 'unheard', { x: -(0.35 * text.length + 0.1) * px, y }, px) : nothing}
    <text text-decoration=${node.isBeforeRestart && !suspicion ? 'line-through' : nothing}
      x=${hasHeart ? 0.55 * px : 0} y=${y + 0.38 * px}>${text}</text>${below || nothing}</g>`;
}

/** Returns the hearings that have an arrow. */
export function toldOf(frame: Frame): Hearing[] {
  const { hearings, audience } = frame;
  // Once the last number has spread, its arrows would suggest that suspicion is passed on.
  const hasSpread =
    audience.every(({ hasHeard }) => hasHeard) && !hearings.some(({ isFresh }) => isFresh);
  return isAboutSilence(frame) && hasSpread
    ? []
    : hearings.filter(({ from }) => from !== undefined);
}

/** Returns the nodes whose request to a silent node has timed out since the previous frame. */
export function timedOut(frame: Frame): NodeFrame[] {
  if (!isAboutSilence(frame)) return [];
  return frame.audience.filter(
    ({ suspicion }) => suspicion?.isTimeout && suspicion.at_ms > frame.newSince_ms,
  );
}

/** A timeout's cross stops short of the badge at the upper right of the silent node. */
function drawTimeouts({ g, indices }: Layout, frame: Frame) {
  const to = indices.get(frame.subject.id) ?? 0;
  const badge = shifted(nodeAt(g, to), { x: 0.76 * g.disc, y: -0.76 * g.disc });
  const clearance = 0.54 * g.disc + 7 * g.k;
  const isClear = ({ at }: { at: Point }): boolean =>
    g.dots || Math.hypot(at.x - badge.x, at.y - badge.y) > clearance;
  return timedOut(frame).map(({ id }) => {
    const from = indices.get(id) ?? 0;
    const curve = edgeCurve(g, from, to);
    const ends = Array.from({ length: 30 }, (_, step) => split(curve, 1 - step / 40));
    const { l: c = curve.c, at: b = curve.b } = ends.find(isClear) ?? {};
    const scale = g.dots ? 0.55 : g.k;
    return drawArrow({ a: curve.a, c, b }, 'blocked', scale, isOverSocket(g, from, to));
  });
}

export const hasAgeBars = ({ rules }: Frame): boolean =>
  Boolean(rules?.judges_age && !rules.is_adaptive);

function drawArrows({ g, indices }: Layout, frame: Frame) {
  const { phase, from_ms } = frame;
  return repeat(
    toldOf(frame),
    ({ node }) => `${from_ms} ${node}`,
    ({ node, from = -1, means, isFresh }) => {
      const [teller, hearer] = [indices.get(from), indices.get(node)];
      const look = `told ${means} ${isFresh ? 'fresh' : phase === 'settled' ? '' : 'faded'}`;
      return teller === undefined || hearer === undefined
        ? nothing
        : drawEdge(g, teller, hearer, look);
    },
  );
}

/** Returns the smaller side of each partition. */
export const fenced = (cuts: readonly Cut[]): number[] =>
  cuts.flatMap(({ from, to }) => (from.length <= to.length ? from : to));

/** `tabStop` is the name of the node that the Tab key reaches. */
export function drawFrame(layout: Layout, frame: Frame, tabStop: string): SVGTemplateResult {
  const { g, indices, textPx } = layout;
  const indicesOf = (ids: readonly number[]) => ids.flatMap((id) => indices.get(id) ?? []);
  const order = indicesOf(frame.nodes.map(({ id }) => id));
  const nameOf = (index: number) => frame.nodes[order.indexOf(index)]?.name ?? '';
  const breaks = g.split
    ? drawSplit(g, nameOf)
    : frame.faults.cuts.map((cut) => drawBreaks(g, order, indicesOf(fenced([cut]))));
  const margin = Math.min(4.5, g.disc / 5);
  const drawOne = (node: NodeFrame) => {
    const { id, name, absence, hasHeard } = node;
    const [index = 0, isSubject] = [indices.get(id), id === frame.subject.id];
    const { x, y } = nodeAt(g, index);
    const own = isSubject && g.dots ? { ...g, dots: false, disc: DISC_MIN_PX } : g;
    const state = node.suspicion && !isAboutMembers(frame) ? 'suspects' : hasHeard && 'heard';
    const disc = (own.dots ? drawDot : drawNode)(own, {
      ...{
        index,
        name,
        look: absence ?? 'up',
        label: labelOf(frame, node),
        stop: name === tabStop,
      },
      ...{ hit: g.disc * 1.45, isBystander: !textPx && !state && !isSubject && !absence },
      ...{ diskLost: false, selected: false, place: 0, stand: false, queue: 0 },
    });
    return [
      isSubject && !absence
        ? svg`<path class="in-focus" transform="translate(${x} ${y})" d=${outlineOf(own, index, margin)} />`
        : nothing,
      disc,
      state && !textPx && !isSubject
        ? drawKnowledge(g, index, state === 'suspects' ? frame.subject.name : undefined)
        : nothing,
      textPx && !absence ? drawCard(layout, frame, node, index) : nothing,
    ];
  };
  return svg`${onEachRing(g, () => svg`<circle class="orbit" r=${g.orbit} />`)}${breaks}${drawArrows(layout, frame)}${drawTimeouts(layout, frame)}
    ${repeat(frame.nodes, ({ id }) => id, drawOne)}`;
}
