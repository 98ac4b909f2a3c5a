/** What the page's keys do. */

import type { TimeBar } from '../features/timeline/time';
import type { App } from '../state/app';
import type { Deeds } from '../state/keys';

interface Page {
  app: App;
  time: TimeBar;
  /** The node that has the focus; -1 where none has. */
  focused: number;
  help(): void;
  /** One thing less stands open. */
  away(): void;
}

export function deedsOf({ app, time, focused, help, away }: Page): Deeds {
  const guard = (work: Promise<unknown>) => void work.catch((e: unknown) => app.say(e));
  if (app.link) {
    // A real ring has no other moment and no other speed, and nobody kills but the tab itself.
    const none = () => {};
    const still = { toggle: none, next: none, step: none, marker: none, speed: none };
    return { ...still, kill: none, why: none, help, escape: away };
  }
  // Or else the one that the inspector shows.
  const node = focused < 0 ? app.selection.node : focused;
  return {
    toggle: () => time.toggle(),
    next: () => guard(app.pressNext()),
    step: (way) => guard(way < 0 ? app.back() : app.step()),
    marker: (way) => guard(app.marker(way)),
    speed: (factor) => time.faster(factor),
    help,
    escape: away,
    kill: () => killOrRestart(app, node),
    why: () => guard(why(app, node)),
  };
}

async function why(app: App, node: number): Promise<void> {
  if (node >= 0) app.select({ tab: 'node', node });
  await app.pull();
  await app.askWhy();
}

function killOrRestart(app: App, index: number): void {
  if (index < 0) return;
  const node = app.nodeName(index);
  const isDown = app.frame.nodeState(index) === 1;
  void app.act(isDown ? { restart: { node } } : { crash: { node, disk: 'keep' } });
}
