/** The figure of lesson 6: make versions one by one, and see their vector clocks (Figure 3). */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import * as z from 'zod/mini';
import { sign } from '../../ui/sign';
import { arrange, type Position } from '../../ui/version-graph';
import styles from './clocks.css?inline';
import {
  CLIENTS,
  type Client,
  type Clocks,
  COORDINATORS,
  ITEMS,
  type MadeVersion,
  type Move,
  runClocks,
  versionName,
} from './clocks-trial';
import { type Figure, type Scene, viewOf } from './figure';
import { action, bracketed, listed, tag, tintFor, upTo } from './parts';
import { listOf } from './schema';

interface Setup {
  moves: readonly Move[];
}

type Shown = Scene<Setup, Clocks>;

const FIGURE_3: readonly Move[] = [
  { client: 'Ann', via: 'A' },
  { client: 'Ann', via: 'A' },
  { client: 'Bob', via: null },
  { client: 'Ann', via: 'B' },
  { client: 'Bob', via: 'C' },
  { client: 'Ann', via: null },
  { client: 'Ann', via: 'A' },
];
/** After each write, every client can read once. */
const MOVES_MAX = ITEMS.length * (1 + CLIENTS.length);

/** The measures of the drawing. Its scale stays the same until it outgrows Figure 3. */
const COLUMN = 120;
const CARD = 100;
const HEAD = 26;
const LINE = 16;
const ENTRY = { width: 32, height: 20 };
const ROOM = { columns: 4, height: 192 };

const writesIn = (moves: readonly Move[]): number => moves.filter(({ via }) => via).length;
const linesOf = ({ cart }: MadeVersion): string[] =>
  upTo(Math.ceil(cart.length / 2)).map((i) => cart.slice(2 * i, 2 * i + 2).join(', '));
const clockTop = (version: MadeVersion): number => HEAD + LINE * linesOf(version).length + 2;
const widthOf = (columns: number): number => (columns - 1) * COLUMN + CARD;
const heightOf = (version: MadeVersion): number => clockTop(version) + ENTRY.height + 6;

/**
 * Each node's counter has the same place on every card, so that clocks can be compared. The one that
 * the coordinator has raised is filled with that node's colour.
 */
function counter(version: MadeVersion, node: string, place: number): SVGTemplateResult {
  const value = version.clock[node] ?? 0;
  const look = node === version.via ? 'raised' : value === 0 ? 'missing' : '';
  const x = CARD / 2 + (place - 1) * ENTRY.width;
  return svg`<g class="entry ${tintFor(node)} ${look}" transform="translate(${x} ${clockTop(version)})">
    <rect x=${0.5 - ENTRY.width / 2} width=${ENTRY.width - 1} height=${ENTRY.height} rx="6" />
    <text translate="no" y="15">${node}:${value}</text></g>`;
}

function card(
  version: MadeVersion,
  { column, y }: Position,
  { isKept, hasZeros }: { isKept: boolean; hasZeros: boolean },
): SVGTemplateResult {
  const height = heightOf(version);
  const entries = COORDINATORS.map((node, place) =>
    hasZeros || version.clock[node] ? counter(version, node, place) : nothing,
  );
  return svg`<g class="made ${isKept ? 'kept' : ''}"
    transform="translate(${column * COLUMN} ${y - height / 2})">
    <rect width=${CARD} height=${height} rx="8" />
    <text translate="no" class="name" x=${CARD / 2} y="19">${version.name} ${version.client}</text>
    ${linesOf(version).map((line, i) => svg`<text x=${CARD / 2} y=${HEAD + LINE * i + 10}>${line}</text>`)}
    ${entries}</g>`;
}

/** An arrow is level within a column, and bends only between columns. */
function arrow(edge: readonly Position[], isUnseen: boolean): SVGTemplateResult {
  const pieces = edge.map(({ column, y }, i) => {
    const [x, before] = [column * COLUMN, edge[i - 1]];
    if (!before) return `M${x + CARD} ${y}`;
    const middle = x - (COLUMN - CARD) / 2 - 4;
    const end = i + 1 < edge.length ? x + CARD : x - 8;
    return `C${middle} ${before.y} ${middle} ${y} ${x - 8} ${y}H${end}`;
  });
  const { column = 0, y = 0 } = edge.at(-1) ?? {};
  return svg`<g class="descent ${isUnseen ? 'unseen-by' : ''}"><path d=${pieces.join('')} />
    <path class="tip" d="M${column * COLUMN - 1} ${y}l-9 -5v10z" /></g>`;
}

const clientsOf = (stage: number): readonly Client[] => (stage > 0 ? CLIENTS : CLIENTS.slice(0, 1));

const contextOf = (client: Client, { contexts }: Clocks): TemplateResult =>
  html`<span><b>${client}</b>’s context: <span>${bracketed(contexts[client].clock)}</span></span>`;

function picture({ stage, result }: Shown): TemplateResult {
  const { versions, latest } = result;
  // The first stage compares no clocks.
  const hasZeros = stage > 0;
  const layout = arrange(versions.map((one) => ({ ...one, height: heightOf(one) })));
  const used = widthOf(layout.columns);
  const width = Math.max(widthOf(ROOM.columns), used);
  const height = Math.max(ROOM.height, layout.height);
  const isUnseen = versions.flatMap(({ supersedes, lost }) =>
    supersedes.map((old) => lost.includes(versionName(old))),
  );
  const described = versions
    .map((one) => `${one.name}: ${listed(one.cart)} ${bracketed(one.clock)}`)
    .join('; ');
  return html`<div class="version-row" tabindex="0"
    ><svg role="img" aria-label="Versions: ${described}" .style=${`--width:${width + 8};--height:${height}`}
      viewBox="${(used - width) / 2 - 4} ${(layout.height - height) / 2} ${width + 8} ${height}">
    ${layout.edges.map((edge, i) => arrow(edge, isUnseen[i] ?? false))}
    ${versions.map((one, i) =>
      card(one, layout.cards[i] ?? { column: 0, y: 0 }, {
        isKept: latest.includes(one.name),
        hasZeros,
      }),
    )}</svg></div>
    <p class="contexts">${clientsOf(stage).map((client) => contextOf(client, result))}</p>
    <p class="figure-legend">Shaded: the coordinator’s counter.
      ${hasZeros ? '0: not in the clock.' : nothing}
      ${versions.length > 1 ? 'Dashed: superseded.' : nothing}</p>`;
}

function origin({ name, client, via, clock, context }: MadeVersion): string {
  const raised = `Node ${via} sets its own counter to ${clock[via]}, so ${name} has ${bracketed(clock)}.`;
  if (context.names.length === 0) return `${client} began with an empty clock. ${raised}`;
  return `${client}’s write carries the context ${bracketed(context.clock)}. ${raised}`;
}

function afterRead(client: Client, { contexts }: Clocks): TemplateResult {
  const { names, clock, cart } = contexts[client];
  if (names.length === 1) {
    return html`${client} reads ${names[0]}: ${listed(cart)}.
      <b>Its vector clock, ${bracketed(clock)}, is the context of ${client}’s next write.</b>`;
  }
  return html`${client} reads ${listed(names)}, and merges them: ${listed(cart)}.
    <b>The context has the highest of each counter: ${bracketed(clock)}.</b>`;
}

function caption({ result }: Shown): unknown {
  const { versions, latest, moves } = result;
  const [last, move] = [versions.at(-1), moves.at(-1)];
  if (!last || !move) return nothing;
  if (!move.via) return afterRead(move.client, result);
  if (last.lost.length > 0) {
    return html`<b>${sign('bad')} ${listed(last.lost)} ${last.lost.length > 1 ? 'are' : 'is'} lost.</b>
      ${last.name} supersedes what ${last.client} had not read: one counter cannot tell apart two
      writes through one node (lesson 13). Undo, and try again.`;
  }
  const returned =
    latest.length > 1
      ? `${listed(latest)} are concurrent, so a read returns ${latest.length > 2 ? 'them all' : 'both'}.`
      : `A read returns only ${latest[0]}.`;
  return html`${origin(last)} <b>${returned}</b>`;
}

function clientRow({ stage, setup: { moves }, result, change }: Shown, client: Client) {
  const item = ITEMS[writesIn(moves)];
  // The next item goes to whoever writes first, but the text of stage 1 gives each client their own.
  const offer = stage === 1 ? 'Write via' : `Add ${item} via`;
  const isFull = moves.length >= MOVES_MAX;
  const move = (via: string | null) => () => change({ moves: [...moves, { client, via }] });
  const sinceWrite = moves.slice(moves.findLastIndex(({ via }) => via) + 1);
  const hasRead = sinceWrite.some((one) => one.client === client);
  const read = action('Read', move(null), {
    isDisabled: hasRead || isFull,
    label: `Read as ${client}`,
  });
  const write = (via: string) =>
    action(tag(via), move(via), {
      isDisabled: !item || isFull,
      label: `${client} writes through ${via}`,
    });
  return html`<div role="group" aria-label=${client}>
    ${contextOf(client, result)}
    ${stage > 0 ? read : nothing}
    <span>${item ? offer : 'Cart is full'}</span>${COORDINATORS.map(write)}</div>`;
}

function controls(scene: Shown): TemplateResult {
  const { moves } = scene.setup;
  const clients = clientsOf(scene.stage);
  const undo = () => scene.change({ moves: moves.slice(0, -1) });
  return html`<div class="cart-clients">${clients.map((client) => clientRow(scene, client))}</div>
    ${action('Undo', undo, { isDisabled: moves.length === 1 })}`;
}

const figure3 = (count: number): Setup => ({ moves: FIGURE_3.slice(0, count) });

const MOVE = z.object({ client: z.enum(CLIENTS), via: z.nullable(z.enum(COORDINATORS)) });

export const FIGURE: Figure<Setup, Clocks> = {
  id: 'clocks',
  name: 'A cart’s versions and their vector clocks',
  styles,
  schema: z.object({
    moves: listOf(MOVE, 1, MOVES_MAX).check(
      z.refine((moves) => Boolean(moves[0]?.via) && writesIn(moves) <= ITEMS.length),
    ),
  }),
  stages: [
    {
      name: 'One counter',
      prompt: 'Each write raises the counter of its coordinator. Write through A, and then B.',
      start: figure3(1),
      varies: ['moves'],
      goal: 'a vector clock with two counters.',
      isReached: ({ versions }) => versions.some(({ clock }) => Object.keys(clock).length > 1),
      examples: [figure3(2), { moves: figure3(4).moves.filter(({ via }) => via) }],
    },
    {
      name: 'Siblings',
      prompt: 'Ann and Bob have both seen V2. Let Ann write through B, and Bob through C.',
      start: figure3(3),
      varies: ['moves'],
      goal: 'two concurrent versions.',
      isReached: ({ latest, versions }) =>
        latest.length > 1 || versions.some(({ context }) => context.names.length > 1),
      examples: [figure3(4), figure3(5)],
    },
    {
      name: 'Merge',
      prompt: 'Write one version that supersedes both siblings.',
      start: figure3(5),
      varies: ['moves'],
      goal: 'merge the siblings, and lose no item.',
      isReached: ({ versions }) =>
        versions.at(-1)?.cart.length === versions.length &&
        versions.some(({ context }) => context.names.length > 1),
      examples: [figure3(6), figure3(7)],
    },
  ],
  run: (trial, { moves }) => runClocks(trial, moves),
  picture,
  caption,
  controls,
};

export const view = viewOf(FIGURE);
