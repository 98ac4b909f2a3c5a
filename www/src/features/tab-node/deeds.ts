/** How a page ends its node, and where it goes then. */

import { writeLink } from '../../engine/link';
import type { App } from '../../state/app';
import { forget } from '../../state/rings';
import type { RealDeeds } from './guide';

type Deps = Pick<App, 'run' | 'ui' | 'session'>;

export function deedsIn(app: Deps, goTo: (fragment: string) => void): RealDeeds {
  const back = () => goTo('');
  const guard = (work: Promise<unknown>) => work.catch(app.ui.say);
  return {
    back,
    asAnother: () => goTo(app.run.link ? writeLink(app.run.link) : ''),
    close: () => void guard(app.session.ask('close', { forgets: false }).then(back)),
    leave: () => {
      const ring = app.run.link?.ring ?? '';
      return guard(
        app.session.move('leave', {}).then(() => {
          forget(ring);
          back();
        }),
      );
    },
  };
}
