/** What the whiteboard's screen and the page of a live ring need of each other. The shell connects them. */

import type { TemplateResult } from 'lit';
import type { OpView } from '../engine/types';
import type { KeyHandler } from '../state/keys';
import type { Region, Screen } from './mode';

/** What a main button adds to the whiteboard's footer. */
export interface Guidance {
  /** Replaces the whiteboard's sentence. */
  caption: string;
  main: unknown;
  /** Comes before the whiteboard's own buttons. */
  beside: unknown;
  /** Whether the main button pauses, or a question leaves no room for Pause. */
  replacesPause: boolean;
  /** Whether a guided step is playing, which Skip would end. */
  offersSkip: boolean;
  /** Whether the button that ends the faults is shown, if it has this label. */
  offersRemedy(label: string | undefined): boolean;
}

export interface BoardRegions {
  header: Region;
  guidance(): Guidance;
  /** Problems, and faults that end by themselves. */
  alerts: Region;
  /** Where the nodes run, and what else they can do. */
  hosts: Region;
  /** The switch between the engines, for which a phone's header has no room. */
  tools: Region;
}

export interface BoardHooks {
  /** Returns the action that follows a node's gossip, for its menu. */
  followGossip?(node: string): (() => void) | false;
  /** A card is about to send a request. */
  onRequest?(): void;
  /** Whether the run is about to be replaced by that of another place. */
  isOpening?(): boolean;
}

export interface BoardView extends KeyHandler {
  readonly figure: {
    template(): TemplateResult;
    rendered(): void;
    draw(real: number): void;
    themed(): void;
    stop(): void;
  };
  /** Tells of the latest change, if that was no action of the run. */
  readonly note: string | undefined;
  /** The R and W that the visitor has chosen. */
  readonly quorums: { r?: number; w?: number };
  /** Call it when the nodes have reported, or the selection has changed. */
  update(): void;
  /** Makes a client's card show a request that was made for it. */
  showRequest(request: OpView): void;
  screen(regions: BoardRegions): Screen;
  stop(): void;
}
