/**
 * The views, in the order of their menu. A new view is a folder in features/ and one row here.
 * The first is the one that a page opens with.
 */

import { Stage } from '../features/ring/stage';
import type { ViewRow } from '../ui/view';

export const VIEWS: readonly [ViewRow, ...ViewRow[]] = [
  {
    id: 'ring',
    name: 'Ring',
    title: 'The ring and the messages in flight',
    stays: true,
    load: async () => ({ view: (app, host) => new Stage(app, host) }),
  },
  {
    id: 'sequence',
    name: 'Sequence',
    title: 'One put or get, message by message',
    load: () => import('../features/sequence/sequence'),
  },
  {
    id: 'versions',
    name: 'Versions',
    title: 'The versions of a key, and which supersedes which',
    load: () => import('../features/versions/versions'),
  },
  {
    id: 'merkle',
    name: 'Merkle',
    title: 'How two replicas find the keys that differ',
    load: () => import('../features/merkle/merkle'),
  },
  {
    id: 'membership',
    name: 'Membership',
    title: 'Each node’s view of the others, and where it is out of date',
    load: () => import('../features/membership/membership'),
  },
  {
    id: 'compare',
    name: 'Compare',
    title: 'Your faults under other designs, and two runs side by side',
    isAskedFor: true,
    load: async () => {
      const { Compare } = await import('../features/compare/compare');
      return { view: (app, host) => new Compare(app, host, (side) => new Stage(side, host, true)) };
    },
  },
  {
    id: 'messages',
    name: 'Messages',
    title: 'The ring with every message, which you can drop or delay',
    appliesTo: ({ hash_space }) => hash_space !== undefined,
    load: async () => ({ view: (app, host) => new Stage(app, host) }),
  },
  {
    id: 'line',
    name: 'Number line',
    title: 'The ring unrolled, with its tokens and keys',
    appliesTo: ({ hash_space }) => hash_space !== undefined,
    load: () => import('../features/number-line/number-line'),
  },
  {
    id: 'history',
    name: 'History',
    title: 'What the clients saw of a key, and whether that is linearizable',
    load: () => import('../features/history/history'),
  },
  {
    id: 'charts',
    name: 'Charts',
    title: 'Request latency over time',
    load: () => import('../features/charts/charts'),
  },
  {
    id: 'tables',
    name: 'Tables',
    title: 'The ring’s state as tables, also for screen readers',
    load: () => import('../features/tables/tables'),
  },
  {
    id: 'futures',
    name: 'Futures',
    title: 'Run 400 random continuations from this moment, and count the outcomes',
    isAskedFor: true,
    load: () => import('../features/futures/futures'),
  },
  {
    id: 'search',
    name: 'Break it',
    title: 'Search for the fewest faults that break this ring',
    isAskedFor: true,
    load: () => import('../features/puzzles/ask'),
  },
  {
    id: 'puzzles',
    name: 'Puzzles',
    title: 'Break the ring with as few faults as you can, then defend it',
    isAskedFor: true,
    opensFor: ({ search }) => Boolean((search as { puzzle?: object } | undefined)?.puzzle),
    load: async () => {
      const { Puzzles } = await import('../features/puzzles/puzzles');
      return { view: (app, host) => new Puzzles(app, host, (own) => new Stage(own, host)) };
    },
  },
  {
    id: 'tree',
    name: 'Tree',
    title: 'A small binary Merkle tree over the keys of two replicas',
    isForLessons: true,
    load: () => import('../features/merkle/tree-view'),
  },
  {
    id: 'placement',
    name: 'Placement',
    title: 'How many keys move when a node joins: hash mod n and consistent hashing',
    isForLessons: true,
    load: () => import('../features/placement/placement'),
  },
  {
    id: 'growth',
    name: 'Growth',
    title: 'Throughput as machines are added',
    isForLessons: true,
    load: () => import('../features/experiments/growth-view'),
  },
  {
    id: 'hashing',
    name: 'Keys on a ring',
    title: 'Hash a key, add a node, add tokens',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/hashing'),
  },
  {
    id: 'overlap',
    name: 'Quorum overlap',
    title: 'Pick two quorums, and try to miss the write',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/overlap'),
  },
  {
    id: 'clocks',
    name: 'A cart’s versions',
    title: 'Write a cart, and see its vector clocks',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/clocks'),
  },
  {
    id: 'difference',
    name: 'Find the difference',
    title: 'Descend a Merkle tree',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/difference'),
  },
  {
    id: 'gossip',
    name: 'News spreads',
    title: 'Step through gossip',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/gossip'),
  },
  {
    id: 'detector',
    name: 'Dead, or only slow?',
    title: 'Set a failure detector’s timeout',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/detector'),
  },
  {
    id: 'tail',
    name: 'The long tail',
    title: 'Latency with a slow replica',
    isForLessons: true,
    isFigure: true,
    load: () => import('../features/figures/tail'),
  },
  {
    id: 'table',
    name: 'Table',
    title: 'The table of the lesson’s step',
    isForLessons: true,
    load: () => import('../features/lessons/table-view'),
  },
];
