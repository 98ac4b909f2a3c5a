/** The lecture of 45 minutes, as a list of the lessons' steps. */

export interface LecturePart {
  lesson: number;
  /** How many of the lesson's steps it has, from the first. */
  steps: number;
  /** Its line in the outline. */
  question: string;
  /** Its line in the summary. */
  answer: string;
}

export const LECTURE_PARTS: readonly LecturePart[] = [
  {
    lesson: 1,
    steps: 10,
    question: 'Which nodes store a cart?',
    answer: 'Consistent hashing gives each key N replicas, and no node is in charge.',
  },
  {
    lesson: 2,
    steps: 7,
    question: 'What if a replica dies?',
    answer: 'A sloppy quorum accepts the write on fallback nodes.',
  },
  {
    lesson: 3,
    steps: 1,
    question: 'How does it catch up?',
    answer: 'Hinted handoff delivers the write when the replica recovers.',
  },
  {
    lesson: 4,
    steps: 3,
    question: 'When do quorums overlap?',
    answer: 'R + W > N makes quorums overlap, but only among the same N nodes.',
  },
  {
    lesson: 5,
    steps: 9,
    question: 'Does every read see the last write?',
    answer: 'In a partition Dynamo stays available, so a read can be stale.',
  },
  {
    lesson: 6,
    steps: 9,
    question: 'What if a cart changes in two places?',
    answer: 'Vector clocks detect concurrent versions, and the application merges them.',
  },
];

export const partOf = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.find(({ lesson }) => String(lesson) === id);

export const partBefore = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.findLast(({ lesson }) => lesson < Number(id));

export const partAfter = (id?: string): LecturePart | undefined =>
  LECTURE_PARTS.find(({ lesson }) => lesson > Number(id));
