/** Names the mechanism that has repaired a replica, and the one that is still to come. */

import { plural } from '../../shared/prose.ts';
import { listOf, withVerb } from '../state/name-lists';
import type { Gap, Mechanism, Outlook } from '../state/outlook/outlook';
import { duration } from '../state/text';
import type { Facts } from './facts';
import { areSeparated, isReachable } from './reach';

const NAMES: Record<Mechanism, string> = {
  handoff: 'Hinted handoff',
  read_repair: 'Read repair',
  anti_entropy: 'Anti-entropy',
  transfer: 'A transfer',
};

const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];

/** Whether the node's latest crash has cost it its disk. */
export const isEmptied = ({ snap }: Facts, name: string): boolean =>
  snap.actions.findLast(
    ({ kind, nodes }) => ['kill', 'erase'].includes(kind) && nodes.includes(name),
  )?.kind === 'erase';

/** Returns a sentence for each mechanism, each in a long and in shorter forms. */
export function recoveryTexts(facts: Facts, { recoveries, from_ms }: Outlook): string[][] {
  return unique(recoveries.map(({ mechanism }) => mechanism)).map((mechanism) => {
    const own = recoveries.filter((one) => one.mechanism === mechanism);
    const receivers = unique(own.map(({ to }) => to)).sort();
    const senders = unique(own.flatMap(({ from }) => from ?? [])).sort();
    const isRefill = receivers.every((name) => isEmptied(facts, name));
    const source = senders.length > 0 ? ` from ${listOf(senders)}` : '';
    const took_ms = Math.max(...own.map(({ at_ms }) => at_ms)) - from_ms;
    const after = took_ms < 1 ? '' : ` after ${duration(took_ms)}`;
    const verb = mechanism === 'transfer' ? 'reached' : isRefill ? 'refilled' : 'updated';
    const what = `${NAMES[mechanism]} ${verb} ${listOf(receivers)}`;
    return [`${what}${source}${after}.`, `${what}${source}.`, `${what}.`];
  });
}

/** Describes the handoffs that brought nothing new, because the replica had the version before. */
export function spentHintsText({ recoveries, spentHints }: Outlook): string {
  const spent = spentHints.filter(({ owner }) =>
    recoveries.every(({ mechanism, to }) => mechanism !== 'handoff' || to !== owner),
  );
  if (spent.length === 0) return '';
  const holders = unique(spent.map(({ holder }) => holder));
  const dropped = withVerb(holders, 'has dropped its hint', 'have dropped their hints');
  return `Hinted handoff has ended: ${dropped} for ${listOf(unique(spent.map(({ owner }) => owner)))}.`;
}

/** Returns when a repair of these replicas can come, such as "once C returns". */
function conditionOf(facts: Facts, gaps: readonly Gap[]): string {
  const replicas = gaps.map(({ replica }) => replica);
  const absent = replicas.filter((name) => !isReachable(facts, name));
  const sources = unique(gaps.flatMap((gap) => gap.sources));
  const serving = sources.filter((name) => isReachable(facts, name));
  if (serving.length === 0) {
    const source =
      sources.length > 1 ? `${sources.slice(0, -1).join(', ')} or ${sources.at(-1)}` : sources[0];
    return absent.length > 0 ? 'once the nodes return' : `once ${source} returns`;
  }
  if (absent.length > 0) return `once ${withVerb(absent, 'returns', 'return')}`;
  const isSplit = replicas.some((name) => serving.every((one) => areSeparated(facts, one, name)));
  return isSplit ? 'once the partition heals' : '';
}

/** Names the repair of the replicas that lack a version, unless a reachable hint waits for them. */
export function repairToCome(facts: Facts, { gaps, settings }: Outlook): string {
  const open = gaps.filter(
    ({ sources, hinted }) => sources.length > 0 && !hinted.some((name) => isReachable(facts, name)),
  );
  if (open.length === 0) return '';
  const replicas = listOf(open.map(({ replica }) => replica));
  const condition = conditionOf(facts, open);
  if (settings.anti_entropy) {
    const verb = open.every(({ replica }) => isEmptied(facts, replica)) ? 'refill' : 'update';
    return condition
      ? `Anti-entropy can ${verb} ${replicas} ${condition}.`
      : `Anti-entropy has not reached ${replicas} yet.`;
  }
  const waits = `${replicas} ${plural(open.length, 'waits', 'wait')}`;
  return settings.read_repair
    ? `Anti-entropy is off, so ${waits} for read repair.`
    : `Anti-entropy and read repair are off, so ${waits} for a write.`;
}
