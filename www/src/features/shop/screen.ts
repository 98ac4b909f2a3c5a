/** Arranges the shop: causes on the left, effects on the right, and one sentence below. */

import { html, nothing, type TemplateResult } from 'lit';
import { detailsColumn, guideColumn, type Region, type Screen, standardTabs } from '../../ui/mode';
import type { ShopWidgets } from '../../ui/shop/shop-page';
import { textScale } from '../../ui/text-scale';
import type { ShopPanels } from './panels';

/** `shop.css` has the same breakpoint. */
const THREE_COLUMNS_PX = 1000;

/** Below this width, the shop's text has its least size, which follows the default font. */
const LEAST_TEXT_PX = 1333;
/** The right column and two rings with their counts inside, at a default font of 16 px. */
const TWO_COLUMNS_PX = 890;

/** Returns the classes that move columns below the ring, if enlarged text would take its room. */
export function enlargedLook(width: number, scale: number): string {
  if (scale <= 1 || width >= LEAST_TEXT_PX * scale) return '';
  const hasColumn = width >= Math.max(THREE_COLUMNS_PX, TWO_COLUMNS_PX * scale);
  return hasColumn ? 'enlarged' : 'enlarged one-column';
}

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
    header: () => [isComparing ? nothing : skipLinks(), widgets.header()],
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

  const enlarged = isGuided || classroom?.hasTitle ? '' : enlargedLook(width, textScale());
  const guide = () => guided(() => html`${tour()} ${causes()}`);
  const keyPanel = panels?.keyPanel();
  return {
    ...common,
    look: `shop ${enlarged}`.trim(),
    ...(isGuided ? { caption } : { footer: caption }),
    guide: () =>
      isWide || enlarged || classroom?.hasTitle || widgets.isEditing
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
