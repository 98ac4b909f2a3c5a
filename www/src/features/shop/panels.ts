/** The shop's own parts of the screen, and its announcements. They load on first use. */

import { html, nothing, type TemplateResult } from 'lit';
import type { OpView } from '../../engine/types';
import type { RingPort } from '../../state/ring-port';
import { failedChanges } from '../../state/shop/outcomes';
import { CIRCLE_MAX } from '../../state/shop/scenario';
import type { Offer, Prompt, ShopSituation } from '../../state/shop/situation';
import { isUnderLoad } from '../../state/shop/traffic';
import { close, closeOnBlur, keys } from '../../ui/dropdown';
import { gossipSwitch } from '../../ui/gossip-switch';
import type { Screen, Widgets } from '../../ui/mode';
import { statusCard } from '../../ui/shop/health-panel';
import { headline } from '../../ui/shop/health-words';
import type { ShopPage } from '../../ui/shop/shop-page';
import { sign } from '../../ui/sign';
import { statement } from '../../ui/statement';
import { CapacityControls } from './capacity-controls';
import { causes, type Tools } from './causes';
import { servedBars } from './served-bars';
import { ThingsToTry } from './things-to-try';
import { whileWatching } from './watched-recovery';
import { costText, sentenceOf } from './words';

export { default as styles } from './panels.css?inline';

export class ShopPanels {
  readonly things: ThingsToTry;
  readonly #capacity: CapacityControls;
  #announced = '';

  constructor(
    protected readonly ring: RingPort,
    protected readonly page: ShopPage,
  ) {
    const { keyForm } = page;
    ring.ui.keySide = () => (keyForm.isOpen ? keyForm.client.side : undefined);
    this.things = new ThingsToTry(ring, page);
    this.#capacity = new CapacityControls(ring, page);
  }

  /**
   * Call it whenever the ring has reported. A screen reader hears each change of status, and at the
   * end of a fault what it has cost.
   */
  observe(): void {
    const situation = this.ring.situation();
    if (!situation) return;
    this.things.observe(situation);
    const isWanted = this.ring.expectKill && !this.page.isCovered?.();
    const victim = isWanted && this.prompt(situation)?.offer?.kills;
    if (victim) this.ring.expectKill?.(victim);
    const { word, title, loss } = headline(situation);
    const status = [title, loss && 'with a loss'].filter(Boolean).join(', ');
    if (status === this.#announced) return;
    const { outcomes } = situation.report;
    const hasCost =
      this.#announced.startsWith('Degraded') &&
      word !== 'Degraded' &&
      failedChanges(outcomes).whole > 0;
    this.#announced = status;
    this.page.announce(hasCost ? `${costText(outcomes)} ${status}.` : `${status}.`);
  }

  compareButton(): unknown {
    const { compare } = this.page;
    return (
      compare &&
      html`<button class="btn to-designs" @click=${compare.open}>Compare designs</button>`
    );
  }

  /** A phone's first tab has this in place of the health panel. */
  status(): TemplateResult | null {
    const situation = this.ring.situation();
    const { gossip } = this.page.pictures?.() ?? {};
    const button = gossip && html`<button class="quiet" @click=${gossip}>Follow gossip</button>`;
    return situation && statusCard(situation, 'brief one-line', button);
  }

  causes(tools: Tools, hasKeyButton: boolean): TemplateResult | null {
    const situation = this.ring.situation();
    if (!situation) return null;
    const controls = html`${this.#capacity.template(situation)} ${hasKeyButton ? this.keyButton() : nothing}
      ${this.#hasGossipSwitch ? gossipSwitch(this.ring.ui) : nothing}`;
    return causes(this.ring, this.page, situation, tools, controls);
  }

  get #hasGossipSwitch(): boolean {
    const { frame, subject } = this.ring.run;
    return frame.nodes <= CIRCLE_MAX && subject.kind !== 'demonstration';
  }

  keyButton(): TemplateResult | null {
    return this.page.isWatching() ? null : this.page.keyForm.button();
  }

  /** Returns null while the form for a visitor's key is closed. */
  keyPanel(): TemplateResult | null {
    return this.page.keyForm.isOpen ? this.page.keyForm.panel() : null;
  }

  /** Opens that form with a merge of the siblings that a get has returned. */
  merge(get: OpView): void {
    this.page.keyForm.proposeMerge(get);
  }

  /** Returns what replaces the caption and the timeline. Only the demonstration has that. */
  question(): TemplateResult | null {
    return null;
  }

  /** Only the demonstration changes the page's screen. */
  arrange(screen: Screen, _widgets: Widgets): Screen {
    return screen;
  }

  /** Returns null until there is something to say. */
  prompt(situation = this.ring.situation()): Prompt | null {
    const { ring, page, things } = this;
    const { hosts } = page;
    const interruption = hosts?.interruption();
    const prompt =
      interruption ?? (situation && whileWatching(ring, page, situation, things.prompt(situation)));
    if (!prompt) return null;
    const undos = ring.undos().filter(({ label }) => label !== prompt.offer?.label);
    let { text } = prompt;
    if (page.keyForm.isOpen && (!interruption || prompt.idleNote)) text = page.keyForm.account;
    else if (prompt.idleNote && situation && headline(situation).word === 'Recovered')
      text = `${sentenceOf(situation)} ${prompt.idleNote}`;
    return { ...prompt, undos, text: hosts?.introduce(text) ?? text };
  }

  /**
   * The sentence and the main button, which stays one element so that it keeps the focus. `aside`
   * replaces the menu of tasks.
   */
  caption(aside?: TemplateResult): TemplateResult | null {
    const situation = this.ring.situation();
    const prompt = this.prompt(situation);
    if (!prompt) return null;
    const { text, offer, undos = [], skip, waiting = 'Recovering…' } = prompt;
    const press = () => offer?.act();
    // Such a button disappears once it is pressed, so the focus moves to the main one.
    const beside = ({ label, act }: Offer, look: string) => {
      const click = ({ currentTarget }: MouseEvent) => {
        (currentTarget as Element).parentElement
          ?.querySelector<HTMLElement>('.shop-action')
          ?.focus();
        act();
      };
      return html`<button class=${look} data-once @click=${click}>${label}</button>`;
    };
    const controls = html`${aside ?? prompt.aside ?? (situation && this.#taskMenu(situation))}
      ${skip ? beside({ label: 'Skip', act: skip }, 'quiet shop-skip') : nothing}
      ${undos.map((undo) => beside(undo, 'btn shop-undo'))}
      <button class="go shop-action" ?data-announce=${Boolean(offer)} aria-disabled=${!offer}
        @click=${press}>${offer?.label ?? waiting}</button>`;
    const hasBars =
      this.page.isOnlyRush() && situation && isUnderLoad(situation.report, situation.incident);
    return html`${hasBars ? servedBars(situation.report) : nothing}<section class="shop-caption" aria-label="Things to try" tabindex="-1">
      <p data-testid="sentence" data-announce="running">${statement(text, this.page.withDiscs)}</p> ${this.page.isWatching() ? nothing : controls}</section>`;
  }

  #taskMenu(situation: ShopSituation): TemplateResult {
    const { things } = this;
    const [tasks, current] = [things.tasks(situation), things.current(situation)];
    const entry = (title: string) => {
      const [task, result] = [tasks.find((one) => one.title === title), things.results.get(title)];
      return html`<button ?disabled=${!task} aria-current=${task === current}
          @click=${() => task && things.choose(task, situation)}>
        ${result ? sign('ok') : html`<i class="unticked"></i>`} <b>${title}</b>
        ${result ? html`<span>Last result: ${result.charAt(0).toLowerCase()}${result.slice(1)}</span>` : nothing}</button>`;
    };
    const titles = new Set([...tasks.map(({ title }) => title), ...things.results.keys()]);
    return html`<details class="task-menu" @focusout=${closeOnBlur} @keydown=${keys}>
      <summary class="quiet">Try ${tasks.indexOf(current) + 1} of ${tasks.length}<i class="caret"></i></summary>
      <div tabindex="-1" @click=${close}>${[...titles].map(entry)}</div></details>`;
  }
}
