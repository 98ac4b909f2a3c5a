/** The account of a picture without a key: news that spreads, keys that move, or else one node. */

import { markNode } from '../state/node-marks';
import type { Outlook, RingOutlook } from '../state/outlook/outlook';
import type { Facts } from './facts';
import { networkAccount } from './network';
import { newsTexts, noticedText, uninformedOf } from './news';
import { nodeAccount } from './node';
import { absenceOf } from './reach';
import { isEmptied, recoveryTexts } from './recovery';
import { essential, type Sentences } from './sentences';
import { drainTexts, fillTexts } from './transfer';

export function ringAccount(facts: Facts, outlook: Outlook, ring: RingOutlook): Sentences {
  const { node } = facts;
  const noticed = node ? noticedText(facts, node, ring.noticed, outlook.from_ms) : [];
  const { required, optional = [] } = topicOf(facts, outlook, ring);
  return {
    required,
    optional: [...recoveryTexts(facts, outlook).map(essential), ...optional, noticed],
  };
}

function topicOf(facts: Facts, outlook: Outlook, ring: RingOutlook): Sentences {
  const { node, snap } = facts;
  const { change } = ring;
  const stores = Object.values(snap.state.nodes);
  const replicas = new Map(
    [...(ring.replicas ?? [])].filter(([key]) => stores.some(({ keys }) => key in keys)),
  );
  const absence = node && absenceOf(facts, node);
  const opening = (told: string): string[] =>
    absence && !told.includes(`${markNode(node)} is ${absence}`)
      ? [`${markNode(node)} is ${absence}.`]
      : [];
  const told = (required: string[], optional: string[] = []): Sentences => ({
    required: [...opening(required.join(' ')), ...required],
    optional,
  });
  const hasKeys = replicas.size > 0;
  if (node && !absence && hasKeys && isEmptied(facts, node) && node !== change?.node) {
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
  return isSpreading
    ? told(change.informed.length > 0 ? [...news, count] : news)
    : told([count, ...rest.slice(0, 1)], rest.slice(1));
}
