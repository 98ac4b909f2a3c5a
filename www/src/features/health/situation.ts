/** Collects what the panel's words depend on from a simulated run. */

import type { Fault } from '../../engine/types';
import { hasLeft, isolatedNodes } from '../../state/members';
import type { RunView } from '../../state/run-store';
import { entriesSoFar, nounOf } from '../../state/shop';
import { listOf, type Situation } from '../../ui/health-words';

const NETWORK_FAULTS = ['latency', 'loss', 'duplicates', 'damage'];

function impairmentsOf(faults: readonly Fault[]): string[] {
  const lasting = faults.filter(({ to_ms }) => to_ms === undefined);
  const sentence = (wanted: string, one: string, many: string) => {
    const nodes = lasting.flatMap(({ kind, node = '' }) => (kind === wanted ? node : []));
    return nodes.length > 0 ? `${listOf(nodes)} ${nodes.length === 1 ? one : many}.` : '';
  };
  return [
    sentence('slow', 'is slow', 'are slow'),
    sentence('disk', 'has a faulty disk', 'have faulty disks'),
    lasting.some(({ kind }) => NETWORK_FAULTS.includes(kind))
      ? 'Network conditions have changed.'
      : '',
  ].filter(Boolean);
}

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
    impairments: impairmentsOf(run.snap.faults),
    name: (node) => run.nodeName(node),
  };
}
