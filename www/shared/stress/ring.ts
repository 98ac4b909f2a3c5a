/** The ring under test, reached through the observer protocol over any transport. */

import type { ReportedView } from '../generated/api.ts';
import type { Links } from '../links/links.ts';
import { NoResponse } from '../observer/calls.ts';
import { addressesBeside, Observer, type ObserverOptions } from '../observer/observer.ts';
import type { ClientRequest, ClientResponse, Report } from '../observer/protocol.ts';
import { RingFaults } from '../observer/ring-faults.ts';
import { sleep } from '../sleep.ts';

export interface RingOptions extends Pick<ObserverOptions, 'secret' | 'Peer' | 'connect'> {
  /** The socket of one node. Its view gives the addresses of the others. */
  address?: string;
}

export interface Member {
  id: number;
  name: string;
  /** From the last survey. Null if the node did not respond. */
  report: Report | null;
}

const REPORT_TIMEOUT_MS = 3_000;
const FAULT_TIMEOUT_MS = 8_000;
/** A node gives up on a request much sooner. */
const REQUEST_TIMEOUT_MS = 10_000;
const RETRY_MS = 100;

export class StressRing {
  /** The newest view that a node has reported. */
  view: ReportedView | null = null;
  /** In the order of their names. */
  members: Member[] = [];
  readonly faults = new RingFaults({
    send: (node, fault) =>
      this.#observer.call(node, 'fault', fault, {
        gateway: this.#gateway(node),
        timeoutMs: FAULT_TIMEOUT_MS,
      }),
    // Every fault has a time limit, in case the test itself is killed.
    isLocal: () => false,
  });
  readonly #observer: Observer;
  readonly #address: string | undefined;
  #refusal = '';

  constructor({ address, ...options }: RingOptions) {
    const onRefusal = (_: string, reason: string): void => {
      this.#refusal = reason;
    };
    this.#observer = new Observer({ ...options, onLink() {}, onRefusal });
    this.#address = address;
    this.#dial();
  }

  /** For a transport that finds the nodes by itself. */
  get links(): Links {
    return this.#observer.links;
  }

  /** The members that can take requests: a node accepts none through another one. */
  get coordinators(): Member[] {
    return this.members.filter(({ id }) => this.#isLinked(id));
  }

  /** Waits up to `limitMs` until each member reports or is suspected. Throws if none reports. */
  async connect(limitMs: number): Promise<void> {
    const deadline = performance.now() + limitMs;
    // A survey asks only the members that an earlier one has found.
    let asked: Member[] = [];
    const isSuspected = (id: number): boolean =>
      asked.some((member) => member.id === id) &&
      this.coordinators.some(({ report }) => report?.node?.suspects.includes(id));
    const isReached = ({ id, report }: Member): boolean =>
      report?.node
        ? this.#isLinked(id) || !(this.#addressOf(id) || report.runtime === 'durable-object')
        : isSuspected(id);
    do {
      await sleep(RETRY_MS);
      asked = this.members;
      await this.survey();
      if (this.view ? this.members.every(isReached) : this.#refusal) break;
    } while (performance.now() < deadline);
    if (this.coordinators.length > 0) return;
    throw new Error(this.#refusal || 'no member of the ring responds');
  }

  /** Asks every member for its report, with its copies of `key`. */
  async survey(key?: string): Promise<Member[]> {
    const ids = new Set([...this.links.nodes(), ...this.members.map(({ id }) => id)]);
    const query = { keys: key === undefined ? [] : [key] };
    const ask = async (id: number): Promise<[number, Report | null]> => {
      const how = { gateway: this.#gateway(id), timeoutMs: REPORT_TIMEOUT_MS };
      return [id, await this.#observer.call(id, 'report', query, how).catch(() => null)];
    };
    const reports = new Map(await Promise.all([...ids].map(ask)));
    for (const [id, report] of reports) {
      const view = report?.node?.view;
      if (view && view.revision > (this.view?.revision ?? 0)) this.view = view;
      if (report) this.faults.onReport(id, report);
    }
    this.members = (this.view?.ring.nodes ?? [])
      .map(({ id = 0, name }) => ({ id, name, report: reports.get(id) ?? null }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    this.#dial();
    return this.members;
  }

  /** Returns the names of a key's replicas. */
  async replicasOf(key: string): Promise<string[]> {
    const { id = 0 } = this.coordinators[0] ?? {};
    const report = await this.#observer.call(
      id,
      'report',
      { keys: [key] },
      { timeoutMs: REPORT_TIMEOUT_MS },
    );
    const replicas = report.node?.named[0]?.replicas ?? [];
    return this.members.flatMap((one) => (replicas.includes(one.id) ? one.name : []));
  }

  /** Never rejects: a request without a response has the outcome `timeout`. */
  async request({ id, name }: Member, request: ClientRequest): Promise<ClientResponse> {
    if (!this.#isLinked(id)) {
      return { outcome: 'refused', error: `there is no connection to ${name}`, versions: [] };
    }
    const how = { timeoutMs: REQUEST_TIMEOUT_MS };
    return this.#observer.call(id, 'request', request, how).catch((error: Error) => {
      const outcome = error instanceof NoResponse ? 'timeout' : 'refused';
      return { outcome, error: error.message, versions: [] };
    });
  }

  close(): void {
    this.#observer.close();
  }

  #dial(): void {
    const members = this.members.flatMap(({ id, name }) => {
      const address = this.#addressOf(id);
      return address ? { node: id, name, address } : [];
    });
    const reports = this.members.map(({ report }) => report);
    const gateways = this.#address ? addressesBeside(this.#address, reports) : [];
    this.links.want([...gateways.map((address) => ({ name: '', address })), ...members]);
  }

  #addressOf(id: number): string | undefined {
    return this.view?.ring.nodes.find((node) => node.id === id)?.address;
  }

  #isLinked(id: number): boolean {
    return this.links.nodes().includes(id);
  }

  /** Returns the node itself if it is linked, else a node that is linked to it. */
  #gateway(id: number): number {
    if (this.#isLinked(id)) return id;
    return this.coordinators.find(({ report }) => report?.links.includes(id))?.id ?? id;
  }
}
