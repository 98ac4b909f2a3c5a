/** Keeps what the health checks have reported during a live ring's latest recovery. */

import type { MemberWork } from '../../engine/types';
import { type Flight, type Gain, gainsOf, periodOf } from '../../state/shop/recovery';
import type { Situation } from '../../state/shop/situation';
import type { Member } from './members';
import { recordsOf } from './stored';

/** The ring at the start of a recovery, or at one of its checks. */
export interface RecoveryFrame {
  situation: Situation;
  gains: Gain[];
  /** The hints that were delivered since the previous frame. */
  envelopes: Flight[];
}

/** After a longer time without a check, nobody knows when a recovery began or ended. */
const GAP_MAX_MS = 10_000;
const FRAMES_MAX = 400;
/** How long an envelope flies on the screen, outside a replay. */
const FLIGHT_MS = 1_300;

export class RecoveryRecording {
  /** The frames of the latest recovery, if it has ended, was observed, and has moved any data. */
  finished: readonly RecoveryFrame[] | undefined;
  /** The deliveries of the latest checks, each drawn from its check on. A long recovery has no replay. */
  delivered: Flight[] = [];
  #frames: RecoveryFrame[] = [];
  #checkedAt = -Infinity;

  /** The latest frame of a recovery that is under way. */
  get present(): RecoveryFrame | undefined {
    return this.#frames.at(-1);
  }

  /** Call it while the page does not check the ring, or does not show the shop. */
  onUnobserved(): void {
    [this.#frames, this.#checkedAt] = [[], -Infinity];
  }

  /** Call it when a fault has begun or ended, or the members have changed. */
  onAction(situation: Situation, members: readonly Member[]): void {
    this.finished = undefined;
    this.#frames = [frameOf(situation, members)];
  }

  onCheck(situation: Situation, members: readonly Member[], work: MemberWork): void {
    const isObserved = situation.now < this.#checkedAt + GAP_MAX_MS;
    this.#checkedAt = situation.now;
    const flight = {
      work: 'handoff',
      from_ms: situation.now,
      to_ms: situation.now + FLIGHT_MS,
    } as const;
    this.delivered = [
      ...this.delivered.filter(({ to_ms }) => to_ms > situation.now),
      ...work.delivered.map(({ holder, target, count }) => ({
        ...flight,
        from: holder,
        to: target,
        count,
      })),
    ];
    const [before, frame] = [this.present?.situation, frameOf(situation, members, work)];
    const { recovery_ms, ended_ms, is_passing = true } = situation.report.recovery ?? {};
    if (recovery_ms === null && !is_passing) this.#frames = [frame];
    else if (!before || !isObserved || is_passing || this.#frames.length === FRAMES_MAX)
      this.#frames = [];
    else {
      const times = { from_ms: before.now, to_ms: situation.now };
      for (const { holder: from, target: to, count } of work.delivered)
        frame.envelopes.push({ work: 'handoff', from, to, count, ...times });
      this.#frames.push(frame);
      if (ended_ms !== null) this.#finish(situation);
    }
  }

  #finish({ report }: Situation): void {
    const frames = this.#frames.splice(0);
    const hasMoved =
      report.recovery?.repairs.done ||
      frames.some((it) => it.envelopes.length + it.gains.length > 0);
    this.finished = hasMoved && periodOf(report) ? frames : undefined;
  }
}

function frameOf(situation: Situation, all: readonly Member[], work?: MemberWork): RecoveryFrame {
  const records = (node: number) => recordsOf(all[node]?.observed?.report?.node);
  const gains = gainsOf(situation, records, (node) => work?.transferred[node] ?? 0);
  return { situation, gains, envelopes: [] };
}
