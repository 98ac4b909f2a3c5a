/** The port of the simulated run. */

import { type Command, changesMembership, ROUNDING_MS, startsClients } from '../../engine/actions';
import { replicasIn } from '../../engine/members';
import type { Question, Snapshot } from '../../engine/protocol';
import type { Batches, GossipTrace, KeyView, OpKind, OpView, Ring } from '../../engine/types';
import type { App } from '../../state/app';
import { pauseOf } from '../../state/board-value';
import { EXCHANGE_MS } from '../../state/detection';
import { ALL_FAULTS } from '../../state/faults';
import { isWhiteboard } from '../../state/layout';
import { obstacleTo } from '../../state/obstacles';
import { isOfWorkload } from '../../state/request-names';
import type {
  Abilities,
  KeyChange,
  KnownHeartbeat,
  Receipt,
  RingExchange,
  RingPort,
  RingRequest,
} from '../../state/ring-port';
import { isShop, nodeCount, ONE_TOKEN_MAX, SHOP, withPlacement } from '../../state/shop/scenario';
import type { Offer, ShopSituation } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import { openShop, replay } from '../../state/shop-runs';
import { toDemonstration } from '../../state/teaching';
import { typedPosition } from '../../state/typed-position';
import { actionsSoFar } from '../../state/whiteboard-runs';
import { hasNumbers } from '../../ui/ring/numbers';
import { SMALL_RING } from '../../ui/tint';
import { SimulatedClock } from './clock';
import { SimulatedGossip } from './gossip';
import { SimulatedHistory } from './history';
import { Lookup } from './lookup';
import { offersFor, undosFor } from './repairs';
import { situationOf } from './situation';

/** A direct request is checked once in this time. */
const STEP_MS = 100;
/** While time passes, the table of heartbeats is read once in this time. */
const HEARTBEATS_MS = 1000;
const KINDS: readonly OpKind[] = ['put', 'get', 'delete'];

const questionName = (key: string): string => `key ${key}`;

/** By run, because the page's parts hold different copies of the app. */
const ports = new WeakMap<App['run'], SimulatedPort>();

/** Returns the one port of a page, whichever screen asks first. */
export function simulatedPort(app: App): SimulatedPort {
  const port = ports.get(app.run) ?? new SimulatedPort(app);
  ports.set(app.run, port);
  return port;
}

function placementOffer(app: App): Offer | undefined {
  const { config = {} } = app.run.source;
  const isVirtual = !config.hash_space;
  const act = () => app.ui.guard(replay(app, withPlacement(config, !isVirtual)));
  const label = isVirtual ? 'Use one token per node' : 'Use virtual nodes';
  return nodeCount(config) > ONE_TOKEN_MAX ? undefined : { label, act };
}

export class SimulatedPort implements RingPort {
  readonly faults = ALL_FAULTS;
  readonly clock: SimulatedClock;
  readonly gossip: SimulatedGossip;
  readonly can: Abilities;
  readonly #history: SimulatedHistory;
  readonly #heartbeats: Lookup<Map<string, KnownHeartbeat>>;
  readonly #formerReplicas: Lookup<Map<string, string[]>>;
  watched: readonly string[] = [];
  #receipts: { snap: Snapshot | null; all: Receipt[] } = { snap: null, all: [] };

  constructor(private readonly app: App) {
    const { run, ui, playback } = app;
    this.clock = new SimulatedClock(app);
    this.gossip = new SimulatedGossip(app);
    this.can = {
      cutOneWay: true,
      setTraffic: true,
      countReads: true,
      clock: {
        isPlaying: () => playback.player.playing,
        hasEnded: () => run.frame.now >= run.frame.until,
        play: () => playback.play(),
        pass: (ms) => playback.seek(Math.min(run.frame.now + ms, playback.limit)).catch(ui.say),
      },
      openShopOf: (nodes) => openShop(app, withPlacement(SHOP.config ?? {}, false, nodes)),
      switchPlacement: () => placementOffer(app),
    };
    this.#history = new SimulatedHistory(app);
    this.#heartbeats = new Lookup(ui);
    this.#formerReplicas = new Lookup(ui);
    const { questions } = ui;
    ui.questions = () => ({ ...questions(), ...this.#questions() });
  }

  /** Undo and a replay would drop the later script of an example or a lesson. */
  get history(): SimulatedHistory | undefined {
    return isWhiteboard(this.app) ? this.#history : undefined;
  }

  get startOver(): (() => Promise<void>) | undefined {
    const { run, ui } = this.app;
    if (run.subject.kind === 'demonstration') return () => ui.go(toDemonstration());
    if (isShop(run)) return () => openShop(this.app);
    return undefined;
  }

  get run(): App['run'] {
    return this.app.run;
  }

  get ui(): App['ui'] {
    return this.app.ui;
  }

  async show(key: string): Promise<void> {
    const { ui, session, excursions } = this.app;
    // A replay hides the later requests, whose context the next write needs.
    if (key && excursions.isEndedBy('command')) await excursions.end();
    if (key) ui.select({ tab: 'key', key });
    else ui.unselect();
    await session.pull();
  }

  watch(keys: readonly string[]): void {
    const isKnown = keys.every((key) => this.watched.includes(key));
    if (keys.length + this.watched.length > 0) this.ui.wanted = [...keys];
    this.watched = keys;
    if (!isKnown) void this.app.session.pull();
  }

  #questions(): Record<string, Question> {
    const keys = this.watched.map((key) => [questionName(key), ['key', key]]);
    const changes: Question = ['copyChanges', this.watched];
    return { ...Object.fromEntries(keys), copyChanges: changes, batches: ['batches'] };
  }

  get copyChanges(): KeyChange[] {
    const nameOf = (node: number | null) => (node === null ? undefined : this.run.nodeName(node));
    return (this.run.snap?.answers?.copyChanges ?? []).map((change) => ({
      key: change.key,
      at_ms: change.at_ms,
      node: this.run.nodeName(change.node),
      hintFor: nameOf(change.hint_for),
      reason: change.reason,
      peer: nameOf(change.peer),
      isRemoved: change.is_removed,
      isRefill: change.is_refill,
      range: change.range ?? undefined,
    }));
  }

  showExchange = async ({ key, peer = '', at_ms }: KeyChange): Promise<void> => {
    const { playback, run, ui } = this.app;
    await playback.pause();
    await playback.seek(at_ms - ROUNDING_MS);
    // The view compares the selected node with a replica that differs from it.
    ui.select({ tab: 'key', key, node: run.nodeIndex(peer) });
    await ui.go({ view: 'merkle' });
  };

  get batches(): Batches | undefined {
    return this.run.snap?.answers?.batches;
  }

  get hasManyKeys(): boolean {
    return Boolean(this.batches?.fills.length) || this.run.actions.some(startsClients);
  }

  keysStoredOn(node: string): number {
    return this.run.frame.nodeKeys(this.run.nodeIndex(node));
  }

  viewOf(key: string): KeyView | undefined {
    const { snap } = this.run;
    if (snap?.key?.key === key) return snap.key;
    return (snap?.answers as Record<string, KeyView> | undefined)?.[questionName(key)];
  }

  get hasUnwatchedKeys(): boolean {
    return Object.values(this.run.snap?.state.nodes ?? {}).some(({ keys = {} }) =>
      Object.keys(keys).some((key) => !this.watched.includes(key)),
    );
  }

  async replicasOf(key: string): Promise<string[]> {
    const view = await this.app.session.ask('read', { question: ['key', key] });
    return this.run.snap ? replicasIn(this.run.snap.ring, view as KeyView) : [];
  }

  get requests(): readonly OpView[] {
    return this.run.snap?.ops.filter(({ id }) => !isOfWorkload(id)) ?? [];
  }

  get receipts(): readonly Receipt[] {
    const { snap } = this.run;
    if (snap && snap !== this.#receipts.snap)
      this.#receipts = { snap, all: [...this.requests, ...this.#olderReceipts(snap)] };
    return this.#receipts.all;
  }

  /** A snapshot describes only the newest requests. The script has the clients of the others. */
  #olderReceipts({ ops, state }: Snapshot): Receipt[] {
    if (Object.keys(state.ops ?? {}).length <= ops.length && !state.load) return [];
    const recent = new Set(ops.map(({ id }) => id));
    return (actionsSoFar(this.run) as Command[]).toReversed().flatMap((entry) =>
      KINDS.flatMap((kind) => {
        const id = entry[kind]?.as;
        const op = id && !recent.has(id) && state.ops?.[id];
        if (!op) return [];
        const { key, outcome, versions = [] } = op;
        return { id, client: entry[kind]?.client ?? undefined, kind, key, outcome, versions };
      }),
    );
  }

  get exchanges(): RingExchange[] {
    const { marks, frame } = this.run;
    return marks
      .slice(marks.findLastIndex(({ at_ms }) => frame.now - at_ms >= EXCHANGE_MS) + 1)
      .filter(({ kind }) => kind === 'gossip')
      .map(({ id, node = -1, peer = -1, at_ms }) => ({
        id,
        from: this.run.nodeName(node),
        to: this.run.nodeName(peer),
        age_ms: frame.now - at_ms,
      }));
  }

  get heartbeats(): ReadonlyMap<string, KnownHeartbeat> | undefined {
    const { snap, epoch } = this.run;
    if (!snap?.node || snap.ring.nodes.length > SMALL_RING) return undefined;
    const { now, node, ring, actions } = snap;
    const moment = this.clock.pace.is === 'paused' ? now : Math.floor(now / HEARTBEATS_MS);
    const read = () => this.#readHeartbeats(ring, node.index, now);
    return this.#heartbeats.get(`${epoch} ${node.index} ${actions.length}`, read, moment);
  }

  /** A trace of the gossip about a node begins with the heartbeat that each node has of it. */
  async #readHeartbeats(ring: Ring, node: number, to_ms: number) {
    const { session } = this.app;
    const table = new Map<string, KnownHeartbeat>();
    for (const { name, index } of ring.nodes) {
      const start = ['traceGossip', index, to_ms] as const;
      let progress = await session.ask('replay', { slot: 'gossip', start, to_ms });
      while (progress.result === undefined)
        progress = await session.ask('replay', { slot: 'gossip', to_ms });
      const entries = (progress.result as GossipTrace | null)?.entries ?? [];
      const events = entries.filter((entry) => 'heartbeat' in entry);
      const news = events.findLast((one) => one.node === node && one.kind === 'heartbeat');
      if (news?.heartbeat.incarnation)
        table.set(name, { ...news.heartbeat, age_ms: to_ms - news.at_ms });
    }
    return table;
  }

  get formerReplicas(): ReadonlyMap<string, readonly string[]> | undefined {
    const change = this.run.actions.findLast(changesMembership);
    if (!change) return undefined;
    const keys = this.watched;
    const from_ms = Math.max(0, change.from_ms - ROUNDING_MS / 10);
    const read = async (): Promise<Map<string, string[]>> => {
      const views = keys.map((key) => ['key', key] as const);
      const questions = [['seek', from_ms], ['ring'], ...views] as const;
      const [, ring, ...answers] = await this.app.session.ask('peek', { from_ms, questions });
      return new Map(
        (answers as KeyView[]).map((view) => [view.key, replicasIn(ring as Ring, view)]),
      );
    };
    return this.#formerReplicas.get(JSON.stringify([this.run.epoch, from_ms, keys]), read);
  }

  get positionOf(): RingPort['positionOf'] {
    const { snap, labels } = this.run;
    return snap && hasNumbers(snap.ring, labels) ? (text) => this.#positionOf(text) : undefined;
  }

  async #positionOf(text: string): Promise<number> {
    const position = await typedPosition(this.app, text);
    const { low = position, high = position } = this.run.snap?.ring.hash_space ?? {};
    if (position < low || position > high)
      throw new Error(`This ring has the positions ${low} to ${high}. Type one of them.`);
    return position;
  }

  async send({ kind, quorum, isDirect, continues, ...request }: RingRequest): Promise<string> {
    const { app } = this;
    const command = { [kind]: { ...request, [kind === 'get' ? 'r' : 'w']: quorum } };
    if (isDirect) return this.#finished(await app.actions.command(command));
    const id = await this.#history.continuing(continues, () => this.#command([command]));
    // Without a timeline or a guide, nothing else would play the request.
    if (id && !app.ui.offers().timeline && !app.guide.isOpen) app.playback.play();
    return id;
  }

  /** A paused run advances just far enough for the response. */
  async #finished(id: string): Promise<string> {
    const { run, playback } = this.app;
    const isPending = () => this.requests.some((op) => op.id === id && op.outcome === 'pending');
    while (isPending() && run.frame.now < run.frame.until) {
      if (playback.player.playing) await new Promise((resolve) => setTimeout(resolve, STEP_MS));
      else await playback.seek(run.frame.now + STEP_MS);
    }
    return id;
  }

  async act(commands: readonly Command[]): Promise<void> {
    const obstacle = obstacleTo(this, commands);
    if (obstacle) this.ui.say(obstacle);
    else await this.#command(commands).catch(this.ui.say);
  }

  async #command([first, ...further]: readonly Command[]): Promise<string> {
    const { actions } = this.app;
    if (!first) return '';
    // In a lesson, a command may begin a detour.
    if (!isWhiteboard(this.app)) return actions.act(first, further);
    const id = await this.clock.perform(() => actions.command(first, further, 'visitor'));
    if (pauseOf(this.app)) this.clock.play();
    return id;
  }

  situation(): ShopSituation | null {
    return situationOf(this.run);
  }

  repairs(): Offer[] {
    const situation = this.situation();
    return situation ? offersFor(this.app, situation) : [];
  }

  undos(): Offer[] {
    const situation = this.situation();
    return situation ? undosFor(this.app, situation) : [];
  }

  resumeTraffic(): void {
    const { actions } = this.run;
    const { shop } = actions.findLast((action) => action.shop?.requests_per_second) ?? {};
    if (shop && shop !== shoppersOf(actions))
      void this.act([{ traffic: { requests_per_second: shop.requests_per_second } }]);
  }
}
