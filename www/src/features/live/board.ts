/** The whiteboard's engine, on real nodes. All that it tells is from their reports. */

import type { Command } from '../../engine/actions';
import { replicasIn } from '../../engine/members';
import type { OpView, Ring } from '../../engine/types';
import { type Commands, NODES_MAX } from '../../live/acting/commands';
import { endOf } from '../../live/board-requests';
import { BoardRun } from '../../live/board-run';
import { isCartKey } from '../../live/observing/carts';
import { ARROW_MS } from '../../live/observing/exchanges';
import { HOSTS, type Member } from '../../live/observing/members';
import { recordsOf } from '../../live/observing/stored';
import { channelsOf } from '../../live/observing/transports';
import type { LiveRing } from '../../live/ring';
import { ALL_FAULTS } from '../../state/faults';
import type {
  BoardClock,
  BoardEngine,
  BoardExchange,
  BoardHosts,
  BoardKey,
  BoardRequest,
  KnownHeartbeat,
  NodeHost,
  Receipt,
} from '../../state/whiteboard';
import { checkDelete } from './key-ring';
import { sendShown } from './narration';

/** The table has no room for more. */
const OTHER_KEYS_MAX = 8;
/** So many nodes are asked for the keys that they store. */
const LISTED_NODES_MAX = 12;

export interface LiveBoardParts {
  ring: LiveRing;
  commands: Commands;
  clock: BoardClock;
  /** Runs faults, joins and removals, and shows their errors. */
  act(commands: readonly Command[]): Promise<void>;
  /** A card sends a request, or the visitor adds a node. */
  onFreePlay(): void;
  /** Opens the dialog that replaces the browser's own ring. */
  startOver?(): void;
}

/** Returns the first N owners from a key's range on, which get its data in a ring without zones. */
function targetsOf({ owners, nodes, n }: Ring, { partition }: BoardKey): string[] {
  const clockwise = [...owners.slice(partition), ...owners.slice(0, partition)];
  return [...new Set(clockwise.flatMap((owner) => nodes[owner ?? -1]?.name ?? []))].slice(0, n);
}

const areSame = (one: readonly string[] = [], other: readonly string[] = []): boolean =>
  one.length === other.length && one.every((name) => other.includes(name));

export class LiveBoard implements BoardEngine, BoardHosts {
  readonly faults = ALL_FAULTS.filter(({ isLive }) => isLive);
  readonly hosts: BoardHosts = this;
  readonly nodesMax = NODES_MAX;
  readonly clock: BoardClock;
  readonly startOver?: () => Promise<void>;
  otherKeys: string[] = [];
  /** Whether the nodes had keys of a visitor when the page was loaded. */
  hasEarlierKeys = false;
  readonly #ring: LiveRing;
  readonly #run: BoardRun;
  #isOutdated = true;
  #hasListed = false;
  #watched: readonly string[] = [];
  #openName = '';
  /** The members and the watched keys' replicas: now, and before the latest join or removal. */
  #placements: { members: string; now: Map<string, string[]>; former?: Map<string, string[]> } = {
    members: '',
    now: new Map(),
  };
  #expiry: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly parts: LiveBoardParts) {
    const { ring, clock, startOver } = parts;
    this.#ring = ring;
    this.#run = new BoardRun(ring);
    this.clock = clock;
    this.startOver = startOver && (async () => startOver());
    ring.ui.on('change', () => {
      this.#isOutdated = true;
    });
    ring.ui.on('select', () => this.#onSelect());
    ring.on('reported', () => this.#onReported());
  }

  stop(): void {
    clearTimeout(this.#expiry);
  }

  /** The shop and a class have screens of their own. */
  get isShown(): boolean {
    const { visit, isShop } = this.#ring;
    return !isShop && (visit.kind === 'own' || !visit.isClass);
  }

  get ui(): LiveRing['ui'] {
    return this.#ring.ui;
  }

  get run(): BoardRun {
    if (this.#isOutdated) {
      this.#isOutdated = false;
      this.#run.rebuild([...new Set([this.ui.selection.key, ...this.#watched])].filter(Boolean));
    }
    return this.#run;
  }

  get receipts(): readonly Receipt[] {
    return [...this.run.requests, ...this.#ring.client.olderContexts];
  }

  watch(keys: readonly string[]): void {
    const { reports } = this.#ring;
    const isKnown = keys.every((key) => this.#watched.includes(key));
    this.#watched = keys;
    if (reports) reports.furtherKeys = keys;
    if (isKnown) return;
    this.#isOutdated = true;
    this.#refresh();
  }

  viewOf(key: string): BoardKey | undefined {
    return this.run.views.get(key);
  }

  get exchanges(): BoardExchange[] {
    const { exchanges, reports } = this.#ring;
    const nameOf = (id: number): string => reports?.names.get(id) ?? '';
    // The stylesheet fades an arrow, so the page need not draw it again.
    return exchanges.recent.map(({ id, from, to }) => ({
      id,
      from: nameOf(from),
      to: nameOf(to),
      age_ms: 0,
    }));
  }

  get heartbeats(): ReadonlyMap<string, KnownHeartbeat> | undefined {
    const rows = this.#openMember?.observed?.report?.gossip?.heartbeats;
    const known = rows?.flatMap(({ node, heartbeat, age_ms }) => {
      const name = this.#ring.reports?.names.get(node);
      return name && heartbeat.incarnation ? [[name, { ...heartbeat, age_ms }] as const] : [];
    });
    return known && new Map(known);
  }

  /** A node reports a key's old replicas until the transfer is over, so the answer waits for that. */
  get formerReplicas(): ReadonlyMap<string, readonly string[]> | undefined {
    const { snap, views } = this.run;
    const { former } = this.#placements;
    if (!snap || !former) return undefined;
    const all = [...views.values()];
    const isMoved = (view: BoardKey) => !areSame(replicasIn(snap.ring, view), former.get(view.key));
    const isPlaced = (view: BoardKey) =>
      areSame(replicasIn(snap.ring, view), targetsOf(snap.ring, view));
    const hasZones = this.#ring.members.some(({ zone }) => zone);
    return (hasZones ? all.some(isMoved) : all.every(isPlaced)) ? former : undefined;
  }

  // ── what only real nodes have ───────────────────────────────────────────────────────────────

  get hasUnwatchedKeys(): boolean {
    return this.#ring.members.some(({ observed }) => {
      const { node } = observed?.report ?? {};
      const copies = node?.named.flatMap((named) => named.copies) ?? [];
      return recordsOf(node) > copies.filter(({ hint_for }) => hint_for === null).length;
    });
  }

  get host(): NodeHost | undefined {
    const member = this.#openMember;
    if (!member) return undefined;
    const { report, page } = member.observed ?? {};
    const place = member.host ? HOSTS[member.host].one : undefined;
    if (!report?.node) return { place, unlisted: report?.killed?.isDiskLost ? 0 : undefined };
    const { keys = [], hints = [] } = this.run.snap?.node ?? {};
    const rest = recordsOf(report.node) + report.node.hints - keys.length - hints.length;
    const unlisted = page && (page.cursor === null ? 0 : Math.max(0, rest));
    return { place, unlisted, journalBytes: report.journalBytes, sent: report.sent };
  }

  get channels(): readonly number[] | undefined {
    return channelsOf(this.#ring.members);
  }

  isInFlight(request: OpView, at_ms: number): boolean {
    return at_ms <= endOf(this.#ring, request);
  }

  // ── actions ─────────────────────────────────────────────────────────────────────────────────

  /** As in the simulator, a key stays readable while only fallback nodes can be reached. */
  async send({ key = '', client = '', ...rest }: BoardRequest): Promise<string> {
    const { ring, commands, onFreePlay } = this.parts;
    const request = { ...rest, key, client, trustsFallbacks: true };
    if (request.kind === 'delete') checkDelete(request, commands);
    await ring.show(key);
    onFreePlay();
    const op = await new Promise<OpView>((resolve, reject) => {
      sendShown(ring, commands, request, { onSent: resolve }).catch(reject);
    });
    if (request.via && op.via !== request.via)
      ring.ui.say(`This page has no link to ${request.via}, so ${op.via} took the request.`);
    ring.update();
    return op.id;
  }

  /** On a real ring, `heal` ends only the partition, so the killed nodes get commands of their own. */
  async act(commands: readonly Command[]): Promise<void> {
    const { ring, act, onFreePlay } = this.parts;
    const [first] = commands;
    if (first?.join) onFreePlay();
    if (!first?.heal) return act(commands);
    const down = ring.members.filter(
      (it) => it.state === 'killed' || this.parts.commands.canAdopt(it),
    );
    await act([first, ...down.map(({ name: node }) => ({ restart: { node } }))]);
  }

  // ── following the ring ──────────────────────────────────────────────────────────────────────

  get #openMember(): Member | undefined {
    return this.#ring.member(this.#openName);
  }

  /** A quiet ring causes no update by itself. */
  #refresh(): void {
    void this.#ring.reports?.refresh().then(() => this.#ring.update());
  }

  #onSelect(): void {
    const ring = this.#ring;
    const { key, node } = ring.ui.selection;
    this.#isOutdated = true;
    if (!this.isShown || !ring.reports) return;
    if (key && key !== ring.reports.key) {
      ring.replay.choose(key);
      ring.ui.guard(ring.show(key));
    }
    const name = ring.run.nodeName(node);
    if (name === this.#openName) return;
    this.#openName = name;
    ring.reports.listedNode = this.#openMember?.id;
    if (name) this.#refresh();
  }

  #onReported(): void {
    const ring = this.#ring;
    const { ui, reports } = ring;
    this.#isOutdated = true;
    ring.drawsGossip = this.isShown;
    if (!this.isShown) {
      this.#watched = [];
      this.#openName = '';
      ui.picked = null;
      if (reports) Object.assign(reports, { furtherKeys: [], listedNode: undefined });
    }
    // A join or a removal changes the nodes' indices.
    ui.selection = { ...ui.selection, node: ring.run.nodeIndex(this.#openName) };
    if (!this.isShown) return;
    if (ring.isSettled && !this.#hasListed) void this.#listKeys();
    this.#notePlacements();
    this.#addKeys(this.run.snap?.ops.slice(0, 1).map(({ key }) => key) ?? []);
    clearTimeout(this.#expiry);
    // Arrows and unreported requests expire even if no node reports again.
    const isWaiting = this.run.requests.some(({ outcome }) => outcome === 'pending');
    if (isWaiting || ring.exchanges.recent.length > 0)
      this.#expiry = setTimeout(() => ring.update(), ARROW_MS + 1);
  }

  #notePlacements(): void {
    const { snap, views } = this.run;
    if (!snap) return;
    const members = snap.ring.nodes.map(({ name }) => name).join();
    const now = new Map([...views].map(([key, view]) => [key, replicasIn(snap.ring, view)]));
    const before = this.#placements;
    this.#placements = {
      members,
      now,
      former: members === before.members ? before.former : before.now,
    };
  }

  /** `keys` are newest first. The shoppers' carts would crowd out a visitor's keys. */
  #addKeys(keys: readonly string[]): string[] {
    const known = new Set([...this.otherKeys, ...this.receipts.map(({ key }) => key)]);
    const fresh = [...new Set(keys)].filter((key) => key && !known.has(key) && !isCartKey(key));
    this.otherKeys = [...fresh, ...this.otherKeys].slice(0, OTHER_KEYS_MAX);
    return fresh;
  }

  /** Finds the keys of earlier visits, so that the table has them after a reload. */
  async #listKeys(): Promise<void> {
    const { members, reports } = this.#ring;
    this.#hasListed = true;
    const running = members.filter(({ state }) => state === 'up').slice(0, LISTED_NODES_MAX);
    const pages = await Promise.allSettled(
      running.map(({ id }) => reports?.call(id, 'report', { page: '' })),
    );
    const keys = pages
      .flatMap((one) => (one.status === 'fulfilled' && one.value?.page?.keys) || [])
      .flatMap(({ key }) => (typeof key === 'string' ? key : []));
    this.hasEarlierKeys = this.#addKeys(keys.sort().reverse()).length > 0;
    this.#ring.update();
  }
}
