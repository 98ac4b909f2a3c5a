/** What only a real node can tell: how it lives in this browser, and which ways lead to it. */

export interface RealView {
  ring: string;
  /** This tab's node. */
  name: string;
  standing: Standing;
  storage: 'opfs' | 'indexeddb';
  /** What keeps this identity from living twice. */
  held: 'lock' | 'lease';
  isSecure: boolean;
  /** The browser has promised not to clear it when space is short. */
  isPersisted: boolean;
  journalBytes: number;
  /** The node could not read all of its journal when it started. */
  wasDamaged: boolean;
  links: LinkView[];
  /** Packets and greetings that were not taken. */
  refused: number;
  dropped: number;
  refusal: string;
}

export type Standing = 'asking' | 'joining' | 'member' | 'waiting' | 'left';

export interface LinkView {
  address: string;
  state: 'open' | 'dialling' | 'no answer';
  /** Whom it leads to, once that is known. */
  node: number | null;
  why: string;
}
