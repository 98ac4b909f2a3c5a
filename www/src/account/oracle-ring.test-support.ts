/** Checks the claims about a picture without a key: news, suspicions, and counts of keys. */

import type { Learning } from '../engine/types';
import type { Claim } from './claims';
import { type Checks, isAt, type Reading, windowOf } from './oracle-reading.test-support';
import type { Replay } from './oracle-replay.test-support';
import { descends, type Nodes, same, sorted } from './oracle-witness.test-support';
import type { RING_WORDS } from './words-ring';

const keysOf = (nodes: Nodes, name: string): string[] => Object.keys(nodes[name]?.keys ?? {});
const allKeys = ({ nodes, names }: Replay): string[] =>
  sorted(names.flatMap((name) => keysOf(nodes, name)));
const has = (nodes: Nodes, name: string, key: string): boolean => key in (nodes[name]?.keys ?? {});

function isNews({ kind, node, count, all }: Claim<'news'>, reading: Reading<Replay>): boolean {
  const { run } = reading;
  const action = run.actions.findLast((one) => one.kind === kind && one.nodes.includes(node));
  const knows = (nodes: Nodes, name: string): boolean =>
    nodes[name]?.state === 'up' && nodes[name].members?.includes(node) === (kind === 'join');
  reading.news = { node, at_ms: action?.from_ms ?? Number.NaN, knows };
  const audience = run.runningBut(node);
  const { length } = audience.filter((name) => knows(run.nodes, name));
  return action !== undefined && count === length && all === audience.length;
}

/** Whether all running nodes have the news at the end of this time, and one has only just got it. */
function isLastHeard({ run, news }: Reading<Replay>, took_ms: number): boolean {
  if (!news) return false;
  const [before, after] = windowOf(news.at_ms, took_ms).map((ms) => run.at(ms)) as [Nodes, Nodes];
  const isUnaware = (name: string): boolean =>
    after[name]?.state === 'up' && !news.knows(after, name);
  // A node that never knew of a join hears of the removal without a change of its members.
  const isLearnedThen = ({ at_ms }: Learning): boolean => isAt(at_ms, news.at_ms, took_ms);
  return (
    !run.runningBut(news.node).some(isUnaware) &&
    (run.names.some((name) => news.knows(after, name) && !news.knows(before, name)) ||
      run.learnings(news.node).some((one) => one.kind === 'leave' && isLearnedThen(one)))
  );
}

const spreads = ({ run, news }: Reading<Replay>, returning?: string[]): boolean =>
  news !== undefined &&
  run.comesTrue(
    (nodes) => run.runningBut(news.node).every((name) => news.knows(nodes, name)),
    returning,
  );

const learningsOf = ({ run, news }: Reading<Replay>) =>
  run
    .learnings(news?.node ?? '')
    .filter(
      ({ kind, at_ms }) => ['join', 'leave'].includes(kind) && at_ms >= (news?.at_ms ?? 0) - 1e-3,
    );

const suspicionsOf = (run: Replay, node: string) =>
  run
    .runningBut(node)
    .flatMap((name) => run.present.node(run.index(name)).suspects)
    .filter((one) => one.node === node);

/** Returns the keys of which a node is a replica and that some node stores, and their number with the lost ones. */
function keysDueTo(run: Replay, node: string): [left: string[], all: number] {
  const isOwn = (key: string): boolean => run.replicasOf(key).includes(node);
  const left = allKeys(run).filter(isOwn);
  return [left, sorted([...left, ...run.lostKeys.filter(isOwn)]).length];
}

const missingCopies = (run: Replay): [key: string, replica: string][] =>
  allKeys(run).flatMap((key) =>
    run
      .replicasOf(key)
      .flatMap((name): [string, string][] => (has(run.nodes, name, key) ? [] : [[key, name]])),
  );

/** Whether what has been counted stays unfinished, and is finished once the faults have ended. */
const waits = ({ run, isDone }: Reading<Replay>): boolean =>
  isDone !== undefined && !run.later.some(isDone) && run.comesTrue(isDone);

/** Returns the keys of a node with a version that no reachable node stores or has superseded. */
const unsharedKeys = (run: Replay, node: string): string[] =>
  Object.entries(run.nodes[node]?.keys ?? {}).flatMap(([key, versions]) => {
    const elsewhere = run.names
      .filter(run.isReachable)
      .flatMap((name) => run.nodes[name]?.keys[key] ?? []);
    return versions.every((own) => elsewhere.some((one) => descends(one, own))) ? [] : key;
  });

function isSplit(run: Replay, names: readonly string[]): boolean {
  const running = names.filter(run.isReachable);
  return running.some((one) => running.some((other) => run.areSeparated(one, other)));
}

export const RING_CHECKS: Checks<typeof RING_WORDS, Replay> = {
  news: isNews,
  'last-heard'({ took_ms, relay }, reading) {
    if (!relay) return isLastHeard(reading, took_ms);
    const { run } = reading;
    const learnings = learningsOf(reading);
    const told = learnings.filter(({ from }) => run.name(from) === relay.node);
    return (
      run.name(learnings.find(({ by }) => by === 'command')?.node) === relay.node &&
      new Set(told.map(({ node }) => node)).size === relay.count &&
      isLastHeard(reading, took_ms)
    );
  },
  'news-cut-off': (_, reading) => reading.run.ring.cuts.length > 0 && spreads(reading),
  'news-spreading': (_, reading) => spreads(reading, []),
  'news-unsent': (_, reading) => !learningsOf(reading)[0],
  'news-lost': (_, reading) => !spreads(reading),
  'removal-ignored'(_, { run }) {
    const [node = ''] = run.actions.findLast(({ kind }) => kind === 'leave')?.nodes ?? [];
    return node !== '' && run.learnings(node).every(({ kind }) => kind !== 'leave');
  },
  suspected({ node, count, all, after_ms, reasons }, { run }) {
    const suspicions = suspicionsOf(run, node);
    const last_ms = Math.max(...suspicions.map(({ since_ms }) => since_ms));
    const causes = suspicions.map(({ why }) => (why === 'silent' ? 'timeout' : 'old_heartbeat'));
    return (
      count === suspicions.length &&
      all === run.runningBut(node).length &&
      (!after_ms || isAt(last_ms, run.whatIf.moved_ms, after_ms)) &&
      (!reasons[0] || same(reasons, causes))
    );
  },
  noticed: ({ node, isSuspected }, { run }) => isSuspected === suspicionsOf(run, node).length > 0,
  trusted({ node, count, after_ms }, { run }) {
    const { moved_ms } = run.whatIf;
    const trusts = run.events.filter(
      ({ kind, peer }) => kind === 'trust' && run.name(peer) === node,
    );
    const times = run
      .runningBut(node)
      .filter((name) => run.at(moved_ms)[name]?.suspects?.includes(node))
      .flatMap((name) => trusts.find((one) => run.name(one.node) === name)?.at_ms ?? []);
    return times.length === count && isAt(Math.max(...times), moved_ms, after_ms);
  },

  filled({ node, count, all }, reading) {
    const [due, total] = keysDueTo(reading.run, node);
    const missing = due.filter((key) => !has(reading.run.nodes, node, key));
    reading.missing = missing;
    reading.isDone = (nodes) => missing.every((key) => has(nodes, node, key));
    return all === total && count === due.length - missing.length;
  },
  'rest-lost': (_, { missing }) => missing?.length === 0,
  draining({ node, count }, reading) {
    reading.isDone = (nodes) => keysOf(nodes, node).length === 0;
    return keysOf(reading.run.nodes, node).length === count;
  },
  drained: ({ node, hasLoss }, { run }) =>
    hasLoss === run.lostKeys.length > 0 && !keysOf(run.nodes, node)[0] && !missingCopies(run)[0],
  'copies-missing'({ count }, reading) {
    const missing = missingCopies(reading.run);
    reading.isDone = (nodes) => missing.every(([key, name]) => has(nodes, name, key));
    return missing.length === count;
  },
  blocked: ({ work }, reading) => (work === 'news' ? spreads(reading) : waits(reading)),
  'senders-empty': ({ absent }, reading) =>
    absent.nodes.every((name) => !keysOf(reading.run.nodes, name)[0]) && waits(reading),
  unfinished({ isSplit }, { run, isDone }) {
    if (!isDone || isDone(run.nodes) || isSplit !== run.ring.cuts.length > 0) return false;
    return run.comesTrue(isDone, isSplit ? undefined : []);
  },
  'no-refill': (_, { run }) => !run.settings.anti_entropy,
  unserved({ count }, { run, missing }) {
    const reachable = run.names.filter(run.isReachable);
    const isServed = (key: string): boolean => reachable.some((name) => has(run.nodes, name, key));
    return missing?.filter((key) => !isServed(key)).length === count;
  },

  status: ({ node }, { run }) => node in run.nodes,
  'disk-lost': ({ node }, { run }) =>
    run.status(node) === 'down' && run.present.node(run.index(node)).disk_lost,
  'restarts-empty'({ node, count, all, hasAntiEntropy }, { run }) {
    const [due, total] = keysDueTo(run, node);
    return (
      !keysOf(run.nodes, node)[0] &&
      (count === all ? due.length === total : count === due.length && all === total) &&
      hasAntiEntropy === run.settings.anti_entropy &&
      (!hasAntiEntropy || run.comesTrue((nodes) => due.every((key) => has(nodes, node, key))))
    );
  },
  inventory: ({ node, keys, hints }, { run }) =>
    keysOf(run.nodes, node).length === keys && run.nodes[node]?.hints.length === hints,
  'hints-wait': ({ node }, { run }) => run.later.every((nodes) => nodes[node]?.hints[0]),
  unaffected: ({ node }, { run }) => !keysOf(run.nodes, node)[0] && !run.nodes[node]?.hints[0],
  unshared: ({ node, count }, { run }) => unsharedKeys(run, node).length === count,
  connected: (_, { run }) =>
    !isSplit(run, run.names) &&
    run.names.every((it) => ['running', 'removed'].includes(run.status(it))),
  split: (_, { run }) => isSplit(run, run.names),
  'keys-split': ({ count, all }, { run }) =>
    allKeys(run).length === all &&
    allKeys(run).filter((key) => isSplit(run, run.replicasOf(key))).length === count,
};
