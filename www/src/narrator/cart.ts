/** What a snapshot shows of Ann's cart and its replicas, and the requests that she can make. */

import type { Hint } from '../account/copies';
import { type Facts, factsOf } from '../account/facts';
import { faultAtOf, type ShownKey, type Snapshot } from '../engine/protocol';
import type { OpView, Version } from '../engine/types';
import { CART } from '../state/content/scenarios';
import { isInFlight } from '../state/in-flight';
import type { RunView } from '../state/run-store';
import { merged } from '../state/text';
import { includes, makerOf } from '../state/versions';
import type { Action } from './statements';

export const ANN = 'Ann';
export const BOB = 'Bob';
const ITEMS = ['milk', 'eggs', 'jam', 'tea', 'rice', 'figs'];

/** Returns a text that is equal for the same versions. A client never receives a tombstone. */
const idsOf = (versions: readonly Version[]): string =>
  versions
    .flatMap(({ id, deleted }) => (deleted ? [] : id))
    .sort()
    .join();

export const itemsIn = (versions: readonly Pick<Version, 'value' | 'deleted'>[] = []): string[] =>
  merged(versions).split(', ').filter(Boolean);

/** Returns an item that is neither in a cart nor among `others`. */
export function nextItem(cart: readonly string[], others: readonly string[] = []): string {
  const taken = [...cart, ...others];
  let item = ITEMS.find((one) => !taken.includes(one));
  for (let number = cart.length + 1; !item || taken.includes(item); number++) {
    item = `item ${number}`;
  }
  return item;
}

export class Cart {
  readonly snap: Snapshot;
  /** Null until the snapshot has caught up with the selection of the cart. */
  readonly view: ShownKey | null;
  readonly replicas: string[];
  readonly hints: Hint[];
  /** All requests for the cart that the picture has shown, newest first. */
  readonly shown: OpView[];
  /** The page's requests for the cart, with their whole values and their contexts, newest first. */
  readonly sent: OpView[];
  /** Ann's among them. */
  readonly own: OpView[];
  /** When a fault last began or ended. */
  readonly faultAt: number;
  readonly #run: RunView;

  /** `requests` are the page's own. In a live ring, the snapshot has only the nodes' reports. */
  constructor(run: RunView, snap: Snapshot, requests: readonly OpView[] = snap.ops) {
    this.#run = run;
    this.snap = snap;
    this.view = snap.key?.key === CART ? snap.key : null;
    this.replicas = (run.spots.get(CART)?.list ?? []).map((node) => run.nodeName(node));
    this.hints = Object.entries(snap.state.nodes).flatMap(([holder, { hints }]) =>
      hints.flatMap((hint) => (hint.key === CART ? { holder, owner: hint.for } : [])),
    );
    this.shown = snap.ops.filter(({ key }) => key === CART);
    this.sent = requests.filter(({ key }) => key === CART);
    this.own = this.sent.filter(({ client }) => client === ANN);
    this.faultAt = Math.max(0, faultAtOf(snap));
  }

  /** Whether a request was in flight at a time. */
  wasInFlight = (request: OpView, at_ms: number): boolean =>
    isInFlight(request, at_ms, { ...this.#run.settings, n: this.snap.ring.n });

  /** Returns the names of the nodes in this state. */
  nodes(state: 'up' | 'crashed' | 'paused'): string[] {
    const { nodes } = this.snap.state;
    return Object.keys(nodes).filter((name) => nodes[name]?.state === state);
  }

  isUp = (name: string): boolean => this.snap.state.nodes[name]?.state === 'up';

  /** The nodes that have been killed since the latest request began. */
  get killedDuringRequest(): string[] {
    const began = this.shown[0]?.started_ms ?? Infinity;
    return (this.snap.faults ?? []).flatMap(({ kind, nodes, from_ms }) =>
      (kind === 'kill' || kind === 'erase') && from_ms > began ? nodes : [],
    );
  }

  /** The versions that no stored version supersedes. */
  get newest(): Version[] {
    return this.view?.alive ?? [];
  }

  /** Whether the node stores all the newest versions as a replica. */
  isCurrent = (name: string): boolean => {
    const node = this.#run.nodeIndex(name);
    const copy = this.view?.holders.find((one) => one.node === node && one.kind === 'replica');
    return this.newest.every((version) => includes(copy?.versions ?? [], version));
  };

  /** Whether any running node has a replica or a hinted replica. */
  get isAvailable(): boolean {
    const holders = this.view?.holders ?? [];
    return holders.some(({ node, versions }) => versions[0] && this.isUp(this.#run.nodeName(node)));
  }

  /** Ann's last successful request, whose context her next write passes. */
  get seen(): OpView | undefined {
    return this.own.find(({ outcome }) => outcome === 'ok');
  }

  /** Whether the newest versions are those that Ann last wrote or read. */
  get isSeen(): boolean {
    return idsOf(this.newest) === idsOf(this.seen?.versions ?? []);
  }

  /** The page's latest write of the cart. A killed node reports none. */
  get lastWrite(): OpView | undefined {
    return this.sent.find(({ kind }) => kind !== 'get');
  }

  /** Returns the facts for the account of a request, or else of the cart's copies. */
  facts(request?: OpView, more: Partial<Facts> = {}): Facts {
    return factsOf(this.#run, this.snap, {
      view: this.view,
      requests: this.sent,
      request,
      ...more,
    });
  }

  /** Ann's last acknowledged write, if the nodes store nothing but writes that she made before. */
  get missingWrite(): OpView | undefined {
    const writes = this.own.filter(({ kind, outcome }) => kind === 'put' && outcome === 'ok');
    const [last, ...earlier] = writes;
    // Another client's write may have superseded hers, unless that is gone too.
    const maySupersede = ({ kind }: OpView): boolean =>
      kind === 'delete' || (kind === 'put' && this.newest.length > 0);
    const isFollowed = this.shown.some(
      (op) => maySupersede(op) && op.client !== ANN && op.started_ms > (last?.started_ms ?? 0),
    );
    return !isFollowed && this.newest.every((one) => makerOf(one, earlier)) ? last : undefined;
  }

  /** Returns the first of these nodes that is a replica, else the first. */
  coordinator(candidates: readonly string[]): string | undefined {
    return this.replicas.find((name) => candidates.includes(name)) ?? candidates[0];
  }

  read(via: string): Action {
    return { do: 'read', command: { get: { as: this.#nextName(ANN), key: CART, via } } };
  }

  add(via: string): Action {
    return this.#write(ANN, via, this.seen, []);
  }

  /** Bob adds to the cart as it was before Ann's last write, so the two writes are concurrent. */
  addConcurrently(via: string): Action {
    const write = this.own.find(({ kind }) => kind === 'put');
    const before = this.own.find(({ id }) => id === write?.context);
    return this.#write(BOB, via, before, itemsIn(write?.versions));
  }

  #write(client: string, via: string, seen: OpView | undefined, others: string[]): Action {
    const cart = itemsIn(seen?.versions);
    const item = nextItem(cart, others);
    const value = [...cart, item].join(', ');
    const put = { as: this.#nextName(client), key: CART, value, via, context: seen?.id };
    return { do: 'add', client, item, command: { put } };
  }

  #nextName(client: string): string {
    return `${client.toLowerCase()}-${Object.keys(this.snap.state.ops ?? {}).length + 1}`;
  }
}
