/** Decides whether a fault has departed from the first minute's script, and hit a request. */

import { nodeHitBy } from '../engine/members';
import type { OpView, RunAction } from '../engine/types';
import type { Cart } from './cart';

export interface Disturbed {
  request: OpView;
  /** The node of the fault, if it has just one. */
  node?: string;
}

/** Returns the latest request, if it needs an account. */
export function disturbedRequest(cart: Cart): Disturbed | undefined {
  const [request] = cart.shown;
  if (!request) return undefined;
  const isSinceFault = request.started_ms >= cart.faultAt;
  // What has become of a write that timed out stays the question until the next request.
  if (isUnconfirmedWrite(request)) return { request };
  const isRevealing =
    request.kind === 'get' && (request.stale || isUnconfirmedWrite(cart.lastWrite));
  if (isSinceFault && (request.outcome !== 'ok' || isRevealing)) return { request };
  const { actions, now, ring } = cart.snap;
  const lasting = actions.filter(
    ({ fault, from_ms, to_ms = Infinity }) => fault && from_ms > request.started_ms && to_ms > now,
  );
  const size = ring.nodes.length;
  const fault = lasting.findLast(
    (one) => cart.wasInFlight(request, one.from_ms) || hitsCopy(request, one, size),
  );
  return fault && { request, node: nodeHitBy(fault, size) || undefined };
}

const isUnconfirmedWrite = (op?: OpView): boolean => op?.outcome === 'timeout' && op.kind !== 'get';

/** Killing a replica that has the write is the script's own next step. */
function hitsCopy({ kind, answers }: OpView, fault: RunAction, ringSize: number): boolean {
  const copy = kind !== 'get' && answers.find(({ node }) => node === nodeHitBy(fault, ringSize));
  return Boolean(copy && (copy.stands_in_for || fault.kind === 'erase' || fault.kind === 'cut'));
}
