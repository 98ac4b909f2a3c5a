/** Says who knows of a join or a removal, and how the others have noticed a fault. */

import { counted, plural } from '../../shared/prose.ts';
import { hasFaultAt } from '../engine/actions';
import { hasLeft } from '../engine/members';
import type { Learning } from '../engine/types';
import { markNode, nodeList } from '../state/node-marks';
import type { Belief, MembershipChange } from '../state/outlook/outlook';
import { duration } from '../state/text';
import type { Facts } from './facts';
import { absenceText } from './placement';
import { areSeparated, hasLostDiskSince, isReachable } from './reach';

const nameOf = ({ snap }: Facts, index: number): string => snap.ring.nodes[index]?.name ?? '';

/** Returns the running nodes other than one. */
const audienceOf = ({ snap }: Facts, node: string): string[] =>
  Object.entries(snap.state.nodes).flatMap(([name, { state }]) =>
    state === 'up' && name !== node ? name : [],
  );

/** For example "Every running node knows", or "2 of 23 running nodes know". */
function shareText(count: number, all: number): string {
  if (count === 0 || count === all) return `${count === 0 ? 'No' : 'Every'} running node knows`;
  return `${count} of ${all} running nodes ${plural(count, 'knows', 'know')}`;
}

export const uninformedOf = (facts: Facts, { node, informed }: MembershipChange): string[] =>
  audienceOf(facts, node).filter((name) => !informed.includes(name));

/** Returns who knows, and then how the news has spread or what it waits for. */
export function newsTexts(facts: Facts, change: MembershipChange): [string, string] {
  const { kind, node, at_ms, learnings } = change;
  const audience = audienceOf(facts, node);
  const uninformed = uninformedOf(facts, change);
  const share = shareText(audience.length - uninformed.length, audience.length);
  const known = `${share} that ${markNode(node)} has ${kind === 'join' ? 'joined' : 'left'}.`;
  if (uninformed.length > 0) return [known, obstacleText(facts, change, uninformed)];
  const ofOthers = learnings.filter((one) => nameOf(facts, one.node) !== node);
  const took = duration(Math.max(at_ms, ...ofOthers.map((one) => one.at_ms)) - at_ms);
  const origin = learnings.find(({ by }) => by === 'command')?.node ?? -1;
  const told = new Set(learnings.flatMap((one) => (one.from === origin ? one.node : []))).size;
  const isRelayed = told > 0 && !isReachable(facts, nameOf(facts, origin));
  const last = `last heard it ${took} after the ${kind === 'join' ? 'join' : 'removal'}.`;
  const relay = `${markNode(nameOf(facts, origin))} had told ${counted(told, 'node')}, and gossip did the rest`;
  return [known, isRelayed ? `${relay}: the ${last}` : `The ${last}`];
}

function obstacleText(facts: Facts, change: MembershipChange, uninformed: string[]): string {
  const knowing = change.informed;
  const isCutOff = (name: string): boolean =>
    knowing.every((one) => areSeparated(facts, one, name));
  if (knowing.length > 0) {
    return uninformed.every(isCutOff)
      ? 'The news waits until the partition heals.'
      : 'Gossip has not reached the rest yet.';
  }
  if (change.learnings.length === 0) return 'No member has received the command yet.';
  const keepers = change.learnings.flatMap(({ node, at_ms }) => {
    const name = nameOf(facts, node);
    return isReachable(facts, name) || hasLostDiskSince(facts, name, at_ms) ? [] : name;
  });
  if (keepers.length === 0) return 'The news was lost before gossip could spread it.';
  const absent = [...new Set(keepers)];
  if (absent.join() === facts.node) return `The news waits for ${nodeList(absent)}.`;
  return `${absenceText(facts, absent)}, and the news waits for ${plural(absent.length, 'it', 'them')}.`;
}

const REASONS: Partial<Record<Learning['by'], string>> = {
  old_heartbeat: 'no new heartbeat arrived',
  timeout: 'requests to it timed out',
};

/** Says how the others have noticed a node's fault, or its end, since a time. A brief sentence has no figure. */
export function noticedText(
  facts: Facts,
  node: string,
  noticed: readonly Belief[],
  from_ms: number,
  isBrief: boolean,
): string[] {
  const audience = audienceOf(facts, node);
  const own = noticed.filter((one) => audience.includes(nameOf(facts, one.node)));
  const hasFault = hasFaultAt(facts.snap.actions, node, Number(facts.snap.state.now_ms));
  if (own.length === 0)
    return hasFault && !hasLeft(facts.snap.ring, node)
      ? [`No node suspects ${markNode(node)} yet.`]
      : [];
  if (isBrief) return own[0]?.kind === 'recovery' ? [] : [`Other nodes suspect ${markNode(node)}.`];
  const last_ms = Math.max(...own.map(({ at_ms }) => at_ms));
  const after = last_ms > from_ms ? `After ${duration(last_ms - from_ms)}` : 'By now';
  if (own[0]?.kind === 'recovery')
    return [
      `${after}, ${counted(own.length, 'node has', 'nodes have')} stopped suspecting ${markNode(node)}.`,
    ];
  const who =
    own.length === audience.length && own.length > 2
      ? `all ${own.length}`
      : `${own.length} of ${audience.length}`;
  const suspect = `${who} ${plural(audience.length, 'node', 'nodes')} ${plural(own.length, 'suspects', 'suspect')} ${markNode(node)}`;
  const reasons = [...new Set(own.flatMap(({ by }) => (by && REASONS[by]) || []))].sort();
  const why = reasons.length > 0 ? `, because ${reasons.join(', or ')}` : '';
  return [`${after}, ${suspect}${why}.`, `${after}, ${suspect}.`];
}
