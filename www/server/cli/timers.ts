/** Shorter timers for tests that would otherwise wait for the real ones. */

import { BadFlag } from './flags.ts';

/**
 * `stall_ms` is the limit of an append, and `drain_ms` that of requests during a shutdown.
 * The others are settings of a scenario's `config`.
 */
export type Timers = Record<`${string}_ms`, number>;

/** Parses the value of `DYNAMO_TIMERS`, such as `stall_ms=0,suspect_after_ms=4000`. */
export function readTimers(text = ''): Timers {
  const pairs = text.split(',').filter(Boolean);
  const timers = pairs.map((pair) => {
    const [, name, ms] = /^(\w+_ms)=(\d+)$/.exec(pair) ?? [];
    if (name) return [name, Number(ms)];
    throw new BadFlag(`DYNAMO_TIMERS: found ${pair}, allowed NAME_ms=MILLISECONDS`);
  });
  return Object.fromEntries(timers);
}
