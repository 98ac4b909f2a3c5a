/** All that the shop's screen needs of a ring, whether it is simulated or real, and of its page. */

import type { Command } from '../engine/actions';
import type { Ring, RunSettings } from '../engine/types';
import type { Offer } from './health-panel';
import type { Situation } from './health-words';

export interface ShopSituation extends Situation {
  ring: Ring;
  /** The nodes that have crashed. A paused node is down, but is not among them. */
  crashed: readonly string[];
  settings: Pick<RunSettings, 'failure_detection' | 'load_shedding'>;
  /** The number of each node's colour, if that is not its index. */
  tints?: readonly number[];
}

export interface ShopRing {
  /** Returns null until the ring has reported. */
  situation(): ShopSituation | null;
  /** Issues commands together. The ring shows any error itself. */
  act(commands: readonly Command[]): Promise<void>;
  /** Returns the names of a cart's replicas, given the cart's number. */
  replicasOf(cart: number): Promise<string[]>;
  /** Returns what would end the present fault, the most obvious remedy first. */
  repairs(): Offer[];
  startOver(): void;
  readonly can: Abilities;
}

/** What only some rings can do. The screen leaves out the controls for the rest. */
export interface Abilities {
  setTraffic?: boolean;
  /** The table of designs. */
  compare?: { isOpen(): boolean; open(): void };
  /** Virtual time, which can stand still and has an end. */
  clock?: { isPlaying(): boolean; hasEnded(): boolean; play(): void };
  /** Returns the offer to replay the run with the other placement of tokens, if there is one. */
  switchPlacement?(): Offer | undefined;
}

export interface ShopPage {
  /** Whether results last for the tab, as they do unless the shop is embedded. */
  readonly keepsResults: boolean;
  /** Whether the visitor only watches, as a participant of a class does. */
  isWatching(): boolean;
  /** Whether the rush is the only thing to try, as in the article's figure. */
  isOnlyRush(): boolean;
  /** Asks for a new rendering. */
  changed(): void;
  /** Shows a notice or an error. */
  say(notice: unknown): void;
  /** Passes a sentence to screen readers. */
  announce(sentence: string): void;
}
