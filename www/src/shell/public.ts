/**
 * What a page that embeds the playground can rely on. The package carries these types, so nothing
 * here needs another package.
 */

import type { StepKind, WorldState } from '../engine/types.js';
import type { Theme } from '../ui/theme.js';

/**
 * Every call is answered by the engine itself; a refusal rejects with the engine's sentence. While
 * a run is being opened calls wait for it, and where none comes they reject with the reason.
 *
 * A reader's fault or request is part of the run, except outside the tasks of a built-in lesson, or
 * of a scenario with `"detours": true`. There it is a detour, which `state` and `digest` describe
 * while it lasts. A call that advances or changes the run undoes it first, and closes a node's menu
 * that holds the clock.
 */
export interface Playground {
  /**
   * Fulfilled once a run is loaded and drawn from the engine's own answers; rejected with the
   * reason when the engine cannot start. It is about what the address leads to: a later `load` has
   * a promise of its own. A live ring of more than 24 workers rejects it if the page was closed or
   * crashed during its last start, before this promise was fulfilled.
   */
  readonly ready: Promise<void>;
  load(scenario: object | string): Promise<void>;
  /** Acts now; answers with the operation's name for a put or a get. */
  command(command: object | string): Promise<string>;
  seek(ms: number): Promise<void>;
  run(): Promise<void>;
  /** Fulfilled when nothing moves any more. */
  pause(): Promise<void>;
  /** One beat further; called again meanwhile, to its end. False when nothing is to come. */
  next(): Promise<boolean>;
  /** False when there was nothing left to do. */
  step(kind: StepKind): Promise<boolean>;
  state(): Promise<WorldState>;
  digest(): Promise<string>;
  /**
   * The scenario as JSON text, with every command so far in its script, except those of a detour:
   * it repeats the run.
   */
  scenario(): Promise<string>;
}

export type { Theme };

/** What the element shows, told when it changes. */
export interface Shown {
  title: string;
  at_ms: number;
  playing: boolean;
  /** Of a lesson, from 0 on; -1 where there is none. */
  step: number;
  view: string;
}

/** `<dynamo-playground>`. Each attribute is a property too. */
export interface DynamoPlaygroundElement extends HTMLElement {
  /** A name of the menu, an address, a link to a run, or the scenario's own JSON. */
  scenario: string | null;
  /** Its number, from 1 on. */
  lesson: string | null;
  /** Its number, or the name in its address. */
  puzzle: string | null;
  /** `cart`, or the address of a lab file. */
  lab: string | null;
  /** Empty for endless practice, or the name of a set of questions. */
  practice: string | null;
  /** The id of a tab: ring, sequence, membership … */
  view: string | null;
  theme: Theme | null;
  /** Learn by default. A link to a run opens in the layout that it was made in. */
  layout: 'learn' | 'explore' | null;
  readonly playground: Playground;
  addEventListener<K extends keyof DynamoPlaygroundEvents>(
    type: K,
    listener: (this: DynamoPlaygroundElement, event: DynamoPlaygroundEvents[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<K extends keyof HTMLElementEventMap>(
    type: K,
    listener: (this: HTMLElement, event: HTMLElementEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...args: Parameters<HTMLElement['addEventListener']>): void;
  removeEventListener<K extends keyof DynamoPlaygroundEvents>(
    type: K,
    listener: (this: DynamoPlaygroundElement, event: DynamoPlaygroundEvents[K]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener<K extends keyof HTMLElementEventMap>(
    type: K,
    listener: (this: HTMLElement, event: HTMLElementEventMap[K]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(...args: Parameters<HTMLElement['removeEventListener']>): void;
}

export interface DynamoPlaygroundEvents {
  /** A run is open. */
  ready: CustomEvent<Shown>;
  change: CustomEvent<Shown>;
  /** Something was refused, or the engine has stopped: the same sentence as on the page. */
  error: CustomEvent<{ message: string }>;
}

declare global {
  interface HTMLElementTagNameMap {
    'dynamo-playground': DynamoPlaygroundElement;
  }
}
