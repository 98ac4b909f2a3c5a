/**
 * The ring's measures: everything follows from S, half of the stage's shorter side.
 * A turn is a fraction of the circle, 0 at twelve o'clock, clockwise: the engine's own measure.
 */

import { SMALL_RING } from '../tint';
import { apart as spread } from './turns';

export interface Point {
  x: number;
  y: number;
}

export interface Geometry {
  width: number;
  height: number;
  s: number;
  /** What 1 px of the drawing becomes at this size. */
  k: number;
  /** The factor by which the browser's default font size enlarges text. */
  textScale: number;
  out: number;
  band: number;
  badge: number;
  orbit: number;
  disc: number;
  /** So many nodes that each is a dot, in rows without letters. */
  dots: boolean;
  /** Whether nodes have their colours, and labels. */
  isSmall: boolean;
  /** Learn's style: larger labels and no instruments. */
  plain: boolean;
  /** The paper's Figure 2: each node stands on the circle, exactly at its only token. */
  onCircle: boolean;
  /** If present, the nodes' cards stay outside this radius, clear of the band and the arrows. */
  cardsFrom?: number;
  rows: number;
  /** From one row to the next. */
  rowApart: number;
  phone: boolean;
  nodes: number;
  partitions: number;
  /** Where each partition ends, in turns; null where they are of one size. */
  ends: readonly number[] | null;
  /** Where each node stands, in turns; null where they stand evenly apart. */
  turns: readonly number[] | null;
  /** The nodes' colours, in a live ring. */
  tints?: readonly number[];
  /** Present while a partition is drawn as two rings. The measures above are those of each. */
  split?: Split;
  /** A node that is cut off alone, and how far it has stepped outwards. */
  isolated?: { node: number; step: number };
}

export interface Split {
  /** The nodes that stand on each ring. */
  sides: readonly (readonly number[])[];
  /** If there is room for only one ring, the nodes of the side that is not shown. */
  unshown?: readonly number[];
  centres: readonly Point[];
  /** One of the rings, around the origin. */
  ring: Geometry;
  /** Rises to 1 as the rings move apart. */
  apart: number;
  isStacked: boolean;
}

const TAU = Math.PI * 2;
const WIDE = { out: 0.935, band: 0.047, badge: 1.005, orbit: 0.6, disc: 0.09 };
const PHONE = { out: 0.9, band: 0.05, badge: 0.975, orbit: 0.585, disc: 0.115 };

/** Learn draws nothing between many nodes and the band, so they move outwards. */
const CROWDED = { out: 0.95, band: 0.025, orbit: 0.81 };
/** A smaller disc has no room for a letter that can be read. */
const DISC_MIN = 9;
/** Further out than discs: the dial is for what is in flight. The more nodes, the more rows, so
 * that each is still a dot by itself. */
const DOTS = [
  { rows: 1, orbit: 0.8, depth: 0 },
  { rows: 3, orbit: 0.735, depth: 0.1 },
  { rows: 5, orbit: 0.72, depth: 0.145 },
  { rows: 7, orbit: 0.72, depth: 0.145 },
] as const;
/** From one dot to the next of its row. */
const DOT_APART = 6.5;

function dotsOf(nodes: number, s: number) {
  const inRow = (one: { rows: number; orbit: number }) => (one.orbit * TAU * one.rows * s) / nodes;
  const { rows, orbit, depth } = DOTS.find((one) => inRow(one) >= DOT_APART) ?? DOTS[3];
  const disc = Math.max(1.6, Math.min(8, inRow({ rows, orbit }) * 0.36, s * 0.021));
  return { disc, rows, orbit: orbit * s, rowApart: (depth / Math.max(1, rows - 1)) * s };
}

export interface Box {
  width: number;
  height: number;
  phone: boolean;
  plain?: boolean;
  /** The most nodes that still get colours and labels. */
  smallMax?: number;
  textScale?: number;
  /** Whether many nodes leave what room they can for the keys' marks, between them and the band. */
  hasInnerMarks?: boolean;
}

export function measure(
  box: Box,
  nodes: number,
  partitions: number,
  ends: readonly number[] | null = null,
  tokens: readonly number[] | null = null,
): Geometry {
  const { width, height, phone, plain = false, smallMax = SMALL_RING, textScale = 1 } = box;
  // Past S stand the numbers of the walk: half of them must find room at twelve as well.
  const s = Math.max(60, Math.min(width, height) / 2 - (phone ? 2 : 17));
  const g = { ...(phone ? PHONE : WIDE), ...(plain && nodes > SMALL_RING && CROWDED) };
  if (box.hasInnerMarks) g.orbit = Math.min(g.orbit, WIDE.orbit + nodes / 220);
  const crowd = ((g.orbit * TAU) / Math.max(1, nodes)) * 0.36;
  const dots = nodes > 8 && crowd * s < DISC_MIN;
  // For a finger, but never over its neighbour.
  const finger = Math.min(20, 0.9 * g.orbit * s * Math.sin(Math.PI / Math.max(2, nodes)));
  const disc = Math.max(phone && nodes <= 8 ? finger : 6, Math.min(g.disc, crowd) * s);
  const placed = dots ? dotsOf(nodes, s) : { disc, rows: 1, orbit: g.orbit * s, rowApart: 0 };
  return {
    width,
    height,
    s,
    k: Math.max(0.72, Math.min(1.25, s / 320)),
    textScale,
    out: g.out * s,
    band: g.band * s,
    badge: g.badge * s + (phone ? 0 : 2),
    ...placed,
    dots,
    isSmall: nodes <= smallMax,
    plain,
    onCircle: false,
    phone,
    nodes,
    partitions,
    ends,
    turns: tokens && spread(tokens, (2 * disc + 12) / (TAU * placed.orbit)),
  };
}

/** Moves the nodes onto the circle, unless they would overlap at their true positions. */
export function ontoCircle(
  g: Geometry,
  tokens: readonly number[],
  isOverview = false,
  headroom = 0,
): Geometry {
  // Labels need room either beside the ring, or above and below it. Marks need it all around.
  const beside = Math.min(g.height * 0.375, g.width * 0.24);
  const orbit = isOverview
    ? Math.min(Math.min(g.height, g.width) * 0.375, g.height / 2 - headroom)
    : Math.max(beside, Math.min(g.height * 0.3, g.width * 0.37));
  const sorted = [...tokens].sort((a, b) => a - b);
  const gap = Math.min(...sorted.map((turn, i) => (turn - (sorted.at(i - 1) ?? 0) + 1) % 1));
  const disc = Math.min(
    Math.max(isOverview ? 14 : 18, orbit * (isOverview ? 0.125 : 0.145)),
    orbit * Math.sin(gap * Math.PI) - 3,
  );
  const dots = g.dots || disc < (isOverview ? DISC_MIN : 13);
  // The shop's many nodes stand on the circle as dots, which may touch after a join.
  const dot = Math.min(DISC_MIN - 1, (orbit * TAU * 0.42) / g.nodes);
  if (dots && (!isOverview || gap * TAU * orbit < dot)) return g;
  const band = dots ? 3 : Math.max(7, orbit * 0.055);
  const out = orbit + band / 2;
  const k = Math.max(0.8, Math.min(1.5, orbit / 200));
  const nodes = { dots, disc: dots ? dot : disc, rows: 1, rowApart: 0 };
  return { ...g, ...nodes, onCircle: true, turns: tokens, orbit, band, out, badge: out, k };
}

/** The pixels that a disc and a story's card need: of two siblings, or on a phone of one version. */
const HEADROOM = { large: 120, phone: 66 };
/** The largest radius, as a share of a phone's width, that leaves room for cards at the sides. */
const PHONE_ORBIT = 0.26;

/** Returns the room that a story's cards get above and below the ring. */
export function cardHeadroom({
  width,
  height,
  phone,
}: Pick<Geometry, 'width' | 'height' | 'phone'>): number {
  const least = phone ? HEADROOM.phone : HEADROOM.large;
  if (height < (phone ? 4 : 4.4) * least) return 0;
  return phone ? Math.max(least, height / 2 - PHONE_ORBIT * width) : least;
}

/** Half of the smallest stage on whose dial there is room for words and counts. */
const WORDS_FROM_PX = 120;
export const hasWords = (g: Geometry): boolean => g.s >= WORDS_FROM_PX;

/** Inside a ring with a smaller radius, words and counts must be brief. */
const NARROW_PX = 160;
export const isNarrow = (g: Geometry): boolean => g.orbit < NARROW_PX;

export interface Cell {
  from: number;
  to: number;
}

/** Where a partition lies, in turns; of uneven ones the first begins before twelve o'clock. */
export function cellOf({ ends, partitions }: Geometry, i: number): Cell {
  if (!ends) return { from: i / partitions, to: (i + 1) / partitions };
  return { from: i ? (ends[i - 1] ?? 0) : (ends.at(-1) ?? 1) - 1, to: ends[i] ?? 1 };
}

export const middleOf = ({ from, to }: Cell): number => (from + to) / 2;

export function polar(turn: number, radius: number): Point {
  const angle = turn * TAU - Math.PI / 2;
  return { x: Math.cos(angle) * radius, y: Math.sin(angle) * radius };
}

export const nodeTurn = (g: Geometry, index: number): number =>
  g.turns?.[index] ?? index / Math.max(1, g.nodes);

/** The nodes clockwise, as they stand. */
export function clockwise({ turns, nodes }: Geometry): number[] {
  const all = Array.from({ length: nodes }, (_, i) => i);
  return turns ? all.sort((one, other) => (turns[one] ?? 0) - (turns[other] ?? 0)) : all;
}

/** How far round the circle its so many-th node stands; half a place further is between two. */
export function turnAt(g: Geometry, place: number): number {
  if (!g.turns) return place / Math.max(1, g.nodes);
  const order = clockwise(g);
  const at = (i: number) => {
    const round = Math.floor(i / g.nodes);
    return nodeTurn(g, order[i - round * g.nodes] ?? 0) + round;
  };
  const whole = Math.floor(place);
  return at(whole) + (at(whole + 1) - at(whole)) * (place - whole);
}

export const ORIGIN: Point = { x: 0, y: 0 };

export const shifted = (p: Point, by: Point): Point => ({ x: p.x + by.x, y: p.y + by.y });

/** Returns the centre of the ring on which a node stands. */
export const centreOf = ({ split }: Geometry, node: number): Point =>
  split?.centres[Number(split.sides[1]?.includes(node))] ?? ORIGIN;

export const isShown = ({ split }: Geometry, node: number): boolean =>
  !split?.unshown?.includes(node);

/** Of two rings, it returns the node's place on that of `seenFrom`. */
export function nodeAt(g: Geometry, index: number, seenFrom = index): Point {
  const row = (index % g.rows) - (g.rows - 1) / 2;
  const step = g.isolated?.node === index ? g.isolated.step : 0;
  const at = polar(nodeTurn(g, index), g.orbit + row * g.rowApart + step);
  return g.split ? shifted(at, centreOf(g, seenFrom)) : at;
}

/** How far from the middle nodes begin. */
export const innermost = (g: Geometry): number => g.orbit - ((g.rows - 1) / 2) * g.rowApart;

const apart = (p: Point, q: Point): number => Math.hypot(p.x - q.x, p.y - q.y);

/** The node that a point means, among so many that what can be hit is small; −1 for none. */
export function nearestNode(g: Geometry, p: Point, within: number): number {
  let nearest = -1;
  let least = within;
  for (let i = 0; i < g.nodes; i++) {
    const far = apart(nodeAt(g, i), p);
    if (far > least) continue;
    nearest = i;
    least = far;
  }
  return nearest;
}

/** How far a pointer may be from what it means: a target is 24 px across, 44 by touch. */
export const reach = (g: Geometry, coarse: boolean): number => (coarse || g.phone ? 22 : 12);

/** How far around a node a pointer hits it. Among dots it never hits a neighbour instead. */
export function hitRadius(g: Geometry, coarse: boolean): number {
  const wished = reach(g, coarse);
  if (!g.dots) return Math.max(g.disc + 5, wished);
  const first = nodeAt(g, 0);
  const next = Math.min(apart(first, nodeAt(g, 1, 0)), apart(first, nodeAt(g, g.rows, 0)));
  return Math.min(wished, Math.max(g.disc, next / 2));
}

/** Where on the circle a point lies: 0 at twelve o'clock. */
export const turnOf = (p: Point): number => (Math.atan2(p.y, p.x) / TAU + 1.25) % 1;

export const pt = (p: Point): string => `${p.x.toFixed(1)} ${p.y.toFixed(1)}`;

export function arc(from: number, to: number, radius: number): string {
  const r = radius.toFixed(1);
  const start = pt(polar(from, radius));
  if (to - from > 0.997) {
    const half = pt(polar(from + 0.5, radius));
    return `M${start}A${r} ${r} 0 0 1 ${half}A${r} ${r} 0 0 1 ${start}Z`;
  }
  const large = to - from > 0.5 ? 1 : 0;
  return `M${start}A${r} ${r} 0 ${large} 1 ${pt(polar(to, radius))}`;
}

/** Whether a range has room for its owner's letter when it stands out. */
export const hasLetter = (g: Geometry, { from, to }: Cell): boolean =>
  g.band >= 8 && TAU * g.out * (to - from) > 13;

export interface Curve {
  a: Point;
  c: Point;
  b: Point;
}

function towards(p: Point, q: Point, distance: number): Point {
  const length = Math.hypot(q.x - p.x, q.y - p.y) || 1;
  return { x: p.x + ((q.x - p.x) / length) * distance, y: p.y + ((q.y - p.y) / length) * distance };
}

/** From edge to edge, bent to the right of its way, so that there and back are two lines. */
export function flight(g: Geometry, from: number, to: number, id: number): Curve {
  const a = nodeAt(g, from);
  const b = nodeAt(g, to, from);
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const bend = (0.04 + 0.03 * (id % 3)) * g.s;
  const c = {
    x: (a.x + b.x) / 2 - ((b.y - a.y) / length) * bend,
    y: (a.y + b.y) / 2 + ((b.x - a.x) / length) * bend,
  };
  return { a: towards(a, c, g.disc + 5), c, b: towards(b, c, g.disc + 7) };
}

const mix = (p: Point, q: Point, u: number): Point => ({
  x: p.x + (q.x - p.x) * u,
  y: p.y + (q.y - p.y) * u,
});

/** De Casteljau: the curve up to u, its point there, and the curve from there. */
export function split(curve: Curve, u: number): { l: Point; at: Point; r: Point; angle: number } {
  const l = mix(curve.a, curve.c, u);
  const r = mix(curve.c, curve.b, u);
  return { l, at: mix(l, r, u), r, angle: Math.atan2(r.y - l.y, r.x - l.x) };
}
