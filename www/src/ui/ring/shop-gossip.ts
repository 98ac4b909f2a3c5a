/** The gossip and the news on the shop's ring: what is shown of them, and how it is drawn and named. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { plural } from '../../../shared/prose.ts';
import type { GossipExchange, Learning } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { isRecent, newsOf, type RingNews } from '../../state/shop/news';
import { LINE_MS } from '../../state/shop/scenario';
import { figure } from '../../state/text';
import type { KeyEntry } from '../mark-key';
import { drawMarks } from '../marks';
import { drawEdge } from './activity';
import { isCrowded } from './beside';
import { canReach } from './followed-request';
import { type Geometry, nodeAt, nodeTurn, type Point, polar, shifted } from './geometry';

/** The most lines of gossip, and the most arrows of news. */
export const LINES_MAX = 24;
/** The marks stay for this long after the last node has learned the news. */
export const MARKS_MS = 1_500;
const FADE_MS = { in: 300, out: 700 };

export interface GossipPicture {
  lines: GossipExchange[];
  news?: RingNews;
  /** The nodes with a question mark. */
  suspecting: number[];
  /** The nodes that know of a restart or a join. */
  knowing: number[];
  /** The latest learnings that have a teller. */
  tellings: Learning[];
}

/** Keeps the first exchange of each slot of time. It ages with its slot, so that none takes its place. */
export function sampleOf(exchanges: readonly GossipExchange[], most: number): GossipExchange[] {
  const slot_ms = LINE_MS / most;
  const slots = new Map<number, GossipExchange>();
  for (const exchange of exchanges) {
    const { began_ms = 0 } = exchange;
    const slot = Math.floor(began_ms / slot_ms);
    const age_ms = exchange.age_ms + began_ms - slot * slot_ms;
    if (!slots.has(slot) && age_ms < LINE_MS) slots.set(slot, { ...exchange, age_ms });
  }
  return [...slots.values()].slice(-most);
}

/** `tellingsMax` is lower while something else moves, such as a handoff. */
export function gossipPicture(
  run: RunView,
  { hasLines, tellingsMax }: { hasLines: boolean; tellingsMax: number },
): GossipPicture {
  const exchanges = (hasLines && run.snap?.answers?.gossipExchanges) || [];
  // A line outlasts its exchange, but must not seem to reach a node that has failed since.
  const lines = sampleOf(exchanges, Math.min(LINES_MAX, run.frame.nodes)).filter(
    ({ from, to }) => canReach(run, from, to) && canReach(run, to, from),
  );
  const news = newsOf(run.snap);
  const none = { lines, news, suspecting: [], knowing: [], tellings: [] };
  if (!news || (news.uninformed.length === 0 && !isRecent(news, MARKS_MS))) return none;
  const informed = news.informed.map(({ node }) => node);
  if (news.kind === 'failure') return { ...none, suspecting: informed };
  const latest_ms = news.informed.at(-1)?.at_ms ?? 0;
  const told = news.informed.filter(
    ({ from, at_ms }) => from !== undefined && at_ms > latest_ms - MARKS_MS,
  );
  return {
    ...none,
    suspecting: news.kind === 'recovery' ? news.uninformed : [],
    knowing: informed,
    tellings: isRecent(news, MARKS_MS) ? told.slice(Math.max(0, told.length - tellingsMax)) : [],
  };
}

/** Returns the entry that counts who suspects the nodes that are down, or knows of a restart or a join. */
export function newsEntry(
  run: RunView,
  { news, suspecting, knowing, tellings }: GossipPicture,
): KeyEntry | undefined {
  if (!news) return undefined;
  const count = news.informed.length;
  const share = `of ${figure(count + news.uninformed.length)}`;
  const [one = -1, another] = news.about;
  if (news.kind === 'failure') {
    const whom = another === undefined ? run.nodeName(one) : 'some';
    const text = `${share} ${plural(count, 'suspects', 'suspect')} ${whom}`;
    return { marks: ['suspected'], count, text };
  }
  if (knowing.length + suspecting.length === 0) return undefined;
  const event = news.kind === 'join' ? 'joined' : another === undefined ? 'is back' : 'are back';
  const text = `${share} ${plural(count, 'knows', 'know')} ${another === undefined ? run.nodeName(one) : 'they'} ${event}`;
  const rest: KeyEntry = { marks: ['suspected'], count: suspecting.length, text: 'not yet' };
  return {
    marks: tellings.length > 0 ? ['heartbeat', 'gossip'] : ['heartbeat'],
    count,
    text,
    further: suspecting.length > 0 ? rest : undefined,
  };
}

const opacityOf = ({ age_ms }: GossipExchange): string =>
  Math.min(1, 0.3 + age_ms / FADE_MS.in, (LINE_MS - age_ms) / FADE_MS.out).toFixed(1);

/** Draws the lines, which lie below the nodes and everything else. */
export function drawGossip(g: Geometry, { lines, tellings }: GossipPicture): SVGTemplateResult {
  const line = (exchange: GossipExchange) =>
    svg`<g data-from=${exchange.from} data-to=${exchange.to} opacity=${opacityOf(exchange)}
      >${drawEdge(g, exchange.from, exchange.to, 'gossiped')}</g>`;
  const telling = ({ from = -1, node }: Learning) =>
    svg`<g data-from=${from} data-to=${node}>${drawEdge(g, from, node, 'gossiped')}</g>`;
  return svg`<g class="shop-gossip" aria-hidden="true"
      >${repeat(lines, ({ from, to, began_ms }) => `${from} ${to} ${began_ms}`, line)}</g>
    <g class="shop-tellings" aria-hidden="true">${repeat(tellings, ({ node }) => node, telling)}</g>`;
}

/** The width of a node's mark. In a crowded ring it has little more room than its node. */
const markSize = (g: Geometry): number =>
  isCrowded(g)
    ? Math.max(10, Math.min(18, (2.3 * Math.PI * g.orbit) / g.nodes))
    : Math.max(13, g.disc * 0.8);

/** A mark stands inside a crowded ring, or on the corner of a disc that a request's tick leaves free. */
function markAt(g: Geometry, node: number): Point {
  const [turn, offset] = isCrowded(g) ? [0.5, 0.6] : [g.onCircle ? 0.36 : 0.25, 0.2];
  return shifted(nodeAt(g, node), polar(nodeTurn(g, node) + turn, g.disc + markSize(g) * offset));
}

export function drawNews(g: Geometry, { suspecting, knowing }: GossipPicture): unknown {
  if (suspecting.length + knowing.length === 0) return nothing;
  const size = markSize(g);
  const places = (nodes: readonly number[]) => nodes.map((node) => markAt(g, node));
  const backing = drawMarks('running', places([...suspecting, ...knowing]), size * 1.45);
  return svg`<g class="shop-news" aria-hidden="true">${isCrowded(g) ? nothing : backing}
    ${drawMarks('suspected', places(suspecting), size)}${drawMarks('heartbeat', places(knowing), size * 0.9)}</g>`;
}
