/** Lays out the version graph with dagre. `x` is measured in columns, and `y` in pixels. */

import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel } from '@dagrejs/dagre';

export interface Card {
  height: number;
  /** The indexes of the versions that this one directly supersedes. */
  supersedes: readonly number[];
}

/** The left edge and the vertical centre of a card. */
export interface Position {
  column: number;
  y: number;
}

export interface Arrangement {
  columns: number;
  height: number;
  cards: Position[];
  /** For each edge, where it passes through each column from its source to its target. */
  edges: Position[][];
}

/** The part of a column that a card fills. The rest is for edges. */
export const CARD_WIDTH = 0.86;
const CARD_GAP_PX = 10;
const EDGE_GAP_PX = 14;
const MARGIN_PX = 4;
/** The first is dagre's symmetric layout. The others are often shorter. */
const ALIGNMENTS = [undefined, 'UL', 'UR', 'DL', 'DR'] as const;
/** A larger graph scrolls anyway, so only the symmetric layout is computed. */
const FEW_CARDS = 10;

function arrangeWith(cards: readonly Card[], align: GraphLabel['align']): Arrangement {
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  const gaps = { nodesep: CARD_GAP_PX, edgesep: EDGE_GAP_PX, ranksep: 50 };
  // This ranker puts every version that nothing supersedes in the last column, which is in view.
  graph.setGraph({ rankdir: 'LR', ranker: 'longest-path', ...gaps, ...(align && { align }) });
  for (const [i, { height }] of cards.entries()) graph.setNode(`${i}`, { width: 50, height });
  for (const [i, { supersedes }] of cards.entries()) {
    for (const old of supersedes) graph.setEdge(`${old}`, `${i}`, {});
  }
  layout(graph, { useDynamic: false });

  const position = (id: string): Position => {
    const { x = 0, y = 0 } = graph.node(id);
    return { column: Math.floor(x / 100), y };
  };
  const placed = cards.map((_, i) => position(`${i}`));
  const edges = graph.edges().map((edge) => {
    const source = position(edge.v);
    // Between its ends, an edge has a point in each gap and in each column, alternately.
    const crossed = (graph.edge(edge).points ?? []).slice(1, -1).filter((_, i) => i % 2 === 1);
    const between = crossed.map(({ y }, i) => ({ column: source.column + 1 + i, y }));
    return [source, ...between, position(edge.w)];
  });

  // dagre's own bounds leave out the edges.
  const extent = [
    ...placed.flatMap(({ y }, i) => [-0.5, 0.5].map((side) => y + side * (cards[i]?.height ?? 0))),
    ...edges.flat().map(({ y }) => y),
  ];
  const top = Math.min(...extent) - MARGIN_PX;
  const shifted = ({ column, y }: Position): Position => ({ column, y: y - top });
  return {
    columns: 1 + Math.max(...placed.map(({ column }) => column)),
    height: Math.max(...extent) + MARGIN_PX - top,
    cards: placed.map(shifted),
    edges: edges.map((edge) => edge.map(shifted)),
  };
}

/** Returns the shortest layout of one or more cards, with older versions on the left. */
export const arrange = (cards: readonly Card[]): Arrangement =>
  (cards.length > FEW_CARDS ? [undefined] : ALIGNMENTS)
    .map((align) => arrangeWith(cards, align))
    .reduce((best, other) => (other.height < best.height - 1 ? other : best));

/** Returns an SVG path that is level within a column, and bends only between columns. */
export function pathOf(edge: readonly Position[]): string {
  const pieces = edge.map(({ column, y }, i) => {
    const before = edge[i - 1];
    if (!before) return `M${column + CARD_WIDTH} ${y}`;
    // The curve ends before the arrowhead.
    const [from, to] = [before.column + CARD_WIDTH, column - 0.04];
    const middle = (from + to) / 2;
    const end = i + 1 < edge.length ? column + CARD_WIDTH : column;
    return `C${middle} ${before.y} ${middle} ${y} ${to} ${y}H${end}`;
  });
  return pieces.join('');
}
