/** A visitor's puts and gets, on a simulated or a real ring: their node, context and metadata. */

import { VALUE_BYTES_MAX } from '../../../shared/generated/limits.ts';
import { checkKey } from '../../../shared/key';
import { listed } from '../../../shared/prose.ts';
import type { Facts } from '../../account/facts';
import type { OpKind, OpView, Version } from '../../engine/types';
import type { Situation } from '../../state/shop/situation';
import { asZones } from '../../state/shop/zones';
import { groupOf } from '../node-groups';

export type Metadata = Record<string, string>;

export interface KeyRequest {
  kind: OpKind;
  key: string;
  client: string;
  value?: string;
  metadata?: Metadata;
  via?: string;
  /** The name of an earlier request, whose context goes along. */
  context?: string;
}

export interface Placement {
  /** The key's MD5 hash in hex. */
  hash: string;
  /** Empty until the ring shows the key. */
  replicas: string[];
}

/** What the form needs of a ring. */
export interface KeyRing {
  /** The page's own requests, newest first. */
  requests(): readonly OpView[];
  /** Resolves once the request has its outcome. */
  send(request: KeyRequest): Promise<void>;
  /** Selects a key in the picture, or none. */
  show(key: string): Promise<void>;
  placement(key: string): Placement | undefined;
  /** What is known of the selected key, for its account. */
  facts(): Facts | undefined;
  /** The running nodes that the page can ask. */
  nodes(): string[];
  situation(): Pick<Situation, 'sides' | 'zones' | 'actions' | 'ownLost'> | null;
  versioning(): string;
  /** In a class, the name that all requests of a participant carry. */
  participant?(): string | undefined;
  /** The address of the ring's keys in the HTTP API, if a server has one. */
  keysAddress?(): string | undefined;
  changed(): void;
}

/** Each client has its own context, so two of them can write concurrently. */
export const CLIENTS = ['Browser', 'Bob'] as const;

function checkSize(value: string, metadata: Metadata): void {
  const { length } = new TextEncoder().encode([value, ...Object.entries(metadata).flat()].join(''));
  if (length <= VALUE_BYTES_MAX) return;
  throw new Error(
    `value: found ${length} bytes with its metadata, allowed up to ${VALUE_BYTES_MAX}`,
  );
}

export class KeyClient {
  chosenName: string = CLIENTS[0];
  /** Empty for any running node. */
  chosenNode = '';
  /** A node on the chosen side of a network partition. */
  chosenSide = '';

  constructor(private readonly ring: KeyRing) {}

  get name(): string {
    return this.ring.participant?.() ?? this.chosenName;
  }

  /** Empty unless a network partition divides the ring. */
  get sides(): { label: string; nodes: readonly string[]; isChosen: boolean }[] {
    const { sides: all = [], zones = [] } = this.ring.situation() ?? {};
    const sides = [...all].sort((one, other) => other.length - one.length);
    const chosen = sides.find((nodes) => nodes.includes(this.chosenSide)) ?? sides[0];
    return (sides.length > 1 ? sides : []).map((nodes) => ({
      label: listed(asZones(zones, nodes)) || groupOf(nodes),
      nodes,
      isChosen: nodes === chosen,
    }));
  }

  /** The nodes that can take the next request. */
  get nodes(): string[] {
    const side = this.side;
    return this.ring.nodes().filter((node) => !side || side.includes(node));
  }

  /** Newest first. */
  get requests(): OpView[] {
    return this.ring.requests().filter(({ client }) => client === this.name);
  }

  /** A write passes the context of `seen`, by default this client's last response for the key. */
  async send(
    kind: OpKind,
    key: string,
    value = '',
    metadata: Metadata = {},
    seen?: OpView,
  ): Promise<void> {
    checkKey(key);
    if (kind === 'put') checkSize(value, metadata);
    await this.ring.show(key);
    const request = { key, client: this.name, via: this.#via(key) };
    // A delete without a context would supersede nothing.
    if (kind === 'delete' && !this.lastSeen(key)) await this.ring.send({ ...request, kind: 'get' });
    const context = kind === 'get' ? undefined : (seen ?? this.lastSeen(key))?.id;
    const content = Object.keys(metadata).length > 0 ? { value, metadata } : { value };
    await this.ring.send({ ...request, kind, context, ...(kind === 'put' && content) });
  }

  /** Replaces the siblings that a get has returned by one of them, exactly as it was stored. */
  keep(get: OpView, { value, metadata, deleted }: Version): Promise<void> {
    if (deleted) return this.send('delete', get.key, '', {}, get);
    if (typeof value !== 'string') throw new Error('The page cannot write a binary value.');
    return this.send('put', get.key, value, metadata, get);
  }

  /** The nodes on the chosen side, if a network partition divides the ring. */
  get side(): readonly string[] | undefined {
    return this.sides.find(({ isChosen }) => isChosen)?.nodes;
  }

  /**
   * Returns the response whose context the next write passes. A context does not cross a partition,
   * so that writes on two sides are concurrent.
   */
  lastSeen(key: string): OpView | undefined {
    const [here] = this.side ?? [];
    const actions = this.ring.situation()?.actions ?? [];
    const cuts = actions.filter(({ kind, to_ms }) => kind === 'cut' && to_ms === undefined);
    const isBeyond = ({ via, started_ms }: OpView) =>
      here &&
      cuts.some(
        ({ nodes, from_ms }) =>
          from_ms <= started_ms && nodes.includes(here) !== nodes.includes(via ?? ''),
      );
    return this.requests.find((op) => op.key === key && op.outcome === 'ok' && !isBeyond(op));
  }

  #via(key: string): string | undefined {
    const { nodes } = this;
    if (nodes.includes(this.chosenNode)) return this.chosenNode;
    if (!this.side) return undefined;
    if (nodes.length === 0)
      throw new Error('No node on this side can be asked. Choose another side.');
    return this.ring.placement(key)?.replicas.find((node) => nodes.includes(node)) ?? nodes[0];
  }
}
