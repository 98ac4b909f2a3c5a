/** Checks the claims with which an account must begin: lost data, requests that fail, and lost hints. */

import type { OpView } from '../engine/types';
import type { Claim } from './claims';
import { type Checks, isSameValue } from './oracle-reading.test-support';
import { isLost, lastAcknowledged } from './oracle-requests.test-support';
import { copiesIn, MARGIN_MS, same, type Witness } from './oracle-witness.test-support';
import type { HARM_WORDS } from './words-harm';

/** In the order in which they must be told. The lesson's plan is a cause of the harm, and so comes first. */
const RANKS: Claim['is'][][] = [
  ['planned'],
  ['keys-lost', 'succeeded-but-lost', 'last-write-lost', 'revived', 'disks-erased'],
  ['no-quorum'],
  ['hints-lost'],
];

/** Returns the most nodes that can respond to one coordinator. */
function mostReachable(run: Witness): number {
  const running = run.names.filter((name) => !['down', 'removed'].includes(run.status(name)));
  const sizes = running.map(
    (one) => running.filter((other) => run.mayCount(other) && !run.areSeparated(one, other)).length,
  );
  return Math.max(0, ...sizes);
}

export const HARM_CHECKS: Checks<typeof HARM_WORDS> = {
  planned: ({ hits }, { run }) =>
    hits.every(
      ({ nodes, fault }) => fault !== 'cut' && nodes.every((it) => run.suffered(it, fault)),
    ),
  restarted: ({ node }, { run }) =>
    run.nodes[node]?.state === 'up' &&
    run.actions.some(
      ({ nodes, from_ms, to_ms = 0 }) => nodes.includes(node) && to_ms > from_ms + 1,
    ),
  'messages-stopped': (_, { run }) => run.actions.some(({ kind }) => kind === 'message'),
  'keys-lost'({ count, all, areGone }, { run }) {
    const lost = run.lostKeys;
    const stored = Object.values(run.nodes).flatMap(({ keys }) => Object.keys(keys));
    return (
      lost.length === count &&
      new Set([...stored, ...lost]).size === all &&
      areGone === lost.every((key) => copiesIn(run.nodes, key).length === 0) &&
      run.vanishedKeys.every((key) => lost.includes(key))
    );
  },
  'disks-erased'({ nodes }, { run }) {
    const erased = run.names.filter((name) => run.suffered(name, 'erase'));
    return same(nodes, erased);
  },
  'last-write-lost'({ value, isEarlier }, { run }) {
    const isIt = (op: OpView): boolean =>
      op.key === run.key && (value === null ? op.kind === 'delete' : isSameValue(value, op.value));
    const isFound = lastAcknowledged(run)
      ? run.ops.some((op) => isIt(op) && isLost(run, op))
      : run.hasEarlierLoss;
    return isFound && !(isEarlier && run.lostKeys.includes(run.key));
  },
  revived({ value }, { run }) {
    const versions = run.newest.filter((one) => isSameValue(value, one.value));
    return run.ops
      .filter((op) => op.key === run.key && op.kind === 'delete' && isLost(run, op))
      .some((op) => run.copiesOf(versions, run.at(op.started_ms - MARGIN_MS))[0]);
  },
  'items-back': ({ items }, { run }) =>
    [run.newest, run.ops.flatMap((op) => (op.kind === 'get' ? op.versions : []))].every((all) =>
      items.every((item) => all.some(({ value }) => String(value).split(',').includes(item))),
    ),
  'no-quorum'({ r, w, most, isOfKey, isSplit }, { run }) {
    const isRight = (said: number | undefined, need: number, kind: string): boolean =>
      need > most ? said === need && run.wouldFail(kind, run.names) : said === undefined;
    return (
      most === mostReachable(run) &&
      isOfKey === (run.key !== '' && run.ring.quorum !== 'sloppy') &&
      isSplit === run.ring.cuts.length > 0 &&
      isRight(r, run.ring.r, 'get') &&
      isRight(w, run.ring.w, 'put')
    );
  },
  'hints-lost'({ holders, owners, count }, { run }) {
    if (!holders.every((name) => run.suffered(name, 'erase'))) return false;
    const erased = holders.map((name) => run.erasedCopies(name));
    const all = erased.flatMap((copies = []) => copies.map(({ owner }) => owner));
    const named = all.filter((owner) => owners.includes(owner));
    return erased.includes(undefined) || (named.length >= count && same(owners, named));
  },
};

/** Returns the harm that an account omits, or tells too late. */
export function untoldHarm(run: Witness, claims: readonly Claim[]): Record<string, unknown> {
  const kinds = claims.map(({ is }) => is);
  const ranks = kinds.map((is) => [...RANKS, kinds].findIndex((rank) => rank.includes(is)));
  const write = lastAcknowledged(run);
  const isAboutIt = [undefined, write].includes(run.request) || run.request?.kind === 'get';
  const isLossDue = write && isAboutIt && run.lostKeys.includes(run.key) && isLost(run, write);
  const tellsLoss = (claim: Claim): boolean =>
    claim.is === 'succeeded-but-lost' || (claim.is === 'last-write-lost' && !claim.isEarlier);
  return {
    'omitted: the lost keys':
      run.vanishedKeys.some((key) => key !== run.key) && !kinds.includes('keys-lost'),
    'omitted: the lost write': isLossDue && !claims.some(tellsLoss),
    'omitted: that requests fail':
      mostReachable(run) < Math.max(run.ring.r, run.ring.w) && !kinds.includes('no-quorum'),
    'omitted: the lost hints': run.hasJustLostHint && !kinds.includes('hints-lost'),
    'the worst is not first': ranks.some((rank, at) => rank < (ranks[at - 1] ?? 0)),
  };
}
