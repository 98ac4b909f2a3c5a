/** Judges every claim of an account against the run, and then what the account has left unsaid. */

import type { Version } from '../engine/types';
import { accountOf, claimsOf } from './account';
import type { Claim } from './claims';
import type { Facts } from './facts';
import { COPY_CHECKS } from './oracle-copies.test-support';
import { HARM_CHECKS, untoldHarm } from './oracle-harm.test-support';
import type { Check, Checks, Reading } from './oracle-reading.test-support';
import { hasGained, RECOVERY_CHECKS } from './oracle-recovery.test-support';
import { Replay } from './oracle-replay.test-support';
import { isNamed, REQUEST_CHECKS } from './oracle-requests.test-support';
import { RING_CHECKS } from './oracle-ring.test-support';
import {
  copiesIn,
  descends,
  MARGIN_MS,
  type Nodes,
  type Witness,
} from './oracle-witness.test-support';

const OF_ONE_MOMENT = {
  ...HARM_CHECKS,
  ...REQUEST_CHECKS,
  ...COPY_CHECKS,
  status: RING_CHECKS.status,
};
const CHECKS: Checks<Record<Claim['is'], unknown>, Replay> = {
  ...OF_ONE_MOMENT,
  ...RECOVERY_CHECKS,
  ...RING_CHECKS,
};
/** Only several faults together take more than about 45. */
const WORDS_MAX = 75;

export const accountFlaws = (run: Witness, facts: Facts): string[] => [
  ...claimFlaws(run, claimsOf(facts)),
  ...formFlaws(accountOf(facts)),
];

const flagged = (flaws: Record<string, unknown>): string[] =>
  Object.keys(flaws).filter((flaw) => flaws[flaw]);

export const formFlaws = (text: string): string[] =>
  flagged({
    'too long': text.split(' ').length > WORDS_MAX,
    malformed: /^[^A-Z\d]|\s\s|[^.]$/.test(text),
  });

/**
 * Returns what is wrong with an account's claims. Only a replay can tell whether they came too
 * early, and whether those about recoveries and the whole ring are true.
 */
export function claimFlaws(run: Witness, claims: readonly Claim[]): string[] {
  const { request } = run;
  const it = request && request.kind !== 'get' ? run.madeBy(request) : run.newest;
  const reading: Reading = { run, it };
  const flaws = [
    ...claims.flatMap((claim) => (isTrue(claim, reading) ? [] : `false: ${claim.is}`)),
    ...flagged({ ...untoldHarm(run, claims), ...untoldFate(run, claims, it) }),
  ];
  if (!(run instanceof Replay)) return flaws;
  if (request?.outcome === 'pending') flaws.push('too early: the client still waits');
  const awaited = has(claims, 'news-spreading', 'unfinished')
    ? run.names
    : claims.flatMap((claim) => (claim.is === 'not-reached' ? claim.nodes : []));
  flaws.push(...unnamedRecoveries(run, claims), ...unnamedRepairs(run, claims));
  return [...flaws, ...unannouncedChanges(run, awaited)];
}

/** The fields `request`, `absent` and `absence` mean the same in every claim, and are checked here. */
function isTrue(claim: Claim, reading: Reading): boolean {
  const { run } = reading;
  const isKnown = run instanceof Replay || claim.is in OF_ONE_MOMENT;
  const { nodes = [], how } = ('absent' in claim && claim.absent) || {};
  return (
    isKnown &&
    (CHECKS[claim.is] as Check<Claim>)(claim, reading) &&
    nodes.every((name) => (how === 'mixed' ? run.isAbsent(name) : run.status(name) === how)) &&
    (!('request' in claim) || isNamed(run.request, claim.request)) &&
    (!('absence' in claim) || run.status(claim.node) === (claim.absence ?? 'running'))
  );
}

const has = (claims: readonly Claim[], ...kinds: Claim['is'][]): boolean =>
  claims.some(({ is }) => kinds.includes(is));

/** Returns what an account omits of its request, and of the versions that it is about. */
function untoldFate(
  run: Witness,
  claims: readonly Claim[],
  versions: Version[],
): Record<string, unknown> {
  const { kind, outcome } = run.request ?? {};
  const copies = kind === 'get' || has(claims, 'survived') ? [] : run.copiesOf(versions);
  const reachable = copies.filter(({ node }) => run.isReachable(node));
  const isSuperseded = claims.some(
    (it) => it.is === 'superseded' || (it.is === 'stored' && it.isSuperseded),
  );
  const isCurrent = kind && copies.length > 0 && outcome !== 'pending' && !isSuperseded;
  const isAbsenceTold = claims.some((it) => it.is === 'no-quorum' || ('absent' in it && it.absent));
  const hasOnlyHints = reachable.length > 0 && reachable.every(({ owner }) => owner);
  const isHeard =
    has(claims, 'succeeded', 'succeeded-but-lost', 'survived', 'returned', 'pending') ||
    has(claims, 'rejected', 'via-down', 'timed-out', 'interrupted');
  return {
    'omitted: the outcome': kind && !isHeard,
    'omitted: the value that survived the delete':
      isCurrent && kind === 'delete' && outcome === 'ok' && run.newest.some((it) => !it.deleted),
    'omitted: the holders': copies.length > 0 && !has(claims, 'stored', 'fate-unreported'),
    'omitted: that no holder can be reached': isCurrent && !reachable[0] && !isAbsenceTold,
    'omitted: that only hints can be reached':
      isCurrent && outcome === 'ok' && hasOnlyHints && !has(claims, 'only-hinted'),
    'omitted: the meaning of a timeout':
      isCurrent && outcome === 'timeout' && reachable[0] && !has(claims, 'uncertain', 'read-since'),
  };
}

/** A node that has a version from a mechanism must be named with it. */
function unnamedRecoveries(run: Replay, claims: readonly Claim[]): string[] {
  const recovered = claims.flatMap((it) =>
    it.is === 'recovered' ? it.to : it.is === 'kept-own-hint' ? it.nodes : [],
  );
  const { moved_ms } = run.whatIf;
  const writes = run.ops.filter(({ kind, key }) => kind !== 'get' && key === run.key);
  const hasLostAcknowledgement = (name: string, id: string): boolean =>
    run.events.some(
      ({ kind, op, at_ms, text }) =>
        kind === 'lost' &&
        op === id &&
        at_ms >= moved_ms &&
        text.startsWith(`${name} sent`) &&
        text.includes('a write acknowledgement'),
    );
  const mayBeWritten = (name: string): boolean =>
    writes.some(
      ({ id, answers, outcome, started_ms, latency_ms = 0 }) =>
        answers.some(({ node, at_ms }) => node === name && at_ms >= moved_ms) ||
        hasLostAcknowledgement(name, id) ||
        (outcome === 'timeout' && started_ms + latency_ms >= moved_ms),
    );
  return (
    run.names
      .filter((name) => !recovered.includes(name) && !mayBeWritten(name))
      // A crash can bring back the older version on a node's disk.
      .filter((name) => run.status(name) !== 'down')
      .filter((name) => hasGained(run, name, run.at(moved_ms), run.nodes))
      .flatMap((name) => {
        // The log has every read repair that departs. One that has brought nothing needs no name.
        const delivery = run.deliveries.find(
          ({ kind, to, at_ms }) =>
            to === name &&
            (kind !== 'read-repair' || hasGained(run, name, run.at(at_ms - MARGIN_MS), run.nodes)),
        );
        return delivery ? `unnamed: ${delivery.kind} at ${name}` : [];
      })
  );
}

/** If a replica lacks a version that another node stores, and no hint can bring it, its repair must be named. */
function unnamedRepairs(run: Replay, claims: readonly Claim[]): string[] {
  if (!run.key || run.newest.every(({ deleted }) => deleted)) return [];
  if (has(claims, 'can-repair', 'not-reached', 'awaits-request')) return [];
  const isOpen = (name: string): boolean =>
    run.newest.some((version) => {
      const copies = run.copiesOf([version]);
      const isHinted = copies.some(({ node, owner }) => owner === name && run.isReachable(node));
      const stores = copies.flatMap(({ node, owner }) => (owner ? [] : node));
      return stores.length > 0 && !stores.includes(name) && !isHinted;
    });
  // A workload's latest write may still be on its way.
  if (run.later.some((nodes) => run.hasLaterRequests(nodes))) return [];
  const open = run.replicas().filter((name) => isOpen(name) && !run.suffered(name, 'leave'));
  return open.map((name) => `unnamed: the repair of ${name}`);
}

/** Lists who stores which of the key's present versions, or what has superseded them. */
function placesOfKey(run: Replay, nodes: Nodes): string[] {
  return copiesIn(nodes, run.key).flatMap(({ node, owner, versions }) =>
    run.newest
      .filter((old) => versions.some((one) => descends(one, old)))
      .map((old) => `${node} ${owner ? `keeps for ${owner}` : 'stores'} ${run.idOf(old)}`),
  );
}

/** Lists the membership that each node knows, and which of the present keys it stores. */
function placesOfRing(run: Replay, nodes: Nodes): string[] {
  const present = new Set(Object.values(run.nodes).flatMap(({ keys }) => Object.keys(keys)));
  return Object.entries(nodes).flatMap(([name, { members = [], keys }]) => [
    ...members.map((member) => `${name} knows ${member}`),
    ...Object.keys(keys).flatMap((key) => (present.has(key) ? `${name} stores ${key}` : [])),
  ]);
}

/**
 * Returns the changes of the next minute to what the picture shows, unless they are at nodes for
 * which the account has said "not yet". Later requests and collected tombstones do not count.
 */
export function unannouncedChanges(run: Replay, awaited: readonly string[] = []): string[] {
  const placesIn = (nodes: Nodes): string[] => (run.key ? placesOfKey : placesOfRing)(run, nodes);
  const present = new Set(placesIn(run.nodes));
  const isCollectable = run.key !== '' && run.newest.every(({ deleted }) => deleted);
  for (const nodes of run.later) {
    if (run.hasLaterRequests(nodes)) break;
    const later = new Set(placesIn(nodes));
    const changes = [
      ...[...later].filter((place) => !present.has(place)),
      ...[...present].flatMap((place) =>
        later.has(place) || isCollectable ? [] : `${place} no more`,
      ),
    ].filter((change) => !awaited.includes(change.split(' ')[0] ?? ''));
    if (changes.length > 0) return [`too early: later ${changes.slice(0, 3).join(', ')}`];
  }
  return [];
}
