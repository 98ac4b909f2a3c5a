/** Opens a followed write, or the picture of gossip. Each has a history entry, so that Back closes it. */

import { html, nothing, type TemplateResult } from 'lit';
import { canHold } from '../../live/acting/ring-hold';
import type { FollowedWrite } from '../../live/observing/follower';
import type { LiveRing } from '../../live/ring';
import type { Clicker } from '../../state/keys';
import type { Topic } from '../../state/shop/gossip';
import type { Screen } from '../../ui/mode';
import type { GossipView } from '../../ui/shop/gossip-page';
import { storyScreen } from '../../ui/story-screen';

export class StoryScreen {
  #hasEntry = false;
  /** Whether a story has led to Ann's cart, from which Back returns to the shop. */
  #isInCart = false;

  /** `focus` moves the focus to an element after the next rendering. */
  constructor(
    private readonly ring: LiveRing,
    private readonly gossip: GossipView,
    private readonly focus: (selector: string) => void,
    private readonly writeLive: () => void,
  ) {
    addEventListener('popstate', this.#onBack);
  }

  stop(): void {
    this.gossip.close(true);
    removeEventListener('popstate', this.#onBack);
  }

  /** Whether the shop's live write is open. It has the whiteboard's screen, but is part of the shop. */
  get isInCart(): boolean {
    return this.#isInCart;
  }

  /** Whether a story, the picture of gossip or the shop's live write is open. */
  get isOpen(): boolean {
    return this.#isInCart || Boolean(this.ring.follower.story ?? this.gossip.topic);
  }

  /** Returns the way back from the shop's live write, while its cart is shown. */
  backButton(): TemplateResult | undefined {
    if (!this.#isInCart || this.ring.isShop) return undefined;
    return html`<button class="quiet" @click=${this.close}>Back to the shop</button>`;
  }

  open = (): void => this.ring.ui.guard(this.#open());

  /** Follows a write that has arrived at one of these nodes. */
  openVia(ids: readonly number[]): void {
    this.ring.ui.guard(this.#open(ids));
  }

  followGossip(topic?: Topic): void {
    this.ring.ui.dismissNotice();
    this.ring.follower.close();
    this.gossip.open(topic);
    this.#enter('.spread-toggle');
  }

  close = (): void => {
    if (this.#hasEntry) history.back();
    this.#onBack();
  };

  /** Closes it without going back, so that another place can take over its history entry. */
  leave(): void {
    this.#onBack();
  }

  clicker({ at, steps }: FollowedWrite): Clicker {
    const next = at === steps.length - 1 ? this.close : () => this.#move(1);
    return { next, back: () => this.#move(-1) };
  }

  screen({ at, steps }: FollowedWrite): Screen {
    return storyScreen(this.ring, {
      title: 'One recorded write',
      home: 'shop',
      side: () => this.#side(),
      text: steps[at]?.text ?? '',
      at,
      length: steps.length,
      move: this.#move,
      close: this.close,
    });
  }

  #side(): TemplateResult {
    const { ui, follower } = this.ring;
    const live = html`<button class="btn" @click=${this.goLive}>${ui.isPhone ? 'Live write' : 'Try a live write'}</button>`;
    return html`<button class="btn" @click=${this.open}>${follower.isSearching ? 'Recording…' : 'Another'}</button>
      ${canHold(this.ring) ? live : nothing}`;
  }

  async #open(via?: readonly number[]): Promise<void> {
    const { follower, ui } = this.ring;
    if (follower.isSearching) return;
    ui.dismissNotice();
    await follower.follow(via);
    if (follower.story) this.#enter('.story-next');
  }

  #enter(firstControl: string): void {
    this.focus(firstControl);
    if (!this.#hasEntry) history.pushState(history.state, '');
    this.#hasEntry = true;
  }

  /** Leads from the shop, or from its recorded write, to a live write in Ann's cart. */
  goLive = (): void => {
    this.#isInCart = true;
    this.#enter('.board-time .go');
    this.ring.follower.close();
    this.writeLive();
  };

  #move = (by: number): void => this.ring.follower.move(by);

  #onBack = (): void => {
    this.#hasEntry = false;
    const wasOpen = this.isOpen;
    if (this.#isInCart) this.ring.ui.guard(this.ring.follow({ kind: 'shop' }));
    this.#isInCart = false;
    this.ring.follower.close();
    this.gossip.close();
    if (wasOpen) this.focus('.shop-caption, .in-class .follow-gossip, .board-time .go');
  };
}
