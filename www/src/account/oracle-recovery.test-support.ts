/** The sentences that name a mechanism of recovery, past or future. */

import type { LogEvent } from '../engine/types';
import {
  type Clause,
  clause,
  isAt,
  list,
  type Reading,
  windowOf,
} from './oracle-clause.test-support';
import type { Replay } from './oracle-replay.test-support';
import { copiesIn, type Nodes, same } from './oracle-witness.test-support';

const EVENTS: Record<string, LogEvent['kind']> = {
  'Hinted handoff': 'hint-delivered',
  'Read repair': 'read-repair',
  'Anti-entropy': 'mended',
  'A transfer': 'moved',
};

/** Whether a node stores a version for itself that it did not store before. */
export function hasGained(run: Replay, name: string, before: Nodes, after: Nodes): boolean {
  const keys = run.key ? [run.key] : Object.keys(after[name]?.keys ?? {});
  return keys.some((key) =>
    after[name]?.keys[key]?.some((one) => !run.isAmong(before[name]?.keys[key] ?? [], one)),
  );
}

function isRecovery(
  reading: Reading<Replay>,
  ...[mechanism, verb, to, from, time]: string[]
): boolean {
  const { run } = reading;
  const { moved_ms } = run.whatIf;
  const receivers = list(to ?? '');
  const senders = list(from ?? '');
  reading.recovered.push(...receivers);
  // A range has moved some time after one of its keys has arrived.
  const event = run.key && mechanism === 'A transfer' ? 'received' : EVENTS[mechanism ?? ''];
  const all = run.deliveries.filter(({ kind }) => kind === event);
  const own = all.filter((one) => receivers.includes(one.to));
  // A holder logs no delivery if it has died since it sent its hint, or gets no acknowledgement.
  for (const { node, owner } of event === 'hint-delivered' ? copiesIn(run.nodes, run.key) : [])
    if (receivers.includes(owner) && (run.isAbsent(node) || run.areSeparated(node, owner)))
      own.push({ kind: 'hint-delivered', from: node, to: owner, at_ms: moved_ms });
  // Nor does one that has heard of the owner's removal meanwhile, and has redirected its hint.
  for (const { node, owner } of event === 'hint-delivered'
    ? copiesIn(run.at(moved_ms), run.key)
    : [])
    if (receivers.includes(owner) && run.suffered(owner, 'leave'))
      own.push({ kind: 'hint-delivered', from: node, to: owner, at_ms: moved_ms });
  // A node that had the key, or all its keys, at the move is only updated.
  const wasEmpty = (name: string): boolean => {
    const [then, now] = [run.at(moved_ms + 1e-4), run.nodes].map((it) =>
      Object.keys(it[name]?.keys ?? {}),
    );
    return (
      run.suffered(name, 'erase') && (run.key ? !then?.includes(run.key) : `${then}` !== `${now}`)
    );
  };
  if (verb === 'refilled' && !receivers.every(wasEmpty)) return false;
  if (!run.key) {
    const last_ms = Math.max(...own.map(({ at_ms }) => at_ms));
    // A node that has been down all the time has sent at most what was in flight.
    const wasUp = (name: string): boolean =>
      [run.at(moved_ms - 1000), run.at(moved_ms + 1e-4)].some(
        (it) => it[name]?.state !== 'crashed',
      );
    return (
      senders.every(wasUp) &&
      same(
        receivers,
        all.map((one) => one.to),
      ) &&
      (!from ||
        same(
          senders,
          own.map((one) => one.from),
        )) &&
      (!time || isAt(last_ms, moved_ms, time))
    );
  }
  // The log dates a handoff by its acknowledgement, and a read repair by its departure.
  const [earliest, latest] = time ? windowOf(moved_ms, time) : [moved_ms - 1e-4, run.whatIf.now_ms];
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
const areBehind = (run: Replay, names: string): boolean =>
  list(names).every(
    (name) =>
      run.replicas().includes(name) &&
      run.newest.some((one) => !run.isAmong(run.nodes[name]?.keys[run.key] ?? [], one)),
  );

/** Whether each node gains a version, once these nodes have returned, or else all faults have ended. */
const catchUp = (run: Replay, names: string, returning?: string[]): boolean =>
  run.comesTrue(
    (nodes) =>
      list(names).every(
        (name) => hasGained(run, name, run.nodes, nodes) || run.hasAll(nodes, name, run.newest),
      ),
    returning,
  );

export const RECOVERY_CLAUSES: Clause<Replay>[] = [
  clause(
    `(${Object.keys(EVENTS).join('|')}) (updated|refilled|reached) <nodes>(?: from <nodes>)?(?: after <time>)?`,
    isRecovery,
  ),
  clause(
    `(${Object.keys(EVENTS).join('|')}) had brought <nodes> an earlier version(?: from <nodes>)?(?: after <time>)?`,
    (reading, mechanism, ...rest) => {
      const { run } = reading;
      const times = [run.whatIf.moved_ms, ...run.deliveries.map(({ at_ms }) => at_ms)];
      const stored = times.flatMap((ms) => copiesIn(run.at(ms), run.key));
      const isOld = stored.some((it) => it.versions.some((one) => !run.isAmong(run.newest, one)));
      return isOld && isRecovery(reading, mechanism, 'updated', ...rest);
    },
  ),
  clause(
    '<nodes> became (?:a replica, and kept its hint as its own copy|replicas, and kept their hints as their own copies)',
    ({ run, recovered }, names) => {
      const { moved_ms } = run.whatIf;
      const stored = run.events.filter(
        ({ kind, key }) => kind === 'hint-stored' && key === run.key,
      );
      const hadHint = (name: string): boolean =>
        copiesIn(run.at(moved_ms), run.key).some(({ node, owner }) => node === name && owner) ||
        stored.some(({ node }) => run.name(node) === name);
      recovered.push(...list(names));
      return list(names).every(
        (name) =>
          hadHint(name) &&
          run.replicas().includes(name) &&
          hasGained(run, name, run.at(moved_ms + 1e-4), run.nodes),
      );
    },
  ),
  clause(
    'Hinted handoff has ended: <nodes> (?:has dropped its hint|have dropped their hints) for <nodes>',
    ({ run }, holders, owners) => {
      const handoffs = run.deliveries.filter(({ kind }) => kind === 'hint-delivered');
      const spent = handoffs.filter(
        ({ from, to }) => list(holders).includes(from) && list(owners).includes(to),
      );
      const isKept = copiesIn(run.nodes, run.key).some(({ node, owner }) =>
        spent.some(({ from, to }) => from === node && to === owner),
      );
      const involved = spent.flatMap(({ from, to }) => [from, to]);
      return !isKept && same(involved, [...list(holders), ...list(owners)]);
    },
  ),
  clause(
    'Anti-entropy can (update|refill) <nodes> (?:later|once (?:(?:<nodes> and either )?<nodes> returns?)?((?: and )?the partition heals)?)',
    ({ run }, verb, names, also, awaited, heals) => {
      const choices =
        !heals && awaited.includes(' or ')
          ? list(awaited).map((name) => [name, ...list(also)])
          : [awaited && !heals ? list(awaited) : undefined];
      return (
        run.settings.anti_entropy &&
        areBehind(run, names) &&
        (verb === 'update' || list(names).every((name) => run.suffered(name, 'erase'))) &&
        [...list(awaited), ...list(also)].every(run.isAbsent) &&
        (!heals || run.ring.cuts.length > 0) &&
        choices.every((returning) => catchUp(run, names, returning))
      );
    },
  ),
  clause('The transfer has not reached <nodes> yet', ({ run, awaited }, names) => {
    awaited.push(...list(names));
    const isLeaving = run.actions.some(({ kind }) => kind === 'leave');
    return isLeaving && areBehind(run, names) && catchUp(run, names);
  }),
  clause('Anti-entropy has not reached <nodes> yet', ({ run, awaited }, names) => {
    awaited.push(...list(names));
    return run.settings.anti_entropy && areBehind(run, names) && catchUp(run, names, []);
  }),
  clause(
    '(?:Anti-entropy is off, so )?<nodes> waits? for read repair',
    ({ run }, names) =>
      !run.settings.anti_entropy && Boolean(run.settings.read_repair) && areBehind(run, names),
  ),
  clause(
    '(?:Anti-entropy and read repair are off, so )?<nodes> waits? for a write',
    ({ run }, names) =>
      !run.settings.anti_entropy && !run.settings.read_repair && areBehind(run, names),
  ),
];
