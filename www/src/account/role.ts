/** Says what the visitor's node has meant for a request, if the account of the request does not. */

import type { KeyView, OpView } from '../engine/types';
import { markNode } from '../state/node-marks';
import { duration } from '../state/text';
import { type Facts, keyText } from './facts';
import { hasHarmed } from './harm';
import { requestText } from './outcome';
import { replicasOf } from './reach';

export function roleText(facts: Facts, view: KeyView, request: OpView): string {
  const { node, snap } = facts;
  if (!node || hasHarmed(facts)) return '';
  const { via, coordinator, answers, started_ms, latency_ms, outcome } = request;
  const holders = view.holders.map((holder) => snap.ring.nodes[holder.node]?.name);
  const parts = [via, coordinator, ...answers.map((one) => one.node), ...holders];
  if (![...parts, ...replicasOf(facts, view)].includes(node))
    return `${markNode(node)} is not a replica of ${keyText(facts)}.`;
  if (outcome !== 'ok' || latency_ms === undefined) return '';
  const wasSlow = snap.actions.some(
    ({ kind, nodes, from_ms, to_ms = Infinity }) =>
      kind === 'slow' &&
      nodes.includes(node) &&
      from_ms < started_ms + latency_ms &&
      to_ms > started_ms,
  );
  return wasSlow
    ? `With ${markNode(node)} slow, ${requestText(request)} took ${duration(latency_ms)}.`
    : '';
}
