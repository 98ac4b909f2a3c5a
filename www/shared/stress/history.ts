/** What a stress test records. Times are milliseconds since its start. */

import type { Receipt } from '../generated/api.ts';

/** One attempt to add a number to a set: a read, and then a write of the set with that number. */
export interface Write {
  /** The number that it adds, which is also its index in the history. */
  number: number;
  client: number;
  /** The client's node, which coordinates both requests. */
  node: string;
  key: string;
  /** The interval of the pace in which it began. A client begins at most one write in each. */
  slot: number;
  startMs: number;
  latencyMs: number;
  /** `failed` is definite. An `unknown` write got no definite response, and may take effect. */
  outcome: 'pending' | 'acknowledged' | 'failed' | 'unknown';
  error?: string;
  /** The writes whose sets its read returned. Null if the read failed, so nothing was written. */
  parents: number[] | null;
  /** When the set was sent, by the client's `Date.now()`. */
  sentAt: number;
  receipt?: Receipt;
}

/** A kill of `nodes`, or a network partition between `nodes` and all others. */
export interface FaultPeriod {
  kind: 'kill' | 'partition';
  nodes: string[];
  fromMs: number;
  /** Infinite while it lasts. */
  toMs: number;
}

export interface History {
  writes: Write[];
  /** The writes that were due, and were not begun because their client was still waiting. */
  notSent: number;
  faults: FaultPeriod[];
}

/** Returns the numbers in a stored set. The last one is that of the write that stored it. */
export function numbersIn(value: unknown): number[] {
  if (typeof value !== 'string' || !/^\[\d+(,\d+)*\]$/.test(value)) {
    throw new Error('a key of the test holds a value that the test did not write');
  }
  return JSON.parse(value);
}
