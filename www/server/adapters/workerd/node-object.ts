/**
 * A node of a real ring in a Durable Object. Its journal is the object's SQLite.
 *
 * A sleeping node is only a journal, as after an eviction, so waking it is an ordinary start.
 */

import { DurableObject } from 'cloudflare:workers';
import type { RingSettings } from '../../../shared/generated/api.ts';
import { foundingAdvice, MEMBER_WAIT_MS } from '../../../shared/host/founding.ts';
import { type HostOptions, PeerHost } from '../../../shared/host/peerhost.ts';
import { CLOSE } from '../../../shared/links/link.ts';
import { encodeRejection } from '../../../shared/links/rejection.ts';
import type { FaultState } from '../../../shared/observer/faults.ts';
import type { Handshake, PeerOptions } from '../../../shared/peer.ts';
import { logIgnoredSetting, settingsIn } from '../../../shared/ring-settings.ts';
import { isTrap } from '../../../shared/trap.ts';
import { answered, hasSecret, notYet, Refusal } from '../../http/answer.ts';
import { checkOrigin } from '../../http/origins.ts';
import { ringApi } from '../../http/routes/api.ts';
import type { RingNode } from '../../http/service.ts';
import {
  ALTERNATIVES,
  AWAKE_PATH,
  addressOf,
  allowsFaults,
  type Env,
  nameOf,
  nodes,
  objectOf,
  origins,
  SETTINGS_PATH,
  SIBLING,
  secret,
  socketPath,
  storeMib,
  token,
  zones,
} from './env.ts';
import { firstFinding, PING_PATH, toFirstWorking } from './failover.ts';
import { Gathering } from './gathering.ts';
import { Handshakes } from './handshake.ts';
import { JournalTable } from './journal.ts';
import { ownModule } from './peer-module.ts';
import { SleepSchedule } from './sleep.ts';
import { dial, Socket } from './sockets.ts';

/** The storage key that lets a removed node pass requests on without waking. */
const HAS_LEFT = 'has-left';
/** The storage key of the injected faults, which outlast sleep and eviction. */
const FAULTS = 'faults';
/** The storage key of the members that a killed node knew, in case all their disks are erased. */
const FORMER = 'former-members';
/** The storage key of the time until which a node that fell asleep healthy counts as healthy. */
const HEALTHY_UNTIL = 'healthy-until';
const HEALTHY_MS = 3_600_000;

export class NodeObject extends DurableObject<Env> {
  /** None while the deployment does not list this node: then the object is a journal, no more. */
  readonly #name: string | undefined;
  readonly #siblings: string[];
  readonly #face: ReturnType<typeof ringApi>;
  readonly #schedule: SleepSchedule;
  readonly #handshakes: Handshakes;
  /** The authenticated sockets of tabs and external nodes. Some may have closed since. */
  #clients: Socket[] = [];
  /** The HTTP requests in progress. */
  #requests = 0;
  #host: PeerHost | null = null;
  #gathering: Gathering | null = null;
  #starting: Promise<PeerHost> | null = null;
  #startedAt = 0;
  /** Whether the last start failed. The siblings cause further attempts. */
  #hasFailedToStart = false;
  /** Whether the running node was not a member when it started. */
  #beganOutside = false;

  constructor(ctx: DurableObjectState, env: Env) {
    super(ctx, env);
    this.#name = nameOf(env, ctx.id);
    this.#siblings = nodes(env).filter((name) => name !== this.#name);
    this.#face = ringApi({
      ring: env.RING,
      secret: secret(env),
      node: () => this.#wake(),
      isKnownHealthy: () => this.#isKnownHealthy(),
      runtimeStatus: () => ({
        awake: { since_ms: this.#startedAt, until_ms: this.#schedule.deadline },
      }),
      origins: origins(env),
      hasDecodedHeaders: true,
      nonce: env.NONCE ?? null,
    });
    this.#schedule = new SleepSchedule(ctx, env, {
      name: this.#name,
      hasClients: () => this.#hasClients(),
      stop: () => this.#stop(),
    });
    this.#handshakes = new Handshakes({
      secret: secret(env),
      name: this.#name ?? '',
      onProved: (socket, handshake) => this.#onProved(socket, handshake),
      onRefused: () => {
        if (this.#host) this.#host.links.counters.sockets_refused += 1;
      },
    });
  }

  override async fetch(request: Request): Promise<Response> {
    const { pathname, searchParams } = new URL(request.url);
    if (pathname === AWAKE_PATH) {
      this.#schedule.adopt(Number(searchParams.get('until')));
      const host = await this.#started();
      const mayKnowRing = host.isKilled() && !this.#storedFaults()?.killed?.isDiskLost;
      return Response.json({ isMember: host.isMember() || mayKnowRing });
    }
    if (pathname === SETTINGS_PATH) return Response.json(await this.#ringSettings());
    if (pathname === PING_PATH) {
      this.ctx.storage.kv.get(HAS_LEFT);
      return new Response(null, { status: 204 });
    }
    const isSocket =
      pathname === `/rings/${this.env.RING}/socket` &&
      request.headers.get('Upgrade') === 'websocket';
    const alternatives = request.headers.get(ALTERNATIVES);
    // A killed node still accepts the sockets of observers.
    if (
      alternatives &&
      (this.#hasFailedToStart || (!isSocket && !(await this.#canServe(request, pathname))))
    ) {
      return toFirstWorking(request, this.env, alternatives.split(','));
    }
    if (isSocket) return answered(request, () => this.#accept(request));
    this.#requests += 1;
    try {
      return await this.#face(request, request.headers.get('CF-Connecting-IP') ?? '');
    } finally {
      this.#requests -= 1;
    }
  }

  /** Restarts a node that crashed while the ring was awake. */
  override async alarm(): Promise<void> {
    if (this.#name !== undefined && this.#schedule.isAwake()) await this.#started();
    await this.#schedule.setAlarm();
  }

  /** A node is also busy with its siblings' writes, which must not keep the ring awake. */
  #hasClients(): boolean {
    const isServing = this.#requests > 0 && this.#host?.isBusy() === true;
    return isServing || this.#clients.some(({ isOpen }) => isOpen);
  }

  /** Starts the node if the request may do that, while its body can still go to another. */
  async #canServe(request: Request, path: string): Promise<boolean> {
    if (this.#isUnavailable()) return false;
    if (this.#host) return true;
    const mayStart =
      path === '/health'
        ? !this.#isKnownHealthy()
        : hasSecret(request, secret(this.env), token(this.env));
    return (
      !mayStart ||
      this.#startForClient().then(
        () => true,
        () => false,
      )
    );
  }

  /** Whether the node has not joined, or was removed or killed. It does not start the node. */
  #isUnavailable(): boolean {
    if (this.#host) return !this.#host.isMember();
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
    const host = await this.#startForClient();
    return this.#gathering?.gather(host) ?? host;
  }

  async #startForClient(): Promise<PeerHost> {
    this.#schedule.renew();
    const host = await this.#started();
    // A slow start may have used up the time.
    this.#schedule.renew();
    return host;
  }

  async #accept(request: Request): Promise<Response> {
    checkOrigin(request, origins(this.env));
    const siblingDeadline = request.headers.get(SIBLING);
    const host = siblingDeadline === null ? null : await this.#startForSibling(siblingDeadline);
    const { 0: theirs, 1: ours } = new WebSocketPair();
    const socket = new Socket(ours);
    if (host) socket.attach(host.links);
    else this.#handshakes.add(socket);
    return new Response(null, { status: 101, webSocket: theirs });
  }

  async #startForSibling(deadline: string): Promise<PeerHost> {
    this.#schedule.adopt(Number(deadline));
    if (!this.#schedule.isAwake()) throw new Refusal(503, 'the ring is asleep');
    return this.#started();
  }

  /** A sleeping node starts only for a caller that has proved the secret. */
  #onProved(socket: Socket, handshake: Handshake): void {
    if (this.#host) this.#admit(socket, handshake, this.#host);
    else {
      this.#startForClient().then(
        (host) => this.#admit(socket, handshake, host),
        (error: Error) => {
          handshake.free();
          socket.wire.send(encodeRejection(error));
          socket.wire.close(CLOSE.later, 'the node failed to start');
        },
      );
    }
  }

  #admit(socket: Socket, handshake: Handshake, host: PeerHost): void {
    socket.attachProved(host.links, handshake);
    if (!socket.isOpen) return;
    this.#clients = [...this.#clients.filter(({ isOpen }) => isOpen), socket];
    this.#schedule.renew();
  }

  #started(): Promise<PeerHost> {
    this.#starting ??= this.#start().catch((thrown: unknown) => {
      this.#starting = null;
      if (!this.#hasFailedToStart)
        console.error(`${this.#name}: the node failed to start: ${thrown}`);
      this.#hasFailedToStart = true;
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
    const options = this.#options(name);
    const log = (line: string): void => console.error(`${name}: ${line}`);
    logIgnoredSetting(options.config, log);
    const host = await PeerHost.start({
      ring: env.RING,
      secret: secret(env),
      name,
      runtime: 'durable-object',
      allowsFaults: allowsFaults(env),
      siblingPaths: nodes(env).map((one) => socketPath(env, one)),
      faults: this.#storedFaults(),
      faultTarget: { store: (state) => ctx.storage.kv.put(FAULTS, state) },
      unavailable: notYet,
      ...ctx.storage.kv.get<Pick<HostOptions, 'formerMembers' | 'formerZones'>>(FORMER),
      onKilled: (former) => ctx.storage.kv.put(FORMER, former),
      founding: {
        hasSeeds: false,
        isSecretNew: false,
        founders: nodes(env),
        zones: zones(env),
        isFoundedElsewhere: () => this.#isFounded(),
      },
      make: async (journal) => {
        const peer = new Peer(JSON.stringify(options), journal);
        this.#beganOutside = !peer.isMember();
        if (peer.isMember()) {
          if (!this.#storedFaults()?.killed) ctx.storage.kv.delete(FORMER);
          return peer;
        }
        peer.free();
        // `CONFIG` need not repeat the settings that the ring has stored.
        const config = { ...(await this.#siblingSettings()), ...options.config };
        return new Peer(JSON.stringify({ ...options, config }), journal);
      },
      packets: Peer,
      journal: this.#journal(),
      connect: dial(env, () => this.#schedule.deadline),
      targets: this.#siblings.map((one) => ({ name: one, address: addressOf(env, one) })),
      onTrap: () => ctx.abort('the wasm module crashed'),
      log,
    });
    this.#host = host;
    this.#hasFailedToStart = false;
    if (name === nodes(env)[0] && host.needsFounding()) {
      const advise = () => host.needsFounding() && log(`no node has a ring. ${foundingAdvice()}`);
      // By then, a `ring init` that has woken the node has founded the ring.
      setTimeout(advise, 2 * MEMBER_WAIT_MS);
    }
    const ping = (sibling: string) => objectOf(env, sibling).fetch(`http://node${PING_PATH}`);
    this.#gathering = new Gathering(host, this.#siblings, ping);
    this.#startedAt = Date.now();
    this.#schedule.onStarted();
    return host;
  }

  #options(name: string): PeerOptions {
    const { env } = this;
    return {
      ring: env.RING,
      secret: secret(env),
      name,
      address: env.ADDRESS ? addressOf(env, name) : undefined,
      config: JSON.parse(env.CONFIG || '{}'),
      kept_mib_max: storeMib(env),
      zone: zones(env).get(name),
    };
  }

  #journal(): JournalTable {
    const { ctx } = this;
    return new JournalTable(ctx.storage, () => ctx.abort('the journal could not be written'));
  }

  /** Returns a member's settings. It does not start the node, which may be waiting for the asker. */
  async #ringSettings(): Promise<RingSettings | null> {
    const name = this.#name;
    if (this.#host?.isMember()) return settingsIn(this.#host.operator.status());
    const journal = this.#journal();
    if (name === undefined || this.#beganOutside || journal.isEmpty()) return null;
    const peer = new (ownModule())(JSON.stringify(this.#options(name)), await journal.load());
    const settings = peer.isMember() ? peer.settings() : null;
    peer.free();
    return settings;
  }

  #siblingSettings(): Promise<RingSettings | null> {
    return firstFinding(this.#siblings, async (name) => {
      const response = await objectOf(this.env, name).fetch(`http://node${SETTINGS_PATH}`);
      return response.json<RingSettings | null>();
    });
  }

  /** Whether a sibling is in the ring already: this node may be new at the head of the list. */
  async #isFounded(): Promise<boolean> {
    this.#schedule.renew();
    const responses = this.#schedule.announce();
    await Promise.allSettled(responses);
    const isMember = async (response: Promise<Response>) =>
      (await (await response).json<{ isMember: boolean }>()).isMember;
    const isFounded = await firstFinding(responses, isMember).catch((error: unknown) => {
      throw notYet(`another node may have the ring, but does not respond: ${error}`);
    });
    return isFounded ?? false;
  }

  #stop(): void {
    const { ctx } = this;
    const host = this.#host;
    ctx.storage.kv.put(HEALTHY_UNTIL, this.#isKnownHealthy() ? Date.now() + HEALTHY_MS : 0);
    if (host?.hasLeft()) ctx.storage.kv.put(HAS_LEFT, true);
    this.#host = null;
    this.#gathering = null;
    this.#starting = null;
    this.#beganOutside = false;
    this.#clients = [];
    if (host) ctx.waitUntil(host.stop());
  }
}
