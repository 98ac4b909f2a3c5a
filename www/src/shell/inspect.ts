/** The mode that shows any run with its guide, the inspector and the timeline. */

import { html, nothing } from 'lit';
import { checksBox } from '../features/checks/checks';
import { RING_TOOLS } from '../features/ring/tools';
import type { App } from '../state/app';
import { pressNext } from '../state/ways';
import {
  detailsColumn,
  guideColumn,
  type Mode,
  type Screen,
  standardTabs,
  type Widgets,
} from '../ui/mode';

export const inspectMode = (app: App): Mode => ({
  isActive: true,
  clicker: () => ({ next: () => app.ui.guard(pressNext(app)) }),
  screen: (widgets) => screen(app, widgets),
});

function screen(app: App, widgets: Widgets): Screen {
  const { isPhone, isWide, room } = app.ui;
  const { isLesson } = app.guide;
  const guide = () => widgets.guide(() => widgets.scenarioGuide({ withChecks: !isPhone }));
  const actions = () =>
    widgets.taskControls() ??
    html`${widgets.requestForm()} ${widgets.tools([...RING_TOOLS, 'legend'])}`;
  // A lesson asks what will happen, so the panel must not tell.
  const health = () => (isLesson ? nothing : widgets.health({ isCompact: true }));
  const common: Screen = {
    look: 'inspecting',
    header: () => widgets.header({ offersLearn: true }),
    caption: widgets.sentence,
    details: () => detailsColumn(health(), widgets.viewDetails(), widgets.inspector()),
    timeline: widgets.timeline,
  };
  if (isPhone) {
    const checks = { id: 'checks', label: 'Checks', body: () => checksBox(app, true) };
    return { ...common, tabs: [...standardTabs(widgets, guide, actions), checks] };
  }
  const hasColumn = isWide || isLesson || room?.title || widgets.isEditing;
  return {
    ...common,
    guide: () => (hasColumn ? guideColumn(guide()) : widgets.foldedGuide(guide)),
    controls: actions,
  };
}
