/** Rebuilds a shopper's requests from the log, because the engine keeps no view of them. */

import type { LogEvent, OpView, Version } from '../engine/types';

export interface Past {
  name(index?: number): string;
  /** Returns what a node stored of the key at a time, also as hints. Without a name, what any did. */
  stored(at_ms: number, name?: string): Version[];
  /** Returns the versions that no other supersedes, of some that were stored at a time. */
  newest(versions: Version[], at_ms: number): Version[];
}

/** Returns the key's requests, newest first. */
export function loggedRequests(log: readonly LogEvent[], key: string, past: Past): OpView[] {
  const byId = new Map<number, LogEvent>();
  for (const event of log) {
    const op = event.op ?? byId.get(event.cause ?? -1)?.op;
    byId.set(event.id, { ...event, op });
  }
  const events = [...byId.values()];
  const starts = events.filter((one) => one.kind === 'client' && one.key === key);
  return starts.reverse().map(({ op: id = '', at_ms: started_ms, node, text }) => {
    const own = events.filter(({ op }) => op === id);
    const answer = own.find(({ kind }) => kind === 'answer');
    const [, failure, error] =
      /(was rejected|timed out|failed)(?:: (.*))?\.$/.exec(answer?.text ?? '') ?? [];
    const acknowledgements = own.filter(({ kind }) => kind === 'acknowledged');
    const coordinates = own.findLast(({ kind }) => kind === 'coordinates');
    const isRead = text.startsWith('A client reads');
    const value = isRead ? undefined : (/writes "(.*?)"/.exec(text)?.[1] ?? '');
    const end_ms = answer?.at_ms ?? Infinity;
    const need = Number(/for (\d+) resp/.exec(coordinates?.text ?? '')?.[1] ?? 0);
    // A response carries what its node stored when it was sent.
    const sentAt = ({ cause, at_ms, node, peer }: LogEvent): number =>
      node === peer ? at_ms : (byId.get(byId.get(cause ?? -1)?.cause ?? -1)?.at_ms ?? at_ms);
    const versionsOf = (): Version[] => {
      if (!answer || failure) return [];
      if (!isRead)
        return past
          .stored(end_ms)
          .filter(
            (one) =>
              one.value === value &&
              !past
                .stored(started_ms - 1e-4)
                .some((old) => JSON.stringify(old) === JSON.stringify(one)),
          );
      const counted = acknowledgements.filter(({ at_ms }) => at_ms <= end_ms);
      return past.newest(
        counted.flatMap((one) => past.stored(sentAt(one), past.name(one.peer))),
        end_ms,
      );
    };
    return {
      id,
      key,
      client: 'The shopper',
      kind: isRead ? 'get' : 'put',
      value,
      via: past.name(node),
      coordinator: coordinates && past.name(coordinates.node),
      started_ms,
      latency_ms: answer && end_ms - started_ms,
      outcome: !answer
        ? 'pending'
        : !failure
          ? 'ok'
          : failure === 'was rejected'
            ? 'refused'
            : 'timeout',
      error,
      need,
      got: acknowledgements.length,
      answers: acknowledgements.map(({ peer, at_ms }) => ({ node: past.name(peer), at_ms })),
      versions: versionsOf(),
      stale: /is stale|although an earlier/.test(answer?.text ?? ''),
    };
  });
}
