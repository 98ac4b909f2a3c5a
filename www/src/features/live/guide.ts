/**
 * The main button of a live ring, and its caption. A press of that button begins the tour, in which
 * the narrator tells of Ann's cart. A card's request, or a new node, ends it.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { labelOf } from '../../narrator/first-words';
import { placementOf } from '../../narrator/latest-action';
import { narrate } from '../../narrator/narrator';
import { boardSentenceOf, markedSentenceOf } from '../../narrator/sentences';
import type { Statement } from '../../narrator/statements';
import { pendingRemovalText, type Question } from '../../ports/real/confirmations';
import type { RealPort } from '../../ports/real/port';
import { tied } from '../../state/content/format';
import { CART } from '../../state/content/scenarios';
import { markNode } from '../../state/node-marks';
import type { Guidance } from '../../ui/board-view';
import { mainButton } from '../../ui/main-button';
import { withDiscs } from '../../ui/node-tag';
import { duringHold } from './hold-words';
import { blackoutOf, classCaption, narrationOf, perform } from './narration';
import { afterRecording, hasCutHandoff } from './recording-words';
import { whatIfOffer } from './what-if';

type Offer = Question['action'];

interface Content {
  caption: string;
  action?: Offer;
  /** Stands beside the main button. */
  whatIf?: Offer;
  /** Whether there is no action because something is in progress. */
  isWaiting?: boolean;
}

const EARLIER_KEYS =
  'The nodes have kept their keys. Ann and Bob lose their contexts when the page is loaded, ' +
  'so get a key before you put it, or the put makes a sibling.';

export interface GuideParts {
  /** The whiteboard's sentence about a change that was no action of the run. */
  note(): string | undefined;
  backButton(): TemplateResult | undefined;
  focusMainButton(): void;
}

export class Guide {
  #isOn = false;
  #isActing = false;

  constructor(
    private readonly port: RealPort,
    private readonly parts: GuideParts,
  ) {}

  /** Whether the guided steps have the caption. */
  get isOn(): boolean {
    return this.#isOn && this.port.ring.key === CART;
  }

  end(): void {
    this.#isOn = false;
  }

  guidance(): Guidance {
    const { commands, confirmations, clock } = this.port;
    const { caption, action, whatIf, isWaiting } = this.#content();
    const { question } = confirmations;
    const isBusy = this.#isActing && !question;
    const offer =
      isBusy || !action
        ? { label: 'Running…', isDisabled: true, act() {} }
        : { label: action.label, act: this.press };
    const pause = this.isOn && !question ? clock.button() : undefined;
    const beside = question
      ? html`<button class="quiet cancel" @click=${confirmations.cancel}>Cancel</button>`
      : (this.parts.backButton() ?? (whatIf && !isBusy ? this.#whatIfButton(whatIf) : nothing));
    return {
      caption,
      beside,
      main: pause ?? (action || isWaiting ? mainButton(offer) : nothing),
      replacesPause: Boolean(pause ?? question),
      offersSkip: pause !== undefined,
      offersRemedy: (label) => !question && commands.removing.size === 0 && label !== offer.label,
    };
  }

  /** A class has only the caption. */
  classCaption(): TemplateResult {
    const { ring, run } = this.port;
    const statement = narrate(this.port).statement ?? (run.snap && placementOf(run.snap));
    const caption =
      classCaption(ring) || afterRecording(ring, statement ? markedSentenceOf(statement) : '');
    return html`<div class="narration"><p class="caption" data-announce data-testid="caption"
      ><span>${withDiscs(ring.run, tied(caption))}</span></p></div>`;
  }

  /** Does what the main button offers. A question can be answered while a request is held. */
  press = (): void => {
    const { ring, confirmations } = this.port;
    const { action } = this.#content();
    if (action && confirmations.question && ring.holding) ring.ui.guard(action.run());
    else if (action) this.#run(action.run);
  };

  /** Begins the guided steps with some work. */
  begin(work: Offer['run']): void {
    this.#run(this.#guided(work));
  }

  #guided(work: Offer['run']): Offer['run'] {
    return () => {
      this.#isOn = true;
      return work();
    };
  }

  /** Starts some work, unless other work is in progress. */
  #run(work: Offer['run']): void {
    if (this.#isActing) return;
    const { ui } = this.port.ring;
    this.#isActing = true;
    ui.dismissNotice();
    const done = work().finally(() => {
      this.#isActing = false;
      ui.changed();
    });
    ui.guard(done);
  }

  /** The button goes once it is pressed, so the main button takes the focus. */
  #whatIfButton({ label, run }: Offer): TemplateResult {
    const click = (): void => {
      this.begin(run);
      this.parts.focusMainButton();
    };
    return html`<button class="btn what-if" data-once @click=${click}>${label}</button>`;
  }

  #content(): Content {
    const { port, isOn } = this;
    const { ring, commands, confirmations } = port;
    const question = confirmations.question ?? blackoutOf(port);
    if (question) return question;
    const removal = pendingRemovalText(commands);
    if (removal) return { caption: removal, isWaiting: true };
    const { statement, action, isAtWork } = narrationOf(port, isOn);
    if (action?.do === 'kill') port.expectKill(action.node);
    // A card's request has the stage until its end.
    const isOffered = action && (isOn || !ring.holding);
    const run = async () => action && perform(port, action);
    return {
      caption: duringHold(ring, afterRecording(ring, this.#sentence(statement))),
      action: isOffered
        ? { label: labelOf(action), run: action.do === 'repair' ? run : this.#guided(run) }
        : undefined,
      whatIf: isOffered ? whatIfOffer(port, narrationOf(port, true)) : undefined,
      isWaiting: isAtWork || port.status?.isPassing || ring.holding !== undefined,
    };
  }

  #sentence(statement: Statement | undefined): string {
    const { ring, run, status, hasEarlierKeys } = this.port;
    const note = this.parts.note();
    if (note && (!status || status.since_ms !== undefined)) return note;
    // The visitor has aimed at the hint, and needs no advice to kill a replica.
    if (statement?.is === 'stored' && hasCutHandoff(ring))
      return markedSentenceOf({ ...statement, next: undefined });
    const sentence = boardSentenceOf(statement, run);
    if (statement?.is === 'join') return `${sentence} ${this.#invitation(statement.node)}`.trim();
    if (statement?.is !== 'placement' || this.isOn) return sentence;
    return this.#invitation(ring.ownName) || (hasEarlierKeys ? EARLIER_KEYS : sentence);
  }

  /** Invites the visitor to close the tab of a node that has just joined. */
  #invitation(node: string): string {
    const { ring } = this.port;
    const { own, ownName, local } = ring;
    if (node !== ownName && ring.member(node)?.host === 'other tab')
      return `${markNode(node)} runs in another tab: close that tab, and watch the others notice.`;
    return own && node === ownName && local?.names.includes(ownName)
      ? `This tab runs ${markNode(ownName)}. Close it, and watch the first tab notice.`
      : '';
  }
}
