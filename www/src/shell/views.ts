/**
 * The views, in the order of their tabs. A new view is a folder in features/ and one row here.
 * The first is the one that a page opens with.
 */

import { Stage } from '../features/ring/stage';
import type { ViewRow } from '../ui/view';

export const VIEWS: readonly [ViewRow, ...ViewRow[]] = [
  {
    id: 'ring',
    name: 'Ring',
    title: 'The ring, and the messages on their way',
    isForReal: true,
    stays: true,
    load: async () => ({ view: (app, host) => new Stage(app, host) }),
  },
  {
    id: 'sequence',
    name: 'Sequence',
    title: 'One put or get, message by message',
    isForReal: false,
    load: () => import('../features/sequence/sequence'),
  },
  {
    id: 'membership',
    name: 'Membership',
    title: 'What each node believes of the others, and where it is wrong',
    isForReal: false,
    load: () => import('../features/membership/membership'),
  },
  {
    id: 'merkle',
    name: 'Merkle',
    title: 'How two nodes find the keys in which they differ',
    isForReal: false,
    load: () => import('../features/merkle/merkle'),
  },
  {
    id: 'versions',
    name: 'Versions',
    title: 'Where the versions of a key come from, and which covers which',
    isForReal: false,
    load: () => import('../features/versions/versions'),
  },
  {
    id: 'charts',
    name: 'Charts',
    title: 'How long the answers to a load take over time',
    isForReal: false,
    load: () => import('../features/charts/charts'),
  },
  {
    id: 'tables',
    name: 'Tables',
    title: 'The same as tables, for reading and for screen readers',
    isForReal: true,
    load: () => import('../features/tables/tables'),
  },
  {
    id: 'compare',
    name: 'Compare',
    title: 'This run beside another: other settings, or another future, with one time for both',
    isForReal: false,
    isAskedFor: true,
    load: async () => {
      const { Compare } = await import('../features/compare/compare');
      return { view: (app, host) => new Compare(app, (side) => new Stage(side, host, true)) };
    },
  },
  {
    id: 'futures',
    name: 'Futures',
    title: 'What else could have happened: 400 futures from this moment on, and one question',
    isForReal: false,
    isAskedFor: true,
    load: () => import('../features/futures/futures'),
  },
];
