/** Which transports connect the nodes, and how many of their messages each one carries. */

import { COUNTED_MS, type SentCounts } from '../../../shared/links/traffic';
import type { Report } from '../../../shared/observer/protocol';
import type { Member } from './members';

export const TRANSPORT_NAMES = { channel: 'BroadcastChannel', socket: 'WebSocket' } as const;
/** A rate is the mean over about this time. */
const PERIOD_MS = 3_000;

/** Returns the transport on which a node sends to another, or '' if its report does not say. */
export function transportTo(report: Report | null | undefined, to: number): string {
  if (!report) return '';
  if (report.runtime !== 'worker' || report.sockets.includes(to)) return TRANSPORT_NAMES.socket;
  // Without a link, a message goes through a relay, and only sockets lead to those.
  if (!report.links.includes(to)) return report.sockets.length > 0 ? TRANSPORT_NAMES.socket : '';
  return TRANSPORT_NAMES.channel;
}

/** Names the transports of these members' links to other nodes. */
export function transportsOf(members: readonly Member[]): string {
  const reports = members.flatMap(({ observed }) => observed?.report ?? []);
  const used = reports.flatMap((report) => report.links.map((to) => transportTo(report, to)));
  return Object.values(TRANSPORT_NAMES)
    .filter((name) => used.includes(name))
    .join(' and ');
}

/** The number of this browser's BroadcastChannel. Node ids, which number the others, are not negative. */
const OWN_CHANNEL = -1;

function channelOf({ id, host, isLocal, absence, observed }: Member): number {
  if (isLocal || absence || host === 'other tab') return OWN_CHANNEL;
  const { report } = observed ?? {};
  const peers = report?.links.filter((to) => transportTo(report, to) === TRANSPORT_NAMES.channel);
  return Math.min(id, ...(peers ?? []));
}

/**
 * Returns a number for each member, which two members share if a BroadcastChannel connects them.
 * Returns nothing unless the ring has both transports.
 */
export function channelsOf(members: readonly Member[]): number[] | undefined {
  const channels = members.map(channelOf);
  const { size } = new Set(channels);
  // The transport of a worker that has stopped reporting is unknown, and proves no socket.
  const hasSocket = members.some(({ host, observed }) =>
    host ? !host.endsWith(' tab') : (observed?.runtime ?? 'worker') !== 'worker',
  );
  return hasSocket && size > 1 && size < members.length ? channels : undefined;
}

type Reading = Pick<Report, 'sent' | 'incarnation'> & { at: number };

export class Transports {
  /** Each running node's recent readings, oldest first. */
  readonly #readings = new Map<number, Reading[]>();

  onReport(id: number, { sent, incarnation, node }: Report): void {
    const at = performance.now();
    const earlier = (this.#readings.get(id) ?? []).filter(
      (one, i, { length }) =>
        one.incarnation === incarnation && at - one.at < (i < length - 1 ? PERIOD_MS : COUNTED_MS),
    );
    if (node) this.#readings.set(id, [...earlier, { at, sent, incarnation }]);
    else this.#readings.delete(id);
  }

  /** Returns the messages a second of all nodes that have reported lately. */
  rates(): SentCounts {
    const rates = { channel: 0, socket: 0 };
    for (const [id, readings] of this.#readings) {
      const [first, last] = [readings[0], readings.at(-1)];
      if (!first || !last || performance.now() > last.at + PERIOD_MS) this.#readings.delete(id);
      else {
        const seconds = Math.max(1, (last.at - first.at) / 1000);
        rates.channel += (last.sent.channel - first.sent.channel) / seconds;
        rates.socket += (last.sent.socket - first.sent.socket) / seconds;
      }
    }
    return rates;
  }
}
