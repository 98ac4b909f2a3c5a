/** The lecture of 45 minutes, as a list of the lessons' steps. */

export interface LecturePart {
  lesson: number;
  /** Its first and last steps in the lesson, counted from 1. */
  first: number;
  last: number;
  /** Its title, and its line in the outline. */
  question: string;
  /** Its line in the summary. */
  answer: string;
}

export const LECTURE_PARTS: readonly LecturePart[] = [
  {
    lesson: 1,
    first: 1,
    last: 9,
    question: 'Which nodes store a cart?',
    answer: 'Consistent hashing gives each key N replicas, and gossip spreads the membership.',
  },
  {
    lesson: 2,
    first: 1,
    last: 6,
    question: 'What if a node dies?',
    answer: 'Each node detects failures by itself, and a sloppy quorum uses fallback nodes.',
  },
  {
    lesson: 3,
    first: 1,
    last: 1,
    question: 'How does a node catch up?',
    answer: 'Hinted handoff delivers the write when the replica recovers.',
  },
  {
    lesson: 4,
    first: 1,
    last: 3,
    question: 'How many nodes must answer?',
    answer: 'R + W > N makes quorums overlap, but only among the same N nodes.',
  },
  {
    lesson: 5,
    first: 1,
    last: 8,
    question: 'Does every read see the last write?',
    answer: 'In a partition Dynamo stays available, so a read can be stale.',
  },
  {
    lesson: 6,
    first: 1,
    last: 8,
    question: 'What if a cart changes in two places?',
    answer: 'Vector clocks detect concurrent versions, and the application merges them.',
  },
  {
    lesson: 8,
    first: 5,
    last: 6,
    question: 'Who notices an outdated copy?',
    answer: 'Read repair, and anti-entropy with Merkle trees, update stale replicas.',
  },
];

export const partOf = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.find(({ lesson }) => String(lesson) === id);

/** Counted from 1, as in the outline. */
export const numberOf = (part: LecturePart): number => LECTURE_PARTS.indexOf(part) + 1;

export const partBefore = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.findLast(({ lesson }) => lesson < Number(id));

export const partAfter = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.find(({ lesson }) => lesson > Number(id));
