/** Describes a ring's zones, for `ring status` and `ring health`. */

import type { RingCheck, ZoneStatus } from '../../../shared/generated/api.ts';
import { listed } from '../../../shared/prose.ts';
import { count } from './progress.ts';

/** Only a mix of releases, or of concurrent changes, can leave a member without a zone. */
const nameOf = ({ name }: ZoneStatus): string => name || '(no zone)';

/** Adds the column ZONE to a table with a heading, whose rows begin with a node's name. */
export function withZones(rows: string[][], zones: readonly ZoneStatus[]): string[][] {
  if (zones.length === 0) return rows;
  const zoneOf = (node: string): string =>
    zones.find((it) => it.members.includes(node))?.name || '-';
  return rows.map(([node = '', ...rest], at) => [node, at === 0 ? 'ZONE' : zoneOf(node), ...rest]);
}

export function zonesLine(zones: readonly ZoneStatus[]): string {
  const sizes = zones.map((zone) => `${nameOf(zone)} (${count(zone.members.length, 'node')})`);
  return `Zones: ${sizes.join(', ')}.`;
}

export function zoneWarnings(zones: readonly ZoneStatus[]): string[] {
  const [lightest] = [...zones].sort((a, b) => a.partitions_per_node - b.partitions_per_node);
  const overload = (zone: ZoneStatus): string =>
    `Warning: ${nameOf(zone)} has only ${count(zone.members.length, 'node')}, so a node there must ` +
    `store about ${count(zone.partitions_per_node, 'partition')}, against ` +
    `${lightest?.partitions_per_node} in ${lightest && nameOf(lightest)}. Add nodes to ${nameOf(zone)}.`;
  const typo = ({ name, resembles }: ZoneStatus): string =>
    `Warning: "${name}" and "${resembles}" count as two zones. If they are one, remove the nodes ` +
    'of either, and let them join the other.';
  return [
    ...zones.filter((zone) => zone.is_overloaded).map(overload),
    ...zones.filter((zone) => zone.resembles !== null).map(typo),
  ];
}

/** Says whether every key would survive the loss of any one zone. */
export function survivalLine({ zones, survives_zone_loss, n }: RingCheck): string {
  if (survives_zone_loss === null) {
    return 'Every partition has replicas in several zones, but until the ring is healthy, the loss of a zone can lose writes.';
  }
  if (survives_zone_loss) {
    const left = count(Math.min(...zones.map((zone) => zone.replicas_elsewhere)), 'replica');
    return `Every key would survive the loss of any one zone, with at least ${left}.`;
  }
  const exposed = zones.filter((zone) => zone.sole_partitions > 0);
  const partitions = exposed.reduce((sum, zone) => sum + zone.sole_partitions, 0);
  const advice =
    n === 1
      ? ' To survive it, a ring needs N of 2 or more.'
      : zones.length === 1
        ? ' Add a node in another zone.'
        : '';
  return (
    `Not every key would survive the loss of a zone: ${listed(exposed.map(nameOf))} ` +
    `${exposed.length > 1 ? 'hold' : 'holds'} all replicas of ${count(partitions, 'partition')}.${advice}`
  );
}
