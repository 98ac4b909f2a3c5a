/** The figure of lesson 8: change a key under a Merkle tree, find a difference, and repair it. */

import { html, nothing, type TemplateResult } from 'lit';
import * as z from 'zod/mini';
import type { Version } from '../../engine/types';
import { isSame } from '../../state/same';
import { count, valueText } from '../../state/text';
import styles from './difference.css?inline';
import { descentTree, shortHash, wholeTree } from './difference-trees';
import {
  depthOf,
  differs,
  keyOf,
  leavesOf,
  type MissedWrite,
  REPLICAS,
  type Replicas,
  runReplicas,
} from './difference-trial';
import { type Figure, type Scene, viewOf } from './figure';
import { action, bracketed, reading, tag, upTo } from './parts';
import { setOf, whole } from './schema';
import type { RunTrial } from './trial';

const CHOICES = ['A', 'B', 'both'] as const;
type Choice = (typeof CHOICES)[number];

interface Setup {
  leaves: number;
  /** The leaves that the reader has changed in the small tree. */
  changed: readonly number[];
  /** Which of `HIDDEN` the large tree has. */
  hidden: number;
  /** The branches that the reader has opened, in order. */
  opened: readonly number[];
  /** Whose version the reader would keep. */
  choice: Choice | null;
}

interface Difference extends Replicas {
  setup: Setup;
}

type Shown = Scene<Setup, Difference>;

const [SMALL, LARGE] = [8, 64];
/** The leaf that differs, and the replicas that have written it. */
const HIDDEN = [
  { leaf: 41, writers: ['B'] },
  { leaf: 22, writers: ['A', 'B'] },
  { leaf: 52, writers: ['A'] },
] as const;

const hiddenIn = ({ hidden }: Setup) => HIDDEN[hidden] ?? HIDDEN[0];
/** The branches from below the root down to a leaf of the large tree. */
const pathTo = (leaf: number): number[] =>
  upTo(depthOf(LARGE))
    .map((up) => (LARGE + leaf) >> up)
    .reverse();

async function run(trial: RunTrial, setup: Setup): Promise<Difference> {
  const { leaf, writers } = hiddenIn(setup);
  const missed: MissedWrite[] =
    setup.leaves === SMALL
      ? setup.changed.map((one) => ({ leaf: one, via: 'A' }))
      : writers.map((via) => ({ leaf, via }));
  return { setup, ...(await runReplicas(trial, setup.leaves, missed)) };
}

type Part = Pick<Figure<Setup, Difference>, 'picture' | 'caption' | 'controls'>;

const CHANGE: Part = {
  picture: ({ result, setup: { changed }, change }) =>
    wholeTree(result, (leaf) =>
      change({
        changed: changed.includes(leaf)
          ? changed.filter((one) => one !== leaf)
          : [...changed, leaf],
      }),
    ),
  caption({ result, isPresented }) {
    const carts = result.setup.changed.length;
    if (carts === 0) {
      return html`Each leaf is the hash of a cart, and each parent is the hash of its two children.
        ${isPresented ? nothing : html`<b>Choose a cart to change it.</b>`}`;
    }
    const hashes = upTo(2 * SMALL).filter((branch) => differs(result, branch)).length;
    return html`<b>${count(carts, 'cart')} changed, and so did ${hashes} of ${2 * SMALL - 1} hashes.</b>
      Any change reaches the root, so one hash tells whether two replicas agree.`;
  },
  controls: ({ setup, change }) =>
    action('Start again', () => change({ changed: [] }), {
      isDisabled: setup.changed.length === 0,
    }),
};

/** The lowest branch that the reader has found to differ. */
const reached = (result: Difference): number =>
  result.setup.opened.findLast((branch) => differs(result, branch)) ?? 1;

/** The root, and the two children of the root and of every other opened parent. */
const hashesSent = ({ opened }: Setup): number =>
  3 + 2 * opened.filter((branch) => branch < LARGE).length;

function rangeText(branch: number): string {
  const { first, size } = leavesOf(branch, LARGE);
  return size === 1 ? keyOf(first) : `carts ${first + 1}–${first + size}`;
}

function branchButton({ result, change }: Shown, branch: number): TemplateResult {
  const { opened, hidden } = result.setup;
  const content = html`<b>${rangeText(branch)}</b> <span>${result.sides.map(
    (side, i) =>
      html`<span>${tag(REPLICAS[i] ?? '')} <code>${shortHash(side, branch)}</code></span> `,
  )}</span>`;
  const isDisabled = opened.includes(branch) || reached(result) >= LARGE;
  return action(content, () => change({ hidden, opened: [...opened, branch] }), { isDisabled });
}

const another = ({ setup, change }: Shown): TemplateResult =>
  action('Another key', () =>
    change({ hidden: (setup.hidden + 1) % HIDDEN.length, opened: [], choice: null }),
  );

const FIND: Part = {
  picture(scene) {
    const at = reached(scene.result);
    const left = at < LARGE ? 2 * at : at - (at % 2);
    return html`<div class="hash-tree large-tree"><div class="figure-readings">
        ${reading(hashesSent(scene.result.setup), 'hashes sent')}
        ${reading(LARGE - leavesOf(at, LARGE).size, `of ${LARGE} carts ruled out`)}</div>
      ${descentTree(LARGE, at)}
      <div class="branch-pair">${[left, left + 1].map((one) => branchButton(scene, one))}</div></div>`;
  },
  caption({ result }) {
    const [at, last = 1] = [reached(result), result.setup.opened.at(-1)];
    if (at >= LARGE) {
      return html`<b>Found: ${rangeText(at)}. Only this cart is sent.</b>
        Twice as many carts would add only one level to the search.`;
    }
    if (last !== at) {
      return html`<b>A and B have the same hash for ${rangeText(last)}.</b>
        Nothing there differs${last < LARGE ? ', so opening it wasted two hashes' : ''}. Take the other branch.`;
    }
    const known =
      at === 1
        ? 'The roots of A and B differ, so some cart does.'
        : `Equal hashes rule out ${rangeText(at ^ 1)}.`;
    return html`${known} <b>Which branch has the difference?</b>`;
  },
  controls: another,
};

const versionOn = ({ sides, setup }: Difference, side: number): Version | undefined =>
  sides[side]?.versions[hiddenIn(setup).leaf]?.[0];

/** Whose version the engine's anti-entropy has kept. */
function survivor(result: Difference): Choice {
  const kept = result.repaired[hiddenIn(result.setup).leaf] ?? [];
  if (kept.length > 1) return 'both';
  return isSame(kept[0], versionOn(result, 0)) ? 'A' : 'B';
}

const KEEP: Part = {
  picture({ result }) {
    const { leaf } = hiddenIn(result.setup);
    const isRight = result.setup.choice === survivor(result);
    const card = (name: string, side: number) => {
      const { value, clock = {} } = versionOn(result, side) ?? {};
      const fate = [name, 'both'].includes(survivor(result)) ? 'kept' : 'superseded';
      return html`<div class=${isRight ? `is-${fate}` : ''}><h2>${keyOf(leaf)} on ${tag(name)}</h2>
        <b>${valueText(value)}</b>
        <span><small>hash</small> <code>${shortHash(result.sides[side ? 1 : 0], LARGE + leaf)}</code></span>
        <span><small>vector clock</small> ${bracketed(clock)}</span>
        <em>${isRight ? fate : nothing}</em></div>`;
    };
    return html`<div class="rival-versions">${REPLICAS.map(card)}</div>`;
  },
  caption({ result }) {
    const [{ choice }, kept] = [result.setup, survivor(result)];
    if (!choice) {
      return html`The hashes show that the copies differ, but not which is newer.
        <b>What should both replicas store?</b>`;
    }
    if (choice !== kept) {
      const harm = choice === 'both' ? 'keep a superseded version' : 'lose a write';
      return html`<b>That would ${harm}.</b>
        Compare the vector clocks counter by counter. A missing counter is 0.`;
    }
    const why =
      kept === 'both'
        ? 'Each is ahead in one counter, so both replicas keep both, as siblings.'
        : `${kept}’s version is behind in no counter, so it supersedes the other.`;
    return html`${why} <b>The tree finds the key. The vector clocks decide.</b>`;
  },
  controls: (scene) =>
    html`${CHOICES.map((choice) =>
      action(`Keep ${choice === 'both' ? choice : `${choice}’s`}`, () => scene.change({ choice }), {
        isPrimary: true,
      }),
    )} ${another(scene)}`,
};

const partOf = ({ stage }: Shown): Part => [CHANGE, FIND, KEEP][stage] ?? CHANGE;

/** Whether each opened branch is a child of the one that the descent had reached. */
function isDescent(setup: Setup): boolean {
  const path = pathTo(hiddenIn(setup).leaf);
  return setup.opened.every(
    (branch, i, all) =>
      branch >> 1 === (all.slice(0, i).findLast((one) => path.includes(one)) ?? 1),
  );
}

const START: Setup = { leaves: LARGE, changed: [], hidden: 0, opened: [], choice: null };

export const FIGURE: Figure<Setup, Difference> = {
  id: 'difference',
  name: 'Finding a difference with a Merkle tree',
  styles,
  schema: z
    .object({
      leaves: z.literal([SMALL, LARGE]),
      changed: setOf(whole(0, SMALL - 1), 0, SMALL),
      hidden: whole(0, HIDDEN.length - 1),
      opened: setOf(whole(2, 2 * LARGE - 1), 0, 2 * depthOf(LARGE)),
      choice: z.nullable(z.enum(CHOICES)),
    })
    .check(z.refine(isDescent)),
  stages: [
    {
      name: 'Change a key',
      prompt: 'A Merkle tree over eight carts, with the first digits of each MD5 hash.',
      start: { ...START, leaves: SMALL },
      varies: ['changed'],
      goal: 'change the hash at the root.',
      isReached: (result) => differs(result, 1),
      examples: [{ changed: [2] }, { changed: [5] }],
    },
    {
      name: 'Find it',
      prompt: `Replicas A and B each have a tree over ${LARGE} carts. Descend from the root.`,
      start: START,
      varies: ['hidden', 'opened'],
      goal: 'find the one cart that differs.',
      isReached: (result) => reached(result) >= LARGE,
      examples: [1, 2, 3, 6].map((depth) => ({
        hidden: 0,
        opened: pathTo(HIDDEN[0].leaf).slice(0, depth),
      })),
    },
    {
      name: 'Repair it',
      prompt: 'The tree has found the cart. Now the replicas exchange their versions of it.',
      start: START,
      varies: ['hidden', 'choice'],
      goal: 'keep what anti-entropy keeps.',
      isReached: (result) => result.setup.choice === survivor(result),
      examples: [
        { hidden: 0, choice: 'B' },
        { hidden: 1, choice: null },
        { hidden: 1, choice: 'both' },
      ],
    },
  ],
  run,
  picture: (scene) => partOf(scene).picture(scene),
  caption: (scene) => partOf(scene).caption(scene),
  controls: (scene) => partOf(scene).controls(scene),
};

export const view = viewOf(FIGURE);
