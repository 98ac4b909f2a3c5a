/**
 * What a page needs of a class that it is in: as its wall, or as one of its seats. Whoever has
 * nothing for a part of the page leaves it out.
 */

import type { nothing, TemplateResult } from 'lit';
import type { KeyPress } from './keys';

type Part = TemplateResult | typeof nothing;

export interface Classroom {
  /** In place of the scenario's name; empty on the wall, which has its own. */
  readonly title: string;
  /** In place of the guide; null where the page keeps its own. */
  guide?(): TemplateResult | null;
  /** Over the ring. */
  stage?(): Part;
  /** Below the answers of the lesson's question. */
  votes?(): Part;
  /** How many chose it, vote after vote; none while nobody may know. */
  counts?(choice: number): Part;
  /** What a key does here before it does anything else. */
  deed?(press: KeyPress): (() => void) | null;
  /** Values that are put with one tap. */
  readonly shelf?: readonly string[];
  /** Why nobody acts here just now; empty while one may. */
  readonly off?: string;
  /** Next was pressed: true when that was for the class alone. */
  next?(): boolean;
  /** The page shows something else from now on. */
  end(): void;
}
