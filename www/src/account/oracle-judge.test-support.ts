/** Judges every sentence of an account against the run, and then what the account has left unsaid. */

import { type Reading, verdictOf } from './oracle-clause.test-support';
import { COPY_CLAUSES } from './oracle-copies.test-support';
import { hasGained, RECOVERY_CLAUSES } from './oracle-recovery.test-support';
import { REQUEST_CLAUSES } from './oracle-requests.test-support';
import { RING_CLAUSES } from './oracle-ring.test-support';
import { copiesIn, descends, type Nodes, type Witness } from './oracle-witness.test-support';

const CLAUSES = [...RECOVERY_CLAUSES, ...REQUEST_CLAUSES, ...COPY_CLAUSES, ...RING_CLAUSES];

/** Returns what is wrong with an account. A sentence that no clause knows is wrong. */
export function accountFlaws(run: Witness, text: string): string[] {
  const { request } = run;
  const it = request && request.kind !== 'get' ? run.madeBy(request) : run.newest;
  const reading: Reading = { run, text, it, recovered: [], awaited: [] };
  const flaws = text.split(/(?<=\.) (?=[A-Z\d])/).flatMap((sentence) => {
    const verdict = verdictOf(CLAUSES, reading, sentence.replace(/\.$/, ''));
    return verdict ? [] : `${verdict === false ? 'false' : 'unknown'}: ${sentence}`;
  });
  if (text.split(' ').length > 45) flaws.push('too long');
  if (request?.outcome === 'pending') flaws.push('too early: the client still waits');
  return [
    ...flaws,
    ...unnamedRecoveries(reading),
    ...unnamedRepairs(reading),
    ...unannouncedChanges(run, reading.awaited),
  ];
}

/** A node that has a version from a mechanism must be named with it. */
function unnamedRecoveries({ run, recovered }: Reading): string[] {
  const { moved_ms } = run.whatIf;
  const writes = run.ops.filter(({ kind, key }) => kind !== 'get' && key === run.key);
  const mayBeWritten = (name: string): boolean =>
    writes.some(
      ({ answers, outcome, started_ms, latency_ms = 0 }) =>
        answers.some(({ node, at_ms }) => node === name && at_ms >= moved_ms) ||
        (outcome === 'timeout' && started_ms + latency_ms >= moved_ms),
    );
  return (
    run.names
      .filter((name) => !recovered.includes(name) && !mayBeWritten(name))
      // A crash can bring back the older version on a node's disk.
      .filter((name) => run.status(name) !== 'down')
      .filter((name) => hasGained(run, name, run.at(moved_ms), run.nodes))
      .flatMap((name) => {
        const delivery = run.deliveries.find(({ to }) => to === name);
        return delivery ? `unnamed: ${delivery.kind} at ${name}` : [];
      })
  );
}

/** If a replica lacks a version that another node stores, and no hint can bring it, its repair must be named. */
function unnamedRepairs({ run, text }: Reading): string[] {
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
function placesOfKey(run: Witness, nodes: Nodes): string[] {
  return copiesIn(nodes, run.key).flatMap(({ node, owner, versions }) =>
    run.newest
      .filter((old) => versions.some((one) => descends(one, old)))
      .map((old) => `${node} ${owner ? `keeps for ${owner}` : 'stores'} ${run.idOf(old)}`),
  );
}

/** Lists the membership that each node knows, and which of the present keys it stores. */
function placesOfRing(run: Witness, nodes: Nodes): string[] {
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
export function unannouncedChanges(run: Witness, awaited: readonly string[] = []): string[] {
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
