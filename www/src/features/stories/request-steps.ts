/** The steps of a simulated request: who was asked, who answered with what, and what the client got. */

import type { TracedRequest } from '../../engine/types';
import type { StepStatement } from '../../narrator/steps';
import { hasResponded, nodesOf, RequestNarrator } from '../../narrator/steps-of-request';
import type { Spotlight } from '../../state/ui-state';
import { affecting, blocking, OUTAGES } from './actions';
import { endOf, type Facts, itemsIn } from './facts';
import { inOrder, type Step } from './story';
import { sentences, wordsOf } from './words';

/** Returns whether a node was down at some time during a request. */
const wasDown = ({ moment }: Facts, request: TracedRequest, node: number | null): boolean =>
  node !== null &&
  affecting(moment.actions, OUTAGES, [node, node], [request.started_ms, endOf(request)]).length > 0;

export function narratorOf(facts: Facts, request: TracedRequest): RequestNarrator {
  const { isSloppy, config, names, down, actions, timeout_ms } = facts.moment;
  const { is_read, value, via, forwards, calls, suspicions, started_ms } = request;
  const received = forwards.findLast(({ answered_ms }) => answered_ms !== null);
  const coordinator = request.coordinator ?? received?.node ?? via ?? -1;
  const replicas = facts.replicasAt(started_ms);
  const isSkipped = (replica: number) =>
    suspicions.some(({ node, whom }) => node === coordinator && whom === replica) &&
    !nodesOf(calls).includes(replica);
  return new RequestNarrator({
    ...{ ...request, coordinator, replicas, isSloppy, end_ms: endOf(request) },
    kind: is_read ? 'get' : value === null ? 'delete' : 'put',
    keyName: wordsOf(facts).key,
    skipped: replicas.filter(isSkipped),
    hasHandoff: config.hinted_handoff,
    timeout_ms: config.replica_timeout_ms,
    nameOf: (node) => names[node] ?? 'a new node',
    isDown: (node) => down.includes(node),
    reaches: (node) =>
      blocking(actions, [coordinator, node], [started_ms, started_ms]).every(
        ({ action }) => action.to_ms < started_ms + timeout_ms,
      ),
  });
}

export const pictureOf = (facts: Facts, request: TracedRequest, at_ms: number): Spotlight =>
  narratorOf(facts, request).picture(at_ms);

/** Says who sends a request, and what for. `article` introduces a client without a name. */
function purposeOf(facts: Facts, request: TracedRequest, article = 'A'): StepStatement {
  const { key, person, isCart } = wordsOf(facts);
  const { is_read, name, value } = request;
  const opening = { client: request.client ?? `${article} ${person}`, keyName: key };
  if (is_read) return { is: 'step-reads', ...opening };
  if (value === null || !facts.moment.isShop || name !== null)
    return { is: 'step-writes', ...opening, values: [value], isCart };
  const item = itemsIn(value).at(-1);
  if (item) return { is: 'step-adds', ...opening, item, cart: value };
  const items = facts.itemsOf(facts.sourceOf(request)?.versions ?? []);
  return { is: 'step-checks-out', ...opening, items };
}

/** Without `away`, each request goes to a node of its own, so one visit can use both sides of a partition. */
function arrivalOf(facts: Facts, request: TracedRequest): StepStatement[] {
  const { isShop, config, entryZones } = facts.moment;
  const { kind, via, nameOf } = narratorOf(facts, request).path;
  if (via === null) return [];
  const zone = request.name === null ? entryZones[via] : undefined;
  const isBalanced = isShop && request.name === null && config.coordination !== 'client';
  return [{ is: 'step-arrived', kind, node: nameOf(via), zone, isBalanced }];
}

function answersOf(facts: Facts, read: TracedRequest): StepStatement {
  const answers = read.calls
    .filter(({ node }) => read.quorum.includes(node))
    .sort((one, other) => one.node - other.node)
    .map(({ node, versions, fallback_for }) => ({
      node: facts.moment.names[node] ?? 'a new node',
      isHint: versions.length > 0 && fallback_for !== null,
      ...wordsOf(facts).contentsOf(versions),
    }));
  return { is: 'step-answered', answers };
}

/** Returns the node whose result could not reach the healthy node that the client had contacted. */
function unheardOf(facts: Facts, request: TracedRequest): number | null {
  const { via, coordinator, forwards, started_ms } = request;
  const awaited = coordinator ?? forwards.at(-1)?.node ?? null;
  if (via === null || awaited === null || wasDown(facts, request, via)) return null;
  return blocking(facts.moment.actions, [via, awaited], [started_ms, endOf(request)])[0]
    ? awaited
    : null;
}

function failureOf(facts: Facts, request: TracedRequest): StepStatement[] {
  const { via, coordinator, calls, error, is_refused, is_unanswered, started_ms } = request;
  const narrator = narratorOf(facts, request);
  const { kind, nameOf } = narrator.path;
  const end = endOf(request);
  const answered = nodesOf(narrator.answeredBy(end));
  const unheard = is_unanswered ? unheardOf(facts, request) : null;
  // The replicas may well have responded to a node that has failed, or is cut off.
  const isHeard = unheard === null && ![via, coordinator].some((it) => wasDown(facts, request, it));
  const uncounted = (isHeard ? calls : []).filter(
    (call) => call.sent_ms < end && !call.is_refused && !answered.includes(call.node),
  );
  const empty = nodesOf(uncounted.filter((call) => hasResponded(call, end)));
  const silent = nodesOf(uncounted).filter((node) => !empty.includes(node));
  const failure = { kind, took_ms: end - started_ms };
  const awaited = unheard === null ? undefined : nameOf(unheard);
  return [
    ...narrator.about('step-silent', silent),
    ...narrator.about('step-empty', empty),
    is_unanswered && via !== null
      ? { is: 'step-unanswered', ...failure, via: nameOf(via), isDown: is_refused, awaited }
      : { is: 'step-failed', ...failure, error },
  ];
}

function resultOf(facts: Facts, request: TracedRequest): StepStatement[] {
  const { is_read, outcome, need, quorum, versions, calls, started_ms } = request;
  if (outcome === 'failed') return failureOf(facts, request);
  if (!is_read) return [narratorOf(facts, request).success(endOf(request) - started_ms)];
  const { person, contentsOf } = wordsOf(facts);
  const client = request.client ?? `the ${person}`;
  const isUnanimous = calls.every(
    (call) => !quorum.includes(call.node) || `${call.versions}` === `${versions}`,
  );
  return [
    answersOf(facts, request),
    { is: 'step-read', client, need, isUnanimous, ...contentsOf(versions) },
  ];
}

/** Returns the steps of a request, up to its result or to a later time. */
export function requestSteps(facts: Facts, request: TracedRequest, to_ms = endOf(request)): Step[] {
  const narrator = narratorOf(facts, request);
  const { via, coordinator, replicas, calls, started_ms, end_ms } = narrator.path;
  const opening = narrator.step(started_ms, [
    purposeOf(facts, request),
    { is: 'step-replicas', nodes: narrator.names(replicas), isCart: wordsOf(facts).isCart },
    ...arrivalOf(facts, request),
  ]);
  const hasSent = calls.some(({ from }) => from === coordinator);
  const hasRefused = !hasSent && !request.backlog && !wasDown(facts, request, coordinator);
  const events = [
    ...narrator.routeSteps(),
    narrator.step(end_ms, hasRefused ? narrator.suspicion() : []),
    narrator.step(end_ms, request.finished_ms === null ? [] : resultOf(facts, request)),
  ];
  return inOrder([
    { ...opening, spotlight: { op: -1, edges: [], marked: via === null ? [] : [via] } },
    ...events.filter(({ at_ms, text }) => text && at_ms <= to_ms),
  ]);
}

/** Tells a successful read in one step. */
export function readSummary(facts: Facts, read: TracedRequest, remark: string): Step {
  const purpose = purposeOf(facts, read);
  if (purpose.is === 'step-reads') purpose.via = facts.moment.names[read.via ?? -1];
  const summary = narratorOf(facts, read).step(endOf(read), [purpose, answersOf(facts, read)]);
  return { ...summary, text: sentences(summary.text, remark) };
}

/** Tells a write in one step, as far as it has come by some time. */
export function writeSummary(
  facts: Facts,
  write: TracedRequest,
  by_ms: number,
  isSameClient = false,
): Step {
  const narrator = narratorOf(facts, write);
  const { replicas, skipped = [] } = narrator.path;
  const stored = narrator.answeredBy(by_ms);
  const result_ms = endOf(write) <= by_ms ? endOf(write) : write.started_ms;
  const at_ms = Math.max(result_ms, ...stored.map(({ answered_ms }) => answered_ms ?? 0));
  const missed = [...nodesOf(write.calls.filter(({ lost_ms }) => lost_ms !== null)), ...skipped];
  const unreached = replicas.filter((it) => missed.includes(it) && !nodesOf(stored).includes(it));
  const copies = narrator.recipients(stored);
  return narrator.step(at_ms, [
    purposeOf(facts, write, isSameClient ? 'This' : 'A'),
    ...arrivalOf(facts, write),
    ...(copies.length > 0 ? [{ is: 'step-stored', copies } as const] : []),
    ...narrator.about('step-unreached', unreached),
    ...(write.outcome === 'failed' ? [{ is: 'step-not-undone' } as const] : []),
  ]);
}
