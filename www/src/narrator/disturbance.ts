/** Replaces the tour's statement by an account if a fault has hit a request. Load it after the first paint. */

import { nodeHitBy } from '../engine/members';
import type { Snapshot } from '../engine/protocol';
import type { OpView, RunAction } from '../engine/types';
import { isInFlight } from '../state/in-flight';
import type { Outlook } from '../state/outlook/outlook';
import type { RunView } from '../state/run-store';
import { Cart } from './cart';
import { accountOf } from './key-state';
import { progressOf } from './pending';
import type { Narration } from './statements';
import { firstMinuteOf } from './tour';

export function narrateFirstMinute(run: RunView, snap: Snapshot, outlook?: Outlook): Narration {
  const cart = new Cart(run, snap);
  const narration = firstMinuteOf(cart, outlook);
  if (narration.action?.do !== 'continue') return withAccount(narration, cart, outlook);
  return { ...narration, statement: progressOf(cart) ?? narration.statement };
}

export function withAccount(
  { statement, action }: Narration,
  cart: Cart,
  outlook?: Outlook,
): Narration {
  const { request, node } = disturbedRequest(cart) ?? {};
  // Only an account knows of other repairs than hinted handoff.
  const { recoveries = [], gaps = [] } = outlook ?? {};
  const needsAccount =
    request ||
    recoveries.some(({ mechanism }) => mechanism !== 'handoff') ||
    (gaps.length > 0 && statement.is === 'stale');
  const told = needsAccount ? accountOf(cart, request, { node }) : statement;
  if (told.is === 'account') told.facts.outlook = outlook;
  return { statement: told, action };
}

interface Disturbed {
  request: OpView;
  /** The node of the fault, if it has just one. */
  node?: string;
}

/** Returns the latest request, if it needs an account. */
function disturbedRequest(cart: Cart): Disturbed | undefined {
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
    (one) => isInFlight(request, one.from_ms, cart.run.settings) || hitsCopy(request, one, size),
  );
  return fault && { request, node: nodeHitBy(fault, size) || undefined };
}

const isUnconfirmedWrite = (op?: OpView): boolean => op?.outcome === 'timeout' && op.kind !== 'get';

/** Killing a replica that has the write is the script's own next step. */
function hitsCopy({ kind, answers }: OpView, fault: RunAction, ringSize: number): boolean {
  const copy = kind !== 'get' && answers.find(({ node }) => node === nodeHitBy(fault, ringSize));
  return Boolean(copy && (copy.stands_in_for || fault.kind === 'erase' || fault.kind === 'cut'));
}
