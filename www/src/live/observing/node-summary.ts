/** What one real node reports of itself, with nodes given by their names. */

import type { Version } from '../../engine/types';
import { HOSTS, type Member } from './members';
import { withoutHiddenTombstones } from './stored';
import { TRANSPORT_NAMES, transportTo } from './transports';

export interface StoredCopy {
  /** Absent for the node's own replica. */
  hintFor?: string;
  versions: Version[];
  /** How many further siblings the report only counts. */
  omitted: number;
}

export type NodeSummary = { place: string } & (
  | { is: 'silent' }
  | { is: 'killed'; hasLostDisk: boolean }
  | {
      is: 'running';
      links: { transport: string; nodes: string[] }[];
      suspects: string[];
      keys: number;
      deletedKeys: number;
      hints: number;
      /** Absent until the node has reported on the key. */
      copies?: StoredCopy[];
    }
);

export function summaryOf(
  { host, observed }: Member,
  key: string,
  names: ReadonlyMap<number, string>,
): NodeSummary {
  const place = host ? HOSTS[host].one : 'unknown';
  const report = observed?.report;
  if (report?.killed) return { place, is: 'killed', hasLostDisk: report.killed.isDiskLost };
  if (!report?.node) return { place, is: 'silent' };
  const nameOf = (id: number): string => names.get(id) ?? 'another node';
  const links = Object.values(TRANSPORT_NAMES).flatMap((transport) => {
    const ids = report.links.filter((to) => transportTo(report, to) === transport);
    return ids.length > 0 ? { transport, nodes: ids.map(nameOf).sort() } : [];
  });
  const { suspects, keys, deleted_keys, hints, named } = report.node;
  const stored = named.find((it) => it.key === key);
  const copies = stored?.copies.map(({ hint_for, versions, omitted }) => ({
    hintFor: hint_for === null ? undefined : nameOf(hint_for),
    versions: withoutHiddenTombstones(versions.map(({ version }) => version)),
    omitted,
  }));
  return {
    place,
    is: 'running',
    links,
    suspects: suspects.map(nameOf).sort(),
    keys,
    deletedKeys: deleted_keys,
    hints,
    copies,
  };
}
