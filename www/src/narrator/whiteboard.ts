/**
 * Chooses one true statement about the latest action on a whiteboard, for any key and any client.
 * `whiteboard-words.ts` puts it into words.
 */

import { type Copies, copiesOf } from '../account/copies';
import { type Facts, factsOf } from '../account/facts';
import { INSTANT_MS, lastsAt, ROUNDING_MS } from '../engine/actions';
import { nodeHitBy, replicasIn } from '../engine/members';
import type { ShownKey, Snapshot } from '../engine/protocol';
import type { KeyView, LogEvent, LostWrite, OpView, RunAction } from '../engine/types';
import { acknowledgementsOf } from '../state/acknowledgements';
import { isInFlight } from '../state/in-flight';
import { isOfWorkload } from '../state/request-names';
import type { RingPort } from '../state/ring-port';
import { includes } from '../state/versions';

/** A hinted replica of a key, and the node that holds or held it. */
export interface KeyHint {
  key: string;
  holder: string;
}

/** A key whose replicas have changed. */
export interface KeyMove {
  key: string;
  from?: string;
  to?: string;
}

export type BoardStatement =
  | { is: 'placement'; key: string; replicas: string[]; hasZones: boolean }
  | { is: 'forwarding' | 'unanswered' | 'coordinating'; request: OpView; node: string }
  | {
      is: 'saved';
      request: OpView;
      responders: string[];
      /** Absent while the write is still being replicated. */
      copies?: Copies;
      /** How many versions of the key are concurrent now. */
      siblings: number;
      /** How many versions its context had. */
      replaced: number;
      /** The acknowledged writes that the versioning has discarded since it began. */
      discarded: LostWrite[];
    }
  | { is: 'read'; request: OpView; responders: string[]; repaired: string[] }
  | { is: 'account'; facts: Facts }
  | { is: 'down'; node: string; hasLostDisk: boolean; isSuspected: boolean; lostKeys: string[] }
  | { is: 'partition'; side: string[]; others: string[] }
  | {
      is: 'recovery';
      /** Absent if a partition, or every fault, has ended. */
      node?: string;
      hasOtherFaults: boolean;
      suspecters: string[];
      waiting: KeyHint[];
      delivered: KeyHint[];
    }
  | {
      is: 'join' | 'leave';
      node: string;
      /** Absent until the engine has told the former replicas. */
      moves?: KeyMove[];
      /** Whether the nodes store keys that the table does not show. */
      hasOtherKeys: boolean;
    }
  /** The engine's own caption of an action that has no statement. */
  | { is: 'event'; text: string };

type Source = Pick<RingPort, 'run' | 'viewOf' | 'receipts' | 'formerReplicas' | 'hasUnwatchedKeys'>;

/** `keys` are those of the table. Returns nothing until the engine has told enough. */
export function narrateBoard(engine: Source, keys: readonly string[]): BoardStatement | undefined {
  const { snap } = engine.run;
  return snap ? new Narrator(engine, snap, keys).statement() : undefined;
}

/** Says where the selected key belongs. */
export function placementOf({ key: view, ring }: Snapshot): BoardStatement | undefined {
  if (!view) return undefined;
  const hasZones = ring.nodes.some(({ zone }) => zone);
  return { is: 'placement', key: view.key, replicas: replicasIn(ring, view), hasZones };
}

const unique = <T>(all: readonly T[]): T[] => [...new Set(all)];

class Narrator {
  constructor(
    private readonly engine: Source,
    private readonly snap: Snapshot,
    private readonly keys: readonly string[],
  ) {}

  statement(): BoardStatement | undefined {
    const { ops, actions, ring } = this.snap;
    const request = ops.find(({ id }) => !isOfWorkload(id));
    const action = actions.at(-1);
    if (!action || (request && request.started_ms > action.from_ms))
      return request ? this.#request(request) : placementOf(this.snap);
    const isHit = request && action.fault && this.#isInFlight(request, action.from_ms);
    return isHit
      ? this.#request(request, nodeHitBy(action, ring.nodes.length))
      : this.#action(action);
  }

  #isUp = (node: string): boolean => this.snap.state.nodes[node]?.state === 'up';

  #isInFlight(request: OpView, at_ms: number): boolean {
    const { run } = this.engine;
    return isInFlight(request, at_ms, { ...run.settings, n: this.snap.ring.n });
  }

  #eventsSince(kind: LogEvent['kind'], from_ms: number): LogEvent[] {
    return this.engine.run.marks.filter((one) => one.kind === kind && one.at_ms >= from_ms);
  }

  // ── requests ────────────────────────────────────────────────────────────────────────────────

  /** `victim` is set if a fault has hit the request: to its node, or empty if it has several. */
  #request(request: OpView, victim?: string): BoardStatement | undefined {
    const { via, coordinator, outcome, kind } = request;
    if (outcome === 'pending' && via) {
      const silent = [via, coordinator].find((node) => node && !this.#isUp(node));
      if (silent) return { is: 'unanswered', request, node: silent };
      return { is: coordinator ? 'coordinating' : 'forwarding', request, node: coordinator ?? via };
    }
    const view = this.engine.viewOf(request.key);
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
    return factsOf(this.engine.run, own, { view, request, node });
  }

  /** Returns the nodes whose responses have made the quorum. */
  #responders(request: OpView): string[] {
    const isSloppy = this.snap.ring.quorum === 'sloppy';
    const counted = acknowledgementsOf(request).filter((one) => isSloppy || !one.stands_in_for);
    return unique(counted.map(({ node }) => node)).slice(0, request.need);
  }

  #read(request: OpView): BoardStatement {
    const repairs = this.#eventsSince('read-repair', request.started_ms);
    const sent = repairs.flatMap(({ key, peer }) => (key === request.key ? (peer ?? []) : []));
    const repaired = unique(sent).map((node) => this.engine.run.nodeName(node));
    return { is: 'read', request, responders: this.#responders(request), repaired };
  }

  #saved(request: OpView, view: KeyView, facts: Facts): BoardStatement {
    const isReplicating = this.#isInFlight(request, this.snap.now + ROUNDING_MS);
    const isAlive = request.versions.some((one) => includes(view.alive, one));
    if (!isAlive) return { is: 'account', facts };
    const context = this.engine.receipts.find(({ id }) => id === request.context);
    return {
      is: 'saved',
      request,
      responders: this.#responders(request),
      copies: isReplicating ? undefined : copiesOf(facts, view, request.versions),
      siblings: view.alive.length,
      replaced: context?.versions.length ?? 0,
      discarded: (this.snap.health?.discarded ?? []).filter(
        ({ key, at_ms }) => key === request.key && at_ms >= request.started_ms,
      ),
    };
  }

  // ── faults and membership ───────────────────────────────────────────────────────────────────

  #action(action: RunAction): BoardStatement | undefined {
    const { kind, nodes, others, from_ms } = action;
    const [node = ''] = nodes;
    const ignored = this.snap.state.without_effect?.find(
      ({ at_ms }) => Math.abs(Number(at_ms) - from_ms) < INSTANT_MS,
    );
    if (ignored) return { is: 'event', text: `That had no effect: ${ignored.why}.` };
    switch (kind) {
      case 'kill':
      case 'erase':
        return this.#down(node, action);
      case 'cut':
        if (this.snap.ring.cuts.some(({ one_way }) => one_way)) break;
        return { is: 'partition', side: nodes, others };
      case 'restart':
        return this.#recovery(from_ms, node);
      case 'reconnect':
      case 'heal':
        return this.#recovery(from_ms);
      case 'join':
      case 'leave':
        return { is: kind, node, moves: this.#moves(), hasOtherKeys: this.engine.hasUnwatchedKeys };
    }
    const [event] = this.#eventsSince('fault', from_ms);
    return event ? { is: 'event', text: event.text } : placementOf(this.snap);
  }

  #down(node: string, { kind, from_ms }: RunAction): BoardStatement {
    const running = Object.values(this.snap.state.nodes).filter(({ state }) => state === 'up');
    const losses = this.snap.health?.lost.filter(({ at_ms }) => at_ms >= from_ms) ?? [];
    return {
      is: 'down',
      node,
      hasLostDisk: kind === 'erase',
      isSuspected: running.length > 0 && running.every(({ suspects }) => suspects?.includes(node)),
      lostKeys: unique(losses.map(({ key }) => key)),
    };
  }

  #recovery(from_ms: number, node?: string): BoardStatement {
    const { run } = this.engine;
    const { state, actions, faults = [], now } = this.snap;
    const isBack = (name: string): boolean => (node ? name === node : this.#isUp(name));
    const running = Object.entries(state.nodes).filter(([name]) => this.#isUp(name));
    // A real node can receive its hints before its first report tells of its restart.
    const outage = actions.findLast(
      (one) => node && one.fault && one.to_ms === from_ms && one.nodes.includes(node),
    );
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
    };
  }

  #moves(): KeyMove[] | undefined {
    const moves: KeyMove[] = [];
    for (const key of this.keys) {
      const view = this.engine.viewOf(key);
      const before = this.engine.formerReplicas?.get(key);
      if (!view || !before) return undefined;
      const after = replicasIn(this.snap.ring, view);
      const from = before.find((name) => !after.includes(name));
      const to = after.find((name) => !before.includes(name));
      if (view.alive.length > 0 && (from || to)) moves.push({ key, from, to });
    }
    return moves;
  }
}
