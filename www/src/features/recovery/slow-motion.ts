/** Plays a simulated recovery slowly: when the visitor ends a fault, and again on request. */

import type { App } from '../../state/app';
import { animationMode } from '../../state/guide/animations';
import {
  gainsOf,
  MERGE_MS,
  type Present,
  periodOf,
  type RecoveryPlayer,
  type RecoveryScene,
  slowdownOf,
} from '../../state/recovery';
import { isShop, REAL_TIME } from '../../state/shop/scenario';
import { situationOf } from '../../ui/health-situation';
import { flightsAt, recordsOf } from './flights';
import { Forecaster, latestRemedy } from './forecast';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'guide'>;

interface Stretch {
  to_ms: number;
  slowdown: number;
  /** How long it has played on the screen. */
  playedMs: number;
  /** Time stands still for this long, while the two rings of a partition move together. */
  leadMs: number;
  /** Where a replay returns to. */
  present?: Present;
}

/** Slow motion that the visitor has not asked for ends after this time. */
const LIMIT_MS = 10_000;
/** A longer gap between two frames means that the page was hidden. */
const FRAME_MAX_MS = 500;
/** At a higher speed, or among more nodes, nobody can follow a flight. */
const [RATE_MAX, NODES_MAX] = [2 * REAL_TIME, 128];
const NANOSECOND_MS = 1e-6;

export class SlowMotion implements RecoveryPlayer {
  readonly #forecaster: Forecaster;
  #stretch: Stretch | undefined;
  /** Set while the run seeks from a replay back to the present, which can take seconds. */
  #returning: { present: Present; done: Promise<void> } | undefined;
  /** Changes whenever slow motion ends, so that one which is being prepared does not begin. */
  #turn = 0;
  #drawnAt = 0;

  constructor(private readonly app: Deps) {
    const { ui, playback } = app;
    this.#forecaster = new Forecaster(app);
    playback.drawers.add(this.#onFrame);
    playback.on('seek', this.#stop);
    playback.on('rate', () => ui.guard(this.leave()));
    ui.on('reset', this.#stop);
    ui.on('view', () => this.#showsRing || ui.guard(this.leave()));
  }

  get showing(): RecoveryPlayer['showing'] {
    if (!this.#stretch) return undefined;
    const { present, slowdown } = this.#stretch;
    const factor = slowdown > 1 ? `, × 1/${slowdown}` : '';
    return { note: `${present ? 'Replay' : 'Slow motion'}${factor}`, isReplay: Boolean(present) };
  }

  get present(): Present | undefined {
    return this.#stretch?.present ?? this.#returning?.present;
  }

  /** A lesson and a class's presenter decide for themselves what the stage shows. */
  get canReplay(): boolean {
    const { run, ui, guide } = this.app;
    const report = run.snap?.health;
    const isBusy = this.#stretch || this.#returning;
    return Boolean(report && periodOf(report) && !isBusy && !guide.isLesson && !ui.room?.title);
  }

  scene(): RecoveryScene | undefined {
    const { run } = this.app;
    const forecast = this.#isUnwell && this.#forecaster.current;
    const situation = forecast && situationOf(run);
    if (!situation || situation.now >= (forecast.ended_ms ?? forecast.known_ms)) return undefined;
    const { now, report } = situation;
    // A read repair that only overtakes a hint would distract from the handoff.
    const needsRepair = report.recovery?.repairs.waiting;
    const begun = forecast.batches.filter(
      ({ work, from_ms }) => from_ms < now && (work !== 'repair' || needsRepair),
    );
    const transfers = begun.flatMap(({ work, events }) => (work === 'transfer' ? events : []));
    const transferred = (node: number) =>
      recordsOf(transfers.filter(({ to, at_ms }) => to === node && at_ms <= now));
    return {
      flights: flightsAt(begun, now, report.hints),
      gains: gainsOf(situation, (node) => run.frame.nodeKeys(node), transferred),
      ranges: transfers.flatMap(({ range }) => (range ? [range] : [])),
      isBeforeHandoff: begun.every(({ work }) => work !== 'handoff'),
      clock: () => run.frame.now,
    };
  }

  async watch(issue: () => Promise<string>): Promise<string> {
    const { run, ui, playback, guide } = this.app;
    const { player } = playback;
    const isFreePlay = isShop(run) && !guide.isOpen && !ui.stories?.isOpen && this.#showsRing;
    if (!isFreePlay || player.rate !== REAL_TIME || animationMode() === 'skip') return issue();
    if (player.playing && !this.present) await this.#landEnvelopes();
    await this.leave();
    const [turn, earlier_ms, cuts] = [this.#turn, latestRemedy(run, false), run.snap?.ring.cuts];
    // The recovery must not pass while its length is being found out.
    player.temporaryRate = 0;
    try {
      const name = await issue();
      if (latestRemedy(run, false) <= earlier_ms || !this.#isUnwell) return name;
      await this.#forecaster.update();
      const { from_ms = 0, quickEnd_ms: to_ms } = this.#forecaster.current ?? {};
      const leadMs = cuts?.length === run.snap?.ring.cuts.length ? 0 : MERGE_MS;
      if (to_ms !== undefined && turn === this.#turn)
        this.#stretch = { to_ms, slowdown: slowdownOf(to_ms - from_ms), playedMs: 0, leadMs };
      return name;
    } finally {
      if (turn === this.#turn && !this.#stretch) player.temporaryRate = null;
      ui.changed();
    }
  }

  async replay(): Promise<void> {
    const { run, ui, playback } = this.app;
    const period = this.canReplay && run.snap?.health && periodOf(run.snap.health);
    if (!period) return ui.say('There is no finished recovery to replay.');
    const [from_ms, to_ms] = period;
    const present = { at_ms: run.frame.now, isPlaying: playback.player.playing };
    if (isShop(run)) ui.unselect();
    ui.showView('');
    // A replay is never faster than the chosen speed, at which single messages may be drawn.
    const chosen = Math.ceil(REAL_TIME / playback.player.rate);
    const slowdown = Math.max(slowdownOf(to_ms - from_ms), chosen);
    const stretch = { to_ms, slowdown, playedMs: 0, leadMs: Infinity, present };
    [this.#stretch, playback.player.temporaryRate] = [stretch, 0];
    await playback.goTo(from_ms);
    if (this.#isUnwell) await this.#forecaster.update();
    stretch.leadMs = 0;
    if (stretch === this.#stretch) playback.play();
  }

  async leave(): Promise<void> {
    const present = this.#stretch?.present;
    this.#stop();
    if (present) this.#returning = { present, done: this.#returnTo(present) };
    await this.#returning?.done;
  }

  async skip(): Promise<void> {
    const stretch = this.#stretch;
    await this.leave();
    if (stretch && !stretch.present) await this.#advance(stretch.to_ms);
  }

  get #showsRing(): boolean {
    return ['', 'ring'].includes(this.app.ui.view);
  }

  /** Whether the stage shows a shop that may be recovering. */
  get #isUnwell(): boolean {
    const { run, ui } = this.app;
    const { ended_ms, is_passing } = run.snap?.health?.recovery ?? {};
    const isShown = this.#showsRing && !ui.stories?.isOpen && run.frame.nodes <= NODES_MAX;
    return ended_ms === null && !is_passing && isShown && isShop(run) && !run.fatal;
  }

  async #returnTo({ at_ms, isPlaying }: Present): Promise<void> {
    const { ui, playback } = this.app;
    try {
      if (!isPlaying) await playback.pause();
      await playback.goTo(at_ms);
    } finally {
      this.#returning = undefined;
      ui.changed();
    }
  }

  /** An envelope stands for delivered hints, so a new fault takes effect once it has arrived. */
  async #landEnvelopes(): Promise<void> {
    const { now } = this.app.run.frame;
    const arrivals = this.#forecaster.current?.batches.flatMap(({ work, from_ms, events }) =>
      work === 'handoff' && from_ms < now ? events.map(({ at_ms }) => at_ms) : [],
    );
    const last_ms = Math.max(...(arrivals ?? []));
    if (last_ms > now) await this.#advance(last_ms);
  }

  /** Unlike a seek, this does not pause the run, which the element would report. */
  async #advance(ms: number): Promise<void> {
    const { run, playback } = this.app;
    const [to, { epoch }] = [Math.min(ms + NANOSECOND_MS, playback.limit), run];
    while (run.frame.now < to - NANOSECOND_MS && epoch === run.epoch) await playback.advance(to);
  }

  #stop = (): void => {
    const wasShowing = this.#stretch !== undefined;
    this.#turn += 1;
    [this.#stretch, this.app.playback.player.temporaryRate] = [undefined, null];
    if (wasShowing) this.app.ui.changed();
  };

  #onFrame = (realMs: number): void => {
    const { run, ui, playback } = this.app;
    const [{ player }, stretch] = [playback, this.#stretch];
    const passedMs = Math.min(realMs - this.#drawnAt, FRAME_MAX_MS);
    this.#drawnAt = realMs;
    const isFollowed = (player.temporaryRate ?? player.rate) <= RATE_MAX || !player.playing;
    if (isFollowed && this.#isUnwell && !this.#forecaster.isBusy)
      ui.guard(this.#forecaster.update());
    if (!stretch) return;
    if (player.playing) stretch.playedMs += passedMs;
    if (stretch.playedMs < stretch.leadMs) return;
    player.temporaryRate = REAL_TIME / stretch.slowdown;
    const isTooLong = !stretch.present && stretch.playedMs >= LIMIT_MS;
    if (isTooLong || run.frame.now >= Math.min(stretch.to_ms, playback.limit))
      ui.guard(this.leave());
  };
}
