/** The first screen: a write, two failures, a sloppy quorum and a handoff, one button at a time. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Facts } from '../../account/facts';
import { Cart } from '../../narrator/cart';
import type { CartOutlook } from '../../narrator/cart-outlook';
import { narrate } from '../../narrator/narrator';
import { labelOf, sentenceOf } from '../../narrator/sentences';
import { commandsOf } from '../../narrator/statements';
import type { App } from '../../state/app';
import { tied } from '../../state/content/format';
import { CART } from '../../state/content/scenarios';
import { isFirstMinute, isLearn } from '../../state/layout';
import { TO_SHOP, toLesson } from '../../state/place';
import { notLoaded } from '../../state/text';
import { isMoving } from '../../state/ways';
import { mainButton } from '../../ui/main-button';
import { ARTICLE, ARTICLE_TITLE, hasManual } from '../../ui/manual';
import { withNodeTags } from '../../ui/node-tag';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide' | 'past'>;

const LOADING = 'The simulator is still loading. Your action will run when it is ready.';

export class FirstMinute {
  /** After a script's pause, a command no longer starts the clock. After the Pause button, it does. */
  #isPaused = false;
  /** Set until the engine has taken the main button's commands. */
  #sending: Promise<void> | undefined;
  #hasQueued = false;
  #awaitAccount = (_: Facts): string => {
    this.#lookAhead();
    return this.#download === 'failed' ? notLoaded('The explanation') : 'One moment…';
  };
  /** Replaced once the account has loaded. No request needs it before the first command. */
  #accountOf = this.#awaitAccount;
  /** Of the account. After a failure, the next command tries again. */
  #download: 'due' | 'requested' | 'failed' = 'due';
  /** Loads with the account. */
  #ahead: CartOutlook | undefined;
  #isLooking = false;
  /** The script for which a look ahead has failed. Rendering must not repeat that look. */
  #failedScript: string | undefined;
  /** Whether the run is to play on to its rest, once its outlook is there. */
  #isFollowing = false;

  constructor(private readonly app: Deps) {
    const { ui, playback } = app;
    playback.on('pause', () => {
      this.#isPaused = true;
      this.#isFollowing = false;
    });
    ui.on('opened', () => {
      this.#isPaused = false;
      this.#isFollowing = false;
    });
    ui.on('command', () => {
      if (this.#download === 'failed') this.#download = 'due';
      if (isFirstMinute(app)) this.#loadAccount();
      if (isFirstMinute(app) && !this.#isPaused && !playback.player.playing) this.#play();
    });
    ui.on('queued', () => {
      this.#hasQueued = true;
      ui.changed();
    });
    ui.on('change', () => {
      if (isFirstMinute(app) && isLearn(app) && ui.selection.key !== CART) {
        ui.select({ tab: 'key', key: CART });
      }
    });
  }

  /** Does what the main button offers. */
  next = (): void => {
    const { run, ui, playback, actions } = this.app;
    if (!run.snap || this.#sending || playback.beats.isGoing) return;
    this.#isPaused = false;
    const { action } = narrate(run, run.snap, this.#ahead?.current);
    if (!action) return;
    if ('command' in action) this.#send(actions.actAtOnce(commandsOf(action)));
    else if (action.do === 'start-lessons') ui.guard(ui.go(toLesson(1)));
    else this.#play();
  };

  /** Pauses what is playing, or continues what was paused. */
  toggle = (): void => {
    const { ui, playback } = this.app;
    if (this.#isPlaying) {
      this.#isFollowing = false;
      ui.guard(Promise.resolve(this.#sending).then(() => playback.hold()));
    } else this.#play();
  };

  get #isPlaying(): boolean {
    // A look ahead alone must not take the main button from under a click.
    const isAboutTo = this.#isLooking && this.#isFollowing && this.#hasWork;
    return this.#sending !== undefined || isAboutTo || isMoving(this.app.playback);
  }

  get #hasWork(): boolean {
    const { run } = this.app;
    const narration = run.snap && narrate(run, run.snap, this.#ahead?.current);
    return narration?.action?.do === 'continue';
  }

  template(): TemplateResult | typeof nothing {
    const { run } = this.app;
    if (!run.snap) return nothing;
    const outlook = this.#ahead?.current;
    // A run may also come from a reload, a link or a rewind.
    if (!outlook && run.acted && run.kept) this.#lookAhead();
    const { statement, action } = narrate(run, run.snap, outlook);
    const isLoading = this.#hasQueued && !run.kept;
    const caption = isLoading
      ? LOADING
      : sentenceOf(statement, outlook ? this.#accountOf : this.#awaitAccount);
    const isAccount = !isLoading && statement.is === 'account';
    const isBusy = isLoading || this.#isPlaying;
    const again = this.app.ui.link({
      subject: { kind: 'first-minute' },
      layout: 'learn',
      isFresh: true,
    });
    const label = action && labelOf(action);
    const main = mainButton(isBusy ? { pause: this.toggle } : { label, act: this.next });
    const isOver = action?.do === 'start-lessons' && !isBusy;
    const hasMain = (isBusy || label) && !(isOver && this.app.ui.excerpt);
    return html`<p class="caption" data-announce data-testid="caption"
      >${isAccount ? html`<span>${withNodeTags(run, tied(caption))}</span>` : tied(caption)}</p>
      <div class="buttons ${isOver && hasMain ? 'paths' : ''}">
        ${run.acted ? html`<button class="quiet" @click=${again}>Start over</button>` : nothing}
        ${isOver ? this.#whatIf() : nothing}
        ${isOver && hasMain ? this.#article() : nothing} ${hasMain ? main : nothing}
        ${isOver && hasMain ? this.#explore() : nothing}
      </div>`;
  }

  #loadAccount(): void {
    const { ui } = this.app;
    if (this.#download !== 'due') return;
    this.#download = 'requested';
    const load = async (): Promise<void> => {
      const { accountOf, CartOutlook } = await import('./later');
      this.#accountOf = accountOf;
      this.#ahead = new CartOutlook(this.app);
      if (this.#isFollowing) this.#play();
      ui.changed();
    };
    load().catch(() => {
      this.#download = 'failed';
      ui.changed();
    });
  }

  #lookAhead(): void {
    const { run, ui } = this.app;
    this.#loadAccount();
    if (!this.#ahead || this.#isLooking || this.#failedScript === run.kept) return;
    this.#isLooking = true;
    const look = async (ahead: CartOutlook): Promise<void> => {
      try {
        await ahead.update();
        if (this.#isFollowing) this.#play();
      } catch (error) {
        this.#failedScript = run.kept;
        throw error;
      } finally {
        this.#isLooking = false;
        ui.changed();
      }
    };
    ui.guard(look(this.#ahead));
  }

  #whatIf(): TemplateResult | typeof nothing {
    const { run } = this.app;
    const cart = run.snap && new Cart(run, run.snap);
    const node = cart?.coordinator(cart.nodes('up'));
    if (!node) return nothing;
    const start = (): void => {
      this.#isPaused = false;
      this.#send(import('./what-if').then((it) => it.killDuringWrite(this.app, node)));
      this.app.ui.changed();
    };
    return html`<button class="btn" @click=${start}>What if ${node} dies during a write?</button>`;
  }

  #article(): TemplateResult | typeof nothing {
    if (!hasManual(this.app.ui)) return nothing;
    return html`<a class="go" href=${ARTICLE}>${ARTICLE_TITLE}</a>`;
  }

  #explore(): TemplateResult {
    return html`<button class="go" @click=${this.app.ui.link(TO_SHOP)}>Explore a shop</button>`;
  }

  #play(): void {
    const { ui, session, playback } = this.app;
    this.#isFollowing = !this.#ahead?.current;
    this.#failedScript = undefined;
    const isWorking = (): boolean => (this.#ahead ? !this.#ahead.isAtRest : this.#hasWork);
    const find = () => this.#ahead?.nextBeat() ?? session.ask('beat', {});
    if (this.#ahead && this.#isFollowing) this.#lookAhead();
    else ui.guard(playback.beats.goWhile(isWorking, find));
  }

  #send(commands: Promise<void>): void {
    const { ui } = this.app;
    this.#sending = commands.catch(ui.say).then(() => {
      this.#sending = undefined;
      ui.changed();
    });
  }
}
