/** Every mark of the page, with its name, its shape and its one meaning. `marks.css` has the colours. */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';

/** Each meaning has one colour. The class `means-…` sets `--mark` to it. */
export type Meaning =
  'failure' | 'waiting' | 'inconsistent' | 'gossip' | 'success' | 'request' | 'ink' | 'quiet';

/** The paths are relative to the centre of a box of `MARK_SIZE`, so one path can draw many marks. */
interface Definition {
  name: string;
  meaning: Meaning;
  solid?: string;
  line?: string;
  /** A line in the background's colour, on top of the solid. */
  cutout?: string;
}

const MARK_SIZE = 16;

const circle = (r: number): string =>
  `m0 ${-r}a${r} ${r} 0 0 0 0 ${2 * r}a${r} ${r} 0 0 0 0 ${-2 * r}m0 ${r}`;
const cross = (r: number): string =>
  `m${-r} ${-r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;

const HEART = 'm0 6.7c-12-8.3-6.7-17.3 0-10.5c6.7-6.8 12 2.2 0 10.5z';
const ARROW = { line: 'm-7.5 0h9', solid: 'm8.5 0l-8-4.5v9z' };
const DASHED_ARROW = { ...ARROW, line: 'm-10 0h2m4 0h2' };

const DEFINITIONS = {
  down: { name: 'down', meaning: 'failure', solid: circle(7.5), cutout: cross(2.8) },
  failed: { name: 'failed', meaning: 'failure', line: circle(6.8) + cross(2.6) },
  lost: { name: 'lost', meaning: 'failure', line: cross(4.5) },
  diskLost: {
    name: 'disk lost',
    meaning: 'failure',
    solid: 'm-7-5.5a7 2.5 0 0 1 14 0v11a7 2.5 0 0 1-14 0z',
    cutout: `m-7-5a7 2.2 0 0 0 14 0m-7 7.8${cross(2.2)}`,
  },
  unreachable: { name: 'unreachable', meaning: 'failure', line: 'm-4.2-4.2h8.4v8.4h-8.4z' },
  cut: { name: 'partition', meaning: 'failure', line: 'm-8 0h5.5m5 0h5.5' },
  dropped: { name: 'message lost', meaning: 'failure', line: `m-9 0h.1m4 0h.1m9 0${cross(3.2)}` },
  hinted: { name: 'hinted write', meaning: 'waiting', ...DASHED_ARROW },
  hint: {
    name: 'hint',
    meaning: 'waiting',
    solid: 'm-8-6h16v12h-16z',
    cutout: 'm-7-4.5l7 5.5l7-5.5',
  },
  short: { name: 'short of replicas', meaning: 'waiting', line: circle(4.2) },
  stale: {
    name: 'stale',
    meaning: 'inconsistent',
    line: circle(6),
    solid: 'm0-6a6 6 0 0 0 0 12z',
  },
  siblings: {
    name: 'siblings',
    meaning: 'inconsistent',
    line: `m-3 0${circle(4.8)}m6 0${circle(4.8)}`,
  },
  returned: {
    name: 'came back',
    meaning: 'inconsistent',
    line: 'm-4.5-2.5a5 5 0 1 1 .5 5.5m-1-9v4h4',
  },
  heartbeat: { name: 'heartbeat', meaning: 'gossip', solid: HEART },
  unheard: { name: 'not yet', meaning: 'quiet', line: HEART },
  gossip: { name: 'told by gossip', meaning: 'gossip', ...ARROW },
  told: { name: 'told by another message', meaning: 'quiet', ...DASHED_ARROW },
  suspected: {
    name: 'suspected',
    meaning: 'ink',
    line: 'm-3.2-3.2c.4-3.8 6.4-3.6 6.4 0c0 2.6-3.2 2.4-3.2 5.2',
    solid: `m0 5.6${circle(1.3)}`,
  },
  succeeded: {
    name: 'succeeded',
    meaning: 'success',
    solid: circle(7.5),
    cutout: 'm-3.5 .3l2.4 2.5l4.6-5.3',
  },
  request: { name: 'request or reply', meaning: 'request', ...ARROW },
  message: { name: 'message', meaning: 'request', solid: 'm8 0l-15 6l2-6l-2-6z' },
  forwarded: { name: 'other message', meaning: 'quiet', line: 'm-7.5 0h15m-6-4l6 4l-6 4' },
  staleRead: { name: 'stale read', meaning: 'inconsistent', line: 'm-7.5 0h7m8 0l-8-4.5v9z' },
  copied: {
    name: 'replica copied',
    meaning: 'ink',
    ...ARROW,
    solid: 'm8.5 0l-7-4.5v9zm-7 0l-7-4.5v9z',
  },
  refill: {
    name: 'refilled',
    meaning: 'ink',
    line: 'm-6-5a6 2 0 0 1 12 0v10a6 2 0 0 1-12 0z',
    solid: 'm-6 0h12v5a6 2 0 0 1-12 0z',
  },
  range: {
    name: 'range changes hands',
    meaning: 'ink',
    solid: 'm-6-8a14 14 0 0 1 14 14h-4.5a9.5 9.5 0 0 0-9.5-9.5z',
  },
  running: { name: 'running', meaning: 'ink', solid: circle(6.5) },
  beyond: { name: 'on the other side', meaning: 'quiet', line: circle(6.5) },
  selected: { name: 'in focus', meaning: 'ink', line: circle(7) },
  key: { name: 'key', meaning: 'ink', solid: 'm0-7.5l5.5 7.5l-5.5 7.5l-5.5-7.5z' },
  whole: { name: 'fully replicated', meaning: 'quiet', solid: circle(4) },
  meter: { name: 'meter', meaning: 'ink', line: 'm-8-3h16v6h-16z', solid: 'm-8-3h10v6h-10z' },
  saturated: { name: 'at full load', meaning: 'waiting', solid: 'm-9-3.5h18v7h-18z' },
  latency: { name: 'latency', meaning: 'quiet', line: `${circle(6)}m0-3v3h2.6` },
} satisfies Record<string, Definition>;

export type Mark = keyof typeof DEFINITIONS;
export const MARKS: Readonly<Record<Mark, Definition>> = DEFINITIONS;

interface Place {
  x: number;
  y: number;
}

/** Returns the class that sets `--mark` to a mark's colour. */
export const colourOf = (mark: Mark): string => `means-${MARKS[mark].meaning}`;

/** Draws a mark at each place, in a box that is `size` across. */
export function drawMarks(mark: Mark, places: readonly Place[], size: number): SVGTemplateResult {
  const scale = size / MARK_SIZE;
  const starts = places.map(({ x, y }) => `M${(x / scale).toFixed(1)} ${(y / scale).toFixed(1)}`);
  const layer = (name: 'solid' | 'line' | 'cutout') => {
    const shape = MARKS[mark][name];
    return shape
      ? svg`<path class="mark-${name}" d=${starts.map((start) => start + shape).join('')} />`
      : nothing;
  };
  return svg`<g class=${colourOf(mark)} data-mark=${mark} data-count=${places.length}
    transform="scale(${scale.toFixed(4)})">${layer('solid')}${layer('line')}${layer('cutout')}</g>`;
}

export const drawMark = (
  mark: Mark,
  at: Place = { x: 0, y: 0 },
  size: number = MARK_SIZE,
): SVGTemplateResult => drawMarks(mark, [at], size);

/** Draws a mark on a disc of the background's colour, which sets it off from a node. */
export const drawBadge = (mark: Mark, at: Place, size: number): SVGTemplateResult =>
  svg`<circle class="mark-backing" cx=${at.x} cy=${at.y} r=${size * 0.6} />${drawMark(mark, at, size)}`;

/** A mark within text, which must say the same in words. */
export const markIcon = (mark: Mark): TemplateResult =>
  html`<svg class="mark-icon" viewBox="-8 -8 16 16" aria-hidden="true">${drawMark(mark)}</svg>`;
