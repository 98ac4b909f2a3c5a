/** The sentence below the picture of a key, with the main button and the buttons beside it. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Commands } from '../../live/acting/commands';
import type { LiveRing } from '../../live/ring';
import { labelOf } from '../../narrator/first-words';
import { markedSentenceOf } from '../../narrator/sentences';
import type { Narration } from '../../narrator/statements';
import { tied } from '../../state/content/format';
import { placeAddress } from '../../ui/header';
import { mainButton } from '../../ui/main-button';
import { withDiscs } from '../../ui/node-tag';
import { needsDots } from '../../ui/ring/label-statements';
import { type Confirmations, pendingRemovalText, type Question } from './confirmations';
import type { HoldControls } from './hold-controls';
import { duringHold } from './hold-words';
import { blackoutOf, classCaption, isPassing, narrationOf, perform } from './narration';
import { afterRecording } from './recording-words';
import { whatIfOffer } from './what-if';

type Offer = Question['action'];

interface Content {
  caption: string;
  action?: Offer;
  /** Stands beside the main button. */
  alternative?: Offer;
  /** Whether there is no action because something is in progress. */
  isWaiting?: boolean;
}

export interface FooterParts {
  ring: LiveRing;
  commands: Commands;
  host: HTMLElement;
  confirmations: Confirmations;
  hold: HoldControls;
  expectKill(node: string): void;
  startOver(look: 'btn' | 'quiet'): unknown;
  backButton(): TemplateResult | undefined;
  focusMainButton(): void;
}

export class CartFooter {
  #isActing = false;

  constructor(private readonly parts: FooterParts) {}

  template(): TemplateResult {
    const { ring, confirmations, hold } = this.parts;
    const { room, visit, run, local, otherTabs } = ring;
    const { caption, action, alternative, isWaiting } = this.#content();
    const isBlocked = !action && !isWaiting;
    const isBusy = this.#isActing && !confirmations.question;
    const isStarting = !run.snap && !local?.failed.size;
    const offersReset = otherTabs?.unresponsive.length || (visit.kind === 'own' && !isStarting);
    const reset = offersReset ? this.parts.startOver(isBlocked ? 'btn' : 'quiet') : nothing;
    const offer =
      isBusy || !action
        ? { label: 'Running…', isDisabled: true, act() {} }
        : { label: action.label, act: this.press };
    const pause = confirmations.question ? undefined : hold.button();
    const main = pause ?? (isBlocked ? nothing : mainButton(offer));
    const beside = confirmations.question
      ? html`<button class="quiet cancel" @click=${confirmations.cancel}>Cancel</button>`
      : [
          alternative && !isBusy ? this.#alternativeButton(alternative) : nothing,
          this.#dotsLink(),
          this.parts.backButton() ?? reset,
          hold.nextHopButton(),
        ];
    return html`<div class="narration">
      <p class="caption" data-announce data-testid="caption"
        ><span>${withDiscs(run, tied(caption))}</span></p>
      ${room ? nothing : html`<div class="buttons">${beside} ${main}</div>`}</div>`;
  }

  /** Does what the main button offers. A question can be answered while a request is held. */
  press = (): void => {
    const { ring, confirmations } = this.parts;
    const { action } = this.#content();
    if (action && confirmations.question && ring.holding) ring.ui.guard(action.run());
    else if (action) this.run(action.run);
  };

  /** Starts some work, unless other work of the footer is in progress. */
  run(work: Offer['run']): void {
    if (this.#isActing) return;
    const { ui } = this.parts.ring;
    this.#isActing = true;
    ui.dismissNotice();
    const done = work().finally(() => {
      this.#isActing = false;
      ui.changed();
    });
    ui.guard(done);
  }

  /** The button goes once it is pressed, so the main button takes the focus. */
  #alternativeButton({ label, run }: Offer): TemplateResult {
    const click = (): void => {
      this.run(run);
      this.parts.focusMainButton();
    };
    return html`<button class="btn alternative" data-once @click=${click}>${label}</button>`;
  }

  #dotsLink(): TemplateResult | typeof nothing {
    const { run, ui } = this.parts.ring;
    if (!run.snap?.key || !needsDots(run, run.snap.key) || ui.isPhone) return nothing;
    return html`<a class="quiet" href=${placeAddress('lesson=13', this.parts.host)} target="_blank"
      >What is a dot? Lesson 13</a>`;
  }

  #content(): Content {
    const { ring, commands, confirmations } = this.parts;
    const question = confirmations.question ?? blackoutOf(ring, commands);
    if (question) return question;
    const removal = pendingRemovalText(commands);
    if (removal) return { caption: removal, isWaiting: true };
    const narration = narrationOf(ring, commands);
    const { statement, action } = narration;
    if (action?.do === 'kill') this.parts.expectKill(action.node);
    const sentence = afterRecording(ring, markedSentenceOf(statement));
    return {
      caption: classCaption(ring, commands) || duringHold(ring, sentence),
      action: action && { label: labelOf(action), run: () => perform(ring, commands, action) },
      alternative: whatIfOffer(ring, commands, narration) ?? this.#restartOffer(narration),
      isWaiting: isPassing(statement) || ring.holding !== undefined,
    };
  }

  /** After an account, the main button is Ann's next request. This ends the fault instead. */
  #restartOffer({ statement, action }: Narration): Offer | undefined {
    const { ring, commands } = this.parts;
    if (statement.is !== 'account' || !action || action.do === 'restart') return undefined;
    const killed = ring.members.find(
      ({ state, observed }) => state === 'killed' && observed?.report?.acceptsFaults,
    );
    return killed && { label: `Restart ${killed.name}`, run: () => commands.restart(killed.name) };
  }
}
