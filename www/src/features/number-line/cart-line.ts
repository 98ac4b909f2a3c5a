/** The shop's ring unrolled to scale: carts above the line, and nodes below it. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { positionAt, tokensOf } from '../../../shared/positions.ts';
import type { HashSpace, KeyView, Ring } from '../../engine/types';
import type { App } from '../../state/app';
import { drawMark } from '../../ui/marks';
import { lookOf } from '../../ui/names';
import { marksOf } from '../../ui/ring/marks';
import { tintsOf } from '../../ui/ring/turns';
import { MARK_OF_STATE } from '../../ui/shop/key-states';
import { discPath, tintOf } from '../../ui/tint';

/** Returns the lowest row for each position in which it is `gap` away from the earlier ones. */
export function rowsOf(xs: readonly number[], gap: number): number[] {
  const rows: number[] = [];
  for (const x of xs) {
    const taken = new Set(rows.filter((_, i) => Math.abs((xs[i] ?? 0) - x) < gap));
    let row = 0;
    while (taken.has(row)) row++;
    rows.push(row);
  }
  return rows;
}

export function cartLine(
  app: Pick<App, 'run' | 'ui'>,
  ring: Ring,
  space: HashSpace,
  shown: KeyView | undefined,
): TemplateResult {
  const { run, ui } = app;
  const [width, disc, mark] = ui.isPhone ? [320, 11, 3.5] : [540, 16, 5.5];
  const xOf = (position: number) => ((position - space.low) / (space.high - space.low + 1)) * width;
  const tints = tintsOf(run.snap);
  const tokens = tokensOf(ring).map((token) => {
    const index = run.nodeIndex(token.node);
    return { ...token, index, x: xOf(token.position), tint: tintOf(index, tints) };
  });
  const carts = (run.snap?.health ? marksOf(run.snap.health) : []).map((cart) => ({
    ...cart,
    x: xOf(positionAt(space, cart.angle)),
  }));
  const cartYs = rowsOf(
    carts.map(({ x }) => x),
    2.1 * mark,
  ).map((row) => -14 - row * 2.3 * mark);
  const nodeYs = rowsOf(
    tokens.map(({ x }) => x),
    2 * disc + 2,
  ).map((row) => 16 + disc + row * (2 * disc + 38));
  const [top, bottom] = [Math.min(0, ...cartYs) - 40, Math.max(0, ...nodeYs) + disc + 36];

  const range = (from: number, to: number, tint = '') =>
    svg`<path class="line-range ${tint}" d="M${from} 0H${to}" />`;
  const nodes = tokens.map(({ node, index, position, x, tint }, i) => {
    const y = nodeYs[i] ?? 0;
    const isReplica = shown?.walk.some(
      (stop) => stop.node === index && (stop.place ?? Infinity) <= ring.n,
    );
    const isDown = lookOf(app, index) === 'crashed';
    return svg`${range(tokens[i - 1]?.x ?? 0, x, tint)}
      <g class="line-node ${tint}" ?data-down=${isDown} transform="translate(${x} ${y})">
        <path d="M0 ${-y - 5}V0" />
        ${isReplica ? svg`<path class="line-chosen" d=${discPath(disc + 3, tints?.[index])} />` : nothing}
        <path class="line-disc" d=${discPath(disc, tints?.[index])} /><text class="line-name" y="5">${node.slice(0, 2)}</text>
        <text y=${disc + 18}>${position}</text>
        ${isDown ? svg`<text y=${disc + 32}>down</text>` : nothing}</g>`;
  });
  const marks = carts.map(({ key, state, x }, i) => {
    const y = cartYs[i] ?? 0;
    return svg`<g class="line-cart" data-cart=${key} @click=${() => key && ui.select({ key })}>
      <title>${key}</title>
      <circle class=${key === shown?.key ? 'line-chosen' : ''} cx=${x} cy=${y} r=${mark * 1.4} />
      ${drawMark(MARK_OF_STATE[state], { x, y }, 2.7 * mark)}</g>`;
  });
  const pointer = ({ key, angle }: KeyView) => {
    const x = xOf(positionAt(space, angle));
    return svg`<g class="line-pointer"><path d="M${x} ${top + 20}V0" />
      <text x=${Math.max(20, Math.min(width - 30, x))} y=${top + 14}>${key}</text></g>`;
  };
  return html`<svg class="ring cart-line" role="img"
    aria-label="The carts and nodes at their positions, from ${space.low} to ${space.high}"
    viewBox="${-disc - 6} ${top} ${width + 2 * disc + 12} ${bottom - top}"
    >${range(tokens.at(-1)?.x ?? 0, width, tokens[0]?.tint)}${nodes}${shown && pointer(shown)}${marks}</svg>`;
}
