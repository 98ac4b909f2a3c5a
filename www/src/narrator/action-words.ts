/** Puts the statements about a request, a fault or a change of members into words. */

import { plural } from '../../shared/prose.ts';
import type { Copies } from '../account/copies';
import type { LostWrite, Value } from '../engine/types';
import { clientOf, requestText, subjectOf } from '../state/clients';
import { listOf } from '../state/name-lists';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import { quorumText } from '../state/request-names';
import type { RunView } from '../state/run-store';
import { count, duration, shortened, valueText } from '../state/text';
import { timeOfDay } from '../state/timestamps';
import * as data from './data-words';
import { routing } from './detection-words';
import { placementOf } from './first-words';
import { successText } from './outcome';
import type { Delay, KeyHint, KeyMove, Of, ReturnedItem } from './statements';

export type Names = Pick<RunView, 'keyName'>;

const TEXT_CHARS_MAX = 24;
/** More moves than these are told without their nodes. */
const DETAILED_MOVES_MAX = 3;
/** More keys than these are only counted. */
const LISTED_KEYS_MAX = 8;

export const keyText = (names: Names, key: string): string =>
  shortened(names.keyName(key), TEXT_CHARS_MAX);

const quoted = (value?: Value): string => `“${shortened(valueText(value), TEXT_CHARS_MAX)}”`;

function keyList(names: Names, keys: readonly string[]): string {
  const distinct = [...new Set(keys)];
  return distinct.length > LISTED_KEYS_MAX
    ? count(distinct.length, 'key')
    : listOf(distinct.map((key) => keyText(names, key)));
}

const sentences = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join(' ');

/** With zones, a key's replicas may skip a node. A removed replica keeps its place for a while. */
export function placement(
  { n, key = '', replicas, hasZones }: Of<'placement'>,
  names: Names,
): string {
  if (!replicas) return placementOf(n);
  const subject = `The key ${keyText(names, key)}`;
  if (replicas.length < n) {
    const present = replicas.length > 0 ? `${nodeList(replicas)}, and ` : '';
    return `${subject} belongs on ${present}${count(n - replicas.length, 'node')} to which it has yet to move.`;
  }
  const rule = `, the first ${plural(n, 'node')} clockwise from its hash`;
  return `${subject} belongs on ${nodeList(replicas)}${hasZones ? '' : rule}.`;
}

export function pending(statement: Of<'pending'>, names: Names): string {
  const { request, stage, need, route, subject } = statement;
  if (route) return routing(route);
  const node = markNode(statement.node);
  const key = subject ? '' : ` of ${keyText(names, request.key)}`;
  const what = requestText(request) + key;
  return {
    sent: `${subjectOf(request)}${key} is on its way to ${node}.`,
    forwarding: `${node} has received ${what}, and forwards it.`,
    coordinating: `${node} coordinates ${what}, and waits for ${quorumText(request.kind, need)} ${plural(need, 'response')}.`,
    stopped: `${node} has stopped, and ${what} has no response yet.`,
    restarted: `${node} has restarted, and has forgotten ${what}. The client waits.`,
  }[stage];
}

function copiesText({ nodes, hints }: Copies, what: string): string {
  const holders = [...new Set(hints.map(({ holder }) => holder))];
  const owners = nodeList([...new Set(hints.map(({ owner }) => owner))]);
  const hinted = `${withVerb(holders, 'keeps a hint', 'keep hints')} for ${owners}`;
  const parts = [
    nodes.length > 0 && `${withVerb(nodes, 'stores', 'store')} ${what}`,
    hints.length > 0 && hinted,
  ];
  return `${parts.filter(Boolean).join(', and ')}.`;
}

function lossText({ client, value }: LostWrite, where = ''): string {
  const owner = client ? `${shortened(client)}’s` : 'the';
  const what = value === null ? 'delete' : `write of ${quoted(value)}`;
  return `${owner} acknowledged ${what}${where} is lost: a write that had not seen it replaced it.`;
}

function delayText(delay: Delay | undefined, verb: string): string | undefined {
  if (delay?.is === 'slow')
    return `It took ${duration(delay.took_ms)}, because ${withVerb(delay.nodes, 'is', 'are')} slow.`;
  if (!delay) return undefined;
  const { coordinator, timeout_ms, nodes, fallbacks } = delay;
  return `${markNode(coordinator)} waited ${duration(timeout_ms)} for ${nodeList(nodes)}, and then ${nodeList(fallbacks)} ${verb} in ${plural(nodes.length, 'its', 'their')} place.`;
}

function returnedText(returned: readonly ReturnedItem[]): string {
  const items = listOf(returned.map(({ item }) => quoted(item)));
  const clients = listOf([
    ...new Set(returned.map(({ client }) => shortened(client ?? 'a client'))),
  ]);
  const them = plural(returned.length, 'it', 'them');
  return `But ${items} came back: ${clients} had removed ${them}, another sibling still had ${them}, and a merge keeps every item.`;
}

export function outdated({ request, timestamp_ms, winner, slowClock }: Of<'outdated'>): string {
  const owner = winner.client ? `${shortened(winner.client)}’s` : 'the';
  const what = winner.value === undefined ? 'delete' : quoted(winner.value);
  const cause = slowClock ? `${markNode(slowClock)}’s clock is behind, so its` : 'Its';
  return (
    `${subjectOf(request)} was acknowledged, but it is lost. ${cause} timestamp, ${timeOfDay(timestamp_ms)}, ` +
    `is older than that of ${owner} ${what}, ${timeOfDay(winner.timestamp_ms)}, which stays.`
  );
}

export function saved(statement: Of<'saved'>, names: Names): string {
  const { request, responders, copies, siblings, replaced, discarded, returned } = statement;
  const heard = successText({ request, keyName: keyText(names, request.key), responders });
  const delay = delayText(statement.delay, 'acknowledged');
  if (returned.length > 0) return `${heard} ${returnedText(returned)}`;
  if (!copies) return sentences(heard, delay);
  const hasTimestamp = request.versions[0]?.timestamp_ms !== undefined;
  if (discarded[0])
    return sentences(
      heard,
      `But ${lossText(discarded[0])}`,
      hasTimestamp && 'The later timestamp wins.',
    );
  return sentences(
    heard,
    delay,
    copiesText(copies, request.kind === 'delete' ? 'its tombstone' : 'it'),
    siblings > 1 && `The key now has ${siblings} concurrent versions, or siblings.`,
    siblings > 1 &&
      statement.isTruncated &&
      'A vector clock was truncated, so an older version can look concurrent.',
    siblings === 1 && replaced > 1 && `It replaces the ${replaced} siblings.`,
  );
}

export function read(statement: Of<'read'>, names: Names): string {
  const { request, responders, updated, delay, fallbacks = [] } = statement;
  const { versions, stale } = request;
  const isEmpty = versions.every(({ deleted }) => deleted);
  const hasSiblings = !isEmpty && versions.length > 1;
  const value = hasSiblings ? `${versions.length} siblings` : quoted(versions[0]?.value);
  // Of several responders, some may have had an older version.
  const heard = responders.length > 1 ? `: ${nodeList(responders)} responded` : '';
  const source = responders.length === 1 ? ` from ${nodeList(responders)}` : heard;
  const subject = `${subjectOf(request)} of ${keyText(names, request.key)}`;
  return sentences(
    `${subject} returned ${isEmpty ? 'nothing' : value}${source} (${quorumText(request.kind, request.need)}).`,
    delayText(delay, 'responded'),
    stale && 'That is stale: it misses a write that had already succeeded.',
    fallbacks.length > 0 &&
      `R + W > N did not help, because the sloppy quorum counted the fallback ${plural(fallbacks.length, 'node')} ${nodeList(fallbacks)}.`,
    !stale && hasSiblings && `They are concurrent, so ${clientOf(request)} must merge them.`,
    updated.length > 0 && `Read repair sends ${nodeList(updated)} the newer data.`,
  );
}

export function down(
  { node, hasLostDisk, isSuspected, lostKeys, lostHints }: Of<'down'>,
  names: Names,
): string {
  const failure = `${markNode(node)} is down${hasLostDisk ? ' and has lost its disk' : ''}`;
  const noticed = isSuspected
    ? `${failure}. Each running node has decided by itself to suspect it.`
    : `${failure}, but nobody is told. Each node has to notice its silence.`;
  const keys = keyList(
    names,
    lostHints.map(({ key }) => key),
  );
  const owners = nodeList([...new Set(lostHints.map(({ owner }) => owner))]);
  const hints = plural(
    lostHints.length,
    `hint of ${keys} for ${owners} is`,
    `hints of ${keys} for ${owners} are`,
  );
  return sentences(
    lostHints.length > 0 ? `${failure}. Its ${hints} gone.` : noticed,
    lostKeys.length > 0 && `Acknowledged data of ${keyList(names, lostKeys)} is lost.`,
  );
}

export function partition({ from, to, isOneWay }: Of<'partition'>): string {
  if (from.length === 0 || to.length === 0)
    return 'One side of the network partition has no member left.';
  if (isOneWay) {
    const senders = nodeList(from);
    return (
      `The network drops all messages from ${senders} to ${nodeList(to)}. ` +
      `${withVerb(from, 'still hears', 'still hear')} the other side, but no call of ${senders} gets a reply from there.`
    );
  }
  const [fewer, more] = from.length <= to.length ? [from, to] : [to, from];
  return (
    `A network partition separates ${nodeList(fewer)} from ${nodeList(more)}. ` +
    'Clients can still reach both sides.'
  );
}

function hintsText(names: Names, hints: readonly KeyHint[], one: string, many: string): string {
  const holders = [...new Set(hints.map(({ holder }) => holder))];
  const keys = hints.map(({ key }) => key);
  const what = plural(hints.length, 'a hinted replica', 'hinted replicas');
  return `${withVerb(holders, one, many)} ${what} of ${keyList(names, keys)}.`;
}

function unhintedText({ unhinted, off }: Of<'recovery'>, names: Names): string {
  const stale = `It lacks the latest write of ${keyList(names, unhinted)}, and no node has a hint for it.`;
  if (!off.includes('anti_entropy')) return stale;
  return off.includes('read_repair')
    ? `${stale} Anti-entropy and read repair are off, so it stays stale.`
    : `${stale} Anti-entropy is off, so it stays stale until a read repairs it.`;
}

export function recovery(statement: Of<'recovery'>, names: Names): string {
  const { node, hasOtherFaults, suspecters, waiting, delivered, discarded } = statement;
  const { unhinted, off, refill } = statement;
  const ended = hasOtherFaults ? 'That fault has ended' : 'All faults have ended';
  const opening = node ? `${markNode(node)} is back` : ended;
  const [loss] = discarded;
  if (loss) return `${opening}. But ${lossText(loss, ` for ${keyText(names, loss.key)}`)}`;
  const suspicion = withVerb(suspecters, 'still suspects', 'still suspect');
  return sentences(
    suspecters.length > 0
      ? `${opening}, but ${suspicion} ${node ? 'it' : 'a running node'}.`
      : `${opening}, and nobody suspects ${node ? 'it' : 'a running node'}.`,
    refill && data.refill(refill),
    waiting.length > 0
      ? hintsText(names, waiting, 'has yet to deliver', 'have yet to deliver')
      : !refill &&
          delivered.length > 0 &&
          hintsText(names, delivered, 'has delivered', 'have delivered'),
    waiting.length > 0 && off.includes('hinted_handoff') && 'Hinted handoff is off.',
    !refill && waiting.length === 0 && unhinted.length > 0 && unhintedText(statement, names),
  );
}

function moveText(names: Names, { key, from, to, isStranded }: KeyMove): string {
  const name = keyText(names, key);
  if (isStranded && to)
    return `${name} now belongs on ${markNode(to)}, but no running node has a copy to send`;
  if (from && to) return `a replica of ${name} moves from ${markNode(from)} to ${markNode(to)}`;
  return to ? `${name} gains a replica on ${markNode(to)}` : `${name} loses a replica`;
}

export const membership = (statement: Of<'join' | 'leave'>, names: Names): string =>
  sentences(
    membershipChange(statement, names),
    statement.hasHints && `${markNode(statement.node)} runs until it has delivered its hints.`,
  );

function membershipChange(
  { is, node, side, moves, hasOtherKeys, all, shortfall }: Of<'join' | 'leave'>,
  names: Names,
): string {
  const where = side?.length ? ` on the same side of the partition as ${nodeList(side)}` : '';
  const change = `${markNode(node)} ${is === 'join' ? 'joins' : 'leaves'} the ring${where}`;
  if (shortfall) {
    const { members, n } = shortfall;
    return `${change}. With ${count(members, 'node')}, each key has only ${count(members, 'replica')} instead of N = ${n}. Once ${markNode(node)} has stopped, an R or W above ${members} fails.`;
  }
  if (all) return `${change}. ${data.moves(all)}`;
  if (!moves) return `${change}.`;
  if (moves.length === 0) return `${change}. No key${hasOtherKeys ? ' in the table' : ''} moves.`;
  const keys = moves.map(({ key }) => keyText(names, key));
  const told =
    moves.length > DETAILED_MOVES_MAX
      ? `these keys change replicas: ${keys.join(', ')}`
      : listOf(moves.map((move) => moveText(names, move)));
  return `${change}. ${hasOtherKeys ? 'In the table,' : 'So'} ${told}.`;
}
