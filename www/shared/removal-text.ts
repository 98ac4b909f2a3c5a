/** How logs, commands and the page describe the partitions that a removal waits for or gives up. */

import type { Abandoned, RingStatus, Stranded } from './generated/api.ts';
import type { Runtime, Withheld } from './observer/protocol.ts';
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
    `${listed(nodes)}. The keys are lost unless ${restarts} data, which may need --hand-over`
  );
}

const AT_RISK = 'to hand the data over at that risk, as for a write that reached no other node';

/** What can be done with a removed node that has returned late. */
const WITHHOLDING_ADVICE: Record<Runtime, string> = {
  process: `Stop it, or start it once with --hand-over ${AT_RISK}`,
  'durable-object': `Delete it from NODES, or deploy once with HAND_OVER = "true" ${AT_RISK}`,
  worker: 'To join again, open the ring’s link with &as= and a new name',
};

export const withheldBy = ({ node, keys, hints }: RingStatus): Withheld => ({
  name: node,
  keys,
  hints,
});

const amountOf = ({ keys, hints }: Withheld): string =>
  `${counted(keys, 'key')} and ${counted(hints, 'hint')}`;

export const withholdingText = (runtime: Runtime, withheld: Withheld): string =>
  'it was removed so long ago that its data could bring deleted keys back. ' +
  `It withholds ${amountOf(withheld)}. Keep its journal in case keys are missing. ${WITHHOLDING_ADVICE[runtime]}`;

/** The same for the commands, which do not know where the node runs. Old nodes give no amount. */
export const withholdingLine = (name: string, withheld?: Withheld): string =>
  `${name} was removed, and withholds ${withheld ? amountOf(withheld) : 'data'} that could bring ` +
  `deleted keys back. Stop it, or use --hand-over (HAND_OVER on Cloudflare) ${AT_RISK}.`;
