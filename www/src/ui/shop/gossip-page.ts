/** What the picture of gossip and the page around it need of each other. */

import type { KeyHandler } from '../../state/keys';
import type { Detection, Position, Topic } from '../../state/shop/gossip';
import type { Prompt } from '../../state/shop/situation';
import type { Screen } from '../mode';
import type { NodeAction } from '../view';

export interface GossipControls {
  nodeActions(node: string): NodeAction[];
  /** Whether the ring is a class's, whose network stays whole. */
  isInClass?(): boolean;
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
