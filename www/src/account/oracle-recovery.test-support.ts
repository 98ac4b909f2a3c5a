/** Checks the claims that name a mechanism of recovery, past or future. */

import type { Claim } from './claims';
import { type Checks, isAt, type Reading, windowOf } from './oracle-reading.test-support';
import type { Replay } from './oracle-replay.test-support';
import { copiesIn, type Nodes, same } from './oracle-witness.test-support';
import type { RECOVERY_WORDS } from './words-recovery';

const EVENTS = {
  handoff: 'hint-delivered',
  read_repair: 'read-repair',
  anti_entropy: 'mended',
  transfer: 'moved',
};

/** Whether a node stores a version for itself that it did not store before. */
export function hasGained(run: Replay, name: string, before: Nodes, after: Nodes): boolean {
  const keys = run.key ? [run.key] : Object.keys(after[name]?.keys ?? {});
  return keys.some((key) =>
    after[name]?.keys[key]?.some((one) => !run.isAmong(before[name]?.keys[key] ?? [], one)),
  );
}

function isRecovery(claim: Claim<'recovered'>, { run }: Reading<Replay>): boolean {
  const { mechanism, to: receivers, from: senders = [], took_ms } = claim;
  const { moved_ms } = run.whatIf;
  if (claim.isSuperseded) {
    const times = [moved_ms, ...run.deliveries.map(({ at_ms }) => at_ms)];
    const stored = times.flatMap((ms) =>
      copiesIn(run.at(ms), run.key).flatMap((it) => it.versions),
    );
    if (stored.every((one) => run.isAmong(run.newest, one))) return false;
  }
  // A range has moved some time after one of its keys has arrived.
  const event = run.key && mechanism === 'transfer' ? 'received' : EVENTS[mechanism];
  const all = run.deliveries.filter(({ kind }) => kind === event);
  const own = all.filter((one) => receivers.includes(one.to));
  if (mechanism === 'handoff') {
    const unlogged = [
      // A holder logs no delivery if it has died since it sent its hint, or gets no acknowledgement.
      ...copiesIn(run.nodes, run.key).filter(
        (it) => run.isAbsent(it.node) || run.areSeparated(it.node, it.owner),
      ),
      // Nor does one that has heard of the owner's removal meanwhile, and has redirected its hint.
      ...copiesIn(run.at(moved_ms), run.key).filter(({ owner }) => run.suffered(owner, 'leave')),
    ];
    for (const { node, owner } of unlogged.filter((it) => receivers.includes(it.owner)))
      own.push({ kind: 'hint-delivered', from: node, to: owner, at_ms: moved_ms });
  }
  // A node that had the key, or all its keys, at the move is only updated.
  const wasEmpty = (name: string): boolean => {
    const [then, now] = [run.at(moved_ms + 1e-4), run.nodes].map((it) =>
      Object.keys(it[name]?.keys ?? {}),
    );
    return (
      run.suffered(name, 'erase') && (run.key ? !then?.includes(run.key) : `${then}` !== `${now}`)
    );
  };
  if (claim.isRefill && !claim.isSuperseded && !receivers.every(wasEmpty)) return false;
  if (!run.key) {
    const last_ms = Math.max(...own.map(({ at_ms }) => at_ms));
    // A node that has been down all the time has sent at most what was in flight.
    const wasUp = (name: string): boolean =>
      [run.at(moved_ms - 1000), run.at(moved_ms + 1e-4)].some(
        (it) => it[name]?.state !== 'crashed',
      );
    const reached = all.map(({ to }) => to);
    const sources = own.map(({ from }) => from);
    return (
      senders.every(wasUp) &&
      same(receivers, reached) &&
      (!senders[0] || same(senders, sources)) &&
      (!took_ms || isAt(last_ms, moved_ms, took_ms))
    );
  }
  // The log dates a handoff by its acknowledgement, and a read repair by its departure.
  const [earliest, latest] = took_ms
    ? windowOf(moved_ms, took_ms)
    : [moved_ms - 1e-4, run.whatIf.now_ms];
  const stores = (name: string, ms: number): boolean =>
    copiesIn(run.at(ms), run.key).some(({ node }) => node === name);
  // The log names no sender of a chunk, or of what a coordinator repairs itself with. A sender may
  // have lost its disk in the move, after it had responded.
  const hasSent = (name: string): boolean =>
    own.some(({ from, to, at_ms }) =>
      ['', to].includes(from) || (event === 'read-repair' && !run.replicas().includes(from))
        ? [at_ms, moved_ms - 1e-4].some((ms) => stores(name, ms))
        : from === name,
    );
  return (
    receivers.every((name) => own.some((one) => one.to === name)) &&
    senders.every(hasSent) &&
    receivers.some((name) => hasGained(run, name, run.at(earliest), run.at(latest)))
  );
}

/** Whether these are replicas that lack a version which some node stores. */
const areBehind = (run: Replay, names: string[]): boolean =>
  names.every(
    (name) =>
      run.replicas().includes(name) &&
      run.newest.some((one) => !run.isAmong(run.nodes[name]?.keys[run.key] ?? [], one)),
  );

/** Whether each node gains a version, once these nodes have returned, or else all faults have ended. */
const catchUp = (run: Replay, names: string[], returning?: string[]): boolean =>
  run.comesTrue(
    (nodes) =>
      names.every(
        (name) => hasGained(run, name, run.nodes, nodes) || run.hasAll(nodes, name, run.newest),
      ),
    returning,
  );

export const RECOVERY_CHECKS: Checks<typeof RECOVERY_WORDS, Replay> = {
  recovered: isRecovery,
  'kept-own-hint'({ nodes }, { run }) {
    const { moved_ms } = run.whatIf;
    const stored = run.events.filter(({ kind, key }) => kind === 'hint-stored' && key === run.key);
    const hadHint = (name: string): boolean =>
      copiesIn(run.at(moved_ms), run.key).some(({ node, owner }) => node === name && owner) ||
      stored.some(({ node }) => run.name(node) === name);
    return nodes.every(
      (name) =>
        hadHint(name) &&
        run.replicas().includes(name) &&
        hasGained(run, name, run.at(moved_ms + 1e-4), run.nodes),
    );
  },
  'hints-dropped'({ holders, owners }, { run }) {
    const spent = run.deliveries.filter(
      ({ kind, from, to }) =>
        kind === 'hint-delivered' && holders.includes(from) && owners.includes(to),
    );
    const isKept = copiesIn(run.nodes, run.key).some(({ node, owner }) =>
      spent.some(({ from, to }) => from === node && to === owner),
    );
    const involved = spent.flatMap(({ from, to }) => [from, to]);
    return !isKept && same(involved, [...holders, ...owners]);
  },
  'can-repair'({ nodes, isRefill, once }, { run }) {
    const { all = [], either = [], mustHeal } = once ?? {};
    const choices = either[0] ? either.map((name) => [name, ...all]) : [all];
    return (
      run.settings.anti_entropy &&
      areBehind(run, nodes) &&
      (!isRefill || nodes.every((name) => run.suffered(name, 'erase'))) &&
      [...all, ...either].every(run.isAbsent) &&
      (!mustHeal || run.ring.cuts.length > 0) &&
      (once && !mustHeal ? choices.every((it) => catchUp(run, nodes, it)) : catchUp(run, nodes))
    );
  },
  'not-reached': ({ by, nodes }, { run }) =>
    areBehind(run, nodes) &&
    (by === 'transfer'
      ? run.actions.some(({ kind }) => kind === 'leave') && catchUp(run, nodes)
      : run.settings.anti_entropy && catchUp(run, nodes, [])),
  'awaits-request': ({ nodes, hasReadRepair }, { run }) =>
    !run.settings.anti_entropy &&
    hasReadRepair === Boolean(run.settings.read_repair) &&
    areBehind(run, nodes),
};
