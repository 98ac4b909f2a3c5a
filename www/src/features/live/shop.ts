/** What the page of real nodes adds to the shop's screen. */

import { html, nothing } from 'lit';
import { EXPIRED } from '../../live/acting/shoppers';
import { CARTS, isCartKey } from '../../live/observing/carts';
import { labelOf } from '../../narrator/first-words';
import { sentenceOf } from '../../narrator/sentences';
import type { Statement } from '../../narrator/statements';
import { pendingRemovalText } from '../../ports/real/confirmations';
import type { RealPort } from '../../ports/real/port';
import type { Prompt } from '../../state/shop/situation';
import { shortened } from '../../state/text';
import type { KeyForm } from '../../ui/key-form/key-form';
import type { Card, Hosts } from '../../ui/shop/shop-page';
import { cardsOf } from './cards';
import { blackoutOf, narrationOf, perform } from './narration';
import { afterRecording } from './recording-words';
import { activity } from './shop-widgets';
import { silencePrompt, startBar, stuckPrompt } from './start-prompt';

/** These say why there is no ring to shop in. */
const OVERRULING: readonly Statement['is'][] = [
  'connecting',
  'searching',
  'disconnected',
  'refused',
  'suspended',
  'no-ring',
  'not-founded',
];

const NO_SHOPPERS = 'No shoppers are running.';

export class ShopHosts implements Hosts {
  /** The sentence about a fault that has ended a recorded story, until the visitor goes on. */
  afterStory: string | undefined;

  /** `chooseSize` opens the dialog that replaces the browser's own ring. */
  constructor(
    private readonly port: RealPort,
    private readonly keyForm: Pick<KeyForm, 'isOpen'>,
    private readonly chooseSize?: (nodes?: number) => void,
  ) {}

  cards(): Card[] {
    const { port } = this;
    return cardsOf(port.ring, port.situation()?.zones ?? [], port.powerCuts);
  }

  activity(): unknown {
    return activity(this.port.ring, this.port.commands);
  }

  interruption(): Prompt | undefined {
    return this.question() ?? this.#connection() ?? this.#pause();
  }

  introduce(text: string): string {
    return afterRecording(this.port.ring, text);
  }

  /** Returns the confirmation that an action waits for. */
  question(): Prompt | undefined {
    const { question, cancel } = this.port.confirmations;
    const { caption: text = '', action } =
      question ?? blackoutOf(this.port.ring, this.port.commands) ?? {};
    if (!action) return undefined;
    const offer = { label: action.label, act: () => this.port.ring.ui.guard(action.run()) };
    return {
      text,
      offer,
      aside: question && html`<button class="quiet cancel" @click=${cancel}>Cancel</button>`,
    };
  }

  #connection(): Prompt | undefined {
    const { statement, action } = narrationOf(this.port.ring, this.port.commands);
    if (action && (statement.is === 'not-started' || statement.is === 'removal-waits')) {
      const act = () =>
        this.port.ring.ui.guard(perform(this.port.ring, this.port.commands, action));
      const offer = { label: labelOf(action), act };
      return this.#stuckStart() ?? { text: sentenceOf(statement), offer, aside: nothing };
    }
    if (statement.is === 'starting') {
      const aside = startBar(this.port.ring.startProgress);
      return this.#stuckStart() ?? { text: sentenceOf(statement), waiting: 'Waiting…', aside };
    }
    if (!OVERRULING.includes(statement.is)) return this.port.powerCuts.move() ?? this.#stuckStart();
    const act = this.chooseSize && (() => this.chooseSize?.());
    const [offer = act && { label: 'Start over', act }] =
      statement.is === 'no-ring' ? this.port.repairs() : [];
    return { text: sentenceOf(statement), offer, waiting: 'Waiting…', aside: nothing };
  }

  #stuckStart(): Prompt | undefined {
    const { startProgress, situation, ui } = this.port.ring;
    if (!startProgress.isStuck || !this.chooseSize) return undefined;
    const skip = (): void => {
      startProgress.isOver = true;
      this.port.ring.local?.giveUpStarting();
      ui.changed();
    };
    return { ...stuckPrompt(startProgress, this.chooseSize), ...(situation && { skip }) };
  }

  /** Says why the things to try must wait, if they must. */
  #pause(): Prompt | undefined {
    const { ring } = this.port;
    const situation = this.port.situation();
    const { shoppers, key, ui } = ring;
    if (!situation) return { text: 'Asking the nodes what they store…', waiting: 'Waiting…' };
    const { status } = situation.report.health;
    const removal = pendingRemovalText(this.port.commands);
    if (removal) return { text: removal, waiting: 'Removing…' };
    if (ring.follower.isSearching)
      return { text: 'The nodes are recording a write…', waiting: 'Waiting…' };
    if (this.afterStory) {
      const act = (): void => {
        this.afterStory = undefined;
        ui.changed();
      };
      const text = `${this.afterStory} The recorded write had already finished, and real nodes cannot replay it.`;
      return { text, offer: { label: 'Continue', act } };
    }
    if (key && (!this.keyForm.isOpen || isCartKey(key))) {
      const offer = { label: `Show all ${situation.noun}s`, act: () => ui.guard(ring.show('')) };
      return { text: `The cards show what each node stores of ${shortened(key)}.`, offer };
    }
    const silent = ring.members.filter(({ isLocal, observed }) => isLocal && observed?.isSilent);
    if (silent.length > 0) {
      const isStarting = (name: string) => ring.local?.supervisor(name)?.isStarting ?? false;
      return silencePrompt(
        silent.map(({ name }) => name),
        isStarting,
      );
    }
    if (status === 'degraded') return undefined;
    if (shoppers.isFilling)
      return { text: `Shoppers are filling ${CARTS} carts…`, waiting: 'Filling…' };
    if (this.port.commands.isAdding && !situation.powerCuts?.server?.isUnderway) {
      return { text: 'New workers are starting, and ask to join the ring.', waiting: 'Joining…' };
    }
    if (
      shoppers.throttle.isLowered &&
      status === 'recovering' &&
      situation.report.recovery?.is_passing
    ) {
      return { text: 'This device is too busy, so its nodes respond late. No node has failed.' };
    }
    const { offer: addZone, isUnderway } = situation.powerCuts?.server ?? {};
    if (shoppers.areRunning || status !== 'healthy' || (addZone && isUnderway)) return undefined;
    return {
      text: shoppers.hasExpired
        ? EXPIRED
        : `${NO_SHOPPERS} They would write ${CARTS} carts to this ring.`,
      offer: { label: 'Start the shoppers', act: () => ui.guard(ring.startShoppers()) },
      idleNote: shoppers.hasExpired ? EXPIRED : NO_SHOPPERS,
    };
  }
}
