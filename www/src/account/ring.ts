/** The account of a picture without a key: news that spreads, keys that move, or else one node. */

import { emptiedNodes } from '../engine/actions';
import type { Outlook, RingOutlook } from '../state/outlook/outlook';
import type { Facts } from './facts';
import { lostKeysOf } from './harm';
import { networkAccount } from './network';
import { newsOf, noticeOf, uninformedOf } from './news';
import { isErased, nodeAccount } from './node';
import { absenceOf } from './reach';
import { recoveriesOf } from './recovery';
import { essential, type Sentence, type Sentences } from './sentences';
import { drainOf, fillOf } from './transfer';

export function ringAccount(facts: Facts, outlook: Outlook, ring: RingOutlook): Sentences {
  const { node } = facts;
  const recoveries = recoveriesOf(facts, outlook);
  // Figures that count other nodes, or from another moment, would seem to clash.
  const isBrief = ring.change !== undefined || recoveries.length > 0;
  const noticed = node ? noticeOf(facts, node, ring.noticed, outlook.from_ms, isBrief) : [];
  const { required, optional = [] } = topicOf(facts, outlook, ring);
  if (ring.isRemovalIgnored) required.unshift({ is: 'removal-ignored' });
  return { required, optional: [...recoveries.map(essential), ...optional, noticed] };
}

function topicOf(facts: Facts, outlook: Outlook, ring: RingOutlook): Sentences {
  const { node, snap } = facts;
  const { change } = ring;
  const stores = Object.values(snap.state.nodes);
  const replicas = new Map(
    [...(ring.replicas ?? [])].filter(([key]) => stores.some(({ keys = {} }) => key in keys)),
  );
  const absence = node && absenceOf(facts, node);
  // The count of a node's keys begins with that node's absence.
  const told = (required: Sentence[], optional: Sentence[] = [], counted = ''): Sentences => {
    if (!absence || node === counted) return { required, optional };
    const opening: Sentence = isErased(facts, node)
      ? { is: 'disk-lost', node }
      : { is: 'status', node, absence };
    return { required: [opening, ...required], optional };
  };
  const hasKeys = replicas.size > 0 || lostKeysOf(facts).length > 0;
  const isRefilled = node && !absence && emptiedNodes(snap.actions).includes(node);
  if (isRefilled && hasKeys && node !== change?.node) {
    const [count, ...rest] = fillOf(facts, outlook, replicas, node, 'refill');
    return told([count, ...rest.slice(0, 1)], rest.slice(1));
  }
  if (!change) return node ? nodeAccount(facts, node) : networkAccount(facts, replicas);
  const news = newsOf(facts, change);
  const isSpreading = uninformedOf(facts, change).length > 0;
  if (!hasKeys) return told(news);
  const [count, ...rest] =
    change.kind === 'join'
      ? fillOf(facts, outlook, replicas, change.node, 'transfer')
      : drainOf(facts, replicas, change.node);
  // A node that has not heard the news sends nothing.
  if (isSpreading && change.informed.length === 0) return told(news);
  return isSpreading || ring.isAboutNews
    ? told([...news, count], isSpreading ? [] : rest, change.node)
    : told([count, ...rest.slice(0, 1)], rest.slice(1), change.node);
}
