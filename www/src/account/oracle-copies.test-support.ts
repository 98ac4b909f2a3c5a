/** Checks the claims about who stores a version of the key in the picture, and what follows. */

import type { Version } from '../engine/types';
import { type Check, type Checks, isSameValue, type Reading } from './oracle-reading.test-support';
import { isLost, lastAcknowledged } from './oracle-requests.test-support';
import { copiesIn, descends, MARGIN_MS, same, type Witness } from './oracle-witness.test-support';
import type { Mention } from './phrases';
import type { COPY_WORDS, Stored } from './words-copies';

/** Returns the versions that a claim is about, or false if it misnames them. */
function versionsCalled({ what, value }: Stored, { run, it }: Reading): Version[] | false {
  const { newest, request } = run;
  if (what === 'write' || what === 'delete')
    return (what === 'write' || it.every(({ deleted }) => deleted)) && it;
  if (what === 'missed version' || what === 'missed tombstone') {
    const read = request?.versions ?? [];
    // A read lacks a tombstone only if it has returned what that deleted.
    const missed = newest.filter(
      (one) =>
        !run.isAmong(read, one) &&
        (!one.deleted || read.some((old) => !old.deleted && descends(one, old))),
    );
    return missed.every(({ deleted }) => deleted) === (what === 'missed tombstone') && missed;
  }
  const only = newest.length === 1 ? newest[0] : undefined;
  const write = lastAcknowledged(run);
  const isLastLost = write?.kind === 'put' && isLost(run, write);
  const isRevived = run.ops.some(
    (op) => op.key === run.key && op.kind === 'delete' && isLost(run, op),
  );
  const isOlder = isLastLost || isRevived || (!write && run.hasEarlierLoss);
  const stored = newest.filter((one) => run.copiesOf([one]).some(({ owner }) => !owner)).length;
  const fits = {
    newest: only && !only.deleted && !isLastLost,
    older: only && isOlder && isSameValue(value, only.value),
    tombstone: only?.deleted,
    siblings: newest.length > 1 && stored !== 1,
    'one sibling': newest.length > 1 && stored === 1,
  };
  return fits[what] ? newest : false;
}

function isStored(claim: Stored, reading: Reading): boolean {
  const { run } = reading;
  const { owners, despite } = claim;
  const versions = versionsCalled(claim, reading);
  if (!versions) return false;
  reading.it = versions;
  const copies = run.copiesOf(versions);
  const stores = copies.flatMap(({ node, owner }) => (owner ? [] : node));
  const holders = copies.flatMap(({ node, owner }) => (owner ? node : []));
  const hinted = copies.flatMap(({ owner }) => owner || []);
  const isOnlyHinted = (one: Version): boolean => run.copiesOf([one]).every(({ owner }) => owner);
  const isWaiting = claim.isWaiting && owners.length > 0;
  return (
    (despite === 'stale'
      ? run.request?.stale === true
      : !despite || despite === run.request?.outcome) &&
    Boolean(claim.isSuperseded) !== versions.some((one) => run.isAmong(run.newest, one)) &&
    (!claim.hasHintedSibling || run.newest.some(isOnlyHinted)) &&
    same(claim.nodes, stores) &&
    same(claim.holders, holders) &&
    same(owners, hinted) &&
    (!isWaiting || (owners.every(run.isAbsent) && areHintsDelivered(reading, owners)))
  );
}

/** Whether hints reach these replicas, and are dropped, once the faults have ended. */
const areHintsDelivered = ({ run, it }: Reading, owners: string[]): boolean =>
  run.comesTrue((nodes) => run.copiesOf(it, nodes).every(({ owner }) => !owners.includes(owner)));

const holdersOf = ({ run, it }: Reading): string[] => run.copiesOf(it).map(({ node }) => node);

const stores = (run: Witness, name: string, versions: Version[]): boolean =>
  run.copiesOf(versions).some(({ node, owner }) => node === name && !owner);

const lacks = (run: Witness, name: string, versions: Version[]): boolean =>
  run.replicas().includes(name) && !stores(run, name, versions);

/** Whether a replica has neither the version, nor a hint that waits for it. */
const isUncovered = ({ run, it }: Reading, name: string): boolean =>
  lacks(run, name, it) && run.copiesOf(it).every(({ owner }) => owner !== name);

/** Runs a check on the version that its claim mentions. Siblings may have equal values. */
const about =
  <Of extends { it: Mention }>(check: Check<Of>): Check<Of> =>
  (claim, reading) => {
    const { it } = claim;
    const holds = (one: Version): boolean => check(claim, { ...reading, it: [one] });
    if (it === 'it') return check(claim, reading);
    if (it === 'them') return reading.it.every(holds);
    if (it === 'that version') return reading.it.some(holds);
    const all = copiesIn(reading.run.nodes, reading.run.key).flatMap(({ versions }) => versions);
    return all.some((one) => isSameValue(it.value, one.value) && holds(one));
  };

export const COPY_CHECKS: Checks<typeof COPY_WORDS> = {
  stored: isStored,
  siblings({ holders, versions: [named, more], isEqual }, reading) {
    const { run, it } = reading;
    const besides = (own: Version[]) => run.newest.filter((one) => !run.isAmong(own, one));
    // A write that was forwarded again and again has made its own siblings.
    const others = besides(besides(it)[0] ? it : (run.request?.versions ?? []));
    const isNamed = ({ value }: Version): boolean =>
      isSameValue(named?.value, value) && (!isEqual || it.some((one) => one.value === value));
    reading.it = others;
    return (more ? others.length > 1 : others.every(isNamed)) && same(holders, holdersOf(reading));
  },
  'not-stored': (_, { it }) => it.length === 0,
  'no-copy': ({ isCollected }, { run }) =>
    !copiesIn(run.nodes, run.key)[0] && (!isCollected || lastAcknowledged(run)?.kind === 'delete'),
  unreported: ({ silent }, reading) =>
    holdersOf(reading).every((it) => silent.includes(it) || reading.run.status(it) === 'down'),
  superseded(_, { run, it }) {
    const own = run.request?.versions ?? [];
    const isBelow = (old: Version): boolean => run.newest.some((one) => descends(one, old));
    const isNewest = it.some((one) => run.isAmong(run.newest, one));
    // Under last write wins, the timestamp decides, even between concurrent clocks.
    const before = run.at((run.request?.started_ms ?? 0) - MARGIN_MS);
    const hasLaterStamp =
      run.settings.versioning === 'last-write-wins' &&
      run.copiesOf(run.newest, before).length === 0;
    return !isNewest && run.newest.length > 0 && (hasLaterStamp || own.every(isBelow));
  },
  'nothing-newer': (_, { run }) =>
    run.newest.every((one) => one.deleted || run.isAmong(run.request?.versions ?? [], one)),
  absent: ({ absent }) => absent.nodes.length > 0,
  'no-old-copy': (_, { run }) => !copiesIn(run.nodes, run.key)[0],
  'not-replica': ({ node }, { run }) => !run.replicas().includes(node),
  'out-of-reach': about(
    ({ absent, replicas }, reading) =>
      same(absent.nodes, holdersOf(reading)) &&
      replicas.every((name) => stores(reading.run, name, reading.it)),
  ),
  'only-hinted': about(({ absent }, reading) => {
    const { run, it } = reading;
    const holders = holdersOf(reading);
    const reachable = holders.filter(run.isReachable);
    return (
      reachable.length > 0 && !(absent ? reachable : holders).some((name) => stores(run, name, it))
    );
  }),
  stranded({ absent, owners }, reading) {
    const { run, it } = reading;
    const hints = run.copiesOf(it).filter(({ owner }) => owners.includes(owner));
    // An owner may store a sibling of what its hint keeps.
    const needed = hints.flatMap(({ owner, versions }) =>
      versions.every((one) => stores(run, owner, [one])) ? [] : owner,
    );
    const holders = hints.map(({ node }) => node);
    return (
      same(absent.nodes, holders) && same(owners, needed) && areHintsDelivered(reading, owners)
    );
  },
  'copy-erased': ({ nodes }, reading) =>
    nodes.every(
      (name) =>
        isUncovered(reading, name) &&
        reading.run.suffered(name, 'erase') &&
        reading.run.erasedCopies(name)?.length !== 0,
    ),
  lacks: about(({ nodes }, { run, it }) => nodes.every((name) => lacks(run, name, it))),
  'lacks-several': ({ nodes, isAll }, { run }) =>
    nodes.every((name) => run.newest[isAll ? 'every' : 'some']((one) => lacks(run, name, [one]))),
  unhinted: about(({ nodes }, reading) => nodes.every((name) => isUncovered(reading, name))),
  'hint-repeats'({ absent }, reading) {
    const { run, it } = reading;
    const hints = run.copiesOf(it).filter(({ node }) => absent.nodes.includes(node));
    const spent = hints.flatMap(({ owner }) => (stores(run, owner, it) ? owner : []));
    return spent.length > 0 && areHintsDelivered(reading, spent);
  },
  delivered: ({ holders, owners }, { run, it }) =>
    owners.every((name) => stores(run, name, it)) &&
    run.copiesOf(it).every(({ node, owner }) => !owner || !holders.includes(node)),
  'missed-across': about(({ nodes }, reading) => {
    const { run } = reading;
    const sources = holdersOf(reading).filter(run.isReachable);
    const counted = run.names.filter(run.isReachable).filter(run.mayCount);
    return nodes.every(
      (name) =>
        sources.every((one) => run.areSeparated(one, name)) &&
        counted.filter((one) => !run.areSeparated(name, one)).length >= run.ring.r,
    );
  }),
  'fails-across': ({ nodes }, { run }) => run.ring.cuts.length > 0 && run.wouldFail('get', nodes),
  'still-served': about(
    ({ nodes }, { run, it }) =>
      nodes.length >= run.ring.r &&
      nodes.every((name) => run.isReachable(name) && stores(run, name, it)) &&
      !nodes.some((one) => nodes.some((other) => run.areSeparated(one, other))),
  ),
};
