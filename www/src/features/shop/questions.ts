/** The demonstration's questions, along the shop's things to try. The run gives every answer. */

import shop from '../../../content/shop.json' with { type: 'json' };
import { listed } from '../../../shared/prose.ts';
import type { Command } from '../../engine/actions';
import type { HealthReport, Outcomes } from '../../engine/types';
import type { App } from '../../state/app';
import { FAULTS } from '../../state/faults';
import { failedChanges, type Share, staleReads } from '../../state/shop/outcomes';
import { hintsFor } from '../../state/shop/progress';
import { RUSH } from '../../state/shop/scenario';
import type { ShopSituation } from '../../state/shop/situation';
import { gossipBookmark } from '../../state/shop/stories';
import { cutOff } from '../../state/shop/zones';
import { type Framing, PATH, type QuestionId, type RunAnswer } from '../../state/teaching';
import { count, figure } from '../../state/text';
import { elapsed } from '../../ui/shop/health-words';

type Deps = Pick<App, 'run' | 'ui'>;

/** Commands, and the virtual time that follows them. */
export interface Move {
  commands?: Command[];
  duration_ms: number;
}

/** One step of a story, which proves an answer. */
export interface Picture {
  /** The kind of the story's query. */
  kind: 'write' | 'merge' | 'gossip';
  /** How many steps the clicker shows, each with its own caption. The default is one, with the answer. */
  steps?: number;
  /** Replaces the first caption, whose terms a class has not met. */
  opening?: string;
  bookmark(app: Deps, step: number): object;
  /** Opens the whole story at its beginning. */
  tell?(app: Deps): unknown;
}

export interface Question extends Move {
  id: QuestionId;
  text: string;
  choices: string[];
  /** The label of the button that acts. */
  label: string;
  /** What the run skips through before the question is asked. */
  setup?: Move[];
  /** Without a picture or a table, the ring shows the answer after `duration_ms`. */
  picture?: Picture;
  hasTable?: boolean;
  /** Of the ring while the question is asked, and once its action has begun. */
  framing?: { before?: Framing; after?: Framing };
  /** Returns undefined until the run or the picture shows the answer. */
  answer(situation: ShopSituation, app: Deps): RunAnswer | undefined;
}

const { begin: kill, undo: restart } = FAULTS.kill;

const ratio = ({ part, whole }: Share): string => `${figure(part)} of ${figure(whole)}`;

/** Returns the index of the only greatest number, or -1. */
function greatest(numbers: number[]): number {
  const most = Math.max(...numbers);
  return numbers.indexOf(most) === numbers.lastIndexOf(most) ? numbers.indexOf(most) : -1;
}

/** A story opens at its last step if it has fewer. */
const LAST_STEP = 1000;
/** By this time after a kill, some nodes have had a timeout, and others have not. */
const NOTICED_MS = 4000;
/** By this time after the restart, most hints have arrived, and some are still on their way. */
const HANDOFF_MS = 780;

const lastAction_ms = ({ run }: Deps, node: string): number =>
  run.actions.findLast(({ nodes }) => nodes.includes(node))?.from_ms ?? 0;

/** Returns a still picture of the news of a node's latest command, at most `after_ms` later. */
const newsPicture = (about: string, kind: 'fault' | 'join', after_ms: number): Picture => ({
  kind: 'gossip',
  bookmark(app) {
    const from_ms = lastAction_ms(app, about);
    // The first frame after `at_ms` is shown.
    const position = { from_ms, at_ms: from_ms + after_ms - 1, phase: '', heard: 0 };
    return gossipBookmark({ about, replay: { kind, from_ms } }, position);
  },
  tell: (app) =>
    app.ui.stories?.reopen(
      gossipBookmark({ about, replay: { kind, from_ms: lastAction_ms(app, about) } }),
    ),
});

/** Hints answer the questions about a sloppy write and a recovery. */
const WITHOUT_HINTS = { before: 'no-hints', after: 'no-hints' } as const;

const COSTS = ['Nothing', 'Failed cart changes', 'Stale reads', 'Both'];

/** Under any design, a fault fails the few requests that are in flight. */
function costOf(outcomes: Outcomes, opening = ''): RunAnswer {
  const [failed, stale] = [failedChanges(outcomes), staleReads(outcomes)];
  return {
    choice: Number(failed.part / failed.whole >= 1 / 20) + 2 * Number(stale.part > 0),
    reason: `${opening}${ratio(failed)} cart changes failed, and ${ratio(stale)} reads were stale.`,
  };
}

/** Explains each figure in the picture of a handoff. */
function handoffText(report: HealthReport, run: App['run']): string {
  const { done, total } = hintsFor(report);
  const delivered = `Fallback nodes have delivered ${done} of ${count(total, 'hint')}.`;
  const due = report.recovery?.hints.filter(({ waiting }) => waiting > 0) ?? [];
  if (due.length === 0) return delivered;
  const waiting = due.reduce((sum, hints) => sum + hints.waiting, 0);
  const shares = due.map(({ target, waiting }) => `${waiting} for ${run.nodeName(target)}`);
  return `${delivered} That leaves ${waiting}, with ${listed(shares)}.`;
}

const BY_ID: Record<QuestionId, Omit<Question, 'id'>> = {
  kill: {
    text: 'Each dot is a cart, stored on 3 nodes, its replicas. If one node dies, how many cart changes fail?',
    choices: ['Fewer than 1 in 20', 'In between', 'More than 1 in 5'],
    label: 'Kill E',
    framing: WITHOUT_HINTS,
    commands: kill.commands(['E']),
    duration_ms: 10_000,
    answer({ report }) {
      const failed = failedChanges(report.outcomes);
      const share = failed.part / failed.whole;
      return {
        choice: [share < 1 / 20, share <= 1 / 5, share > 1 / 5].indexOf(true),
        reason: `${ratio(failed)} cart changes failed.`,
      };
    },
  },
  neighbour: {
    text: 'A change must reach 2 nodes (W = 2). If F dies too, the circled carts have 1 replica left. Do their changes fail?',
    choices: ['Most fail', 'Most succeed'],
    label: 'Kill F too',
    framing: { before: 'last-replica', after: 'last-replica' },
    commands: kill.commands(['F']),
    duration_ms: 15_000,
    answer({ report: { outcomes, saved_changes: saved = 0 } }) {
      const failed = failedChanges(outcomes);
      if (saved <= failed.part)
        return { choice: 0, reason: `${ratio(failed)} cart changes failed.` };
      const stale = staleReads(outcomes).part;
      const price =
        stale > 0 ? ` The price: ${count(stale, 'stale read')}, which returned an old cart.` : '';
      const reason = `Of these ${figure(failed.whole)} changes, ${figure(saved)} succeeded with only 1 replica.${price}`;
      return { choice: 1, reason };
    },
  },
  write: {
    text: 'Who stores the copies of a write that are meant for E and F?',
    choices: ['Nobody', 'The shopper’s browser', 'Other nodes'],
    label: 'Watch a sloppy write',
    framing: WITHOUT_HINTS,
    duration_ms: 10_000,
    picture: {
      kind: 'write',
      bookmark: ({ run }) => ({
        query: { is: 'write', after_ms: 0 },
        at_ms: run.frame.now,
        step: LAST_STEP,
      }),
      tell: ({ ui }) => ui.stories?.followWrite(),
    },
    answer(_, { run, ui }) {
      const holders = ui.spotlight?.paths?.flatMap(({ look, to }) =>
        look === 'hinted' ? run.nodeName(to) : [],
      );
      if (!holders?.length) return undefined;
      const reason = `This write’s copies went to ${listed(holders.sort())}, as hinted replicas. That is a sloppy quorum.`;
      return { choice: 2, reason };
    },
  },
  detection: {
    text: 'How did the others find out that F is down?',
    choices: ['Each noticed by itself', 'A central monitor told them', 'They voted'],
    label: 'Who noticed?',
    framing: WITHOUT_HINTS,
    duration_ms: 0,
    picture: newsPicture('F', 'fault', NOTICED_MS),
    answer(_, app) {
      const { informed = [] } = app.run.snap?.news ?? {};
      if (informed.length === 0) return undefined;
      const early = informed.filter(
        ({ by, at_ms = Infinity }) =>
          by === 'timeout' && at_ms <= lastAction_ms(app, 'F') + NOTICED_MS,
      );
      return {
        choice: informed.every(({ by }) => by === 'timeout' || by === 'old_heartbeat') ? 0 : -1,
        reason: `After ${elapsed(NOTICED_MS)}, requests to F have timed out at ${count(early.length, 'node')}. At the other ${informed.length - early.length}, its heartbeat is growing old.`,
      };
    },
  },
  recovery: {
    text: 'When E and F restart, how do they get most of the writes that they missed?',
    choices: ['From read repair', 'From fallback nodes', 'By comparing Merkle trees'],
    label: 'Restart E and F',
    framing: { before: 'no-hints', after: 'handoff' },
    commands: restart.commands(['E', 'F']),
    duration_ms: HANDOFF_MS,
    answer({ report }, { run }) {
      const { recovery } = report;
      if (!recovery) return undefined;
      const { read_repair, handoff, anti_entropy, write } = recovery.restored;
      const repairs = [read_repair, handoff, anti_entropy];
      const others =
        read_repair + anti_entropy > 0
          ? ` Read repair has restored ${count(read_repair, 'cart')}, and Merkle trees ${anti_entropy}.`
          : '';
      return {
        choice: write > Math.max(...repairs) ? -1 : greatest(repairs),
        reason: handoffText(report, run) + others,
      };
    },
  },
  partition: {
    text: 'We cut the East data centre off, with its shoppers. What does that cost?',
    choices: COSTS,
    label: 'Cut East off',
    framing: { before: 'zones' },
    // The partition is to be an incident of its own. At this time, it also leaves a typical pair of siblings.
    setup: [{ duration_ms: 66_000 - HANDOFF_MS }],
    commands: [cutOff(shop.config.nodes, 'East')],
    duration_ms: 20_000,
    answer: ({ report }) => costOf(report.outcomes),
  },
  majority: {
    text: 'A majority quorum needs 2 of a cart’s own 3 replicas. What would it have cost in this partition?',
    choices: COSTS,
    label: 'Compare with Majority',
    duration_ms: 0,
    hasTable: true,
    answer(_, { ui }) {
      const outcomes = ui.outcomesOfDesign?.('majority');
      if (!outcomes) return undefined;
      if (typeof outcomes === 'string') return { choice: -1, reason: outcomes };
      return costOf(outcomes, 'Under Majority, ');
    },
  },
  conflict: {
    text: 'A cart was changed on both sides. What is left once the partition heals?',
    choices: ['The later change wins', 'Both versions are kept', 'Both changes are undone'],
    label: 'Heal the partition',
    commands: [{ reconnect: {} }],
    duration_ms: 10_000,
    picture: {
      kind: 'merge',
      steps: 2,
      opening:
        'A vector clock counts writes per node. Each version has a write that the other lacks.',
      bookmark: ({ run }, step) => ({ query: { is: 'merge' }, at_ms: run.frame.now, step }),
    },
    // The story exists only if a read has returned both versions.
    answer: (_, { ui }) => (ui.stories?.text ? { choice: 1, reason: ui.stories.text } : undefined),
  },
  join: {
    text: 'We add machines for a holiday rush. How do most nodes learn of a new one?',
    choices: ['From an operator', 'From a leader', 'From a peer'],
    label: 'Grow the ring',
    setup: [{ commands: [{ traffic: { requests_per_second: RUSH } }], duration_ms: 10_000 }],
    commands: [
      { join: { name: 'M', via: 'J', zone: 'West', tokens: [315] } },
      { join: { name: 'N', via: 'K', zone: 'Central', tokens: [345] } },
      { join: { name: 'O', via: 'L', zone: 'East', tokens: [105] } },
    ],
    duration_ms: 15_000,
    picture: newsPicture('M', 'join', 15_000),
    answer(_, { run }) {
      const { informed = [], about = 0 } = run.snap?.news ?? {};
      const recorded = informed.filter(({ by }) => by === 'command').length;
      const told = informed.length - recorded;
      return {
        choice: greatest([recorded, 0, told]),
        reason: `The operator told ${count(recorded, 'node')} about ${run.nodeName(about)}. The other ${told} heard of it from a peer.`,
      };
    },
  },
};

export const questionOf = (id: QuestionId): Question => ({ id, ...BY_ID[id] });

/** In the order of their runs, each of which continues the one before. */
export const QUESTIONS: readonly Question[] = [...PATH, 'join' as const].map(questionOf);
