/** The three runs of the page's stress test, with Jepsen's result for Riak in each case. */

import type { RingSettings } from '../../../shared/generated/api';
import type { Plan } from '../../../shared/stress/stress-test';

export interface Experiment {
  /** Completes "When versions conflict, …". */
  name: string;
  settings: Partial<RingSettings>;
  /** The label of the button that runs it. */
  action: string;
  /** The question that leads to it from the run before. */
  question: string;
  /** The share of acknowledged writes that Riak lost. */
  jepsen: string;
}

export const EXPERIMENTS: readonly Experiment[] = [
  {
    name: 'the last write wins',
    settings: { versioning: 'last-write-wins' },
    action: 'Run with last write wins',
    question: 'Will every acknowledged write be there at the end?',
    jepsen: '91%',
  },
  {
    name: 'the same, with a strict quorum',
    settings: { versioning: 'last-write-wins', quorum: 'strict' },
    action: 'Try a strict quorum',
    question: 'Would a strict quorum save them?',
    jepsen: '92%',
  },
  {
    name: 'clients merge the siblings',
    settings: { versioning: 'dotted' },
    action: 'Merge the siblings',
    question: 'What if the nodes keep every concurrent version?',
    jepsen: '0%',
  },
];

export const JEPSEN_URL = 'https://aphyr.com/posts/285-call-me-maybe-riak';

export const NODES = ['A', 'B', 'C', 'D', 'E'];
/** Each client sends its requests to the node with the same index. */
export const CLIENTS = ['Ann', 'Bob', 'Cy', 'Di', 'Ed'];
/** Its replicas are on both sides of the partition, as in Jepsen's test. */
export const KEY = 'integers';

/** Browser tests set `dynamoStressSpeed` to run the same plan faster. */
const SECOND_MS = 1_000 / (Reflect.get(globalThis, 'dynamoStressSpeed') ?? 1);

/** With the start of the nodes and the final read, a run takes at most 30 seconds. */
export const PLAN: Omit<Plan, 'seed'> = {
  clients: CLIENTS.length,
  durationMs: 18 * SECOND_MS,
  paceMs: 0.4 * SECOND_MS,
  settleMs: 8_000,
  keyOf: () => KEY,
  faults: [{ kind: 'partition', nodes: ['A', 'B'], fromMs: 5 * SECOND_MS, toMs: 13 * SECOND_MS }],
};
