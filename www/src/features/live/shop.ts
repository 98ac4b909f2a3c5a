/** What the page of real nodes adds to the shop's screen. */

import { html, nothing } from 'lit';
import { EXPIRED } from '../../live/acting/shoppers';
import { CARTS, isCartKey } from '../../live/observing/carts';
import { sentenceOf } from '../../narrator/sentences';
import { pendingRemovalText } from '../../ports/real/confirmations';
import type { RealPort } from '../../ports/real/port';
import type { Prompt } from '../../state/shop/situation';
import { shortened } from '../../state/text';
import type { KeyForm } from '../../ui/key-form/key-form';
import type { Card, Hosts } from '../../ui/shop/shop-page';
import { cardsOf } from './cards';
import { blackoutOf } from './narration';
import { afterRecording } from './recording-words';
import { activity } from './shop-widgets';
import { silencePrompt, startBar, stuckPrompt } from './start-prompt';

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
    const { caption: text = '', action } = question ?? blackoutOf(this.port) ?? {};
    if (!action) return undefined;
    const offer = { label: action.label, act: () => this.port.ring.ui.guard(action.run()) };
    return {
      text,
      offer,
      aside: question && html`<button class="quiet cancel" @click=${cancel}>Cancel</button>`,
    };
  }

  #connection(): Prompt | undefined {
    const { port, chooseSize } = this;
    const { statement, remedy, since_ms } = port.status ?? {};
    const isTold = statement && (since_ms === undefined || statement.is === 'removal-waits');
    if (!isTold) return port.powerCuts.move() ?? this.#stuckStart();
    const text = sentenceOf(statement);
    const isStart = statement.is === 'starting' || statement.is === 'not-started';
    const repair = remedy && { label: remedy.label, act: () => port.act(remedy.commands) };
    const restart =
      !isStart && chooseSize ? { label: 'Start over', act: () => chooseSize() } : undefined;
    const offer = (statement.is === 'no-ring' ? port.repairs()[0] : repair) ?? restart;
    const aside = statement.is === 'starting' ? startBar(port.ring.startProgress) : nothing;
    return (isStart && this.#stuckStart()) || { text, offer, waiting: 'Waiting…', aside };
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
