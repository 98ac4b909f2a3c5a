/** How the whiteboard names a key, and the clock of a version. */

import type { Version } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { shortened } from '../../state/text';
import { descendsFrom } from '../../state/versions';
import { visible } from '../../ui/invisible';
import { type ClockLabel, counters } from '../../ui/key-form/key-result';
import { dotOf } from '../../ui/ring/label-statements';

export const keyNameOf = (run: RunView, key: string): string =>
  visible(shortened(run.keyName(key)));

const looksOrdered = (siblings: readonly Version[]): boolean =>
  siblings.some((one) =>
    siblings.some((other) => other !== one && descendsFrom(other.clock, one.clock)),
  );

/** Counters alone would make some dotted siblings look ordered. Those are named by their dots. */
export const clockLabel =
  (run: RunView): ClockLabel =>
  (version, siblings) => {
    const dot = run.versioning === 'dotted' && looksOrdered(siblings) && dotOf(run, version);
    return dot ? `dot ${dot}` : counters(version);
  };
