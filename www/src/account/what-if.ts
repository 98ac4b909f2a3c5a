/** What a lesson says during a detour: in its panel, in the speaker's window and on a class's devices. */

import { plannedFaults } from '../state/changes';
import type { OpenDetour } from '../state/guide/state';
import type { RunView } from '../state/run-store';
import { markedAccountOf } from './account';
import { type Facts, factsOf } from './facts';

export function detourFacts(
  run: RunView,
  { request: name, moves, node, outlook }: OpenDetour,
): Facts | null {
  const { snap } = run;
  const request = snap?.ops.find(({ id }) => id === name);
  const began_ms = moves[0]?.at_ms;
  const planned = plannedFaults(run.actions, began_ms ?? Infinity);
  return snap && factsOf(run, snap, { request, node, outlook, began_ms, planned });
}

/** Returns the account once the consequences have ended, and until then what to watch. */
export function detourText(run: RunView, detour: OpenDetour): string {
  const facts = detourFacts(run, detour);
  if (!facts || detour.isRunning) return 'Watch what happens. The lesson waits for you.';
  return markedAccountOf(facts) || 'No request is under way. The lesson waits for you.';
}
