/**
 * Records what happens on a class's real ring: the requests, and when each node was running. A node
 * counts as running while its packets pass through the room, even if its tab is hidden.
 */

import type { State, ToWall } from '../../../shared/room-texts';

/** Nodes gossip every second, so one that is silent for this long has stopped. */
const SILENCE_MS = 3000;
/** If no packet at all was seen for this long, it was the presenter who was disconnected. */
const BLIND_MS = 2000;
const OUTAGES_MAX = 200;
/** The replay must fit into a link, and the record into the tab's storage. */
const REQUEST_CHARS_MAX = 900_000;

export interface Request {
  /** Unique in the record: the node's name and its own id for the request. */
  id: string;
  node: string;
  kind: 'put' | 'get' | 'delete';
  key: string;
  value?: string;
  /** The id of the request whose context was passed. */
  context?: string;
  /** The item that this read or write adds to the cart. */
  item?: string;
  outcome: string;
  /** By the presenter's clock, like all times of the record. */
  start: number;
  end: number;
}

export interface Outage {
  from: number;
  /** Absent if the node has not come back. */
  to?: number;
  /** The page was closed. Otherwise the device was asleep. */
  isCrash: boolean;
}

interface NodeRecord {
  name: string;
  firstSeen: number;
  lastSeen: number;
  hasClosed: boolean;
  outages: Outage[];
}

/** Plain JSON, so that it can be stored. */
export interface RingRecord {
  ring: string;
  requests: Request[];
  nodes: NodeRecord[];
  /** When the last packet of any node was seen. */
  lastSeen: number;
}

export const emptyRecord = (ring: string): RingRecord => ({
  ring,
  requests: [],
  nodes: [],
  lastSeen: 0,
});

export class Recorder {
  readonly record: RingRecord;
  #chars: number;

  constructor(record: RingRecord) {
    this.record = record;
    this.#chars = JSON.stringify(record.requests).length;
  }

  get isFull(): boolean {
    return this.#chars > REQUEST_CHARS_MAX;
  }

  /** Adds a participant's report, unless it is a duplicate or malformed. */
  addRequest(did: ToWall['did'], now: number): void {
    const { requests } = this.record;
    const { seat: node, line, outcome, age_ms = 0, latency_ms = 0 } = did;
    const id = `${node}-${(did.id ?? String(requests.length)).replace(/[^\w.]/g, '').slice(0, 32)}`;
    const kind = (['put', 'get', 'delete'] as const).find((one) => line[one]);
    if (!kind || this.isFull || requests.some((one) => one.id === id)) return;
    const { key, value, context, item } = line[kind] as Record<string, unknown>;
    if (typeof key !== 'string' || !key) return;
    // Reports are delayed by different amounts, but a node's own requests keep their order.
    const previous = requests.findLast((one) => one.node === node)?.start ?? 0;
    const start = Math.round(Math.max(previous, now - age_ms));
    const request: Request = {
      id,
      node,
      kind,
      key,
      outcome,
      start,
      end: start + Math.round(latency_ms),
      ...(kind === 'put' && { value: typeof value === 'string' ? value : '' }),
      ...(typeof item === 'string' && { item }),
      ...(typeof context === 'string' && { context: `${node}-${context}` }),
    };
    requests.push(request);
    this.#chars += JSON.stringify(request).length;
  }

  /** Notes that packets from these nodes have just passed through the room. */
  sawPackets(senders: Iterable<string>, now: number): void {
    const { nodes, lastSeen } = this.record;
    if (now - lastSeen > BLIND_MS) {
      for (const node of nodes) if (!this.#isSilent(node, lastSeen)) node.lastSeen = now;
    }
    this.record.lastSeen = now;
    for (const name of senders) {
      const node = nodes.find((one) => one.name === name);
      if (!node) nodes.push({ name, firstSeen: now, lastSeen: now, hasClosed: false, outages: [] });
      else {
        if (this.#isSilent(node, now) && node.outages.length < OUTAGES_MAX) {
          node.outages.push({ from: node.lastSeen, to: now, isCrash: node.hasClosed });
        }
        Object.assign(node, { lastSeen: now, hasClosed: false });
      }
    }
  }

  /** Notes a participant's new state, which dates and classifies the outage that may follow. */
  sawState(name: string, state: State, now: number): void {
    const node = this.record.nodes.find((one) => one.name === name);
    if (!node || state === 'here') return;
    if (!this.#isSilent(node, now)) node.lastSeen = now;
    node.hasClosed = state === 'gone';
  }

  /** Each node's join time and outages, including one that has not ended. */
  lifetimes(): { name: string; firstSeen: number; outages: Outage[] }[] {
    return this.record.nodes.map((node) => {
      const { name, firstSeen, lastSeen, hasClosed, outages } = node;
      const isDown = this.#isSilent(node, this.record.lastSeen);
      const current = isDown ? [{ from: lastSeen, isCrash: hasClosed }] : [];
      return { name, firstSeen, outages: [...outages, ...current] };
    });
  }

  #isSilent = (node: NodeRecord, now: number): boolean => now - node.lastSeen > SILENCE_MS;
}
