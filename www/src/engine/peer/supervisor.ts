/**
 * Runs one node in a worker of this page. A kill terminates the worker; until the restart, the
 * supervisor answers observers in the node's name.
 */

import { Links, NO_NODE } from '../../../shared/links/links';
import { Agent } from '../../../shared/observer/agent';
import { type FaultState, Faults } from '../../../shared/observer/faults';
import type { NodeZones } from '../../../shared/zones';
import type { PeerState } from '../types';
import { Channels, randomId } from './channels';
import type { HoldBreak, HoldCommand, HoldParties, HoldStatus } from './hold';
import type { NodeOptions, Started, WorkerEvent } from './messages';
import { peerModule } from './module';
import { NodeWorker, TIMEOUT_SECONDS } from './node-worker';
import { StartQueue, TURN_MS, type Turn } from './start-queue';

export interface SupervisorEvents {
  /** A warning from the node, such as a damaged journal or a rejected connection. */
  log(line: string): void;
  /** The node has stopped for good, or could not be restarted. */
  failed(reason: string): void;
  /** Another tab has taken over the node's journal. The listener must stop the supervisor. */
  claimLost?(): void;
}

/** A node without a worker is down, or about to have one. */
export type NodeHoldStatus = HoldStatus | { is: 'down' | 'starting' };

/** This must be well below the time that another window waits for the node's lock. */
const SHUT_DOWN_MS = 500;

export class Supervisor {
  /** Known once the node has started. */
  started: Started | null = null;
  readonly #options: NodeOptions;
  readonly #events: SupervisorEvents;
  readonly #queue: StartQueue;
  #turn: Turn | undefined;
  #worker: NodeWorker | null = null;
  #isQueued = false;
  #spawnedAt = -Infinity;
  /** Stops answering for the killed node. */
  #stopStandingIn: (() => void) | null = null;
  #isStopped = false;
  #life: 'starting' | 'up' | 'down' = 'starting';
  /** The hold that the node is part of. It outlasts a kill, so that the next worker starts held. */
  #hold: { parties: HoldParties; onBreak(reason: HoldBreak): void } | null = null;

  /** The nodes of one tab share a `queue`. */
  constructor(options: NodeOptions, events: SupervisorEvents, queue = new StartQueue()) {
    this.#queue = queue;
    this.#options = options;
    this.#events = events;
  }

  /** Whether the worker waits for its turn, or has had too little time to connect. */
  get isStarting(): boolean {
    return this.#isQueued || performance.now() < this.#spawnedAt + TURN_MS;
  }

  async start(): Promise<void> {
    await this.#spawn(this.#options);
  }

  /** Returns everything that the node stores, or null while it is not running. */
  async state(): Promise<PeerState | null> {
    return (await this.#worker?.call('state', null).catch(() => null)) ?? null;
  }

  /** `onBreak` is called if the worker ends the hold by itself. */
  beginHold(parties: HoldParties, onBreak: (reason: HoldBreak) => void): Promise<NodeHoldStatus> {
    this.#hold = { parties, onBreak };
    return this.hold({ do: 'begin', parties });
  }

  async hold(command: HoldCommand): Promise<NodeHoldStatus> {
    if (command.do === 'end') this.#hold = null;
    if (this.#life !== 'up') return { is: this.#life };
    // The call fails only if the worker is terminated first.
    return (await this.#worker?.call('hold', command).catch(() => null)) ?? { is: 'down' };
  }

  stop(): void {
    this.#isStopped = true;
    this.#terminate();
    this.#stopStandingIn?.();
  }

  /** Like `stop`, but a worker that responds may first finish an append to its journal. */
  async shutDown(): Promise<void> {
    this.#isStopped = true;
    const timer = setTimeout(() => this.#terminate(), SHUT_DOWN_MS);
    if (this.started) await this.#worker?.call('stop', null).catch(() => null);
    clearTimeout(timer);
    this.stop();
  }

  #terminate(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#life = 'down';
    this.#turn?.leave();
  }

  async #spawn(options: NodeOptions): Promise<void> {
    if (this.#isStopped) return;
    const id = randomId();
    this.#turn = this.#queue.enter(id);
    this.#isQueued = true;
    const { expectedLinks, earlier } = await this.#turn.begun;
    this.#isQueued = false;
    this.#spawnedAt = performance.now();
    if (this.#isStopped) throw new Error('the node was stopped before it could start');
    const worker = new NodeWorker(this.#onEvent);
    this.#worker = worker;
    const hold = this.#hold;
    this.started = await worker.callWithin(TIMEOUT_SECONDS.start, 'start', {
      ...options,
      expectedLinks,
      neighbours: { id, earlier },
      heldBy: hold?.parties,
      module: await peerModule(),
    });
    if (this.#worker !== worker) return;
    this.#life = 'up';
    if (hold && hold !== this.#hold) await worker.call('hold', { do: 'end' }).catch(() => null);
  }

  #onEvent = (event: WorkerEvent): void => {
    if (event.event === 'log') this.#events.log(event.line);
    else if (event.event === 'linked') this.#turn?.onLinked();
    else if (event.event === 'hold-broken') this.#hold?.onBreak(event.reason);
    else if (event.event === 'claim-lost') this.#events.claimLost?.();
    else if (event.event === 'fatal') this.#fail(event.reason);
    else if (event.state.killed) {
      this.#terminate();
      this.#standIn(event.state, event.members, event.zones);
    }
  };

  #fail(reason: string): void {
    if (this.#isStopped) return;
    this.stop();
    this.#events.failed(reason);
  }

  #standIn(killed: FaultState, formerMembers: string[], zones?: NodeZones): void {
    const { link, name, zone, config, hasLetterTokens } = this.#options;
    const id = this.started?.id ?? 0;
    let state = killed;
    const faults: Faults = new Faults(
      {
        kill: () => {
          this.#life = 'down';
        },
        erase: async () => void (await NodeWorker.once('erase', { link, names: [name] })),
        restart: () => {
          this.#life = 'starting';
          // In a task of its own, so that the observer's acknowledgement leaves first.
          setTimeout(() => {
            if (faults.isKilled || this.#stopStandingIn !== stop) return;
            stop();
            const former = { formerMembers, zones, hasLetterTokens };
            const restarted = this.#spawn({ link, name, zone, config, faults: state, ...former });
            restarted.catch((error: Error) => this.#fail(error.message));
          });
        },
        partition: () => undefined,
        store: (changed) => {
          state = changed;
        },
        log: this.#events.log,
      },
      // The disk counts as lost once it has been erased, and the kill lasts at least until then.
      { ...killed, killed: { until: Infinity, isDiskLost: false } },
    );
    const links: Links = new Links(
      {
        ...NO_NODE,
        node: () => id,
        envelope: (bytes, from) => agent.receive(bytes, from),
      },
      () => undefined,
    );
    const agent: Agent = new Agent(
      { name, runtime: 'worker', allowsFaults: false },
      {
        links,
        faults,
        id: () => id,
        running: () => null,
        request: async () => {
          return { request: 0, outcome: 'failed', error: 'the node was killed', definite: true };
        },
        remove: () => Promise.reject(new Error('the node was killed')),
        probe: () => Promise.reject(new Error('the node was killed')),
      },
    );
    const channels = new Channels(link, 'supervisor', links);
    if (this.#turn) channels.announceTermination(this.#turn.id);
    const stop = () => {
      this.#stopStandingIn = null;
      faults.stop();
      channels.close();
      links.close();
    };
    this.#stopStandingIn = stop;
    const forMs = Math.max(1, (killed.killed?.until ?? 0) - Date.now());
    faults
      .apply({ kind: killed.killed?.isDiskLost ? 'lose-disk' : 'kill', forMs })
      .catch((error: Error) => this.#events.log(`the journal was not erased: ${error.message}`));
  }
}
