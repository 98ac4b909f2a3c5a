/** Checks the claims about what a client has heard, and what it should do. */

import type { OpView } from '../engine/types';
import type { Named } from '../state/clients';
import {
  type Check,
  type Checks,
  isAt,
  isSameValue,
  type Reading,
} from './oracle-reading.test-support';
import { descends, type Nodes, same, type Witness } from './oracle-witness.test-support';
import type { REQUEST_WORDS } from './words-requests';

const endOf = ({ started_ms, latency_ms = 0 }: OpView): number => started_ms + latency_ms;

const respondersOf = ({ request }: Witness): string[] =>
  request?.answers.flatMap(({ node, at_ms }) => (at_ms <= endOf(request) + 1e-3 ? node : [])) ?? [];

/** A story calls a client without a name "The client" or "The shopper". */
export const isNamed = (op: OpView | undefined, { kind, client = 'The' }: Named): boolean =>
  op?.kind === kind && client.startsWith(op.client ?? 'The');

/** A check that holds only if the account's request has had this outcome. */
const after =
  <Of>(
    outcome: OpView['outcome'],
    check: (claim: Of, request: OpView, reading: Reading) => boolean = () => true,
  ): Check<Of> =>
  (claim, reading) =>
    reading.run.request?.outcome === outcome && check(claim, reading.run.request, reading);

/** Whether the node had this fault at some time while the client waited. */
const hadFault = (run: Witness, request: OpView, node: string, fault: string): boolean =>
  run.actions.some(
    ({ kind, nodes, others, from_ms, to_ms = Infinity }) =>
      kind === fault &&
      (kind === 'cut' ? [nodes.join(), others.join()] : nodes).includes(node) &&
      from_ms <= endOf(request) &&
      to_ms > request.started_ms,
  );

const isError = ({ error }: { error?: string }, request: OpView): boolean =>
  !error || error === request.error;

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

const timedOut = ({ ops }: Witness, write: Named): OpView[] =>
  ops.filter((op) => op.outcome === 'timeout' && isNamed(op, write));

export const REQUEST_CHECKS: Checks<typeof REQUEST_WORDS> = {
  succeeded: after('ok', ({ without = [], spared }, { via, coordinator }, { run }) => {
    const responders = respondersOf(run);
    const isSkipped = (name: string): boolean =>
      // Once every disk is erased, no real node knows the replicas.
      (run.replicas().includes(name) || run.replicas().length === 0) &&
      // A first coordinator responds to itself, and may die before the write succeeds.
      (!responders.includes(name) || (name !== coordinator && run.isAbsent(name)));
    return (
      without.every(isSkipped) && !(spared && [via, coordinator, ...responders].includes(spared))
    );
  }),
  'succeeded-but-lost': after('ok', (_, write, { run, it }) => !it[0] && isLost(run, write)),
  'not-durable': after('ok', (_, write, { run }) => isLost(run, write)),
  survived: after('ok', ({ versions, holders }, write, { run }) => {
    const values = run.newest.filter(({ deleted }) => !deleted);
    const seen = run.ops.find(({ id }) => id === write.context)?.versions ?? [];
    const unseen = values.filter((one) => !run.isAmong(seen, one));
    const stores = run.copiesOf(unseen).map(({ node }) => node);
    return (
      write.kind === 'delete' &&
      versions.length === unseen.length &&
      versions.every(({ value }) => unseen.some((one) => isSameValue(value, one.value))) &&
      same(holders, stores)
    );
  }),
  returned: after('ok', ({ versions, responders }, read, { run }) => {
    const found = read.versions.every(({ deleted }) => deleted) ? [] : read.versions;
    return (
      versions.length === found.length &&
      (found.length > 1 || isSameValue(versions[0]?.value, found[0]?.value)) &&
      same(responders, respondersOf(run))
    );
  }),
  pending: after('pending'),
  rejected: after('refused', isError),
  'via-down': after(
    'refused',
    ({ node, isStillDown }, { error }, { run }) =>
      error === `node ${node} is down` &&
      isStillDown === ['down', 'removed'].includes(run.status(node)),
  ),
  'timed-out': after('timeout', isError),
  interrupted: after(
    'timeout',
    ({ role, node, fault }, op, { run }) => node === op[role] && hadFault(run, op, node, fault),
  ),
  'also-hit': after('timeout', ({ nodes, fault, lacks }, write, { run, it }) => {
    const hasCopy = run.copiesOf(it).some(({ node }) => nodes.includes(node));
    return nodes.every((name) => hadFault(run, write, name, fault)) && !(lacks && hasCopy);
  }),
  harmless: ({ retry }, { run: { request, isAbsent }, it }) =>
    (request?.kind === 'get' || (request?.outcome === 'refused' && it.length === 0)) &&
    (!retry || (retry === 'another node') === isAbsent(request.via ?? '')),
  uncertain: after(
    'timeout',
    ({ shouldRead }, op, { run }) => !(shouldRead && readsAfter(run, op)[0]),
  ),
  'read-since': after('timeout', (claim, write, { run }) => {
    const [read] = readsAfter(run, write);
    return !!read && isNamed(read, claim.read) && hasShown(read, write) === claim.isShown;
  }),
  'took-effect': after('ok', ({ write }, read, { run }) =>
    timedOut(run, write).some((op) => hasShown(read, op)),
  ),
  'not-found': after('ok', ({ write, canAppear }, read, { run }) =>
    timedOut(run, write).some(
      (op) => !hasShown(read, op) && (!canAppear || run.newest.some((it) => it.value === op.value)),
    ),
  ),
  'fate-unreported': (_, { run: { request } }) =>
    !!request && request.outcome !== 'ok' && !request.made,
  gone: after('timeout', ({ isUnread }, write, { run, it }) => {
    // In a shop, those reads are other shoppers'.
    const isShop = run.actions.some(({ kind }) => kind === 'shop');
    if (isUnread && !isShop && readsAfter(run, write).length > 0) return false;
    const isNew = (nodes: Nodes): boolean =>
      Object.values(nodes).some(({ keys }) =>
        keys[run.key]?.some((one) => one.value === write.value && !run.copiesOf([one])[0]),
      );
    return it.length === 0 && !run.later.some(isNew);
  }),
  hidden: after('timeout', ({ absent }, _, { run, it }) => {
    const holders = run.copiesOf(it).map(({ node }) => node);
    const appears = (nodes: Nodes): boolean =>
      // Under last write wins, a shopper's later write can discard it first.
      (run.settings.versioning === 'last-write-wins' && run.hasLaterRequests(nodes)) ||
      run.replicas().some((name) => run.hasAll(nodes, name, it));
    return same(absent.nodes, holders) && run.comesTrue(appears);
  }),
  twins: ({ count }, { run, it }) => new Set(it.map(run.idOf)).size === count,
  slowed: after(
    'ok',
    ({ node, took_ms }, op, { run }) =>
      run.suffered(node, 'slow') && isAt(endOf(op), op.started_ms, took_ms),
  ),
  substituted({ role, node, replaced }, { run }) {
    const replicas = run.replicas();
    if (role === 'coordinator')
      return run.request?.coordinator === node && replicas[0] === replaced;
    const responders = run.request?.answers.map((one) => one.node) ?? [];
    const isFallback = responders.includes(node) && !replicas.includes(node);
    return isFallback && ![...responders, ...replicas].includes(replaced);
  },
  unsynced({ node }, { run, it }) {
    const since_ms = run.request?.started_ms ?? 0;
    const isKilled = run.suffered(node, 'kill', since_ms) && !run.suffered(node, 'erase', since_ms);
    return isKilled && run.copiesOf(it).every((copy) => copy.node !== node);
  },
  'fallbacks-read'({ nodes }, { run }) {
    const fallbacks = respondersOf(run).filter((name) => !run.replicas().includes(name));
    return same(nodes, fallbacks);
  },
  'enough-read': ({ absent, r }, { run }) =>
    r === run.request?.need &&
    respondersOf(run).every(
      (name) => run.replicas().includes(name) && !absent.nodes.includes(name),
    ),
  'write-followed': ({ wasStale }, { run }) =>
    run.newest.some((one) => !run.isAmong(run.request?.versions ?? [], one)) &&
    wasStale === Boolean(run.request?.stale),
};
