/** Collects what the panel's words depend on from a simulated run. */

import { hasLeft, isolatedNodes } from '../../state/members';
import type { RunView } from '../../state/run-store';
import { entriesSoFar, nounOf } from '../../state/shop';
import type { Situation } from '../../ui/health-words';

export function situationOf(run: RunView): Situation | null {
  if (!run.snap?.health) return null;
  const { health: report, ring, state, now } = run.snap;
  const running = ring.nodes.filter(
    ({ name }) => state.nodes[name]?.state === 'up' && !hasLeft(ring, name),
  );
  return {
    report,
    now,
    n: ring.n,
    noun: nounOf(run),
    entries: entriesSoFar(run),
    hasHandoff: run.source.config?.hinted_handoff !== false,
    running: running.map(({ index }) => index),
    isolated: isolatedNodes(ring).map((node) => run.nodeName(node)),
    slow: running.filter(({ index }) => run.frame.nodeSlow(index) > 1).map(({ name }) => name),
    name: (node) => run.nodeName(node),
  };
}
