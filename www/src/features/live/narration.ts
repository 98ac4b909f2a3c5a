/** Gives the narrator the facts of a live ring, and carries out the action that it offers. */

import type { Timers } from '../../../shared/host/clock';
import { type Commands, requestFrom, type Unrouted } from '../../live/acting/commands';
import type { HoldPlan } from '../../live/acting/held-request';
import { canHold } from '../../live/acting/ring-hold';
import { isYetToBeShown } from '../../live/board-requests';
import { awaitedLeaverOf, type Member } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { ANN, BOB, Cart } from '../../narrator/cart';
import { withTimeouts } from '../../narrator/detection';
import { type LiveFacts, type LiveNode, narrateLive } from '../../narrator/narrator-live';
import {
  type Action,
  commandsOf,
  type Narration,
  type Repaired,
  type Statement,
} from '../../narrator/statements';
import type { Question } from '../../ports/real/confirmations';
import { CART } from '../../state/content/scenarios';
import type { Detection } from '../../state/detection';
import type { Mechanism } from '../../state/outlook/outlook';
import type { Versioning } from '../../state/versions';
import { focusOf } from '../../ui/ring/focus';
import { hasCutHandoff } from './recording-words';

/** These tell of a request or a handoff in progress. */
const AT_WORK: readonly Statement['is'][] = [
  'sending',
  'coordinating',
  'coordinator-down',
  'coordinator-restarted',
  'replicating',
  'request',
  'handoff',
];

/** These end by themselves within seconds. */
const PASSING: readonly Statement['is'][] = [
  'starting',
  'connecting',
  'searching',
  'own-node',
  'forming',
  'too-small',
  ...AT_WORK,
];

export const isPassing = ({ is }: Statement): boolean => PASSING.includes(is);

export const isAtWork = ({ statement, action }: Narration): boolean =>
  !action && AT_WORK.includes(statement.is);

export const narrationOf = (ring: LiveRing, commands: Commands): Narration =>
  narrateLive(ring.run, factsOf(ring, commands));

/** Returns the marks of failure detection for the ring's picture. */
export function detectionOf({ detection, run, client }: LiveRing): Detection | undefined {
  const { current } = detection;
  return current && run.snap
    ? withTimeouts(current, new Cart(run, run.snap, client.requests))
    : undefined;
}

/** Holds the ring for a request, if it can be held. Resolves when the hold is over. */
export async function sendShown(
  ring: LiveRing,
  commands: Commands,
  request: Unrouted,
  plan?: HoldPlan,
): Promise<void> {
  const send = (clock?: Timers) => commands.request(request, clock);
  if (canHold(ring)) await ring.hold(request.key, send, plan);
  else send();
}

export async function perform(
  ring: LiveRing,
  commands: Commands,
  action: Action,
  plan?: HoldPlan,
): Promise<void> {
  if ('command' in action) {
    const client = 'client' in action ? action.client : ANN;
    const { put, get } = action.command;
    // The cart stays writable while all its replicas are down.
    const read = get && { ...requestFrom('get', get, client), trustsFallbacks: true };
    const request = put ? requestFrom('put', put, client) : read;
    const quorum = ring.quorums[put ? 'w' : 'r'];
    if (request) await sendShown(ring, commands, { ...request, quorum }, plan);
    else await Promise.all(commandsOf(action).map((command) => commands.run(command, client)));
  } else if (action.do === 'adopt') await commands.adopt(action.nodes);
  else {
    if (ring.follower.isSearching) ring.follower.close();
    ring.subject = { kind: 'latest' };
    ring.replay.choose(CART);
    await ring.show(CART);
  }
}

/** Leads from the shop to Ann's cart on the same nodes, and begins a write that waits for a press. */
export async function writeLive(ring: LiveRing, commands: Commands): Promise<void> {
  await perform(ring, commands, { do: 'show-cart' });
  const { run, members, client, key } = ring;
  // The visitor may have left meanwhile.
  if (!run.snap || key !== CART) return;
  const { snap } = run;
  const cart = new Cart(run, snap, client.requests);
  const via = cart.coordinator(members.map(({ name }) => name).filter(cart.isUp));
  if (!via) return;
  // She reads first, or her write would become a sibling of an earlier one that timed out.
  await commands.request({ kind: 'get', key: CART, via, client: ANN, trustsFallbacks: true }).done;
  const add = new Cart(run, snap, client.requests).add(via);
  if (ring.key === CART) await perform(ring, commands, add, { startsPaused: true });
}

/** Returns an empty text outside a class, and where the class leaves the caption to the narrator. */
export function classCaption(ring: LiveRing, commands: Commands): string {
  const classNode = (member: Member) => ({
    ...nodeOf(ring, commands, member),
    isSilent: member.observed?.isSilent ?? member.presumed === 'down',
  });
  return ring.room?.caption(ring.members.map(classNode)) ?? '';
}

function factsOf(ring: LiveRing, commands: Commands): LiveFacts {
  const { visit, link, reports, local, ownName, replay, holding, run, ui } = ring;
  const [[address, reason] = []] = reports?.refusals ?? [];
  const own = reports?.nodes.get(local?.supervisor(ownName)?.started?.id ?? -1)?.report;
  const last = ring.client.requests.find(({ client }) => client === ANN || client === BOB);
  const shown = replay.requests.find(({ exchange }) => exchange === run.snap?.ops[0]?.id);
  return {
    nodes: ring.members.map((member) => nodeOf(ring, commands, member)),
    isSettled: ring.isSettled,
    isOwnRing: visit.kind === 'own',
    needsFounding: needsFounding(ring),
    allFailed: local?.names.length === 0 ? [...local.failed].sort() : [],
    server: visit.kind === 'own' || visit.isClass ? '' : (link?.via ?? ''),
    refusal: address && reason ? { address, reason } : undefined,
    suspended: ring.otherTabs?.unresponsive ?? [],
    ownNode: local?.names.includes(ownName)
      ? { name: ownName, isLeaving: own?.node?.membership === 'leaving' }
      : undefined,
    isAdding: ring.members.length > 0 && commands.isAdding,
    discarded: ring.losses.discarded.findLast(({ key }) => key === CART),
    lost: ring.losses.lost,
    leavers: leaversOf(ring),
    awaitedLeaver: reports ? awaitedLeaverOf(reports, ring.members) : undefined,
    departure: ring.departure,
    diskLostAt: ring.diskLostAt,
    versioning: (reports?.view?.settings.versioning ?? 'dotted') as Versioning,
    requests: ring.client.requests,
    sending: last && isYetToBeShown(ring, last) ? last : undefined,
    isShowingRequest:
      shown !== undefined &&
      shown.tag === ring.client.tagOf(last) &&
      (replay.isBusyWith(shown.exchange) || holding?.op === last),
    disturbance: disturbanceOf(ring),
    actions: [...ring.actions],
    repaired: repairedOf(ring),
    hasCutHandoff: hasCutHandoff(ring),
    downDuringHold: holding ? [...holding.downNodes] : undefined,
    detection: ring.detection.current,
    focus: focusOf(run, ui.selection.key),
    key: ring.key === CART ? CART : ring.key && ui.selection.key,
  };
}

function needsFounding({ reports }: LiveRing): boolean {
  const all = [...(reports?.nodes.values() ?? [])].flatMap(({ report }) => report ?? []);
  return (
    all.some((report) => report.needsFounding) &&
    all.every(({ node }) => node?.membership === 'joining')
  );
}

/** Returns the cart's repairs since the latest request or fault, as far as the picture has shown them. */
function repairedOf(ring: LiveRing): Repaired | undefined {
  const { reports, replay } = ring;
  const since = Math.max(replay.endedAt, topicBeganAt(ring), ring.faults.former_members_ms);
  const all = reports?.observer.repairs(CART, since) ?? [];
  const nameOf = (id: number | null) => ring.members.find((member) => member.id === id)?.name;
  const recoveries = all.flatMap(({ reason, node, source, was_empty, exchange, ...rest }) => {
    const to = nameOf(node);
    if (!to || replay.isBusyWith(exchange ?? '')) return [];
    return {
      ...rest,
      mechanism: reason as Mechanism,
      to,
      from: nameOf(source),
      isFromOwnHint: reason === 'transfer' && source === null,
      wasEmpty: was_empty,
    };
  });
  const emptied = recoveries.flatMap(({ to, is_refill }) => (is_refill ? to : []));
  return recoveries.length > 0 ? { recoveries, emptied } : undefined;
}

/** A read that follows a timeout is about that write, so it still names the repairs in between. */
function topicBeganAt({ client }: LiveRing): number {
  const [latest, previous] = client.requests;
  const isCheck =
    latest?.kind === 'get' && previous?.kind === 'put' && previous.outcome === 'timeout';
  return (isCheck ? previous : latest)?.started_ms ?? 0;
}

function disturbanceOf({ held, client, faultAt }: LiveRing): LiveFacts['disturbance'] {
  const [request] = client.requests;
  if (!request || request !== held?.op || !held.disturbance) return undefined;
  const isLatest = held.phase.is !== 'over' || faultAt <= held.phase.at;
  return isLatest ? { request, ...held.disturbance } : undefined;
}

function nodeOf(ring: LiveRing, commands: Commands, member: Member): LiveNode {
  const { id, name, state, observed } = member;
  const { runtime, acceptsFaults = false, killed, node } = observed?.report ?? {};
  const isClosed = observed?.isSilent === true && !ring.otherTabs?.unresponsive.includes(name);
  return {
    name,
    state,
    runtime,
    acceptsFaults,
    membership: node?.membership,
    isLinked: ring.reports?.isLinked(id) ?? false,
    isRefilling: node?.is_refilling ?? false,
    hasLostDisk: killed?.isDiskLost ?? false,
    isAbandoned: isClosed && commands.canAdopt(member),
    suspects: node?.suspects.flatMap((suspect) => ring.reports?.names.get(suspect) ?? []),
  };
}

function leaversOf({ reports, members }: LiveRing): LiveFacts['leavers'] {
  return [...(reports?.nodes.values() ?? [])].flatMap(({ id, report }) => {
    const isTransferring = report?.node?.membership === 'leaving';
    const isKilled = report?.killed?.isDiskLost === false && members.every((one) => one.id !== id);
    return report && (isTransferring || isKilled) ? { name: report.name, isTransferring } : [];
  });
}

/** If every data centre's window is closed at the start, no node can report that there is a ring. */
export function blackoutOf(
  { members, local, windows, link }: LiveRing,
  commands: Commands,
): Question | undefined {
  if (members.length > 0 || !local || link?.via) return undefined;
  const zones = [...local.storedZones];
  if (zones.length === 0 || zones.some(([, zone]) => windows?.of(zone) !== 'closed'))
    return undefined;
  const run = () => commands.adopt(zones.map(([name]) => name));
  return {
    caption: 'Every data centre’s window is closed.',
    action: { label: 'Restart them', run },
  };
}
