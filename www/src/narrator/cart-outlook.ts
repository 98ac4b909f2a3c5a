/** Looks ahead once for each move on Ann's cart. Load it after the first paint. */

import type { BeatView } from '../engine/types';
import type { App } from '../state/app';
import { CART } from '../state/content/scenarios';
import { keyOutlook, tracerOf } from '../state/outlook/key';
import { isAtRest, type Outlook } from '../state/outlook/outlook';
import { nextBeat } from '../state/outlook/play';

interface Look {
  /** The script that it is for. */
  script: string;
  from_ms: number;
  done: Promise<void>;
  outlook?: Outlook;
}

export class CartOutlook {
  #look: Look | undefined;

  constructor(private readonly app: Pick<App, 'run' | 'session'>) {}

  /** Absent from a move or a rewind until the next look has ended. */
  get current(): Outlook | undefined {
    return this.#validLook?.outlook;
  }

  get isAtRest(): boolean {
    const { current } = this;
    return current !== undefined && isAtRest(current, this.app.run.snap?.now ?? 0);
  }

  get #validLook(): Look | undefined {
    const { kept, frame } = this.app.run;
    const look = this.#look;
    return look?.script === kept && look.from_ms <= frame.now ? look : undefined;
  }

  /** Resolves once `current` is there. */
  async update(): Promise<void> {
    while (!this.current) await (this.#validLook ?? this.#start()).done;
  }

  /** Returns the next step towards the rest, or null at rest. */
  nextBeat = async (): Promise<BeatView | null> => {
    await this.update();
    const { current } = this;
    return current && !this.isAtRest ? nextBeat(this.app, current) : null;
  };

  #start(): Look {
    const { run, session } = this.app;
    const started_ms = run.snap?.ops.find(({ key }) => key === CART)?.started_ms;
    const followed = { key: CART, started_ms: started_ms === undefined ? [] : [started_ms] };
    const look: Look = {
      script: run.kept,
      from_ms: run.frame.now,
      done: keyOutlook(run, tracerOf(session), followed).then(
        (outlook) => {
          look.outlook = outlook;
        },
        (error: unknown) => {
          this.#look = undefined;
          throw error;
        },
      ),
    };
    this.#look = look;
    return look;
  }
}
