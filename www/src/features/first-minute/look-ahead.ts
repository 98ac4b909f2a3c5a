/** Downloads the later part of the first minute, and keeps its look ahead up to date. */

import type { CartOutlook } from '../../narrator/cart-outlook';
import type { Issuer } from '../../state/actions';
import type { App } from '../../state/app';

type Later = typeof import('./later');

/**
 *   due ──▶ downloading ──▶ idle ◀──▶ looking ──▶ look-failed
 *    ▲          │                        ▲            │
 *    └─ download-failed                  └────────────┘
 *
 * A failure is tried again only after a press, or every rendering would repeat it.
 */
type State =
  | { is: 'due' | 'downloading' | 'download-failed' }
  | ({ is: 'idle' | 'looking' } & Loaded)
  | ({ is: 'look-failed'; script: string } & Loaded);

interface Loaded {
  later: Later;
  outlook: CartOutlook;
}

export class LookAhead {
  #state: State = { is: 'due' };

  /** `onProgress` is called when the download or a look has succeeded. */
  constructor(
    private readonly app: Pick<App, 'run' | 'ui' | 'session'>,
    private readonly issuer: () => Issuer | undefined,
    private readonly onProgress: () => void,
  ) {}

  get state(): State['is'] {
    return this.#state.is;
  }

  get loaded(): Loaded | undefined {
    return 'later' in this.#state ? this.#state : undefined;
  }

  /** Lets the next download or look repeat one that has failed. */
  retry(): void {
    const state = this.#state;
    if (state.is === 'download-failed') this.#state = { is: 'due' };
    if (state.is === 'look-failed') this.#state = { ...state, is: 'idle' };
  }

  download(): void {
    if (this.#state.is !== 'due') return;
    const { ui } = this.app;
    this.#state = { is: 'downloading' };
    const onLoad = (later: Later): void => {
      const outlook = new later.CartOutlook(this.app, this.issuer);
      this.#state = { is: 'idle', later, outlook };
      this.onProgress();
    };
    const onFailure = (): void => {
      this.#state = { is: 'download-failed' };
    };
    ui.guard(import('./later').then(onLoad, onFailure).finally(() => ui.changed()));
  }

  /** Begins the look for the run's latest move, or else the download. */
  look(): void {
    const { run, ui } = this.app;
    this.download();
    const state = this.#state;
    if (!('later' in state) || state.is === 'looking') return;
    if (state.is === 'look-failed' && state.script === run.kept) return;
    const { later, outlook } = state;
    this.#state = { is: 'looking', later, outlook };
    const onDone = (): void => {
      this.#state = { is: 'idle', later, outlook };
      this.onProgress();
    };
    const onFailure = (error: unknown): void => {
      this.#state = { is: 'look-failed', script: run.kept, later, outlook };
      throw error;
    };
    ui.guard(
      outlook
        .update()
        .then(onDone, onFailure)
        .finally(() => ui.changed()),
    );
  }
}
