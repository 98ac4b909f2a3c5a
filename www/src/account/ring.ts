/** The account of a picture without a key: news that spreads, keys that move, or else one node. */

import { emptiedNodes } from '../engine/actions';
import { markNode } from '../state/node-marks';
import type { Outlook, RingOutlook } from '../state/outlook/outlook';
import type { Facts } from './facts';
import { lostKeysOf } from './harm';
import { networkAccount } from './network';
import { newsTexts, noticedText, uninformedOf } from './news';
import { nodeAccount } from './node';
import { absenceOf } from './reach';
import { recoveryTexts } from './recovery';
import { essential, type Sentences } from './sentences';
import { drainTexts, fillTexts } from './transfer';

export function ringAccount(facts: Facts, outlook: Outlook, ring: RingOutlook): Sentences {
  const { node } = facts;
  const recoveries = recoveryTexts(facts, outlook);
  // Figures that count other nodes, or from another moment, would seem to clash.
  const isBrief = ring.change !== undefined || recoveries.length > 0;
  const noticed = node ? noticedText(facts, node, ring.noticed, outlook.from_ms, isBrief) : [];
  const { required, optional = [] } = topicOf(facts, outlook, ring);
  if (ring.isRemovalIgnored)
    required.unshift(
      'The removal was ignored, because it reached a member that had not heard of the join.',
    );
  return { required, optional: [...recoveries.map(essential), ...optional, noticed] };
}

function topicOf(facts: Facts, outlook: Outlook, ring: RingOutlook): Sentences {
  const { node, snap } = facts;
  const { change } = ring;
  const stores = Object.values(snap.state.nodes);
  const replicas = new Map(
    [...(ring.replicas ?? [])].filter(([key]) => stores.some(({ keys }) => key in keys)),
  );
  const absence = node && absenceOf(facts, node);
  // The count of a node's keys begins with that node's absence.
  const told = (required: string[], optional: string[] = [], counted = ''): Sentences => {
    const isErased = absence === 'down' && emptiedNodes(snap.actions).includes(node ?? '');
    const disk = isErased ? ', and has lost its disk' : '';
    const opening = absence && node !== counted ? `${markNode(node)} is ${absence}${disk}.` : '';
    return { required: [opening, ...required], optional };
  };
  const hasKeys = replicas.size > 0 || lostKeysOf(facts).length > 0;
  const isRefilled = node && !absence && emptiedNodes(snap.actions).includes(node);
  if (isRefilled && hasKeys && node !== change?.node) {
    const [count = '', ...rest] = fillTexts(facts, outlook, replicas, node, 'erase');
    return told([count, ...rest.slice(0, 1)], rest.slice(1));
  }
  if (!change) return node ? nodeAccount(facts, node) : networkAccount(facts, replicas);
  const news = newsTexts(facts, change);
  const isSpreading = uninformedOf(facts, change).length > 0;
  if (!hasKeys) return told(news);
  const [count = '', ...rest] =
    change.kind === 'join'
      ? fillTexts(facts, outlook, replicas, change.node, 'join')
      : drainTexts(facts, replicas, change.node);
  // A node that has not heard the news sends nothing.
  if (isSpreading && change.informed.length === 0) return told(news);
  return isSpreading || ring.isAboutNews
    ? told([...news, count], isSpreading ? [] : rest, change.node)
    : told([count, ...rest.slice(0, 1)], rest.slice(1), change.node);
}
