/**
 * The lecture of 45 minutes, as a selection of the lessons' screens.
 *
 * Earlier releases selected other steps. A lecture that was left at a step that it now skips opens
 * there and goes on, and one that was left at an exam question goes on to its next part. A stored
 * place without `screen` means the step's own.
 */

import type { Step } from './format';
import { screensOf } from './screens';

export interface LecturePart {
  lesson: number;
  /** Its steps in the lesson, counted from 1. None is a task, because a class has no controls. */
  steps: readonly number[];
  /** By step, the screens that it skips, as `screens.ts` numbers them. */
  skips?: Readonly<Record<number, readonly number[]>>;
  /** The first part's minutes include the outline, and the last part's the summary. */
  minutes: number;
  /** Its title, and its line in the outline. */
  question: string;
  /** Its line in the summary. */
  answer: string;
}

export const LECTURE_PARTS: readonly LecturePart[] = [
  {
    lesson: 1,
    steps: [1, 2, 3, 4, 5, 8],
    skips: { 3: [2] },
    minutes: 9,
    question: 'Which nodes store a cart?',
    answer: 'Consistent hashing puts each key on N replicas.',
  },
  {
    lesson: 2,
    steps: [1, 2, 3, 4, 5],
    minutes: 6,
    question: 'What if a node dies?',
    answer: 'A sloppy quorum skips dead nodes, and uses fallback nodes.',
  },
  {
    lesson: 3,
    steps: [1],
    minutes: 2,
    question: 'How does a node catch up?',
    answer: 'Hinted handoff delivers the writes that a replica has missed.',
  },
  {
    lesson: 4,
    steps: [1, 2],
    minutes: 3,
    question: 'How many nodes must answer?',
    answer: 'R + W > N makes quorums overlap, as long as nothing fails.',
  },
  {
    lesson: 5,
    steps: [1, 2, 3, 4, 5, 7],
    minutes: 6,
    question: 'Does every read see the last write?',
    answer: 'In a partition Dynamo stays available, so a read can be stale.',
  },
  {
    lesson: 6,
    steps: [1, 2, 5, 6, 7],
    skips: { 6: [1] },
    minutes: 8,
    question: 'What if a cart changes in two places?',
    answer: 'Vector clocks detect siblings, and the application merges them.',
  },
  {
    lesson: 8,
    steps: [3, 5, 6, 7],
    minutes: 5,
    question: 'Who notices an outdated copy?',
    answer: 'Read repair and anti-entropy update stale replicas.',
  },
  {
    lesson: 10,
    steps: [1, 2, 3],
    minutes: 4,
    question: 'How do nodes learn who has joined?',
    answer: 'Gossip spreads the membership, with nobody in charge.',
  },
];

/** The lecture's last screen, after the summary. The class answers by a show of hands. */
export const CLOSING = {
  minutes: 2,
  title: 'Now on real nodes',
  say: 'So far, every node was simulated. The real whiteboard runs six nodes in this browser, each with its own clock and storage. Ann’s cart is on A, B and C there too.',
  question: 'We kill all three replicas. Can Ann still save her cart through D?',
  /** For the speaker's window. */
  answer:
    'Yes: D, E and F are fallback nodes, and they count toward W. Press Add milk, and kill A, B and C. Then let Ann put eggs via D. After a rehearsal, choose Start over first.',
};

/** Returns the screens of a step that a part shows. `at` counts from 0. */
export const screensIn = ({ steps, skips }: LecturePart, step: Step, at: number): number[] =>
  steps.includes(at + 1) ? screensOf(step).filter((one) => !skips?.[at + 1]?.includes(one)) : [];

export const partOf = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.find(({ lesson }) => String(lesson) === id);

/** Counted from 1, as in the outline. */
export const numberOf = (part: LecturePart): number => LECTURE_PARTS.indexOf(part) + 1;

export const partBefore = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.findLast(({ lesson }) => lesson < Number(id));

export const partAfter = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.find(({ lesson }) => lesson > Number(id));
