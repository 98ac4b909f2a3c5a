/** The statement about a request that is under way. */

import { replicasIn } from '../engine/members';
import type { Snapshot } from '../engine/protocol';
import type { OpView } from '../engine/types';
import type { FollowedKey } from './followed-key';
import { workOf } from './key-state';
import type { Of, Statement } from './statements';

/** Says where a request is, if it has no outcome yet. */
export function pendingOf(snap: Snapshot, request: OpView): Of<'pending'> | undefined {
  const { outcome, kind, via, coordinator, started_ms } = request;
  if (outcome !== 'pending' || !via) return undefined;
  const need = request.need || (kind === 'get' ? snap.ring.r : snap.ring.w);
  const at = (stage: Of<'pending'>['stage'], node = coordinator ?? via): Of<'pending'> => ({
    is: 'pending',
    request,
    node,
    stage,
    need,
  });
  const stopped = [via, coordinator].find((it) => it && snap.state.nodes[it]?.state !== 'up');
  if (stopped) return at('stopped', stopped);
  const hasRestarted = snap.actions.some(
    (it) =>
      (it.kind === 'kill' || it.kind === 'erase') &&
      it.from_ms > started_ms &&
      it.nodes.includes(via),
  );
  if (hasRestarted) return at('restarted', via);
  if (coordinator) return at('coordinating');
  const view = snap.key?.key === request.key && snap.key;
  return at(
    kind !== 'get' && view && !replicasIn(snap.ring, view).includes(via) ? 'forwarding' : 'sent',
  );
}

/** Describes the request for a key, or else the other work on it, that is in progress. */
export function progressOf(key: FollowedKey): Statement | undefined {
  const [request] = key.shown;
  const statement = (request && pendingOf(key.snap, request)) ?? workOf(key);
  return statement && { ...statement, subject: key.subject };
}
