/** Drives a health check, for a node or for a page. `src/host/check` decides what to ask. */

import type { HealthCheck } from '../peer.ts';
import { NoResponse } from './calls.ts';
import type { ProbeResult } from './protocol.ts';

/** How long a node has to respond to one probe. */
export const PROBE_TIMEOUT_MS = 2_500;

/** Sends a probe, or returns null if there is no way to the node that is worth waiting for. */
export type SendProbe = (
  node: number,
  probe: string,
  isRequired: boolean,
) => Promise<ProbeResult> | null;

function problemOf(error: Error): string {
  return error instanceof NoResponse ? 'it did not respond' : error.message;
}

/** Resolves when the check has its result. */
export async function runCheck(check: HealthCheck, send: SendProbe): Promise<void> {
  const ask = async (node: number, probe: string, isRequired: boolean): Promise<void> => {
    const result = await send(node, probe, isRequired)?.catch(problemOf);
    if (result === undefined) check.onAbsence(node, 'silent', 'there is no link to it');
    else if (typeof result === 'string') check.onAbsence(node, 'silent', result);
    else if ('response' in result) {
      check.onResponse(node, result.response, result.isPartitioned);
      if (result.location) {
        const { zone, links, sockets } = result.location;
        check.onLocation(node, zone, Uint32Array.from(links), Uint32Array.from(sockets));
      }
      if (!result.damage) return;
      const { at, count, was_found_at_start, is_repaired } = result.damage;
      check.onDamage(node, at, count, was_found_at_start, is_repaired);
    } else if (result.isIncompatible) check.onAbsence(node, 'incompatible', result.problem);
    else check.onAbsence(node, result.isDiskLost ? 'erased' : 'down', result.problem);
  };
  for (let round = check.nextRound(); round; round = check.nextRound()) {
    const { pause_ms, probes } = round;
    if (pause_ms > 0) await new Promise((resolve) => setTimeout(resolve, pause_ms));
    await Promise.all(probes.map(({ node, probe, is_required }) => ask(node, probe, is_required)));
  }
}
