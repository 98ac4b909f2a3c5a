/** Logs what a node's operator must know about its membership. */

import type { RingStatus } from '../../shared/generated/api.ts';
import type { Status } from '../../shared/host/operator.ts';
import type { PeerHost } from '../../shared/host/peerhost.ts';
import type { NodeFlags } from './flags.ts';
import { isSoleFounder } from './founder.ts';
import { waitingForDown } from './ring/waiting.ts';

const INTERVAL_MS = 1_000;
/** A connected node that is not a member after this many checks is in a separate ring. */
const STRANGER_CHECKS = 10;
/** A join or a transfer that waits for the same node for this many checks is logged. */
const STALLED_CHECKS = 5;

export function watchMembership(host: PeerHost, flags: NodeFlags): void {
  const log = (line: string) => console.error(`${flags.name}: ${line}`);
  let before: RingStatus | undefined;
  let strangerChecks = 0;
  let [stall, stalledChecks]: [string | null, number] = [null, 0];
  const check = () => {
    if (!host.isRunning()) return;
    const status = host.operator.status();
    for (const line of changes(before, status)) log(line);
    before = status;
    const isConnected = host.links.nodes().length > 0;
    const cause = stallOf(status, isConnected);
    [stall, stalledChecks] = [cause, cause === stall ? stalledChecks + 1 : 1];
    if (stall && stalledChecks === STALLED_CHECKS) log(stall);
    if (flags.join.length === 0 || status.membership !== 'member') return;
    const strangers = host.links
      .nodes()
      .filter((id) => status.members.every((one) => one.id !== id));
    const [stranger] = strangers;
    if (stranger !== undefined && isSoleFounder(status)) host.join(stranger);
    // A stranger that has dialled this node may be a newcomer whose zone the ring refuses.
    strangerChecks = strangers.some((id) => host.links.hasDialled(id)) ? strangerChecks + 1 : 0;
    if (strangerChecks === STRANGER_CHECKS && !status.zone_error) {
      log(
        'cannot join: a connected node is in a ring that was founded separately, and rings do ' +
          'not merge. Copy the data with `ring export` and `ring import`, then join with an ' +
          'empty --data folder',
      );
    }
  };
  setInterval(check, INTERVAL_MS).unref();
}

/** Says which node or address this node's join, or the ring's transfers, are waiting for. */
function stallOf(status: Status, isConnected: boolean): string | null {
  if (status.membership !== 'joining') {
    if (status.is_cut_off) return status.problem;
    const waiting = waitingForDown(status);
    return waiting && `transfers are ${waiting}`;
  }
  // The host has logged this.
  if (status.zone_error) return null;
  // The node says that it needs `ring init`, or that a member has other settings.
  if (status.waiting_for.length === 0 || (isConnected && status.members.length === 0)) {
    return status.problem;
  }
  const seeds = status.waiting_for.join(' or ');
  if (status.join_error && !isConnected)
    return `cannot join through ${seeds}: ${status.join_error}`;
  return isConnected
    ? `still waiting for ${seeds} to admit this node; check that it is a member of the ring`
    : `cannot connect to ${seeds}, and keeps trying; check --join, and that the node there runs`;
}

function* changes(before: RingStatus | undefined, now: Status): Generator<string> {
  if (now.is_refilling !== (before?.is_refilling ?? false)) {
    yield now.is_refilling
      ? 'its storage was lost or is out of date; refilling from the other replicas'
      : 'the refill is complete';
  }
  if (now.membership === before?.membership) return;
  if (now.membership === 'leaving') yield 'leaving the ring; keep it running to transfer its data';
  if (now.membership === 'removed')
    yield 'removed from the ring; it holds no data and can be stopped';
}
