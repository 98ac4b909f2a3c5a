/** The buttons that between them undo every lasting fault of a detour. */

import { nodeHitBy } from '../../engine/members';
import type { RunAction } from '../../engine/types';
import { changesOf, lastingFaults } from '../../state/changes';
import type { ScriptEntry } from '../../state/content/format';
import { faultOf } from '../../state/faults';
import type { RunView } from '../../state/run-store';
import { groupOf } from '../../ui/node-groups';
import type { Offer } from './detour-requests';

/** With more faults than this, one button undoes several of a kind. */
const BUTTONS_MAX = 3;

function groupsOf(faults: readonly RunAction[], keyOf: (it: RunAction) => unknown): RunAction[][] {
  const keys = [...new Set(faults.map(keyOf))];
  return keys.map((key) => faults.filter((it) => keyOf(it) === key));
}

/** Returns whom to name in the undoing of some faults of one kind. No name means all partitions. */
function targetsOf(
  group: RunAction[],
  lasting: readonly RunAction[],
  ringSize: number,
): string[][] {
  const isEveryCut = lasting.every((it) => it.kind !== 'cut' || group.includes(it));
  const targets = group.map((fault) => {
    const node = nodeHitBy(fault, ringSize);
    if (node || fault.kind !== 'cut') return node ? [node] : [];
    return fault.nodes.length <= fault.others.length ? fault.nodes : fault.others;
  });
  const isSplit = group.some((it) => it.kind === 'cut' && !nodeHitBy(it, ringSize));
  return isSplit && isEveryCut ? [[]] : targets;
}

/** Returns the repairs of the lesson's faults, and then those of the visitor's. */
export function repairOffers({ snap }: RunView, moves: readonly ScriptEntry[]): Offer[] {
  if (!snap) return [];
  const { actions, now, ring } = snap;
  const lasting = actions.filter(
    (it) => it.fault && it.to_ms === undefined && it.removed_ms === undefined,
  );
  const own = lastingFaults(changesOf(actions, moves), now).map(({ fault }) => fault);
  const undoOf = (fault: RunAction) => faultOf(fault)?.undo;
  const offersBy = (keyOf: (it: RunAction) => unknown): Offer[] => {
    const offers = groupsOf(lasting, keyOf).flatMap((group) => {
      const undo = group[0] && undoOf(group[0]);
      if (!undo) return [];
      const targets = targetsOf(group, lasting, ring.nodes.length);
      const label = undo.label(groupOf([...new Set(targets.flat())].sort()));
      return { label, commands: targets.flatMap((nodes) => undo.commands(nodes)) };
    });
    return [...new Map(offers.map((it) => [it.label, it])).values()];
  };
  const ways = [offersBy((it) => it), offersBy((it) => (own.includes(it.fault) ? it : undoOf(it)))];
  return ways.find(({ length }) => length <= BUTTONS_MAX) ?? offersBy(undoOf);
}
