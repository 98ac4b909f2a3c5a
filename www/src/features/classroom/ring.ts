/** Connects the page of a live ring to the class that the ring belongs to. */

import type { RingLink } from '../../engine/link';
import type { ClassRing, RingClass } from '../../state/classroom';
import { dress } from './dress';
import { PRESENTER } from './link';
import { RingParticipant } from './ring-participant';
import { RingPresenter } from './ring-presenter';
import { resumeOrOpen } from './start';

export async function enter(
  ring: ClassRing,
  link: RingLink,
  code: string,
  root: ShadowRoot | null,
): Promise<RingClass> {
  dress(root);
  return link.as === PRESENTER
    ? new RingPresenter(ring, await resumeOrOpen(), link)
    : new RingParticipant(ring, code, link.ring);
}
