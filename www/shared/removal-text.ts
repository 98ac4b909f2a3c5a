/** How logs, commands and the page describe the partitions that a removal waits for or gives up. */

import type { Abandoned, Stranded } from './generated/api.ts';
import { counted, listed } from './prose.ts';

const partitionsOf = (count: number): string => counted(count, 'partition');

export function strandedText({ nodes, partitions }: Stranded): string {
  const verbs = nodes.length === 1 ? 'is down, and holds' : 'are down, and hold';
  const names = listed(nodes.map(({ name }) => name));
  return `${names} ${verbs} the only replicas of ${partitionsOf(partitions)}`;
}

export function abandonedText({ nodes, partitions }: Abandoned): string {
  const restarts = nodes.length === 1 ? 'it restarts with its' : 'they restart with their';
  return (
    `forced removal gave up ${partitionsOf(partitions)}, whose only complete replicas are on ` +
    `${listed(nodes)}. The keys are lost unless ${restarts} data`
  );
}
