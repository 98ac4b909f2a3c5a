/** A visitor's puts and gets: their node, context and metadata. */

import { VALUE_BYTES_MAX } from '../../../shared/generated/limits.ts';
import { checkKey } from '../../../shared/key';
import { listed } from '../../../shared/prose.ts';
import { membersIn, runningIn } from '../../engine/members';
import type { OpKind, OpView, Version } from '../../engine/types';
import type { Draft } from '../../state/board-value';
import { obstacleToDelete } from '../../state/obstacles';
import type { Receipt, RingPort, RingRequest } from '../../state/ring-port';
import type { ShopSituation } from '../../state/shop/situation';
import { asZones } from '../../state/shop/zones';
import { groupOf } from '../node-groups';

export type Metadata = Record<string, string>;

export type { Draft };

/** By default, a write passes the client's own latest context. */
export type ContextChoice = { is: 'own' | 'none' } | { is: 'other'; id: string };

/** The whiteboard of a card. Such a card keeps to one node, even while that node is down. */
export interface CardBoard {
  /** The node of a card whose visitor has not chosen one. */
  usualNode(): string;
  showKey(key: string): void;
  /** Shows where a key belongs while it is typed. */
  previewKey(key: string): void;
  /** Sends a request with the board's quorum, and resolves to its id. A lesson may send none. */
  begin(request: RingRequest): Promise<string>;
}

export interface CardOptions {
  /** The card changes it in place, so that its owner can store it. */
  draft?: Draft;
  title?: string;
  /**
   * The name that all requests carry, if the visitor cannot choose it. A client whose name is empty
   * has seen the responses to all others.
   */
  name?: string;
  board?: CardBoard;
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
function contentOf(kind: OpKind, value: string, metadata: Metadata): Partial<RingRequest> {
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

  readonly draft: Draft;

  constructor(
    readonly ring: RingPort,
    readonly options: CardOptions = {},
  ) {
    this.draft = options.draft ?? { key: '', value: '', via: '' };
  }

  /** The node that takes the next request. Empty for any running node. */
  get node(): string {
    const { via } = this.draft;
    return this.choices.includes(via) ? via : (this.options.board?.usualNode() ?? '');
  }

  /** What the visitor can choose for `node`. */
  get choices(): string[] {
    const { snap } = this.ring.run;
    if (!this.options.board) return ['', ...this.nodes];
    return snap ? membersIn(snap.ring) : [];
  }

  get name(): string {
    return this.options.name ?? this.chosenName;
  }

  /** A whiteboard's card chooses a node, and not a side. */
  get #situation(): ShopSituation | null {
    return this.options.board ? null : this.ring.situation();
  }

  /** Empty unless a network partition divides the ring. */
  get sides(): { label: string; nodes: readonly string[]; isChosen: boolean }[] {
    const { sides: all = [], zones = [] } = this.#situation ?? {};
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
    const { side } = this;
    const { snap } = this.ring.run;
    const linked = snap ? runningIn(snap).filter((it) => !snap.state.nodes[it]?.isUnlinked) : [];
    return linked.filter((node) => !side || side.includes(node));
  }

  /** Newest first. */
  get requests(): OpView[] {
    return this.ring.requests.filter(this.#isOwn);
  }

  #isOwn = ({ client }: Receipt): boolean => this.name === '' || client === this.name;

  /** Returns every client's successful requests for a key, newest first. Each has a context. */
  contextsOf(key: string): Receipt[] {
    return this.ring.receipts.filter((one) => one.key === key && one.outcome === 'ok');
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
    if (this.ring.untilStarted) await this.ring.untilStarted();
    await this.show(key);
    const request: Omit<RingRequest, 'kind'> = { key, client: this.name, via: this.#via(key) };
    const isChosen = this.chosenContext.is !== 'own';
    if (kind === 'delete' && !isChosen && !this.lastSeen(key)) {
      const read = await this.outcomeOf(await this.#begin({ ...request, kind: 'get' }));
      const wasUndone = !read;
      if (wasUndone) return;
      if (this.ring.history) request.continues = read.id;
    }
    const context = kind === 'get' ? undefined : (seen ?? this.contextFor(key));
    const { versioning } = this.ring.run;
    const obstacle = kind === 'delete' && obstacleToDelete(versioning, context, isChosen);
    if (obstacle) throw new Error(obstacle);
    if (kind !== 'get') this.chosenContext = { is: 'own' };
    await this.outcomeOf(await this.#begin({ ...request, kind, context: context?.id, ...content }));
  }

  /** Sends a request for the key at a position. Resolves to that key, once the request has begun. */
  async sendAt(kind: OpKind, position: string, value: string, metadata: Metadata): Promise<string> {
    const { ring } = this;
    if (!ring.positionOf) throw new Error('This ring has no numbered positions. Type a key.');
    const request = { kind, client: this.name, via: this.node || undefined };
    const content = contentOf(kind, value, metadata);
    const id = await this.#begin({
      ...request,
      ...content,
      key_at: await ring.positionOf(position),
    });
    const key = ring.requests.find((op) => op.id === id)?.key ?? ring.ui.selection.key;
    await this.show(key);
    return key;
  }

  /** Selects a key in the picture, or none. A whiteboard always has one. */
  async show(key: string): Promise<void> {
    const { board } = this.options;
    if (!board) await this.ring.show(key);
    else if (key) board.showKey(key);
  }

  /** Resolves to a request once it has its outcome, or to nothing if the run no longer has it. */
  outcomeOf(id: string): Promise<OpView | undefined> {
    const { ring } = this;
    return new Promise((resolve) => {
      const check = (): void => {
        const request = ring.requests.find((op) => op.id === id);
        if (request?.outcome === 'pending') return;
        ring.ui.off('change', check);
        resolve(request);
      };
      ring.ui.on('change', check);
      check();
    });
  }

  #begin(request: RingRequest): Promise<string> {
    return this.options.board?.begin(request) ?? this.ring.send({ ...request, isDirect: true });
  }

  /** Replaces the siblings that a get has returned by one of them, or by their merge. */
  keep(get: Receipt, { value, metadata, deleted }: Partial<Version>): Promise<void> {
    if (deleted) return this.send('delete', get.key, '', {}, get);
    if (typeof value !== 'string') throw new Error('The page cannot write a binary value.');
    return this.send('put', get.key, value, metadata, get);
  }

  /** The nodes on the chosen side, if a network partition divides the ring. */
  get side(): readonly string[] | undefined {
    return this.sides.find(({ isChosen }) => isChosen)?.nodes;
  }

  /**
   * Returns this client's latest response for a key. A client that stands for one on each side of a
   * partition takes no context across it, so that writes on two sides are concurrent.
   */
  lastSeen(key: string): Receipt | undefined {
    const here = this.side?.[0] ?? this.node;
    const actions = this.name === '' ? this.ring.run.actions : (this.#situation?.actions ?? []);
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

  /** Empty until the ring has shown the key. */
  replicasOf(key: string): string[] {
    const { run } = this.ring;
    return run.spots.get(key)?.list.map((node) => run.nodeName(node)) ?? [];
  }

  #via(key: string): string | undefined {
    const { nodes, node } = this;
    if (node) return node;
    if (!this.side) return undefined;
    if (nodes.length === 0)
      throw new Error('No node on this side can be asked. Choose another side.');
    return this.replicasOf(key).find((node) => nodes.includes(node)) ?? nodes[0];
  }
}
