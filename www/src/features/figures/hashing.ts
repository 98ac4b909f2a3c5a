/** The figure of lesson 1: hash a key, let a node join, and give each node more tokens (§4.2). */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import * as z from 'zod/mini';
import { CART } from '../../state/content/scenarios';
import { count, figure } from '../../state/text';
import { barIcon } from '../../ui/bars';
import { markIcon } from '../../ui/marks';
import { tintOf } from '../../ui/tint';
import { type Figure, type Scene, viewOf } from './figure';
import styles from './hashing.css?inline';
import { hashingRing } from './hashing-ring';
import {
  DEGREES,
  type Hashing,
  type HashingSetup,
  NEWCOMER,
  NODES,
  type Owners,
  runHashing,
} from './hashing-trial';
import { nameOf, slider, tag, upTo } from './parts';
import { whole } from './schema';

type Shown = Scene<HashingSetup, Hashing>;

interface Part {
  /** What stands beside the ring. */
  panel(result: Hashing): unknown;
  caption(result: Hashing): unknown;
  control(scene: Shown): TemplateResult;
}

const KEY_LENGTH_MAX = 40;
/** Tokens per node double from one position of their slider to the next. */
const DOUBLINGS = 8;

const percent = (fraction: number): string => `${Math.round(fraction * 100)}%`;
const hasMoved = ([before, after]: Owners): boolean => before !== after;

const KEY: Part = {
  panel: ({ typed, setup }) =>
    typed
      ? html`<div class="hash"><h2>${markIcon('key')} Hash of “${setup.key}”</h2>
        <code>${typed.hash}</code><small>A large number, in hexadecimal, from the hash function MD5</small></div>`
      : nothing,
  caption: ({ typed }) =>
    typed
      ? html`The hash lies ${Math.floor(typed.angle * 100)}% of the way round the ring.
        <b>The first node clockwise, ${nameOf(typed.node)}, owns the key.</b>`
      : 'Type any key.',
  control({ setup, change }) {
    const typed = ({ target }: Event) => change({ key: (target as HTMLInputElement).value });
    return html`<label>Key <input type="text" maxlength=${KEY_LENGTH_MAX} autocomplete="off"
      autocapitalize="off" spellcheck="false" .value=${live(setup.key)} @input=${typed} /></label>`;
  },
};

/** One square for each key. A key that moves is filled with the colour of its new owner. */
function scheme(name: string, keys: readonly Owners[]): TemplateResult {
  const square = (owners: Owners) =>
    html`<i class=${hasMoved(owners) ? `moved ${tintOf(owners[1])}` : ''}></i>`;
  return html`<div class="scheme"><h2>${name}</h2>
    <p><b>${keys.filter(hasMoved).length}</b> of ${keys.length} keys move</p>
    <div class="squares" aria-hidden="true">${keys.map(square)}</div></div>`;
}

const JOIN: Part = {
  panel: ({ keys }) => [
    scheme(
      'On the ring',
      keys.map(({ ring }) => ring),
    ),
    scheme(
      'Under hash mod n',
      keys.map(({ modulo }) => modulo),
    ),
    html`<small>A square is a key, coloured if it moves.</small>`,
  ],
  caption({ keys, setup }) {
    if (setup.joinsAt === null)
      return `Each dot is one of ${keys.length} keys, in its owner’s colour.`;
    const [from] = keys.map(({ ring }) => ring).find(hasMoved) ?? [];
    const onRing =
      from === undefined
        ? `No key lies in ${NEWCOMER}’s short range, so none moves.`
        : `${NEWCOMER} takes keys only from ${nameOf(from)}, the next node clockwise.`;
    const moved = keys.map(({ modulo }) => modulo).filter(hasMoved);
    const needless = moved.filter(([, to]) => to < NODES).length;
    return html`<b>${onRing}</b> Hash mod n would move ${moved.length} keys, ${needless} of them needlessly from one old node to another.`;
  },
  control: ({ setup: { joinsAt }, change }) =>
    slider({
      name: `Position of ${NEWCOMER}`,
      text: joinsAt === null ? `Place ${NEWCOMER}` : `${NEWCOMER} at ${joinsAt}°`,
      value: joinsAt ?? 0,
      range: [0, DEGREES - 1],
      set: (degrees) => change({ joinsAt: degrees }),
    }),
};

/** A full bar is this fraction of the ring. */
const BAR_MAX = 0.4;
const EVEN = 1.5;

const spreadOf = (shares: readonly number[]): string =>
  (Math.max(...shares) / Math.min(...shares)).toFixed(1);

const TOKENS: Part = {
  panel: ({ shares }) => html`<div class="shares"><h2>Share of the ring</h2>
    <ul .style=${`--fair:${100 / NODES / BAR_MAX}%`}>${shares.map(
      (share, node) => html`<li>${tag(nameOf(node))}<b>${percent(share)}</b> <span
        >${barIcon({ share: Math.min(1, share / BAR_MAX), tint: tintOf(node) })}</span></li>`,
    )}</ul><small>Dashed: an equal share</small></div>`,
  caption({ shares, ranges }) {
    return html`<b>The largest share is ${spreadOf(shares)} times the smallest.</b>
      Every node must know all ${figure(ranges.length)} tokens.`;
  },
  control: ({ setup: { tokens }, change }) =>
    slider({
      name: 'Tokens per node',
      text: `${count(tokens ?? 1, 'token')} per node`,
      value: Math.log2(tokens ?? 1),
      range: [0, DOUBLINGS],
      set: (doublings) => change({ tokens: 2 ** doublings }),
    }),
};

const partOf = ({ stage }: Shown): Part => [KEY, JOIN, TOKENS][stage] ?? KEY;

function picture(scene: Shown): TemplateResult {
  const part = partOf(scene);
  const drop = (joinsAt: number) => scene.change({ joinsAt });
  return html`<div class="beside">
    ${hashingRing(scene.result, part === KEY, part === JOIN ? drop : undefined)}
    <div class="readings">${part.panel(scene.result)}</div></div>`;
}

const START: HashingSetup = { key: CART, joinsAt: null, tokens: null };

export const FIGURE: Figure<HashingSetup, Hashing> = {
  id: 'hashing',
  name: 'Consistent hashing',
  styles,
  schema: z.object({
    key: z.string().check(z.maxLength(KEY_LENGTH_MAX)),
    joinsAt: z.nullable(whole(0, DEGREES - 1)),
    tokens: z.nullable(z.literal(upTo(DOUBLINGS + 1).map((doublings) => 2 ** doublings))),
  }),
  stages: [
    {
      name: 'Hash a key',
      prompt: 'Type a key. Its hash is a position on the ring.',
      start: START,
      varies: ['key'],
      goal: 'find a key that A does not own.',
      isReached: ({ typed }) => typed !== null && typed.node > 0,
      examples: [{ key: 'cart:joe' }, { key: 'cart:ben' }],
    },
    {
      name: 'Add a node',
      prompt: `Drop ${NEWCOMER} onto the ring, and see which keys change owner.`,
      start: START,
      varies: ['joinsAt'],
      goal: `let ${NEWCOMER} take over some keys.`,
      isReached: ({ keys }) => keys.some(({ ring }) => hasMoved(ring)),
      examples: [{ joinsAt: 100 }, { joinsAt: 335 }],
    },
    {
      name: 'Add tokens',
      prompt: 'The nodes have drawn new random positions, called tokens. Give each node more.',
      start: { ...START, tokens: 1 },
      varies: ['tokens'],
      goal: `no share above ${EVEN} times the smallest.`,
      isReached: ({ shares }) => Number(spreadOf(shares)) <= EVEN,
      examples: [{ tokens: 16 }, { tokens: 256 }],
    },
  ],
  run: runHashing,
  picture,
  caption: (scene) => partOf(scene).caption(scene.result),
  controls: (scene) => partOf(scene).control(scene),
};

export const view = viewOf(FIGURE);
