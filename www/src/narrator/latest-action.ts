/** Chooses one true statement about the latest action on a ring, for any key and any client. */

import { copiesOf } from '../account/copies';
import { type Facts, factsOf } from '../account/facts';
import { emptiedNodes, INSTANT_MS, lastsAt, ROUNDING_MS } from '../engine/actions';
import { membersIn, nodeHitBy, replicasIn } from '../engine/members';
import type { ShownKey, Snapshot } from '../engine/protocol';
import type { KeyView, LogEvent, LostWrite, OpView, RunAction } from '../engine/types';
import { countedAnswersOf } from '../state/acknowledgements';
import { isInFlight } from '../state/in-flight';
import { isOfWorkload } from '../state/request-names';
import type { RingPort } from '../state/ring-port';
import { repairsOff } from '../state/switches';
import { hasMade, includes } from '../state/versions';
import { delayOf, fallbacksBehind, outdatedOf, returnedBy, unhintedStaleKeys } from './causes';
import { batchStatement, latestBatchOf, movesOf, refillOf } from './data';
import { partitionOf } from './key-state';
import { pendingOf } from './pending';
import type { KeyMove, Of, Statement } from './statements';

/** Returns nothing until the ring has told enough. */
export function latestActionOf(port: RingPort): Statement | undefined {
  const { snap } = port.run;
  return snap ? new LatestAction(port, snap).statement() : undefined;
}

/** The silence of a node counts as a pause some time after it has begun. The ring's status tells of it. */
export const lastAction = ({ actions, state }: Snapshot): RunAction | undefined =>
  actions.findLast(({ kind, nodes: [node = ''] }) => kind !== 'pause' || state.nodes[node]);

const lastRequest = ({ ops }: Snapshot): OpView | undefined =>
  ops.find(({ id }) => !isOfWorkload(id));

/** Returns when the latest request, action or batch began, or -1 if there has been none. */
export function actedAt(port: RingPort): number {
  const { snap } = port.run;
  const times = snap ? [lastRequest(snap)?.started_ms, lastAction(snap)?.from_ms] : [];
  return Math.max(...[...times, latestBatchOf(port)?.began_ms].map((at_ms) => at_ms ?? -1));
}

/** Says where the selected key belongs. */
export function placementOf({ key: view, ring }: Snapshot): Statement | undefined {
  if (!view) return undefined;
  const hasZones = ring.nodes.some(({ zone }) => zone);
  const n = Math.min(ring.n, membersIn(ring).length);
  return { is: 'placement', n, key: view.key, replicas: replicasIn(ring, view), hasZones };
}

const unique = <T>(all: readonly T[]): T[] => [...new Set(all)];

class LatestAction {
  constructor(
    private readonly port: RingPort,
    private readonly snap: Snapshot,
  ) {}

  statement(): Statement | undefined {
    const { ring } = this.snap;
    const batch = latestBatchOf(this.port);
    if (batch && batch.began_ms === actedAt(this.port)) return batchStatement(this.port, batch);
    const request = lastRequest(this.snap);
    const action = lastAction(this.snap);
    if (!action || (request && request.started_ms > action.from_ms))
      return request ? this.#request(request) : placementOf(this.snap);
    const isHit = request && action.fault && this.#isInFlight(request, action.from_ms);
    return isHit
      ? this.#request(request, nodeHitBy(action, ring.nodes.length))
      : this.#action(action);
  }

  #isUp = (node: string): boolean => this.snap.state.nodes[node]?.state === 'up';

  #isInFlight(request: OpView, at_ms: number): boolean {
    return isInFlight(request, at_ms, { ...this.port.run.settings, n: this.snap.ring.n });
  }

  #eventsSince(kind: LogEvent['kind'], from_ms: number): LogEvent[] {
    return this.port.run.marks.filter((one) => one.kind === kind && one.at_ms >= from_ms);
  }

  // ── requests ────────────────────────────────────────────────────────────────────────────────

  /** `victim` is set if a fault has hit the request: to its node, or empty if it has several. */
  #request(request: OpView, victim?: string): Statement | undefined {
    const { outcome, kind } = request;
    const pending = pendingOf(this.snap, request);
    if (pending) return pending;
    const view = this.port.viewOf(request.key);
    if (!view) return undefined;
    const facts = this.#facts(request, view, victim || undefined);
    if (outcome !== 'ok' || victim !== undefined) return { is: 'account', facts };
    return kind === 'get' ? this.#read(request) : this.#saved(request, view, facts);
  }

  /** An account speaks of the ring's R and W, so the request's own takes their place. */
  #facts(request: OpView, view: ShownKey, node?: string): Facts {
    const { snap } = this;
    const quorum = request.need > 0 && { [request.kind === 'get' ? 'r' : 'w']: request.need };
    const own = { ...snap, ring: { ...snap.ring, ...quorum } };
    return factsOf(this.port.run, own, { view, request, node });
  }

  /** Returns the nodes whose responses have made the quorum. */
  #responders(request: OpView): string[] {
    const counted = countedAnswersOf(request, this.snap.ring.quorum === 'sloppy');
    return unique(counted.map(({ node }) => node));
  }

  #read(request: OpView): Statement {
    const repairs = this.#eventsSince('read-repair', request.started_ms);
    const sent = repairs.flatMap(({ key, peer }) => (key === request.key ? (peer ?? []) : []));
    const updated = unique(sent).map((node) => this.port.run.nodeName(node));
    const delay = delayOf(this.port, request);
    const fallbacks = fallbacksBehind(this.port, request);
    const responders = this.#responders(request);
    return { is: 'read', request, responders, updated, delay, fallbacks };
  }

  #saved(request: OpView, view: KeyView, facts: Facts): Statement {
    const isReplicating = this.#isInFlight(request, this.snap.now + ROUNDING_MS);
    const isAlive = request.versions.some((one) => includes(view.alive, one));
    const isSurvived = request.kind === 'delete' && view.alive.some(({ deleted }) => !deleted);
    if (!isAlive || isSurvived)
      return outdatedOf(this.port, request, view) ?? { is: 'account', facts };
    const context = this.port.receipts.find(({ id }) => id === request.context);
    return {
      is: 'saved',
      request,
      responders: this.#responders(request),
      copies: isReplicating ? undefined : copiesOf(facts, view, request.versions),
      siblings: view.alive.length,
      replaced: context?.versions.length ?? 0,
      discarded: this.#discardedSince(request.started_ms).filter(({ key }) => key === request.key),
      delay: delayOf(this.port, request),
      returned: returnedBy(this.port, request),
      isTruncated: this.#eventsSince('clock-cut', 0).some(({ key }) => key === request.key),
    };
  }

  #discardedSince(from_ms: number): LostWrite[] {
    const writes = this.snap.health?.discarded.filter(({ at_ms }) => at_ms >= from_ms) ?? [];
    const clientOf = (write: LostWrite) => this.snap.ops.find((op) => hasMade(op, write))?.client;
    return writes.map((write) => ({ ...write, client: write.client ?? clientOf(write) }));
  }

  // ── faults and membership ───────────────────────────────────────────────────────────────────

  #action(action: RunAction): Statement | undefined {
    const { kind, nodes, from_ms } = action;
    const { ring } = this.snap;
    const [node = ''] = nodes;
    const ignored = this.snap.state.without_effect?.find(
      ({ at_ms }) => Math.abs(Number(at_ms) - from_ms) < INSTANT_MS,
    );
    if (ignored) return { is: 'event', text: `That had no effect: ${ignored.why}.` };
    switch (kind) {
      case 'kill':
      case 'erase':
        return this.#down(node, action);
      case 'cut': {
        const cut = ring.cuts.at(-1);
        if (cut && lastsAt(action, this.snap.now)) return partitionOf(ring, cut);
        break;
      }
      case 'resume':
      case 'restart':
        return this.#recovery(from_ms, node);
      case 'reconnect':
      case 'heal':
        return this.#recovery(from_ms);
      case 'join':
      case 'leave': {
        const sides = ring.cuts
          .map((cut) => partitionOf(ring, cut))
          .flatMap((it) => [it.from, it.to]);
        const side = sides.find((it) => it.includes(node))?.filter((name) => name !== node);
        const { hasUnwatchedKeys: hasOtherKeys } = this.port;
        const members = membersIn(ring).length;
        const shortfall = members < ring.n ? { members, n: ring.n } : undefined;
        const all = movesOf(this.port, action);
        const hints = kind === 'leave' && this.#isUp(node) && this.snap.state.nodes[node]?.hints;
        const hasHints = hints ? hints.length > 0 : false;
        const moves = this.#moves();
        return { is: kind, node, side, moves, hasOtherKeys, all, shortfall, hasHints };
      }
    }
    const [event] = this.#eventsSince('fault', from_ms);
    return event ? { is: 'event', text: event.text } : placementOf(this.snap);
  }

  #down(node: string, { kind, from_ms }: RunAction): Statement {
    const running = Object.values(this.snap.state.nodes).filter(({ state }) => state === 'up');
    // A real node's loss is dated by its report, which can precede the action.
    const start = this.snap.actions.findLast((it) => it.kind === 'restart' && it.nodes[0] === node);
    const since_ms = start?.from_ms ?? 0;
    const losses = this.snap.health?.lost.filter(({ at_ms }) => at_ms >= from_ms) ?? [];
    return {
      is: 'down',
      node,
      hasLostDisk: kind === 'erase',
      isSuspected: running.length > 0 && running.every(({ suspects }) => suspects?.includes(node)),
      lostKeys: unique(losses.map(({ key }) => key)),
      lostHints: this.port.copyChanges.flatMap(({ key, hintFor: owner, ...change }) =>
        owner && change.node === node && change.reason === 'lost_disk' && change.at_ms >= since_ms
          ? { key, owner }
          : [],
      ),
    };
  }

  #recovery(from_ms: number, node?: string): Statement {
    const { run } = this.port;
    const { state, actions, faults = [], now } = this.snap;
    const isBack = (name: string): boolean => (node ? name === node : this.#isUp(name));
    const running = Object.entries(state.nodes).filter(([name]) => this.#isUp(name));
    // A real node can receive its hints before its first report tells of its restart.
    const outage = actions.findLast(
      (one) => node && one.fault && one.to_ms === from_ms && one.nodes.includes(node),
    );
    // A write that is still looking for a fallback node may yet leave a hint.
    const isSettled = (key: string): boolean =>
      !this.snap.ops.some((op) => op.key === key && op.kind !== 'get' && this.#isInFlight(op, now));
    const deliveries = this.#eventsSince('hint-delivered', outage?.from_ms ?? from_ms);
    return {
      is: 'recovery',
      node,
      hasOtherFaults: faults.some((one) => lastsAt(one, now) && one.removed_ms === undefined),
      suspecters: running.flatMap(([name, { suspects }]) => (suspects?.some(isBack) ? name : [])),
      waiting: running.flatMap(([holder, { hints }]) =>
        hints.flatMap((hint) => (isBack(hint.for) ? { holder, key: hint.key } : [])),
      ),
      delivered: deliveries.flatMap(({ node: holder = -1, peer = -1, key }) =>
        typeof key === 'string' && isBack(run.nodeName(peer))
          ? { holder: run.nodeName(holder), key }
          : [],
      ),
      discarded: this.#discardedSince(from_ms),
      unhinted: node ? unhintedStaleKeys(this.port, node).filter(isSettled) : [],
      off: repairsOff(run),
      refill: node ? this.#refill(node) : undefined,
    };
  }

  #refill(node: string): Of<'recovery'>['refill'] {
    const { actions } = this.snap;
    const stored = this.port.keysStoredOn(node);
    const loss = actions.findLast(({ kind, nodes }) => kind === 'erase' && nodes[0] === node);
    const isRefill = this.port.hasManyKeys && emptiedNodes(actions).includes(node);
    return isRefill && loss && stored !== undefined
      ? { stored, routes: refillOf(this.port, node, loss.from_ms) }
      : undefined;
  }

  #moves(): KeyMove[] | undefined {
    const { watched, formerReplicas } = this.port;
    if (!formerReplicas) return undefined;
    const moves: KeyMove[] = [];
    for (const key of watched) {
      const view = this.port.viewOf(key);
      const before = formerReplicas.get(key);
      if (!view || !before) return undefined;
      const after = replicasIn(this.snap.ring, view);
      const from = before.find((name) => !after.includes(name));
      const to = after.find((name) => !before.includes(name));
      const hasSource =
        view.holders.some(({ state, versions }) => state !== 'crashed' && versions.length > 0) ||
        this.snap.leavers?.includes(from ?? '');
      if (view.alive.length > 0 && (from || to))
        moves.push({ key, from, to, isStranded: !hasSource });
    }
    return moves;
  }
}
