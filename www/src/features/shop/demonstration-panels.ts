/** The shop's panels during the demonstration, whose question replaces the things to try. */

import { nothing, type TemplateResult } from 'lit';
import type { UiState } from '../../state/ui-state';
import type { Screen, Widgets } from '../../ui/mode';
import type { Prompt, ShopPage, ShopRing, ShopSituation } from '../../ui/shop/shop-ring';
import type { Demonstration } from './demonstration';
import { ShopPanels } from './panels';
import { questionPanel } from './question-panel';

export class DemonstrationPanels extends ShopPanels {
  constructor(
    private readonly shop: ShopRing,
    page: ShopPage,
    private readonly demonstration: Demonstration,
    private readonly ui: UiState,
  ) {
    super(shop, page);
  }

  override question(): TemplateResult | null {
    const { demonstration, shop, ui } = this;
    return demonstration.isOnDetour ? null : questionPanel(demonstration, shop, ui);
  }

  /** Leaves the picture and the question. A story that the teacher has opened keeps its own screen. */
  override arrange(screen: Screen, widgets: Widgets): Screen {
    const { demonstration, ui } = this;
    const { hasPicture, isFolded } = demonstration;
    if (widgets.isEditing || (ui.stories?.isOpen ? !hasPicture : !isFolded)) return screen;
    return {
      look: `${hasPicture ? screen.look : ''} shop question-only`,
      header: () => widgets.header({ offersLearn: false }),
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
