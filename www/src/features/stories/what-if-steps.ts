/** The steps of a what-if between its fault and its account: requests, handoffs, repairs and idle time. */

import { clausesOf } from '../../account/title';
import { lastsAt, ROUNDING_MS } from '../../engine/actions';
import type { RunAction, TracedChange, TracedRequest } from '../../engine/types';
import { changesOf } from '../../state/changes';
import { groupsOf } from '../../state/groups';
import { IDLE_MS } from '../../state/outlook/play';
import { duration, shortened } from '../../state/text';
import { distinct, endOf, type Facts } from './facts';
import { pictureOf, readSummary, requestSteps, writeSummary } from './request-steps';
import { inOrder, type Step, step } from './story';
import { changeText } from './strips';
import { BEFORE_MS } from './version-steps';
import { list, sentences, wordsOf } from './words';

/** With more recoveries than this, each gets only one step. */
const DETAILED_MAX = 2;

/** Tells the faults and repairs that the real run has later. A fork keeps them. */
export function actionSteps(facts: Facts, actions: readonly RunAction[], rest_ms: number): Step[] {
  const { now, names } = facts.moment;
  const times = distinct(actions.flatMap(({ from_ms, to_ms = Infinity }) => [from_ms, to_ms]));
  const all = actions.map((action) => ({ ...action, is_own: true }));
  return times
    .filter((at_ms) => at_ms > now + ROUNDING_MS && at_ms <= rest_ms)
    .flatMap((at_ms) => {
      const isPartitioned = actions.some(
        (one) => one.kind === 'cut' && one.from_ms <= at_ms && lastsAt(one, at_ms),
      );
      const clauses = clausesOf(changesOf(all, [{ at_ms }]), names.length, isPartitioned);
      if (clauses.length === 0) return [];
      return step(at_ms, `The real run’s next action applies here too: ${list(clauses)}.`);
    });
}

/** Says what is wrong with a read, at the moment of its answer. Repairs and later writes blur that. */
function verdictSteps(facts: Facts, read: TracedRequest): Step[] {
  if (read.outcome === null || read.outcome === 'failed') return [];
  const missed = read.lacks.at(-1);
  const items = read.returned.map(({ name }) => shortened(name));
  const text = sentences(
    missed !== undefined &&
      `This read misses ${wordsOf(facts).versionName(missed)}, which was acknowledged earlier.`,
    items.length > 0 && `So the cart has ${list(items)} again, despite the checkout.`,
  );
  return text ? [step(endOf(read), text, pictureOf(facts, read, endOf(read)))] : [];
}

/**
 * Tells the last request in full, and any that is in flight or fails. One step sums up each other.
 * `from` is the step at which the fault came.
 */
export function followedSteps(
  facts: Facts,
  requests: readonly TracedRequest[],
  from: Step,
  rest_ms: number,
): Step[] {
  const { now, timeout_ms } = facts.moment;
  // A shopper's write begins at the instant at which the pictured read ends, and is still untold.
  const begun = requests.flatMap(({ op, started_ms }) =>
    started_ms < now + (from.request?.op === op ? ROUNDING_MS : -ROUNDING_MS) ? op : [],
  );
  const steps = requests.flatMap((request) => {
    const { op, is_read, outcome, started_ms } = request;
    const hasBegun = begun.includes(op);
    const isCurrent = started_ms < now + ROUNDING_MS;
    if (isCurrent || request === requests.at(-1) || outcome === null || outcome === 'failed') {
      const verdict = is_read ? verdictSteps(facts, request) : [];
      const all = [...requestSteps(facts, request, rest_ms), ...verdict];
      if (hasBegun) return all.filter(({ at_ms }) => at_ms > now);
      return all.map((one) => ({ ...one, at_ms: Math.max(now, one.at_ms) }));
    }
    const by_ms = Math.min(rest_ms, started_ms + timeout_ms);
    return is_read ? readSummary(facts, request, '') : writeSummary(facts, request, by_ms);
  });
  return inOrder(steps).map((one, i, all) =>
    withResumption(facts, one, [...begun, ...all.slice(0, i).map(({ spotlight }) => spotlight.op)]),
  );
}

/** Names a request again if another has been told since its previous step. */
function withResumption(facts: Facts, current: Step, toldOps: readonly number[]): Step {
  const ops = toldOps.filter((op) => op >= 0);
  const request = facts.request(current.spotlight.op);
  if (!request || !ops.includes(request.op) || ops.at(-1) === request.op) return current;
  const { names } = wordsOf(facts);
  const through = request.via === null ? '' : ` through ${names(request.via)}`;
  const text = `Back to the ${request.is_read ? 'read' : 'write'}${through}. ${current.text}`;
  return { ...current, text };
}

/** Returns the sentence for a copy that is about to arrive, if a recovery has sent it. */
function departureOf(
  facts: Facts,
  { at_ms, reason, node, peer }: TracedChange,
): string | undefined {
  if (peer === null) return undefined;
  const { names, key } = wordsOf(facts);
  const [from, to] = [names(peer), names(node)];
  const { down, now, config } = facts.moment;
  const isFromDead = down.includes(peer) && at_ms < now + config.replica_timeout_ms;
  switch (reason) {
    case 'handoff':
      if (isFromDead)
        return `${from} had already sent ${to} the hinted replica of ${key}, which is still on its way.`;
      return `${from} has sent ${to} the hinted replica of ${key}.`;
    case 'read_repair':
      return `A read has found ${to} out of date, so ${from} has sent it ${key}.`;
    case 'anti_entropy':
      return `Anti-entropy has found that ${from} and ${to} differ, so ${from} has sent ${key}.`;
    case 'transfer':
      return `${from} has sent ${to} the range with ${key}.`;
    default:
      return undefined;
  }
}

function deletionStep(facts: Facts, { at_ms, node }: TracedChange, owner: number): Step {
  const { names } = wordsOf(facts);
  const [from, to] = [names(node), names(owner)];
  const wasNews = facts.trace.changes.some(
    (one) =>
      one.reason === 'handoff' && one.node === owner && one.peer === node && one.at_ms <= at_ms,
  );
  const text = wasNews
    ? `${to} has acknowledged the handoff, so ${from} deletes its hint.`
    : `${from} has sent its hint to ${to}, which had that version already. So ${from} deletes its hint.`;
  return step(at_ms, text, { edges: [{ from: node, to: owner, look: 'hinted' }] });
}

/** Tells the changes that no request's own messages have made. */
export function recoverySteps(facts: Facts, moves: readonly TracedChange[]): Step[] {
  const { now } = facts.moment;
  const changes = moves.filter(({ reason, at_ms }) => reason !== 'write' && at_ms > now);
  const isArrival = ({ versions, peer }: TracedChange) => versions.length > 0 && peer !== null;
  const isDetailed = changes.filter(isArrival).length <= DETAILED_MAX;
  const groups = groupsOf(changes, (one) =>
    one.peer === null ? `${one.at_ms} ${one.reason} ${one.hint_for} ${one.versions}` : one,
  );
  return groups.flatMap(([, group]) => {
    const [change] = group as [TracedChange];
    const { at_ms, node, hint_for, peer, reason, versions } = change;
    if (reason === 'handoff' && hint_for !== null && versions.length === 0)
      return isDetailed ? deletionStep(facts, change, hint_for) : [];
    const result = changeText(facts, group);
    if (peer === null || versions.length === 0) return step(at_ms, result);
    const edges = [{ from: peer, to: node, look: reason === 'handoff' ? 'hinted' : 'writing' }];
    const departure = isDetailed && departureOf(facts, change);
    return [
      ...(departure ? [step(Math.max(now, at_ms - BEFORE_MS), departure, { edges })] : []),
      step(at_ms, result, { edges }),
    ];
  });
}

/** Says how much time the player skips before a step. A request's own steps give their times. */
export function withIdleTime(steps: readonly Step[]): Step[] {
  return steps.flatMap((one, i) => {
    const previous = steps[i - 1] ?? one;
    const idle_ms = one.at_ms - previous.at_ms;
    const { op } = one.spotlight;
    const isTimed = op >= 0 && op === previous.spotlight.op && !one.reality;
    if (idle_ms <= IDLE_MS || isTimed) return one;
    const passed = `The story skips ${duration(idle_ms)}.`;
    // An account stays as it is.
    return one.reality
      ? [{ ...one, text: passed, reality: undefined }, one]
      : { ...one, text: sentences(passed, one.text) };
  });
}
