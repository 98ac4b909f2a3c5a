/** Chooses the news that a click on an incident's step of detection or gossip replays. */

import type { Topic } from '../../state/shop/gossip';
import { OUTAGES } from './actions';
import type { Moment } from './story';

/**
 * Returns what that step counts: a node that is down, else a partition, else the latest change.
 * Among simultaneous ones, that of the node `preferred` wins.
 */
export function latestTopic(
  { actions, now, names, report }: Moment,
  preferred = -1,
): Topic | undefined {
  const candidates = actions.flatMap(({ kind, nodes, others, from_ms, to_ms }) => {
    const [node = -1] = others.length > 0 && others.length < nodes.length ? others : nodes;
    const [about = '', isChange] = [names[node], kind === 'join' || kind === 'leave'];
    const isFault = from_ms !== to_ms && [...OUTAGES, 'cut', 'clog', 'slow'].includes(kind);
    if (!isChange && !isFault) return [];
    const [isLasting, hasEnded] = [isFault && to_ms > now, isFault && to_ms <= now];
    const replay = {
      kind: kind === 'join' || kind === 'leave' ? kind : 'fault',
      from_ms: hasEnded ? to_ms : from_ms,
    } as const;
    const isDown = OUTAGES.includes(kind) && report.health.outstanding.down.includes(about);
    const urgency = isLasting ? 2 * Number(isDown) + Number(others.length > 0) : 0;
    return { topic: { about, replay }, urgency, time: replay.from_ms + Number(node === preferred) };
  });
  return candidates.sort((a, b) => a.urgency - b.urgency || a.time - b.time).at(-1)?.topic;
}
