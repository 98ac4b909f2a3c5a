/** Tells an incident as its steps: what happened, who has noticed, what waits, and the catching up. */

import { plural } from '../../../shared/prose.ts';
import { changesMembership, emptiedNodes, nodeOf, nodesOf } from '../../engine/actions';
import type { News } from '../../engine/news';
import type { Incident, RingRecovery, RunAction, Rush } from '../../engine/types';
import { FAULTS, faultOf } from '../../state/faults';
import {
  hintsFor,
  isFinished,
  type Progress,
  wordsOfWork,
  workOf,
} from '../../state/shop/progress';
import type { Situation } from '../../state/shop/situation';
import { asZones } from '../../state/shop/zones';
import { count } from '../../state/text';
import { groupOf } from '../node-groups';
import { clausesOf } from './cause-words';
import {
  actionsOfIncident,
  elapsed,
  isAboutMembership,
  isOverloaded,
  lossCauses,
  zoneClause,
} from './health-words';

/** An affected key, how the news spread, one write, one failed request, or the whole recovery. */
export type StepPicture = 'key' | 'news' | 'write' | 'failure' | 'recovery';

export interface Step {
  title: string;
  details: string[];
  /** Of several unfinished steps, only the last is `current`. The others are `ongoing`. */
  state: 'done' | 'ongoing' | 'current' | 'later';
  picture?: StepPicture;
}

interface Account extends Situation {
  incident: Incident;
  recovery: RingRecovery;
  phase: 'fault' | 'recovery' | 'over';
}

const CAUSES_NAMED = 3;
const NO_HINTS = 'No hints';
/** One time describes several faults only if they began and ended this close to each other. */
const TOGETHER_MS = 1000;

const seconds = (ms: number): string => elapsed(Math.round(ms)).replace(/(?<!^0)\.\d/, '');

const isLasting = ({ now }: Situation, { to_ms = Infinity }: RunAction): boolean => to_ms > now;

/** Whether all nodes reach each other, but no enabled mechanism will finish the recovery. */
function isStuck({ report: { recovery, health } }: Situation): boolean {
  const { need_handoff, need_anti_entropy } = health.outstanding;
  return recovery?.recovery_ms !== null && need_handoff + need_anti_entropy > 0;
}

function namesOf({ zones = [] }: Situation, nodes: readonly string[]): string {
  const whole = asZones(zones, nodes);
  return groupOf(whole.length > 0 ? whole : nodes);
}

/** Returns the members that have been down during the incident. */
function absentees({ causes }: Incident): string[] {
  const removed = nodesOf(causes, 'leave');
  const nodes = causes.flatMap((it) => (faultOf(it)?.stopsNode ? nodeOf(it) : []));
  return [...new Set(nodes)].filter((node) => !removed.includes(node)).sort();
}

function areTogether(causes: readonly RunAction[]): boolean {
  const from_ms = causes[0]?.from_ms ?? 0;
  const to_ms = Math.max(...causes.map((it) => it.to_ms ?? Infinity));
  return causes.every(
    (it) => it.from_ms < from_ms + TOGETHER_MS && (it.to_ms ?? Infinity) >= to_ms - TOGETHER_MS,
  );
}

function happened(account: Account, causes: readonly RunAction[]): Step {
  const about = (some: readonly RunAction[]) =>
    clausesOf(some, 'began', (nodes, phrase) => zoneClause(account, nodes, ...phrase));
  const clauses = about(causes);
  // If some must go unnamed, those behind a loss come first, and then those that last.
  const lasting = causes.filter((it) => isLasting(account, it));
  const named =
    clauses.length > CAUSES_NAMED
      ? about([...lossCauses(account), ...lasting, ...causes]).slice(0, CAUSES_NAMED)
      : clauses;
  const more = clauses.length > CAUSES_NAMED ? ', and more' : '';
  const from_ms = causes[0]?.from_ms ?? 0;
  const to_ms = Math.max(...causes.map((it) => it.to_ms ?? Infinity));
  const time =
    to_ms > account.now
      ? `${seconds(account.now - from_ms)} ago`
      : `for ${seconds(to_ms - from_ms)}`;
  // A lost disk, a join and a removal have no duration.
  const hasDuration = causes.every((it) => it.fault && it.kind !== 'erase');
  // A real node can restart before the page has missed it.
  const hasTime = to_ms > account.now || (hasDuration && !(account.gaps && to_ms === from_ms));
  return {
    title: `${named.join('. ')}${more}`,
    details: hasTime && areTogether(causes) ? [time] : [],
    state: 'done',
    picture: account.phase === 'over' ? undefined : 'key',
  };
}

/**
 * Counts the ring's question marks, if they are about all the nodes that are down. Of several nodes,
 * they count only until everybody suspects one. A real ring's latest check is older than they are.
 */
function markedNodes({ news }: Account, down: string[]): RingRecovery['noticed'] | undefined {
  if (news?.kind !== 'failure' || news.about.length !== down.length) return undefined;
  const { informed, uninformed } = news;
  if (down.length > 1 && uninformed.length === 0) return undefined;
  return { aware: informed.length, running: informed.length + uninformed.length };
}

/** Nobody announces a failure: each node finds out by itself (§4.8.3). */
function detection(account: Account): Step[] {
  const { down, is_partitioned } = account.report.health.outstanding;
  const isNow = account.phase === 'fault' && (down.length > 0 || is_partitioned);
  const marked = isNow ? markedNodes(account, down) : undefined;
  const { aware, running } = marked ?? account.recovery.noticed;
  if (running === 0 && !isNow) return [];
  const all = down.length > 0 ? namesOf(account, down) : 'a running node';
  const whom = marked && down.length > 1 ? 'some' : all;
  const counted = `${aware} of ${running} ${isNow ? `suspect ${whom}` : 'nodes'}`;
  const unasked = account.running.length > 0 ? 'asking the nodes' : 'no node responds';
  const hasSpread = running > 0 && aware === running;
  // The count is of one moment, so afterwards it would not say which of several faults it is about.
  if (!isNow && !hasSpread && !areTogether(account.incident.causes)) return [];
  return [
    {
      title: hasSpread ? 'The nodes noticed' : 'Failure detection',
      details: [running > 0 ? `${counted}${isNow || hasSpread ? '' : ' noticed'}` : unasked],
      state: hasSpread || !isNow ? 'done' : 'current',
      picture: 'news',
    },
  ];
}

/** Returns how many keys need repair, or nothing if none is known to. */
function repairNeeded({ recovery, noun, phase }: Account): string[] {
  const { waiting, done, is_complete } = recovery.repairs;
  const keys = phase === 'fault' ? waiting : waiting + done;
  const need = phase === 'fault' ? plural(keys, 'needs', 'need') : 'needed';
  if (keys === 0) return [];
  if (is_complete) return [`${count(keys, noun)} ${need} repair`];
  return [`Some ${noun}s ${phase === 'over' ? 'needed' : 'need'} repair`];
}

function waiting(account: Account): Step {
  const { report, recovery, phase, hasHandoff, incident, name } = account;
  const isNow = phase === 'fault' || !hasHandoff;
  const { total } = hintsFor(report);
  const hints = isNow ? report.health.hints : total;
  const holders = isNow ? report.hints.map(({ holder }) => holder) : recovery.hint_holders;
  const where = holders.length > 0 ? `, on ${groupOf([...new Set(holders.map(name))].sort())}` : '';
  const step = {
    state: phase === 'fault' ? 'current' : 'done',
    picture: phase === 'fault' ? 'write' : 'recovery',
  } as const;
  const [repair] = repairNeeded(account);
  if (repair && (!hints || nodesOf(incident.causes, 'erase').length > 0)) {
    const details = hints ? [`${count(hints, 'hint')}${where}`] : [];
    return { ...step, title: repair, details, picture: phase === 'over' ? 'recovery' : 'key' };
  }
  if (!hints) return { ...step, title: total > 0 ? 'No hints wait now' : NO_HINTS, details: [] };
  const title = hasHandoff ? `Hints ${isNow ? 'wait' : 'waited'}` : 'Hints stay: handoff is off';
  return { ...step, title, details: [`${hints}${where}`, ...(repair && isNow ? [repair] : [])] };
}

/** A hint is lost with its holder's disk or memory, and readdressed when its key's replicas change. */
function droppedText({ incident: { causes }, hasWriteBuffer }: Account, hints: number): string {
  const hasMoved = causes.some(changesMembership);
  const hasCrashed = causes.some(
    ({ kind }) => kind === 'erase' || kind === 'restore' || (kind === 'kill' && hasWriteBuffer),
  );
  const fate = hasMoved ? `readdressed${hasCrashed ? ' or lost' : ''}` : 'lost';
  return `${hints} ${fate}`;
}

function progressText(account: Account, { kind, done, total, dropped }: Progress): string {
  const [what, verb] = wordsOfWork(kind, account.noun);
  const isPart = total !== null && done < total;
  const rest = dropped ? `, ${droppedText(account, dropped)}` : '';
  return `${isPart ? `${done} of ${count(total, what)}` : count(done, what)} ${verb}${rest}`;
}

/** If the title names `nodes`, the hints for others are counted apart. */
function progress(account: Account, title: string, nodes?: readonly string[]): Step {
  const { report, hasHandoff, phase, name } = account;
  const isNamed = (node: number) => nodes?.includes(name(node)) ?? true;
  const details = workOf(report, hasHandoff, isNamed).map((one) => progressText(account, one));
  const others = hasHandoff ? hintsFor(report, (node) => !isNamed(node)).total : 0;
  if (others > 0) details.push(`${count(others, 'hint')} for other nodes`);
  return phase === 'over'
    ? { title, details, state: 'done', picture: 'recovery' }
    : { title, details, state: 'current', picture: 'key' };
}

/** Returns the nodes as the subject of "catch up" or, if none is given, the replicas. */
function catchUpTitle(account: Account, nodes: readonly string[], isDone: boolean): string {
  const [one, many] = isDone ? ['caught up'] : ['catches up', 'catch up'];
  if (nodes.length === 0) return `Replicas ${many ?? one}`;
  const emptied = emptiedNodes(account.incident.causes);
  return nodes.every((node) => emptied.includes(node)) && repairNeeded(account)[0]
    ? `Replicas ${isDone ? 'refilled' : 'refill'} ${namesOf(account, nodes)}`
    : zoneClause(account, nodes, one, many);
}

/** The nodes that are back catch up, although another fault lasts. */
function partialCatchUp(account: Account): Step | undefined {
  const { incident, report, recovery, hasHandoff, name } = account;
  const { down } = report.health.outstanding;
  const ended = incident.causes.filter((it) => it.fault && !isLasting(account, it));
  const back = absentees({ ...incident, causes: ended }).filter((node) => !down.includes(node));
  const isOfNodes = ended.every(nodeOf);
  if (isStuck(account) || (isOfNodes && back.length === 0)) return undefined;
  const isTarget = (node: number) =>
    isOfNodes ? back.includes(name(node)) : !down.includes(name(node));
  // Repairs are counted for the whole ring, and those that wait may be for a node that is down.
  const work = workOf(report, hasHandoff, isTarget).flatMap((one) => {
    if (one.kind !== 'repair' || down.length === 0) return one;
    return one.done > 0 ? { ...one, total: one.done } : [];
  });
  if (work.length === 0) return undefined;
  const isRefilling = emptiedNodes(ended).some((node) => back.includes(node));
  const needOnlyHints = isOfNodes && !isRefilling && work.every(({ kind }) => kind === 'hints');
  const areRepaired =
    needOnlyHints ||
    recovery.repairs.waiting === 0 ||
    typeof report.partial_recovery?.to_ms === 'number';
  const isDone = areRepaired && work.every(isFinished);
  const title = needOnlyHints
    ? catchUpTitle(account, back, isDone)
    : `Running nodes ${isDone ? 'caught' : 'catch'} up`;
  const details = work.map((one) => progressText(account, one));
  return isDone
    ? { title, details, state: 'done', picture: 'recovery' }
    : { title, details, state: 'current', picture: 'key' };
}

function catchingUp(account: Account): Step {
  const { incident, phase, report } = account;
  const all = phase === 'fault' ? report.health.outstanding.down : absentees(incident);
  // A repair without hints may have gone either way: the node that was down may have given the data.
  const kinds = workOf(report, account.hasHandoff, () => true).map(({ kind }) => kind);
  const isEitherWay =
    phase !== 'fault' &&
    account.hasHandoff &&
    kinds.join() === 'repair' &&
    emptiedNodes(incident.causes).length === 0;
  const nodes = incident.causes.every(nodeOf) && !isEitherWay ? all : [];
  const title = catchUpTitle(account, nodes, phase === 'over');
  if (phase !== 'fault') return progress(account, title, nodes.length > 0 ? nodes : undefined);
  return partialCatchUp(account) ?? { title, details: [conditionOf(account)], state: 'later' };
}

/** Returns what must happen before the replicas can catch up. */
function conditionOf(account: Account): string {
  if (isStuck(account)) return 'only if repair is enabled';
  const lasting = account.incident.causes.filter((it) => isLasting(account, it));
  const [undo, another] = new Set(lasting.map((it) => faultOf(it)?.undo));
  if (another) return 'after the faults';
  if (undo === FAULTS.cut.undo) return 'after reconnecting';
  return undo === FAULTS.kill.undo ? 'after a restart' : 'after the fault';
}

/** Joins and removals spread by gossip (§4.8.1). */
function membership(account: Account, latest: News | null): Step[] {
  // The ring's marks are about all the nodes that have joined together.
  const news = account.news?.kind === 'join' ? account.news : latest;
  const { report, running, phase, name } = account;
  const stale = phase === 'over' ? 0 : report.health.outstanding.stale_views;
  const isNews = phase !== 'over' && (news?.kind === 'join' || news?.kind === 'leave');
  const [known, all] = isNews
    ? [news.informed.length, news.informed.length + news.uninformed.length]
    : [Math.max(0, running.length - stale), running.length];
  const what = isNews
    ? `know ${groupOf([news.about].flat().map(name))} ${news.kind === 'join' ? 'joined' : 'left'}`
    : 'views agree';
  const state = known < all ? 'current' : 'done';
  const title = known < all ? 'Gossip spreads it' : 'Gossip spread it';
  return [
    { title, details: [`${known} of ${all} ${what}`], state, picture: 'news' },
    progress(account, `Ranges ${phase === 'over' ? 'changed' : 'change'} hands`),
  ];
}

const rise = ({ peak }: Rush): Step => ({
  title: 'Traffic rose',
  details: [`to ${peak} requests/s`],
  state: 'done',
});

function rushSteps(situation: Situation, rush: Rush): Step[] {
  if (rush.to_ms !== undefined) {
    const details = [`after ${seconds(rush.to_ms - rush.from_ms)}`];
    return [rise(rush), { title: 'Traffic fell', details, state: 'done' }];
  }
  const load: Step = isOverloaded(situation)
    ? { title: 'Busy nodes fail requests', details: [], state: 'current', picture: 'failure' }
    : { title: 'No overload now', details: [], state: 'current' };
  return [rise(rush), load, { title: 'New nodes can help', details: [], state: 'later' }];
}

function phaseOf(
  situation: Situation,
  recovery: RingRecovery,
  isChange: boolean,
): Account['phase'] {
  if (recovery.ended_ms !== null) return 'over';
  if (recovery.recovery_ms !== null) return isStuck(situation) ? 'fault' : 'recovery';
  // An overload or a slow node keeps the recovery open after the other causes have been dealt with.
  const { status, outstanding } = situation.report.health;
  if (status === 'degraded') return 'fault';
  if (isChange)
    return status === 'unknown' || outstanding.moving + outstanding.stale_views > 0
      ? 'recovery'
      : 'over';
  if (situation.incident?.causes.some((it) => isLasting(situation, it))) return 'fault';
  return status === 'healthy' ? 'over' : 'recovery';
}

/**
 * A real node that falls silent begins an incident only once another node suspects it. Until then,
 * this step replaces those of the previous incident.
 */
function silenceSteps(situation: Situation): Step[] | undefined {
  const { incident, gaps, report } = situation;
  const { silent = [] } = gaps ?? {};
  const isOpen = report.recovery?.ended_ms === null && !report.recovery.is_passing;
  if (silent.length === 0 || !incident || isOpen) return undefined;
  const title = zoneClause(situation, silent, 'does not respond', 'do not respond');
  return [{ title, details: [], state: 'current' }];
}

function stepsOf(present: Situation, news: News | null): Step[] {
  const { incident, report } = present;
  const recovery =
    (report.recovery?.is_passing ? report.recovery.previous : report.recovery) ?? null;
  const situation = { ...present, report: { ...report, recovery } };
  const rush = incident?.rushes.at(-1);
  if (!incident?.causes[0] || !recovery || !actionsOfIncident(situation)[0]) {
    return rush ? rushSteps(situation, rush) : [];
  }
  const isChange = incident.causes.every(changesMembership) || isAboutMembership(situation);
  const phase = phaseOf(situation, recovery, isChange);
  const account: Account = { ...situation, incident, recovery, phase };
  const first = happened(account, incident.causes);
  if (isChange) return [...(rush ? [rise(rush)] : []), first, ...membership(account, news)];
  if (phase === 'over' && rush && rush.to_ms === undefined) return rushSteps(situation, rush);
  const noticing = detection(account);
  const waits = waiting(account);
  // Until the nodes notice, there may be nothing to wait.
  const isEarly = noticing[0]?.state === 'current' && waits.title === NO_HINTS;
  return [first, ...noticing, isEarly ? { ...waits, state: 'later' } : waits, catchingUp(account)];
}

/** Returns no steps before the first incident. A passing recovery leaves them as they were. */
export function incidentSteps(present: Situation, news: News | null): Step[] {
  const steps = silenceSteps(present) ?? stepsOf(present, news);
  const current = steps.findLastIndex(({ state }) => state === 'current');
  return steps.map((step, i) =>
    step.state === 'current' && i < current ? { ...step, state: 'ongoing' } : step,
  );
}

/** Says which of the keys that are short of a replica need repair, and which only wait. */
export function repairNote({ report: { recovery, health }, noun }: Situation): string {
  if (!recovery || health.outstanding.down.length === 0) return '';
  const { waiting, intact, is_complete } = recovery.repairs;
  if (!is_complete) return `Which ${noun}s need repair is known only once their replicas respond.`;
  const need = `${waiting ? count(waiting, noun) : `No ${noun}`} ${waiting > 1 ? 'need' : 'needs'} repair.`;
  const { hinted, under_replicated, offline } = health.keys;
  const short = count(hinted + under_replicated + offline, noun);
  const kept = `Of the ${short} short of a replica, ${intact} ${plural(intact, 'has', 'have')} all ${plural(intact, 'its', 'their')} writes on the node that is down.`;
  return intact > 0 ? `${kept} ${need}` : need;
}
