/** The module's class `Peer`, as its hosts use it: one node of a real ring. */

import type {
  Abandoned,
  CheckRound,
  Conflict,
  FrameCounts,
  GossipReport,
  KeyPage,
  NodeReport,
  NodeView,
  PeerRing,
  Pumped,
  Receipt,
  RemovalResult,
  RingCheck,
  RingRefusals,
  RingSettings,
  RingStatus,
  ScanPage,
  StatusDetails,
  WriteRefusal,
} from './generated/api.ts';

export type {
  Append,
  Dial,
  PeerRing as Ring,
  Pumped,
  RawVersion as Version,
  Reply,
} from './generated/api.ts';

export interface PeerOptions {
  ring: string;
  /** 32 hex digits. */
  secret: string;
  name: string;
  /** Where others reach this node; left out, nobody dials it. */
  address?: string;
  /** As a scenario's; every node of a ring must have the same. */
  config?: object;
  /** With an empty journal: found the ring, or wait to be taken into it. */
  found?: boolean;
  /** About how much the node may keep: so much that its runtime can read it all at a start. */
  kept_mib_max?: number;
  /** The zone in which the node founds or joins the ring. A member keeps its zone. */
  zone?: string;
  /** The zones of the founders, in their order. */
  founder_zones?: string[];
  /** Whether each node has one token, whose position follows from its name. A member remembers it. */
  letter_tokens?: boolean;
  /** The result of `journalEnd` at the last clean stop. A journal that ends earlier is damaged. */
  clean_stop?: string;
}

/** A request's context, quorums and timeout. Zero selects the ring's default. */
export interface RequestOptions {
  context: string;
  r: number;
  w: number;
  timeoutMs: number;
  /** Whether a get may say "not found" although only fallback nodes have responded. */
  trustsFallbacks?: boolean;
}

/** One health check of a ring. `runCheck` drives it. */
export interface HealthCheck {
  nextRound(): CheckRound | null;
  onResponse(node: number, response: string, isPartitioned: boolean): void;
  onDamage(node: number, at: number, count: number, wasAtStart: boolean, isRepaired: boolean): void;
  onLocation(node: number, zone: string, links: Uint32Array, sockets: Uint32Array): void;
  onAbsence(
    node: number,
    kind: 'silent' | 'down' | 'erased' | 'incompatible',
    problem: string,
  ): void;
  /** Whether a node has restarted, or has changed its view, during the check. */
  hasChanged(): boolean;
  result(): RingCheck;
  free(): void;
}

/** One end of a socket's handshake, in which both ends prove that they know the secret. */
export interface Handshake {
  /** Returns the caller's first message. */
  opening(): Uint8Array;
  /** Takes the other end's next message, and returns the reply, if any. Throws to refuse it. */
  receive(message: Uint8Array): Uint8Array | undefined;
  /** Returns the other end's hello, once that end has proved itself and until it is accepted. */
  provedHello(): Uint8Array | undefined;
  /** Accepts that hello, and returns this end's last message. Only a server passes its own hello. */
  acceptHello(ownHello?: Uint8Array): Uint8Array;
  isComplete(): boolean;
  free(): void;
}

export interface Peer {
  node(): number;
  journalKept(): number;
  /** Where the disk has damaged the journal, if it has. The first append then replaces it. */
  journalDamagedAt(): number | undefined;
  /** Returns the option `clean_stop` for the next start, if the node stops now. */
  journalEnd(): string | undefined;
  /** Begins a check of the journal. Returns false if there is nothing to check. */
  beginScrub(): boolean;
  /** Takes the next chunk, which is empty if no more can be read. Returns whether to go on. */
  scrub(chunk: Uint8Array): boolean;
  isMember(): boolean;
  hello(): Uint8Array;
  /**
   * Returns the node id in the other side's hello. Throws a sentence when it may not come in, named
   * `Oneself` when it says that it is this very node, and `OtherSettings` or `OtherRelease`
   * when those differ. It is named `RingHasZones` if the other side lacks only a zone.
   */
  greet(bytes: Uint8Array): number;
  /** Tells a node to which there is a new link that this one is up, and what it refuses. */
  linked(node: number): void;
  /** A member has rejected this node's hello over its settings or its release. */
  onConflict(node: number, reason: string): void;
  conflicts(): Conflict[];
  /** Names the nodes whose links are held up by a large packet. */
  setCongested(nodes: Uint32Array): void;
  receive(bytes: Uint8Array): void;
  /** Gives the request's number. 0 for `w` or `r`: the ring's. Throws a sentence when refused. */
  put(
    key: Uint8Array,
    value: Uint8Array,
    metadataJson: string,
    context: string,
    w: number,
    timeoutMs?: number,
  ): number;
  delete(key: Uint8Array, context: string, w: number, timeoutMs?: number): number;
  get(key: Uint8Array, r: number, timeoutMs?: number, trustsFallbacks?: boolean): number;
  join(via: number): void;
  /** Forces a removal. If the node is down, that gives up the partitions that only it has. */
  leave(node: number): void;
  /** Whether it is still open what `leave` gives up. */
  isForcing(node: number): boolean;
  /** Returns what a forced removal through any node has given up, once for each. */
  nextAbandoned(): Abandoned | null;
  /** If none of these members knows the ring any more, the node founds it again with them. */
  setFormerMembers(names: string[], zones?: string[]): void;
  /** Says why the ring refuses or ignores the zone that this node was started with. */
  zoneError(): string | undefined;
  /** Returns the zone with which the node was started, or an empty name. */
  givenZone(): string;
  /** Whether this node's hello says that the ring has zones. */
  claimsZones(): boolean;
  /** Passes on what a rejection says about zones. Returns whether the node believes it. */
  expectZones(hasZones: boolean): boolean;
  /** Returns the nodes whose links must close, because the ring has turned out to have zones. */
  takeUnzonedLinks(): ArrayLike<number>;
  /** Makes the node join again whenever another node removes it. */
  resistRemoval(): void;
  /** Returns the ids of a key's replicas. */
  replicasOf(key: Uint8Array): ArrayLike<number>;
  /** Whether the node knows of a ring, even if it is not a member. */
  hasRing(): boolean;
  /** Founds a ring with these first members, or alone. Does nothing if the node has a ring. */
  found(names: string[], zones?: string[]): void;
  /** Returns why not even `leave` can remove this member. */
  checkRemoval(node: number): string | undefined;
  /** Like `leave`, but takes turns with other nodes, and refuses to lose keys or a quorum. */
  remove(node: number): void;
  nextRemovalResult(): RemovalResult | null;
  status(): RingStatus;
  statusDetails(): StatusDetails;
  /** Returns the full nodes and the refused keys of the whole ring. */
  refusals(): RingRefusals;
  /** Returns a number that changes whenever the result of `refusals` does. */
  refusalRevision(): number;
  /** Returns why replicas refuse a pending write, or one whose failure the last `pump` delivered. */
  writeRefusal(request: number): WriteRefusal | null;
  /** Returns the id under which `nextPage` delivers the result. */
  scan(
    after: Uint8Array | undefined,
    limit: number,
    allowDown: boolean,
    connected: Uint32Array,
  ): number;
  nextPage(): ScanPage | null;
  newCheck(): HealthCheck;
  /** Responds to a probe. The response may leave once the present `commitMark` is durable. */
  probe(probe: string): string;
  commitMark(): number;
  isDurable(mark: number): boolean;
  wake(): void;
  /** Whether the disk is full: puts are refused then, and deletes are taken. */
  disk(isFull: boolean): void;
  /** Serves only reads until the batch under way is durable. False if the node must restart. */
  suspendWrites(): boolean;
  durable(batch: number): void;
  pump(): Pumped;
  ring(): PeerRing;
  /** Of another node: what this one believes. */
  nodeView(index: number): Pick<NodeView, 'state'>;
  /** The present as numbers; the layout is the module's `frame`. */
  frame(): ArrayLike<number>;
  /** Frames taken, and those that were not, by reason. */
  counts(): FrameCounts;
  /** Records the node's events, and every change of these keys, for the next five seconds. */
  watch(keys: string[]): void;
  /** Tells observers what the sender of the latest request calls it and its client. */
  labelRequest(number: number, client?: string, tag?: number): void;
  keyPage(cursor: string): KeyPage;
  followGossip(
    about: Uint32Array,
    fromEvent: number,
    hasTables: boolean,
    hasExchanges: boolean,
  ): GossipReport;
  report(keys: string[], fromEvent: number, viewDigest: string): NodeReport;
  /** Returns the settings that all nodes of the ring must share. */
  settings(): RingSettings;
  /** Describes a write that has just succeeded, given its number, its key and its new context. */
  receipt(request: number, key: Uint8Array, context: string): Receipt;
  free(): void;
}

export interface PeerClass {
  new (optionsJson: string, journal: Uint8Array): Peer;
  /** Like the constructor. A ring that the node founds has all `founders` as its first members. */
  withFounders(optionsJson: string, journal: Uint8Array, founders: string[]): Peer;
  /** The node that sent a packet. */
  sender(bytes: Uint8Array): number | undefined;
  /** The nodes that a packet's frames are for. */
  route(bytes: Uint8Array): ArrayLike<number>;
  /** Begins a handshake as the caller. `dialled` is the expected node's name, or empty. */
  dialHandshake(secret: string, hello: Uint8Array, dialled: string): Handshake;
  /** Begins a handshake as the server with this name. */
  listenHandshake(secret: string, name: string): Handshake;
}
