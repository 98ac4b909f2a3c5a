/**
 * Holds the node of a worker between messages, at the request of the page that runs it.
 *
 *                 begin
 *    running ────────────▶ held ──▶ release   some of the waiting packets leave
 *       ▲                   │   ──▶ deliver   the node handles some of the packets that have arrived
 *       │                   │   ──▶ advance   the clock moves, and due timers run
 *       └───────────────────┘
 *         end, the lease expires, the queue is full, or a stranger makes contact
 *
 * While the node is held, its clock stands still, and the packets of requests and handoffs wait
 * twice: before they leave, and after they have arrived. A packet in mid-air thus waits at its
 * receiver, so it outlives its sender, dies with its receiver, and has passed a later partition.
 * Background packets pass, so that no node suspects another when the clocks advance. The node
 * cannot tell a hold from a fast network. The end of a hold loses nothing: all packets go on.
 *
 * The wall clock runs on, so after a minute the node assumes that its machine was suspended. It then
 * probes a member before it sends it a repair. Probes are background packets, so the repair follows.
 */

import { Peer } from '../../../pkg/dynamo_peer.js';
import type { PacketMessage } from '../../../shared/generated/api';
import type { StoppableClock } from '../../../shared/host/clock';
import type { Gate, PeerHost } from '../../../shared/host/peerhost';
import type { PacketCounts } from '../../../shared/links/link';
import { Watchers } from '../../../shared/observer/watchers';

/** The ids of those who take part in a hold. Everybody else is a stranger. */
export interface HoldParties {
  observer: number;
  nodes: number[];
}

/** Every command but `end` renews the lease. */
export type HoldCommand =
  | { do: 'begin'; parties: HoldParties }
  | { do: 'renew' | 'end' }
  | { do: 'release' | 'deliver'; packets: number[] }
  | { do: 'advance'; ms: number };

export interface WaitingPacket {
  id: number;
  to: number;
  messages: PacketMessage[];
}

export type ArrivedPacket = Omit<WaitingPacket, 'to'>;

export interface HeldStatus {
  is: 'held';
  /** Whether the node will do nothing until a packet arrives, or its clock advances. */
  isIdle: boolean;
  waiting: WaitingPacket[];
  arrived: ArrivedPacket[];
  nextTimerMs: number;
  /** For each linked node. */
  counts: Record<number, PacketCounts>;
}

export type HoldStatus = HeldStatus | { is: 'running' };

/** Why a worker has ended a hold by itself. */
export type HoldBreak = 'lease' | 'overflow' | 'stranger';

interface Held {
  is: 'held';
  parties: HoldParties;
  queue: (WaitingPacket & { bytes: Uint8Array })[];
  inbox: (ArrivedPacket & { bytes: Uint8Array })[];
  /** Counts the lease down in ticks, so that a suspended browser uses up none of it. */
  ticker: ReturnType<typeof setInterval>;
  leaseMs: number;
}

/** The timers of a hidden page may run only once a minute. */
export const LEASE_MS = 70_000;
const TICK_MS = 1_000;
/** After a hold, its observer stays connected for this long, so that it gets the response. */
const RESPONSE_MS = 5_000;
/** A request has at most a few packets for each replica. */
export const QUEUE_MAX = 128;

export class Hold implements Gate {
  readonly #clock: StoppableClock;
  readonly #onBreak: (reason: HoldBreak) => void;
  #host: PeerHost | undefined;
  #state: { is: 'running' } | Held = { is: 'running' };
  #nextPacket = 0;
  #ended = { observer: -1, at: -Infinity };
  readonly #watchers = new Watchers();

  constructor(clock: StoppableClock, onBreak: (reason: HoldBreak) => void) {
    this.#clock = clock;
    this.#onBreak = onBreak;
  }

  /** A hold may begin before the host exists, so that a restarted node never runs freely. */
  attach(host: PeerHost): void {
    this.#host = host;
  }

  run(command: HoldCommand): HoldStatus {
    if (command.do === 'begin') this.#begin(command.parties);
    else if (command.do === 'end') this.#end();
    const state = this.#state;
    if (state.is === 'running') return state;
    state.leaseMs = LEASE_MS;
    if (command.do === 'release') this.#release(state, ({ id }) => command.packets.includes(id));
    else if (command.do === 'deliver')
      this.#deliver(state, ({ id }) => command.packets.includes(id));
    else if (command.do === 'advance') this.#clock.advance(command.ms);
    return {
      is: 'held',
      isIdle: this.#host?.isIdle() ?? false,
      waiting: state.queue.map(({ id, to, messages }) => ({ id, to, messages })),
      arrived: state.inbox.map(({ id, messages }) => ({ id, messages })),
      nextTimerMs: this.#clock.nextTimerMs,
      counts: this.#host?.links.packetCounts() ?? {},
    };
  }

  detains(to: number, bytes: Uint8Array): boolean {
    const state = this.#state;
    if (state.is === 'running') return false;
    const messages = Peer.describe(bytes);
    if (messages.length === 0) return false;
    if (state.queue.length === QUEUE_MAX) {
      this.#break('overflow');
      return false;
    }
    state.queue.push({ id: this.#nextPacket++, to, messages, bytes });
    return true;
  }

  intercepts(bytes: Uint8Array): boolean {
    const state = this.#state;
    if (state.is === 'running') return false;
    const isStranger = !state.parties.nodes.includes(Peer.sender(bytes) ?? -1);
    if (isStranger || state.inbox.length === QUEUE_MAX) {
      this.#break(isStranger ? 'stranger' : 'overflow');
      return false;
    }
    const messages = Peer.describe(bytes);
    if (messages.length > 0) state.inbox.push({ id: this.#nextPacket++, messages, bytes });
    return messages.length > 0;
  }

  /** A hidden page does not poll, but it still waits for the response to its request. */
  keepsObserver(id: number): boolean {
    if (this.#state.is === 'held') return id === this.#state.parties.observer;
    return id === this.#ended.observer && Date.now() < this.#ended.at + RESPONSE_MS;
  }

  onObserver(id: number): void {
    this.#watchers.hear(id);
    if (this.#state.is === 'held' && id !== this.#state.parties.observer) this.#break('stranger');
  }

  /** It refuses while a stranger is watching, whose next poll would end the hold anyway. */
  #begin(parties: HoldParties): void {
    if (this.#state.is === 'held' || this.#watchers.hasOtherThan(parties.observer)) return;
    const ticker = setInterval(this.#onTick, TICK_MS);
    this.#state = { is: 'held', parties, queue: [], inbox: [], ticker, leaseMs: LEASE_MS };
    this.#clock.stop();
  }

  #onTick = (): void => {
    if (this.#state.is === 'running') return;
    this.#state.leaseMs -= TICK_MS;
    if (this.#state.leaseMs <= 0) this.#break('lease');
  };

  #release(state: Held, isChosen: (packet: WaitingPacket) => boolean): void {
    const chosen = state.queue.filter(isChosen);
    state.queue = state.queue.filter((packet) => !isChosen(packet));
    for (const { to, bytes } of chosen) this.#host?.links.send(to, bytes);
  }

  #deliver(state: Held, isChosen: (packet: ArrivedPacket) => boolean): void {
    const chosen = state.inbox.filter(isChosen);
    state.inbox = state.inbox.filter((packet) => !isChosen(packet));
    for (const { bytes } of chosen) if (this.#host?.isRunning()) this.#host.receive(bytes);
  }

  #end(): void {
    const state = this.#state;
    if (state.is === 'running') return;
    this.#state = { is: 'running' };
    this.#ended = { observer: state.parties.observer, at: Date.now() };
    clearInterval(state.ticker);
    this.#deliver(state, () => true);
    this.#release(state, () => true);
    this.#clock.resume();
  }

  #break(reason: HoldBreak): void {
    this.#end();
    this.#onBreak(reason);
  }
}
