/** What the page's keys do. */

import { lessonKeys } from '../features/lessons/keys';
import type { App } from '../state/app';
import { type Deeds, deedOfPress, type KeyHandler, type KeyPress } from '../state/keys';
import { presenterKeys } from '../state/presenter-keys';
import { isPresenting, openWhiteboard } from '../state/ways';
import type { Parts } from './parts';

/**
 * Returns the simulator's key handlers, in order of precedence. `focused` is the index of the node
 * that has the focus, or -1. `letters` is false if the user has switched single-key shortcuts off.
 */
export function keyHandlers(
  parts: Parts,
  focused: number,
  letters: boolean,
): (KeyHandler | null)[] {
  const { app, modes, views } = parts;
  const handlers: (KeyHandler | null)[] = [
    app.ui.demonstration?.hasPicture ? null : modes.overlay,
    app.ui.room,
    lessonKeys(app),
    {
      shortcut: (press) =>
        letters && isForWhiteboard(app, press) ? () => openWhiteboard(app) : null,
    },
    app.ui.demonstration,
    { clicker: () => views.keys ?? null },
    modes.active,
    { shortcut: (press) => deedOfPress(press, deedsOf(parts, focused), letters) },
  ];
  return isPresenting(app) ? [presenterKeys(app.speaker, handlers), ...handlers] : handlers;
}

const isForWhiteboard = ({ guide, ui }: App, { key, typing }: KeyPress): boolean =>
  guide.isLesson && !ui.guideExit && !typing && key.toLowerCase() === 'o';

function deedsOf(parts: Parts, focused: number): Deeds {
  const { app, time, toggleKeys: help, dismiss } = parts;
  const { guard } = app.ui;
  // Or else the one that the inspector shows.
  const node = focused < 0 ? app.ui.selection.node : focused;
  return {
    toggle: () => time.toggle(),
    step: (way) => guard(way < 0 ? app.playback.back() : app.playback.step()),
    marker: (way) => guard(app.playback.marker(way)),
    speed: (factor) => time.faster(factor),
    help,
    escape: dismiss,
    kill: () => killOrRestart(app, node),
    why: () => guard(why(app, node)),
    ...parts.views.keys,
  };
}

async function why(app: App, node: number): Promise<void> {
  if (node >= 0) app.ui.select({ tab: 'node', node });
  await app.session.pull();
  await app.session.askWhy();
}

function killOrRestart(app: App, index: number): void {
  if (index < 0) return;
  const node = app.run.nodeName(index);
  const isDown = app.run.frame.nodeState(index) === 1;
  void app.actions.act(isDown ? { restart: { node } } : { crash: { node, disk: 'keep' } });
}
