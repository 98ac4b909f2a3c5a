/** What the caption adds during a held request: who waits for whom, and what a pause is good for. */

import type { LiveRing } from '../../live/ring';
import { markNode, nodeList } from '../../state/node-marks';
import { duration } from '../../state/text';

/** Returns the narrator's sentence with that addition, or what replaces it. */
export function duringHold({ holding, reports }: LiveRing, sentence: string): string {
  if (!holding?.op) return sentence;
  const { phase, op } = holding;
  if (phase.is === 'skipping')
    return `${sentence} Skipping ${duration(phase.skippedMs)} to the client’s timeout…`;
  if (phase.is === 'resting' && phase.wait) {
    const nameOf = (id: number): string => reports?.names.get(id) ?? 'another node';
    const waited = `${markNode(nameOf(phase.wait.node))} has waited ${duration(phase.skippedMs)}`;
    const others = nodeList(phase.wait.others.map(nameOf).sort());
    return phase.wait.for === 'handoff'
      ? `${waited} for its next attempt to deliver its hint to ${others}.`
      : `${waited} for ${others}, and has had no response.`;
  }
  const isUnsent = holding.hops === 0 && op.outcome === 'pending' && !holding.disturbance;
  if (!holding.isPaused || !isUnsent || !op.via) return sentence;
  const via = markNode(op.via);
  const request = `${op.client}’s ${op.kind === 'get' ? 'read' : 'write'}`;
  return `${via} has ${request}, and its messages have not left. Click ${via} to kill it, now or after the next hop.`;
}
