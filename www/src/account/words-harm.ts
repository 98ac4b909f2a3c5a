/** The wording of the claims with which an account begins: losses, and what the scenario has done. */

import { counted, plural } from '../../shared/prose.ts';
import type { LostWrite, Version } from '../engine/types';
import { listOf } from '../state/name-lists';
import { markNode, nodeList } from '../state/node-marks';
import { shortened } from '../state/text';
import { type Hit, hitText, type Terms } from './phrases';

interface NoQuorum {
  /** Each is set only if no coordinator can reach so many nodes. */
  r?: number;
  w?: number;
  most: number;
  /** Whether only the key's replicas count. */
  isOfKey: boolean;
  isSplit: boolean;
}

function noQuorum({ r, w, most, isOfKey, isSplit }: NoQuorum, { key }: Terms): string {
  const needs = [...new Set([r, w].flatMap((need) => need ?? []))];
  const requests = r && w ? 'Reads and writes' : r ? 'Reads' : 'Writes';
  const wanted = `${needs.join(' and ')} ${plural(Math.max(...needs), isOfKey ? 'replica' : 'node')}`;
  const reached =
    most > 0 ? `only ${most}${isSplit ? ' on any side of the partition' : ''}` : 'none';
  return `${requests}${isOfKey ? ` of ${key}` : ''} now fail: they need ${wanted}, and can reach ${reached}.`;
}

export const HARM_WORDS = {
  planned: ({ hits }: { hits: Hit[] }) =>
    `As the lesson had planned, ${hits.map(hitText).join(', and ')}.`,
  restarted: ({ node }: { node: string }) =>
    `${markNode(node)} has restarted since, as the run had planned.`,
  'messages-stopped': () => 'The scenario has also stopped some messages.',
  'keys-lost': ({ count, all, areGone }: { count: number; all: number; areGone: boolean }) => {
    const share = `${count === all && all > 1 ? 'All' : `${count} of`} ${counted(all, 'key')}`;
    return areGone
      ? `${share} ${plural(count, 'is', 'are')} lost for good.`
      : `${share} ${plural(count, 'has', 'have')} lost an acknowledged write for good.`;
  },
  'disks-erased': ({ nodes }: { nodes: string[] }) =>
    `The disks of ${nodeList(nodes)} were erased.`,
  'last-write-lost': (claim: Pick<LostWrite, 'value'> & { isEarlier: boolean }, terms: Terms) => {
    const what = claim.value === null ? 'delete' : `write of ${terms.quoted(claim.value)}`;
    return `The acknowledged ${what} ${claim.isEarlier ? 'was lost before this what-if' : 'is lost'}.`;
  },
  revived: ({ value }: Pick<Version, 'value'>, { quoted }: Terms) =>
    `The value ${quoted(value)} was deleted, but it is back, because no tombstone is left.`,
  'items-back': ({ items }: { items: string[] }) =>
    `The cart has ${listOf(items.map((item) => shortened(item)))} again, despite the checkout.`,
  'no-quorum': noQuorum,
  'hints-lost': (claim: { holders: string[]; owners: string[]; count: number }) => {
    const what = plural(claim.count, 'the hint', `${claim.count} hints`);
    const disks = plural(claim.holders.length, 'its disk', 'their disks');
    return `${nodeList(claim.holders)} lost ${what} for ${nodeList(claim.owners)} with ${disks}.`;
  },
};
