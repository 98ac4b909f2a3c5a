/** The account of a get. */

import { ROUNDING_MS } from '../engine/actions';
import type { KeyView, OpView } from '../engine/types';
import { hasMade, includes } from '../state/versions';
import type { Claim } from './claims';
import { copiesOf, holdersOf, unique } from './copies';
import type { Facts } from './facts';
import { anomalyOf, newestOf } from './key';
import { failureOf, retryOf } from './outcome';
import { absentAmong, stored } from './placement';
import { absentOf, canBeRead, isReachable, replicasOf } from './reach';
import type { KeySentences, Sentence } from './sentences';

export function readAccount(facts: Facts, view: KeyView, read: OpView): KeySentences {
  const harm = [anomalyOf(facts, view)];
  if (read.outcome !== 'ok') {
    const required = [failureOf(facts, read), newestOf(facts, view)];
    const holders = holdersOf(copiesOf(facts, view, view.alive));
    // A rejection has named the absence of the node that the client contacted.
    const unnamed = holders.filter((name) => read.outcome !== 'refused' || name !== read.via);
    // Real nodes reject a read that finds nothing until one of the key's replicas is back.
    const isFutile =
      facts.unreported && !replicasOf(facts, view).some((name) => isReachable(facts, name));
    const mayRetry = read.outcome !== 'pending' && canBeRead(facts) && !isFutile;
    const optional = [absentAmong(facts, unnamed), mayRetry ? retryOf(facts, read) : undefined];
    return { harm, required, optional };
  }
  const versions = read.versions.every(({ deleted }) => deleted) ? [] : read.versions;
  const heard: Claim = { is: 'returned', request: read, versions, responders: respondersOf(read) };
  // A client never receives a tombstone. Its read has missed one only if it returned what that deleted.
  const isCurrent = read.versions.every((one) => includes(view.alive, one));
  const missed = view.alive.filter(
    (one) => !includes(read.versions, one) && !(one.deleted && isCurrent),
  );
  const copies = copiesOf(facts, view, missed);
  const holders = holdersOf(copies);
  if (holders.length === 0) {
    const isNewest = !harm[0] && read.versions.length > 0 && !facts.unreported?.length && isCurrent;
    const state: Claim = isNewest ? { is: 'nothing-newer' } : newestOf(facts, view);
    const required = [heard, revealedWrite(facts, read) ?? state, unfoundWrite(facts, view, read)];
    return { harm, required, optional: [absentReplicas(facts, view, read)] };
  }
  const what = missed.every(({ deleted }) => deleted) ? 'missed tombstone' : 'missed version';
  const newer: Claim = {
    ...stored(facts, copies, what),
    despite: read.stale ? 'stale' : undefined,
  };
  return {
    harm,
    subject: missed,
    required: [heard, newer, unfoundWrite(facts, view, read)],
    optional: [absentAmong(facts, holders)],
  };
}

function respondersOf({ answers, started_ms, latency_ms = 0 }: OpView): string[] {
  const inTime = answers.filter(({ at_ms }) => at_ms <= started_ms + latency_ms + ROUNDING_MS);
  return unique(inTime.map(({ node }) => node));
}

const writeBefore = ({ requests }: Facts, read: OpView): OpView | undefined =>
  requests.find(
    ({ key, kind, started_ms }) =>
      key === read.key && kind !== 'get' && started_ms < read.started_ms,
  );

/** Tells of a put that timed out, and whose version the read has not returned. */
function unfoundWrite(facts: Facts, view: KeyView, read: OpView): Sentence {
  const write = writeBefore(facts, read);
  if (write?.outcome !== 'timeout' || write.kind !== 'put' || !write.made) return undefined;
  if (read.versions.some((one) => hasMade(write, one))) return undefined;
  return { is: 'not-found', write, canAppear: view.alive.some((one) => hasMade(write, one)) };
}

/** A read is how a client learns that a write took effect in spite of its timeout. */
function revealedWrite(facts: Facts, read: OpView): Sentence {
  const write = writeBefore(facts, read);
  const isRead = write?.outcome === 'timeout' && read.versions.some((one) => hasMade(write, one));
  return isRead ? { is: 'took-effect', write } : undefined;
}

function absentReplicas(facts: Facts, view: KeyView, read: OpView): Sentence {
  const replicas = replicasOf(facts, view);
  const away = replicas.filter((name) => !isReachable(facts, name));
  if (away.length === 0 || read.answers.length === 0) return undefined;
  const absent = absentOf(facts, away);
  const nodes = respondersOf(read).filter((name) => !replicas.includes(name));
  if (nodes.length > 0) return { is: 'fallbacks-read', absent, nodes };
  const isSkipped = read.answers.every(({ node }) => !away.includes(node));
  return isSkipped ? { is: 'enough-read', absent, r: read.need } : { is: 'absent', absent };
}
