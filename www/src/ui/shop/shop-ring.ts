/** All that the shop's screen needs of a ring, whether it is simulated or real, and of its page. */

import type { Command } from '../../engine/actions';
import type { Ring, RunSettings } from '../../engine/types';
import type { Detection } from '../../state/shop/gossip';
import type { RecoveryPlayer } from '../../state/shop/recovery';
import type { Situation } from '../../state/shop/situation';
import type { Zone } from '../../state/shop/zones';
import type { KeyForm } from '../key-form/key-form';
import type { Screen, Widgets } from '../mode';
import type { Offer } from './health-panel';

/** The shop's one sentence, and its main button. */
export interface Prompt {
  text: string;
  /** Absent while the ring recovers by itself. */
  offer?: Offer;
  /** The button's label without an offer. */
  waiting?: string;
  /** They stand beside the main button, and end the faults that it does not. */
  undos?: Offer[];
  /** Declines the offer. */
  skip?(): void;
  /** Replaces the menu of tasks. */
  aside?: unknown;
  /** Set if it only says that the shop is idle. This short form follows a recovery's verdict. */
  idleNote?: string;
}

/** The next step toward a fault that the user causes outside the page. */
export interface PowerCut extends Prompt {
  /** Whether the user has prepared it, and has begun nothing else since. */
  isUnderway: boolean;
}

export interface ShopSituation extends Situation {
  ring: Ring;
  /** The nodes that have crashed. A paused node is down, but is not among them. */
  crashed: readonly string[];
  settings: Pick<RunSettings, 'failure_detection' | 'load_shedding'>;
  /** The node whose removal was the latest change of membership, and who has taken its ranges. */
  takeover?: { from: string; by: readonly string[] };
  /** The number of each node's colour, if that is not its index. */
  tints?: readonly number[];
  /** How many more nodes a real ring can take. */
  room?: number;
  /** The real nodes that this page may neither kill nor cut off. */
  refusingFaults?: readonly string[];
  /** The ways in which real nodes can lose their power: a window closes, or a server stops. */
  powerCuts?: { window?: PowerCut; server?: PowerCut };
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
  /** Returns offers that between them end every fault that the page can end. */
  undos(): Offer[];
  /** Absent if the page has not founded the ring. */
  startOver?(): void;
  readonly keyForm: KeyForm;
  readonly can: Abilities;
}

/** What only some rings can do. The screen leaves out the controls for the rest. */
export interface Abilities {
  setTraffic?: boolean;
  /** Whether a node can come back without the page's help. */
  returnUnaided?: boolean;
  /** The table of designs. */
  compare?: { isOpen(): boolean; open(): void };
  /** Virtual time, which can stand still and has an end. */
  clock?: {
    isPlaying(): boolean;
    hasEnded(): boolean;
    play(): void;
    pass(ms: number): Promise<void>;
  };
  /** Returns the offer to replay the run with the other placement of tokens, if there is one. */
  switchPlacement?(): Offer | undefined;
  pictures?(): Pictures | undefined;
  /** Real nodes record a node's heartbeats only on request, so call it while a kill is on offer. */
  expectKill?(node: string): void;
  /** The link from the simulated shop to the real one, or back. */
  otherShop?(): unknown;
  hosts?: Hosts;
}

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

/** What real nodes add to the screen. */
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

export interface ShopPage {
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
