/** The story of a request, for each outcome that it can have. */

import type { TracedRequest } from '../../engine/types';
import { hasResponded } from '../../narrator/steps-of-request';
import { groupsOf } from '../../state/groups';
import { count, duration, shortened } from '../../state/text';
import { blocking } from './actions';
import { ofBacklog, ofDelay, ofFailure, ofMiss, ofOutage } from './causes';
import { comparisonOf, whyConcurrent } from './clocks';
import { distinct, endOf, type Facts } from './facts';
import { complicationsOf, fallbacksOf, quorumPicture, whyNoOverlap } from './quorums';
import { narratorOf, pictureOf, readSummary, requestSteps, writeSummary } from './request-steps';
import { type Step, type Story, step } from './story';
import { REASONS } from './strips';
import {
  type Account,
  BEFORE_MS,
  conflictOf,
  siblingsOf,
  storyOf,
  versionSteps,
  whereabouts,
} from './version-steps';
import { list, sentences, wordsOf } from './words';

/** Outweighs all other complications of an example. */
const ALIKE = 100;
/** An older version is a stale read's plainest answer: plainer than none, or a concurrent one. */
export const NOT_OLDER = 3;

/** A step that comments on a request's result. */
const remark = (facts: Facts, request: TracedRequest, text: string, marked: number[] = []): Step =>
  step(endOf(request), text, { ...pictureOf(facts, request, endOf(request)), marked });

function currentRead(facts: Facts, read: TracedRequest): Story {
  const text = facts.findings('complete_read').some(({ op }) => op === read.op)
    ? 'This read is current: it misses no write that was acknowledged before it began.'
    : 'The replay found no newer version, but cannot rule out that an earlier write was lost or discarded.';
  const steps = [...requestSteps(facts, read), remark(facts, read, text)];
  return { title: 'A current read', key: facts.trace.key, steps };
}

/** Says so if fallback nodes have answered a read that the production profile would have kept open. */
function profileRemark(facts: Facts, read: TracedRequest): string {
  const replicas = facts.replicasAt(read.started_ms);
  const awaited = read.calls.flatMap(({ node }) =>
    replicas.includes(node) && !read.quorum.includes(node) ? node : [],
  );
  const isDifferent = facts.moment.config.profile === 'paper' && read.versions.length === 0;
  return isDifferent && awaited.length > 0 && fallbacksOf(read).length > 0
    ? `The paper lets fallback nodes answer before ${wordsOf(facts).names(...awaited)}, for which the production profile would wait.`
    : '';
}

/** `loss` tells how a write that the read lacks was lost before the trace began. */
export function staleRead(
  facts: Facts,
  read: TracedRequest,
  loss?: Account & { version: number },
): Story {
  const { versionName, subject, noun } = wordsOf(facts);
  const end = endOf(read);
  const others = read.lacks.filter((one) => one !== loss?.version);
  const version = others.at(-1) ?? loss?.version ?? -1;
  const holders = facts.holdersOf(version, end);
  const late = holders.filter((node) => read.quorum.includes(node));
  const down = holders.filter((node) => ofOutage(facts, node, end).length > 0);
  const underWay = read.calls.flatMap((call) =>
    call.lost_ms === null && !hasResponded(call, end) ? call.node : [],
  );
  const slow = holders.filter(
    (node) => underWay.includes(node) && ![...late, ...down].includes(node),
  );
  const verdict = sentences(
    `This read is stale: it misses ${versionName(version)}, which was acknowledged earlier and is ${whereabouts(facts, facts.copiesOf(version, end))}.`,
    down.length > 0 && `${subject(down, 'is', 'are')} down.`,
    slow.length > 0 && `${subject(slow, 'has', 'have')} not answered yet.`,
    late.length > 0 && `${subject(late, 'has', 'have')} received it only after answering.`,
  );
  const rule = holders.length > 0 ? profileRemark(facts, read) : '';
  const steps = [
    ...(others.length > 0 ? versionSteps(facts, version, read.started_ms) : (loss?.steps ?? [])),
    ...requestSteps(facts, read),
    ...[verdict, rule].filter(Boolean).map((text) => remark(facts, read, text, holders)),
  ];
  const causes = [...others.flatMap((one) => ofMiss(facts, read, one)), ...(loss?.causes ?? [])];
  const chance = 'The write had not reached the nodes that answered first.';
  const title = read.versions.length > 0 ? 'A stale read' : `A stale read: no ${noun}`;
  const write = holders.length > 0 ? facts.writeOf(version) : undefined;
  const factors = [read, write ?? read].flatMap((request) => ofDelay(facts, request));
  const story = storyOf(facts, title, { steps, causes, chance, factors });
  if (holders.length === 0) return story;
  const isOlder = read.versions.length === 1 && facts.has([version], read.versions[0] ?? -1);
  const ofRead = complicationsOf(facts, read) + (isOlder ? 0 : NOT_OLDER);
  if (!write) return { ...story, complications: ofRead };
  const proof = step(end, whyNoOverlap(facts, write, read), quorumPicture(facts, write, read));
  const complications = ofRead + complicationsOf(facts, write);
  return { ...story, steps: [...story.steps, proof], complications };
}

/** A read that lacks a stored write, although the versioning takes that write for superseded. */
function readOfConcurrentVersion(facts: Facts, read: TracedRequest, version: number): Story {
  const { versionName } = wordsOf(facts);
  const { actions, config } = facts.moment;
  const [end, [found = -1]] = [endOf(read), read.versions];
  const copies = facts.copiesAt(end).filter((it) => it.versions.includes(version));
  const holders = copies.map(({ node }) => node);
  const where = copies.length > 0 ? whereabouts(facts, copies) : 'on a disk';
  const claim =
    config.versioning === 'last-write-wins'
      ? 'The answer has a later timestamp'
      : 'The answer’s vector clock claims to supersede it';
  const verdict = `This read is stale: it misses ${versionName(version)}, which is still ${where}. ${claim}, but its writer never saw that version.`;
  const conflict = conflictOf(facts, [version, found], end - BEFORE_MS);
  const causes = holders.flatMap((node) =>
    blocking(actions, [read.coordinator ?? node, node], [read.started_ms, end]),
  );
  const comparison = comparisonOf(facts, [version, found]);
  const steps = [
    ...requestSteps(facts, read),
    { ...remark(facts, read, verdict, holders), comparison },
  ];
  const story = storyOf(facts, 'A stale read', { ...conflict, compared: [] }, { steps, causes });
  return { ...story, complications: NOT_OLDER };
}

function readWithSiblings(facts: Facts, read: TracedRequest): Story {
  const { person, contents } = wordsOf(facts);
  const comparison = comparisonOf(facts, read.versions);
  const isPair = comparison && read.versions.length === 2;
  const reason = isPair ? whyConcurrent(comparison) : 'none descends from another';
  const text = `The ${read.versions.length} versions are concurrent: ${reason}. So Dynamo keeps them all, and the ${person} must merge them.`;
  const steps = [...requestSteps(facts, read), { ...remark(facts, read, text), comparison }];
  const origin = siblingsOf(facts, read.versions, endOf(read) - BEFORE_MS);
  const story = storyOf(facts, 'A read with siblings', origin, { steps, causes: [] });
  // Siblings with the same contents, such as two empty carts, leave nothing to merge.
  const { length } = distinct(read.versions.map((one) => contents([one])));
  return { ...story, complications: length < read.versions.length ? ALIKE : 0 };
}

/** Says what waited at the node that the client contacted, and what the node does about it. */
function backlogSteps(facts: Facts, request: TracedRequest): Step[] {
  const { backlog, via, started_ms } = request;
  if (!backlog || via === null) return [];
  const node = wordsOf(facts).names(via);
  const queue = `${node} has ${count(backlog.inputs, 'message')} in its queue, which is ${duration(backlog.delay_ms)} of work.`;
  const rule = backlog.is_full
    ? 'The queue is full.'
    : `The queue has stayed slow, so ${node} refuses new requests, and can still answer those that it has accepted. This is load shedding.`;
  return [remark(facts, request, sentences(queue, endOf(request) === started_ms && rule), [via])];
}

function failedRequest(facts: Facts, request: TracedRequest): Story {
  const { need, is_read, via, started_ms } = request;
  const [replicas, kind] = [facts.replicasAt(started_ms), is_read ? 'read' : 'write'];
  const rule = `This quorum does not count fallback nodes, so the ${kind} needed ${need === replicas.length ? 'all' : need} of ${wordsOf(facts).names(...replicas)}.`;
  const backlog = backlogSteps(facts, request);
  const isRefused = backlog.length > 0 && endOf(request) === started_ms;
  const isRuled =
    !isRefused && !facts.moment.isSloppy && via !== null && request.quorum.length === 0;
  const steps = [
    ...requestSteps(facts, request),
    ...(isRuled ? [remark(facts, request, rule, replicas)] : []),
    ...backlog,
  ];
  const causes = [
    ...(isRefused ? [] : ofFailure(facts, request)),
    ...(backlog.length > 0 ? ofBacklog(facts, via ?? -1, endOf(request)) : []),
  ];
  return storyOf(facts, `A ${isRefused ? 'refused' : 'failed'} ${kind}`, { steps, causes });
}

export function requestStory(facts: Facts, request: TracedRequest): Story {
  if (request.outcome === 'failed') return failedRequest(facts, request);
  const { lacks, unseen, versions } = request;
  const isStored = (version: number) => facts.holdersOf(version, endOf(request)).length > 0;
  if (unseen !== null && !lacks.some(isStored)) {
    if (facts.has(versions, unseen)) return readOfConcurrentVersion(facts, request, unseen);
    return staleRead(facts, { ...request, lacks: [unseen] });
  }
  if (lacks.length > 0) return staleRead(facts, request);
  return (request.outcome === 'siblings' ? readWithSiblings : currentRead)(facts, request);
}

/** Returns the write that took out some items which a read has found, and those items. */
function removalBefore(facts: Facts, read: TracedRequest): [TracedRequest, string[]] | undefined {
  const [first] = read.returned;
  const found = first
    ? read.returned.flatMap(({ name, bought_ms }) => (bought_ms === first.bought_ms ? name : []))
    : facts.itemsOf(read.versions);
  const isRemoval = (write: TracedRequest) =>
    !write.is_read && write.outcome === 'current' && endOf(write) < read.started_ms;
  for (const write of facts.trace.requests.filter(isRemoval).reverse()) {
    if (write.finished_ms === first?.bought_ms) return [write, found];
    // Outside the shop every item has a name of its own, so the values tell.
    const [before, after] = [facts.request(write.context_of), write].map((one) =>
      facts.itemsOf(one?.versions ?? []),
    );
    const removed = found.filter((item) => before?.includes(item) && !after?.includes(item));
    if (!first && removed.length > 0) return [write, removed];
  }
  return facts.need(first?.bought_ms ?? Infinity);
}

/** Returns the version that has carried an item past its removal, without descending from that. */
function carrierOf(
  facts: Facts,
  read: TracedRequest,
  removal: TracedRequest,
  item: string,
): number | undefined {
  const descendants = new Map(removal.versions.map((version) => [version, removal]));
  for (const write of facts.trace.requests) {
    if (!facts.request(write.context_of)?.versions.some((one) => descendants.has(one))) continue;
    for (const version of write.versions) descendants.set(version, write);
  }
  const among = (source?: TracedRequest): number | undefined => {
    const version = source?.versions.find((one) => facts.itemsOf([one]).includes(item));
    const merge = descendants.get(version ?? -1);
    return merge ? among(facts.sourceOf(merge)) : version;
  };
  return among(read);
}

/** Says which of the nodes that answered a read had their copy from a repair. */
function repairsBefore(facts: Facts, { quorum, started_ms }: TracedRequest): string {
  const repaired = facts
    .copiesAt(started_ms)
    .filter(
      ({ node, reason }) =>
        quorum.includes(node) && ['handoff', 'read_repair', 'anti_entropy'].includes(reason),
    );
  const clauses = groupsOf(repaired, ({ reason }) => reason).map(
    ([reason, copies]) =>
      `${wordsOf(facts).subject(
        copies.map(({ node }) => node),
        'has',
        'have',
      )} caught up by ${REASONS[reason][1]}.`,
  );
  return sentences(...clauses);
}

export function returnedItem(facts: Facts, read: TracedRequest): Story {
  const title = 'An item that came back';
  const [removal, items = []] = removalBefore(facts, read) ?? [];
  if (!removal) return storyOf(facts, title, { steps: requestSteps(facts, read), causes: [] });
  const { person } = wordsOf(facts);
  const { isShop, config } = facts.moment;
  const [carrier, by_ms] = [
    carrierOf(facts, read, removal, items[0] ?? ''),
    endOf(read) - BEFORE_MS,
  ];
  const conflict =
    carrier === undefined
      ? { steps: [writeSummary(facts, removal, by_ms)], causes: [] }
      : conflictOf(facts, [removal.versions[0] ?? -1, carrier], by_ms);
  let rule = `A ${person} has merged the concurrent versions since, and a merge keeps every item.`;
  if (config.versioning === 'last-write-wins')
    rule = 'Last write wins has kept only the version with the later timestamp.';
  else if (read.versions.length > 1)
    rule =
      'Neither writer saw the other’s change, so the application merges the siblings, and keeps every item of each.';
  const rivals = carrier === undefined ? [] : [removal.versions[0] ?? -1, carrier];
  const comparison = comparisonOf(facts, rivals);
  const back = `So the cart has ${list(items.map((it) => shortened(it)))} again, despite the ${isShop ? 'checkout' : 'removal'}.`;
  const steps = [
    readSummary(facts, read, repairsBefore(facts, read)),
    { ...remark(facts, read, `${rule} ${back}`), comparison },
  ];
  return storyOf(facts, title, conflict, { steps, causes: [] });
}

/** Follows a write until its coordinator has given up on the silent nodes. */
export function followedWrite(facts: Facts, write: TracedRequest): Story {
  const { n, isSloppy } = facts.moment;
  const narrator = narratorOf(facts, write);
  const steps = requestSteps(facts, write, Infinity);
  const stored = narrator.answeredBy().map(({ answered_ms }) => answered_ms ?? 0);
  const at_ms = Math.max(...steps.map((one) => one.at_ms), ...stored);
  if (stored.length > 0 && stored.length < n)
    steps.push(narrator.step(at_ms, [{ is: 'step-few-copies', copies: stored.length, n }]));
  const lesson = narrator.lessonOfHints(write.outcome === 'current');
  const picture = { quorum: undefined, quorums: quorumPicture(facts, write).quorums };
  steps.push(...lesson.map((statements) => narrator.step(at_ms, statements, picture)));
  const complications = complicationsOf(facts, write) + Number(isSloppy && lesson.length === 0);
  return { title: 'One write', key: facts.trace.key, steps, complications };
}
