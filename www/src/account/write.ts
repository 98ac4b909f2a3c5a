/** The account of a put or a delete. */

import { lastsAt } from '../engine/actions';
import type { KeyView, OpView, Version } from '../engine/types';
import { acknowledgementsOf } from '../state/acknowledgements';
import { faultOf } from '../state/faults';
import { hasMade, includes } from '../state/versions';
import type { Claim } from './claims';
import { type Copies, copiesOf, holdersOf, isSuperseded, madeBy, unique } from './copies';
import type { Facts } from './facts';
import { newestOf } from './key';
import { failureOf, faultDuring, retryOf } from './outcome';
import { consequences, stored } from './placement';
import {
  absentOf,
  areSeparated,
  canBeRead,
  hasLostDiskSince,
  isReachable,
  largestQuorum,
  replicasOf,
} from './reach';
import { essential, type Forms, type KeySentences, type Sentence } from './sentences';

export function writeAccount(facts: Facts, view: KeyView, write: OpView): KeySentences {
  if (write.outcome === 'refused') {
    const mayRetry = largestQuorum(facts) >= facts.snap.ring.w;
    const retry: Claim = mayRetry ? retryOf(facts, write) : { is: 'harmless', request: write };
    return { subject: [], required: [failureOf(facts, write), retry] };
  }
  const made = madeBy(view, write);
  const copies = copiesOf(facts, view, made);
  const isSaved = write.outcome === 'ok';
  const isNodeSpared = isSaved && isSpared(facts, view, write, copies);
  const heard = isSaved ? successOf(facts, view, write, copies) : failureOf(facts, write);
  const about = { subject: made, isNodeSpared };
  const isReplaced = isSuperseded(facts, view, write);
  if (made.length === 0 && isSaved && !isReplaced && isLost(facts, view, write)) {
    const left = view.alive.length > 0 ? essential(newestOf(facts, view)) : undefined;
    const harm: Claim[] = [{ is: 'succeeded-but-lost', request: write }];
    return { subject: [], harm, required: [], optional: [left ?? { is: 'not-durable' }] };
  }
  if (made.length === 0) {
    if (isReplaced) return { ...about, required: [heard, { is: 'superseded' }] };
    const required = [heard, ...absence(facts, write)];
    return { ...about, required, optional: [unsynced(facts, write, copies)] };
  }
  const placed = stored(facts, copies, write.kind === 'delete' ? 'delete' : 'write');
  const despite = write.outcome === 'ok' ? undefined : write.outcome;
  const required = [heard, { ...placed, despite, isSuperseded: isReplaced }];
  if (isReplaced || write.outcome === 'pending') return { ...about, required };
  const hasTwins = made.length > 1;
  const twin: Claim = { is: 'twins', count: made.length };
  const twins = hasTwins ? [[twin, { ...twin, isBrief: true }]] : [];
  // That no replica can serve it matters more than how it came about.
  const isServed = copies.nodes.some((name) => isReachable(facts, name));
  const others = siblingsOf(facts, view, made);
  if (isSaved)
    return {
      ...about,
      others,
      required,
      optional: [
        ...twins.map((forms) => (isServed ? forms : essential(forms.slice(1)))),
        unsynced(facts, write, copies),
        ...consequences(facts, view, copies, write),
        hasTwins ? undefined : substitution(facts, view, write),
      ],
    };
  const holders = holdersOf(copies);
  const isHidden = canBeRead(facts) && !holders.some((name) => isReachable(facts, name));
  const lesson: Claim = isHidden
    ? { is: 'hidden', absent: absentOf(facts, holders) }
    : advice(facts, write);
  const faults = furtherFaults(facts, view, write, copies, isHidden ? holders : []);
  return { ...about, others, required: [...required, ...faults, lesson], optional: twins };
}

/**
 * The sentence about a timeout names only the fault that caused it. These name the faults of the
 * other replicas and holders, except for those whose absence is `told` anyway.
 */
function furtherFaults(
  facts: Facts,
  view: KeyView,
  write: OpView,
  copies: Copies,
  told: readonly string[],
): Claim[] {
  const { via, coordinator } = write;
  const cause = [via, coordinator].find((name) => name && faultDuring(facts, write, name));
  if (!cause) return [];
  const holders = holdersOf(copies);
  const skipped = [cause, ...told, ...copies.hints.map(({ owner }) => owner)];
  const silent = facts.view?.unreported?.map((node) => facts.snap.ring.nodes[node]?.name) ?? [];
  const hits = new Map<string, Claim<'also-hit'>>();
  for (const name of unique([...replicasOf(facts, view), ...holders])) {
    const fault = faultDuring(facts, write, name);
    if (!fault || skipped.includes(name)) continue;
    const lacks = !holders.includes(name) && !silent.includes(name);
    const alike = hits.get(`${fault} ${lacks}`)?.nodes ?? [];
    hits.set(`${fault} ${lacks}`, { is: 'also-hit', nodes: [...alike, name], fault, lacks });
  }
  return [...hits.values()];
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

function advice(facts: Facts, write: OpView): Claim {
  const read = readSince(facts, write);
  if (!read || !write.made)
    return { is: 'uncertain', request: write, shouldRead: !read && canBeRead(facts) };
  const isShown =
    write.kind === 'delete'
      ? read.versions.every(({ deleted }) => deleted)
      : read.versions.some((one) => hasMade(write, one));
  return { is: 'read-since', read, isShown };
}

/** Explains a card that showed the write, and was empty once its node had crashed. */
function unsynced(facts: Facts, write: OpView, copies: Copies): Sentence {
  const { answers, started_ms } = write;
  const [first] = answers;
  if (!first || facts.unreported || holdersOf(copies).includes(first.node)) return undefined;
  const isKilled = facts.snap.actions.some(
    ({ kind, nodes, from_ms }) =>
      kind === 'kill' &&
      nodes.includes(first.node) &&
      from_ms >= first.at_ms &&
      answers.every((one) => one === first || one.at_ms > from_ms),
  );
  const isGone =
    isKilled && !first.stands_in_for && !hasLostDiskSince(facts, first.node, started_ms);
  return isGone ? { is: 'unsynced', node: first.node } : undefined;
}

/** Names those who store a sibling of the write, which a retry after a timeout can leave behind. */
function siblingsOf(facts: Facts, view: KeyView, own: readonly Version[]): Forms {
  const versions = view.alive.filter((one) => !includes(own, one));
  const holders = holdersOf(copiesOf(facts, view, versions));
  if (holders.length === 0) return undefined;
  const isEqual = own.some(({ value }) => value === versions[0]?.value);
  const claim: Claim = { is: 'siblings', holders, versions, isEqual };
  return [claim, { ...claim, isBrief: true }];
}

/** A node that is no replica forwards a write to the first replica that responds. */
function substitution(facts: Facts, view: KeyView, write: OpView): Sentence {
  const { via, coordinator } = write;
  const [first] = replicasOf(facts, view);
  if (!first || !coordinator || [via, first].includes(coordinator)) return undefined;
  return faultDuring(facts, write, first)
    ? { is: 'substituted', role: 'coordinator', node: coordinator, replaced: first }
    : undefined;
}

function successOf(facts: Facts, view: KeyView, write: OpView, copies: Copies): Claim {
  const replicas = replicasOf(facts, view);
  const responders = acknowledgementsOf(write).map(({ node }) => node);
  const isSkipped = (name: string): boolean => {
    if (responders.includes(name) || copies.nodes.includes(name)) return false;
    // A real node's response to the page does not list the acknowledgements.
    const isKnown = responders.length > 0 || copies.hints.some(({ owner }) => owner === name);
    return isKnown && !isReachable(facts, name);
  };
  const skipped = replicas.filter(isSkipped);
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
  if (skipped.length > 0) return { is: 'succeeded', request: write, without };
  const spared = isSpared(facts, view, write, copies) ? facts.node : undefined;
  return { is: 'succeeded', request: write, spared };
}

/** Whether all replicas have acknowledged a write, and the visitor's node has had no part in it. */
function isSpared(facts: Facts, view: KeyView, write: OpView, copies: Copies): boolean {
  const responders = acknowledgementsOf(write).map(({ node }) => node);
  const involved = [write.via, write.coordinator, ...responders, ...holdersOf(copies)];
  const isComplete = replicasOf(facts, view).every((name) => responders.includes(name));
  return isComplete && !involved.includes(facts.node);
}

/** Describes a write of which no copy is known. */
function absence(facts: Facts, write: OpView): Claim[] {
  const { unreported, snap } = facts;
  const next = write.outcome === 'timeout' ? [advice(facts, write)] : [];
  if (write.outcome !== 'ok' && !write.made) return [{ is: 'fate-unreported' }, ...next];
  if (unreported && (unreported.length > 0 || write.outcome === 'timeout'))
    return [{ is: 'unreported', silent: [...unreported] }, ...next];
  if (write.outcome === 'ok') return [{ is: 'not-stored', when: 'any more' }];
  const now = Number(snap.state.now_ms);
  const isDelayed = snap.actions.some((one) => faultOf(one)?.delays && lastsAt(one, now));
  if (write.outcome === 'pending' || isDelayed)
    return [{ is: 'not-stored', when: 'so far' }, ...next];
  return [{ is: 'gone', request: write, isUnread: !readSince(facts, write) }];
}
