/** All that the picture of gossip needs of a ring, simulated or real, and what it offers its page. */

import type { Command } from '../../engine/actions';
import type { KeyHandler } from '../../state/keys';
import type {
  Change,
  Detection,
  GossipNode,
  Position,
  Recording,
  Topic,
} from '../../state/shop/gossip';
import type { Screen } from '../mode';
import type { NodeAction } from '../view';
import type { Prompt } from './shop-ring';

export interface GossipRing {
  now(): number;
  /** Returns the members in their order on the ring, and those that have left. */
  nodes(): GossipNode[];
  /** Returns the latest join or removal, unless the page has learned of it before `since_ms`. */
  latestChange(since_ms?: number): Change | undefined;
  /** Returns the topic of the member that went down last, or of this one, while it is down. */
  latestFailure(about?: string): Topic | undefined;
  /** Starts to record what the nodes learn about one of them, in place of any other recording. */
  record(about: number, from_ms: number): Recording;
  /** Call it when the picture closes. */
  release(): void;
}

/** How the visitor can interfere. The ring shows any error itself. */
export interface GossipControls {
  nodeActions(node: string): NodeAction[];
  /** Returns nothing if this page may not partition the ring. */
  network(): { act(command: Command): unknown } | undefined;
  /** Brings back the shoppers that were stopped for the picture. */
  startTraffic(): void;
  /** Returns a confirmation that one of these actions waits for. */
  question?(): Prompt | undefined;
  /** Whether a replay only answers a question, so that its main button and the clicker lead back. */
  isAnswer?(): boolean;
  /** What the picture's exit leads back to, such as "shop". */
  home(): string;
  exit(): void;
}

export interface GossipView extends Required<KeyHandler> {
  /** Null while the picture is closed. */
  readonly topic: Topic | null;
  /** The frame that is shown. With it, `open` shows that frame again, paused. */
  readonly position: Position | undefined;
  /** The result of the latest failure that it has replayed to the end with the traffic stopped. */
  readonly detection: Detection | undefined;
  open(topic?: Topic, position?: Position): void;
  /** With `isRunGone`, it leaves the traffic as it is. */
  close(isRunGone?: boolean): void;
  move(by: -1 | 1): void;
  screen(): Screen;
}
