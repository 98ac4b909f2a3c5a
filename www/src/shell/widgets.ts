/** Hands the features' templates to the modes, because no feature may import another. */

import { html, type TemplateResult } from 'lit';
import { checksBox } from '../features/checks/checks';
import { taskControls } from '../features/lessons/panel';
import { type Settings, settingsRows } from '../ui/keyhelp';
import type { Widgets } from '../ui/mode';
import { guide, lineNow, strip } from './guide';
import { headerWith } from './header';
import type { Parts } from './parts';
import { ringHeader, settingsButton } from './ring-header';
import { sentence } from './sentence';

/** The drawer of a folded guide. */
export interface Drawer {
  isOpen: boolean;
  toggle(): void;
}

export function widgetsOf(parts: Parts, preferences: Settings, drawer: Drawer): Widgets {
  const { app, door, explorer, inspector, menu, time, tools, views } = parts;
  return {
    isEditing: door.writing !== null,
    header: () => ringHeader(parts),
    plainHeader: () => (app.ui.excerpt ? null : headerWith(parts)),
    guide(own) {
      const usual = () => app.ui.room?.guide?.() ?? html`${own()}`;
      return door.writing?.template(usual) ?? usual();
    },
    scenarioGuide: ({ withChecks }) => guide(app, menu.name(), withChecks),
    foldedGuide: (whole, label) =>
      strip(label ? '' : lineNow(app), drawer.isOpen, drawer.toggle, whole, label),
    sentence: () => sentence(app, app.ui.isPhone, views.tellsFirst, door.writing?.sentence),
    tools: (shown) => tools.template(shown),
    closeToolForm: () => tools.closeForm(),
    taskControls: () => taskControls(app),
    checks: () => checksBox(app),
    health: ({ isCompact }) => explorer.get()?.panel(isCompact),
    outcomes: (footer) => explorer.get()?.outcomes(footer),
    viewDetails: () => views.aside(),
    inspector: () => inspector.template(),
    settings: () => [
      section('This run', settingsButton(parts)),
      section('Page', settingsRows(preferences)),
    ],
    timeline: (options) => time.template(options?.isBrief),
  };
}

const section = (title: string, body: unknown): TemplateResult =>
  html`<section class="more"><h2>${title}</h2>${body}</section>`;
