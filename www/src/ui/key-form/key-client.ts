/** A visitor's puts and gets, on a simulated or a real ring: their node, context and metadata. */

import { VALUE_BYTES_MAX } from '../../../shared/generated/limits.ts';
import { checkKey } from '../../../shared/key';
import { listed } from '../../../shared/prose.ts';
import type { Facts } from '../../account/facts';
import type { OpKind, OpView, Version } from '../../engine/types';
import type { Situation } from '../../state/shop/situation';
import { asZones } from '../../state/shop/zones';
import type { Receipt } from '../../state/whiteboard';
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

/** For a card that keeps to one node, even while that node is down. */
export interface NodeChoice {
  members(): readonly string[];
  /** The node of a card whose visitor has not chosen one. */
  usual(): string;
  /** Says why a node cannot serve a request, if it cannot. */
  outage(node: string): unknown;
}

/** For a ring with given numbers, on which a position can take the place of a key. */
export interface Positions {
  /** Resolves once the request has begun, to the key that was generated for the position. */
  send(position: string, request: Omit<KeyRequest, 'key'>): Promise<string>;
  nameOf(key: string): string;
}

/** What a visitor has entered in a card. `via` is empty until she has chosen a node. */
export interface Draft {
  key: string;
  value: string;
  via: string;
}

/** By default, a write passes the client's own latest context. */
export type ContextChoice = { is: 'own' | 'none' } | { is: 'other'; id: string };

/** What the card needs of a ring. */
export interface KeyRing {
  /** The page's own requests, newest first. */
  requests(): readonly OpView[];
  /** Like `requests`, but with those that are too old for that list. */
  receipts?(): readonly Receipt[];
  /** Resolves once the request has its outcome. */
  send(request: KeyRequest): Promise<void>;
  /** Selects a key in the picture, or none. */
  show(key: string): Promise<void>;
  /** Shows where a key belongs while it is typed. */
  preview?(key: string): void;
  placement(key: string): Placement | undefined;
  /** What is known of the selected key, for its account. */
  facts(): Facts | undefined;
  /** The running nodes that the page can ask. */
  nodes(): string[];
  situation(): Partial<Pick<Situation, 'sides' | 'zones' | 'actions' | 'ownLost'>> | null;
  versioning(): string;
  /**
   * The name that all requests carry, if the visitor cannot choose it. A client whose name is empty
   * has seen the responses to all others.
   */
  participant?(): string | undefined;
  /** Without it, a request goes to any running node. */
  readonly nodeChoice?: NodeChoice;
  positions?(): Positions | undefined;
  /** Returns the label of a version's clock among its siblings. */
  clockOf?(version: Version, siblings: readonly Version[]): string;
  /** Tells whether an acknowledged write is stored nowhere. */
  isLost?(write: OpView): boolean;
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

/** Only a put has content. Throws if that is too large. */
function contentOf(kind: OpKind, value: string, metadata: Metadata): Partial<KeyRequest> {
  if (kind !== 'put') return {};
  checkSize(value, metadata);
  return Object.keys(metadata).length > 0 ? { value, metadata } : { value };
}

export class KeyClient {
  chosenName: string = CLIENTS[0];
  /** A node on the chosen side of a network partition. */
  chosenSide = '';
  /** It applies to the next write only. */
  chosenContext: ContextChoice = { is: 'own' };

  constructor(
    private readonly ring: KeyRing,
    readonly draft: Draft = { key: '', value: '', via: '' },
  ) {}

  /** The node that takes the next request. Empty for any running node. */
  get node(): string {
    const { nodeChoice } = this.ring;
    const { via } = this.draft;
    if (!nodeChoice) return this.nodes.includes(via) ? via : '';
    return nodeChoice.members().includes(via) ? via : nodeChoice.usual();
  }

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
    return this.ring.requests().filter(this.#isOwn);
  }

  #isOwn = ({ client }: Receipt): boolean => this.name === '' || client === this.name;

  /** Returns every client's successful requests for a key, newest first. Each has a context. */
  contextsOf(key: string): Receipt[] {
    const receipts = this.ring.receipts?.() ?? this.ring.requests();
    return receipts.filter((one) => one.key === key && one.outcome === 'ok');
  }

  /** Returns the response whose context the next write of a key passes. */
  contextFor(key: string): Receipt | undefined {
    const choice = this.chosenContext;
    if (choice.is === 'none') return undefined;
    const id = choice.is === 'other' ? choice.id : undefined;
    return this.contextsOf(key).find((one) => one.id === id) ?? this.lastSeen(key);
  }

  /** A write passes the context of `seen`, by default the chosen one. */
  async send(
    kind: OpKind,
    key: string,
    value = '',
    metadata: Metadata = {},
    seen?: Receipt,
  ): Promise<void> {
    checkKey(key);
    const content = contentOf(kind, value, metadata);
    await this.ring.show(key);
    const request = { key, client: this.name, via: this.#via(key) };
    // A delete without a context would supersede nothing.
    if (kind === 'delete' && this.chosenContext.is === 'own' && !this.lastSeen(key)) {
      const latest = this.requests[0]?.id;
      await this.ring.send({ ...request, kind: 'get' });
      const wasUndone = this.requests[0]?.id === latest;
      if (wasUndone) return;
    }
    const context = kind === 'get' ? undefined : (seen ?? this.contextFor(key))?.id;
    if (kind !== 'get') this.chosenContext = { is: 'own' };
    await this.ring.send({ ...request, kind, context, ...content });
  }

  /** Sends a request for the key at a position. Resolves to that key, once the request has begun. */
  async sendAt(kind: OpKind, position: string, value: string, metadata: Metadata): Promise<string> {
    const positions = this.ring.positions?.();
    if (!positions) throw new Error('This ring has no numbered positions. Type a key.');
    const request = { kind, client: this.name, via: this.node || undefined };
    return positions.send(position, { ...request, ...contentOf(kind, value, metadata) });
  }

  /** Replaces the siblings that a get has returned by one of them, exactly as it was stored. */
  keep(get: Receipt, { value, metadata, deleted }: Version): Promise<void> {
    if (deleted) return this.send('delete', get.key, '', {}, get);
    if (typeof value !== 'string') throw new Error('The page cannot write a binary value.');
    return this.send('put', get.key, value, metadata, get);
  }

  /** The nodes on the chosen side, if a network partition divides the ring. */
  get side(): readonly string[] | undefined {
    return this.sides.find(({ isChosen }) => isChosen)?.nodes;
  }

  /**
   * Returns this client's latest response for a key. On a ring that reports its partitions, a
   * context does not cross one, so that writes on two sides are concurrent.
   */
  lastSeen(key: string): Receipt | undefined {
    const here = this.side?.[0] ?? this.node;
    const actions = this.ring.situation()?.actions ?? [];
    const cuts = actions.filter(({ kind, to_ms }) => kind === 'cut' && to_ms === undefined);
    const isBeyond = ({ via, started_ms }: OpView) =>
      here &&
      cuts.some(
        ({ nodes, from_ms }) =>
          from_ms <= started_ms && nodes.includes(here) !== nodes.includes(via ?? ''),
      );
    const beyond = new Set(this.requests.filter(isBeyond).map(({ id }) => id));
    return this.contextsOf(key).find((one) => this.#isOwn(one) && !beyond.has(one.id));
  }

  #via(key: string): string | undefined {
    const { nodes, node } = this;
    if (node) return node;
    if (!this.side) return undefined;
    if (nodes.length === 0)
      throw new Error('No node on this side can be asked. Choose another side.');
    return this.ring.placement(key)?.replicas.find((node) => nodes.includes(node)) ?? nodes[0];
  }
}
