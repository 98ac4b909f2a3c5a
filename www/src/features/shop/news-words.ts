/** The shop's sentence while news spreads: what has told the nodes. */

import { listed } from '../../../shared/prose.ts';
import { isRecent, type RingNews } from '../../state/shop/news';
import type { Situation } from '../../state/shop/situation';
import { lostKeys, reason } from '../../ui/shop/health-words';
import { firstFitting } from './words';

/** The sentence stays for this long after the latest node has learned the news. */
const SENTENCE_MS = 3_000;

/** In the order in which a sentence names them. The member that records a join needs no telling. */
const MEANS = {
  timeout: 'timeouts',
  old_heartbeat: 'old heartbeats in gossip',
  greeting: 'greetings',
  gossip: 'gossip',
  probe: 'probes',
  traffic: 'other messages',
};

/** Returns a sentence without its full stop, or '' until something has told a node. */
export function spreadClause({ informed, uninformed }: RingNews): string {
  const used = new Set<string>(
    informed.map(({ by, is_greeting }) => (is_greeting ? 'greeting' : by)),
  );
  const means = Object.entries(MEANS).flatMap(([name, words]) => (used.has(name) ? words : []));
  if (means.length === 0) return '';
  const subject = listed(means);
  const present = subject === MEANS.gossip ? 'tells' : 'tell';
  const verb = uninformed.length > 0 ? present : 'told';
  return `${subject.charAt(0).toUpperCase()}${subject.slice(1)} ${verb} the others`;
}

/** Returns the sentence about the news, unless that is old or there is something graver to say. */
export function whileSpreading(situation: Situation, usual: string): string | undefined {
  const { news, report } = situation;
  if (!news || !isRecent(news, SENTENCE_MS) || lostKeys(situation)) return undefined;
  const clause = spreadClause(news);
  // While other nodes are down, the reason names those, and not the nodes that the news is about.
  const status = news.kind === 'failure' ? 'degraded' : 'recovering';
  if (!clause || report.health.status !== status) return undefined;
  const text = `${reason(situation)} ${clause}.`;
  return firstFitting(text, usual);
}
