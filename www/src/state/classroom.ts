/**
 * What a page needs of a class that it is in: as its wall, or as one of its seats. Whoever has
 * nothing for a part of the page leaves it out.
 */

import type { nothing, TemplateResult } from 'lit';
import type { OpView } from '../engine/types';
import type { KeyPress } from './keys';
import type { ClassFacts } from './narrator-live';
import type { RunView } from './run-store';
import type { UiState } from './ui-state';

type Part = TemplateResult | typeof nothing;

export interface Classroom {
  /** In place of the scenario's name; empty on the wall, which has its own. */
  readonly title: string;
  /** In place of the guide; null where the page keeps its own. */
  guide?(): TemplateResult | null;
  /** Over the ring. */
  stage?(): Part;
  /** The class's controls, in a row of their own below the page. */
  bar(): Part;
  /** Replaces the caption below the stage, unless it is null. */
  caption?(): Part | null;
  /** Below the answers of the lesson's question. */
  votes?(): Part;
  /** How many chose it, vote after vote; none while nobody may know. */
  counts?(choice: number): Part;
  /** What a key does here before it does anything else. */
  deed?(press: KeyPress): (() => void) | null;
  /** Why nobody acts here just now; empty while one may. */
  readonly off?: string;
  /** Next was pressed: true when that was for the class alone. */
  next?(): boolean;
  /** The page shows something else from now on. */
  end(): void;
}

/** What the page of a live ring needs of the class whose devices are its nodes. */
export interface RingClass {
  readonly title: string;
  /** Whether to poll only the replicas of the key in the picture, instead of all nodes. */
  readonly pollsReplicasOnly?: boolean;
  /** Replaces the panel beside the ring. */
  panel(): Part;
  /** Drawn over the ring. */
  overlay?(): Part;
  /** What the narrator tells of the class. */
  facts(): ClassFacts;
  /** Hides a key, value or name that somebody typed. */
  mask?(text: string): string;
  nodeActions?(node: string): { label: string; act(): unknown }[];
  shortcut?(press: KeyPress): (() => void) | null;
  end(): void;
}

/** What a class needs of its live ring. */
export interface ClassRing {
  readonly run: RunView;
  readonly ui: UiState;
  /** This device's own requests, newest first. */
  requests(): readonly OpView[];
  put(key: string, value: string): Promise<void>;
  requestForm(): TemplateResult;
  /** Rebuilds the picture, after the result of `mask` has changed. */
  update(): void;
  /** Deletes this device's node and its journal, and goes to a URL fragment. */
  vanish(fragment: string): Promise<void>;
}
