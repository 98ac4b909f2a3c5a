/** The figure of lesson 10: one exchange, then rounds of them, in a larger ring and under faults. */

import { html, nothing, type TemplateResult } from 'lit';
import * as z from 'zod/mini';
import { count } from '../../state/text';
import { type Figure, type Scene, viewOf } from './figure';
import styles from './gossip.css?inline';
import { spreadPicture } from './gossip-spread';
import { isAgreed, tablesCaption, tablesPicture } from './gossip-tables';
import {
  type Exchange,
  type Faults,
  NO_FAULTS,
  PAIRS,
  type Pair,
  runExchanges,
  runSpread,
  type Spread,
  sideOf,
} from './gossip-trial';
import { action, slider, tag, upTo } from './parts';
import { listOf } from './schema';
import type { RunTrial } from './trial';

interface Setup {
  pairs: readonly Pair[];
  nodes: number;
  /** The faults during each round so far. */
  rounds: readonly Faults[];
  /** The faults for the next round. */
  faults: Faults;
}

interface Gossip {
  setup: Setup;
  exchange: Exchange;
  spread: Spread;
  /** The smallest ring without faults, run to the end. */
  usual: Spread;
}

type Shown = Scene<Setup, Gossip>;

export const SIZES = [20, 50, 100, 200] as const;
const [SMALL, , , LARGE] = SIZES;
const EXCHANGES_MAX = 8;
const ROUNDS_MAX = 14;
const DOWN = { ...NO_FAULTS, isDown: true };
const SPLIT = { ...NO_FAULTS, isSplit: true };

const repeated = (times: number, faults = NO_FAULTS): Faults[] => upTo(times).map(() => faults);
const TO_THE_END = repeated(7);

const isComplete = ({ informed, nodes }: Spread): boolean => informed.length === nodes;
const roundsOf = ({ counts }: Spread): number => counts.length - 1;
const pulls = (some: Spread['informed']): number => some.filter((one) => one.hasPulled).length;
const hadFault = ({ rounds }: Setup): boolean => rounds.some((one) => one.isDown || one.isSplit);

async function run(trial: RunTrial, setup: Setup): Promise<Gossip> {
  return {
    setup,
    exchange: await runExchanges(trial, setup.pairs),
    spread: await runSpread(trial, setup.nodes, setup.rounds),
    usual: await runSpread(trial, SMALL, TO_THE_END),
  };
}

/** Returns why some nodes cannot learn the news under the present faults, if that is so. */
function obstacle({ setup: { faults }, spread: { informed, nodes } }: Gossip): string | undefined {
  const sources = informed.filter(({ node }) => node > 0 || !faults.isDown);
  if (sources.length === 0) return 'Only A knows, and A is down. The news waits on its disk.';
  const sides = new Set(sources.map(({ node }) => sideOf(node, nodes)));
  if (!faults.isSplit || sides.size > 1) return undefined;
  return 'The news cannot cross the partition until it heals.';
}

function outlook(result: Gossip): string {
  const { faults, rounds } = result.setup;
  if (rounds.length >= ROUNDS_MAX) return 'The figure ends here. Start again.';
  const reason = obstacle(result);
  if (reason) return reason;
  if (faults.isSplit) return 'Both sides have the news, so it spreads on each.';
  if (faults.isDown) return 'A is no longer needed: every node that knows passes it on.';
  const latest = result.spread.informed.filter(({ round }) => round > 0 && round === rounds.length);
  if (latest.length > 0) {
    const called = `Solid arrows: ${count(latest.length - pulls(latest), 'node')} got a call from one that knew.`;
    if (pulls(latest) === 0) return called;
    return `${called} Dotted arrows: ${count(pulls(latest), 'node')} made the call, and heard the news in reply.`;
  }
  return 'In each round, every node calls another at random. They swap tables, so news travels both ways.';
}

function roundCaption(result: Gossip): TemplateResult {
  const { spread, usual, setup } = result;
  const round = roundsOf(spread);
  if (isComplete(spread)) {
    const toldByA = spread.informed.filter(({ from }) => from === 0);
    const why = hadFault(setup)
      ? `Without faults it takes ${roundsOf(usual)}. No exchange is essential: a later one carries the same news.`
      : `A told only ${toldByA.length} of them itself: it called ${toldByA.length - pulls(toldByA)}, and ${pulls(toldByA)} called it. The rest heard it from other nodes.`;
    return html`<b>All ${spread.nodes} nodes know after ${count(round, 'round')}.</b> ${why}`;
  }
  const learned = spread.informed.filter((one) => one.round === round).length;
  const news =
    round === 0
      ? 'An administrator has told A that a node joined.'
      : `Round ${round}: ${learned ? count(learned, 'more node') : 'no node'} learned the news.`;
  return html`<b>${news}</b> ${outlook(result)}`;
}

function sizeCaption({ spread, usual }: Gossip): TemplateResult {
  const took = `${spread.nodes} nodes take ${roundsOf(spread)} rounds`;
  if (spread.nodes === SMALL) return html`<b>${took}.</b> How many will ${LARGE} take?`;
  return html`<b>${took}, and ${SMALL} take ${roundsOf(usual)}.</b> Each round multiplies the nodes
    that know, until nearly all do. So the time grows with the logarithm of the size.`;
}

function exchangeControls({ setup: { pairs }, change }: Shown): TemplateResult {
  const meet = (pair: Pair) =>
    action(
      html`${tag(pair.charAt(0))} <span aria-hidden="true">⇄</span><span class="unseen">gossips with</span>
        ${tag(pair.charAt(1))}`,
      () => change({ pairs: [...pairs, pair] }),
      { isDisabled: pairs.length >= EXCHANGES_MAX },
    );
  return html`${PAIRS.map(meet)}
    ${action('Start again', () => change({ pairs: [] }), { isDisabled: pairs.length === 0 })}`;
}

function roundControls({ setup, result, change }: Shown, hasFaults = false): TemplateResult {
  const { rounds, faults } = setup;
  const isDisabled = isComplete(result.spread) || rounds.length >= ROUNDS_MAX;
  const toggle = (fault: keyof Faults, begin: string, end: string) =>
    action(
      faults[fault] ? end : begin,
      () => change({ faults: { ...faults, [fault]: !faults[fault] } }),
      { isDisabled },
    );
  const toggles = html`<span class="fault-switches">${toggle('isDown', 'Kill A', 'Restart A')}
    ${toggle('isSplit', 'Split', 'Heal')}</span>`;
  const next = () => change({ rounds: [...rounds, faults] });
  return html`${action('Next round', next, { isDisabled, isPrimary: true, isStepper: true })}
    ${hasFaults ? toggles : nothing}
    ${action('Start again', () => change({ rounds: [], faults: NO_FAULTS }))}`;
}

const sizeControl = ({ setup: { nodes }, change }: Shown): TemplateResult =>
  slider({
    name: 'Nodes',
    text: `${nodes} nodes`,
    value: SIZES.filter((size) => size < nodes).length,
    range: [0, SIZES.length - 1],
    set: (index) => change({ nodes: SIZES[index] ?? SMALL }),
  });

interface Part {
  picture(result: Gossip): TemplateResult;
  caption(result: Gossip, isPresented?: boolean): TemplateResult;
  controls(scene: Shown): TemplateResult;
}

/** One for each stage. */
const PARTS: readonly [Part, ...Part[]] = [
  {
    picture: ({ exchange, setup }) => tablesPicture(exchange, setup.pairs.length),
    caption: ({ exchange }, isPresented) => tablesCaption(exchange, isPresented),
    controls: exchangeControls,
  },
  {
    picture: ({ spread }) => spreadPicture(spread, NO_FAULTS),
    caption: roundCaption,
    controls: roundControls,
  },
  {
    picture: ({ spread, usual }) =>
      spreadPicture(spread, NO_FAULTS, spread.nodes > SMALL ? usual : undefined),
    caption: sizeCaption,
    controls: sizeControl,
  },
  {
    picture: ({ spread, setup, usual }) => spreadPicture(spread, setup.faults, usual),
    caption: roundCaption,
    controls: (scene) => roundControls(scene, true),
  },
];

const partOf = ({ stage }: Shown): Part => PARTS[stage] ?? PARTS[0];

const START: Setup = { pairs: [], nodes: SMALL, rounds: [], faults: NO_FAULTS };
const FAULTS = z.object({ isDown: z.boolean(), isSplit: z.boolean() });

export const FIGURE: Figure<Setup, Gossip> = {
  id: 'gossip',
  name: 'How news spreads by gossip',
  styles,
  schema: z.object({
    pairs: listOf(z.enum(PAIRS), 0, EXCHANGES_MAX),
    nodes: z.literal(SIZES),
    rounds: listOf(FAULTS, 0, ROUNDS_MAX),
    faults: FAULTS,
  }),
  stages: [
    {
      name: 'Exchange',
      prompt: 'Each node has its own table of the ring’s members. Gossip merges two of them.',
      start: START,
      varies: ['pairs'],
      goal: 'make all three tables agree.',
      isReached: ({ exchange }) => isAgreed(exchange),
      examples: [{ pairs: ['AB'] }, { pairs: ['AB', 'BC'] }],
    },
    {
      name: 'Rounds',
      prompt: 'Step through the rounds. An arrow shows who told whom.',
      start: START,
      varies: ['rounds'],
      goal: 'every node knows.',
      isReached: ({ spread }) => isComplete(spread),
      examples: [1, 2, 3, 4].map((times) => ({ rounds: repeated(times) })),
    },
    {
      name: 'More nodes',
      prompt: 'Predict the rounds for ten times the nodes. Then move the slider.',
      start: { ...START, rounds: TO_THE_END },
      varies: ['nodes'],
      goal: 'inform ten times the nodes.',
      isReached: ({ spread }) => spread.nodes === LARGE && isComplete(spread),
      examples: [{ nodes: LARGE }],
    },
    {
      name: 'Faults',
      prompt: 'Between rounds, kill the node that knew first, or split the ring.',
      start: START,
      varies: ['rounds', 'faults'],
      goal: 'inform all nodes despite a fault.',
      isReached: ({ spread, setup }) => isComplete(spread) && hadFault(setup),
      examples: [
        { rounds: repeated(1), faults: DOWN },
        { rounds: [NO_FAULTS, ...repeated(6, DOWN)], faults: DOWN },
        { rounds: repeated(6, SPLIT), faults: SPLIT },
        { rounds: [...repeated(6, SPLIT), ...repeated(4)], faults: NO_FAULTS },
      ],
    },
  ],
  run,
  picture: (scene) => partOf(scene).picture(scene.result),
  caption: (scene) => partOf(scene).caption(scene.result, scene.isPresented),
  controls: (scene) => partOf(scene).controls(scene),
};

export const view = viewOf(FIGURE);
