/**
 * What a page needs of a class that it is in: as its wall, or as one of its seats. Whoever has
 * nothing for a part of the page leaves it out.
 */

import type { nothing, TemplateResult } from 'lit';
import type { Slide } from '../../shared/room-texts';
import type { OpView, Version } from '../engine/types';
import type { KeyHandler } from './keys';
import type { RunView } from './run-store';
import type { UiState } from './ui-state';

type Part = TemplateResult | typeof nothing;

export interface Classroom extends KeyHandler {
  /** In place of the scenario's name; empty on the wall, which has its own. */
  readonly title: string;
  /** The step of the presenter's lesson that this participant shows. */
  readonly step?: Slide['step'];
  /** What the presenter shares in place of a lesson's step. */
  readonly ownStep?: Slide['step'];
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
  /** Set while a vote is open. */
  readonly closeVote?: () => void;
  /** Next was pressed: true when that was for the class alone. */
  next?(): boolean;
  /** Back was pressed. Returns true if that undoes the closing of a vote. */
  back?(): boolean;
  /** The page shows something else from now on. */
  end(): void;
}

/** A member of a class's ring, as one device sees it. */
export interface ClassNode {
  name: string;
  isSilent: boolean;
  /** Absent unless the node reports to this device. */
  suspects?: string[];
}

/** A request of the page. `item` is set if it is the read or the write that adds an item to a cart. */
export type CartOp = OpView & { item?: string };

/** What the page of a live ring needs of the class whose devices are its nodes. */
export interface RingClass extends KeyHandler {
  readonly title: string;
  /** Whether, in a large ring, to poll only the replicas of the key in the picture. */
  readonly pollsReplicasOnly?: boolean;
  /** Replaces the panel beside the ring. */
  panel(): Part;
  /** Drawn over the ring. */
  overlay?(): Part;
  /** Replaces the narrator's sentence, unless it is empty. */
  caption(nodes: readonly ClassNode[]): string;
  /** Hides a key, value or name that somebody typed. */
  mask?(text: string): string;
  nodeActions?(node: string): { label: string; act(): unknown }[];
  end(): void;
}

/** What a class needs of its live ring. */
export interface ClassRing {
  readonly run: RunView;
  readonly ui: UiState;
  /** This device's own requests, newest first. */
  requests(): readonly CartOp[];
  /** Sends a request through this device's node, and returns it with its outcome. */
  request(request: Pick<CartOp, 'kind' | 'key' | 'value' | 'context' | 'item'>): Promise<CartOp>;
  /** The cart's newest versions, masked. Undefined while the picture shows another key. */
  cartVersions(): Version[] | undefined;
  requestForm(): TemplateResult;
  /** Rebuilds the picture, after the result of `mask` has changed. */
  update(): void;
  /** Stops this device's node, keeps its journal, and shows the reason in place of the ring. */
  fail(reason: string): void;
  /** Deletes this device's node and its journal, and goes to a URL fragment. */
  vanish(fragment: string): Promise<void>;
}
