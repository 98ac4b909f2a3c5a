/** Says what the visitor's node has meant for a request, if the account of the request does not. */

import { isCrash, lastsAt, nodeOf, ROUNDING_MS } from '../engine/actions';
import type { KeyView, OpView } from '../engine/types';
import { faultOf } from '../state/faults';
import { markNode, withVerb } from '../state/node-marks';
import { duration } from '../state/text';
import { type Facts, keyText } from './facts';
import { hasHarmed } from './harm';
import { requestText } from './outcome';
import { unique } from './placement';
import { replicasOf } from './reach';

/** Names the lesson's own faults, so that their harm does not seem to be the visitor's. */
export function plannedText({ planned = [] }: Facts): string {
  const hits = planned.flatMap((one) => {
    const phrase = faultOf(one)?.began;
    return phrase && nodeOf(one) ? { node: nodeOf(one), phrase } : [];
  });
  const clauses = unique(hits.map(({ phrase }) => phrase)).map((phrase) => {
    const nodes = hits.flatMap((hit) => (hit.phrase === phrase ? hit.node : []));
    return withVerb(unique(nodes), phrase[0], phrase[1] ?? phrase[0]);
  });
  return clauses.length > 0 ? `As the lesson had planned, ${clauses.join(', and ')}.` : '';
}

/** Names what the scenario has done meanwhile, so that the visitor's move does not seem to be the cause. */
export function scenarioTexts(facts: Facts): string[] {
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
    hasReturned ? `${markNode(node)} has restarted since, as the run had planned.` : '',
    isStopped ? 'The scenario has also stopped some messages.' : '',
  ];
}

export function roleText(facts: Facts, view: KeyView, request: OpView): string {
  const { node, snap } = facts;
  if (!node || hasHarmed(facts)) return '';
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
      return `${markNode(successor.node)} was the fallback node in place of ${markNode(node)}.`;
    // The walk leaves out a fallback node that has failed, so the node may have been passed over.
    const mayHaveMattered = !order.includes(node) && answers.some((one) => one.stands_in_for);
    return mayHaveMattered ? '' : `${markNode(node)} is not a replica of ${keyText(facts)}.`;
  }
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
