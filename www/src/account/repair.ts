/** Names the repair that is still to come, and what it waits for. */

import { emptiedNodes } from '../engine/actions';
import { hasLeft, isolatedNodes } from '../engine/members';
import type { KeyView, Version } from '../engine/types';
import type { Gap, Outlook } from '../state/outlook/outlook';
import type { Claim } from './claims';
import { unique } from './copies';
import type { Facts } from './facts';
import type { Mention } from './phrases';
import { areSeparated, isReachable, replicasOf } from './reach';
import type { Forms, Sentence } from './sentences';
import type { Condition } from './words-recovery';

const lackingIn = (gaps: readonly Gap[]): string[] => unique(gaps.map(({ replica }) => replica));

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

/** Returns when a repair of these replicas can come, unless nothing holds it up. */
function conditionOf(facts: Facts, gaps: readonly Gap[]): Condition | undefined {
  const isAbsent = (name: string): boolean => !isReachable(facts, name);
  const replicas = lackingIn(gaps).filter(isAbsent);
  const unserved = gaps.map((gap) => gap.sources).filter((names) => names.every(isAbsent));
  const [sources = []] = unserved;
  const returning = [...replicas, ...unserved.flat()];
  const mustHeal = gaps.some((gap) => staysSeparated(facts, gap, returning));
  if (returning.length === 0 && !mustHeal) return undefined;
  const isEither = sources.length > 1 && unserved.every((it) => it.join() === sources.join());
  return isEither
    ? { all: replicas, either: sources, mustHeal }
    : { all: unique(returning).sort(), either: [], mustHeal };
}

/**
 * Names the repair of the replicas that lack a version, unless a reachable hint waits for them.
 * With `mention`, a sentence about what they lack comes first.
 */
export function repairToCome(
  facts: Facts,
  outlook: Outlook,
  mention?: (version: Version) => Mention,
): Forms[] {
  const open = outlook.gaps.filter(
    ({ replica, sources, hinted }) =>
      sources.length > 0 &&
      !hinted.some((name) => isReachable(facts, name)) &&
      !hasLeft(facts.snap.ring, replica),
  );
  const [first] = open;
  if (!first) return [];
  const repair = repairOf(facts, outlook, open);
  if (!mention) return [repair];
  const nodes = lackingIn(open);
  const isOne = open.every(({ version }) => version.id === first.version.id);
  // To name one sibling would suggest that an empty replica has the other.
  const isAll = open.every(({ isEmpty }) => isEmpty) && facts.view?.alive[1] !== undefined;
  if (isAll || !isOne) return [{ is: 'lacks-several', nodes, isAll }, repair];
  return [{ is: 'lacks', nodes, it: mention(first.version) }, repair];
}

function repairOf(facts: Facts, { settings }: Outlook, open: readonly Gap[]): Forms {
  const nodes = lackingIn(open);
  if (!settings.anti_entropy) {
    const wait: Claim = {
      is: 'awaits-request',
      nodes,
      hasReadRepair: Boolean(settings.read_repair),
    };
    return [wait, { ...wait, isBrief: true }];
  }
  const once = conditionOf(facts, open);
  if (!once) return { is: 'not-reached', by: 'anti_entropy', nodes };
  const emptied = emptiedNodes(facts.snap.actions);
  const isRefill = open.every(({ replica, isEmpty }) => isEmpty && emptied.includes(replica));
  const repair: Claim = { is: 'can-repair', nodes, isRefill };
  return [{ ...repair, once }, repair];
}

/** Names the transfer to the nodes that take a removed node's place, if it has not reached them. */
export function transferToCome(facts: Facts, view: KeyView, { gaps, settings }: Outlook): Sentence {
  const { ring, actions } = facts.snap;
  const hasValue = view.alive.some(({ deleted }) => !deleted);
  if (!hasValue || actions.every(({ kind }) => kind !== 'leave')) return undefined;
  const stores = view.holders.flatMap(({ node, hint_for, versions }) =>
    hint_for === undefined && versions.length > 0 ? (ring.nodes[node]?.name ?? []) : [],
  );
  const nodes = replicasOf(facts, view).filter(
    (name) => !stores.includes(name) && gaps.every(({ replica }) => replica !== name),
  );
  if (nodes.length === 0) return undefined;
  const isSenderEmpty = actions.some(
    ({ kind, nodes: [node = ''] }) => kind === 'leave' && emptiedNodes(actions).includes(node),
  );
  if (settings.anti_entropy || !isSenderEmpty) return { is: 'not-reached', by: 'transfer', nodes };
  return {
    is: 'awaits-request',
    nodes,
    hasReadRepair: Boolean(settings.read_repair),
    isBrief: true,
  };
}
