/** The shop's panels during the demonstration, whose question replaces the things to try. */

import { nothing, type TemplateResult } from 'lit';
import type { UiState } from '../../state/ui-state';
import type { Prompt, ShopPage, ShopRing, ShopSituation } from '../../ui/shop-ring';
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
    if (demonstration.isOnDetour && ui.teaching.question?.phase !== 'ended') return null;
    return questionPanel(demonstration, shop, ui, super.prompt()?.text ?? '');
  }

  /** On a detour, the shop has its own sentence, and the main button leads back. */
  override prompt(situation?: ShopSituation | null): Prompt | null {
    const { text = '' } = super.prompt(situation) ?? {};
    return { text, offer: this.demonstration.offer, aside: nothing };
  }
}
