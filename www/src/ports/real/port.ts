/** The port of a ring of real nodes. All that it tells is from their reports. */

import { keyHash } from '../../../pkg/dynamo_peer.js';
import type { Timers } from '../../../shared/host/clock';
import type { Command } from '../../engine/actions';
import { replicasIn } from '../../engine/members';
import type { ShownKey } from '../../engine/protocol';
import type { Batches, OpView, Ring } from '../../engine/types';
import { Commands, FAULT_TIME } from '../../live/acting/commands';
import type { HoldPlan, SendRequest } from '../../live/acting/held-request';
import { canHold } from '../../live/acting/ring-hold';
import { isYetToBeShown } from '../../live/board-requests';
import { ARROW_MS } from '../../live/observing/exchanges';
import { HOSTS, type Member, partitionOf } from '../../live/observing/members';
import { recordsOf } from '../../live/observing/stored';
import { channelsOf } from '../../live/observing/transports';
import type { LiveRing } from '../../live/ring';
import { ALL_FAULTS, FAULTS, type NodeCondition } from '../../state/faults';
import { listOf } from '../../state/name-lists';
import { obstacleTo } from '../../state/obstacles';
import { remediesFor } from '../../state/remedies';
import type {
  KeyChange,
  KnownHeartbeat,
  NodeHost,
  Receipt,
  RingExchange,
  RingPort,
  RingRequest,
} from '../../state/ring-port';
import type { RingStatus } from '../../state/ring-status';
import type { RunView } from '../../state/run-store';
import { newsOf } from '../../state/shop/news';
import type { Offer, ShopSituation } from '../../state/shop/situation';
import { zonesOf } from '../../state/shop/zones';
import { keysAddress } from '../../ui/key-form/key-curl';
import { tintsOf } from '../../ui/ring/turns';
import { HoldControls } from './clock';
import { Confirmations } from './confirmations';
import { LiveCopyChanges } from './copy-changes';
import { divergenceBy } from './divergence';
import { LiveGossip } from './gossip';
import { OtherKeys } from './other-keys';
import { type Desktop, PowerCuts } from './power-cuts';
import { absenceOf, impairmentOf } from './status';

/** A request that would wait longer for the nodes' start fails instead. */
const START_WAIT_MS = 30_000;

/** What the port needs of its page. */
export interface PageHooks {
  desktop: Desktop;
  /** Whether the caption tells of a request or a handoff in progress. By default, of a recording. */
  isAtWork?(): boolean;
  /** A confirmation has appeared. */
  onAsked?(isRisky: boolean): void;
  onAct?(commands: readonly Command[]): void;
  /** Opens the dialog that replaces the browser's own ring. */
  startOver?(): void;
}

/** Returns the first N owners from a key's range on, which get its data in a ring without zones. */
function targetsOf({ owners, nodes, n }: Ring, { partition }: ShownKey): string[] {
  const clockwise = [...owners.slice(partition), ...owners.slice(0, partition)];
  return [...new Set(clockwise.flatMap((owner) => nodes[owner ?? -1]?.name ?? []))].slice(0, n);
}

const areSame = (one: readonly string[] = [], other: readonly string[] = []): boolean =>
  one.length === other.length && one.every((name) => other.includes(name));

export class RealPort implements RingPort {
  readonly faults = ALL_FAULTS.filter(({ isLive }) => isLive);
  readonly can = { returnUnaided: true };
  readonly clock: HoldControls;
  readonly gossip: LiveGossip;
  readonly commands: Commands;
  readonly confirmations: Confirmations;
  readonly powerCuts: PowerCuts;
  readonly startOver?: () => Promise<void>;
  /** Resolves when the hold of the latest request is over. */
  hold = Promise.resolve();
  readonly #copyChanges: LiveCopyChanges;
  /** What each node last reported to store. A node that is down keeps that on its disk. */
  readonly #stored = new Map<string, number>();
  readonly #otherKeys: OtherKeys;
  #status = { topic: '', since_ms: 0 };
  watched: readonly string[] = [];
  #openName = '';
  /** The members and the watched keys' replicas: now, and before the latest join or removal. */
  #placements: { members: string; now: Map<string, string[]>; former?: Map<string, string[]> } = {
    members: '',
    now: new Map(),
  };
  #expiry: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly ring: LiveRing,
    private readonly hooks: PageHooks,
  ) {
    const { desktop, isAtWork = () => ring.stage.isReplaying, onAsked, startOver } = hooks;
    this.commands = new Commands(ring);
    this.clock = new HoldControls(ring, isAtWork);
    this.gossip = new LiveGossip(ring);
    this.#copyChanges = new LiveCopyChanges(ring);
    this.#otherKeys = new OtherKeys(ring, () => this.receipts);
    this.confirmations = new Confirmations(ring, this.commands, onAsked);
    this.powerCuts = new PowerCuts(ring, this.commands, desktop);
    this.startOver = startOver && (async () => startOver());
    ring.ui.on('select', () => this.#onSelect());
    ring.on('reported', () => this.#onReported());
  }

  stop(): void {
    clearTimeout(this.#expiry);
    this.clock.stop();
  }

  get ui(): LiveRing['ui'] {
    return this.ring.ui;
  }

  get run(): RunView {
    return this.ring.run;
  }

  /** An impairment is dated by when it first had its kind and its nodes. */
  get status(): RingStatus | undefined {
    const absence = absenceOf(this.ring);
    const status = absence ?? impairmentOf(this.ring, this.commands);
    const { is, nodes }: { is?: string; nodes?: string[] } = status?.statement ?? {};
    const topic = `${is} ${nodes}`;
    if (topic !== this.#status.topic) this.#status = { topic, since_ms: performance.now() };
    return absence ?? (status && { ...status, since_ms: this.#status.since_ms });
  }

  /** A put with the context of an addition to a class's cart would replace everybody's items. */
  get requests(): readonly OpView[] {
    const shown = this.run.snap?.ops ?? [];
    return this.ring.client.requests
      .filter(({ item }) => !item)
      .map((op) => (!op.isDirect && shown.find(({ id }) => id === op.id)) || op);
  }

  get receipts(): readonly Receipt[] {
    return [...this.requests, ...this.ring.client.olderContexts.filter(({ item }) => !item)];
  }

  get otherKeys(): readonly string[] {
    return this.#otherKeys.all;
  }

  get hasEarlierKeys(): boolean {
    return this.#otherKeys.hasEarlier;
  }

  get keysAddress(): string | undefined {
    return keysAddress(this.ring.link?.via ?? '');
  }

  untilStarted(): Promise<void> {
    const { ring } = this;
    return new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        ring.ui.off('change', check);
        resolve();
      };
      const check = (): void => {
        const hasStarted = ring.isSettled && ring.run.snap;
        if (hasStarted || ring.failure || !absenceOf(ring)?.isPassing) finish();
      };
      const timer = setTimeout(finish, START_WAIT_MS);
      ring.ui.on('change', check);
      check();
    });
  }

  show(key: string): Promise<void> {
    return this.ring.show(key);
  }

  /** The engine has loaded by the time that there are reports. */
  hashOf(key: string): string | undefined {
    return this.ring.reports ? keyHash(key) : undefined;
  }

  async replicasOf(key: string): Promise<string[]> {
    const { replicas } = await this.ring.placementOf(key);
    return this.ring.members.flatMap(({ id, name }) => (replicas.includes(id) ? name : []));
  }

  watch(keys: readonly string[]): void {
    const { reports } = this.ring;
    const isKnown = keys.every((key) => this.watched.includes(key));
    this.watched = keys;
    this.#copyChanges.watch(keys);
    if (reports) reports.furtherKeys = keys;
    if (!isKnown) this.#refresh();
  }

  viewOf(key: string): ShownKey | undefined {
    if (this.ring.hasBoard) return this.ring.stage.views.get(key);
    const { run, client, replay } = this.ring;
    const [latest] = client.requests;
    // Until the picture has shown a request, its cards are those from before.
    const isBehind =
      (latest && isYetToBeShown(this.ring, latest)) ||
      replay.isBusyWith(run.snap?.ops[0]?.id ?? '');
    return run.snap?.key?.key === key && !isBehind ? run.snap.key : undefined;
  }

  get copyChanges(): KeyChange[] {
    return this.ring.hasBoard ? this.#copyChanges.all : [];
  }

  get batches(): Batches {
    return { fills: this.ring.filler.fills, reads: null, answered: [] };
  }

  get hasManyKeys(): boolean {
    return this.ring.hasManyKeys;
  }

  keysStoredOn(node: string): number | undefined {
    const { node: running, killed } = this.ring.member(node)?.observed?.report ?? {};
    if (running || killed?.isDiskLost) this.#stored.set(node, recordsOf(running));
    return running || killed ? this.#stored.get(node) : undefined;
  }

  get exchanges(): RingExchange[] {
    const { exchanges, reports } = this.ring;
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
      const name = this.ring.reports?.names.get(node);
      return name && heartbeat.incarnation ? [[name, { ...heartbeat, age_ms }] as const] : [];
    });
    return known && new Map(known);
  }

  /** A node reports a key's old replicas until the transfer is over, so the answer waits for that. */
  get formerReplicas(): ReadonlyMap<string, readonly string[]> | undefined {
    const { snap } = this.run;
    const { views } = this.ring.stage;
    const { former } = this.#placements;
    if (!snap || !former) return undefined;
    const all = [...views.values()];
    const isMoved = (view: ShownKey) => !areSame(replicasIn(snap.ring, view), former.get(view.key));
    const isPlaced = (view: ShownKey) =>
      areSame(replicasIn(snap.ring, view), targetsOf(snap.ring, view));
    const hasZones = this.ring.members.some(({ zone }) => zone);
    return (hasZones ? all.some(isMoved) : all.every(isPlaced)) ? former : undefined;
  }

  get hasUnwatchedKeys(): boolean {
    return this.ring.members.some(({ observed }) => {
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
    return channelsOf(this.ring.members);
  }

  // ── actions ─────────────────────────────────────────────────────────────────────────────────

  /** `plan` applies if the ring can be held for it. */
  async send(given: RingRequest, plan?: HoldPlan): Promise<string> {
    const { key = '', client = '', isDirect } = given;
    const { ring, commands } = this;
    // As in the simulator, a watched key stays readable while only fallback nodes can be reached.
    const request = { ...given, key, client, trustsFallbacks: !isDirect };
    if (isDirect) {
      const { op, done } = commands.request(request);
      await done;
      return op.id;
    }
    // A hold would stop the nodes in the middle of a fill.
    await ring.filler.idle;
    await ring.show(key);
    const op = await new Promise<OpView>((resolve, reject) => {
      const send = (clock?: Timers): ReturnType<SendRequest> => {
        const sent = commands.request(request, clock);
        resolve(sent.op);
        return sent;
      };
      this.hold = canHold(ring) ? ring.hold(key, send, plan) : Promise.resolve(void send());
      this.hold.catch(reject);
    });
    if (request.via && op.via !== request.via)
      ring.ui.say(`This page has no link to ${request.via}, so ${op.via} took the request.`);
    return op.id;
  }

  get room(): number {
    return this.commands.room;
  }

  /** A partition that lists every member puts later nodes on its second side. */
  get sideOfNewNode(): string[] | undefined {
    const { members } = this.ring;
    const partition = partitionOf(members);
    if (!partition?.isTotal) return undefined;
    return members.flatMap(({ id, name }) => (partition.sides[1].includes(id) ? name : []));
  }

  /** A recording shows the past, but a fault happens in the present. */
  conditionOf(node: string): Partial<NodeCondition> {
    const { commands } = this;
    const member = this.ring.member(node);
    if (!member) return { state: 'unknown' };
    const isIsolated = commands.isOneSide([node]);
    return {
      state: member.state === 'killed' || commands.canAdopt(member) ? 'crashed' : member.state,
      isIsolated,
      isOneSide: isIsolated,
      isMoving: Boolean(member.absence),
      downFor: commands.hasTimeLimit([member]) ? FAULT_TIME : undefined,
    };
  }

  confirmRemoval(node: string): void {
    const obstacle = divergenceBy([{ leave: { node } }], this.ring.members);
    if (obstacle) this.ui.say(obstacle);
    else this.confirmations.remove(node);
  }

  expectKill(node: string): void {
    if (this.ring.member(node)?.state === 'up') this.gossip.expectKill(node);
  }

  async act(commands: readonly Command[]): Promise<void> {
    const { ui, recovery } = this.ring;
    const obstacle = obstacleTo(this, commands) || divergenceBy(commands, this.ring.members);
    ui.say(obstacle);
    if (obstacle) return;
    this.hooks.onAct?.(commands);
    recovery.isScripted = false;
    ui.guard(recovery.leave());
    await this.#issue(commands).catch(ui.say);
  }

  async #issue(all: readonly Command[]): Promise<void> {
    const { ring, commands, sideOfNewNode: side } = this;
    const { cut, join, leave, heal, fill } = all[0] ?? {};
    if (fill) return this.confirmations.fill(fill.from, fill.to);
    if (cut) return this.confirmations.partition(cut.from, cut.to);
    // The shop's sentence stays with the partition.
    if (join && side && ring.isShop) ring.ui.say(`New nodes join on the side of ${listOf(side)}.`);
    if (join) return commands.addNodes(all.map((one) => one.join?.zone ?? undefined));
    if (leave) {
      // The ring decides on one removal at a time.
      for (const one of all) await commands.run(one);
      return;
    }
    // On a real ring, `heal` ends only the partition.
    const restarts = heal ? this.#restartable : all.flatMap(({ restart }) => restart?.node ?? []);
    const others = all.filter(({ restart }) => !restart).map((one) => commands.run(one));
    await Promise.all([...others, commands.restartAll(restarts)]);
  }

  /** The members that are down, and that this page can bring back. */
  get #restartable(): string[] {
    const { commands } = this;
    return this.ring.members.flatMap((one) => {
      const isKilled = one.state === 'killed' && one.observed?.report?.acceptsFaults;
      return (isKilled || commands.canAdopt(one)) && !commands.removing.has(one.name)
        ? one.name
        : [];
    });
  }

  // ── the shop ────────────────────────────────────────────────────────────────────────────────

  situation(): ShopSituation | null {
    const { situation, run, members, shoppers, follower, zones } = this.ring;
    if (!situation || !run.snap?.health || follower.story) return null;
    const { ring, state } = run.snap;
    return {
      ...situation,
      ring,
      news: newsOf(run.snap),
      actions: [shoppers.action, ...situation.actions],
      zones: zonesOf(ring, zones.names),
      tints: tintsOf(run.snap),
      crashed: members.flatMap(({ name, state }) => (state === 'up' ? [] : name)),
      settings: run.settings,
      room: this.room,
      refusingFaults: Object.keys(state.nodes).filter((name) => state.nodes[name]?.refusesFaults),
      powerCuts: {
        window: this.powerCuts.window(situation),
        server: this.powerCuts.server(situation),
      },
    };
  }

  repairs(): Offer[] {
    const isShort = this.situation()?.report.health.outstanding.missing_members;
    const add = { label: 'Add a node', act: () => this.act([{ join: { name: '' } }]) };
    return [...this.undos(), ...(isShort && !this.commands.isAdding ? [add] : [])];
  }

  undos(): Offer[] {
    const situation = this.situation();
    const down = new Map(this.#restartable.map((node) => [node, FAULTS.kill.undo]));
    const remedies = situation ? remediesFor(situation, down) : [];
    return remedies.map(({ label, commands }) => ({ label, act: () => this.act(commands) }));
  }

  resumeTraffic(): void {
    this.ring.shoppers.start(this.ring.reports?.isMetered ?? false);
  }

  // ── following the ring ──────────────────────────────────────────────────────────────────────

  get #openMember(): Member | undefined {
    return this.ring.member(this.#openName);
  }

  /** A quiet ring causes no update by itself. */
  #refresh(): void {
    void this.ring.reports?.refresh().then(() => this.ring.update());
  }

  #onSelect(): void {
    const { ring } = this;
    const { key, node } = ring.ui.selection;
    if (!this.ring.hasBoard || !ring.reports) return;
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
    const { ring } = this;
    const { ui, reports } = ring;
    if (!this.ring.hasBoard) {
      this.watched = [];
      this.#openName = '';
      ui.picked = null;
      if (reports) Object.assign(reports, { furtherKeys: [], listedNode: undefined });
    }
    // Reading the status dates it.
    void this.status;
    // A join or a removal changes the nodes' indices.
    ui.selection = { ...ui.selection, node: ring.run.nodeIndex(this.#openName) };
    clearTimeout(this.#expiry);
    // Arrows expire even if no node reports again.
    if (ring.exchanges.recent.length > 0)
      this.#expiry = setTimeout(() => ring.update(), ARROW_MS + 1);
    if (!this.ring.hasBoard) return;
    this.#otherKeys.update();
    this.#notePlacements();
  }

  #notePlacements(): void {
    const { snap } = this.run;
    const { views } = this.ring.stage;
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
}
