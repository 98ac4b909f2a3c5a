/** The sentences about a picture without a key: news, suspicions, and counts of keys. */

import type { Learning } from '../engine/types';
import {
  areAbsent,
  type Clause,
  clause,
  isAt,
  list,
  number,
  type Reading,
  windowOf,
} from './oracle-clause.test-support';
import type { Replay } from './oracle-replay.test-support';
import { descends, type Nodes, same, sorted } from './oracle-witness.test-support';

const keysOf = (nodes: Nodes, name: string): string[] => Object.keys(nodes[name]?.keys ?? {});
const allKeys = ({ nodes, names }: Replay): string[] =>
  sorted(names.flatMap((name) => keysOf(nodes, name)));
const has = (nodes: Nodes, name: string, key: string): boolean => key in (nodes[name]?.keys ?? {});

function isShare(share: string, count: number, all: number): boolean {
  if (share === 'No') return count === 0;
  if (share === 'Every') return count === all;
  if (share === 'Other') return count > 0;
  return share === (count === all && all > 2 ? `All ${all}` : `${count} of ${all}`);
}

function isNews(reading: Reading<Replay>, share: string, node: string, verb: string): boolean {
  const { run } = reading;
  const kind = verb === 'joined' ? 'join' : 'leave';
  const action = run.actions.findLast((one) => one.kind === kind && one.nodes.includes(node));
  const knows = (nodes: Nodes, name: string): boolean =>
    nodes[name]?.state === 'up' && nodes[name].members?.includes(node) === (kind === 'join');
  reading.news = { node, at_ms: action?.from_ms ?? Number.NaN, knows };
  const audience = run.runningBut(node);
  const { length } = audience.filter((name) => knows(run.nodes, name));
  return action !== undefined && isShare(share, length, audience.length);
}

/** Whether all running nodes have the news at the end of this time, and one has only just got it. */
function isLastHeard({ run, news }: Reading<Replay>, time: string): boolean {
  if (!news) return false;
  const [before, after] = windowOf(news.at_ms, time).map((ms) => run.at(ms)) as [Nodes, Nodes];
  const isUnaware = (name: string): boolean =>
    after[name]?.state === 'up' && !news.knows(after, name);
  // A node that never knew of a join hears of the removal without a change of its members.
  const isLearnedThen = ({ at_ms }: Learning): boolean => isAt(at_ms, news.at_ms, time);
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

const REASONS = { heartbeat: 'no new heartbeat arrived', timeout: 'requests to it timed out' };

function isSuspected(
  { run }: Reading<Replay>,
  ...[share, node = '', time, why]: string[]
): boolean {
  const audience = run.runningBut(node);
  const suspicions = audience.flatMap((name) =>
    run.present.node(run.index(name)).suspects.filter((one) => one.node === node),
  );
  const last_ms = Math.max(...suspicions.map(({ since_ms }) => since_ms));
  const reasons = suspicions.map((one) =>
    one.why === 'silent' ? REASONS.timeout : REASONS.heartbeat,
  );
  return (
    isShare(share ?? '', suspicions.length, audience.length) &&
    (!time || isAt(last_ms, run.whatIf.moved_ms, time)) &&
    (!why || same(why.split(', or '), reasons))
  );
}

function isTrusted({ run }: Reading<Replay>, time: string, count: string, node: string): boolean {
  const { moved_ms } = run.whatIf;
  const before = run.at(moved_ms);
  const times = run
    .runningBut(node)
    .filter((name) => before[name]?.suspects?.includes(node))
    .flatMap(
      (name) =>
        run.events.find(
          (one) =>
            one.kind === 'trust' && run.name(one.node) === name && run.name(one.peer) === node,
        )?.at_ms ?? [],
    );
  return times.length === number(count) && isAt(Math.max(...times), moved_ms, time);
}

/** Returns the keys of which a node is a replica and that some node stores, and their number with the lost ones. */
function keysDueTo(run: Replay, node: string): [left: string[], all: number] {
  const isOwn = (key: string): boolean => run.replicasOf(key).includes(node);
  const left = allKeys(run).filter(isOwn);
  return [left, sorted([...left, ...run.lostKeys.filter(isOwn)]).length];
}

/** Checks how many of the keys of which a node is a replica it stores. */
function isFill(reading: Reading<Replay>, node: string, status: string, share: string): boolean {
  const { run } = reading;
  const [due, all] = keysDueTo(run, node);
  const missing = due.filter((key) => !has(run.nodes, node, key));
  const isDone = (nodes: Nodes): boolean => missing.every((key) => has(nodes, node, key));
  reading.counted = { node, missing, isDone };
  const stored = due.length - missing.length;
  const shares = [
    ['no key to store'],
    [stored ? 'its one key' : 'no key'],
    [`${stored === all ? 'all' : stored || 'none'} of its ${all} keys`],
  ];
  return (
    run.status(node) === (status || 'running') &&
    shares[Math.min(all, 2)]?.[0] === share.replaceAll(',', '')
  );
}

const missingCopies = (run: Replay): [key: string, replica: string][] =>
  allKeys(run).flatMap((key) =>
    run
      .replicasOf(key)
      .flatMap((name): [string, string][] => (has(run.nodes, name, key) ? [] : [[key, name]])),
  );

/** Whether what has been counted stays unfinished, and is finished once the faults have ended. */
const waits = ({ run, counted }: Reading<Replay>): boolean =>
  counted !== undefined && !run.later.some(counted.isDone) && run.comesTrue(counted.isDone);

/** Returns the keys of a node with a version that no reachable node stores or has superseded. */
const unsharedKeys = (run: Replay, node: string): string[] =>
  Object.entries(run.nodes[node]?.keys ?? {}).flatMap(([key, versions]) => {
    const elsewhere = run.names
      .filter(run.isReachable)
      .flatMap((name) => run.nodes[name]?.keys[key] ?? []);
    return versions.every((own) => elsewhere.some((one) => descends(one, own))) ? [] : key;
  });

const nodeOf = ({ counted }: Reading<Replay>): string => counted?.node ?? '';

const unservedKeys = ({ run, counted }: Reading<Replay>): string[] | undefined =>
  counted?.missing.filter(
    (key) => !run.names.some((name) => run.isReachable(name) && has(run.nodes, name, key)),
  );

function isSplit(run: Replay, names: readonly string[]): boolean {
  const running = names.filter(run.isReachable);
  return running.some((one) => running.some((other) => run.areSeparated(one, other)));
}

const SHARE = String.raw`(No|Every|[Aa]ll \d+|\d+ of \d+)`;
const STATUS = '<node> (?:is (down|paused|cut off|removed), and )?has';

export const RING_CLAUSES: Clause<Replay>[] = [
  clause(`${SHARE} running nodes? knows? that <node> has (joined|left)`, isNews),
  clause('The last heard it <time> after the (?:join|removal)', isLastHeard),
  clause(
    '<node> had told <count> nodes?, and gossip did the rest: the last heard it <time> after the (?:join|removal)',
    (reading, origin, count, time) => {
      const { run } = reading;
      const learnings = learningsOf(reading);
      const told = learnings.filter(({ from }) => run.name(from) === origin);
      return (
        run.name(learnings.find(({ by }) => by === 'command')?.node) === origin &&
        new Set(told.map(({ node }) => node)).size === number(count) &&
        isLastHeard(reading, time)
      );
    },
  ),
  clause(
    'The news waits until the partition heals',
    (reading) => reading.run.ring.cuts.length > 0 && spreads(reading),
  ),
  clause(
    '<nodes> <absent>, and the news waits for (?:it|them)',
    (reading, names, how) => areAbsent(reading, names, how) && spreads(reading),
  ),
  clause(
    'The news waits for <node>',
    (reading, node) => reading.run.isAbsent(node) && spreads(reading),
  ),
  clause('Gossip has not reached the rest yet', (reading) => {
    reading.awaited.push(...reading.run.names);
    return spreads(reading, []);
  }),
  clause('No member has received the command yet', (reading) => !learningsOf(reading)[0]),
  clause('The news was lost before gossip could spread it', (reading) => !spreads(reading)),
  clause(
    `(?:After <time>|By now), ${SHARE} nodes? suspects? <node>(?:, because (.*))?`,
    (reading, time, share, node, why) =>
      isSuspected(reading, share.replace('all', 'All'), node, time, why),
  ),
  clause(
    'The removal was ignored, because it reached a member that had not heard of the join',
    ({ run }) => {
      const [node = ''] = run.actions.findLast(({ kind }) => kind === 'leave')?.nodes ?? [];
      return node !== '' && run.learnings(node).every(({ kind }) => kind !== 'leave');
    },
  ),
  clause('(Other) nodes suspect <node>', (reading, share, node) =>
    isSuspected(reading, share, node),
  ),
  clause('No node suspects <node> yet', (reading, node) => isSuspected(reading, 'No', node)),
  clause('After <time>, <count> nodes? ha(?:s|ve) stopped suspecting <node>', isTrusted),

  clause(`${STATUS} (no key to store|no key|its one key|\\S+ of its \\S+ keys)`, isFill),
  clause(`${STATUS} <count> keys? left`, (reading, node, status, count) => {
    const { run } = reading;
    const missing = keysOf(run.nodes, node);
    reading.counted = { node, missing, isDone: (nodes) => keysOf(nodes, node).length === 0 };
    return run.status(node) === (status || 'running') && missing.length === number(count);
  }),
  clause('<count> cop(?:y is|ies are) missing', (reading, count) => {
    const missing = missingCopies(reading.run);
    const isDone = (nodes: Nodes): boolean => missing.every(([key, name]) => has(nodes, name, key));
    reading.counted = { node: '', missing: missing.map(([key]) => key), isDone };
    return missing.length === number(count);
  }),
  clause(
    '<node> stores no key any more, and every (remaining )?key has its replicas',
    ({ run }, node, remaining) =>
      Boolean(remaining) === run.lostKeys.length > 0 &&
      keysOf(run.nodes, node).length === 0 &&
      missingCopies(run).length === 0,
  ),
  clause(
    'The (?:transfer|refill) waits for <nodes>(, which will have no key to send)?',
    (reading, names, empty) =>
      list(names).every(
        (name) => reading.run.isAbsent(name) && !(empty && keysOf(reading.run.nodes, name)[0]),
      ) && waits(reading),
  ),
  clause('No node has the others', ({ counted }) => counted?.missing.length === 0),
  clause(
    '<nodes> <absent>, so the (?:transfer|refill) waits for (?:it|them)',
    (reading, names, how) => areAbsent(reading, names, how) && waits(reading),
  ),
  clause(
    'The (?:transfer|refill) has not finished yet(, and the partition lasts)?',
    ({ run, counted, awaited }, split) => {
      awaited.push(...run.names);
      const isSplit = run.ring.cuts.length > 0;
      if (!counted || counted.isDone(run.nodes) || isSplit !== Boolean(split)) return false;
      return run.comesTrue(counted.isDone, isSplit ? undefined : []);
    },
  ),
  clause(
    'Anti-entropy is off, so nothing refills the rest',
    ({ run }) => !run.settings.anti_entropy,
  ),
  clause(
    'Other nodes keep serving the missing keys?',
    (reading) => unservedKeys(reading)?.length === 0,
  ),
  clause(
    '<count> keys? (?:is|are) on no reachable node',
    (reading, count) => unservedKeys(reading)?.length === number(count),
  ),

  clause(
    '<node> is (running|down|paused|cut off|removed), and stores (?:no key|<count> keys?)(?: and <count> hints?)?',
    (reading, node, status, keys, hints) => {
      const { run } = reading;
      reading.counted = { node, missing: [], isDone: () => true };
      return (
        run.status(node) === status &&
        keysOf(run.nodes, node).length === number(keys) &&
        run.nodes[node]?.hints.length === number(hints)
      );
    },
  ),
  clause(
    'Every node is running, and can reach all others',
    ({ run }) =>
      !isSplit(run, run.names) &&
      run.names.every((it) => ['running', 'removed'].includes(run.status(it))),
  ),
  clause('The network is split, and no message crosses the partition', ({ run }) =>
    isSplit(run, run.names),
  ),
  clause(
    'Of <count> keys?, <count> ha(?:s|ve) replicas on different sides',
    ({ run }, all, some) => {
      const keys = allKeys(run);
      const split = keys.filter((key) => isSplit(run, run.replicasOf(key)));
      return keys.length === number(all) && split.length === number(some);
    },
  ),
  clause('No data is affected', (reading) => {
    const { keys = {}, hints = [] } = reading.run.nodes[nodeOf(reading)] ?? {};
    return Object.keys(keys).length + hints.length === 0;
  }),
  clause('Hints wait with their holder', (reading) =>
    reading.run.later.every((nodes) => nodes[nodeOf(reading)]?.hints[0]),
  ),
  clause(
    '(?:That key|Each of those keys) is also on a node that can be reached',
    (reading) => unsharedKeys(reading.run, nodeOf(reading)).length === 0,
  ),
  clause(
    '<count> keys? ha(?:s|ve) a version that no reachable replica stores',
    (reading, count) => unsharedKeys(reading.run, nodeOf(reading)).length === number(count),
  ),
  clause('<node> is down, and has lost its disk', (reading, node) => {
    const { run } = reading;
    reading.counted = { node, missing: [], isDone: () => true };
    return run.status(node) === 'down' && run.present.node(run.index(node)).disk_lost;
  }),
  clause('It will restart empty', (reading) => !keysOf(reading.run.nodes, nodeOf(reading))[0]),
  clause(
    '(Then anti-entropy|Only repairs and new writes) can refill (?:it|(?:only <count>|none) of its <count> keys?)',
    (reading, means, some, total) => {
      const { run } = reading;
      const node = nodeOf(reading);
      const [due, all] = keysDueTo(run, node);
      if (total ? number(some) !== due.length || number(total) !== all : due.length < all)
        return false;
      if (!run.settings.anti_entropy) return means.startsWith('Only');
      return (
        means.startsWith('Then') &&
        run.comesTrue((nodes) => due.every((key) => has(nodes, node, key)))
      );
    },
  ),
];
