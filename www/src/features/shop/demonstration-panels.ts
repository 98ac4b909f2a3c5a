/** The shop's panels during the demonstration, whose question replaces the things to try. */

import { nothing, type TemplateResult } from 'lit';
import type { RingPort } from '../../state/ring-port';
import type { Prompt, ShopSituation } from '../../state/shop/situation';
import type { Screen, Widgets } from '../../ui/mode';
import type { ShopPage } from '../../ui/shop/shop-page';
import type { Demonstration } from './demonstration';
import { ShopPanels } from './panels';
import { questionPanel } from './question-panel';

export class DemonstrationPanels extends ShopPanels {
  constructor(
    ring: RingPort,
    page: ShopPage,
    private readonly demonstration: Demonstration,
  ) {
    super(ring, page);
  }

  override question(): TemplateResult | null {
    const { demonstration, ring, page } = this;
    return demonstration.isOnDetour ? null : questionPanel(demonstration, ring, page);
  }

  /** Leaves the picture and the question. A story that the teacher has opened keeps its own screen. */
  override arrange(screen: Screen, widgets: Widgets): Screen {
    const { demonstration } = this;
    const { ui } = this.ring;
    const { hasPicture, isFolded } = demonstration;
    if (widgets.isEditing || (ui.stories?.isOpen ? !hasPicture : !isFolded)) return screen;
    return {
      look: `${hasPicture ? screen.look : ''} shop question-only`,
      header: () => widgets.header(),
      view: screen.view,
      details: hasPicture ? screen.details : undefined,
      timeline: () => this.question(),
    };
  }

  /** On a detour, the shop has its own sentence, and the main button leads back. */
  override prompt(situation?: ShopSituation | null): Prompt | null {
    const { text = '' } = super.prompt(situation) ?? {};
    return { text, offer: this.demonstration.offer, aside: nothing };
  }
}
