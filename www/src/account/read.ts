/** The account of a get. */

import { ROUNDING_MS } from '../engine/actions';
import type { KeyView, OpView } from '../engine/types';
import { nodeList, withVerb } from '../state/node-marks';
import { hasMade, includes } from '../state/versions';
import { copiesOf, holdersOf, quoted } from './copies';
import type { Facts } from './facts';
import { anomalyText, newestText } from './key';
import { clientOf, failureText, requestText, retryText, subjectOf } from './outcome';
import { absenceText, holdersText } from './placement';
import { canBeRead, isReachable, replicasOf } from './reach';
import type { KeySentences } from './sentences';

export function readAccount(facts: Facts, view: KeyView, read: OpView): KeySentences {
  const harm = [anomalyText(facts, view)];
  if (read.outcome !== 'ok') {
    const retry = `Reads are safe to repeat, so ${clientOf(read)} can ${retryText(facts, read)}.`;
    const required = [failureText(facts, read), newestText(facts, view)];
    const holders = holdersOf(copiesOf(facts, view, view.alive));
    // A rejection has named the absence of the node that the client contacted.
    const unnamed = holders.filter((name) => read.outcome !== 'refused' || name !== read.via);
    // Real nodes reject a read that finds nothing until one of the key's replicas is back.
    const isFutile =
      facts.unreported && !replicasOf(facts, view).some((name) => isReachable(facts, name));
    const mayRetry = read.outcome !== 'pending' && canBeRead(facts) && !isFutile;
    const optional = [absentText(facts, unnamed), mayRetry ? retry : ''];
    return { harm, required, optional };
  }
  const heard = `${subjectOf(read)} returned ${resultText(facts, read)}${respondersText(read)}.`;
  // A client never receives a tombstone. Its read has missed one only if it returned what that deleted.
  const isCurrent = read.versions.every((one) => includes(view.alive, one));
  const missed = view.alive.filter(
    (one) => !includes(read.versions, one) && !(one.deleted && isCurrent),
  );
  const copies = copiesOf(facts, view, missed);
  const holders = holdersOf(copies);
  if (holders.length === 0) {
    const isNewest = !harm[0] && read.versions.length > 0 && !facts.unreported?.length && isCurrent;
    const state = isNewest ? 'No node has anything newer.' : newestText(facts, view);
    const revealed = revealedWrite(facts, read);
    const optional = [absentReplicas(facts, view, read)];
    return {
      harm,
      required: [heard, revealed || state, unfoundWrite(facts, view, read)],
      optional,
    };
  }
  const kind = missed.every(({ deleted }) => deleted) ? 'tombstone' : 'version';
  const what = `a ${kind} that the read lacks`;
  return {
    harm,
    subject: missed,
    required: [
      heard,
      `${read.stale ? 'That is stale: ' : ''}${holdersText(facts, copies, what)}.`,
      unfoundWrite(facts, view, read),
    ],
    optional: [absentText(facts, holders)],
  };
}

function absentText(facts: Facts, holders: readonly string[]): string {
  const absent = holders.filter((name) => !isReachable(facts, name));
  return absent.length > 0 ? `${absenceText(facts, absent)}.` : '';
}

function resultText(facts: Facts, { versions }: OpView): string {
  const [version, sibling] = versions;
  if (versions.every(({ deleted }) => deleted)) return 'nothing';
  if (sibling) return `${versions.length} concurrent versions`;
  return quoted(facts, version?.value);
}

function respondersOf({ answers, started_ms, latency_ms = 0 }: OpView): string[] {
  const inTime = answers.filter(({ at_ms }) => at_ms <= started_ms + latency_ms + ROUNDING_MS);
  return [...new Set(inTime.map(({ node }) => node))];
}

function respondersText(read: OpView): string {
  const names = respondersOf(read);
  return names.length > 0 ? ` after ${nodeList(names)} responded` : '';
}

const writeBefore = ({ requests }: Facts, read: OpView): OpView | undefined =>
  requests.find(
    ({ key, kind, started_ms }) =>
      key === read.key && kind !== 'get' && started_ms < read.started_ms,
  );

/** Tells of a put that timed out, and whose version the read has not returned. */
function unfoundWrite(facts: Facts, view: KeyView, read: OpView): string {
  const write = writeBefore(facts, read);
  if (write?.outcome !== 'timeout' || write.kind !== 'put' || !write.made) return '';
  if (read.versions.some((one) => hasMade(write, one))) return '';
  const isStored = view.alive.some((one) => hasMade(write, one));
  return `The read did not find ${requestText(write)}, which timed out${isStored ? ' but can still appear' : ''}.`;
}

/** A read is how a client learns that a write took effect in spite of its timeout. */
function revealedWrite(facts: Facts, read: OpView): string {
  const write = writeBefore(facts, read);
  if (write?.outcome !== 'timeout') return '';
  const isRead = read.versions.some((one) => hasMade(write, one));
  return isRead ? `So ${requestText(write)} took effect, although it timed out.` : '';
}

function absentReplicas(facts: Facts, view: KeyView, read: OpView): string {
  const absent = replicasOf(facts, view).filter((name) => !isReachable(facts, name));
  const isSkipped = absent.every((name) => read.answers.every(({ node }) => node !== name));
  if (absent.length === 0 || read.answers.length === 0) return '';
  const replicas = replicasOf(facts, view);
  const fallbacks = respondersOf(read).filter((name) => !replicas.includes(name));
  if (fallbacks.length > 0) {
    const served = withVerb(fallbacks, 'served as a fallback node', 'served as fallback nodes');
    return `${absenceText(facts, absent)}, and ${served}.`;
  }
  const reason = isSkipped ? `, but the read needed only R = ${read.need}` : '';
  return `${absenceText(facts, absent)}${reason}.`;
}
