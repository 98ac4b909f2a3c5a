/** What the page's keys do. */

import type { App } from '../state/app';
import type { Deeds, KeyPress } from '../state/keys';
import { isFirstMinute, isLearn } from '../state/layout';
import { pressNext } from '../state/ways';
import type { Parts } from './parts';

/** `focused` is the index of the node that has the focus, or -1. */
export function deedsOf(parts: Parts, focused: number): Deeds {
  const { app, time, firstMinute, toggleKeys: help, dismiss } = parts;
  const { guard } = app.ui;
  // Or else the one that the inspector shows.
  const node = focused < 0 ? app.ui.selection.node : focused;
  return {
    toggle: () => time.toggle(),
    next: isLearn(app) && isFirstMinute(app) ? firstMinute.next : () => guard(pressNext(app)),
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

/** Returns what a key does while a story is open. A clicker sends Page Down and Page Up. */
export function storyAction({ key, typing }: KeyPress, { ui }: App): (() => void) | undefined {
  const by = ({ PageDown: 1, PageUp: -1 } as const)[key];
  return by && !typing && ui.stories?.isOpen ? () => ui.stories?.move(by) : undefined;
}
