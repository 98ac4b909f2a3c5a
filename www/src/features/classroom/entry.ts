/** The ways into a class. What they need is loaded when somebody takes one. */

import type { RingLink } from '../../engine/link';
import type { App } from '../../state/app';
import { TICKET } from './kept';
import { roomIn } from './link';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide'>;

export async function sitIn(app: Deps, root: ShadowRoot | null): Promise<void> {
  try {
    await (await import('./panel')).follow(app, root);
  } catch (error) {
    await app.actions.load(app.run.source);
    app.ui.say(error);
  }
}

/** A ring whose packets a room passes on is a class's. */
export async function joinClass(app: Deps, link: RingLink, root: ShadowRoot | null): Promise<void> {
  const code = roomIn(link.via);
  if (code) await (await import('./ring')).enter(app, link, code, root);
}

/** The wall was loaded again, or comes back from a real ring: the class goes on. */
export function goOn(app: Deps, root: ShadowRoot | null): void {
  try {
    // A run that was asked for is what the class wants to see.
    const isCodeShown = !location.hash.startsWith('#run=');
    if (sessionStorage.getItem(TICKET)) teach(app, root, isCodeShown);
  } catch {
    // A page that keeps nothing has no class to go on with.
  }
}

/** This page becomes the wall. */
export function teach(app: Deps, root: ShadowRoot | null, isCodeShown = true): void {
  const open = async () => (await import('./wall')).openClass(app, root, isCodeShown);
  open().catch(app.ui.say);
}
