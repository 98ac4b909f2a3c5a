/** The sequence as SVG: what has happened is solid down to the present, what is due is dotted. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Hop, OpView, Redirect, Sequence } from '../../engine/types';
import { isOfWorkload } from '../../state/request-names';
import { count, duration, seconds } from '../../state/text';
import { drawGlyph } from '../../ui/glyph-svg';
import { glyphOf, LOST } from '../../ui/glyphs';
import type { Box } from '../../ui/ring/words';
import { textScale } from '../../ui/text-scale';
import { clearOfLanes, type Line } from './marks';
import { type Piece, ticksOf, yOf } from './scale';
import type { Condition } from './states';
import { reply, tally } from './story';

/** Where all is: lanes by the nodes' indexes, and time from top to bottom. */
export interface Plan {
  width: number;
  height: number;
  /** Where the lanes begin. */
  top: number;
  client: number;
  lanes: ReadonlyMap<number, number>;
  pieces: readonly Piece[];
  phone: boolean;
}

export function lineOf(plan: Plan, hop: Hop): Line {
  const x1 = plan.lanes.get(hop.from) ?? 0;
  const others = [...plan.lanes].flatMap(([node, x]) =>
    node === hop.from || node === hop.to ? [] : [x],
  );
  // A lost or held message ends in a mark.
  const x2 = clearOfLanes(x1 + ((plan.lanes.get(hop.to) ?? 0) - x1) * hop.part, others);
  return { x1, x2, y1: yOf(plan.pieces, hop.sent_ms), y2: yOf(plan.pieces, hop.ends_ms), others };
}

const LETTER_PX = 6.4;

/** Words find a place where no others stand; without one they are left out. */
export class Words {
  #taken: Box[] = [];
  #width: number;
  #left: number;

  /** The time axis has its labels before `left`. */
  constructor(width: number, left: number) {
    this.#width = width;
    this.#left = left;
  }

  /** Beside a point, on the side that is asked for if it is free. */
  beside(x: number, y: number, text: string, far: number, sides = [1, -1]): SVGTemplateResult | '' {
    const scale = textScale();
    const wide = text.length * LETTER_PX * scale;
    for (const dy of [4 * scale, 17 * scale, -9 * scale]) {
      for (const side of sides) {
        const left = side > 0 ? x + far : x - far - wide;
        const box = { left, right: left + wide, top: y + dy - 11 * scale, bottom: y + dy + 3 };
        if (left < this.#left || box.right > this.#width - 2 || !this.#isFree(box)) continue;
        this.#taken.push(box);
        return svg`<text class="say-so ${side > 0 ? 'l' : 'r'}" x=${(x + side * far).toFixed(1)}
          y=${(y + dy).toFixed(1)}>${text}</text>`;
      }
    }
    return '';
  }

  keep(x: number, y: number, half: number): void {
    this.#taken.push({ left: x - half, right: x + half, top: y - half, bottom: y + half });
  }

  #isFree = (box: Box): boolean =>
    this.#taken.every(
      (other) =>
        box.right < other.left ||
        box.left > other.right ||
        box.bottom < other.top ||
        box.top > other.bottom,
    );
}

/** Kinds whose name stands beside them: they are what one looks for. */
const NAMED = new Set([6, 7, 20]);

export function nameOf(hop: Hop, names: readonly string[]): string {
  if (hop.end === 'held') return `held on its way to ${names[hop.to]}`;
  if (!NAMED.has(hop.kind)) return '';
  const whom = hop.for === undefined ? '' : ` for ${names[hop.for]}`;
  return glyphOf(hop.kind).name + whom;
}

/** A lower strip has no room for words. */
const WORDS_PX = 20;

/** Round moments, and strips where nothing was sent for long. */
export function drawTime(plan: Plan): SVGTemplateResult {
  const left = plan.client - 14;
  const right = plan.width - 10;
  const strips = plan.pieces.filter((piece) => piece.short);
  return svg`${ticksOf(plan.pieces).map((ms) => {
    const y = yOf(plan.pieces, ms).toFixed(1);
    return svg`<path class="tick" d="M${left} ${y}H${right}" />
      <text class="r" x=${left - 4} y=${Number(y) + 4}>${seconds(ms)}</text>`;
  })}
  ${strips.map(
    ({ from, to, top, bottom }) => svg`<rect class="silent" x=${left} width=${right - left}
        y=${top + 3} height=${Math.max(0, bottom - top - 6)} rx="3" />
      ${
        bottom - top < WORDS_PX * textScale()
          ? nothing
          : svg`<text class="r quiet" x=${right - 8} y=${(top + bottom) / 2 + 4}
              >${duration(Number((to - from).toPrecision(2)))} idle</text>`
      }`,
  )}`;
}

/** A node's lifeline, with the periods in which the node was crashed, paused or slow. */
export function drawLifeline(plan: Plan, x: number, conditions: Condition[], words: Words) {
  const begin = plan.pieces[0]?.from ?? 0;
  const period = ({ state, from, to }: Condition) => {
    const top = from > begin ? yOf(plan.pieces, from) : plan.top - 12;
    const bottom = to < (plan.pieces.at(-1)?.to ?? 0) ? yOf(plan.pieces, to) : plan.height;
    const d = `M${x} ${top.toFixed(1)}V${bottom.toFixed(1)}`;
    return svg`<path class="life gap" d=${d} /><path class="life ${state}" d=${d} />
      ${words.beside(x, top + 14, state, 6)}`;
  };
  return svg`<path class="life" d="M${x} ${plan.top - 12}V${plan.height}" />
    ${[...conditions].reverse().map(period)}`;
}

/** The ring marks a held message with a padlock too. */
const PADLOCK = svg`<g class="padlock"><circle r="10" /><path d="M-3 -1V-3a3 3 0 0 1 6 0V-1" />
  <rect x="-4.5" y="-1" width="9" height="7" rx="1" /></g>`;

/** A way: solid as far as time has come, dotted beyond; an arrow where it arrives. */
export function drawWay(line: Line, hop: Hop): SVGTemplateResult {
  const { x1, y1, x2, y2 } = line;
  const d = `M${x1.toFixed(1)} ${y1.toFixed(1)}L${x2.toFixed(1)} ${y2.toFixed(1)}`;
  const { family } = glyphOf(hop.kind);
  const angle = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
  const at = `translate(${x2.toFixed(1)} ${y2.toFixed(1)})`;
  if (hop.end === 'held') {
    return svg`<path class="hit" d=${d} /><path class="way ${family}" d=${d} />
      <g transform=${at}>${PADLOCK}</g>`;
  }
  return svg`<path class="hit" d=${d} />
    ${hop.end === 'lost' ? nothing : svg`<path class="ahead ${family}" d=${d} />`}
    <g clip-path="url(#past)"><path class="way ${family}" d=${d} />
      ${
        hop.end === 'lost'
          ? svg`<g transform=${at}>${drawGlyph(LOST, { scale: 0.85 })}</g>`
          : svg`<path class="tip ${family}" transform="${at} rotate(${angle.toFixed(1)})"
              d="M-1 0L-9 -4.5V4.5Z" />`
      }</g>`;
}

/** The client's question and its answer: between it and its node no time passes. */
export function drawClient(plan: Plan, op: OpView, via: number, words: Words, name: string) {
  const x = plan.lanes.get(via);
  if (x === undefined) return nothing;
  const family = op.kind === 'get' ? 'read' : 'write';
  const start = yOf(plan.pieces, op.started_ms);
  const asks = glyphOf(op.kind === 'get' ? 3 : 0);
  const arrow = (from: number, to: number, y: number) => {
    const back = to < from ? 180 : 0;
    return svg`<path class="way ${family}" d="M${from} ${y.toFixed(1)}H${to}" />
      <path class="tip ${family}" transform="translate(${to} ${y.toFixed(1)}) rotate(${back})"
        d="M-1 0L-9 -4.5V4.5Z" />`;
  };
  const middle = plan.client + Math.min(28, (Math.min(...plan.lanes.values()) - plan.client) / 2);
  words.keep(middle, start, 12);
  const asked = svg`${arrow(plan.client, x, start)}
    <g transform="translate(${middle} ${start.toFixed(1)})">${drawGlyph(asks, { scale: 0.74 })}</g>
    ${words.beside(middle, start - 13 * textScale(), name, -16, [1])}`;
  if (op.latency_ms === undefined) return asked;
  const end = yOf(plan.pieces, op.started_ms + op.latency_ms);
  const result = `${reply(op)} after ${duration(op.latency_ms)}`;
  const isGood = op.outcome === 'ok';
  return svg`${asked}${isGood ? arrow(x, plan.client, end) : nothing}
    ${
      isGood
        ? nothing
        : svg`<path class="way bad" d="M${x} ${end.toFixed(1)}H${plan.client}" />
          <g transform="translate(${plan.client} ${end.toFixed(1)})"
            >${drawGlyph(LOST, { scale: 0.85 })}</g>`
    }
    ${words.beside(plan.client, end + 13 * textScale(), result, 8, [1])}`;
}

const TICK = 'M-3 0.2L-0.9 2.4L3.2 -2.2';

/** Each answer that counts is ticked where it comes in. */
export function drawTally(plan: Plan, op: OpView, coordinator: number, words: Words) {
  const x = plan.lanes.get(coordinator);
  if (x === undefined) return nothing;
  return tally(op).map(({ at_ms, text, enough }) => {
    const y = yOf(plan.pieces, at_ms);
    const at = `translate(${x} ${y.toFixed(1)})`;
    if (!text) return svg`<circle class="late" cx=${x} cy=${y} r="3.5" />`;
    return svg`<g class=${enough ? 'enough' : ''}>
      <g transform=${at}><circle class="come" r="6.5" /><path class="tick-in" d=${TICK} /></g>
      ${words.beside(x, y, text, 11)}</g>`;
  });
}

export function drawNote(plan: Plan, note: Redirect, names: readonly string[], words: Words) {
  const x = plan.lanes.get(note.node);
  if (x === undefined) return nothing;
  const y = yOf(plan.pieces, note.at_ms);
  const whom = names[note.to] ?? '';
  const text =
    note.silent === null ? `forwards to ${whom}` : `${names[note.silent]} timed out; tries ${whom}`;
  return svg`<circle class="come" cx=${x} cy=${y.toFixed(1)} r="4" />
    ${words.beside(x, y, text, 9)}`;
}

/** What a reader hears of the whole, before its messages. */
export function summary({ op, hops }: Sequence, key = op.key): string {
  const lost = hops.filter(({ end }) => end === 'lost').length;
  const held = hops.filter(({ end }) => end === 'held').length;
  const fates = `${lost} lost${held ? `, ${held} held` : ''}`;
  const heard = reply(op) || 'pending';
  const name = isOfWorkload(op.id) ? '' : `${op.id}, `;
  return `${name}${op.kind} of ${key}: ${count(hops.length, 'message')}, ${fates}; ${heard}`;
}

/** Shades the lanes of each zone, and names it. `zones` has the zone of every node. */
export function drawZones(plan: Plan, zones: readonly string[]): SVGTemplateResult[] {
  const lanes = [...plan.lanes];
  const half = 0.45 * ((lanes[1]?.[1] ?? 0) - (lanes[0]?.[1] ?? 0));
  if (new Set(zones).size < 2) return [];
  return lanes.flatMap(([node, x], i) => {
    const isSame = ([other]: [number, number]) => zones[other] === zones[node];
    if (lanes.slice(Math.max(0, i - 1), i).some(isSame)) return [];
    const next = lanes.findIndex((lane, j) => j > i && !isSame(lane));
    const [, last = x] = lanes.at(next < 0 ? -1 : next - 1) ?? [];
    const [left, right] = [x - half, Math.min(last + half, plan.width)];
    return svg`<g class="zone">
      <rect x=${left} width=${right - left} height=${plan.height} rx="10" />
      <text x=${(x + last) / 2} y=${plan.height - 6}>${zones[node]}</text></g>`;
  });
}
