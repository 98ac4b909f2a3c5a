/** The steps of one request: who was asked, who answered with what, and what the client got. */

import type { TracedCall, TracedRequest } from '../../engine/types';
import { groupsOf } from '../../state/groups';
import { duration } from '../../state/text';
import type { Spotlight } from '../../state/ui-state';
import { affecting, blocking, OUTAGES } from './actions';
import { distinct, endOf, type Facts } from './facts';
import { inOrder, type Step, step } from './story';
import { agree, list, sentences, wordsOf } from './words';

const nodesOf = (calls: readonly TracedCall[]): number[] => calls.map(({ node }) => node);

const answeredBy = ({ calls }: TracedRequest, at_ms: number): TracedCall[] =>
  calls.filter(({ answered_ms }) => (answered_ms ?? Infinity) <= at_ms);

/** Returns whether a response had arrived by some time, whether or not it was counted. */
export const hasResponded = ({ empty_ms, answered_ms }: TracedCall, at_ms: number): boolean =>
  (empty_ms ?? answered_ms ?? Infinity) <= at_ms;

/** Returns whether a node was down at some time during a request. */
const wasDown = ({ moment }: Facts, request: TracedRequest, node: number | null): boolean =>
  node !== null &&
  affecting(moment.actions, OUTAGES, [node, node], [request.started_ms, endOf(request)]).length > 0;

const quorumName = ({ is_read, need }: TracedRequest): string => `${is_read ? 'R' : 'W'} = ${need}`;

/** Returns the responses up to a time that count toward the quorum. */
function countedBy({ moment }: Facts, request: TracedRequest, at_ms: number): number[] {
  const counts = ({ node, from, fallback_for }: TracedCall) =>
    request.quorum.length > 0
      ? request.quorum.includes(node)
      : from === request.coordinator && (moment.isSloppy || fallback_for === null);
  return distinct(nodesOf(answeredBy(request, Math.min(at_ms, endOf(request))).filter(counts)));
}

/** Returns the replicas that a request has skipped, because its node suspected them. */
function skippedBy(
  facts: Facts,
  { calls, coordinator, forwards, via, suspicions, started_ms }: TracedRequest,
) {
  const handler =
    coordinator ?? forwards.findLast(({ answered_ms }) => answered_ms !== null)?.node ?? via ?? -1;
  const isSkipped = (replica: number) =>
    suspicions.some(({ node, whom }) => node === handler && whom === replica) &&
    !nodesOf(calls).includes(replica);
  return { handler, skipped: facts.replicasAt(started_ms).filter(isSkipped) };
}

/** Draws a request as far as it has come by some time. */
export function pictureOf(facts: Facts, request: TracedRequest, at_ms: number): Spotlight {
  const { op, need, is_read, forwards, calls } = request;
  const sent = (all: TracedCall[]) => all.filter(({ sent_ms }) => sent_ms <= at_ms);
  const edge = ({ from, node, lost_ms, is_refused }: TracedCall, look: string) =>
    from === node
      ? []
      : { from, to: node, look: lost_ms !== null || is_refused ? 'blocked' : look };
  const lookOf = ({ fallback_for }: TracedCall) =>
    is_read ? 'reading' : fallback_for === null ? 'writing' : 'hinted';
  return {
    op,
    edges: [
      ...sent(forwards).flatMap((call) => edge(call, 'to-client')),
      ...sent(calls).flatMap((call) => edge(call, lookOf(call))),
    ],
    marked: forwards.length + calls.length === 0 && request.via !== null ? [request.via] : [],
    quorum: { title: quorumName(request), need, nodes: countedBy(facts, request, at_ms) },
    asked: is_read ? nodesOf(sent(calls)).filter((node) => request.quorum.includes(node)) : [],
  };
}

/** Without `away`, each request goes to a node of its own, so one visit can use both sides of a partition. */
function arrivalOf(facts: Facts, { via, name, is_read }: TracedRequest): string {
  const [{ isShop, config }, kind] = [facts.moment, is_read ? 'read' : 'write'];
  if (via === null) return '';
  const node = wordsOf(facts).names(via);
  const isBalanced = isShop && name === null && config.coordination !== 'client';
  const zone = name === null && facts.moment.entryZones[via];
  if (zone) return `The ${kind} arrives at ${node} in ${zone}.`;
  return isBalanced
    ? `The load balancer picks ${node} for the ${kind}.`
    : `${node} receives the ${kind}.`;
}

function answersOf(facts: Facts, read: TracedRequest): string {
  const { subject, contents } = wordsOf(facts);
  const answers = read.calls.filter(({ node }) => read.quorum.includes(node));
  const clauses = groupsOf(
    answers,
    ({ versions, fallback_for }) =>
      `${contents(versions)}${versions.length && fallback_for !== null ? ' from a hint' : ''}`,
  ).map(([what, calls]) => `${subject(nodesOf(calls), 'answers', 'answer')} with ${what}`);
  return `${clauses.join(', and ')}.`;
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

/** The client sees only that its own node is silent, although that may be waiting for another. */
function reasonOf(facts: Facts, request: TracedRequest): string {
  const { error, via, is_refused, is_unanswered } = request;
  if (!is_unanswered || via === null) return error;
  const { names } = wordsOf(facts);
  if (is_refused) return `node ${names(via)} is down`;
  const awaited = unheardOf(facts, request);
  if (awaited === null) return `${names(via)} did not respond in time`;
  return `${names(via)} never got the result from ${names(awaited)}`;
}

function resultOf(facts: Facts, request: TracedRequest): string {
  const { subject, contents, person } = wordsOf(facts);
  const { is_read, outcome, quorum, versions, client, started_ms } = request;
  const took = endOf(request) - started_ms;
  if (outcome === 'failed') {
    const answered = nodesOf(answeredBy(request, endOf(request)));
    // The replicas may well have responded to a node that has failed, or is cut off.
    const isHeard =
      !(request.is_unanswered && unheardOf(facts, request) !== null) &&
      ![request.via, request.coordinator].some((it) => wasDown(facts, request, it));
    const uncounted = (isHeard ? request.calls : []).filter(
      (call) => call.sent_ms < endOf(request) && !call.is_refused && !answered.includes(call.node),
    );
    const empty = nodesOf(uncounted.filter((call) => hasResponded(call, endOf(request))));
    const silent = nodesOf(uncounted).filter((node) => !empty.includes(node));
    return sentences(
      silent.length > 0 && `${subject(silent, 'does', 'do')} not respond.`,
      empty.length > 0 &&
        `${subject(empty, 'finds', 'find')} nothing, which does not count while a replica may have a copy.`,
      `The ${is_read ? 'read' : 'write'} fails ${took ? `after ${duration(took)}` : 'at once'}: ${reasonOf(facts, request)}.`,
    );
  }
  const isSame = request.calls.every(
    (call) => !quorum.includes(call.node) || `${call.versions}` === `${versions}`,
  );
  const got = isSame ? 'this answer' : contents(versions);
  return is_read
    ? `${answersOf(facts, request)} That is enough (${quorumName(request)}), so ${client ?? `the ${person}`} gets ${got}.`
    : `${subject(quorum, 'has', 'have')} acknowledged the write, so it succeeds (${quorumName(request)}) after ${duration(took)}.`;
}

/** Names the nodes that some calls go to: first the replicas, and then the fallback nodes. */
function recipients(facts: Facts, request: TracedRequest, calls: readonly TracedCall[]): string {
  const { names } = wordsOf(facts);
  const replicas = facts.replicasAt(request.started_ms);
  const isFallback = ({ node, fallback_for, answered_ms }: TracedCall) =>
    fallback_for !== null || (answered_ms === null && request.is_read && !replicas.includes(node));
  const fallbacks = nodesOf(calls.filter(isFallback));
  const others = nodesOf(calls).filter((node) => !fallbacks.includes(node));
  const second =
    fallbacks.length > 0 &&
    `the fallback ${agree(fallbacks, 'node', 'nodes')} ${names(...fallbacks)}`;
  return [names(...others), second].filter(Boolean).join(others.length > 1 ? ', and ' : ' and ');
}

/** Returns when and why the coordinator has turned to which nodes. */
function rounds(facts: Facts, request: TracedRequest): [number, string][] {
  const { names } = wordsOf(facts);
  const { handler, skipped } = skippedBy(facts, request);
  const suspects =
    skipped.length > 0 &&
    `${names(handler)} suspects that ${names(...skipped)} ${agree(skipped, 'has', 'have')} failed.`;
  const calls = request.calls.filter(({ from }) => from === handler);
  const hasRefused = !request.backlog && !wasDown(facts, request, handler);
  if (calls.length === 0) return suspects && hasRefused ? [[endOf(request), suspects]] : [];
  // The first messages leave once the coordinator's own copy is on its disk.
  const first = (calls.find(({ node }) => node !== handler) ?? calls[0])?.sent_ms ?? 0;
  const verb = request.is_read ? 'asks' : 'sends the write to';
  return groupsOf(calls, ({ sent_ms }) => Math.max(first, sent_ms)).map(([at_ms, round]) => {
    const others = round.filter(({ node }) => node !== handler);
    const isFallback = round.some((it) => it.node === handler && it.fallback_for !== null);
    const keeps = isFallback ? 'keeps a copy as a fallback node' : 'keeps a copy';
    const own = others.length < round.length && (request.is_read ? 'checks its own store' : keeps);
    const acts = [own, others.length > 0 && `${verb} ${recipients(facts, request, others)}`]
      .filter(Boolean)
      .join(', and ');
    if (at_ms === first)
      return [at_ms, suspects ? `${suspects} It ${acts}.` : `${names(handler)} ${acts}.`];
    const silent = nodesOf(
      calls.filter((call) => call.sent_ms < at_ms && !hasResponded(call, at_ms)),
    );
    const lack = `has no ${request.is_read ? 'answer' : 'acknowledgement'} from ${names(...silent)}, so it`;
    return [
      at_ms,
      sentences(
        `After ${duration(at_ms - request.started_ms)}, ${names(handler)}`,
        silent.length > 0 && lack,
        `${acts}.`,
      ),
    ];
  });
}

/** Returns the steps of a request, up to its result or to a later time. */
export function requestSteps(facts: Facts, request: TracedRequest, to_ms = endOf(request)): Step[] {
  const words = wordsOf(facts);
  const { names, noun, key } = words;
  const { via, started_ms, forwards } = request;
  const replicas = facts.replicasAt(started_ms);
  const opening = sentences(
    `${words.request(request)}.`,
    `The ${noun}’s ${agree(replicas, 'replica is', 'replicas are')} ${names(...replicas)}.`,
    arrivalOf(facts, request),
  );
  const attempts = groupsOf(forwards, (call) => (call.lost_ms === null ? call : call.from));
  const forwarded = attempts.map(([, calls]): [number, string] => {
    const { from, node, sent_ms, lost_ms } = calls.at(-1) as TracedCall;
    const own = request.calls.find((call) => call.from === node && call.node === node);
    const place =
      typeof own?.fallback_for === 'number'
        ? ` as the fallback node for ${names(own.fallback_for)}`
        : '';
    const fate = lost_ms === null ? `which is to coordinate it${place}` : 'but it never arrives';
    const previous = forwards.findLast((call) => call.from === from && call.sent_ms < sent_ms);
    const waited_ms = sent_ms - (previous?.sent_ms ?? sent_ms);
    const hasTimedOut =
      calls.length === 1 && waited_ms > facts.moment.config.replica_timeout_ms / 2;
    return [
      sent_ms,
      sentences(
        previous &&
          hasTimedOut &&
          `${names(previous.node)} has not answered after ${duration(sent_ms - started_ms)}.`,
        `${names(from)} forwards the write to ${names(...nodesOf(calls))}${agree(calls, '', ' in turn')}, ${fate}.`,
      ),
    ];
  });
  const hints = (request.is_read ? [] : request.calls).flatMap(
    ({ node, fallback_for, answered_ms }): [number, string][] =>
      fallback_for === null || answered_ms === null
        ? []
        : [
            [
              answered_ms,
              `${names(node)} stores a hinted replica of ${key} until it can reach ${names(fallback_for)}.`,
            ],
          ],
  );
  const sent = rounds(facts, request);
  // A coordinator stores its own hint before its first messages leave.
  for (const hint of hints) hint[0] = Math.max(hint[0], sent[0]?.[0] ?? 0);
  const events = [...forwarded, ...sent, ...hints];
  if (request.finished_ms !== null) events.push([request.finished_ms, resultOf(facts, request)]);
  return inOrder([
    step(started_ms, opening, { marked: via === null ? [] : [via] }),
    ...events.flatMap(([at_ms, text]) =>
      at_ms <= to_ms ? step(at_ms, text, pictureOf(facts, request, at_ms)) : [],
    ),
  ]);
}

/** Tells a successful read in one step. */
export function readSummary(facts: Facts, read: TracedRequest, remark: string): Step {
  const { request, names } = wordsOf(facts);
  const text = sentences(
    `${request(read)} through ${names(read.via ?? -1)}.`,
    answersOf(facts, read),
    remark,
  );
  return step(endOf(read), text, pictureOf(facts, read, endOf(read)));
}

/** Tells a write in one step, as far as it has come by some time. */
export function writeSummary(
  facts: Facts,
  write: TracedRequest,
  by_ms: number,
  isSameClient = false,
): Step {
  const { request, names, person } = wordsOf(facts);
  const stored = answeredBy(write, by_ms);
  const result_ms = endOf(write) <= by_ms ? endOf(write) : write.started_ms;
  const at_ms = Math.max(result_ms, ...stored.map(({ answered_ms }) => answered_ms ?? 0));
  const copies = [...stored]
    .sort((one, other) => one.node - other.node)
    .map(({ node, fallback_for }) =>
      fallback_for === null ? names(node) : `${names(node)} (as a hint for ${names(fallback_for)})`,
    );
  const lost = write.calls.filter(({ lost_ms }) => lost_ms !== null);
  const unreached = facts
    .replicasAt(write.started_ms)
    .filter(
      (node) =>
        !nodesOf(stored).includes(node) &&
        [...nodesOf(lost), ...skippedBy(facts, write).skipped].includes(node),
    );
  const text = sentences(
    `${isSameClient ? request({ ...write, client: write.client ?? `This ${person}` }) : request(write)}.`,
    arrivalOf(facts, write),
    copies.length > 0 &&
      `${list(distinct(copies))} ${agree(nodesOf(stored), 'stores', 'store')} this version.`,
    unreached.length > 0 && `The write does not reach ${names(...unreached)}.`,
    write.outcome === 'failed' && 'The write is reported as failed, but nothing undoes it.',
  );
  return step(at_ms, text, pictureOf(facts, write, at_ms));
}
