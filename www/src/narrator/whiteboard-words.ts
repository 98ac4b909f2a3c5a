/** Puts the whiteboard's statements into words. Their nodes are marked. */

import { plural } from '../../shared/prose.ts';
import { markedAccountOf } from '../account/account';
import type { Copies } from '../account/copies';
import { clientOf, requestText, subjectOf } from '../account/outcome';
import type { Command } from '../engine/actions';
import type { OpView, Value } from '../engine/types';
import { listOf } from '../state/name-lists';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import type { Shape } from '../state/ring-port';
import type { RunView } from '../state/run-store';
import { count, shortened, valueText } from '../state/text';
import type { BoardStatement, KeyHint, KeyMove } from './whiteboard';

type Of<Is extends BoardStatement['is']> = Extract<BoardStatement, { is: Is }>;
type Names = Pick<RunView, 'keyName'>;

const TEXT_CHARS_MAX = 24;
/** More moves than these are told without their nodes. */
const DETAILED_MOVES_MAX = 3;
const LEFT_OUT_MAX = 3;

const keyText = (names: Names, key: string): string =>
  shortened(names.keyName(key), TEXT_CHARS_MAX);

export const quoted = (value?: Value): string => `“${shortened(valueText(value), TEXT_CHARS_MAX)}”`;

const keyList = (names: Names, keys: readonly string[]): string =>
  listOf([...new Set(keys)].map((key) => keyText(names, key)));

const quorumText = ({ kind, need }: OpView): string => `${kind === 'get' ? 'R' : 'W'} = ${need}`;

const sentences = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join(' ');

export function boardSentence(names: Names, statement: BoardStatement): string {
  switch (statement.is) {
    case 'placement':
      return placement(names, statement);
    case 'forwarding':
    case 'coordinating':
    case 'unanswered':
      return pending(names, statement);
    case 'saved':
      return saved(names, statement);
    case 'read':
      return read(names, statement);
    case 'account':
      return markedAccountOf(statement.facts);
    case 'down':
      return down(names, statement);
    case 'partition':
      return partition(statement);
    case 'recovery':
      return recovery(names, statement);
    case 'join':
    case 'leave':
      return membership(names, statement);
    case 'event':
      return statement.text;
  }
}

/** With zones, a key's replicas may skip a node. */
function placement(names: Names, { key, replicas, hasZones }: Of<'placement'>): string {
  const rule = `, the first ${plural(replicas.length, 'node')} clockwise from its hash`;
  return (
    `The key ${keyText(names, key)} belongs on ${nodeList(replicas)}${hasZones ? '' : rule}. ` +
    'Put a value, type another key, or click a node.'
  );
}

function pending(
  names: Names,
  { is, request, node }: Of<'forwarding' | 'coordinating' | 'unanswered'>,
): string {
  const what = `${requestText(request)} of ${keyText(names, request.key)}`;
  if (is === 'unanswered') return `${markNode(node)} has stopped, and ${what} has no response yet.`;
  if (is === 'forwarding') return `${markNode(node)} has received ${what}, and forwards it.`;
  const awaited = plural(request.need, 'response', 'responses');
  return `${markNode(node)} coordinates ${what}, and waits for ${quorumText(request)} ${awaited}.`;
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

function saved(names: Names, statement: Of<'saved'>): string {
  const { request, responders, copies, siblings, replaced, discarded } = statement;
  const subject = `${subjectOf(request)} of ${keyText(names, request.key)}`;
  const acknowledged = responders.length > 0 ? `: ${nodeList(responders)} acknowledged it` : '';
  const heard = `${subject} succeeded${acknowledged} (${quorumText(request)}).`;
  if (!copies) return heard;
  const [loss] = discarded;
  if (loss) {
    const what = loss.value === null ? 'delete' : `write of ${quoted(loss.value)}`;
    return `${heard} But the acknowledged ${what} is lost: a write that had not seen it replaced it.`;
  }
  return sentences(
    heard,
    copiesText(copies, request.kind === 'delete' ? 'its tombstone' : 'it'),
    siblings > 1 && `The key now has ${siblings} concurrent versions, or siblings.`,
    siblings === 1 && replaced > 1 && `It replaces the ${replaced} siblings.`,
  );
}

function read(names: Names, { request, responders, repaired }: Of<'read'>): string {
  const { versions, stale } = request;
  const isEmpty = versions.every(({ deleted }) => deleted);
  const hasSiblings = !isEmpty && versions.length > 1;
  const value = hasSiblings ? `${versions.length} siblings` : quoted(versions[0]?.value);
  // Of several responders, some may have had an older version.
  const heard = responders.length > 1 ? `: ${nodeList(responders)} responded` : '';
  const source = responders.length === 1 ? ` from ${nodeList(responders)}` : heard;
  const subject = `${subjectOf(request)} of ${keyText(names, request.key)}`;
  return sentences(
    `${subject} returned ${isEmpty ? 'nothing' : value}${source} (${quorumText(request)}).`,
    stale && 'That is stale: it misses a write that had already succeeded.',
    !stale && hasSiblings && `They are concurrent, so ${clientOf(request)} must merge them.`,
    repaired.length > 0 && `Read repair sends ${nodeList(repaired)} the newer data.`,
  );
}

function down(names: Names, { node, hasLostDisk, isSuspected, lostKeys }: Of<'down'>): string {
  const failure = `${markNode(node)} is down${hasLostDisk ? ' and has lost its disk' : ''}`;
  return sentences(
    isSuspected
      ? `${failure}. Each running node has decided by itself to suspect it.`
      : `${failure}, but nobody is told. Each node has to notice its silence.`,
    lostKeys.length > 0 && `Acknowledged data of ${keyList(names, lostKeys)} is lost.`,
  );
}

function partition({ side, others }: Of<'partition'>): string {
  const [fewer, more] = side.length <= others.length ? [side, others] : [others, side];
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

function recovery(names: Names, statement: Of<'recovery'>): string {
  const { node, hasOtherFaults, suspecters, waiting, delivered } = statement;
  const ended = hasOtherFaults ? 'That fault has ended' : 'All faults have ended';
  const opening = node ? `${markNode(node)} is back` : ended;
  const suspicion = withVerb(suspecters, 'still suspects', 'still suspect');
  return sentences(
    suspecters.length > 0
      ? `${opening}, but ${suspicion} ${node ? 'it' : 'a running node'}.`
      : `${opening}, and nobody suspects ${node ? 'it' : 'a running node'}.`,
    waiting.length > 0
      ? hintsText(names, waiting, 'has yet to deliver', 'have yet to deliver')
      : delivered.length > 0 && hintsText(names, delivered, 'has delivered', 'have delivered'),
  );
}

function moveText(names: Names, { key, from, to }: KeyMove): string {
  const name = keyText(names, key);
  if (from && to) return `a replica of ${name} moves from ${markNode(from)} to ${markNode(to)}`;
  return to ? `${name} gains a replica on ${markNode(to)}` : `${name} loses a replica`;
}

function membership(names: Names, { is, node, moves, hasOtherKeys }: Of<'join' | 'leave'>): string {
  const change = `${markNode(node)} ${is === 'join' ? 'joins' : 'leaves'} the ring`;
  if (!moves) return `${change}.`;
  if (moves.length === 0) return `${change}. No key${hasOtherKeys ? ' in the table' : ''} moves.`;
  const keys = moves.map(({ key }) => keyText(names, key));
  const told =
    moves.length > DETAILED_MOVES_MAX
      ? `these keys change replicas: ${keys.join(', ')}`
      : listOf(moves.map((move) => moveText(names, move)));
  return `${change}. ${hasOtherKeys ? 'In the table,' : 'So'} ${told}.`;
}

// ── changes to the run itself ─────────────────────────────────────────────────────────────────

/** For example "Ann’s write of apple" or "the kill of C", inside a sentence. */
function actionText(names: Names, action: Command): string {
  const { put, get, delete: removal, crash, restart, cut, reconnect, join, leave } = action;
  const request = put ?? get ?? removal;
  if (request) {
    const owner = request.client ? `${shortened(request.client)}’s` : 'the';
    const noun = put ? 'write' : get ? 'read' : 'delete';
    return `${owner} ${noun}${request.key ? ` of ${keyText(names, request.key)}` : ''}`;
  }
  if (crash)
    return `the ${crash.disk === 'lose' ? 'disk loss' : 'kill'} of ${markNode(crash.node)}`;
  if (restart) return `the restart of ${markNode(restart.node)}`;
  if (join) return `the join of ${markNode(join.name)}`;
  if (leave) return `the removal of ${markNode(leave.node)}`;
  if (action.slow) return `the change of ${markNode(action.slow.node)}’s speed`;
  if (cut) return 'the partition';
  if (reconnect) return 'the end of the partition';
  return action.heal ? 'the end of all faults' : 'an action of the scenario';
}

const isShape = (change: Command | Shape): change is Shape => 'n' in change || 'nodes' in change;

const shapeText = (shape: Shape): string =>
  'n' in shape ? `N = ${shape.n}` : count(shape.nodes, 'node');

export function undoneSentence(names: Names, undone: Command | Shape): string {
  const what = isShape(undone) ? `the change to ${shapeText(undone)}` : actionText(names, undone);
  return `You undid ${what}.`;
}

export function replayedSentence(names: Names, shape: Shape, leftOut: readonly Command[]): string {
  const named = leftOut.slice(0, LEFT_OUT_MAX).map((action) => actionText(names, action));
  const others = leftOut.length - named.length;
  const all = others > 0 ? [...named, count(others, 'other action')] : named;
  const exceptions = all.length > 0 ? `, except ${listOf(all)}` : '';
  return `The ring now has ${shapeText(shape)}. Your actions were replayed on it${exceptions}.`;
}

export function quorumSentence({ n, r, w }: Record<'n' | 'r' | 'w', number>): string {
  const overlap =
    r + w > n
      ? `R + W > N, so any R of the N replicas overlap any W of them.`
      : `R + W ≤ N, so a read can miss the latest write.`;
  return `The next requests use R = ${r} and W = ${w}. ${overlap}`;
}
