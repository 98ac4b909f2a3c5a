/** The first screen: a write, two failures, gossip, a sloppy quorum and a handoff, one button at a time. */

import { html, nothing, type TemplateResult } from 'lit';
import { Cart } from '../../narrator/cart';
import type { CartOutlook } from '../../narrator/cart-outlook';
import { labelOf, placementOf } from '../../narrator/first-words';
import { type Action, commandsOf, type Narration, type Statement } from '../../narrator/statements';
import { firstMinuteOf } from '../../narrator/tour';
import type { App } from '../../state/app';
import { tied } from '../../state/content/format';
import { CART } from '../../state/content/scenarios';
import { isFirstMinute } from '../../state/layout';
import { TO_SHOP, toLesson } from '../../state/place';
import { notLoaded } from '../../state/text';
import { isMoving } from '../../state/ways';
import { mainButton } from '../../ui/main-button';
import { ARTICLE, ARTICLE_TITLE, hasManual } from '../../ui/manual';
import { withDiscs } from '../../ui/node-tag';
import { engineLink } from '../../ui/places';
import { LookAhead } from './look-ahead';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide' | 'past'>;

/**
 * What starts the clock, while it stands still.
 *
 * - `on-command`: any command does. The Pause button leaves it so.
 * - `on-outlook`: a move has been made, and the run plays once its look ahead has ended.
 * - `on-press`: a script has paused the run, so only a button does.
 */
type Start = 'on-command' | 'on-outlook' | 'on-press';

const LOADING = 'The simulator is still loading. Your action will run when it is ready.';

export class FirstMinute {
  #start: Start = 'on-command';
  /** Set until the engine has taken the main button's commands, or a skip has ended. */
  #sending: Promise<void> | undefined;
  #hasQueued = false;
  readonly #ahead: LookAhead;

  constructor(
    private readonly app: Deps,
    private readonly host: HTMLElement,
  ) {
    const { ui, playback } = app;
    // Beside controls for time, a kill starts no passage.
    const issuer = () => (ui.offers().timeline ? 'script' : app.actions.issuer);
    this.#ahead = new LookAhead(app, issuer, () => {
      if (this.#start === 'on-outlook') this.#play();
    });
    ui.detection = () =>
      ui.offers().leader === 'tour' ? this.#ahead.loaded?.outlook.detection : undefined;
    playback.on('pause', () => {
      this.#start = 'on-press';
    });
    ui.on('opened', () => {
      this.#start = 'on-command';
      if (isFirstMinute(app)) this.#ahead.download();
    });
    ui.on('command', () => {
      if (!isFirstMinute(app)) return;
      this.#ahead.retry();
      this.#ahead.download();
      if (this.#start !== 'on-press' && !playback.player.playing) this.#play();
    });
    ui.on('queued', () => {
      this.#hasQueued = true;
      ui.changed();
    });
    ui.on('change', () => {
      if (ui.offers().leader === 'tour' && ui.selection.key !== CART) {
        ui.select({ tab: 'key', key: CART });
      }
    });
  }

  /** Does what the main button offers. A clicker never waits, so it skips what is playing. */
  next = (): void => {
    if (this.#isPlaying) this.#skip();
    else this.#perform(this.#narration?.action);
  };

  /** Pauses what is playing, or continues what was paused. */
  toggle = (): void => {
    const { ui, playback } = this.app;
    if (this.#isPlaying) {
      if (this.#start === 'on-outlook') this.#start = 'on-command';
      ui.guard(Promise.resolve(this.#sending).then(() => playback.hold()));
    } else this.#play();
  };

  template(): TemplateResult | typeof nothing {
    const { run, ui } = this.app;
    const narration = this.#narration;
    if (!narration) return nothing;
    // A run may also come from a reload, a link or a rewind.
    if (!this.#ahead.loaded?.outlook.current && run.acted && run.kept) this.#ahead.look();
    const { statement, action } = narration;
    const isLoading = this.#hasQueued && !run.kept;
    const caption = isLoading ? LOADING : this.#sentenceOf(statement);
    const isBusy = isLoading || this.#isPlaying;
    const again = ui.link({ subject: { kind: 'first-minute' }, layout: 'learn', isFresh: true });
    const label = action && labelOf(action);
    const main = mainButton(isBusy ? { pause: this.toggle } : { label, act: this.next });
    const isOver = action?.do === 'start-lessons' && !isBusy;
    const hasMain = (isBusy || label) && !(isOver && ui.excerpt);
    const isUnderWay = isBusy || action?.do === 'continue';
    const ways = isOver ? [this.#whatIf(), hasMain ? this.#places() : nothing] : [];
    if (!isUnderWay) ways.unshift(...this.#waysBack(narration));
    // An absent button keeps its room, so that no other one moves under a late tap.
    return html`${isBusy ? this.#speedNote() : nothing}<p class="caption" data-announce data-testid="caption"
      ><span>${withDiscs(run, tied(caption))}</span></p>
      ${ways.length > 0 ? html`<div class="paths">${ways}</div>` : nothing}
      ${isOver && hasMain ? this.#whiteboard() : nothing}
      <div class="buttons">
        <button class="quiet ${run.acted ? '' : 'absent'}" @click=${again}>Start over</button>
        <button class="quiet skip ${isUnderWay && !isLoading ? '' : 'absent'}"
          @click=${this.#onSkip}>Skip</button>
        ${hasMain ? main : nothing}
      </div>`;
  }

  get #narration(): Narration | undefined {
    const { run } = this.app;
    if (!run.snap) return undefined;
    return (
      this.#ahead.loaded?.outlook.narration(run.snap) ?? firstMinuteOf(new Cart(run, run.snap))
    );
  }

  get #hasWork(): boolean {
    return this.#narration?.action?.do === 'continue';
  }

  get #isPlaying(): boolean {
    // A look ahead alone must not take the main button from under a click.
    const isAboutTo = this.#ahead.state === 'looking' && this.#start === 'on-outlook';
    return (
      this.#sending !== undefined || (isAboutTo && this.#hasWork) || isMoving(this.app.playback)
    );
  }

  #speedNote(): TemplateResult | typeof nothing {
    const passage = this.#ahead.loaded?.outlook.passage;
    if (!passage) return nothing;
    return html`<small class="skipped-time">Sped up ${passage.speed.toFixed(1)}×</small>`;
  }

  #sentenceOf(statement: Statement): string {
    if (statement.is === 'placement') return placementOf(statement.n);
    const { later, outlook } = this.#ahead.loaded ?? {};
    // An account tells what will follow, so it needs the look ahead.
    if (later && (outlook?.current || statement.is !== 'account'))
      return later.markedSentenceOf(statement);
    this.#ahead.look();
    return this.#ahead.state === 'download-failed' ? notLoaded('The explanation') : 'One moment…';
  }

  /** A what-if has a main button of its own. These end its fault, and lead on to the course. */
  #waysBack({ statement, action }: Narration): TemplateResult[] {
    const { run, ui } = this.app;
    if (!run.snap) return [];
    const hasEnded = Boolean(run.snap.state.counters?.hints_delivered);
    const isWhatIf = hasEnded || statement.is === 'account';
    const [node, ...others] = new Cart(run, run.snap).nodes('crashed');
    const ways: Action[] = [];
    if (isWhatIf && node && action?.do !== 'restart') {
      const further = others.map((other) => ({ restart: { node: other } }));
      ways.push({ do: 'restart', node, command: { restart: { node } }, further });
    }
    if (hasEnded && action?.do !== 'start-lessons' && !ui.excerpt)
      ways.push({ do: 'start-lessons' });
    return ways.map(
      (way) =>
        html`<button class="btn" @click=${() => this.#perform(way)}>${labelOf(way)}</button>`,
    );
  }

  #whatIf(): TemplateResult | typeof nothing {
    const { run } = this.app;
    const cart = run.snap && new Cart(run, run.snap);
    const node = cart?.coordinator(cart.nodes('up'));
    const later = this.#ahead.loaded?.later;
    if (!node || !later) return nothing;
    const start = (): void => {
      this.#start = 'on-command';
      this.#send(later.killDuringWrite(this.app, node));
      this.app.ui.changed();
    };
    return html`<button class="link" @click=${start}>What if ${node} dies during a write?</button>`;
  }

  #whiteboard(): TemplateResult | typeof nothing {
    const later = this.#ahead.loaded?.later;
    if (!later) return nothing;
    const open = (): void => this.app.ui.guard(later.continueFirstMinute(this.app));
    return html`<button class="btn to-board" @click=${open}>The whiteboard</button>`;
  }

  /** The article is shown only where the header has no room for its own link to it. */
  #places(): TemplateResult {
    const { ui } = this.app;
    const hasRealNodes = ui.isWhole && !ui.room;
    return html`${hasRealNodes ? engineLink(this.host, 'whiteboard', 'real', 'Try it on real nodes', 'link') : nothing}
      <button class="link" @click=${ui.link(TO_SHOP)}>Visit a busy shop</button>
      ${hasManual(ui) ? html`<a class="link to-article" href=${ARTICLE}>${ARTICLE_TITLE}</a>` : nothing}`;
  }

  #perform(action: Action | undefined): void {
    const { ui, actions } = this.app;
    if (!action || this.#sending) return;
    this.#start = 'on-command';
    if ('command' in action) this.#send(actions.actAtOnce(commandsOf(action)));
    else if (action.do === 'start-lessons') ui.guard(ui.go(toLesson(1)));
    else this.#play();
  }

  /** The button is about to go, so the main button takes the focus. */
  #onSkip = ({ currentTarget }: Event): void => {
    (currentTarget as Element).parentElement?.querySelector<HTMLElement>('.go')?.focus();
    this.#skip();
  };

  /** Goes to where playing would have ended. Before the download has ended, it skips one step. */
  #skip(): void {
    const { ui, playback } = this.app;
    const outlook = this.#ahead.loaded?.outlook;
    if (!outlook) {
      if (playback.beats.isPlaying) ui.guard(playback.beats.next());
      return;
    }
    const skip = async (): Promise<void> => {
      this.#start = 'on-command';
      await playback.hold();
      await outlook.skip((ms) => playback.goTo(ms));
    };
    this.#send(Promise.resolve(this.#sending).then(skip));
    ui.changed();
  }

  #play(): void {
    const { ui, session, playback } = this.app;
    const outlook = (): CartOutlook | undefined => this.#ahead.loaded?.outlook;
    this.#start = outlook()?.current ? 'on-command' : 'on-outlook';
    // Until the download has ended, the run plays the work that the page can see.
    const isWorking = (): boolean => (outlook() ? !outlook()?.isAtRest : this.#hasWork);
    // A command interrupts a step before the engine has taken it. The next step must know of it.
    const find = () => session.pull().then(() => outlook()?.nextBeat() ?? session.ask('beat', {}));
    if (outlook() && this.#start === 'on-outlook') {
      this.#ahead.retry();
      this.#ahead.look();
    } else ui.guard(playback.beats.goWhile(isWorking, find));
  }

  #send(commands: Promise<void>): void {
    const { ui } = this.app;
    const sending = commands.catch(ui.say).then(() => {
      if (this.#sending === sending) this.#sending = undefined;
      ui.changed();
    });
    this.#sending = sending;
  }
}
