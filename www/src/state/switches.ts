/** The repair mechanisms that a setting can disable, and that the command `switch` can turn off. */

import type { RunView } from './run-store';

export const REPAIRS = {
  hinted_handoff: 'hinted handoff',
  read_repair: 'read repair',
  anti_entropy: 'anti-entropy',
};

export type Repair = keyof typeof REPAIRS;

export const isSwitchedOff = ({ snap }: RunView, repair: Repair): boolean =>
  snap?.ring.switched_off?.includes(repair) ?? false;

/** Returns the mechanisms that do not run, for either reason. */
export const repairsOff = (run: RunView): Repair[] =>
  (Object.keys(REPAIRS) as Repair[]).filter(
    (repair) => !run.settings[repair] || isSwitchedOff(run, repair),
  );
