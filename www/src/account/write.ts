/** The account of a put or a delete. */

import { plural } from '../../shared/prose.ts';
import { lastsAt } from '../engine/actions';
import type { KeyView, OpView, Version } from '../engine/types';
import { acknowledgementsOf } from '../state/acknowledgements';
import { faultOf } from '../state/faults';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import { hasMade, includes } from '../state/versions';
import { type Copies, copiesOf, holdersOf, isSuperseded, madeBy, quoted } from './copies';
import { type Facts, keyText } from './facts';
import { newestText } from './key';
import {
  clientOf,
  failureText,
  faultDuring,
  phraseDuring,
  requestText,
  retryText,
  subjectOf,
} from './outcome';
import { absenceText, consequences, holdersText, unique, untilReturn } from './placement';
import {
  areSeparated,
  canBeRead,
  hasLostDiskSince,
  isReachable,
  largestQuorum,
  replicasOf,
} from './reach';
import { essential, type KeySentences } from './sentences';

export function writeAccount(facts: Facts, view: KeyView, write: OpView): KeySentences {
  if (write.outcome === 'refused') {
    const mayRetry = largestQuorum(facts) >= facts.snap.ring.w;
    const retry = mayRetry ? `, so ${clientOf(write)} can safely ${retryText(facts, write)}` : '';
    return { subject: [], required: [failureText(facts, write), `It changed nothing${retry}.`] };
  }
  const made = madeBy(view, write);
  const copies = copiesOf(facts, view, made);
  const isSaved = write.outcome === 'ok';
  const isNodeSpared = isSaved && isSpared(facts, view, write, copies);
  const heard = isSaved ? successText(facts, view, write, copies) : failureText(facts, write);
  const about = { subject: made, isNodeSpared };
  const isReplaced = isSuperseded(facts, view, write);
  if (made.length === 0 && isSaved && !isReplaced && isLost(facts, view, write)) {
    const loss = `${subjectOf(write)} succeeded, but it is lost: no node stores it any more.`;
    const moral = 'An acknowledgement does not survive the loss of every copy.';
    const left = view.alive.length > 0 ? essential(newestText(facts, view)) : moral;
    return { subject: [], harm: [loss], required: [], optional: [left] };
  }
  if (made.length === 0) {
    const fate = isReplaced ? ['Another write has superseded it.'] : absence(facts, write);
    return {
      ...about,
      required: [heard, ...fate],
      optional: [isReplaced ? '' : unsyncedText(facts, write, copies)],
    };
  }
  const what = write.kind === 'delete' ? 'its tombstone' : 'it';
  const opening = { ok: '', pending: 'So far, ', timeout: 'Yet ' }[write.outcome];
  const stored = `${opening}${holdersText(facts, copies, what)}`;
  if (isReplaced)
    return { ...about, required: [heard, `${stored}, but another write has superseded it.`] };
  const required = [heard, `${stored}.`];
  if (write.outcome === 'pending') return { ...about, required };
  const hasTwins = made.length > 1;
  const count = made.length === 2 ? 'two' : made.length;
  const result = `made ${count} concurrent versions.`;
  const twins = hasTwins
    ? [[`It had ${count} coordinators, which ${result}`, `Its coordinators ${result}`]]
    : [];
  // That no replica can serve it matters more than how it came about.
  const isServed = copies.nodes.some((name) => isReachable(facts, name));
  const others = siblingTexts(facts, view, made);
  if (isSaved)
    return {
      ...about,
      others,
      required,
      optional: [
        ...twins.map((forms) => (isServed ? forms : essential(forms.slice(1)))),
        unsyncedText(facts, write, copies),
        ...consequences(facts, view, copies, write),
        hasTwins ? '' : substitution(facts, view, write),
      ],
    };
  const holders = holdersOf(copies);
  const isHidden = canBeRead(facts) && !holders.some((name) => isReachable(facts, name));
  const lesson = isHidden
    ? `${absenceText(facts, holders)}, so reads can miss it ${untilReturn(holders)}. Then it can appear, despite the timeout.`
    : advice(facts, write);
  const faults = furtherFaultTexts(facts, view, write, copies, isHidden ? holders : []);
  return { ...about, others, required: [...required, ...faults, lesson], optional: twins };
}

/**
 * The sentence about a timeout names only the fault that caused it. These name the faults of the
 * other replicas and holders, except for those whose absence is `told` anyway.
 */
function furtherFaultTexts(
  facts: Facts,
  view: KeyView,
  write: OpView,
  copies: Copies,
  told: readonly string[],
): string[] {
  const { via, coordinator } = write;
  const cause = [via, coordinator].find((name) => name && faultDuring(facts, write, name));
  if (!cause) return [];
  const holders = holdersOf(copies);
  const skipped = [cause, ...told, ...copies.hints.map(({ owner }) => owner)];
  const silent = facts.view?.unreported?.map((node) => facts.snap.ring.nodes[node]?.name) ?? [];
  const hits = unique([...replicasOf(facts, view), ...holders]).flatMap((name) => {
    const phrase = !skipped.includes(name) && phraseDuring(facts, write, name);
    const lacks = !holders.includes(name) && !silent.includes(name);
    return phrase ? { name, phrase, lacks } : [];
  });
  const sentences = hits.map(({ phrase: [one, many = one], lacks }) => {
    const alike = hits.filter((hit) => hit.phrase[0] === one && hit.lacks === lacks);
    const names = alike.map(({ name }) => name);
    const effect = lacks ? `, and ${plural(names.length, 'lacks', 'lack')} it` : '';
    return `${withVerb(names, one, many)} too${effect}.`;
  });
  return unique(sentences);
}

/** The engine lists one lost write for each key. If nothing of the key is left, its siblings are lost too. */
function isLost({ lost, unreported }: Facts, view: KeyView, write: OpView): boolean {
  const loss = lost?.find(({ key }) => key === write.key);
  if (!loss || unreported?.length) return false;
  return hasMade(write, loss) || (view.alive.length === 0 && loss.at_ms >= write.started_ms);
}

/** Returns the latest successful read of a write's key that began after the write. */
const readSince = ({ requests }: Facts, write: OpView): OpView | undefined =>
  requests.find(
    ({ key, kind, outcome, started_ms }) =>
      key === write.key && kind === 'get' && outcome === 'ok' && started_ms > write.started_ms,
  );

function advice(facts: Facts, write: OpView): string {
  const read = readSince(facts, write);
  const meaning = 'The timeout means “unknown”';
  if (read ? !write.made : !canBeRead(facts)) return `${meaning}.`;
  if (!read)
    return `${meaning}: ${clientOf(write)} should read ${keyText(facts)} before trying again.`;
  const isShown =
    write.kind === 'delete'
      ? read.versions.every(({ deleted }) => deleted)
      : read.versions.some((one) => hasMade(write, one));
  return `${meaning}, and ${requestText(read)} ${isShown ? 'showed that it took effect' : 'did not find it'}.`;
}

/** Explains a card that showed the write, and was empty once its node had crashed. */
function unsyncedText(facts: Facts, write: OpView, copies: Copies): string {
  const { answers, started_ms } = write;
  const [first] = answers;
  if (!first || facts.unreported || holdersOf(copies).includes(first.node)) return '';
  const isKilled = facts.snap.actions.some(
    ({ kind, nodes, from_ms }) =>
      kind === 'kill' &&
      nodes.includes(first.node) &&
      from_ms >= first.at_ms &&
      answers.every((one) => one === first || one.at_ms > from_ms),
  );
  const isGone =
    isKilled && !first.stands_in_for && !hasLostDiskSince(facts, first.node, started_ms);
  return isGone ? `${markNode(first.node)} went down before its copy was on its disk.` : '';
}

/** Names those who store a sibling of the write, which a retry after a timeout can leave behind. */
function siblingTexts(facts: Facts, view: KeyView, own: readonly Version[]): string[] | undefined {
  const others = view.alive.filter((one) => !includes(own, one));
  const holders = holdersOf(copiesOf(facts, view, others));
  const [other, more] = others;
  if (!other || holders.length === 0) return undefined;
  const isEqual = own.some(({ value }) => value === other.value);
  const version = isEqual
    ? 'a concurrent version with the same value'
    : `the concurrent version ${quoted(facts, other.value)}`;
  const one = other.deleted ? 'a concurrent tombstone' : version;
  const fact = `${withVerb(holders, 'has', 'have')} ${more ? 'concurrent versions' : one}`;
  return [`${fact}, so ${keyText(facts)} has siblings.`, `${fact}.`];
}

/** A node that is no replica forwards a write to the first replica that responds. */
function substitution(facts: Facts, view: KeyView, write: OpView): string {
  const { via, coordinator } = write;
  const [first] = replicasOf(facts, view);
  if (!first || !coordinator || [via, first].includes(coordinator)) return '';
  return faultDuring(facts, write, first)
    ? `${markNode(coordinator)} was the coordinator in place of ${markNode(first)}.`
    : '';
}

function successText(facts: Facts, view: KeyView, write: OpView, copies: Copies): string {
  const replicas = replicasOf(facts, view);
  const responders = acknowledgementsOf(write).map(({ node }) => node);
  const isSkipped = (name: string): boolean => {
    if (responders.includes(name) || copies.nodes.includes(name)) return false;
    // A real node's response to the page does not list the acknowledgements.
    const isKnown = responders.length > 0 || copies.hints.some(({ owner }) => owner === name);
    return isKnown && !isReachable(facts, name);
  };
  const skipped = replicas.filter(isSkipped);
  const succeeded = `${subjectOf(write)} succeeded`;
  const isAcross = (name: string): boolean =>
    !responders.includes(name) &&
    !copies.nodes.includes(name) &&
    areSeparated(facts, write.coordinator ?? '', name);
  // Such a replica may have returned since, and have got the write from its hint.
  const wasReplaced = (name: string): boolean =>
    !responders.includes(name) && write.answers.some(({ stands_in_for }) => stands_in_for === name);
  const without = replicas.filter(
    (name) => skipped.includes(name) || isAcross(name) || wasReplaced(name),
  );
  if (skipped.length > 0) return `${succeeded} without ${nodeList(without)}.`;
  const { node } = facts;
  const isBystander = node && isSpared(facts, view, write, copies);
  return `${succeeded}${isBystander ? `, and did not need ${markNode(node)}` : ''}.`;
}

/** Whether all replicas have acknowledged a write, and the visitor's node has had no part in it. */
function isSpared(facts: Facts, view: KeyView, write: OpView, copies: Copies): boolean {
  const responders = acknowledgementsOf(write).map(({ node }) => node);
  const involved = [write.via, write.coordinator, ...responders, ...holdersOf(copies)];
  const isComplete = replicasOf(facts, view).every((name) => responders.includes(name));
  return isComplete && !involved.includes(facts.node);
}

/** Describes a write of which no copy is known. */
function absence(facts: Facts, write: OpView): string[] {
  const { unreported = [], snap } = facts;
  const next = write.outcome === 'timeout' ? [advice(facts, write)] : [];
  if (write.outcome !== 'ok' && !write.made)
    return ['The nodes have not reported what became of it.', ...next];
  if (unreported.length > 0) {
    const silent = withVerb(unreported, 'has', 'have');
    return [`No node has reported a copy, but ${silent} not reported since.`, ...next];
  }
  if (write.outcome === 'pending') return ['No node stores it so far.'];
  if (write.outcome === 'timeout') {
    if (facts.unreported) return ['No node has reported a copy.', ...next];
    const now = Number(snap.state.now_ms);
    const mayArrive = snap.actions.some((one) => faultOf(one)?.delays && lastsAt(one, now));
    if (mayArrive) return ['No node stores it so far.', ...next];
    if (readSince(facts, write)) return ['No node stores it. The write is gone.'];
    const client = clientOf(write);
    return [`No node stores it. The write is gone, but ${client} cannot know that without a read.`];
  }
  return ['No node stores it any more.'];
}
