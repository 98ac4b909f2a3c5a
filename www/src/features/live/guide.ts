/**
 * The main button of a live ring, and the choice of its caption.
 *
 * A press of the main button begins the guided steps, in which the first minute's narrator tells
 * of Ann's cart. A card's request, or a change of the ring, returns to the whiteboard's sentences.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { Commands } from '../../live/acting/commands';
import { isYetToBeShown } from '../../live/board-requests';
import type { LiveRing } from '../../live/ring';
import { labelOf } from '../../narrator/first-words';
import { markedSentenceOf } from '../../narrator/sentences';
import type { Narration, Statement } from '../../narrator/statements';
import type { HoldControls } from '../../ports/real/clock';
import {
  type Confirmations,
  pendingRemovalText,
  type Question,
} from '../../ports/real/confirmations';
import { tied } from '../../state/content/format';
import { CART } from '../../state/content/scenarios';
import { markNode } from '../../state/node-marks';
import type { BoardView, Guidance } from '../../ui/board-view';
import { mainButton } from '../../ui/main-button';
import { withDiscs } from '../../ui/node-tag';
import { duringHold } from './hold-words';
import { blackoutOf, classCaption, isPassing, narrationOf, perform } from './narration';
import { afterRecording } from './recording-words';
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

/** These say why there is no ring, or why this tab's node is not in it. */
const OVERRULING: readonly Statement['is'][] = [
  'starting',
  'not-started',
  'searching',
  'connecting',
  'disconnected',
  'refused',
  'own-node',
  'no-ring',
  'not-founded',
];

/** These tell of the members, until the visitor's next request. */
const OF_MEMBERS: readonly Statement['is'][] = [
  'suspended',
  'unknown',
  'removal-waits',
  'too-small',
  'forming',
  'joining',
];

const EARLIER_KEYS =
  'The nodes have kept their keys. Ann and Bob lose their contexts when the page is loaded, ' +
  'so get a key before you put it, or the put makes a sibling.';

export interface GuideParts {
  ring: LiveRing;
  commands: Commands;
  confirmations: Confirmations;
  hold: HoldControls;
  /** The whiteboard's own caption. */
  told(): BoardView['told'];
  hasEarlierKeys(): boolean;
  expectKill(node: string): void;
  backButton(): TemplateResult | undefined;
  focusMainButton(): void;
}

export class Guide {
  #isOn = false;
  #isActing = false;
  /** The narrator's latest kind of statement, and since when it has made it. */
  #statement = { is: '', since: 0 };

  constructor(private readonly parts: GuideParts) {}

  /** Whether the guided steps have the caption. */
  get isOn(): boolean {
    return this.#isOn && this.parts.ring.key === CART;
  }

  end(): void {
    this.#isOn = false;
  }

  guidance(): Guidance {
    const { commands, confirmations, hold, backButton } = this.parts;
    const { caption, action, whatIf, isWaiting } = this.#content();
    const { question } = confirmations;
    const isBusy = this.#isActing && !question;
    const offer =
      isBusy || !action
        ? { label: 'Running…', isDisabled: true, act() {} }
        : { label: action.label, act: this.press };
    const pause = this.isOn && !question ? hold.button() : undefined;
    const beside = question
      ? html`<button class="quiet cancel" @click=${confirmations.cancel}>Cancel</button>`
      : (backButton() ?? (whatIf && !isBusy ? this.#whatIfButton(whatIf) : nothing));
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
    const { ring, commands } = this.parts;
    const { statement } = narrationOf(ring, commands);
    const caption =
      classCaption(ring, commands) || afterRecording(ring, markedSentenceOf(statement));
    return html`<div class="narration"><p class="caption" data-announce data-testid="caption"
      ><span>${withDiscs(ring.run, tied(caption))}</span></p></div>`;
  }

  /** Does what the main button offers. A question can be answered while a request is held. */
  press = (): void => {
    const { ring, confirmations } = this.parts;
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
  #whatIfButton({ label, run }: Offer): TemplateResult {
    const click = (): void => {
      this.begin(run);
      this.parts.focusMainButton();
    };
    return html`<button class="btn what-if" data-once @click=${click}>${label}</button>`;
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
    // A card's request has the stage until its end.
    const isOffered = action && (this.isOn || !ring.holding);
    const run = this.#guided(async () => action && perform(ring, commands, action));
    return {
      caption: duringHold(ring, afterRecording(ring, this.#sentence(narration))),
      action: isOffered ? { label: labelOf(action), run } : undefined,
      whatIf: isOffered ? whatIfOffer(ring, commands, narration) : undefined,
      isWaiting: isPassing(statement) || ring.holding !== undefined,
    };
  }

  #sentence({ statement }: Narration): string {
    const { ring, hasEarlierKeys } = this.parts;
    if (statement.is !== this.#statement.is)
      this.#statement = { is: statement.is, since: performance.now() };
    const [request] = ring.client.requests;
    const isNews = (request?.started_ms ?? 0) < this.#statement.since;
    const overrules =
      OVERRULING.includes(statement.is) || (isNews && OF_MEMBERS.includes(statement.is));
    const told = this.parts.told();
    if (overrules || (this.isOn && told.is !== 'note')) return markedSentenceOf(statement);
    if (request && isYetToBeShown(ring, request)) {
      const { client = '', via } = request;
      return markedSentenceOf({ is: 'sending', client, via: via ?? '' });
    }
    const invitation = this.#invitation(told);
    if (told.is !== 'placement') return [told.sentence, invitation].filter(Boolean).join(' ');
    return invitation || (hasEarlierKeys() ? EARLIER_KEYS : told.sentence);
  }

  /** Invites the visitor to close the tab of a node that has just joined. */
  #invitation({ is, node = '' }: BoardView['told']): string {
    const { ring } = this.parts;
    const { own, ownName, local } = ring;
    if (own && local?.names.includes(ownName) && (is === 'placement' || node === ownName)) {
      const isNew = is === 'placement' || is === 'join';
      return isNew
        ? `This tab runs ${markNode(ownName)}. Close it, and watch the first tab notice.`
        : '';
    }
    return is === 'join' && ring.member(node)?.host === 'other tab'
      ? `${markNode(node)} runs in another tab: close that tab, and watch the others notice.`
      : '';
  }
}
