/** How the rest of the page uses stories: captioned steps that show how something happened. */

import type { Command } from '../../engine/actions';
import type { About, RequestOutcome } from '../../engine/types';
import type { Detection, Position, Topic } from './gossip';

/** A count of which the user can see an example. */
export type ExampleKind = RequestOutcome | 'stale_or_missing' | 'after_loss' | 'returned' | 'lost';

/** An answer to "Why?". */
export interface Explanation {
  steps: readonly { at_ms: number; text: string }[];
  /** Opens its story at a step. */
  show(step: number): void;
}

export interface Stories {
  readonly isOpen: boolean;
  /** Whether the open story is the picture of gossip, which stays in the present and takes commands. */
  readonly isFollowingGossip: boolean;
  /** What the picture of gossip has last shown of a failure without traffic. */
  readonly detection: Detection | undefined;
  readonly isSearching: boolean;
  /** Whether the visitor's commands belong to `whatIf`, and not to the run. */
  readonly takesFaults: boolean;
  /** The caption of the open story's step. */
  readonly text: string | undefined;
  /** Set if the open story is an example of a count. */
  readonly exampleKind: ExampleKind | undefined;
  /** Shows a recent example. `count` says how many of the latest the user may page through. */
  showExample(kind: ExampleKind, count: number): Promise<void>;
  /** Like `showExample`, for the examples with these ordinals. */
  showExampleAmong(kind: ExampleKind, ordinals: number[]): Promise<void>;
  /** With `via`, the write has arrived at one of those nodes. */
  followWrite(via?: readonly number[]): Promise<void>;
  followGossip(topic?: Topic): Promise<void>;
  /** Shows how each node has learned of the latest join, removal, failure or recovery. */
  followNews(): Promise<void>;
  /** Returns null if only the event log explains the subject. */
  explain(about: About): Promise<Explanation | null>;
  /** Returns the open story and its step as JSON, which `reopen` takes. */
  bookmark(): object | undefined;
  reopen(bookmark: object): Promise<void>;
  /** Goes on from the pictured step as if these commands had been issued there. */
  whatIf(commands: readonly Command[]): Promise<void>;
  move(by: -1 | 1): void;
  leave(): Promise<void>;
  /** Draws the history of a key. */
  history(key: string): unknown;
}

/** Returns the bookmark of the picture of gossip. It opens at the run's own time. */
export const gossipBookmark = (topic: Topic = {}, position?: Position) =>
  ({
    query: { is: 'gossip', ...topic, ...(position && { position }) },
    at_ms: 0,
    step: 0,
  }) as const;
