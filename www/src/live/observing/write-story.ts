/** Tells a recorded write step by step, in the order in which its coordinator saw it. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import { separates } from '../../../shared/links/partition';
import type { KeyCopies, KeyReport, RecordedWrite, Ring, TracedCall } from '../../engine/types';
import type { NodesKind, StepStatement } from '../../narrator/steps';
import {
  RequestNarrator,
  type RequestPath,
  type RequestStep,
} from '../../narrator/steps-of-request';
import { groupsOf } from '../../state/groups';
import { isShopCart } from '../../state/shop/scenario';
import { shortened } from '../../state/text';
import { type Member, partitionOf } from './members';
import { transportTo } from './transports';

/** A write, and the ring at its time. */
export interface Recording {
  write: RecordedWrite;
  ring: Ring;
  members: readonly Member[];
  placement: KeyReport;
  hasHandoff: boolean;
  observer: RingObserver;
}

/** `copies` are what the members store of the key after the step. */
export type WriteStep = RequestStep & { copies: KeyCopies };

/** Real nodes share no clock. These times only order the steps, and each acknowledgement adds 1. */
const TIMES = { begun: 0, forwarded: 1, sent: 2 };

function callOf(from: number, node: number, sent_ms: number): TracedCall {
  const unknown = { fallback_for: null, lost_ms: null, answered_ms: null, empty_ms: null };
  return { from, node, sent_ms, ...unknown, is_refused: false, versions: [] };
}

/** Says why the coordinator cannot reach a node, if the page knows a reason. */
function obstacleTo({ members, write }: Recording, node: number): NodesKind | null {
  const member = members[node];
  if (member?.state !== 'up') return member?.state === 'killed' ? 'step-down' : 'step-unresponsive';
  const partition = partitionOf(members);
  return partition && separates(partition, write.route.node, member.id) ? 'step-cut-off' : null;
}

function pathOf(recording: Recording): RequestPath {
  const { write, ring, members, placement, hasHandoff, observer } = recording;
  const indexOf = (id: number) => members.findIndex((member) => member.id === id);
  const coordinator = indexOf(write.route.node);
  const via = indexOf(write.via);
  const calls = new Map<number, TracedCall>();
  let time = TIMES.sent;
  for (const { node, fallback_for, is_acknowledgement, is_replacement } of write.steps) {
    const sent = is_replacement ? time + 0.5 : TIMES.sent;
    const call = calls.get(node) ?? callOf(coordinator, indexOf(node), sent);
    if (fallback_for !== null) call.fallback_for = indexOf(fallback_for);
    if (is_acknowledgement) call.answered_ms ??= ++time;
    if (!write.stored.includes(node) && obstacleTo(recording, call.node)) call.lost_ms = sent;
    calls.set(node, call);
  }
  const deciding = write.route.is_failed ? undefined : calls.get(write.quorum.at(-1) ?? -1);
  return {
    ...{ op: -1, kind: 'put', need: write.need, via, coordinator, hasHandoff },
    keyName: shortened(write.key),
    started_ms: TIMES.begun,
    end_ms: deciding?.answered_ms ?? time + 1,
    forwards: via === coordinator ? [] : [callOf(via, coordinator, TIMES.forwarded)],
    calls: [...calls.values()],
    quorum: write.quorum.map(indexOf),
    replicas: placement.replicas.map(indexOf),
    unreported: [...calls.keys()].filter((id) => !write.stored.includes(id)).map(indexOf),
    isSloppy: ring.quorum === 'sloppy',
    nameOf: (node) => members[node]?.name ?? 'a former member',
    isDown: (node) => members[node]?.state === 'killed',
    reaches: (node) => members[node] && observer.reaches(write.route.node, members[node].id),
    transport: (from, to) => transportTo(members[from]?.observed?.report, members[to]?.id ?? -1),
  };
}

/** Returns the steps before the first message: the write, and what will stand in its way. */
function openingSteps(recording: Recording, narrator: RequestNarrator): RequestStep[] {
  const { key, is_shoppers, value, stored, route } = recording.write;
  const { keyName, via, coordinator, replicas, nameOf } = narrator.path;
  const client = is_shoppers ? 'A shopper' : 'A client';
  const isCart = isShopCart(key);
  const opening: StepStatement[] = [
    { is: 'step-writes', client, keyName, values: [value], isCart },
    { is: 'step-replicas', nodes: narrator.names(replicas), isCart },
    { is: 'step-arrived', kind: 'put', node: nameOf(via ?? -1) },
  ];
  const obstacles = groupsOf(replicas, (node) => obstacleTo(recording, node));
  if (!stored.includes(route.node) && !replicas.includes(coordinator))
    obstacles.push(['step-not-replica', [coordinator]]);
  return [
    narrator.step(TIMES.begun, opening, { marked: replicas }),
    ...obstacles.flatMap(([is, marked]) =>
      is ? narrator.step(TIMES.begun, narrator.about(is, marked), { marked }) : [],
    ),
  ];
}

/** Says what each acknowledgement means for the quorum. */
function acknowledgementSteps(narrator: RequestNarrator): RequestStep[] {
  const { coordinator: to, quorum, need, isSloppy, nameOf, transport } = narrator.path;
  return narrator.answeredBy().map(({ node, fallback_for, answered_ms }) => {
    const isOwn = node === to;
    const isFallback = fallback_for !== null;
    const place = quorum.indexOf(node) + 1 || (isFallback && !isSloppy ? 'uncounted' : 'late');
    const sender = { node: nameOf(node), isOwn, isFallback, transport: transport?.(node, to) };
    const statement: StepStatement = { is: 'step-acknowledged', ...sender, place, need };
    const edges = isOwn ? [] : [{ from: node, to, look: isFallback ? 'hinted' : 'writing' }];
    return narrator.step(answered_ms ?? 0, [statement], { edges, marked: [node] });
  });
}

export function tellWrite(recording: Recording): WriteStep[] {
  const { write, members, observer } = recording;
  const { route, stored, latency_ms: took_ms } = write;
  const narrator = new RequestNarrator(pathOf(recording));
  const { replicas, coordinator, calls, end_ms } = narrator.path;
  const result: StepStatement[] = route.is_failed
    ? [{ is: 'step-failed', kind: 'put', took_ms, error: '' }, { is: 'step-not-undone' }]
    : [narrator.success(took_ms)];
  const steps = [
    ...openingSteps(recording, narrator),
    ...narrator.routeSteps(),
    ...acknowledgementSteps(narrator),
    narrator.step(end_ms, result),
  ].sort((one, other) => one.at_ms - other.at_ms);
  steps.push(...narrator.lessonOfHints(!route.is_failed).map((it) => narrator.step(Infinity, it)));
  const paths = steps.flatMap(({ spotlight }) => spotlight.edges);
  const cast = [
    ...new Set([...replicas, coordinator, ...paths.flatMap(({ from, to }) => [from, to])]),
  ];
  return steps.map((step) => {
    const reached = calls.filter(({ sent_ms }) => sent_ms <= step.at_ms);
    const ids = Uint32Array.from(reached, ({ node }) => members[node]?.id ?? -1);
    const copies = observer.copiesDuring(route.op, ids);
    copies.unreported = members.flatMap(({ id }) => (stored.includes(id) ? [] : id));
    return { ...step, copies, spotlight: { ...step.spotlight, paths, cast } };
  });
}
