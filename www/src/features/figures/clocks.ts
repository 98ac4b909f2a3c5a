/** The figure of lesson 6: make versions one by one, and see their vector clocks (Figure 3). */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import * as z from 'zod/mini';
import { sign } from '../../ui/sign';
import { arrange, type Position } from '../../ui/version-graph';
import styles from './clocks.css?inline';
import {
  type Clocks,
  COORDINATORS,
  type MadeVersion,
  readAfter,
  runClocks,
  versionName,
  type Write,
} from './clocks-trial';
import { type Scene, viewOf } from './figure';
import { listed, tintFor } from './parts';
import { listOf } from './schema';

interface Setup {
  writes: readonly Write[];
  /** The choices for the next write. Without a context, it has read what a read returns now. */
  via: string;
  context: string | null;
}

type Shown = Scene<Setup, Clocks>;

const WRITES_MAX = 7;
const CONTEXT = z.string().check(z.regex(/^((read after )?D[1-7])?$/));
const FIGURE_3: readonly Write[] = [
  { via: 'A', context: '' },
  { via: 'A', context: 'D1' },
  { via: 'B', context: 'D2' },
  { via: 'C', context: 'D2' },
  { via: 'A', context: readAfter(3) },
];

/** The measures of the drawing. Its scale stays the same until it outgrows Figure 3. */
const COLUMN = 104;
const CARD = 66;
const HEAD = 28;
const ENTRY = 22;
const ROOM = { columns: 4, height: 190 };

const widthOf = (columns: number): number => (columns - 1) * COLUMN + CARD;
const heightOf = ({ clock }: MadeVersion): number => HEAD + ENTRY * Object.keys(clock).length + 4;

const clockText = ({ clock }: MadeVersion): string =>
  `[${Object.entries(clock)
    .map((entry) => entry.join(':'))
    .join(',\u00a0')}]`;

/** The counter that a version's coordinator has raised is filled with that node's colour. */
function card(version: MadeVersion, { column, y }: Position, isKept: boolean): SVGTemplateResult {
  const height = heightOf(version);
  const entries = Object.entries(version.clock).map(
    (
      [node, counter],
      i,
    ) => svg`<g class="entry ${tintFor(node)} ${node === version.via ? 'raised' : ''}"
      transform="translate(0 ${HEAD + ENTRY * i})">
      <rect x="8" width=${CARD - 16} height=${ENTRY - 3} rx="9" />
      <text x=${CARD / 2} y="15">${node}:${counter}</text></g>`,
  );
  return svg`<g class="made ${isKept ? 'kept' : ''}"
    transform="translate(${column * COLUMN} ${y - height / 2})">
    <rect width=${CARD} height=${height} rx="8" />
    <text class="name" x=${CARD / 2} y="21">${version.name}</text>${entries}</g>`;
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

function picture({ result: { versions, latest } }: Shown): TemplateResult {
  const layout = arrange(versions.map((one) => ({ ...one, height: heightOf(one) })));
  const used = widthOf(layout.columns);
  const width = Math.max(widthOf(ROOM.columns), used);
  const height = Math.max(ROOM.height, layout.height);
  const isUnseen = versions.flatMap(({ supersedes, lost }) =>
    supersedes.map((old) => lost.includes(versionName(old))),
  );
  const described = versions.map((one) => `${one.name} ${clockText(one)}`).join('; ');
  return html`<svg role="img" aria-label="Versions: ${described}"
      viewBox="${(used - width) / 2 - 4} ${(layout.height - height) / 2} ${width + 8} ${height}">
    ${layout.edges.map((edge, i) => arrow(edge, isUnseen[i] ?? false))}
    ${versions.map((one, i) =>
      card(one, layout.cards[i] ?? { column: 0, y: 0 }, latest.names.includes(one.name)),
    )}</svg>
    <p class="figure-legend">Filled: the counter that the write increased. Dashed: superseded.</p>`;
}

function origin(version: MadeVersion): string {
  const { name, via, read, clock } = version;
  const raised = `${via} sets its own counter to ${clock[via]}: ${clockText(version)}.`;
  if (read.length === 0) return `${name}’s client had read nothing. ${raised}`;
  if (read.length === 1) return `${name} copies the clock of ${read[0]}, and ${raised}`;
  return `${name} takes the highest counters of ${listed(read)}, and ${raised}`;
}

function caption({ result: { versions, latest } }: Shown): unknown {
  const last = versions.at(-1);
  if (!last) return nothing;
  if (last.lost.length > 0) {
    return html`<b>${sign('bad')} ${listed(last.lost)} ${last.lost.length > 1 ? 'are' : 'is'} lost.</b>
      ${last.name} supersedes what its client had not read, because one counter cannot tell apart two
      writes through ${last.via}. Lesson 13 explains this flaw.`;
  }
  const { names } = latest;
  const returned =
    names.length > 1
      ? `A read returns the siblings ${listed(names)}: each is ahead in some counter.`
      : `A read returns only ${names[0]}.`;
  return html`${origin(last)} <b>${returned}</b>`;
}

function controls({ stage, setup, result, change }: Shown): TemplateResult {
  const { writes, via } = setup;
  const context = setup.context ?? result.latest.id;
  const isFull = writes.length >= WRITES_MAX;
  // The contexts on offer are those of the result, so a write waits for it.
  const canWrite = !isFull && result.versions.length === writes.length;
  const write = () => canWrite && change({ writes: [...writes, { via, context }], context: null });
  const undo = () => writes.length > 1 && change({ writes: writes.slice(0, -1), context: null });
  const chosen = ({ target }: Event) => (target as HTMLSelectElement).value;
  const option = (value: string, text: string, current: string) =>
    html`<option value=${value} .selected=${live(value === current)}>${text}</option>`;
  const reading = html`<label>having read <select aria-label="Versions read"
    @change=${(event: Event) => change({ context: chosen(event) })}
    >${result.contexts.map(({ id, names }) => option(id, listed(names) || 'nothing', context))}
    </select></label>`;
  return html`<label>${isFull ? 'Undo to write again' : versionName(writes.length)} through
      <select aria-label="Coordinator" @change=${(event: Event) => change({ via: chosen(event) })}
      >${COORDINATORS.map((node) => option(node, node, via))}</select></label>
    ${stage > 0 ? reading : nothing}
    <button class="go" aria-disabled=${isFull} @click=${write}>Write</button>
    <button class="btn" aria-disabled=${writes.length === 1} @click=${undo}>Undo</button>`;
}

const figure3 = (count: number, via = 'A'): Setup => ({
  writes: FIGURE_3.slice(0, count),
  via,
  context: null,
});

export const view = viewOf<Setup, Clocks>({
  id: 'clocks',
  name: 'Versions and their vector clocks',
  styles,
  schema: z.object({
    writes: listOf(z.object({ via: z.enum(COORDINATORS), context: CONTEXT }), 1, WRITES_MAX),
    via: z.enum(COORDINATORS),
    context: z.nullable(CONTEXT),
  }),
  stages: [
    {
      name: 'One counter',
      prompt: 'Each write adds 1 to the counter of its coordinator. Write through A, and then B.',
      start: figure3(1),
      examples: [figure3(2), figure3(3)],
    },
    {
      name: 'Siblings',
      prompt: 'Write D3 through B. Then write D4 through C, having read only D2.',
      start: figure3(2, 'B'),
      examples: [figure3(3, 'C'), figure3(4)],
    },
    {
      name: 'Merge',
      prompt: 'Write one version that supersedes both siblings.',
      start: { ...figure3(4), context: 'D4' },
      examples: [figure3(5)],
    },
  ],
  run: (trial, { writes }) => runClocks(trial, writes),
  picture,
  caption,
  controls,
});
