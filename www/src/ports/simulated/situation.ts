/** Collects what the panel's words depend on from a simulated run. */

import { changesMembership, nodeOf } from '../../engine/actions';
import { hasLeft } from '../../engine/members';
import type { RunAction } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { newsOf } from '../../state/shop/news';
import { isShop, isShopCart, nounOf } from '../../state/shop/scenario';
import type { ShopSituation } from '../../state/shop/situation';
import { withOwnLosses } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import { zonesOf } from '../../state/shop/zones';
import { repairsOff } from '../../state/switches';
import { clause, sidesOf } from '../../ui/node-groups';
import { clausesOf } from '../../ui/shop/cause-words';
import { zoneTints } from '../../ui/tint';

function impairmentsOf(faults: readonly RunAction[], members: number): string[] {
  const lasting = faults.filter(({ to_ms }) => to_ms === undefined);
  const clauses = clausesOf(lasting, 'impairs', (nodes, [one, many]) =>
    clause(nodes, one, many, members),
  );
  return clauses.map((text) => `${text}.`);
}

/** Returns nothing unless an incident has one removal, and the run still has all its marks. */
function takeoverOf(run: RunView): ShopSituation['takeover'] {
  const [removal, another] = run.incident?.causes.filter(changesMembership) ?? [];
  const [oldest] = run.marks;
  if (removal?.kind !== 'leave' || another || !oldest || oldest.at_ms > removal.from_ms)
    return undefined;
  const moves = run.marks.filter(({ kind, at_ms }) => kind === 'moved' && at_ms >= removal.from_ms);
  const by = new Set(moves.flatMap(({ peer = -1 }) => run.nodeName(peer) || []));
  return by.size > 0 ? { from: nodeOf(removal), by: [...by].sort() } : undefined;
}

export function situationOf(run: RunView): ShopSituation | null {
  if (!run.snap?.health) return null;
  const { health: report, ring, state, now } = run.snap;
  const members = ring.nodes.filter(({ name }) => !hasLeft(ring, name));
  const running = members.filter(({ name }) => state.nodes[name]?.state === 'up');
  const name = (node: number) => run.nodeName(node);
  const indices = members.map(({ index }) => index);
  // The reason names these nodes already.
  const { down, full } = report.health.outstanding;
  const faults = (run.snap.faults ?? []).filter(
    (fault) => ![...down, ...full].includes(nodeOf(fault)),
  );
  // A shop's report lists its carts, unless there are too many.
  const isCart = (key: string) =>
    report.ranges.length > 0 ? isShopCart(key) : report.keys.some((it) => it.key === key);
  return {
    ...withOwnLosses(report, (key) => isShop(run) && !isCart(key)),
    now,
    n: ring.n,
    noun: nounOf(run),
    actions: run.actions,
    incident: run.incident,
    news: newsOf(run.snap),
    ring,
    crashed: ring.nodes.flatMap(({ name }) => (state.nodes[name]?.state === 'crashed' ? name : [])),
    settings: run.settings,
    takeover: takeoverOf(run),
    tints: zoneTints(run.snap),
    isProduction: run.settings.profile === 'production',
    hasTimeline: true,
    seesAllDisks: true,
    hasHandoff: !repairsOff(run).includes('hinted_handoff'),
    hasWriteBuffer: run.settings.write_buffer > 0,
    erased: members.flatMap(({ index, name }) => (run.frame.nodeDiskLost(index) ? name : [])),
    running: running.map(({ index }) => index),
    sides: sidesOf(ring.cuts, indices).map((side) => side.map(name)),
    zones: shoppersOf(run.actions) ? zonesOf(ring) : [],
    impairments: impairmentsOf(faults, members.length),
    name,
  };
}
