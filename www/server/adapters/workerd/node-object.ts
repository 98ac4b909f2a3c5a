/**
 * A node of a real ring in a Durable Object. Its journal is the object's SQLite.
 *
 * A ring that nobody has asked for a while goes to sleep: all its nodes here at the same moment, so
 * that none of them misses another. To sleep is to be no more than a journal, as after an eviction,
 * so to wake is to start. An alarm brings back a node that ended while the ring was awake.
 */

import { DurableObject } from 'cloudflare:workers';
import module from '../../../pkg/dynamo_peer_bg.wasm';
import { instance } from '../../../pkg/dynamo_peer_each.js';
import type { RingStatus } from '../../../shared/generated/api.ts';
import { guarded } from '../../../shared/guard.ts';
import { PeerHost } from '../../../shared/host/peerhost.ts';
import type { Link } from '../../../shared/links/link.ts';
import type { FaultState } from '../../../shared/observer/faults.ts';
import type { PeerClass } from '../../../shared/peer.ts';
import { isTrap } from '../../../shared/trap.ts';
import { answered, notYet, Refusal } from '../../http/answer.ts';
import { withGracePeriod } from '../../http/grace-period.ts';
import { checkOrigin } from '../../http/origins.ts';
import { ringApi } from '../../http/routes/api.ts';
import type { RingNode } from '../../http/service.ts';
import {
  ALTERNATIVES,
  AWAKE_PATH,
  addressOf,
  alarmMs,
  allowsFaults,
  awakeMs,
  type Env,
  graceMs,
  nameOf,
  nodes,
  objectOf,
  origins,
  SIBLING,
  secret,
  socketPath,
  storeMib,
} from './env.ts';
import { JournalTable } from './journal.ts';
import { bytesOf, close, dial, wireOf } from './sockets.ts';

/** The siblings are told that the ring is asked no more often than this. */
const TOLD_MS = 5_000;
/** Whatever a node was started for, it stays awake so long. */
const AT_LEAST_MS = 10_000;
/** A request that wakes the ring waits so long for the others. */
const GATHER_MS = 1_000;
/** Sockets of clients and of nodes elsewhere; while one is open the ring stays awake. */
const GUEST = 'guest';
/** The storage key that lets a removed node pass requests on without waking. */
const HAS_LEFT = 'has-left';
/** The storage key of the injected faults, which outlast sleep and eviction. */
const FAULTS = 'faults';
/** The storage key of the time until which a node that fell asleep healthy counts as healthy. */
const HEALTHY_UNTIL = 'healthy-until';
const HEALTHY_MS = 3_600_000;

export class NodeObject extends DurableObject<Env> {
  /** None while the deployment does not list this node: then the object is a journal, no more. */
  readonly #name: string | undefined;
  readonly #siblings: string[];
  readonly #face: ReturnType<typeof ringApi>;
  readonly #links = new WeakMap<WebSocket, Link>();
  #host: PeerHost | null = null;
  /** The host with a grace period, if it started on empty storage. */
  #graced: RingNode | null = null;
  #starting: Promise<PeerHost> | null = null;
  #startedAt = 0;
  #awakeUntil = 0;
  #told = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(ctx: DurableObjectState, env: Env) {
    super(ctx, env);
    this.#name = nameOf(env, ctx.id);
    this.#siblings = nodes(env).filter((name) => name !== this.#name);
    this.#face = ringApi({
      ring: env.RING,
      secret: secret(env),
      node: () => this.#wake(),
      isKnownHealthy: () => this.#isKnownHealthy(),
      runtimeStatus: () => ({ awake: { since_ms: this.#startedAt, until_ms: this.#awakeUntil } }),
      origins: origins(env),
      hasDecodedHeaders: true,
    });
    ctx.storage.sql.exec('CREATE TABLE IF NOT EXISTS awake (id INTEGER PRIMARY KEY, until REAL)');
    for (const { until } of ctx.storage.sql.exec<{ until: number }>('SELECT until FROM awake')) {
      this.#awakeUntil = until;
    }
  }

  override async fetch(request: Request): Promise<Response> {
    const { pathname, searchParams } = new URL(request.url);
    // Only from a sibling: the gateway does not forward this path.
    if (pathname === AWAKE_PATH) {
      this.#stay(Number(searchParams.get('until')));
      const host = await this.#started();
      return Response.json({ isMember: host.isMember() || host.isKilled() });
    }
    const isSocket = pathname === `/rings/${this.env.RING}/socket`;
    if (isSocket && request.headers.get('Upgrade') === 'websocket') {
      return answered(request, () => this.#accept(request));
    }
    const [alternative, ...others] = request.headers.get(ALTERNATIVES)?.split(',') ?? [];
    if (alternative && this.#isUnavailable()) {
      const forwarded = new Request(request);
      forwarded.headers.set(ALTERNATIVES, others.join());
      return objectOf(this.env, alternative).fetch(forwarded);
    }
    return this.#face(request, request.headers.get('CF-Connecting-IP') ?? '');
  }

  override async webSocketMessage(socket: WebSocket, data: ArrayBuffer | string): Promise<void> {
    const host = await this.#started();
    const link = this.#links.get(socket);
    if (link) guarded(link.wire, () => host.links.message(link, bytesOf(data)))();
  }

  override webSocketClose(socket: WebSocket, code: number, reason: string): void {
    const link = this.#links.get(socket);
    if (link) this.#host?.links.closed(link, code);
    close(socket, code, reason);
  }

  override webSocketError(socket: WebSocket): void {
    const link = this.#links.get(socket);
    if (link) this.#host?.links.closed(link);
  }

  override async alarm(): Promise<void> {
    const isAwake = () => this.#name !== undefined && Date.now() < this.#awakeUntil;
    if (isAwake()) await this.#started();
    if (isAwake()) await this.ctx.storage.setAlarm(Date.now() + alarmMs(this.env));
  }

  /** Whether the node was removed or killed. It answers without starting the node. */
  #isUnavailable(): boolean {
    if (this.#host) return this.#host.hasLeft() || this.#host.isKilled();
    const killedUntil = this.#storedFaults()?.killed?.until ?? 0;
    return killedUntil > Date.now() || this.ctx.storage.kv.get(HAS_LEFT) === true;
  }

  /** Anybody may check the health, and an awake ring costs money. */
  #isKnownHealthy(): boolean {
    if (this.#host) return this.#host.isRunning() && !this.#host.operator.status().problem;
    return Date.now() < (this.ctx.storage.kv.get<number>(HEALTHY_UNTIL) ?? 0);
  }

  #storedFaults(): FaultState | undefined {
    return allowsFaults(this.env) ? this.ctx.storage.kv.get<FaultState>(FAULTS) : undefined;
  }

  /** Wakes the whole ring and returns this node. */
  async #wake(): Promise<RingNode> {
    this.#stir();
    const host = await this.#started();
    await this.#gathered(host);
    return this.#graced ?? host;
  }

  async #accept(request: Request): Promise<Response> {
    checkOrigin(request, origins(this.env));
    const host = await this.#started();
    const { 0: theirs, 1: ours } = new WebSocketPair();
    this.ctx.acceptWebSocket(ours, request.headers.has(SIBLING) ? [] : [GUEST]);
    const link = host.links.add(wireOf(ours));
    if (link) this.#links.set(ours, link);
    return new Response(null, { status: 101, webSocket: theirs });
  }

  #started(): Promise<PeerHost> {
    this.#starting ??= this.#start().catch((thrown: unknown) => {
      this.#starting = null;
      if (thrown instanceof Refusal || isTrap(thrown)) throw thrown;
      // Of the settings, or of a journal that is not for them.
      const why = thrown instanceof Error ? thrown.message : String(thrown);
      const more = { definite: true, needed: 0, reached: 0 };
      throw new Refusal(503, `the node failed to start: ${why}`, {}, more);
    });
    return this.#starting;
  }

  async #start(): Promise<PeerHost> {
    const { env, ctx } = this;
    const name = this.#name;
    if (name === undefined) {
      throw new Refusal(503, `this node is not in the ring’s node list: ${nodes(env).join(', ')}`);
    }
    const Peer = ownModule();
    const options = {
      ring: env.RING,
      secret: secret(env),
      name,
      address: env.ADDRESS ? addressOf(env, name) : undefined,
      config: JSON.parse(env.CONFIG || '{}'),
      kept_mib_max: storeMib(env),
    };
    let isNew = false;
    const host = await PeerHost.start({
      ...{ ring: env.RING, secret: secret(env), name, runtime: 'durable-object' },
      allowsFaults: allowsFaults(env),
      siblingPaths: nodes(env).map((one) => socketPath(env, one)),
      faults: this.#storedFaults(),
      faultTarget: { store: (state) => ctx.storage.kv.put(FAULTS, state) },
      unavailable: notYet,
      make: async (journal, mayFound) => {
        isNew = journal.length === 0;
        const peer = new Peer(JSON.stringify(options), journal);
        const isFirst = mayFound && name === nodes(env)[0];
        if (!isFirst || peer.isMember() || (await this.#isFounded())) return peer;
        peer.free();
        return Peer.withFounders(JSON.stringify({ ...options, found: true }), journal, nodes(env));
      },
      packets: Peer,
      journal: new JournalTable(ctx.storage, () => ctx.abort('the journal could not be written')),
      connect: dial(env),
      targets: this.#siblings.map((one) => ({ name: one, address: addressOf(env, one) })),
      onTrap: () => ctx.abort('the wasm module crashed'),
      log: (line) => console.error(`${name}: ${line}`),
    });
    this.#host = host;
    const isUncontacted = ({ members }: RingStatus) =>
      members.every((member) => nodes(env).includes(member.name));
    this.#graced = isNew ? withGracePeriod(host, isUncontacted, graceMs(env)) : null;
    this.#startedAt = Date.now();
    // Sockets of a node that is no more: what was greeted over them is forgotten.
    for (const socket of ctx.getWebSockets()) {
      if (!this.#links.has(socket)) close(socket, 1001, 'the node has restarted');
    }
    this.#stay(this.#startedAt + AT_LEAST_MS);
    this.#watch();
    return host;
  }

  /** Whether a sibling is in the ring already: this node may be new at the head of the list. */
  async #isFounded(): Promise<boolean> {
    const asked = this.#siblings.map(async (name) => {
      const answer = await objectOf(this.env, name).fetch(`http://node${AWAKE_PATH}`);
      return answer.json<{ isMember: boolean }>();
    });
    return (await Promise.all(asked)).some(({ isMember }) => isMember);
  }

  /** Waits, for a while after the start only, until the siblings are there. */
  async #gathered(host: PeerHost): Promise<void> {
    const isHere = () => host.isMember() && host.links.nodes().length >= this.#siblings.length;
    while (!isHere() && Date.now() < this.#startedAt + GATHER_MS) await sleep(20);
  }

  /** Somebody asks the ring: it stays awake, all of it, and to the same moment. */
  #stir(): void {
    const now = Date.now();
    if (now < this.#told + TOLD_MS) return;
    this.#told = now;
    const until = now + awakeMs(this.env);
    this.#stay(until);
    const call = `http://node${AWAKE_PATH}?until=${until}`;
    const told = this.#siblings.map((name) => objectOf(this.env, name).fetch(call));
    this.ctx.waitUntil(Promise.allSettled(told));
  }

  #stay(until: number): void {
    if (!(until > this.#awakeUntil)) return;
    this.#awakeUntil = until;
    this.ctx.storage.sql.exec('INSERT OR REPLACE INTO awake (id, until) VALUES (1, ?)', until);
    if (this.#host) this.#watch();
  }

  #watch(): void {
    const now = Date.now();
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#rest(), Math.max(0, this.#awakeUntil - now));
    void this.ctx.storage.setAlarm(now + alarmMs(this.env));
  }

  /** Goes to sleep, if nobody is there who would be missed. */
  #rest(): void {
    const { ctx } = this;
    const isAsked = this.#host?.isBusy() || ctx.getWebSockets(GUEST).length > 0;
    if (isAsked) {
      this.#stir();
      this.#stay(Date.now() + AT_LEAST_MS);
      return;
    }
    const host = this.#host;
    ctx.storage.kv.put(HEALTHY_UNTIL, this.#isKnownHealthy() ? Date.now() + HEALTHY_MS : 0);
    if (host?.hasLeft()) ctx.storage.kv.put(HAS_LEFT, true);
    this.#host = null;
    this.#graced = null;
    this.#starting = null;
    ctx.waitUntil(Promise.all([host?.stop(), ctx.storage.deleteAlarm()]));
  }
}

/**
 * Objects of one deployment may share an isolate. A trap leaves the memory of a module in no known
 * state, so each has one of its own, and a new one with each start.
 */
function ownModule(): PeerClass {
  const { initSync, Peer } = instance();
  initSync({ module });
  // The generated types say no more of what `pump` gives than that it is an object.
  return Peer as unknown as PeerClass;
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
