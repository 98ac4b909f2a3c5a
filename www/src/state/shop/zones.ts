/** A ring's data centres, which the engine calls zones. */

import type { Command } from '../../engine/actions';
import { hasLeft } from '../../engine/members';
import type { Ring } from '../../engine/types';
import { zoneNames } from './scenario';

export interface Zone {
  name: string;
  /** The names of its members. */
  nodes: string[];
}

/** Leaves out the nodes that were removed, and zones that have no other. */
export function zonesOf(ring: Ring, order?: readonly string[]): Zone[] {
  const zones = new Map(zoneNames(ring.nodes, order).map((name) => [name, [] as string[]]));
  for (const { name, zone } of ring.nodes) if (!hasLeft(ring, name)) zones.get(zone)?.push(name);
  return [...zones].flatMap(([name, nodes]) => (nodes.length > 0 ? { name, nodes } : []));
}

/** Returns the names of the zones that some nodes make up exactly, or else none. */
export function asZones(zones: readonly Zone[], nodes: readonly string[]): string[] {
  const given = new Set(nodes);
  const whole = zones.filter((zone) => zone.nodes.every((node) => given.has(node)));
  const isExact = whole.flatMap((zone) => zone.nodes).length === given.size;
  return isExact ? whole.map(({ name }) => name) : [];
}

/** Returns the command that separates a zone from all other nodes. */
export function cutOff(nodes: readonly { name: string; zone: string }[], zone: string): Command {
  const side = (isInside: boolean) =>
    nodes.filter((node) => (node.zone === zone) === isInside).map(({ name }) => name);
  return { cut: { from: side(true), to: side(false) } };
}

/** Returns the commands that end the partitions between one zone and nodes of others. */
export function reconnections({ cuts, nodes }: Ring, zone: string): Command[] {
  const isInside = (node: number) => nodes[node]?.zone === zone;
  const around = (side: number[], other: number[]): Command[] =>
    side.every(isInside) && !other.some(isInside)
      ? [{ reconnect: { nodes: side.flatMap((node) => nodes[node]?.name ?? []) } }]
      : [];
  return cuts.flatMap(({ from, to }) => [...around(from, to), ...around(to, from)]);
}
