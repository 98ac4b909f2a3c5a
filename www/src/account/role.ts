/** Says what the visitor's node has meant for a request, if the account of the request does not. */

import { isCrash, lastsAt, nodeOf, ROUNDING_MS } from '../engine/actions';
import type { KeyView, OpView } from '../engine/types';
import { isFault } from '../state/faults';
import { unique } from './copies';
import type { Facts } from './facts';
import { hasHarmed } from './harm';
import { replicasOf } from './reach';
import type { Sentence } from './sentences';

/** Names the lesson's own faults, so that their harm does not seem to be the visitor's. */
export function plannedHits({ planned = [] }: Facts): Sentence {
  const ofNodes = planned.filter(nodeOf);
  const hits = unique(ofNodes.map(({ kind }) => kind).filter(isFault)).map((fault) => ({
    fault,
    nodes: unique(ofNodes.filter(({ kind }) => kind === fault).map(nodeOf)),
  }));
  return hits.length > 0 ? { is: 'planned', hits } : undefined;
}

/** Names what the scenario has done meanwhile, so that the visitor's move does not seem to be the cause. */
export function scenarioClaims(facts: Facts): Sentence[] {
  const { node = '', request, outlook, snap } = facts;
  if (!outlook) return [];
  const hasReturned = snap.actions.some(
    (one) =>
      isCrash(one) &&
      one.nodes.includes(node) &&
      Math.abs(one.from_ms - outlook.from_ms) < ROUNDING_MS &&
      lastsAt(one, outlook.from_ms + ROUNDING_MS) &&
      snap.state.nodes[node]?.state === 'up',
  );
  const isStopped =
    request?.outcome === 'timeout' && snap.actions.some(({ kind }) => kind === 'message');
  return [
    hasReturned ? { is: 'restarted', node } : undefined,
    isStopped ? { is: 'messages-stopped' } : undefined,
  ];
}

export function roleOf(facts: Facts, view: KeyView, request: OpView): Sentence {
  const { node, snap } = facts;
  if (!node || hasHarmed(facts)) return undefined;
  const { via, coordinator, answers, started_ms, latency_ms, outcome } = request;
  const holders = view.holders.map((holder) => snap.ring.nodes[holder.node]?.name);
  const parts = [via, coordinator, ...answers.map((one) => one.node), ...holders];
  if (![...parts, ...replicasOf(facts, view)].includes(node)) {
    const order = view.walk.map((step) => snap.ring.nodes[step.node]?.name);
    const successor = answers.find(
      (one) =>
        one.stands_in_for && order.includes(node) && order.indexOf(one.node) > order.indexOf(node),
    );
    if (successor)
      return { is: 'substituted', role: 'fallback node', node: successor.node, replaced: node };
    // The walk leaves out a fallback node that has failed, so the node may have been passed over.
    const mayHaveMattered = !order.includes(node) && answers.some((one) => one.stands_in_for);
    return mayHaveMattered ? undefined : { is: 'not-replica', node };
  }
  if (outcome !== 'ok' || latency_ms === undefined) return undefined;
  const wasSlow = snap.actions.some(
    ({ kind, nodes, from_ms, to_ms = Infinity }) =>
      kind === 'slow' &&
      nodes.includes(node) &&
      from_ms < started_ms + latency_ms &&
      to_ms > started_ms,
  );
  return wasSlow ? { is: 'slowed', request, node, took_ms: latency_ms } : undefined;
}
