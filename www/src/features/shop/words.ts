/** The sentence below the shop's ring while a fault lasts: its cause, and what it costs shoppers. */

import type { HealthReport, Outcomes } from '../../engine/types';
import { strictQuorumName } from '../../state/quorum-name';
import { failedChanges, percent, staleReads } from '../../state/shop/outcomes';
import type { ShopSituation, Situation } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import { count } from '../../state/text';
import { groupOf } from '../../ui/node-groups';
import {
  caption,
  hasLostDisk,
  isAboutMembership,
  lostKeys,
  reason,
} from '../../ui/shop/health-words';
import { movedText } from './rush-words';

/** Up to this many failures are counted in the sentence, which a share would hide. */
const FEW = 9;

/** A rise of this much, between two periods of this many reads, is about three standard errors. */
const TREND = { rise: 0.1, reads: 300 };

/** While the figures still change, they stand in the panel and not in the sentence. */
function failureText(outcomes: Outcomes, isRunning: boolean): string {
  const { part, whole } = failedChanges(outcomes);
  if (part === 0) return 'No cart change failed';
  if (part === whole) return 'Every cart change failed';
  if (isRunning) return `${part === 1 ? 'One cart change' : 'Some cart changes'} failed`;
  return `${part > FEW ? `${percent({ part, whole })} of cart changes` : count(part, 'cart change')} failed`;
}

export function costText(outcomes: Outcomes, isRunning = false): string {
  const stale = staleReads(outcomes);
  const some = isRunning ? 'shoppers saw stale reads' : `${percent(stale)} of reads were stale`;
  const isTrade = outcomes.changes.failed > 0 !== stale.part > 0;
  return `${failureText(outcomes, isRunning)}, ${isTrade ? 'but' : 'and'} ${stale.part ? some : 'no read was stale'}.`;
}

/** Says what the sloppy quorum has saved. Returns '' unless that is known, and outweighs the failures. */
export function gainText({ ring, report }: ShopSituation, ending = '.'): string {
  const { saved_changes: saved = 0, outcomes } = report;
  if (saved <= outcomes.changes.failed) return '';
  return `Dynamo accepted ${count(saved, 'change')} that a ${strictQuorumName(ring)} quorum would have refused${ending}`;
}

/** Like `gainText`, with any stale reads. */
export function savedText(situation: ShopSituation): string {
  const { ring, report } = situation;
  const stale = staleReads(report.outcomes).part;
  if (stale === 0) return gainText(situation);
  // Small quorums and lost disks cause stale reads under a strict quorum too.
  const isPrice = ring.r + ring.w > ring.n && !hasLostDisk(situation);
  return gainText(
    situation,
    `${isPrice ? ', at the cost of' : '. Shoppers saw'} ${count(stale, 'stale read')}.`,
  );
}

/** Counts the carts whose first replica is down. With N = 1 that would be their only one. */
function unreachableWithOneCopy({ report, name, ring: { ends, owners } }: ShopSituation): number {
  const down = new Set(report.health.outstanding.down);
  const partitionAt = (angle: number) =>
    ends
      ? Math.max(
          0,
          ends.findIndex((end) => angle <= end),
        )
      : Math.floor(angle * owners.length);
  return report.keys.filter(({ angle }) => down.has(name(owners[partitionAt(angle)] ?? -1))).length;
}

/** Returns whether one data centre serves its shoppers from two sides of a partition. */
function splitsShoppers({ sides, zones = [], actions }: Situation): boolean {
  // A load balancer avoids an isolated node.
  const served = sides.filter((side) => side.length > 1).map((side) => new Set(side));
  return (
    shoppersOf(actions)?.away !== undefined &&
    zones.some(({ nodes }) => served.filter((side) => nodes.some((it) => side.has(it))).length > 1)
  );
}

/** Without requests that time out, only gossiped heartbeats reveal a failure reliably. */
function withoutTraffic({ report, name, settings }: ShopSituation): string {
  if (settings.failure_detection === 'local')
    return 'Without traffic or heartbeats, only background work can notice.';
  const { down } = report.health.outstanding;
  const old = report.suspicions.filter(
    ({ whom, is_timeout }) => !is_timeout && down.includes(name(whom)),
  );
  const { size } = new Set(old.map(({ node }) => node));
  return size > 0
    ? `Even without traffic, ${count(size, 'node')} noticed: gossip brought no newer heartbeat.`
    : 'Without traffic, no shopper’s request can time out. How will the others notice?';
}

/** Says that stale reads have become clearly more common during a partition, once they have. */
function growthText({ stale_trend }: HealthReport): string {
  if (!stale_trend) return '';
  const { first, latest } = stale_trend;
  const [before, after] = [first.stale / first.reads, latest.stale / latest.reads];
  const isMeasured = Math.min(first.reads, latest.reads) >= TREND.reads;
  if (!isMeasured || after < before + TREND.rise) return '';
  const [from, to] = [before, after].map((part) => percent({ part, whole: 1 }));
  return `longer partition costs more: recent stale reads rose from ${from} to ${to}.`;
}

/** Beside the buttons that undo several faults, a longer text would take a third line. */
const LENGTH_MAX = 112;

/** Returns the first of the texts that fits on two lines, or else the last. */
export const firstFitting = (...texts: string[]): string =>
  texts.find(({ length }) => length <= LENGTH_MAX) ?? texts.at(-1) ?? '';

/** With several kinds of fault, their cost is left to the panel if the sentence has no room for it. */
export function sentenceOf(situation: ShopSituation): string {
  const kinds = new Set(situation.incident?.causes.map(({ kind }) => kind));
  const whole = wholeSentence(situation);
  const cause = reason(situation);
  if (kinds.size < 2 || !whole.startsWith(cause)) return whole;
  // The sides of a partition have many words, and counts of their own.
  return situation.report.health.outstanding.is_partitioned ? cause : firstFitting(whole, cause);
}

function wholeSentence(situation: ShopSituation): string {
  const { report, incident, n, running } = situation;
  const { outcomes, health } = report;
  const { down, is_partitioned } = health.outstanding;
  const isGrave = running.length === 0 || lostKeys(situation) !== '';
  if (health.status !== 'degraded' || isGrave || (down.length === 0 && !is_partitioned)) {
    const hasMoved =
      health.status === 'healthy' &&
      isAboutMembership(situation) &&
      situation.actions.at(-1)?.kind !== 'traffic';
    const { takeover, noun } = situation;
    const moved = takeover
      ? `${groupOf(takeover.by)} took over ${takeover.from}’s ${noun}s.`
      : movedText(situation);
    return hasMoved && moved ? `${moved} ${caption(situation)}` : caption(situation);
  }
  const cause = reason(situation);
  if (shoppersOf(situation.actions)?.requests_per_second === 0) {
    return is_partitioned ? cause : `${cause} ${withoutTraffic(situation)}`;
  }
  // The counts cover the whole incident, so they may be the cost of a rush or of an earlier fault.
  const isMixed =
    incident?.rushes.length || incident?.causes.some((it) => it.fault && it.to_ms !== undefined);
  const growth = is_partitioned && growthText(report);
  if (splitsShoppers(situation)) {
    const cost = staleReads(outcomes).part > 0 && !isMixed ? ' They saw stale reads.' : '';
    const split = 'That splits a data centre, so its shoppers keep changing sides';
    return growth ? `${cause} ${split}, and a ${growth}` : `${cause} ${split}.${cost}`;
  }
  if (failedChanges(outcomes).whole === 0) return cause;
  const whole = (text: string) =>
    isMixed ? `In this whole incident, ${text.charAt(0).toLowerCase()}${text.slice(1)}` : text;
  if (growth) return `${cause} A ${growth}`;
  // A partition alone leads to the comparison of designs, whose answer this would give away.
  const saved = down.length > 0 && savedText(situation);
  if (saved) return `${cause} ${isMixed ? 'In this whole incident, ' : ''}${saved}`;
  const isHarmless = outcomes.changes.failed <= FEW && staleReads(outcomes).part === 0;
  const isPlainOutage = n > 1 && isHarmless && !is_partitioned && !hasLostDisk(situation);
  const carts = isPlainOutage ? unreachableWithOneCopy(situation) : 0;
  return carts > 0
    ? `${cause} ${whole(failureText(outcomes, true))}; without replication, ${count(carts, 'cart')} would be unreachable.`
    : `${cause} ${whole(costText(outcomes, true))}`;
}
