/** The sentences about who stores a version of the key in the picture, and what follows. */

import type { Version } from '../engine/types';
import { areAbsent, type Clause, clause, list, type Reading } from './oracle-clause.test-support';
import { isLost, lastAcknowledged } from './oracle-requests.test-support';
import { copiesIn, descends, same, type Witness } from './oracle-witness.test-support';

const unique = (run: Witness, versions: Version[]): number => new Set(versions.map(run.idOf)).size;

const hasLoss = (run: Witness): boolean => {
  const write = lastAcknowledged(run);
  return write?.kind === 'put' && isLost(run, write);
};

/** Returns the versions that some words stand for, or nothing if they misname them. */
function versionsCalled({ run, it }: Reading, what: string): Version[] | undefined {
  const { newest, request } = run;
  if (what === 'it') return it;
  if (what === 'its tombstone') return it.every(({ deleted }) => deleted) ? it : undefined;
  if (what.endsWith('the read lacks')) {
    const read = request?.versions ?? [];
    // A read lacks a tombstone only if it has returned what that deleted.
    const missed = newest.filter(
      (one) =>
        !run.isAmong(read, one) &&
        (!one.deleted || read.some((old) => !old.deleted && descends(one, old))),
    );
    const isTombstone = missed.every(({ deleted }) => deleted);
    return isTombstone === what.includes('tombstone') ? missed : undefined;
  }
  const stored = unique(
    run,
    newest.filter((one) => run.copiesOf([one]).some(({ owner }) => !owner)),
  );
  const isSingle = newest.length === 1;
  const isDeleted = Boolean(newest[0]?.deleted);
  const fits = {
    'the newest version': isSingle && !isDeleted && !hasLoss(run),
    'an older version': isSingle && !isDeleted && hasLoss(run),
    'the tombstone': isSingle && isDeleted,
    'concurrent versions': newest.length > 1 && stored !== 1,
    'one version': newest.length > 1 && stored === 1,
  }[what.split(' of ')[0] ?? ''];
  return fits ? newest : undefined;
}

interface Placement {
  opening: string;
  what: string;
  stores: string;
  holders: string;
  /** The replicas that the hints are for, in one of two phrasings. */
  owners: string;
  awaited: string;
  ending: string;
}

function isPlacement(reading: Reading, said: Placement): boolean {
  const { run } = reading;
  const versions = versionsCalled(reading, said.what);
  if (!versions) return false;
  reading.it = versions;
  const copies = run.copiesOf(versions);
  const hints = copies.filter(({ owner }) => owner);
  const awaited = list(said.awaited);
  const isSuperseded = !versions.some((one) => run.isAmong(run.newest, one));
  return (
    (said.opening !== 'That is stale: ' || run.request?.stale === true) &&
    isSuperseded === said.ending.includes('superseded') &&
    same(
      list(said.stores),
      copies.flatMap(({ node, owner }) => (owner ? [] : node)),
    ) &&
    same(
      list(said.holders),
      hints.map(({ node }) => node),
    ) &&
    same(
      [...list(said.owners), ...awaited],
      hints.map(({ owner }) => owner),
    ) &&
    awaited.every(run.isAbsent) &&
    (awaited.length === 0 || areHintsDelivered(run, versions, awaited))
  );
}

/** Whether hints reach these replicas, and are dropped, once the faults have ended. */
const areHintsDelivered = (run: Witness, versions: Version[], owners: string[]): boolean =>
  run.comesTrue((nodes) =>
    run.copiesOf(versions, nodes).every(({ owner }) => !owners.includes(owner)),
  );

const holdersOf = ({ run, it }: Reading): string[] => run.copiesOf(it).map(({ node }) => node);

const storesIt = ({ run, it }: Reading, name: string): boolean =>
  run.copiesOf(it).some(({ node, owner }) => node === name && !owner);

/** Whether a replica has neither the version, nor a hint that waits for it. */
const isUncovered = ({ run, it }: Reading, name: string): boolean =>
  run.replicas().includes(name) &&
  run.copiesOf(it).every(({ node, owner }) => (owner || node) !== name);

/** Returns the copies of the key that a node had just before it lost its disk. */
const erasedCopies = ({ run }: Reading, name: string) =>
  run.actions
    .filter(({ kind, nodes }) => kind === 'erase' && nodes.includes(name))
    .flatMap(({ from_ms }) => copiesIn(run.at(from_ms - 1e-4), run.key))
    .filter(({ node }) => node === name);

const WHAT =
  '(it|its tombstone|a (?:version|tombstone) that the read lacks|(?:the newest version|an older version|the tombstone|concurrent versions|one version) of <key>)';
const OPENING = '(Yet |That is stale: |)';
const HINTS = '(?:a hint|hints) (?:for <nodes>|until <nodes> returns?)';
const ENDING =
  '((?:, unless that is an equal write’s copy)?(?:, but another write has superseded it)?)';

export const COPY_CLAUSES: Clause[] = [
  clause(
    `${OPENING}<nodes> stores? ${WHAT}(?:, and <nodes> keeps? ${HINTS})?${ENDING}`,
    (reading, opening, stores, what, holders, owners, awaited, ending) =>
      isPlacement(reading, { opening, stores, what, holders, owners, awaited, ending }),
  ),
  clause(
    `${OPENING}<nodes> keeps? ${WHAT} as ${HINTS}${ENDING}`,
    (reading, opening, holders, what, owners, awaited, ending) =>
      isPlacement(reading, { opening, stores: '', what, holders, owners, awaited, ending }),
  ),
  clause('No node stores it(?: any more| so far)?', ({ it }) => it.length === 0),
  clause('No node stores <key>', ({ run }) => copiesIn(run.nodes, run.key).length === 0),
  clause('Another write has superseded it', ({ run, it }) => {
    const own = run.request?.versions ?? [];
    const isBelow = (old: Version): boolean => run.newest.some((one) => descends(one, old));
    return it.length === 0 && run.newest.length > 0 && own.every(isBelow);
  }),
  clause('No node has anything newer', ({ run }) =>
    run.newest.every((one) => one.deleted || run.isAmong(run.request?.versions ?? [], one)),
  ),
  clause('A concurrent version exists only as a hint', ({ run }) =>
    run.newest.some((one) => run.copiesOf([one]).every(({ owner }) => owner)),
  ),
  clause(
    '<nodes> ha(?:s|ve) a concurrent version, which reads will return as a sibling',
    ({ run, it }, names) => {
      const others = run.newest.filter((one) => !run.isAmong(it, one));
      const holders = run.copiesOf(others).map(({ node }) => node);
      return same(list(names), holders);
    },
  ),
  clause('<node> is not a replica of <key>', ({ run }, name) => !run.replicas().includes(name)),
  clause(
    '<nodes> <absent>, so (?:a read|reads) can miss it until (?:one of them|<node>) returns',
    (reading, names, how, awaited) =>
      areAbsent(reading, names, how) &&
      same(list(names), holdersOf(reading)) &&
      [names, ''].includes(awaited),
  ),
  clause(
    'No reachable replica has it, so a read can miss it until (?:the|a) hint is delivered',
    (reading) => {
      const reachable = holdersOf(reading).filter(reading.run.isReachable);
      return reachable.length > 0 && !reachable.some((name) => storesIt(reading, name));
    },
  ),
  clause(
    '<nodes> <absent>, so the hints? cannot reach <nodes> for now',
    (reading, names, how, owners) => {
      const { run, it } = reading;
      const hints = run.copiesOf(it).filter(({ owner }) => list(owners).includes(owner));
      return (
        areAbsent(reading, names, how) &&
        same(
          list(names),
          hints.map(({ node }) => node),
        ) &&
        !list(owners).some((name) => storesIt(reading, name)) &&
        areHintsDelivered(run, it, list(owners))
      );
    },
  ),
  clause(
    '<nodes> lost the hints? for <nodes> with (?:its disk|their disks), so <nodes> needs? a repair',
    (reading, holders, owners, needy) =>
      owners === needy &&
      list(owners).every((name) => isUncovered(reading, name)) &&
      list(holders).every((name) =>
        erasedCopies(reading, name).some(({ owner }) => list(owners).includes(owner)),
      ),
  ),
  clause(
    '<nodes> lost (?:its copy with its disk|their copies with their disks), and needs? a repair',
    (reading, names) =>
      list(names).every((name) => isUncovered(reading, name) && erasedCopies(reading, name)[0]),
  ),
  clause(
    '<nodes> lacks? it, and no node has a hint for (?:them|<node>)',
    (reading, names, again) =>
      [names, ''].includes(again) && list(names).every((name) => isUncovered(reading, name)),
  ),
  clause('Across the partition, a read at <nodes> can miss it', (reading, names) => {
    const { run } = reading;
    const sources = holdersOf(reading).filter(run.isReachable);
    return list(names).every((name) => sources.every((one) => run.areSeparated(one, name)));
  }),
  clause('It will send its hint when it returns, which does no harm', (reading) => {
    const { run, it, text } = reading;
    const holder = /(\w+) is [\w ]+\. It will send/.exec(text)?.[1];
    const owners = run.copiesOf(it).flatMap(({ node, owner }) => (node === holder && owner) || []);
    const spent = owners.filter((name) => storesIt(reading, name));
    return spent.length > 0 && areHintsDelivered(run, it, spent);
  }),
  clause('<nodes> <absent>, but <nodes> can still serve it', (reading, names, how, servers) => {
    const { run } = reading;
    const serving = list(servers);
    return (
      areAbsent(reading, names, how) &&
      serving.length >= run.ring.r &&
      serving.every(
        (name) =>
          run.isReachable(name) &&
          storesIt(reading, name) &&
          !serving.some((other) => run.areSeparated(name, other)),
      )
    );
  }),
  clause('<nodes> <absent>', areAbsent),
];
