/**
 * Paces the simulated whiteboard: idle time is real time, requests and repairs are slowed, and the
 * wait for suspicions, or for a refill, is sped up. It decides when things are drawn, and never what happens.
 */

import {
  changesMembership,
  emptiedNodes,
  lastsAt,
  ROUNDING_MS,
  startsClients,
} from '../../engine/actions';
import { FIRST_LOAD_OP, isBackground } from '../../engine/frame';
import type { BeatView, LogEvent } from '../../engine/types';
import { isUnderWay } from '../../state/added-keys';
import type { App } from '../../state/app';
import { isWhiteboard } from '../../state/layout';
import { isOfWorkload } from '../../state/request-names';
import type { Pace, RingClock } from '../../state/ring-port';
import { REAL_TIME } from '../../state/shop/scenario';
import { SMALL_RING } from '../../ui/tint';
import { type Consequences, consequencesIn, type Flight } from './consequences';
import { Lookup } from './lookup';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback'>;

const SPEED_UP = 3;
/** Covers the failure detector's limit, with the time that a last heartbeat takes to spread. */
const AHEAD_MS = 20_000;
/** A refill compares with one peer every ten seconds. */
const REFILL_AHEAD_MS = 60_000;
const RECENT_EVENTS = 100;
const EVENTS_MAX = 20_000;
/** The player's longest frame, in seconds. No frame may pass the start of a flight. */
const FRAME_S = 0.25;
/** A hop goes on for this share of its time, in which the receivers write to their disks. */
const HOP_TAIL = 0.03;
const RATE_MIN = 0.5;
/** The transfers of many keys take dozens of hops, so each is shown for less time. */
const TRANSFER_HOP_S = 0.25;

const lengthOf = ([sent_ms, end_ms]: Flight): number => end_ms - sent_ms;

/** Returns the rate at which each of these flights takes at least so many seconds. */
const rateFor = (flights: readonly Flight[], seconds: number): number =>
  Math.min(REAL_TIME, Math.max(RATE_MIN, Math.min(...flights.map(lengthOf))) / seconds);

export class SimulatedClock implements RingClock {
  #pace: Pace = { is: 'steady' };
  /** A speed that is chosen on the timeline applies until the next action. */
  #isManual = false;
  #isPacing = false;
  /** How many actions are under way. */
  #actions = 0;
  readonly #consequences: Lookup<Consequences>;

  constructor(private readonly app: Deps) {
    const { ui, session, playback } = app;
    this.#consequences = new Lookup(ui);
    session.on('moved', this.#update);
    ui.on('change', this.#update);
    playback.on('rate', () => {
      this.#isManual = true;
    });
    ui.on('opened', () => {
      this.#isManual = false;
    });
  }

  get pace(): Pace {
    const { player, beats } = this.app.playback;
    return player.playing && !beats.isPlaying ? this.#pace : { is: 'paused' };
  }

  get rate(): number {
    const { player } = this.app.playback;
    return player.temporaryRate ?? player.rate;
  }

  get hasHop(): boolean {
    return this.#isRequestPending || this.#flights().length + this.#comingFlights().length > 0;
  }

  pause(): Promise<void> {
    return this.app.playback.pause();
  }

  play(): void {
    this.app.playback.play();
  }

  /**
   * Gives an action an instant of its own, and keeps it from ending a pause. Time stands still
   * until the action's messages are known, because one frame of real time could outlast them.
   */
  async perform<T>(action: () => Promise<T>): Promise<T> {
    this.#isManual = false;
    this.#actions += 1;
    this.#update();
    try {
      if (this.pace.is === 'paused') await this.pause();
      await this.app.playback.advance(this.app.run.frame.now + ROUNDING_MS);
      return await action();
    } finally {
      this.#actions -= 1;
      this.#update();
    }
  }

  async nextHop(): Promise<void> {
    const { playback } = this.app;
    if (!playback.beats.isPlaying) await this.pause();
    await playback.beats.next(() => this.#findHop());
  }

  async skip(): Promise<void> {
    const end_ms = this.#endOfWait();
    if (end_ms !== undefined) await this.app.playback.goTo(end_ms);
  }

  async #findHop(): Promise<BeatView | null> {
    const { run, session } = this.app;
    const inFlight = this.#flights();
    const coming = this.#comingFlights();
    const firstArrival = Math.min(...coming.map(([, end_ms]) => end_ms));
    const flights =
      inFlight.length > 0 ? inFlight : coming.filter(([sent_ms]) => sent_ms < firstArrival);
    // Without a message to show, a request waits for its timeout.
    if (flights.length === 0) return this.#isRequestPending ? session.ask('beat', {}) : null;
    const to_ms = Math.max(...flights.map((flight) => flight[1] + lengthOf(flight) * HOP_TAIL));
    const messages = flights.map(([sent_ms, end_ms]): [number, number] => [sent_ms, end_ms]);
    return { from_ms: run.frame.now, to_ms, about: {}, text: '', events: [], messages };
  }

  #update = (): void => {
    const { ui, playback } = this.app;
    if (!isWhiteboard(this.app) || this.#isManual) {
      if (this.#isPacing) playback.player.temporaryRate = null;
      this.#isPacing = false;
      this.#pace = { is: 'steady' };
      return;
    }
    const { pace, rate } = this.#choose();
    const isNew = pace.is !== this.#pace.is;
    this.#isPacing = true;
    this.#pace = pace;
    playback.player.temporaryRate = this.#actions > 0 ? 0 : rate;
    if (isNew) ui.changed();
  };

  #choose(): { pace: Pace; rate: number } {
    const { now } = this.app.run.frame;
    const flights = this.#flights();
    const hop_s = this.#isMovingManyKeys && !this.#isRequestPending ? TRANSFER_HOP_S : 1;
    if (flights.length > 0) return { pace: { is: 'slowed' }, rate: rateFor(flights, hop_s) };
    const isWaiting = this.#endOfWait() !== undefined && !this.#isRequestPending;
    let rate = isWaiting ? SPEED_UP * REAL_TIME : REAL_TIME;
    for (const flight of this.#comingFlights()) {
      rate = Math.min(rate, Math.max(rateFor([flight], hop_s), (flight[0] - now) / FRAME_S));
    }
    if (isWaiting) return { pace: { is: 'sped-up', factor: SPEED_UP }, rate };
    return { pace: { is: rate < REAL_TIME ? 'slowed' : 'steady' }, rate };
  }

  get #isRequestPending(): boolean {
    const ops = this.app.run.snap?.ops ?? [];
    return ops.some(({ id, outcome }) => outcome === 'pending' && !isOfWorkload(id));
  }

  /** Under a workload some request is always in flight, and a look ahead is expensive. */
  get #isBusy(): boolean {
    const { actions, frame, snap } = this.app.run;
    const { fills = [], reads } = snap?.answers?.batches ?? {};
    const hasClients = actions.some((one) => startsClients(one) && lastsAt(one, frame.now));
    return hasClients || [...fills, reads].some(isUnderWay);
  }

  /** Returns the messages in flight that are worth slowing down for. */
  #flights(): Flight[] {
    const { frame } = this.app.run;
    if (this.#isBusy && !this.#isRequestPending) return [];
    const flights: Flight[] = [];
    for (let i = 0; i < frame.messages; i++) {
      if (!isBackground(frame.kind(i)) && !frame.isHeld(i) && frame.op(i) < FIRST_LOAD_OP)
        flights.push([frame.sent(i), frame.arrives(i)]);
    }
    for (let i = 0; i < frame.lost; i++) {
      if (!isBackground(frame.lostKind(i))) flights.push([frame.lostSent(i), frame.lostDied(i)]);
    }
    return flights.filter((flight) => flight[1] > frame.now && lengthOf(flight) > 0);
  }

  /** At real time, a message could leave and arrive between two frames. */
  #comingFlights(): Flight[] {
    const { now } = this.app.run.frame;
    return this.#lookAhead()?.flights.filter(([, end_ms]) => end_ms > now) ?? [];
  }

  get #hasManyKeys(): boolean {
    return Boolean(this.app.run.snap?.answers?.batches?.fills.length);
  }

  get #isMovingManyKeys(): boolean {
    const action = this.app.run.actions.at(-1);
    return this.#isRefilling || (this.#hasManyKeys && !!action && changesMembership(action));
  }

  /** Whether the latest action restarts a node that has lost its disk, among many keys. */
  get #isRefilling(): boolean {
    const { actions } = this.app.run;
    const action = actions.at(-1);
    const isBack = (node: string) => action?.kind === 'heal' || action?.nodes[0] === node;
    return this.#hasManyKeys && !action?.fault && emptiedNodes(actions).some(isBack);
  }

  /** Returns when the wait for suspicions or for a refill ends, if the latest action has one. */
  #endOfWait(): number | undefined {
    const { actions, snap, frame } = this.app.run;
    const action = actions.at(-1);
    const request = snap?.ops[0];
    if (!action || (request && request.started_ms > action.from_ms)) return undefined;
    if (!action.fault && !this.#isRefilling) return undefined;
    const end_ms = this.#lookAhead()?.[action.fault ? 'suspected_ms' : 'repaired_ms'];
    return end_ms !== undefined && end_ms > frame.now ? end_ms + ROUNDING_MS : undefined;
  }

  /** Looks ahead once after each action and each rewind. */
  #lookAhead(): Consequences | undefined {
    const { run, session } = this.app;
    const { actions, snap, frame, epoch, kept } = run;
    if (!snap || frame.nodes > SMALL_RING || this.#isBusy) return undefined;
    const acted_ms = Math.max(
      actions.at(-1)?.from_ms ?? -Infinity,
      snap.ops[0]?.started_ms ?? -Infinity,
    );
    const to_ms = Math.min(
      frame.until,
      acted_ms + (this.#isRefilling ? REFILL_AHEAD_MS : AHEAD_MS),
    );
    if (frame.now >= to_ms) return undefined;
    const look = async (): Promise<Consequences> => {
      // The causes of the coming events lie a little in the past.
      const first = Math.max(0, frame.nextEvent - RECENT_EVENTS);
      const questions = [
        ['seek', to_ms],
        ['events', first, EVENTS_MAX],
      ] as const;
      const [, events] = await session.ask('peek', { from_ms: frame.now, questions });
      return consequencesIn(events as LogEvent[]);
    };
    return this.#consequences.get(`${epoch} ${kept.length} ${acted_ms}`, look);
  }
}
