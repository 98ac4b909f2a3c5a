/** The ring in the figure of lesson 1. */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import { drawMarks } from '../../ui/marks';
import { arc, polar, pt, turnOf } from '../../ui/ring/geometry';
import { type Dot, drawDots, placeDots } from '../../ui/ring/key-dots';
import { tintOf } from '../../ui/tint';
import { DEGREES, type Hashing, NEWCOMER, NODES } from './hashing-trial';
import { nameOf } from './parts';

const SIZE = 240;
const RADIUS = 86;
const DISC = 13;
/** Two discs that are closer than this cover each other's letters. */
const DISC_TURNS = 0.036;
/** A shorter arrow would lie under the key's mark. */
const ARROW_TURNS = 0.018;
/** Half the width of a key's mark. */
const DOT = 2.7;
const KEY_RADII = [0, 1, 2, 3, 4].map((row) => RADIUS + DISC + 5 + row * DOT);

const disc = (node: number, turn: number, radius = RADIUS): SVGTemplateResult =>
  svg`<g class="token ${tintOf(node)} ${node === NODES ? 'new' : ''}"
    transform="translate(${pt(polar(turn, radius))})">
    <circle r=${DISC} /><text translate="no" y="5.5">${nameOf(node)}</text></g>`;

/** A node that would hide an earlier one stands further inside, at the same angle. */
function discs({ ranges }: Hashing): SVGTemplateResult[] {
  return ranges.map(({ node, to }) => {
    const isNear = (other: number) => 0.5 - Math.abs(Math.abs(other - to) - 0.5) < DISC_TURNS;
    const isCrowded = ranges.some((other) => other.node < node && isNear(other.to));
    return disc(node, to, isCrowded ? RADIUS - 1.8 * DISC : RADIUS);
  });
}

/** The key's mark, and an arrow along the ring to its owner. */
function typedKey({ typed, ranges }: Hashing): SVGTemplateResult | typeof nothing {
  const owner = ranges.find(({ node }) => node === typed?.node);
  if (!typed || !owner) return nothing;
  const end = owner.to + (owner.to < typed.angle ? 1 : 0);
  const outside = RADIUS + DISC + 9;
  const arrow = svg`<g class="walk"><path class="way" d=${arc(typed.angle, end, outside)} />
    <path d="M2 0l-8 -4.5v9z" transform="rotate(${end * DEGREES}) translate(0 ${-outside})" /></g>`;
  return svg`<g class="typed">${end - typed.angle > ARROW_TURNS ? arrow : nothing}
    <path class="way" d="M${pt(polar(typed.angle, RADIUS))}L${pt(polar(typed.angle, outside))}" />
    <path class="mark" d="M0 -9l7 9l-7 9l-7 -9z"
      transform="rotate(${typed.angle * DEGREES}) translate(0 ${-outside})" /></g>`;
}

/** How far round the ring each quarter lies, as the caption says it of the key. */
const scale = (): SVGTemplateResult[] =>
  ['0%', '25%', '50%', '75%'].map((text, i) => {
    const { x, y } = polar(i / 4, RADIUS - (i % 2 ? 34 : 26));
    return svg`<text class="scale" x=${x} y=${y + 4}>${text}</text>`;
  });

/** A key that moves has a circle around its dot. */
function keyDots({ keys }: Hashing): SVGTemplateResult[] {
  const angles = keys.map(({ angle }) => angle);
  const places = placeDots(angles, KEY_RADII, 1.7 * DOT);
  const dots = places.map(
    (at, i): Dot => ({ at, mark: 'whole', tint: tintOf(keys[i]?.ring[1] ?? 0) }),
  );
  const moved = places.filter((_, i) => keys[i]?.ring[0] !== keys[i]?.ring[1]);
  return [...drawDots(dots, DOT), drawMarks('selected', moved, 2.5 * DOT)];
}

const waitingNode = (): SVGTemplateResult =>
  svg`${disc(NODES, 0, 12)}<text class="scale" y="22">Place ${NEWCOMER}</text>
    <text class="scale" y="38">on the ring</text>`;

/** Returns the degrees of the ring at the pointer, or null if that is near the centre. */
function degreesAt({ currentTarget, clientX, clientY }: PointerEvent): number | null {
  const { x, y, width, height } = (currentTarget as Element).getBoundingClientRect();
  const point = { x: clientX - x - width / 2, y: clientY - y - height / 2 };
  if (Math.hypot(point.x, point.y) < Math.min(width, height) / 8) return null;
  return Math.floor(turnOf(point) * DEGREES) % DEGREES;
}

/** `drop` is given while the reader may place the new node. */
export function hashingRing(
  result: Hashing,
  hasKey: boolean,
  drop?: (degrees: number) => void,
): TemplateResult {
  const { ranges, setup } = result;
  const follow = (event: PointerEvent) => {
    // A finger may be about to scroll the page, so it drops the node only when it is lifted.
    const isDrop = event.pointerType === 'touch' ? event.type === 'pointerup' : event.buttons === 1;
    const degrees = isDrop ? degreesAt(event) : null;
    if (degrees !== null) drop?.(degrees);
  };
  const grab = (event: PointerEvent) => {
    if (drop) (event.currentTarget as Element).setPointerCapture(event.pointerId);
    follow(event);
  };
  const hasDiscs = (setup.tokens ?? 1) === 1;
  return html`<svg class="circle ${drop ? 'target' : ''} ${hasDiscs ? '' : 'banded'}" role="img"
      aria-label="A ring with ${ranges.length} tokens" @pointerdown=${grab} @pointermove=${follow} @pointerup=${follow}
      viewBox="${-SIZE / 2} ${-SIZE / 2} ${SIZE} ${SIZE}">
    ${ranges.map(
      ({ from, to, node }) => svg`<path class="span ${tintOf(node)}" d=${arc(from, to, RADIUS)} />`,
    )}
    ${drop ? keyDots(result) : nothing} ${hasKey ? scale() : nothing}
    ${hasKey ? typedKey(result) : nothing}
    ${hasDiscs ? discs(result) : nothing}
    ${drop && setup.joinsAt === null ? waitingNode() : nothing}</svg>`;
}
