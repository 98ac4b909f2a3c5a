/** Describes how far gossip or failure detection, hinted handoff and repair have come. */

import { CRASHES, changesMembership, nodesOf } from '../engine/actions';
import type { News } from '../engine/news';
import type { LearnedBy, Restored, Suspecting } from '../engine/types';
import type { Situation } from '../state/situation';
import { count } from '../state/text';
import { actionsOfIncident, elapsed, memberCount } from './health-words';
import { groupOf } from './node-groups';

export interface Progress {
  name: string;
  text: string;
  /** From 0 to 1. */
  done: number;
  detail?: string;
  /** Replays what the bar counts. */
  follow?(): void;
}

/** A report lists no more suspicions than these (`src/inspect/health.rs`). */
const LISTED_MAX = 500;

const share = (part: number, whole: number): number => (whole > 0 ? part / whole : 0);

function reasons(suspecting: readonly Suspecting[], hasOutlines: boolean): string {
  const timeouts = suspecting.filter(({ is_timeout }) => is_timeout).length;
  const stale = suspecting.length - timeouts;
  const parts = [
    timeouts > 0 && `${timeouts} because it did not reply`,
    stale > 0 && `${stale} because its heartbeat is old`,
  ];
  const text = parts.filter(Boolean).join(', ');
  return text ? `${hasOutlines ? 'Dashed outlines: ' : ''}${text}` : 'Nobody announces a kill';
}

const EVIDENCE: readonly [LearnedBy, string][] = [
  ['gossip', 'by gossip'],
  ['probe', 'by their own probe'],
  ['traffic', 'from requests or transfers'],
  ['command', 'from the administrator'],
];

function howLearned({ informed }: News): string {
  const clauses = EVIDENCE.flatMap(([evidence, words]) => {
    const { length } = informed.filter(({ by }) => by === evidence);
    return length > 0 ? `${length} ${words}` : [];
  });
  return clauses.join(', ');
}

/** Returns whether the incident's latest turn is a join or a removal, and no fault lasts. */
export function isAboutMembership(situation: Situation): boolean {
  const { down, is_partitioned, stale_views } = situation.report.health.outstanding;
  const latest = actionsOfIncident(situation).findLast(({ shop }) => !shop);
  if (down.length > 0 || is_partitioned) return false;
  return latest ? changesMembership(latest) : stale_views > 0;
}

/** Joins and removals spread by gossip. Each node finds out about a failure by itself (§4.8.3). */
export const awareness = (situation: Situation, news: News | null): Progress =>
  isAboutMembership(situation) ? gossip(situation, news) : detection(situation, news);

function gossip(situation: Situation, news: News | null): Progress {
  const [name, running] = ['Gossip', situation.running.length];
  if (news?.kind !== 'join' && news?.kind !== 'leave') {
    const current = Math.max(0, running - situation.report.health.outstanding.stale_views);
    return {
      name,
      text: `${current} of ${running} views are current`,
      done: share(current, running),
    };
  }
  const [known, all] = [news.informed.length, news.informed.length + news.uninformed.length];
  const what = `${situation.name(news.about)} ${news.kind === 'join' ? 'joined' : 'left'}`;
  const text = `${known} of ${all} know ${what}`;
  return { name, text, done: share(known, all), detail: howLearned(news) };
}

function detection(situation: Situation, news: News | null): Progress {
  const running = situation.running.length;
  // A node that is leaving still has suspicions, but is not counted as a member.
  const suspicions = situation.report.suspicions.filter(({ node }) =>
    situation.running.includes(node),
  );
  const { health, recovery } = situation.report;
  const row = (text: string, done: number, detail?: string) => ({
    name: 'Detection',
    text,
    done,
    detail,
  });
  if (health.status === 'healthy' && situation.impairments.length === 0) {
    const { agreed_ms, recovery_ms } = recovery ?? {};
    if (!agreed_ms || typeof recovery_ms !== 'number') return row('all views agree', 1);
    return row(`all views agreed after ${elapsed(agreed_ms - recovery_ms)}`, 1);
  }
  const { down, is_partitioned, suspicious, stale_views } = health.outstanding;
  const isComplete = situation.report.suspicions.length < LISTED_MAX;
  const suspectingAny = (nodes: readonly string[]) =>
    suspicions.filter(({ whom }) => nodes.includes(situation.name(whom)));
  if (running === 0)
    return row(`no node ${situation.live?.silent.length ? 'reports' : 'is running'}`, 0);
  if (down.length > 0) {
    const suspecting = suspectingAny(down);
    const aware = new Map<number, number>();
    for (const { node } of suspecting) aware.set(node, (aware.get(node) ?? 0) + 1);
    const all = [...aware.values()].filter((known) => known === down.length).length;
    // The ring outlines the nodes that know of the latest failure only.
    const outlined = news?.kind === 'failure' ? situation.name(news.about) : '';
    const details = [
      down.length === 1 && isComplete && reasons(suspecting, outlined === down[0]),
      aware.size > all && isComplete && `${aware.size - all} of ${running} suspect only some`,
      down.length > 1 && outlined && `Dashed outlines suspect ${outlined}`,
      is_partitioned && `${Math.min(running, suspicious)} of ${running} suspect a live node`,
    ];
    const text = `${isComplete ? '' : 'at least '}${all} of ${running} suspect ${groupOf(down)}`;
    return row(text, share(all, running), details.filter(Boolean).join('. '));
  }
  if (is_partitioned) {
    const wary = Math.min(running, suspicious);
    return row(`${wary} of ${running} suspect a live node`, share(wary, running));
  }
  const actions = actionsOfIncident(situation);
  const back = nodesOf(actions, ...CRASHES, 'pause');
  const unaware = new Set(suspectingAny(back).map(({ node }) => node)).size;
  if (back.length > 1 && unaware > 0 && isComplete) {
    const [known, nodes] = [running - unaware, groupOf(back, memberCount(situation))];
    return row(`${known} of ${running} know ${nodes} are up`, share(known, running));
  }
  // News of an earlier restart says nothing about a partition that has healed since.
  const isCurrent = news && `${back}` === situation.name(news.about) && unaware >= suspicious;
  if (isCurrent && news.kind === 'recovery' && news.uninformed.length > 0) {
    const [known, all] = [news.informed.length, news.informed.length + news.uninformed.length];
    return row(`${known} of ${all} know ${back} is up`, share(known, all), howLearned(news));
  }
  const current = Math.max(0, running - Math.max(suspicious, stale_views));
  return row(`${current} of ${running} views are current`, share(current, running));
}

export function handoff({ report, hasHandoff }: Situation): Progress {
  const { hints, status } = report.health;
  const delivered = report.recovery?.hints_delivered ?? 0;
  const row = (text: string, done: number) => ({ name: 'Hinted handoff', text, done });
  if (!hasHandoff) return row(hints ? `off: ${count(hints, 'hint')} undelivered` : 'off', 0);
  if (status === 'degraded' || status === 'unknown')
    return row(hints ? `${count(hints, 'hint')} waiting` : 'no hints', 0);
  if (hints + delivered === 0) return row('no hints', 0);
  if (hints === 0) return row(`${count(delivered, 'hint')} delivered`, 1);
  const all = hints + delivered;
  return row(`${delivered} of ${count(all, 'hint')} delivered`, share(delivered, all));
}

const SOURCES: readonly [keyof Restored, string][] = [
  ['read_repair', 'read repair'],
  ['anti_entropy', 'anti-entropy'],
  ['transfer', 'transfer'],
  ['write', 'a new write'],
];

/** Counts the replicas that a join or a removal moves. Only a simulation knows their number. */
export function transfers({ report: { rebalancing } }: Situation): Progress[] {
  if (!rebalancing) return [];
  const [{ moved }, all] = [rebalancing, rebalancing.moved + rebalancing.waiting];
  const text = `${moved} of ${count(all, 'replica')} moved`;
  return [{ name: 'Transfer', text, done: share(moved, all) }];
}

export function repair(situation: Situation): Progress {
  const { report, noun, hasHandoff, live } = situation;
  const { keys, status, outstanding } = report.health;
  const { restored, transferred = 0 } = report.recovery ?? {};
  const sources = SOURCES.flatMap(([field, words]) =>
    restored?.[field] ? { keys: restored[field], words } : [],
  );
  const copied = sources.reduce((sum, source) => sum + source.keys, 0);
  const left = keys.under_replicated + keys.offline + (hasHandoff ? 0 : keys.hinted);
  const intact = restored?.restart
    ? [`${count(restored.restart, noun)} came back with the disk`]
    : [];
  const detail = [...sources.map(({ keys, words }) => `${keys} by ${words}`), ...intact].join(', ');
  const row = (text: string, done: number) => ({ name: 'Repair', text, done, detail });
  if (status === 'degraded' || status === 'unknown')
    return row(left ? `${count(left, noun)} waiting` : 'nothing waiting', 0);
  if (copied + left === 0 && transferred + outstanding.moving > 0) {
    const text = `${count(transferred, 'replica')} moved`;
    return transfers(situation)[0] ?? { name: 'Transfer', text, done: outstanding.moving ? 0 : 1 };
  }
  if (copied + left === 0) return row(keys.hinted ? 'hints cover the rest' : 'nothing to copy', 0);
  // Real nodes count the records that they copy, and a key may take several.
  if (left === 0) return row(`${count(copied, live ? 'record' : noun)} copied`, 1);
  if (live) return row(`${count(left, noun)} left`, share(copied, copied + left));
  return row(`${copied} of ${count(copied + left, noun)} copied`, share(copied, copied + left));
}
