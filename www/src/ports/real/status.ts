/** Finds what keeps a ring of real nodes from serving, or the page from seeing all of it. */

import type { Commands } from '../../live/acting/commands';
import { awaitedLeaverOf, type Member } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { FAULTS } from '../../state/faults';
import { listOf } from '../../state/name-lists';
import type { Remedy } from '../../state/remedies';
import type { RingStatus } from '../../state/ring-status';
import { count } from '../../state/text';

const HEAL: Remedy = { label: FAULTS.cut.undo.label(''), commands: FAULTS.cut.undo.commands([]) };
const ADD_NODE: Remedy = { label: 'Add a node', commands: [{ join: { name: '' } }] };

const namesOf = (members: readonly Member[]): string[] => members.map(({ name }) => name);

function restartOf(nodes: readonly string[]): Remedy | undefined {
  const { label, commands } = FAULTS.kill.undo;
  const whom = nodes.length > 3 ? count(nodes.length, 'node') : listOf(nodes);
  return nodes.length > 0 ? { label: label(whom), commands: commands(nodes) } : undefined;
}

/** Says why the page has no ring to show, or why this tab's node is not in it. */
export function absenceOf(ring: LiveRing): RingStatus | undefined {
  const { members, visit, link, reports, local, ownName, otherTabs, run } = ring;
  const [[refuser, reason] = []] = reports?.refusals ?? [];
  const address = visit.kind === 'own' || visit.isClass ? '' : (link?.via ?? '');
  const isSilent = members.every(({ state }) => state === 'unknown');
  const running = members.filter(({ state }) => state === 'up');
  const all = [...(reports?.nodes.values() ?? [])].flatMap(({ report }) => report ?? []);
  // A tab that refuses this page does not report either.
  if (refuser && reason && isSilent)
    return { statement: { is: 'refused', address: refuser, reason } };
  if (otherTabs?.unresponsive[0] && running.length === 0)
    return { statement: { is: 'suspended', nodes: otherTabs.unresponsive } };
  if (all.some((it) => it.needsFounding) && all.every(({ node }) => node?.membership === 'joining'))
    return { statement: { is: 'not-founded' } };
  const hasRing = run.snap !== null && ring.isSettled;
  if (address && (isSilent || !hasRing))
    return {
      statement: { is: hasRing ? 'disconnected' : 'connecting', address },
      isPassing: !hasRing,
    };
  if (local?.names.includes(ownName) && !(hasRing && ring.member(ownName))) {
    const isLeaving = all.some(
      ({ name, node }) => name === ownName && node?.membership === 'leaving',
    );
    const state = hasRing ? (isLeaving ? 'leaving' : 'joining') : 'waiting';
    return { statement: { is: 'own-node', node: ownName, state }, isPassing: true };
  }
  if (!hasRing) {
    if (visit.kind !== 'own') return { statement: { is: 'searching' }, isPassing: true };
    const remedy = restartOf(local?.names.length === 0 ? [...local.failed].sort() : []);
    return { statement: { is: remedy ? 'not-started' : 'starting' }, remedy, isPassing: !remedy };
  }
  const isErased = ({ observed }: Member): boolean =>
    observed?.report?.node?.membership === 'joining';
  if (running.length === 0 || !running.every(isErased)) return undefined;
  const killed = members.filter(
    (it) => it.state === 'killed' && it.observed?.report?.acceptsFaults,
  );
  const heal = run.snap?.ring.cuts.length ? HEAL : undefined;
  return { statement: { is: 'no-ring' }, remedy: restartOf(namesOf(killed).slice(0, 1)) ?? heal };
}

/** Says what is wrong with the members of a ring that the page can show. */
export function impairmentOf(ring: LiveRing, commands: Commands): RingStatus | undefined {
  const { members, reports, otherTabs, run } = ring;
  const { r = 0, w = 0, homes_min = Infinity, cuts = [] } = run.snap?.ring ?? {};
  const running = members.filter(({ state }) => state === 'up');
  const suspended = otherTabs?.unresponsive ?? [];
  const silent = members.filter(({ state, observed }) => state === 'unknown' && observed?.isSilent);
  const closed = silent.filter((it) => commands.canAdopt(it) && !suspended.includes(it.name));
  const leaver = reports && cuts.length === 0 ? awaitedLeaverOf(reports, members) : undefined;
  const need = Math.max(r, w);
  if (leaver?.acceptsFaults)
    return {
      statement: { is: 'removal-waits', node: leaver.name },
      remedy: restartOf([leaver.name]),
    };
  if (members.length < need && running.length > 0) {
    const remedy = commands.isAdding ? undefined : ADD_NODE;
    return {
      statement: { is: 'too-small', members: members.length, r, w },
      remedy,
      isPassing: true,
    };
  }
  if (suspended.length > 0 && closed.length === 0)
    return { statement: { is: 'suspended', nodes: suspended } };
  if (silent.length > 0) {
    const suspectsAll = ({ observed }: Member): boolean =>
      silent.every(({ id }) => observed?.report?.node?.suspects.includes(id));
    const areSuspected = running.length > 0 && running.every(suspectsAll);
    const statement = { is: 'unknown', nodes: namesOf(silent), areSuspected } as const;
    return { statement, remedy: restartOf(namesOf(closed)) };
  }
  if (homes_min < need && running.length === members.length && cuts.length === 0)
    return { statement: { is: 'forming' }, isPassing: true };
  return commands.isAdding ? { statement: { is: 'joining' } } : undefined;
}
