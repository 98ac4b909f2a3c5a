/** The mark of each outcome of a request. */

import type { RequestOutcome } from '../../engine/types';
import type { Mark } from '../marks';

/** From the best to the worst. */
export const OUTCOMES: readonly RequestOutcome[] = [
  'current',
  'siblings',
  'stale',
  'missing',
  'failed',
];

export type OutcomeMark = RequestOutcome | 'returned' | 'lost' | 'latency';

export function markOfOutcome(outcome: OutcomeMark): Mark {
  if (outcome === 'current') return 'succeeded';
  return outcome === 'missing' ? 'stale' : outcome;
}
