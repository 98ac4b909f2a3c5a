/** The demonstration's questions, along the shop's things to try. The run gives every answer. */

import shop from '../../../content/shop.json' with { type: 'json' };
import { listed } from '../../../shared/prose.ts';
import type { Command } from '../../engine/actions';
import type { Outcomes } from '../../engine/types';
import type { App } from '../../state/app';
import { FAULTS } from '../../state/faults';
import { failedChanges, type Share, staleReads } from '../../state/outcomes';
import { RUSH } from '../../state/shop/scenario';
import { compareDesigns } from '../../state/shop-runs';
import { QUESTION_IDS, type QuestionId, type RunAnswer } from '../../state/teaching';
import { count, figure } from '../../state/text';
import { cutOff } from '../../state/zones';
import { elapsed } from '../../ui/health-words';
import type { ShopSituation } from '../../ui/shop-ring';
import { scalingResult } from './rush-words';
import { savedText } from './words';

type Deps = Pick<App, 'run' | 'ui'>;

/** Commands, and the virtual time that follows them. */
export interface Move {
  commands?: Command[];
  duration_ms: number;
}

export interface Question extends Move {
  id: QuestionId;
  text: string;
  choices: string[];
  /** The label of the button that acts. */
  label: string;
  /** What the run skips through before the question is asked. */
  setup?: Move[];
  /** Opens the picture that has the answer. Without one, the answer is due after `duration_ms`. */
  show?(app: Deps): unknown;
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

const COSTS = ['Nothing', 'Failed cart changes', 'Stale reads', 'Both'];

/** Under any design, a fault fails the few requests that are in flight. */
function costOf(outcomes: Outcomes, opening = ''): RunAnswer {
  const [failed, stale] = [failedChanges(outcomes), staleReads(outcomes)];
  return {
    choice: Number(failed.part / failed.whole >= 1 / 20) + 2 * Number(stale.part > 0),
    reason: `${opening}${ratio(failed)} cart changes failed, and ${ratio(stale)} reads were stale.`,
  };
}

const BY_ID: Record<QuestionId, Omit<Question, 'id'>> = {
  kill: {
    text: 'Each dot is a cart, stored on 3 nodes. If one node dies, how many cart changes fail?',
    choices: ['Fewer than 1 in 20', 'In between', 'More than 1 in 5'],
    label: 'Kill E',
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
    text: 'If F dies too, some carts have 1 replica left, but W = 2. Do their changes fail?',
    choices: ['Most fail', 'Most succeed'],
    label: 'Kill F too',
    commands: kill.commands(['F']),
    duration_ms: 15_000,
    answer(situation) {
      const saved = savedText(situation);
      const failed = `${ratio(failedChanges(situation.report.outcomes))} cart changes failed.`;
      return { choice: saved ? 1 : 0, reason: saved || failed };
    },
  },
  write: {
    text: 'Who stores the copies of a write that are meant for E and F?',
    choices: ['Nobody', 'The shopper’s browser', 'Other nodes of the ring'],
    label: 'Watch a sloppy write',
    duration_ms: 10_000,
    show: ({ ui }) => ui.stories?.followWrite(),
    answer(_, { run, ui }) {
      const holders = ui.spotlight?.paths?.flatMap(({ look, to }) =>
        look === 'hinted' ? run.nodeName(to) : [],
      );
      if (!holders?.length) return undefined;
      return { choice: 2, reason: `They went to ${listed(holders.sort())}, as hinted replicas.` };
    },
  },
  detection: {
    text: 'How did the others find out that F is down?',
    choices: ['Each noticed by itself', 'A monitor told them', 'They voted'],
    label: 'Who noticed?',
    duration_ms: 0,
    show: ({ ui }) => ui.stories?.followNews(),
    answer({ actions }, { run, ui }) {
      const { informed = [] } = run.snap?.news ?? {};
      if (!ui.stories?.isFollowingGossip || informed.length === 0) return undefined;
      const delays = informed.map(({ at_ms = 0 }) => at_ms - (actions.at(-1)?.from_ms ?? 0));
      const [first, last] = [Math.min(...delays), Math.max(...delays)].map((ms) => elapsed(ms));
      return {
        choice: informed.every(({ by }) => by === 'timeout' || by === 'old_heartbeat') ? 0 : -1,
        reason: `${count(informed.length, 'node')} noticed: the first after ${first}, and the last after ${last}.`,
      };
    },
  },
  recovery: {
    text: 'When E and F restart, how do they get most of the writes that they missed?',
    choices: ['By read repair', 'From fallback nodes', 'By Merkle trees'],
    label: 'Restart E and F',
    commands: restart.commands(['E', 'F']),
    duration_ms: 5_000,
    answer({ report: { recovery } }) {
      if (!recovery) return undefined;
      const { read_repair, handoff, anti_entropy, write } = recovery.restored;
      const repairs = [read_repair, handoff, anti_entropy];
      return {
        choice: write > Math.max(...repairs) ? -1 : greatest(repairs),
        reason: `Hinted handoff restored ${count(handoff, 'cart')}, read repair ${read_repair}, anti-entropy ${anti_entropy}, and new writes ${write}.`,
      };
    },
  },
  partition: {
    text: 'We cut East off, with its shoppers. What does that cost?',
    choices: COSTS,
    label: 'Cut East off',
    // The partition is to be an incident of its own.
    setup: [{ duration_ms: 10_000 }],
    commands: [cutOff(shop.config.nodes, 'East')],
    duration_ms: 20_000,
    answer: ({ report }) => costOf(report.outcomes),
  },
  majority: {
    text: 'What would a majority quorum have cost in this partition?',
    choices: COSTS,
    label: 'Compare with Majority',
    duration_ms: 0,
    show: ({ ui }) => compareDesigns(ui),
    answer(_, { ui }) {
      const outcomes = ui.outcomesOfDesign?.('majority');
      if (!outcomes) return undefined;
      if (typeof outcomes === 'string') return { choice: -1, reason: outcomes };
      return costOf(outcomes, 'Under Majority, ');
    },
  },
  join: {
    text: 'We add machines for a holiday rush. How do most nodes learn of a new one?',
    choices: ['From an operator', 'From a leader', 'From a peer, by gossip'],
    label: 'Grow the ring',
    setup: [
      { commands: [{ reconnect: {} }], duration_ms: 10_000 },
      { commands: [{ traffic: { requests_per_second: RUSH } }], duration_ms: 10_000 },
    ],
    commands: [
      { join: { name: 'M', via: 'J', zone: 'West', tokens: [315] } },
      { join: { name: 'N', via: 'K', zone: 'Central', tokens: [345] } },
      { join: { name: 'O', via: 'L', zone: 'East', tokens: [105] } },
    ],
    duration_ms: 15_000,
    answer(situation, { run }) {
      const { informed = [], about = 0 } = run.snap?.news ?? {};
      const by = (way: string) => informed.filter((one) => one.by === way).length;
      const heard = `${by('gossip')} of ${count(informed.length, 'node')} heard of ${run.nodeName(about)} by gossip.`;
      return {
        choice: greatest([by('command'), 0, by('gossip')]),
        reason: `${heard} ${scalingResult(situation)}`,
      };
    },
  },
};

export const QUESTIONS: readonly Question[] = QUESTION_IDS.map((id) => ({ id, ...BY_ID[id] }));

/** The questions after these are optional endings. */
export const MAIN_QUESTIONS = QUESTION_IDS.indexOf('majority') + 1;
