/** Names the repair that is still to come, and what it waits for. */

import { emptiedNodes } from '../engine/actions';
import { hasLeft, isolatedNodes } from '../engine/members';
import type { KeyView, Version } from '../engine/types';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import type { Gap, Outlook } from '../state/outlook/outlook';
import type { Facts } from './facts';
import { areSeparated, isReachable, replicasOf } from './reach';

const lackingIn = (gaps: readonly Gap[]): string[] => [
  ...new Set(gaps.map(({ replica }) => replica)),
];

/** Whether a partition keeps a replica from all its sources, even once these nodes have returned. */
function staysSeparated(facts: Facts, gap: Gap, returning: readonly string[]): boolean {
  const { ring } = facts.snap;
  const endsWithReturn = (cut: (typeof ring.cuts)[number]): boolean =>
    isolatedNodes({ ...ring, cuts: [cut] }).some((index) =>
      returning.includes(ring.nodes[index]?.name ?? ''),
    );
  const cuts = ring.cuts.filter((cut) => !endsWithReturn(cut));
  const later = { ...facts, snap: { ...facts.snap, ring: { ...ring, cuts } } };
  const isAcross = (source: string): boolean => areSeparated(later, source, gap.replica);
  const serving = gap.sources.filter((name) => isReachable(facts, name));
  return serving.length > 0 ? serving.every(isAcross) : gap.sources.some(isAcross);
}

/** Returns when a repair of these replicas can come, such as "C returns", or '' if nothing holds it up. */
function conditionOf(facts: Facts, gaps: readonly Gap[]): string {
  const isAbsent = (name: string): boolean => !isReachable(facts, name);
  const replicas = lackingIn(gaps).filter(isAbsent);
  const unserved = gaps.map((gap) => gap.sources).filter((names) => names.every(isAbsent));
  const [sources = []] = unserved;
  const returning = [...replicas, ...unserved.flat()];
  const isSplit = gaps.some((gap) => staysSeparated(facts, gap, returning));
  if (returning.length === 0) return isSplit ? 'the partition heals' : '';
  const marked = sources.map(markNode);
  const choice = [marked.slice(0, -1).join(', '), marked.at(-1)].filter(Boolean).join(' or ');
  const isEither = sources.length > 1 && unserved.every((it) => it.join() === sources.join());
  const all = withVerb([...new Set(returning)].sort(), 'returns', 'return');
  const either =
    replicas.length > 0 ? `${nodeList(replicas)} and either ${choice} return` : `${choice} returns`;
  const returns = isEither ? either : all;
  return isSplit ? `${returns} and the partition heals` : returns;
}

/**
 * Names the repair of the replicas that lack a version, unless a reachable hint waits for them. It
 * returns a long form, and then a short one. They begin with what is lacking, if `nameOf` names that.
 */
export function repairToCome(
  facts: Facts,
  outlook: Outlook,
  nameOf?: (version: Version) => string,
): string[] {
  const open = outlook.gaps.filter(
    ({ replica, sources, hinted }) =>
      sources.length > 0 &&
      !hinted.some((name) => isReachable(facts, name)) &&
      !hasLeft(facts.snap.ring, replica),
  );
  const [first] = open;
  if (!first) return [];
  const isOne = open.every(({ version }) => version.id === first.version.id);
  // To name one sibling would suggest that an empty replica has the other.
  const lacksAll = open.every(({ isEmpty }) => isEmpty) && facts.view?.alive[1] !== undefined;
  const some = isOne ? nameOf?.(first.version) : 'some versions';
  const lacked = lacksAll ? 'every version' : some;
  const lack = nameOf ? `${withVerb(lackingIn(open), 'lacks', 'lack')} ${lacked}. ` : '';
  return repairOf(facts, outlook, open).map((form) => lack + form);
}

function repairOf(facts: Facts, { settings }: Outlook, open: readonly Gap[]): string[] {
  const replicas = nodeList(lackingIn(open));
  if (settings.anti_entropy) {
    const condition = conditionOf(facts, open);
    if (!condition) return [`Anti-entropy has not reached ${replicas} yet.`];
    const emptied = emptiedNodes(facts.snap.actions);
    const verb = open.every(({ replica, isEmpty }) => isEmpty && emptied.includes(replica))
      ? 'refill'
      : 'update';
    const what = `Anti-entropy can ${verb} ${replicas}`;
    return [`${what} once ${condition}.`, `${what} later.`];
  }
  const waits = withVerb(lackingIn(open), 'waits', 'wait');
  return settings.read_repair
    ? [`Anti-entropy is off, so ${waits} for read repair.`, `${waits} for read repair.`]
    : [`Anti-entropy and read repair are off, so ${waits} for a write.`, `${waits} for a write.`];
}

/** Names the transfer to the nodes that take a removed node's place, if it has not reached them. */
export function transferToCome(facts: Facts, view: KeyView, { gaps, settings }: Outlook): string {
  const { ring, actions } = facts.snap;
  const hasValue = view.alive.some(({ deleted }) => !deleted);
  if (!hasValue || actions.every(({ kind }) => kind !== 'leave')) return '';
  const stores = view.holders.flatMap(({ node, hint_for, versions }) =>
    hint_for === undefined && versions.length > 0 ? (ring.nodes[node]?.name ?? []) : [],
  );
  const receivers = replicasOf(facts, view).filter(
    (name) => !stores.includes(name) && gaps.every(({ replica }) => replica !== name),
  );
  if (receivers.length === 0) return '';
  const isSenderEmpty = actions.some(
    ({ kind, nodes: [node = ''] }) => kind === 'leave' && emptiedNodes(actions).includes(node),
  );
  if (settings.anti_entropy || !isSenderEmpty)
    return `The transfer has not reached ${nodeList(receivers)} yet.`;
  return `${withVerb(receivers, 'waits', 'wait')} for ${settings.read_repair ? 'read repair' : 'a write'}.`;
}
