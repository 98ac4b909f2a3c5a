/** Gives a node's page to the class that its ring belongs to. */

import type { RingLink } from '../../engine/link';
import type { App } from '../../state/app';
import { dress } from './dress';
import { PRESENTER } from './link';
import { RingParticipant } from './ring-participant';
import { RingPresenter } from './ring-presenter';
import { openRoom } from './ticket';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'guide'>;

export async function enter(
  app: Deps,
  link: RingLink,
  code: string,
  root: ShadowRoot | null,
): Promise<void> {
  dress(root);
  app.ui.room =
    link.as === PRESENTER
      ? new RingPresenter(app, await openRoom(), link)
      : new RingParticipant(app, code, link.ring);
  app.ui.changed();
}
