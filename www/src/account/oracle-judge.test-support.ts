/** Judges every sentence of an account against the run, and then what the account has left unsaid. */

import type { Version } from '../engine/types';
import { plainText } from '../state/node-marks';
import { type Clause, type Reading, verdictOf } from './oracle-clause.test-support';
import { COPY_CLAUSES } from './oracle-copies.test-support';
import { HARM_CLAUSES, untoldHarm } from './oracle-harm.test-support';
import { hasGained, RECOVERY_CLAUSES } from './oracle-recovery.test-support';
import { Replay } from './oracle-replay.test-support';
import { REQUEST_CLAUSES } from './oracle-requests.test-support';
import { RING_CLAUSES } from './oracle-ring.test-support';
import {
  copiesIn,
  descends,
  MARGIN_MS,
  type Nodes,
  type Witness,
} from './oracle-witness.test-support';

const OF_ONE_MOMENT = [...HARM_CLAUSES, ...REQUEST_CLAUSES, ...COPY_CLAUSES];
const ALL = [...RECOVERY_CLAUSES, ...OF_ONE_MOMENT, ...RING_CLAUSES];
/** Only several faults together take more than about 45. */
const WORDS_MAX = 75;

/**
 * Returns what is wrong with an account. A sentence that no clause knows is wrong. Only a replay can
 * tell whether the account came too early, and what it says of recoveries and of the whole ring.
 */
export function accountFlaws(run: Witness, marked: string): string[] {
  const { request } = run;
  const text = plainText(marked);
  const it = request && request.kind !== 'get' ? run.madeBy(request) : run.newest;
  const reading: Reading = { run, text, it, absent: [], recovered: [], awaited: [] };
  const clauses = (run instanceof Replay ? ALL : OF_ONE_MOMENT) as Clause[];
  const sentences = text.split(/(?<=\.) (?=[A-Z\d])/);
  const flaws = sentences.flatMap((sentence) => {
    const verdict = verdictOf(clauses, reading, sentence.replace(/\.$/, ''));
    return verdict ? [] : `${verdict === false ? 'false' : 'unknown'}: ${sentence}`;
  });
  if (text.split(' ').length > WORDS_MAX) flaws.push('too long');
  if (/^[^A-Z\d]|\s\s|[^.]$/.test(text)) flaws.push('malformed');
  flaws.push(...untoldHarm(run, sentences), ...untoldFate(reading, it));
  if (!(run instanceof Replay)) return flaws;
  if (request?.outcome === 'pending') flaws.push('too early: the client still waits');
  return [
    ...flaws,
    ...unnamedRecoveries({ ...reading, run }),
    ...unnamedRepairs({ ...reading, run }),
    ...unannouncedChanges(run, reading.awaited),
  ];
}

/** Returns what an account omits of its request, and of the versions that it is about. */
function untoldFate(
  { run, text, isHeard, isPlaced, absent }: Reading,
  versions: Version[],
): string[] {
  const { kind, outcome } = run.request ?? {};
  const copies = kind === 'get' ? [] : run.copiesOf(versions);
  const reachable = copies.filter(({ node }) => run.isReachable(node));
  const isCurrent =
    kind && copies.length > 0 && outcome !== 'pending' && !text.includes('superseded');
  const hasOnlyHints = reachable.length > 0 && reachable.every(({ owner }) => owner);
  const omissions = {
    'the outcome': kind && !isHeard,
    'the holders': copies.length > 0 && !isPlaced,
    'that no holder can be reached':
      isCurrent && !reachable[0] && !absent[0] && !text.includes('now fail'),
    'that only hints can be reached':
      isCurrent && outcome === 'ok' && hasOnlyHints && !text.includes('No reachable replica'),
    'the meaning of a timeout':
      isCurrent && outcome === 'timeout' && reachable[0] && !text.includes('“unknown”'),
  };
  return Object.entries(omissions).flatMap(([what, isOmitted]) =>
    isOmitted ? `omitted: ${what}` : [],
  );
}

/** A node that has a version from a mechanism must be named with it. */
function unnamedRecoveries({ run, recovered }: Reading<Replay>): string[] {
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
function unnamedRepairs({ run, text }: Reading<Replay>): string[] {
  if (!run.key || run.newest.every(({ deleted }) => deleted)) return [];
  if (/Anti-entropy (can|has not)|transfer has not|waits? for (read repair|a write)/.test(text))
    return [];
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
