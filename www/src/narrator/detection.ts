/**
 * Adds failure detection to a narration: how the nodes notice that one is down, why a write went
 * round it, and what lets a hint go home. It keeps the plain statement if the record cannot tell.
 */

import type { Hint } from '../account/copies';
import type { OpView } from '../engine/types';
import {
  type Detection,
  type Followed,
  isSuspectedByAll,
  opinionIn,
  suspectersOf,
} from '../state/detection';
import type { Cart } from './cart';
import type { HintReason, Narration, Of, Route, Statement } from './statements';

/** A caption has room for the reasons of this many hints. */
const REASONS_MAX = 2;

export function withDetection(narration: Narration, cart: Cart, detection: Detection): Narration {
  if (cart.snap.ring.cuts?.length) return narration;
  const statement = explained(narration.statement, cart, detection);
  return statement
    ? { ...narration, statement: { ...statement, subject: cart.subject } }
    : narration;
}

function explained(statement: Statement, cart: Cart, detection: Detection): Statement | undefined {
  switch (statement.is) {
    case 'killed':
    case 'replicas-down':
    case 'stored':
    case 'placement':
      return noticing(statement, cart, detection);
    case 'pending':
      return statement.stage === 'coordinating'
        ? { ...statement, route: routeOf(cart, detection) }
        : undefined;
    case 'replicating':
      return { ...statement, route: routeOf(cart, detection) };
    case 'enough-replicas':
    case 'sloppy':
      return { ...statement, route: completedRouteOf(cart, detection) };
    case 'handoff': {
      const due = cart.hints.filter(({ holder, owner }) => cart.isUp(holder) && cart.isUp(owner));
      return { ...statement, reasons: reasonsOf(due, detection) };
    }
    case 'handed-off':
      return { ...statement, hints: detection.followed.flatMap((it) => it.deliveredBy).length };
    case 'settling':
      return returning(detection);
    default:
      return undefined;
  }
}

type Untouched = Of<'killed' | 'replicas-down' | 'stored' | 'placement'>;

/** Tells how the others notice a failure, until Ann makes her next request. */
function noticing(statement: Untouched, cart: Cart, detection: Detection): Statement | undefined {
  const { limit_ms, silent } = detection;
  const [followed] = detection.followed;
  const hasRequest = cart.shown.some(({ started_ms }) => started_ms >= cart.faultAt);
  if (!followed?.isDown || limit_ms === undefined || hasRequest) return undefined;
  const isOnlyQuestion =
    statement.is !== 'replicas-down' ||
    (statement.nodes.length === 1 && statement.hasFallback && !statement.shortage);
  if (!isOnlyQuestion) return undefined;
  const node = followed.name;
  if (!isSuspectedByAll(followed)) {
    const { runtime, hasLostDisk } = statement.is === 'killed' ? statement : {};
    // The first minute's time stands still by now, so only nodes that report are still gossiping.
    return silent && cart.snap.unreported
      ? { is: 'gossiping', node, runtime, hasLostDisk }
      : undefined;
  }
  const invitesKill = statement.is === 'stored' && statement.next === 'kill';
  const next = cart.replicas.includes(node) ? 'write' : invitesKill ? 'kill' : 'nothing';
  return { ...suspicionOf(followed, limit_ms), next };
}

function suspicionOf({ name, opinions }: Followed, limit_ms: number) {
  const timedOut = opinions.flatMap(({ node, suspicion }) => (suspicion?.isTimeout ? node : []));
  const hasOldNews = timedOut.length < opinions.length;
  return { is: 'suspected', node: name, limit_ms, timedOut, hasOldNews } as const;
}

/**
 * Ends the passage that has followed the loss of a replica's disk. It takes the place of the account
 * only if the other replicas store the cart, so that nothing is lost.
 */
export function afterLostDisk(cart: Cart, detection: Detection): Statement | undefined {
  const { limit_ms } = detection;
  const [followed] = detection.followed;
  if (!followed || limit_ms === undefined || !isSuspectedByAll(followed)) return undefined;
  const others = cart.replicas.filter((name) => name !== followed.name);
  if (!cart.isAvailable || !cart.isSeen || !others.every(cart.isCurrent)) return undefined;
  return { ...suspicionOf(followed, limit_ms), hasLostDisk: true, next: 'nothing' };
}

/** Returns the latest write, if its client has contacted its coordinator, and no fault has followed. */
function latestWrite({ shown: [op], faultAt }: Cart): OpView | undefined {
  return op?.kind === 'put' && op.via === op.coordinator && op.started_ms >= faultAt
    ? op
    : undefined;
}

/** Returns which of the replicas that are down the coordinator suspected when the write began. */
function routeOf(cart: Cart, detection: Detection): Route | undefined {
  const write = latestWrite(cart);
  const coordinator = write?.via ?? '';
  const down = cart.replicas.filter((name) => !cart.isUp(name));
  const fallbacks = cart.nodes('up').filter((name) => !cart.replicas.includes(name));
  const usesFallbacks = cart.snap.ring.quorum !== 'primaries' && fallbacks.length >= down.length;
  if (!write || !cart.replicas.includes(coordinator) || !usesFallbacks) return undefined;
  const route: Route = { coordinator, suspected: [], unsuspected: [] };
  for (const name of down) {
    const { recorded_ms = -Infinity } = detection.followed.find((it) => it.name === name) ?? {};
    const opinion = opinionIn(detection, coordinator, name);
    const since_ms = opinion?.suspicion?.at_ms ?? Infinity;
    if (since_ms <= write.started_ms) route.suspected.push(name);
    // A suspicion that has ended no longer says when it began.
    else if (opinion && !opinion.trust && recorded_ms >= write.started_ms)
      route.unsuspected.push(name);
    else return undefined;
  }
  return down.length > 0 ? route : undefined;
}

/** Like `routeOf`, once a fallback node has acknowledged the write for each of those replicas. */
function completedRouteOf(cart: Cart, detection: Detection): Route | undefined {
  const route = routeOf(cart, detection);
  const { answers = [], need = 0 } = cart.shown[0] ?? {};
  const replaced = answers.filter(({ stands_in_for }) => stands_in_for);
  if (!route || replaced.length < route.suspected.length + route.unsuspected.length)
    return undefined;
  const quorum = answers.slice(0, need);
  const hasDelayedClient = quorum.some((it) => route.unsuspected.includes(it.stands_in_for ?? ''));
  // The client may also have waited for a fallback node that was down.
  const mayHaveWaited =
    route.unsuspected.length > 0 &&
    quorum.some(({ stands_in_for }) => stands_in_for) &&
    cart.nodes('crashed').some((name) => !cart.replicas.includes(name));
  return mayHaveWaited && !hasDelayedClient ? undefined : { ...route, hasDelayedClient };
}

/** Adds the timeouts that the narration tells of, so that the picture shows them too. */
export function withTimeouts(detection: Detection, cart: Cart): Detection {
  const { coordinator = '', unsuspected = [] } = completedRouteOf(cart, detection) ?? {};
  return { ...detection, timeouts: unsuspected.map((to) => ({ from: coordinator, to })) };
}

function reasonOf(hint: Hint, detection: Detection): HintReason | undefined {
  const opinion = opinionIn(detection, hint.holder, hint.owner);
  if (!opinion || opinion.isPending) return undefined;
  if (opinion.suspicion) return { ...hint, is: 'suspected' };
  if (!opinion.trust) return { ...hint, is: 'unsuspected' };
  const { means, from } = opinion.trust;
  // Any other message may be the acknowledgement of this very hint.
  const isNews = means === 'gossip' || means === 'probe' || means === 'greeting';
  return isNews ? { ...hint, is: 'told', means, from } : undefined;
}

const reasonsOf = (hints: readonly Hint[], detection: Detection): HintReason[] =>
  hints
    .flatMap((hint) => reasonOf(hint, detection) ?? [])
    .slice(0, REASONS_MAX)
    .map((reason) => withOthers(reason, hints));

const withOthers = (reason: HintReason, hints: readonly Hint[]): HintReason => ({
  ...reason,
  hasOthers: hints.filter(({ holder }) => holder === reason.holder).length > 1,
});

/** Tells of a node that is back, while the news of that spreads. */
export function returning({ followed }: Detection): Statement | undefined {
  const isDoubted = (one: Followed): boolean => suspectersOf(one).length > 0;
  const back = followed.filter(({ isDown }) => !isDown);
  const one = back.find(isDoubted) ?? back.find((it) => it.opinions.some(({ trust }) => trust));
  return one && { is: 'returning', node: one.name, suspecters: suspectersOf(one) };
}
