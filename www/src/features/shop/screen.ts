/** Arranges the shop: causes on the left, effects on the right, and one sentence below. */

import { html, nothing, type TemplateResult } from 'lit';
import { detailsColumn, guideColumn, type Region, type Screen, standardTabs } from '../../ui/mode';
import type { ShopWidgets } from '../../ui/shop-ring';
import type { ShopPanels } from './panels';

/** `shop.css` has the same breakpoint. */
const THREE_COLUMNS_PX = 1000;

const SKIPS = [
  ['.shop-action', 'Skip to the thing to try'],
  ['.zone-card summary, .strip button, [role=tab][aria-selected=true]', 'Skip to the data centres'],
] as const;

function skipLinks(): TemplateResult {
  const skipTo = (selector: string) => (event: Event) => {
    event.preventDefault();
    (event.currentTarget as Element).closest('.app')?.querySelector<HTMLElement>(selector)?.focus();
  };
  return html`<nav class="skip-links" aria-label="Shortcuts">${SKIPS.map(
    ([selector, text]) =>
      html`<a class="unseen" href="#stage" @click=${skipTo(selector)}>${text}</a>`,
  )}</nav>`;
}

/** What decides the arrangement. */
export interface Surroundings {
  isPhone: boolean;
  width: number;
  /** Whether the table of designs covers the ring and its controls. */
  isComparing?: boolean;
  /** Whether something is selected for the inspector. */
  isInspecting?: boolean;
  hasTour?: boolean;
  /** A class's part in the left column: its presenter has a panel, and a participant a title. */
  classroom?: { hasPanel: boolean; hasTitle: boolean };
}

export function shopScreen(
  { isPhone, width, isComparing, isInspecting, hasTour, classroom }: Surroundings,
  widgets: ShopWidgets,
  panels: ShopPanels | null,
): Screen {
  const guided = (own: Region) => (widgets.guide ? widgets.guide(own) : own());
  const health = () => widgets.health({ isCompact: false });
  const outcomes = () => widgets.outcomes(panels?.compareButton());
  const question = panels?.question();
  const caption = () =>
    widgets.isEditing ? widgets.sentence?.() : question ? nothing : panels?.caption();
  const isWide = !isPhone && width >= THREE_COLUMNS_PX;
  const causes = () => panels?.causes(widgets, isWide);
  const tour = () => (hasTour ? widgets.scenarioGuide?.({ withChecks: false }) : nothing);
  /** Whether the editor, a class or a tour has the left column, and with it a grid of its own. */
  const isGuided = widgets.isEditing || classroom?.hasPanel || hasTour;
  const common: Screen = {
    look: 'shop',
    header: () => [isComparing ? nothing : skipLinks(), widgets.header({ offersLearn: false })],
    timeline: () => question ?? widgets.timeline?.({ isBrief: true }),
  };

  if (isPhone) {
    const actions = () =>
      widgets.taskControls?.() ?? panels?.keyPanel() ?? [panels?.keyButton(), causes()];
    const tabs = standardTabs(widgets, () => guided(tour), actions);
    return {
      ...common,
      caption,
      details: () => detailsColumn(widgets.viewDetails?.(), widgets.inspector?.()),
      tabs: [
        { id: 'shoppers', label: 'Shoppers', body: () => [panels?.status(), outcomes()] },
        { id: 'health', label: 'Health', body: health },
        ...tabs
          .filter(({ body }) => body || widgets.inspector)
          .map((tab) => (tab.id === 'guide' && !isGuided ? { ...tab, label: 'Settings' } : tab)),
      ],
    };
  }

  const guide = () => guided(() => html`${tour()} ${causes()}`);
  const keyPanel = panels?.keyPanel();
  return {
    ...common,
    ...(isGuided ? { caption } : { footer: caption }),
    guide: () =>
      isWide || classroom?.hasTitle || widgets.isEditing
        ? guideColumn(guide())
        : widgets.foldedGuide(guide, 'Data centres and other actions'),
    details: () =>
      keyPanel
        ? detailsColumn(keyPanel, widgets.viewDetails?.())
        : detailsColumn(
            outcomes(),
            health(),
            // The drawer of causes would cover the key's place on the ring.
            isWide ? nothing : panels?.keyButton(),
            widgets.viewDetails?.(),
            isInspecting ? widgets.inspector?.() : nothing,
          ),
  };
}
