/** The keyboard shortcuts of a live ring, what a clicker does there, and the panel that lists them. */

import { nothing, type TemplateResult } from 'lit';
import type { LiveRing } from '../../live/ring';
import type { HoldControls } from '../../ports/real/clock';
import type { Confirmations } from '../../ports/real/confirmations';
import { type Clicker, deedOfPress, type KeyHandler, type KeyPress } from '../../state/keys';
import type { BoardView } from '../../ui/board-view';
import { keyPanel, type Settings } from '../../ui/keyhelp';
import type { GossipView } from '../../ui/shop/gossip-page';
import type { ShopView } from '../../ui/shop/shop-page';
import type { NodeAction } from '../../ui/view';
import type { Guide } from './guide';
import type { StoryScreen } from './story-screen';
import type { StressLink } from './stress-link';

export interface KeyParts {
  ring: LiveRing;
  stress: StressLink;
  story: StoryScreen;
  gossip: GossipView;
  shop: ShopView;
  board: BoardView;
  guide: Guide;
  hold: HoldControls;
  confirmations: Confirmations;
  isOnBoard(): boolean;
  /** The faults in a node's menu. The first kills or restarts it. */
  faults(node: string): NodeAction[];
  focus(selector: string): void;
}

export class LiveKeys {
  #isPanelShown = false;

  constructor(private readonly parts: KeyParts) {}

  /** `focused` is the index of the node that has the focus, or -1. */
  handlers(focused: number, letters: boolean): (KeyHandler | null)[] {
    const { ring, gossip } = this.parts;
    const shortcut = (press: KeyPress) => this.#shortcut(press, focused, letters);
    return [gossip.topic && gossip, ring.room, { clicker: () => this.#clicker(), shortcut }];
  }

  panel(settings: Settings): TemplateResult | typeof nothing {
    return this.#isPanelShown
      ? keyPanel(settings, this.togglePanel, { canRewind: false })
      : nothing;
  }

  togglePanel = (): void => {
    this.#isPanelShown = !this.#isPanelShown;
    this.parts.ring.ui.changed();
    this.parts.focus(this.#isPanelShown ? '.allkeys' : '[aria-label="Keyboard shortcuts"]');
  };

  #clicker(): Clicker | null {
    const { ring, stress, story, shop, board, guide, hold, confirmations } = this.parts;
    if (stress.page) return { next: stress.page.press };
    if (ring.follower.story) return story.clicker(ring.follower.story);
    if (ring.isShop) return { next: shop.press };
    if (ring.room) return null;
    const playing = !confirmations.question && hold.clicker();
    if (!playing) return { next: guide.press };
    // As in the simulator, a clicker steps through a card's paused request.
    return (!guide.isOn && hold.hasHop && board.clicker?.()) || playing;
  }

  #shortcut(press: KeyPress, focused: number, letters: boolean): (() => void) | null {
    const { ring, stress, board, isOnBoard, faults } = this.parts;
    const kill = ring.room ? undefined : faults(ring.members[focused]?.name ?? '')[0]?.act;
    const deeds = { escape: this.#escape() ?? undefined, help: this.togglePanel, kill };
    const onBoard = (isOnBoard() && !stress.page && board.shortcut?.(press)) || null;
    return deedOfPress(press, deeds, letters) ?? onBoard;
  }

  #escape(): (() => void) | null {
    const { ring, story, gossip, confirmations } = this.parts;
    if (this.#isPanelShown) return this.togglePanel;
    if (confirmations.question) return confirmations.cancel;
    if (ring.follower.story || gossip.topic) return story.close;
    return ring.isShop && ring.key ? () => ring.ui.guard(ring.show('')) : null;
  }
}
