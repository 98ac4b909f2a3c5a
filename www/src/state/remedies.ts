/** What the main button offers to end the faults that block a ring. */

import type { Command } from '../engine/actions';
import { type Control, FAULTS } from './faults';
import type { Situation } from './shop/situation';
import { asZones } from './shop/zones';

export interface Remedy {
  label: string;
  commands: Command[];
}

/** `down` has the nodes that the page can bring back. The first remedy undoes the latest fault. */
export function remediesFor(
  { zones = [], sides, report, incident }: Situation,
  down: ReadonlyMap<string, Control>,
  reconnect: Control = FAULTS.cut.undo,
): Remedy[] {
  const zoneOf = (nodes: readonly string[]) => zones.find((it) => asZones([it], nodes)[0])?.name;
  const remedies: Remedy[] = [];
  const [first] = down;
  if (first) {
    const several = zoneOf([...down.keys()]) ?? (down.size === 2 ? 'both' : `all ${down.size}`);
    const control = new Set(down.values()).size === 1 ? first[1] : FAULTS.kill.undo;
    remedies.push({
      label: control.label(down.size === 1 ? first[0] : several),
      commands: [...down].flatMap(([node, undo]) => undo.commands([node])),
    });
  }
  if (!report.health.outstanding.is_partitioned) return remedies;
  const lasting = incident?.causes.filter(({ to_ms }) => to_ms === undefined) ?? [];
  const { nodes = [], others = [] } = lasting.findLast(({ kind }) => kind === 'cut') ?? {};
  const zone = sides.length === 2 ? [nodes, others, ...sides].map(zoneOf).find(Boolean) : '';
  remedies.push({ label: reconnect.label(zone ?? ''), commands: reconnect.commands([]) });
  return lasting.at(-1)?.kind === 'cut' ? remedies.reverse() : remedies;
}
