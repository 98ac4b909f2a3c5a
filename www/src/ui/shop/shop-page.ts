/** What the shop's screen and the page around it need of each other. */

import type { Detection } from '../../state/shop/gossip';
import type { RecoveryPlayer } from '../../state/shop/recovery';
import type { Offer, Prompt } from '../../state/shop/situation';
import type { Zone } from '../../state/shop/zones';
import type { KeyForm } from '../key-form/key-form';
import type { Screen, Widgets } from '../mode';

/** Each opens a picture in place of the shop. */
export interface Pictures {
  write(): void;
  /** The replay of how a fault was noticed. */
  detection(): void;
  gossip(): void;
  /** Stops the traffic, waits for its last request, kills the node, and follows its gossip. */
  silentFailure(node: string): Promise<void>;
  /** What that picture has last shown. */
  findings: Detection | undefined;
  /** A write on held nodes, and what a kill has last done to one. */
  liveWrite?: { open(): void; result: string };
}

/** A data centre or, in a real ring without zones, a host. */
export interface Card extends Zone {
  /** Where its nodes run. */
  place?: string;
  /** Why its nodes are not running, if "down" would say too much or too little. */
  absence?: string;
  /** Further entries of its menu. */
  offers?: Offer[];
}

/** What a page that starts the nodes' hosts adds to the screen. */
export interface Hosts {
  cards(): Card[];
  /** The traffic of shoppers and of nodes, and the faults that end by themselves. */
  activity(): unknown;
  /** Returns what must be said before any thing to try, such as that the nodes are starting. */
  interruption(): Prompt | undefined;
  /** Returns the sentence, after what must be said about a recording that has just ended. */
  introduce(text: string): string;
}

type Essential = 'header' | 'health' | 'outcomes' | 'tools' | 'settings' | 'foldedGuide';

/** The page's parts that the screen places. Only the simulator has them all. */
export type ShopWidgets = Pick<Widgets, Essential> & Partial<Widgets>;

/** The shop's screen, once the shell has connected it to a real ring. */
export interface ShopView {
  /** Call it whenever the ring has reported. */
  observe(): void;
  /** Presses the main button. */
  press(): void;
  screen(widgets: Omit<ShopWidgets, 'foldedGuide'>): Screen;
  stop(): void;
}

/** The page's other parts to which the shop leads. */
export interface ShopLinks {
  readonly keyForm: KeyForm;
  readonly hosts?: Hosts;
  /** The table of designs. */
  readonly compare?: { isOpen(): boolean; open(): void };
  pictures?(): Pictures | undefined;
  /** The link that ends the demonstration. */
  realShop?(): unknown;
  /** Whether a picture hides the shop's buttons. */
  isCovered?(): boolean;
}

export interface ShopPage extends ShopLinks {
  /** Where the tab stores the results of the things to try. An embedded shop stores none. */
  readonly resultsKey?: string;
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
  /** Draws the marked nodes of a sentence. */
  withDiscs(text: string): unknown;
  recovery?(): RecoveryPlayer | null;
}
