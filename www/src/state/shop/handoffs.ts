/** Which hints are being handed off. */

import type { HealthReport, HintGroup } from '../../engine/types';

/** Returns the groups of hints whose holder no longer suspects their intended replica. */
export const deliverable = ({ hints, suspicions }: HealthReport): HintGroup[] =>
  hints.filter(({ holder, target }) =>
    suspicions.every(({ node, whom }) => node !== holder || whom !== target),
  );
