/** Chooses one true statement about a key's state, whatever has happened to it. */

import type { Hint } from '../account/copies';
import type { Facts } from '../account/facts';
import { membersIn } from '../engine/members';
import type { OpView, Ring } from '../engine/types';
import { countedAnswersOf } from '../state/acknowledgements';
import { strictQuorumName } from '../state/quorum-name';
import type { FollowedKey } from './followed-key';
import type { Of, Shortage, Statement, VersionStatement } from './statements';

/** Describes a partition without the nodes that have been removed since. */
export function partitionOf(ring: Ring, cut: Ring['cuts'][number]): Of<'partition'> {
  const members = membersIn(ring);
  const names = (side: number[]): string[] =>
    side.flatMap((node) => ring.nodes[node]?.name ?? []).filter((it) => members.includes(it));
  return { is: 'partition', from: names(cut.from), to: names(cut.to), isOneWay: cut.one_way };
}

/** Describes the handoff or the replication that is in progress, if there is one. */
export function workOf(key: FollowedKey): Statement | undefined {
  const { n, cuts } = key.snap.ring;
  const [op] = key.shown;
  if (cuts?.length) return undefined;
  const due = key.hints.find(({ holder, owner }) => key.isUp(holder) && key.isUp(owner));
  if (due) return { is: 'handoff', ...due };
  const node = op?.coordinator ?? op?.via;
  const isSaved = op?.kind === 'put' && op.outcome === 'ok' && op.started_ms >= key.faultAt;
  const isShort = isSaved && op.answers.length < Math.min(n, key.nodes('up').length);
  return isShort && node && key.isUp(node) ? { is: 'replicating', node, n } : undefined;
}

/** Tells what has become of a request, or else of the key's copies. */
export function accountOf(key: FollowedKey, request?: OpView, more?: Partial<Facts>): Statement {
  if (!key.view) return { is: 'placement', n: key.snap.ring.n };
  return { is: 'account', facts: key.facts(request, more) };
}

/** Describes a key to which nothing is happening. The first statement that applies is told. */
export function stateOf(key: FollowedKey): Statement {
  const { ring } = key.snap;
  const [cut] = ring.cuts ?? [];
  const [latest] = key.shown;
  if (cut)
    return latest && latest.started_ms >= key.faultAt
      ? accountOf(key, latest)
      : partitionOf(ring, cut);
  if (key.lostWrite) return accountOf(key, key.lostWrite);
  if (key.nodes('up').length < ring.w) return { is: 'too-few-running', w: ring.w };
  if (key.waitingHints.length > 0) return hinted(key, key.waitingHints);
  if (key.hints.some(({ holder }) => key.isDown(holder))) return accountOf(key);
  if (key.absent.length > 0) return outage(key);
  const irregularity = irregularityOf(key);
  if (irregularity) return irregularity;
  if (key.isHandedOff) return { is: 'handed-off' };
  return { is: 'stored', nodes: key.replicas, bystanders: key.nodes('crashed') };
}

/** A replica is down, and no running node has a hint for it. */
function outage(key: FollowedKey): Statement {
  const { absent: nodes, hasFallback } = key;
  const usesNoFallback = key.snap.ring.quorum === 'primaries' && key.hints.length === 0;
  if (key.hasJustSaved && usesNoFallback) return accountOf(key, key.own[0]);
  const [node = '', other] = nodes;
  const { runtime } = key.node(node) ?? {};
  if (!runtime || other || !hasFallback)
    return { is: 'replicas-down', nodes, hasFallback, shortage: shortageOf(key) };
  const hasLostDisk = Boolean(key.run.frame.nodeDiskLost(key.run.nodeIndex(node)));
  return { is: 'killed', node, runtime, hasLostDisk };
}

/** Running nodes store these hints for nodes that are down. */
function hinted(key: FollowedKey, hints: Hint[]): Statement {
  const { lastWrite: write, absent } = key;
  const { w, quorum } = key.snap.ring;
  const shortage = shortageOf(key);
  const owners = hints.map(({ owner }) => owner);
  const isSinceFault = write !== undefined && write.started_ms >= key.faultAt;
  if (shortage && !isSinceFault && absent.some((name) => !owners.includes(name)))
    return { is: 'replicas-down', nodes: absent, hasFallback: true, shortage };
  const isSaved =
    write?.outcome === 'ok' && write.answers.every(({ node }) => !owners.includes(node));
  const answers = isSaved && isSinceFault ? write.answers : [];
  const fallbacks = answers.slice(0, w).flatMap((it) => (it.stands_in_for ? it.node : []));
  // The shortage is of the present replicas, which a removal may have changed since the write.
  const areFallbacks = fallbacks.length > 0 && !fallbacks.some((it) => key.replicas.includes(it));
  if (shortage && areFallbacks && write?.need === w) {
    const replicas = answers.slice(0, w).flatMap((it) => (it.stands_in_for ? [] : it.node));
    return { is: 'sloppy', replicas, fallbacks, w, shortage };
  }
  const nodes = key.replicas.filter(
    (it) => key.isUp(it) && answers.some(({ node }) => node === it),
  );
  if (!write || nodes.length < w) return accountOf(key, write);
  const counted = countedAnswersOf(write, quorum === 'sloppy').map(({ node }) => node);
  return { is: 'enough-replicas', hints, quorum: counted };
}

function shortageOf({ replicas, absent, snap, isUp }: FollowedKey): Shortage | undefined {
  const { n, w, quorum } = snap.ring;
  // A replica that is only paused, or does not report, may still respond.
  if (quorum !== 'sloppy' || n - absent.length >= w) return undefined;
  return { running: replicas.filter(isUp).length, n, rival: strictQuorumName(snap.ring) };
}

/** Says why the replicas do not all store one version, which the client has seen. */
function irregularityOf(
  key: FollowedKey,
): VersionStatement | Of<'paused' | 'placement'> | undefined {
  const { newest, replicas, view, needsRead } = key;
  const paused = replicas.filter((name) => key.node(name)?.state === 'paused');
  if (paused.length > 0) return { is: 'paused', nodes: paused };
  const isWritten = key.shown.some(({ kind, outcome }) => kind === 'put' && outcome === 'ok');
  const isReported = view?.walk.every(({ node }) => !view.unreported?.includes(node));
  if (!isReported || (!key.isAvailable && !isWritten))
    return { is: 'placement', n: key.snap.ring.n };
  if (!key.isAvailable) return { is: 'empty' };
  if (newest.every(({ deleted }) => deleted)) return { is: 'deleted' };
  const stale = replicas.filter((name) => !key.isCurrent(name));
  const refilling = stale.filter((name) => key.node(name)?.isRefilling);
  if (refilling.length > 0 && stale.length < replicas.length)
    return { is: 'refilling', nodes: refilling };
  const read = needsRead ? 'nothing' : key.isSeen ? 'all' : 'some';
  if (newest.length > 1) return { is: 'siblings', count: newest.length, read };
  if (needsRead && !key.isSeen) return { is: 'unseen' };
  return stale.length > 0 ? { is: 'stale', nodes: stale } : undefined;
}
