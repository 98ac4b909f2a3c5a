/** How a page ends its node, and where it goes then. */

import { writeLink } from '../../engine/link';
import type { App } from '../../state/app';
import { forget } from '../../state/rings';
import type { RealDeeds } from './guide';

/** Ends the node of a class: nothing of it stays on this device. */
export async function vanish(app: App, fragment: string): Promise<void> {
  await app.close(true).catch(() => {});
  forget(app.link?.ring ?? '');
  location.hash = fragment;
}

export function deedsIn(app: App, goTo: (fragment: string) => void): RealDeeds {
  const back = () => goTo('');
  const guard = (work: Promise<unknown>) => work.catch((error: unknown) => app.say(error));
  return {
    back,
    asAnother: () => goTo(app.link ? writeLink(app.link) : ''),
    close: () => void guard(app.close().then(back)),
    leave: () => {
      const ring = app.link?.ring ?? '';
      return guard(
        app.leave().then(() => {
          forget(ring);
          back();
        }),
      );
    },
  };
}
