/** The sentences about what a client has heard, and what it should do. */

import type { OpView } from '../engine/types';
import {
  areAbsent,
  type Clause,
  clause,
  isAt,
  isQuoted,
  list,
  type Reading,
} from './oracle-clause.test-support';
import { descends, MARGIN_MS, same, type Witness } from './oracle-witness.test-support';

const NOUNS = { put: 'write', get: 'read', delete: 'delete' };

const endOf = ({ started_ms, latency_ms = 0 }: OpView): number => started_ms + latency_ms;

const respondersOf = (request: OpView): string[] =>
  request.answers.flatMap(({ node, at_ms }) => (at_ms <= endOf(request) + 1e-3 ? node : []));

function isNamed({ kind, client = 'the' }: OpView, subject: string): boolean {
  const owner = client === 'You' ? 'your' : client.toLowerCase();
  return subject.endsWith(NOUNS[kind]) && subject.toLowerCase().startsWith(owner);
}

/** A sentence about the followed request, whose subject is the first group. */
const heard = (
  pattern: string,
  outcome: OpView['outcome'],
  check: (request: OpView, reading: Reading, ...groups: string[]) => boolean = () => true,
): Clause =>
  clause(pattern, (reading, subject, ...groups) => {
    const { request } = reading.run;
    reading.isHeard = true;
    return (
      request?.outcome === outcome &&
      isNamed(request, subject) &&
      check(request, reading, ...groups)
    );
  });

/** Whether the node had this fault at some time while the client waited. */
function hadFault(run: Witness, request: OpView, node: string, fault: string): boolean {
  const kind = { 'went down': 'kill', 'lost its disk': 'erase', 'was cut off': 'cut' }[fault];
  return run.actions.some(
    ({ nodes, others, from_ms, to_ms = Infinity, ...action }) =>
      (kind ? action.kind === kind : ['pause', 'restore'].includes(action.kind)) &&
      (kind === 'cut' ? [nodes.join(), others.join()] : nodes).includes(node) &&
      from_ms <= endOf(request) &&
      to_ms > request.started_ms,
  );
}

/** The reason is the engine's, but what it says in the present tense must still be true. */
function isReason(request: OpView, { run }: Reading, reason: string): boolean {
  const stem = (text: string) => text.replace(/ (is|was|appears?|appeared) |…$|\.$/g, ' ').trim();
  const down = /node (\w+) is down/.exec(reason)?.[1];
  return (
    stem(request.error ?? '').startsWith(stem(reason)) &&
    (!down || ['down', 'removed'].includes(run.status(down)))
  );
}

function isResult({ versions }: OpView, result: string): boolean {
  if (versions.every(({ deleted }) => deleted)) return result === 'nothing';
  if (versions.length > 1) return result === `${versions.length} concurrent versions`;
  return isQuoted(result, versions[0]?.value);
}

/** The successful reads of a write's key that began after it, newest first. */
const readsAfter = ({ ops }: Witness, write: OpView): OpView[] =>
  ops.filter(
    ({ key, kind, outcome, started_ms }) =>
      key === write.key && kind === 'get' && outcome === 'ok' && started_ms > write.started_ms,
  );

const hasShown = (read: OpView, write: OpView): boolean =>
  write.kind === 'delete'
    ? read.versions.every(({ deleted }) => deleted)
    : read.versions.some(({ value }) => value === write.value);

/** Whether a write is neither stored, nor superseded by anything that is. */
export const isLost = (run: Witness, write: OpView): boolean =>
  write.outcome === 'ok' &&
  // Under last write wins, the clocks do not show which version has replaced which.
  (run.settings.versioning !== 'last-write-wins' ||
    run.newest.length === 0 ||
    run.hasEarlierLoss) &&
  write.versions.some((own) => !run.newest.some((one) => descends(one, own)));

export const lastAcknowledged = ({ ops, key }: Witness): OpView | undefined =>
  ops.find((op) => op.key === key && op.kind !== 'get' && op.outcome === 'ok');

const isRetry = ({ run }: Reading, elsewhere: string): boolean =>
  Boolean(elsewhere) === run.isAbsent(run.request?.via ?? '');

const FAULT = '(went down|lost its disk|was cut off|stopped responding|fell back to a backup)';

export const REQUEST_CLAUSES: Clause[] = [
  heard('<request> succeeded', 'ok'),
  heard('<request> has no answer yet', 'pending'),
  heard(
    '<request> succeeded, but it is lost: no node stores it any more',
    'ok',
    (write, { run, it }) => !it[0] && isLost(run, write),
  ),
  heard('<request> succeeded without <nodes>', 'ok', (write, { run }, names) =>
    list(names).every(
      (name) =>
        // Once every disk is erased, no real node knows the replicas.
        (run.replicas().includes(name) || run.replicas().length === 0) &&
        // A first coordinator responds to itself, and may die before the write succeeds.
        (!respondersOf(write).includes(name) || (name !== write.coordinator && run.isAbsent(name))),
    ),
  ),
  heard(
    '<request> succeeded, and did not need <node>',
    'ok',
    (write, _, name) => ![write.via, write.coordinator, ...respondersOf(write)].includes(name),
  ),
  heard(
    '<request> returned (nothing|\\d+ concurrent versions|“.*”)(?: after <nodes> responded)?',
    'ok',
    (read, _, result, names) => isResult(read, result) && same(list(names), respondersOf(read)),
  ),
  heard('<request> was rejected(?:: (.*))?', 'refused', isReason),
  clause(
    `(The coordinator )?<node> ${FAULT}(?: before it answered, so|, and) <request> timed out`,
    (reading, role, node, fault, subject) => {
      const { run } = reading;
      const { request } = run;
      reading.isHeard = true;
      return (
        request?.outcome === 'timeout' &&
        isNamed(request, subject) &&
        node === (role ? request.coordinator : request.via) &&
        hadFault(run, request, node, fault)
      );
    },
  ),
  clause(
    '<nodes> (went down|lost (?:its disk|their disks)|(?:was|were) cut off|stopped responding|fell back to (?:a backup|backups)) too(, and lacks? it)?',
    ({ run, it }, names, fault, lacks) => {
      const { request } = run;
      const singular = fault.replace('their disks', 'its disk').replace('were', 'was');
      const hasCopy = (name: string): boolean => run.copiesOf(it).some(({ node }) => node === name);
      return list(names).every(
        (name) => request && hadFault(run, request, name, singular) && !(lacks && hasCopy(name)),
      );
    },
  ),
  clause('The nodes have not reported what became of it', (reading) => {
    const { request } = reading.run;
    reading.isPlaced = true;
    return request !== undefined && request.outcome !== 'ok' && request.made === undefined;
  }),
  heard('<request> timed out(?:: (.*))?', 'timeout', isReason),
  clause(
    'It changed nothing(, so <client> can safely try again( through another node)?)?',
    (reading, retry, elsewhere) =>
      reading.run.request?.outcome === 'refused' &&
      reading.it.length === 0 &&
      (!retry || isRetry(reading, elsewhere)),
  ),
  clause(
    'Reads are safe to repeat, so <client> can try again( through another node)?',
    (reading, elsewhere) => reading.run.request?.kind === 'get' && isRetry(reading, elsewhere),
  ),
  clause('The timeout means “unknown”', ({ run }) => run.request?.outcome === 'timeout'),
  clause(
    'The timeout means “unknown”: <client> should read <key> before trying again',
    ({ run }) => run.request?.outcome === 'timeout' && readsAfter(run, run.request).length === 0,
  ),
  clause(
    'The timeout means “unknown”, and <request> (showed that it took effect|did not find it)',
    ({ run }, subject, result) => {
      const { request: write } = run;
      const [read] = write?.outcome === 'timeout' ? readsAfter(run, write) : [];
      if (!write || !read) return false;
      return isNamed(read, subject) && hasShown(read, write) === result.startsWith('showed');
    },
  ),
  clause('So <request> took effect, although it timed out', ({ run: { ops, request } }, subject) =>
    ops.some(
      (op) => op.outcome === 'timeout' && isNamed(op, subject) && request && hasShown(request, op),
    ),
  ),
  clause(
    'The read did not find <request>, which timed out( but can still appear)?',
    ({ run }, subject, isStored) =>
      run.ops.some(
        (op) =>
          op.outcome === 'timeout' &&
          isNamed(op, subject) &&
          run.request &&
          !hasShown(run.request, op) &&
          (!isStored || run.newest.some(({ value }) => value === op.value)),
      ),
  ),
  clause('The write is gone(, but <client> cannot know that without a read)?', (reading, blind) => {
    const { run } = reading;
    const { request: write } = run;
    // In a shop, those reads are other shoppers'.
    const isShop = run.actions.some(({ kind }) => kind === 'shop');
    if (!write || (blind && !isShop && readsAfter(run, write).length > 0)) return false;
    const isNew = (nodes: Witness['nodes']): boolean =>
      Object.values(nodes).some(({ keys }) =>
        keys[run.key]?.some((one) => one.value === write.value && !run.copiesOf([one])[0]),
      );
    return reading.it.length === 0 && !run.later.some(isNew);
  }),
  clause('Then it can appear, despite the timeout', ({ run, it }) => {
    // Under last write wins, a shopper's later write can discard it first.
    const isDiscarded = (nodes: Witness['nodes']): boolean =>
      run.settings.versioning === 'last-write-wins' && run.hasLaterRequests(nodes);
    return run.comesTrue(
      (nodes) => isDiscarded(nodes) || run.replicas().some((name) => run.hasAll(nodes, name, it)),
    );
  }),
  clause(
    'It(?: had (two|\\d+) coordinators, which|s coordinators) made (two|\\d+) concurrent versions',
    ({ run, it }, makers, count) =>
      [count, ''].includes(makers) && new Set(it.map(run.idOf)).size === (Number(count) || 2),
  ),
  clause('With <node> slow, <request> took <time>', ({ run }, name, subject, time) => {
    const { request } = run;
    return (
      request !== undefined &&
      isNamed(request, subject) &&
      run.suffered(name, 'slow', 0) &&
      isAt(endOf(request), request.started_ms, time)
    );
  }),
  clause('<node> was the coordinator in place of <node>', ({ run }, coordinator, first) => {
    return run.request?.coordinator === coordinator && run.replicas()[0] === first;
  }),
  clause('<node> was the fallback node in place of <node>', ({ run }, fallback, name) => {
    const responders = run.request?.answers.map(({ node }) => node) ?? [];
    return (
      responders.includes(fallback) &&
      ![...responders, ...run.replicas()].includes(name) &&
      !run.replicas().includes(fallback)
    );
  }),
  clause('<node> went down before its copy was on its disk', ({ run, it }, name) => {
    const since_ms = run.request?.started_ms ?? 0;
    const isKilled = run.suffered(name, 'kill', since_ms) && !run.suffered(name, 'erase', since_ms);
    return isKilled && run.copiesOf(it).every(({ node }) => node !== name);
  }),
  clause('<nodes> <absent>, but the read needed only R = <count>', (reading, names, how, r) => {
    const { run } = reading;
    const responders = run.request ? respondersOf(run.request) : [];
    return (
      areAbsent(reading, names, how) &&
      Number(r) === run.request?.need &&
      responders.every((name) => run.replicas().includes(name) && !list(names).includes(name))
    );
  }),
  clause(
    '<nodes> <absent>, and <nodes> served as (?:a fallback node|fallback nodes)',
    (reading, names, how, fallbacks) => {
      const { run } = reading;
      const responders = run.request ? respondersOf(run.request) : [];
      const others = responders.filter((name) => !run.replicas().includes(name));
      return areAbsent(reading, names, how) && same(list(fallbacks), others);
    },
  ),
  clause('An acknowledgement does not survive the loss of every copy', ({ run }) =>
    Boolean(run.request && isLost(run, run.request)),
  ),
  clause(
    'The acknowledged (?:delete|write of (“.*”)) (is lost|was lost before this what-if)',
    ({ run }, value, when) => {
      const isIt = (op: OpView): boolean =>
        op.key === run.key &&
        (value ? isQuoted(value, op.value) : op.kind === 'delete') &&
        isLost(run, op);
      const isFound = lastAcknowledged(run) ? run.ops.some(isIt) : run.hasEarlierLoss;
      return isFound && (when === 'is lost' || !run.lostKeys.includes(run.key));
    },
  ),
  clause(
    'The value (“.*”) was deleted, but it is back, because no tombstone is left',
    ({ run }, value) => {
      const deletes = run.ops.filter(({ key, kind }) => key === run.key && kind === 'delete');
      return deletes.some(
        (op) =>
          isLost(run, op) &&
          run.newest.some(
            (one) =>
              isQuoted(value, one.value) &&
              run.copiesOf([one], run.at(op.started_ms - MARGIN_MS))[0],
          ),
      );
    },
  ),
];
