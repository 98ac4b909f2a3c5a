/** Replays a live ring's recovery from its recording. The nodes and their shoppers run on meanwhile. */

import { animationMode } from '../../state/guide/animations';
import {
  periodOf,
  type RecoveryPlayer,
  type RecoveryScene,
  slowdownOf,
} from '../../state/shop/recovery';
import type { Situation } from '../../state/shop/situation';
import type { LiveHealth } from './health';
import type { ObservedRing } from './observed-ring';
import type { RecoveryFrame } from './recovery-recording';

interface Source extends Pick<ObservedRing, 'update'> {
  readonly health: LiveHealth | null;
  readonly isShop: boolean;
  readonly key: string;
  show(key: string): Promise<void>;
}

interface Playing {
  frames: readonly RecoveryFrame[];
  duration_ms: number;
  /** The index of the frame on the screen. */
  at: number;
  clock(): number;
}

const spanOf = (frames: readonly RecoveryFrame[]): number =>
  (frames.at(-1)?.situation.now ?? 0) - (frames[0]?.situation.now ?? 0);

export class RecoveryReplay implements RecoveryPlayer {
  /** Whether a script has issued the latest command. Its recovery is replayed only on request. */
  isScripted = false;
  #playing: Playing | undefined;
  #seen: readonly RecoveryFrame[] | undefined;

  constructor(private readonly ring: Source) {}

  get #recorded(): readonly RecoveryFrame[] | undefined {
    return this.ring.health?.recording.finished;
  }

  get showing(): RecoveryPlayer['showing'] {
    if (!this.#playing) return undefined;
    const seconds = (Math.floor(this.#playing.duration_ms / 100) / 10).toFixed(1);
    const time = seconds === '0.0' ? 'under 0.1' : seconds;
    return { note: `Replay: it took ${time} s`, isReplay: true };
  }

  get canReplay(): boolean {
    return this.#recorded !== undefined && !this.#playing;
  }

  /** Call it for each update of the picture. Returns the recorded situation, or else the present. */
  situation(present: Situation | null): Situation | null {
    const frames = this.#recorded;
    if (frames && frames !== this.#seen && !this.isScripted && animationMode() !== 'skip') {
      const hasEndedFault = present?.incident?.causes.some(({ fault }) => fault);
      if (hasEndedFault && slowdownOf(spanOf(frames)) > 1) this.#start(frames);
    }
    this.#seen = frames;
    const playing = this.#playing;
    if (!playing) return present;
    const now = playing.clock();
    playing.at = playing.frames.findIndex(({ situation }) => situation.now > now) - 1;
    const frame = frames === playing.frames && frames[playing.at];
    const hasNoFault = ['healthy', 'recovering'].includes(present?.report.health.status ?? '');
    if (frame && hasNoFault && this.ring.isShop && !this.ring.key)
      return { ...frame.situation, now };
    this.#playing = undefined;
    return present;
  }

  scene(): RecoveryScene | undefined {
    const { frames = [], at = 0, clock = () => 0 } = this.#playing ?? {};
    const frame = frames[at] ?? this.ring.health?.recording.present;
    const now = () => performance.now();
    const flights =
      this.ring.health?.recording.delivered.filter(({ to_ms }) => to_ms > now()) ?? [];
    if (!this.#playing && flights.length > 0) {
      const gains = frame?.gains ?? [];
      return { flights, gains, ranges: [], isBeforeHandoff: false, isLate: true, clock: now };
    }
    return (
      frame && {
        flights: frames[at + 1]?.envelopes ?? [],
        gains: frame.gains,
        ranges: [],
        isBeforeHandoff: frames.slice(0, at + 2).every(({ envelopes }) => envelopes.length === 0),
        clock,
      }
    );
  }

  async replay(): Promise<void> {
    await this.ring.show('');
    if (this.#recorded) this.#start(this.#recorded);
    this.ring.update();
  }

  async leave(): Promise<void> {
    if (!this.#playing) return;
    this.#playing = undefined;
    this.ring.update();
  }

  skip(): Promise<void> {
    return this.leave();
  }

  #start(frames: readonly RecoveryFrame[]): void {
    const [first, last] = [frames[0]?.situation, frames.at(-1)?.situation];
    const period = last && periodOf(last.report);
    if (!first || !period) return;
    const [startedAt, slowdown] = [performance.now(), slowdownOf(spanOf(frames))];
    const clock = () => first.now + (performance.now() - startedAt) / slowdown;
    this.#playing = { frames, duration_ms: period[1] - period[0], at: 0, clock };
  }
}
