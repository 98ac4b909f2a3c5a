/** The view "line": a ring with given numbers as a number line, with the selected key's walk. */

import { html, type TemplateResult } from 'lit';
import { labelOf } from '../../../shared/position-labels.ts';
import { positionAt, tokensOf } from '../../../shared/positions.ts';
import { notesOf } from '../../../shared/practice/numbered-ring.ts';
import { listed } from '../../../shared/practice/words.ts';
import type { App } from '../../state/app';
import { CartChoice } from '../../state/cart-choice';
import { isShop } from '../../state/shop/scenario';
import { lookOf } from '../../ui/names';
import { numberLine } from '../../ui/number-line';
import lineStyles from '../../ui/number-line.css?inline';
import { cartBarStyles, withCartBar } from '../../ui/shop/cart-bar';
import type { MakeView } from '../../ui/view';
import { cartLine } from './cart-line';
import styles from './number-line.css?inline';

function content(app: App): TemplateResult {
  const { ring, labels, answers } = app.run.snap ?? {};
  const key = answers?.key ?? app.run.snap?.key ?? undefined;
  const space = ring?.hash_space;
  if (!ring || !space) return html`<p>Only a ring with given numbers has a number line.</p>`;
  const nodes = ring.nodes.map(({ name }) => name);
  const stops = (key?.walk ?? []).map(({ partition, node, place }) => {
    return {
      position: positionAt(space, ring.ends?.[partition] ?? 0),
      node: nodes[node] ?? '',
      place,
    };
  });
  const walk = stops.slice(0, stops.findIndex(({ place }) => place === ring.n) + 1 || undefined);
  const keys = key ? [positionAt(space, key.angle)] : [];
  const down = nodes.filter((_, node) => lookOf(app, node) === 'crashed');
  const line = {
    ...space,
    nodes,
    tokens: tokensOf(ring),
    keys,
    down,
    notes: notesOf(walk),
    labels,
  };
  const replicas = listed(walk.flatMap(({ node, place }) => (place ? node : [])));
  const caption = keys.map((position) => {
    const at = labelOf(position, labels);
    if (isShop(app.run)) return `${key?.key} hashes to ${at}, so its replicas are ${replicas}.`;
    return `The replicas of the key ${at ? `at ${at}` : '◆'} are ${replicas}.`;
  });
  const [high, low] = [space.high, space.low].map((end) => labelOf(end, labels));
  return html`${isShop(app.run) ? cartLine(app, ring, space, key) : numberLine(line, true)}
    <p>${caption[0] ?? 'Each range has the colour of the token at its right end.'}<br />
      ${high && low ? `After ${high} comes ${low} again.` : 'The line wraps around.'}</p>`;
}

export const view: MakeView = (app) => {
  const cart = new CartChoice(app);
  const line = () => html`<section class="line-view whole" aria-label="Number line" tabindex="0"
    >${content(app)}</section>`;
  return {
    styles: lineStyles + styles + cartBarStyles,
    questions: () => ({ ...(isShop(app.run) && { key: ['key', cart.key] as const }) }),
    template: () => withCartBar(app, cart.key, line()),
  };
};
