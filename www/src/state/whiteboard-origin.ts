/** The way back from a copy of a run on the whiteboard. */

import type { App } from './app';
import type { ScenarioJson } from './content/scenarios';
import type { Destination } from './place';

/** The lesson, the puzzle or the example of which a whiteboard is a copy. */
export interface Origin {
  label: string;
  to: Destination;
  /** Its run with the later script, and the time of the copy. Absent once that is open. */
  whole?: { scenario: ScenarioJson; at_ms: number };
}

/** It is stored with the place, so that it survives a reload. */
export const originOf = ({ ui }: Pick<App, 'ui'>): Origin | undefined =>
  ui.asked.origin as Origin | undefined;
