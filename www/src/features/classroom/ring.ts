/** Gives a node's page to the class that its ring belongs to. */

import { type RingLink, writeLink } from '../../engine/link';
import type { App } from '../../state/app';
import { dress } from './dress';
import { WALL } from './link';
import { RingSeat } from './ring-seat';
import { RingWall } from './ring-wall';
import { openRoom } from './ticket';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'guide'>;

export async function enter(
  app: Deps,
  link: RingLink,
  code: string,
  root: ShadowRoot | null,
): Promise<void> {
  dress(root);
  const isWall = link.as === WALL;
  app.ui.room = isWall
    ? new RingWall(app, await openRoom(), writeLink(link))
    : new RingSeat(app, code);
  app.ui.changed();
}
