/** The article's figure of a network partition, which the reader works with one button. */

import { html, nothing, type TemplateResult } from 'lit';
import { markedAccountOf } from '../../account/account';
import type { Facts } from '../../account/facts';
import { nodeOf } from '../../engine/actions';
import { Cart } from '../../narrator/cart';
import { CartOutlook } from '../../narrator/cart-outlook';
import type { App } from '../../state/app';
import { CART, type ScenarioJson } from '../../state/content/scenarios';
import { OWN } from '../../state/content/subject';
import { mainButton } from '../../ui/main-button';
import { withDiscs } from '../../ui/node-tag';
import { SCENARIO, STEPS } from './steps';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** By this time, the first write has reached all its replicas. */
const STORED_MS = 200;
/** The nodes then suspect the other side, so that no request waits for a timeout. */
const NOTICED_MS = 15_000;

export class PartitionFigure {
  #at = 0;
  /** Empty while an action is running. */
  #caption = '';
  #isPaused = false;
  readonly #ahead: CartOutlook;

  constructor(private readonly app: Deps) {
    this.#ahead = new CartOutlook(app);
    app.ui.on('command', () => {
      if (this.#isChanged) app.ui.guard(this.#settle());
    });
  }

  /** After a fault of the reader's, the run plays until it has come to rest. */
  async #settle(): Promise<void> {
    const { ui, playback } = this.app;
    this.#isPaused = false;
    await playback.hold();
    ui.select({ tab: 'key', key: CART });
    await this.#playWhile(() => !this.#isPaused);
    await playback.hold();
  }

  open(): Promise<void> {
    const { ui, actions, playback } = this.app;
    const load = async () => {
      [this.#at, this.#caption] = [0, ''];
      this.#isPaused = false;
      await actions.load(SCENARIO, OWN);
      await playback.hold();
      await playback.seek(STORED_MS);
    };
    return ui.go({ subject: OWN, layout: 'learn', load }).then(() => this.#describe());
  }

  /** The captions hold only for the figure's own commands, and a click on a node offers others. */
  get #isChanged(): boolean {
    const { script = [] } = JSON.parse(this.app.run.kept || '{}') as ScenarioJson;
    return script.length > SCENARIO.script.length + this.#at;
  }

  get #cart(): Cart | null {
    const { run } = this.app;
    return run.snap && new Cart(run, run.snap);
  }

  get caption(): string {
    if (!this.#isChanged) return this.#caption || (STEPS[this.#at]?.meanwhile ?? '');
    const { facts } = this;
    return facts ? markedAccountOf(facts) : '';
  }

  /** What the account of the reader's fault is made from, once the run has come to rest. */
  get facts(): Facts | undefined {
    const cart = this.#cart;
    if (!cart?.view || this.#isPaused || !this.#ahead.isAtRest) return undefined;
    const [request] = cart.shown;
    const node = nodeOf(cart.snap.actions.at(-1) ?? { nodes: [], others: [] }) || undefined;
    return cart.facts(request, { node, outlook: this.#ahead.current });
  }

  async next(): Promise<void> {
    const { run, ui, actions, playback } = this.app;
    const command = this.#caption && this.#cart && STEPS[this.#at]?.action?.command(this.#cart);
    if (!command) return;
    [this.#at, this.#caption] = [this.#at + 1, ''];
    ui.select({ tab: 'key', key: CART });
    await actions.command(command);
    if (!command.cut) return this.#play();
    await playback.seek(run.frame.now + NOTICED_MS);
    if (!this.#isChanged && !this.#isPaused) await this.#describe();
  }

  async #play(): Promise<void> {
    const isOwn = (): boolean => !this.#isChanged && !this.#isPaused;
    await this.#playWhile(isOwn);
    if (isOwn()) await this.#describe();
  }

  async #playWhile(isWanted: () => boolean): Promise<void> {
    const ahead = this.#ahead;
    await ahead.update();
    await this.app.playback.beats.goWhile(() => isWanted() && !ahead.isAtRest, ahead.nextBeat);
  }

  pause = (): void => {
    this.#isPaused = true;
    this.app.ui.guard(this.app.playback.hold());
  };

  resume = (): void => {
    this.#isPaused = false;
    this.app.ui.guard(this.#isChanged ? this.#settle() : this.#play());
  };

  async #describe(): Promise<void> {
    const { ui, playback } = this.app;
    ui.select({ tab: 'key', key: CART });
    await playback.hold();
    this.#caption = (this.#cart && STEPS[this.#at]?.caption(this.#cart)) ?? '';
    ui.changed();
  }

  template(): TemplateResult {
    const { run, ui } = this.app;
    const tagged = withDiscs(run, this.caption);
    const action = this.#isChanged ? undefined : STEPS[this.#at]?.action;
    const isBusy = !this.#isPaused && (this.#isChanged ? !this.#ahead.isAtRest : !this.#caption);
    const restart = () => isBusy || ui.guard(this.open());
    const startOver = html`<button class="quiet" aria-disabled=${isBusy} @click=${restart}>Start over</button>`;
    const onward = action
      ? { label: action.label, act: () => ui.guard(this.next()) }
      : { label: 'Start over', act: restart };
    const offer = this.#isPaused ? { label: 'Continue', act: this.resume } : onward;
    return html`<div class="narration">
      <p class="caption" data-announce data-testid="caption"><span>${tagged}</span></p>
      <div class="buttons">${action && this.#at > 0 ? startOver : nothing}
        ${mainButton(isBusy ? { pause: this.pause } : offer)}</div></div>`;
  }
}
