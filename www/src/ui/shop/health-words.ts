/** Puts a ring's health into words: its status, the reason, and what is happening now. */

import { listed, plural as verb } from '../../../shared/prose.ts';
import { CRASHES, changesMembership, emptiedNodes, nodesOf } from '../../engine/actions';
import type { HealthReport, HintGroup, LostWrite, RunAction } from '../../engine/types';
import { deliverable } from '../../state/shop/handoffs';
import { failedRequests, staleReads } from '../../state/shop/outcomes';
import type { Situation } from '../../state/shop/situation';
import { asZones } from '../../state/shop/zones';
import { count, shortened } from '../../state/text';
import { visible } from '../invisible';
import { clause, groupOf, NAMES_MAX, partitionText } from '../node-groups';
import { clausesOf } from './cause-words';

/** The check of health notices the effects of an action within this time. */
const NOTICED_MS = 2000;

/** Returns "A, B and C", or the number of nodes if there are many. */
export const listOf = (names: readonly string[]): string =>
  names.length > NAMES_MAX ? `${names.length} nodes` : listed(names);

export const memberCount = ({ report, running, gaps }: Situation): number =>
  running.length + new Set([...report.health.outstanding.down, ...(gaps?.silent ?? [])]).size;

export function elapsed(ms: number): string {
  const whole = Math.floor(ms / 1000);
  if (whole < 60) return `${(Math.floor(ms / 100 + 1e-6) / 10).toFixed(1)} s`;
  const minutes = Math.floor(whole / 60);
  return minutes < 60
    ? `${minutes} min ${whole % 60} s`
    : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** Returns the writes that were lost or discarded since the latest incident began. */
export function duringIncident({ incident }: Situation, writes: LostWrite[]): LostWrite[] {
  return writes.filter(({ at_ms }) => incident && at_ms >= incident.from_ms);
}

/** Returns what has lost writes during the latest incident, as a sentence's subject, or ''. */
export function lostKeys(situation: Situation): string {
  const carts = duringIncident(situation, situation.report.lost).length;
  const own = duringIncident(situation, situation.ownLost ?? []);
  const parts = carts > 0 ? [count(carts, situation.noun)] : [];
  if (own.length > 1) parts.push(`${own.length} of your keys`);
  else if (own[0]) parts.push(`your key “${shortened(visible(own[0].key))}”`);
  return parts.join(' and ');
}

export const isOverloaded = ({ report }: Situation): boolean =>
  typeof report.load?.overloaded_since_ms === 'number';

export interface Headline {
  word: 'Healthy' | 'Degraded' | 'Overloaded' | 'Impaired' | 'Recovering' | 'Recovered' | 'Unknown';
  /** What was lost, if anything was. */
  loss: string;
  time: string;
  /** The word as it is shown. After a join or a removal alone, there is nothing to recover from. */
  title: string;
}

const REBALANCING: Partial<Record<Headline['word'], string>> = {
  Recovering: 'Rebalancing',
  Recovered: 'Rebalanced',
};

function isRebalancing(situation: Situation): boolean {
  const { moving, stale_views } = situation.report.health.outstanding;
  // A live ring's members may know of a join before the page does.
  if (actionsOfIncident(situation).length === 0) return moving + stale_views > 0;
  const causes = situation.incident?.causes ?? [];
  return causes.length > 0 && causes.every(changesMembership);
}

export function headline(situation: Situation): Headline {
  const { report, incident, now, noun, impairments, ownLost = [] } = situation;
  const { health, recovery } = report;
  const lost = Math.max(health.keys.lost, report.lost.length);
  const isEarlier = (writes: LostWrite[]) =>
    incident && duringIncident(situation, writes).length === 0;
  // The list of lost writes has a limit, so it may lack some of the incident's.
  const listed = incident ? report.lost.length - duringIncident(situation, report.lost).length : 0;
  const earlier = isEarlier(report.lost) ? lost : listed;
  const loss = [
    lost > earlier && `${count(lost - earlier, noun)} lost`,
    earlier > 0 && (lost > earlier ? `${earlier} earlier` : `${count(lost, noun)} lost earlier`),
    ownLost.length > 0 &&
      `${ownLost.length} of your keys lost${isEarlier(ownLost) ? ' earlier' : ''}`,
    health.discarded > 0 && `${count(health.discarded, 'write')} discarded`,
  ];
  const line = (word: Headline['word'], time = '') => ({
    word,
    loss: loss.filter(Boolean).join(', '),
    time,
    title: (isRebalancing(situation) && REBALANCING[word]) || word,
  });
  const { began_ms = now, recovery_ms, ended_ms } = recovery ?? {};
  const since = recovery_ms ?? began_ms;
  if (health.status === 'unknown') return line('Unknown');
  if (health.status === 'degraded') return line('Degraded', `for ${elapsed(now - began_ms)}`);
  const overloaded_ms = report.load?.overloaded_since_ms ?? null;
  if (overloaded_ms !== null) return line('Overloaded', `for ${elapsed(now - overloaded_ms)}`);
  // Under such a fault, short recoveries begin and end all the time.
  if (impairments.length > 0) return line('Impaired', `for ${elapsed(now - began_ms)}`);
  if (health.status === 'recovering') return line('Recovering', `for ${elapsed(now - since)}`);
  if (!recovery) return line('Healthy');
  // An overload ends without any repair to time.
  if (report.load && ended_ms === recovery_ms) return line('Recovered');
  return line('Recovered', `in ${elapsed((ended_ms ?? now) - since)}`);
}

/** Returns whether a disk was erased during the latest incident. It may have been refilled since. */
export const hasLostDisk = ({ incident }: Situation): boolean =>
  nodesOf(incident?.causes ?? [], 'erase').length > 0;

/** Returns the incident's faults that can destroy a write, up to its latest loss. */
export function lossCauses(situation: Situation): RunAction[] {
  const { incident, report, ownLost = [], hasWriteBuffer, seesAllDisks } = situation;
  const lost = duringIncident(situation, [...report.lost, ...ownLost]);
  const lost_ms = Math.max(...lost.map(({ at_ms }) => at_ms));
  const destroys = ({ kind }: RunAction) =>
    kind === 'erase' ||
    kind === 'restore' ||
    (kind === 'kill' && hasWriteBuffer) ||
    // The simulator still finds a write on the disk of a removed node.
    (kind === 'leave' && !seesAllDisks);
  return incident?.causes.filter((it) => it.from_ms <= lost_ms && destroys(it)) ?? [];
}

/** Returns " after D, E and F lost their disks", or '' if no fault explains the loss. */
function afterLossCauses(situation: Situation): string {
  const clauses = clausesOf(lossCauses(situation), 'began', (nodes, phrase) =>
    clause(nodes, ...phrase),
  );
  return clauses.length > 0 ? ` after ${clauses.join(', and ')}` : '';
}

/** Returns nodes as the subject of a sentence: by their data centres, if they make those up. */
export const zoneClause = (
  { zones = [] }: Situation,
  nodes: readonly string[],
  one: string,
  many = one,
): string => {
  const names = asZones(zones, nodes);
  return clause(names.length > 0 ? names : nodes, one, many);
};

/** A live ring knows that a window has closed, but not why any other node has gone silent. */
function absences(situation: Situation): (string | false)[] {
  const { closed = [], silent = [] } = situation.gaps ?? {};
  const [zone, another] = asZones(situation.zones ?? [], closed);
  const windows =
    zone && !another
      ? `${zone}’s window is closed.`
      : `${zoneClause(situation, closed, 'is', 'are')} down: ${another ? 'their windows are' : 'the window is'} closed.`;
  return [
    closed.length > 0 && windows,
    silent.length > 0 && `${zoneClause(situation, silent, 'does', 'do')} not respond.`,
  ];
}

/** Returns why the ring is degraded, as one sentence for each cause. */
function obstacles(situation: Situation): string[] {
  const { report, noun, n, sides, zones = [] } = situation;
  const members = memberCount(situation);
  const { outstanding, keys } = report.health;
  const { full, refused, need_handoff, need_anti_entropy } = outstanding;
  const { closed = [], silent = [] } = situation.gaps ?? {};
  const down = outstanding.down.filter((node) => !closed.includes(node) && !silent.includes(node));
  const erased = down.filter((node) => situation.erased?.includes(node));
  const disks =
    erased.length === down.length
      ? verb(down.length, ', and its disk is lost', ', and their disks are lost')
      : `, and ${clause(erased, 'has lost its disk', 'have lost their disks')}`;
  const stuck = (mechanism: string, keys: number) =>
    `${mechanism} is off, so ${count(keys, noun)} ${verb(keys, 'stays', 'stay')} short of a replica.`;
  const dark =
    erased.length === 0 && down.length > 1 && down.length < members ? asZones(zones, down) : [];
  const isWhole = outstanding.down.length === 0 && !outstanding.is_partitioned;
  const sentences = [
    ...absences(situation),
    down.length > 0 &&
      `${dark.length ? clause(dark, 'is', 'are') : clause(down, 'is', 'are', members)} down${erased.length ? disks : ''}.`,
    outstanding.is_partitioned && partitionText(sides, zones),
    outstanding.missing_members > 0 &&
      `The ring has ${count(n - outstanding.missing_members, 'member')}, fewer than N = ${n}.`,
    full.length > 0 && `${clause(full, 'has', 'have', members)} no room for records.`,
    refused.length > 0 && `A replica refuses ${refused.join(', ')}: too many siblings.`,
    isWhole &&
      need_handoff > 0 &&
      (keys.hinted + keys.under_replicated + keys.lost < need_handoff || outstanding.moving > 0
        ? 'Hinted handoff is off, so hints stay where they are, and may block a transfer.'
        : stuck('Hinted handoff', need_handoff)),
    isWhole &&
      need_anti_entropy > 0 &&
      // A visitor's own key may be among them, and is no cart.
      (keys.hinted + keys.under_replicated + keys.offline + keys.lost < need_anti_entropy
        ? 'Anti-entropy is off, so some replicas stay missing.'
        : stuck('Anti-entropy', need_anti_entropy)),
  ].filter((sentence) => sentence !== false);
  if (sentences.length > 0) return sentences;
  const isWaiting = situation.isProduction && keys.offline === 0 && outstanding.moving > 0;
  if (!situation.seesAllDisks || isWaiting) return ['A removal waits for a node that is down.'];
  return [`Only a removed node stores writes of ${count(Math.max(1, keys.offline), noun)}.`];
}

/** Returns the faults and repairs behind the ring's recovery: none if it began without an incident. */
export function actionsOfIncident({ incident, report, actions }: Situation): RunAction[] {
  const { from_ms: first = Infinity, to_ms: last = Infinity } = incident ?? {};
  const { began_ms = 0, is_passing } = report.recovery ?? {};
  if (is_passing || began_ms > last + NOTICED_MS) return [];
  return actions.filter(({ from_ms }) => from_ms >= first && from_ms <= last + 1);
}

/** Returns whether the incident's latest turn is a join or a removal, and no fault lasts. */
export function isAboutMembership(situation: Situation): boolean {
  const { down, is_partitioned, stale_views } = situation.report.health.outstanding;
  const latest = actionsOfIncident(situation).findLast(({ shop }) => !shop);
  if (down.length > 0 || is_partitioned) return false;
  return latest ? changesMembership(latest) : stale_views > 0;
}

/** Returns the actions that have led to the recovery, in words. */
function turningPoint(situation: Situation): string {
  const all = actionsOfIncident(situation);
  // A heal stands for all earlier repairs.
  const healed = all.findLastIndex(({ kind }) => kind === 'heal');
  const repairs = all.slice(healed + 1);
  const sentence = (nodes: string[], one: string, many = one) =>
    nodes.length > 0 && `${clause(nodes, one, many, memberCount(situation))}.`;
  // Nobody has seen what happened to the disk of a node that merely stopped responding.
  const crashed = nodesOf(all, ...CRASHES);
  const unseen = nodesOf(repairs, 'restart').filter((node) => !crashed.includes(node));
  const emptied = emptiedNodes(all);
  const restarted = (isEmpty: boolean) =>
    nodesOf(repairs, 'restart').filter(
      (node) => crashed.includes(node) && emptied.includes(node) === isEmpty,
    );
  const removed = nodesOf(all, 'leave');
  const sentences = [
    healed >= 0 && 'All faults were healed.',
    repairs.some(({ kind }) => kind === 'reconnect') && 'The network was healed.',
    sentence(restarted(false), 'restarted with its disk', 'restarted with their disks'),
    sentence(restarted(true), 'restarted with an empty disk', 'restarted with empty disks'),
    sentence(unseen, 'restarted'),
    sentence(nodesOf(repairs, 'resume'), 'resumed'),
    sentence(nodesOf(repairs, 'repair-disk'), 'had its disk repaired', 'had their disks repaired'),
    sentence(nodesOf(all, 'join'), 'joined the ring'),
    removed.length > 0 && `${clause(removed, 'was', 'were')} removed from the ring.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

function whyUnknown(situation: Situation): string {
  const { silent = [], problem = '' } = situation.gaps ?? {};
  if (silent.length === 0) return `The check is incomplete: ${problem}.`;
  if (silent.length === memberCount(situation)) return 'No node reports.';
  return `${zoneClause(situation, silent, 'does', 'do')} not respond.`;
}

export function reason(situation: Situation): string {
  const { report, noun, n } = situation;
  const { status, keys } = report.health;
  const overload = isOverloaded(situation) ? ['Some nodes cannot keep up.'] : [];
  const impairments = [...situation.impairments, ...overload];
  if (status === 'unknown') return whyUnknown(situation);
  if (status === 'degraded') return [...obstacles(situation), ...impairments].join(' ');
  if (impairments.length > 0) return impairments.join(' ');
  const cause = report.recovery && turningPoint(situation);
  if (cause) return cause;
  if (status === 'recovering') return 'Some messages were late or lost.';
  if (keys.replicated + keys.lost === 0)
    return `All nodes are up.${situation.gaps?.hasKeys ? '' : ' Nothing is stored yet.'}`;
  return `All nodes are up, and every ${keys.lost ? 'other ' : ''}${noun} has ${count(n, 'replica')}.`;
}

function hintHolders({ name }: Situation, groups: readonly HintGroup[]) {
  const names = (nodes: number[]) => [...new Set(nodes)].sort((a, b) => a - b).map(name);
  return {
    holders: names(groups.map(({ holder }) => holder)),
    targets: names(groups.map(({ target }) => target)),
  };
}

function handoffSentence(situation: Situation): string {
  const { report, hasHandoff } = situation;
  if (!hasHandoff || report.hints.length === 0) return '';
  const ready = deliverable(report);
  const { holders, targets } = hintHolders(situation, ready.length ? ready : report.hints);
  if (holders.some((node) => targets.includes(node))) {
    return ready.length
      ? 'Nodes hand hints off to each other.'
      : 'Nodes hold hints for others, which they still suspect.';
  }
  const [from, to] = [groupOf(holders), groupOf(targets)];
  return ready.length
    ? `${from} ${verb(holders.length, 'hands', 'hand')} hints off to ${to}.`
    : `${from} ${verb(holders.length, 'holds', 'hold')} hints, and still ${verb(holders.length, 'suspects', 'suspect')} ${to}.`;
}

function partitionSentence({ outcomes, health }: HealthReport): string {
  const { down } = health.outstanding;
  const when = down.length ? `With a partition and ${groupOf(down)} down` : 'During this partition';
  const some = (n: number, noun: string) => n > 0 && verb(n, `a ${noun}`, `${noun}s`);
  const costs = [
    some(staleReads(outcomes).part, 'stale read'),
    some(failedRequests(outcomes).part, 'failed request'),
  ].filter(Boolean);
  return costs.length > 0
    ? `${when}, clients have had ${costs.join(' and ')}.`
    : 'Some nodes cannot reach each other, so replicas can drift apart.';
}

function whileDegraded(situation: Situation): string[] {
  const { report, noun } = situation;
  const { keys, outstanding } = report.health;
  const running = report.hints.filter(
    ({ holder }) => !outstanding.down.includes(situation.name(holder)),
  );
  const { holders, targets } = hintHolders(situation, running);
  const lost = lostKeys(situation).replace(/^y/, 'Y');
  const { down, is_partitioned, need_handoff, need_anti_entropy } = outstanding;
  if (down.length === 0 && !is_partitioned) {
    const isStuck = need_handoff + need_anti_entropy > 0;
    const stuck = `No enabled repair reaches these ${noun}s. Only new writes can restore them.`;
    return [isStuck ? stuck : reason(situation)];
  }
  const store = verb(holders.length, 'stores', 'store');
  const state =
    (lost && `${lost} lost acknowledged writes${afterLossCauses(situation)}.`) ||
    (down.length === memberCount(situation) && 'No node is running, so every request fails.') ||
    (keys.offline > 0 &&
      `${count(keys.offline, noun)} ${verb(keys.offline, 'has', 'have')} writes only on nodes that are down.`) ||
    (is_partitioned && partitionSentence(report)) ||
    (holders.length > 0 &&
      `${groupOf(holders)} ${store} hinted replicas for ${groupOf(targets)}.`) ||
    (keys.under_replicated > 0 &&
      `${count(keys.under_replicated, noun)} ${verb(keys.under_replicated, 'is', 'are')} short of a running replica.`) ||
    (situation.seesAllDisks &&
      keys.hinted + keys.lost === 0 &&
      `${reason(situation)} No ${noun} lacks a replica.`) ||
    reason(situation);
  return [state];
}

function whileRecovering(situation: Situation): string[] {
  const { report, noun } = situation;
  const { outstanding } = report.health;
  const { moving } = outstanding;
  const { waiting = 0, is_complete } = report.recovery?.repairs ?? {};
  const work = [
    moving > 0 && `Ranges on their way to new replicas: ${moving}.`,
    (!moving && handoffSentence(situation)) || false,
    waiting > 0 &&
      !moving &&
      `Repair copies ${noun}s from other replicas.${is_complete ? ` Left to copy: ${waiting}.` : ''}`,
  ].filter((sentence) => typeof sentence === 'string');
  if (work.length > 0) return work;
  if (outstanding.stale_views > 0) return ['Gossip is bringing the nodes’ views up to date.'];
  return [
    outstanding.suspicious > 0
      ? 'A running node is still suspected.'
      : 'The nodes are catching up.',
  ];
}

/** A key that has lost a write never counts as replicated again. */
export const everyKey = ({ report, noun }: Situation): string =>
  `Every ${report.health.keys.lost > 0 ? 'surviving ' : ''}${noun}`;

/** Returns the caption below the ring, or '' if the ring is healthy and has not had to recover. */
export function caption(situation: Situation): string {
  const { report, noun, n } = situation;
  const { status, discarded } = report.health;
  if (status === 'unknown')
    return `${reason(situation)} Nobody can tell whether every ${noun} has its replicas.`;
  if (status !== 'degraded' && situation.impairments.length > 0) {
    return `${reason(situation)} A node that responds too late is treated as if it had failed.`;
  }
  if (status !== 'degraded' && isOverloaded(situation)) return reason(situation);
  if (status !== 'healthy') {
    const sentences = status === 'degraded' ? whileDegraded : whileRecovering;
    return sentences(situation).filter(Boolean).join(' ');
  }
  if (!report.recovery) return '';
  const lost = lostKeys(situation);
  const whole = `${everyKey(situation)} has its ${count(n, 'replica')} again`;
  if (lost)
    return `The ring is whole again, but ${lost} lost acknowledged writes for good${afterLossCauses(situation)}.`;
  const recent = duringIncident(situation, report.discarded).length;
  if (recent > 0) {
    const writes = count(discarded, 'acknowledged write');
    return `${whole}, but the versioning has discarded ${writes}${recent < discarded ? ' in all' : ''}.`;
  }
  const earlier = report.lost.length + (situation.ownLost?.length ?? 0) + discarded;
  const further = earlier > 0 ? 'further' : 'acknowledged';
  // Real nodes cannot know of a write that they have all lost.
  return `${whole}, and no ${further} write${situation.seesAllDisks ? '' : ' of this page'} was lost.`;
}
