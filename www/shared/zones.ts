/** The zones of a real ring's nodes (§4.6). The node decides which are valid; hosts choose them. */

/** The zone of each node that has one, by the node's name. */
export type NodeZones = ReadonlyMap<string, string>;

/** Returns the zones of these nodes in the same order, with an empty text for none. */
export const zonesOfNodes = (names: readonly string[], zones: NodeZones | undefined): string[] =>
  names.map((name) => zones?.get(name) ?? '');

/** Lets the nodes take turns through the zones. */
export function inTurns(names: readonly string[], zones: readonly string[]): NodeZones {
  if (zones.length === 0) return new Map();
  return new Map(names.map((name, at) => [name, zones[at % zones.length] ?? '']));
}

/** Given the zone of each node, returns the first of those with the fewest nodes, if any. */
export function smallestZone(ofNodes: readonly string[]): string | undefined {
  const size = (zone: string): number => ofNodes.filter((other) => other === zone).length;
  return [...new Set(ofNodes.filter(Boolean))].sort((a, b) => size(a) - size(b))[0];
}

export const nodesIn = (zones: NodeZones, zone: string): string[] =>
  [...zones.keys()].filter((name) => zones.get(name) === zone);
