/** The sentences about who stores a version of the key in the picture, and what follows. */

import type { Version } from '../engine/types';
import {
  areAbsent,
  type Clause,
  clause,
  isQuoted,
  list,
  type Reading,
  versionsNamed,
} from './oracle-clause.test-support';
import { isLost, lastAcknowledged } from './oracle-requests.test-support';
import { copiesIn, descends, MARGIN_MS, same, type Witness } from './oracle-witness.test-support';

const hasLoss = (run: Witness): boolean => {
  const write = lastAcknowledged(run);
  return write ? write.kind === 'put' && isLost(run, write) : run.hasEarlierLoss;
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
  if (what.startsWith('the older')) {
    const isRevived = run.ops.some(
      (op) => op.key === run.key && op.kind === 'delete' && isLost(run, op),
    );
    const isOlder = newest.length === 1 && (hasLoss(run) || isRevived);
    return isOlder && isQuoted(what.slice(18), newest[0]?.value) ? newest : undefined;
  }
  const stored = newest.filter((one) => run.copiesOf([one]).some(({ owner }) => !owner)).length;
  const isSingle = newest.length === 1;
  const isDeleted = Boolean(newest[0]?.deleted);
  const fits = {
    'the newest version': isSingle && !isDeleted && !(lastAcknowledged(run) && hasLoss(run)),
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
  reading.isPlaced = true;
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

/** A sentence whose last group, or the one at `index`, names its version. Siblings may have equal values. */
const about = (pattern: string, check: Clause[1], index = -1): Clause =>
  clause(pattern, (reading, ...groups) => {
    const words = groups.at(index) || 'it';
    const named = versionsNamed(reading, words);
    if (words === 'it') return check(reading, ...groups);
    const holds = (one: Version): boolean => check({ ...reading, it: [one] }, ...groups);
    return words === 'them' ? named.every(holds) : named.some(holds);
  });

const WHAT =
  '(it|its tombstone|a (?:version|tombstone) that the read lacks|the older version “.*”|(?:the newest version|the tombstone|concurrent versions|one version) of <key>)';
const OPENING = '(Yet |So far, |That is stale: |)';
const HINTS = '(?:a hint|hints) (?:for <nodes>|until <nodes> returns?)';
const ENDING = '((?:, but another write has superseded it)?)';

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
    const isStored = it.some((one) => run.isAmong(run.newest, one));
    // Under last write wins, the timestamp decides, even between concurrent clocks.
    const before = run.at((run.request?.started_ms ?? 0) - MARGIN_MS);
    const hasLaterStamp =
      run.settings.versioning === 'last-write-wins' &&
      run.copiesOf(run.newest, before).length === 0;
    return !isStored && run.newest.length > 0 && (hasLaterStamp || own.every(isBelow));
  }),
  clause('No node has anything newer', ({ run }) =>
    run.newest.every((one) => one.deleted || run.isAmong(run.request?.versions ?? [], one)),
  ),
  clause('A concurrent version exists only as a hint', ({ run }) =>
    run.newest.some((one) => run.copiesOf([one]).every(({ owner }) => owner)),
  ),
  clause(
    '<nodes> ha(?:s|ve) (concurrent versions|a concurrent tombstone|a concurrent version with the same value|the concurrent version “.*”)(?:, so <key> has siblings)?',
    (reading, names, what) => {
      const { run, it } = reading;
      const besides = (own: Version[]) => run.newest.filter((one) => !run.isAmong(own, one));
      // A write that was forwarded again and again has made its own siblings.
      const others = besides(besides(it)[0] ? it : (run.request?.versions ?? []));
      const isEqual = ({ value }: Version) => it.some((one) => one.value === value);
      const named = what.endsWith('same value')
        ? others.filter(isEqual)
        : versionsNamed(reading, what);
      const isNamed = what.endsWith('versions')
        ? others.length > 1
        : others.every((one) => run.isAmong(named, one));
      reading.it = others;
      return isNamed && same(list(names), holdersOf(reading));
    },
  ),
  about('<nodes> lacks? (that version|the tombstone|the version “.*”)', (reading, names) =>
    list(names).every((name) => reading.run.replicas().includes(name) && !storesIt(reading, name)),
  ),
  clause('<nodes> lacks? every version', (reading, names) =>
    list(names).every(
      (name) =>
        reading.run.replicas().includes(name) &&
        !storesIt({ ...reading, it: reading.run.newest }, name),
    ),
  ),
  clause('<nodes> lacks? some versions', (reading, names) =>
    list(names).every((name) =>
      reading.run.newest.some((one) => !storesIt({ ...reading, it: [one] }, name)),
    ),
  ),
  clause(
    'No node stores <key>: it was deleted, and its tombstones have been collected',
    ({ run }) => !copiesIn(run.nodes, run.key)[0] && lastAcknowledged(run)?.kind === 'delete',
  ),
  clause(
    '<nodes> <absent>, but has no old copy to bring back',
    (reading, name, how) =>
      areAbsent(reading, name, how) && !copiesIn(reading.run.nodes, reading.run.key)[0],
  ),
  clause(
    'No node has reported a copy(?: of <key>)?(?:, but <nodes> ha(?:s|ve) not reported since)?',
    (reading, silent) =>
      holdersOf(reading).every(
        (name) => list(silent).includes(name) || reading.run.status(name) === 'down',
      ),
  ),
  clause(
    '<nodes> ha(?:s|ve) delivered (?:its hint|their hints) to <nodes>',
    (reading, holders, owners) =>
      list(owners).every((name) => storesIt(reading, name)) &&
      reading.run
        .copiesOf(reading.it)
        .every(({ node, owner }) => !owner || !list(holders).includes(node)),
  ),
  clause('(?:That was stale, and a|A) write has followed', ({ run, text }) => {
    const { request } = run;
    const isNew = run.newest.some((one) => !run.isAmong(request?.versions ?? [], one));
    return isNew && text.includes('was stale') === Boolean(request?.stale);
  }),
  clause('The cart has (.+) again, despite the checkout', ({ run }, items) =>
    list(items).every((item) =>
      [run.newest, run.ops.flatMap((op) => (op.kind === 'get' ? op.versions : []))].every((all) =>
        all.some(({ value }) => String(value).split(',').includes(item)),
      ),
    ),
  ),
  clause('<node> is not a replica of <key>', ({ run }, name) => !run.replicas().includes(name)),
  about(
    '<nodes> <absent>, so (?:a read|reads) can miss <it> until (?:(?:one of them|<nodes>) returns|a hint is delivered)',
    (reading, names, how, _, awaited) =>
      areAbsent(reading, names, how) &&
      same(list(names), holdersOf(reading)) &&
      list(awaited).every((name) => list(names).includes(name)),
    2,
  ),
  about(
    'No reachable replica has <it>(?:, so a read can miss it( until (?:the|a) hint is delivered)?)?',
    (reading, _, until) => {
      const holders = holdersOf(reading);
      const reachable = holders.filter(reading.run.isReachable);
      const lacking = until ? holders : reachable;
      return reachable.length > 0 && !lacking.some((name) => storesIt(reading, name));
    },
    0,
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
        // An owner may store a sibling of what its hint keeps.
        list(owners).every((name) =>
          hints.some(
            ({ owner, versions }) =>
              owner === name && versions.some((one) => !storesIt({ ...reading, it: [one] }, name)),
          ),
        ) &&
        areHintsDelivered(run, it, list(owners))
      );
    },
  ),
  clause(
    '<nodes> lost (?:its copy with its disk|their copies with their disks), and needs? a repair',
    (reading, names) =>
      list(names).every(
        (name) =>
          isUncovered(reading, name) &&
          reading.run.suffered(name, 'erase') &&
          reading.run.erasedCopies(name)?.length !== 0,
      ),
  ),
  about(
    '<nodes> lacks? <it>, and no node has a hint for (?:them|<node>)',
    (reading, names, _, again) =>
      [names, ''].includes(again) && list(names).every((name) => isUncovered(reading, name)),
    1,
  ),
  about('Across the partition, a read at <nodes> can miss <it>', (reading, names) => {
    const { run } = reading;
    const sources = holdersOf(reading).filter(run.isReachable);
    const mayRespond =
      (name: string) =>
      (other: string): boolean =>
        run.isReachable(other) && !run.areSeparated(name, other) && run.mayCount(other);
    return list(names).every(
      (name) =>
        sources.every((one) => run.areSeparated(one, name)) &&
        run.names.filter(mayRespond(name)).length >= run.ring.r,
    );
  }),
  clause(
    'Across the partition, a read at <nodes> fails',
    ({ run }, names) => run.ring.cuts.length > 0 && run.wouldFail('get', list(names)),
  ),
  clause('It will send its hint when it returns, which does no harm', (reading) => {
    const { run, it, text } = reading;
    const holder = /(\w+) is [\w ]+\. It will send/.exec(text)?.[1];
    const owners = run.copiesOf(it).flatMap(({ node, owner }) => (node === holder && owner) || []);
    const spent = owners.filter((name) => storesIt(reading, name));
    return spent.length > 0 && areHintsDelivered(run, it, spent);
  }),
  about('<nodes> <absent>, but <nodes> can still serve <it>', (reading, names, how, servers) => {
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
