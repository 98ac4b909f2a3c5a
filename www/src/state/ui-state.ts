/** What the user is looking at: the place, the selection and the error notice. */

import type { Ask, Question } from '../engine/protocol';
import type { About, Outcomes, Why } from '../engine/types';
import type { Classroom } from './classroom';
import { OWN } from './content/subject';
import type { Detection } from './detection';
import { Emitter } from './emitter';
import { ALL_OFFERS, type Offers } from './offers';
import type { Destination, LayoutName, Place } from './place';
import { NOTHING, type Selection } from './selection';
import type { RecoveryPlayer } from './shop/recovery';
import type { Explanation, Stories } from './shop/stories';
import type { Framing, OpenDemonstration, Teaching } from './teaching';
import { notLoaded } from './text';
import { NeedsUpdate } from './update';

/** How Chromium, Firefox and Safari report a failed `import()`. */
const IMPORT_FAILED = /dynamically imported module|Importing a module script failed/;

type UiEvent =
  | 'change' // Something needs rendering.
  | 'select' // The selection changed.
  | 'replacing' // Another run is about to replace this one.
  | 'reset' // It has replaced this one.
  | 'view' // Another view was chosen.
  | 'opened' // A run was opened.
  | 'command' // A command was issued.
  | 'queued' // A command waits for the engine to load.
  | 'told' // An answer to "Why?", or a list of examples, arrived.
  | 'story' // A story was opened or closed.
  | 'menu' // A node's menu was opened or closed.
  | 'script' // A script advances the run, so a menu or a reader's pause ends.
  | 'step' // Show the guide.
  | 'inspect' // Show the inspector.
  | 'settings' // Open the ring's settings.
  | 'class'; // Open a classroom.

interface OpenWhy extends Why {
  about: About;
  what: string;
  story?: Explanation | null;
  /** What had become of the request or the key, when the question was asked. */
  account?: { text: string; at_ms: number };
}

export interface OpenFigure {
  /** Whether it differs from what its stage shows by itself. */
  readonly isChanged: boolean;
  /** Shows its next example, or returns false if none is left. */
  demonstrate(): boolean;
  /** Takes back the latest of those, or returns false if it shows none. */
  undoExample(): boolean;
}

export interface Excerpt {
  /** `first-minute`, `rush`, `designs`, or the id of a figure. */
  name: string;
  /** A figure's stage, counted from 0. */
  stage?: number;
}

export interface GuideExit {
  label: string;
  leave(): void;
}

/** A page that is drawn over the layout: the lab, or practice. */
export interface Cover {
  readonly title: string;
  template(header: unknown): unknown;
  stop(): void;
}

/** What the ring shows for one step of a story. */
export interface Spotlight {
  /** The number of the operation whose messages are drawn; -1 for none. */
  op: number;
  edges: { from: number; to: number; look: string }[];
  quorum?: { title: string; need: number; nodes: number[] };
  /** The arrows of all steps. Cards keep clear of them, so that they need not move. */
  paths?: Spotlight['edges'];
  /** The nodes that get an outline. */
  marked?: number[];
  /** The nodes that get a card even if they store nothing of the key. */
  asked?: number[];
  /** The nodes that take part. If present, the others are dimmed. */
  cast?: number[];
  /** The quorums of finished requests, to be compared. */
  quorums?: QuorumCard[];
}

export interface QuorumCard {
  title: string;
  /** That of the request's arrows. */
  look: string;
  nodes: number[];
  /** Those of the nodes that are no replicas. */
  fallbacks: number[];
}

export class UiState extends Emitter<UiEvent> {
  selection: Selection = { ...NOTHING };
  /** False while the selected key is only the default of the run. */
  isKeyChosen = false;
  /** The open explanation and its subject. */
  why: OpenWhy | null = null;
  notice = '';
  /** Set if the notice offers to update the page. */
  needsUpdate: NeedsUpdate | null = null;
  #place: Place = { subject: OWN, layout: 'explore', view: '', draft: null, page: null };
  /** Leaves the current place and enters another. The shell's router provides it. */
  go: (to: Destination) => Promise<void> = () => Promise.reject(new Error('There is no router.'));
  /** Returns what the active mode offers. The shell provides it. */
  offers: () => Offers = () => ALL_OFFERS;
  /** The layout that the address or the embedding page names. Guides open in it. */
  chosenLayout: LayoutName = 'explore';
  /** Whether Learn shows the request form outside a lesson. */
  areControlsOpen = false;
  /** Whether a node's menu is on the screen. It holds whatever is animated. */
  isNodeMenuOpen = false;
  /** Each view's parameters, by view id. Shared links include them. */
  asked: Record<string, unknown> = {};
  /** The current view's engine queries, sent with every snapshot request. */
  questions: () => Record<string, Question> = () => ({});
  /** The nodes on the side of a partition through which the open key form sends its requests. */
  keySide: () => readonly string[] | undefined = () => undefined;
  figure: OpenFigure | null = null;
  /** Set if the element is a figure of the article, and shows nothing else. */
  excerpt: Excerpt | null = null;
  /** The time for which the timeline needs the ring's health. */
  series: Ask['series'];
  /** Set once Explore has loaded. */
  stories: Stories | null = null;
  recovery: RecoveryPlayer | null = null;
  /** In a class: says that the presenter's recovery is slowed or replayed. */
  presentersPlayback: string | undefined;
  presentersFraming: Framing | undefined;
  demonstration: OpenDemonstration | null = null;
  /** Set while the table of designs is open. Returns a replay's outcomes, or why it has none. */
  outcomesOfDesign: ((id: string) => Outcomes | string | undefined) | null = null;
  spotlight: Spotlight | null = null;
  /** Returns who suspects whom, while the ring shows Ann's cart. */
  detection: () => Detection | undefined = () => undefined;
  /** How far a long seek or replay has come. */
  replay: { from_ms?: number; at_ms: number; to_ms: number } | null = null;
  /** Extra keys whose ring positions a view needs. */
  wanted: string[] = [];
  /** Message kinds switched off in the legend. */
  readonly hidden = new Set<number>();
  /** Partitions that the previewed join or leave would move. */
  planned: ReadonlySet<number> = new Set();
  /** While a form asks for nodes: those that the user has picked, in the form or on the ring. */
  picked: Set<number> | null = null;
  room: Classroom | null = null;
  teaching: Teaching = {};
  /** The step that was opened from the list of questions to revise, such as `6.4`. */
  revisedStep = '';
  /** The screen that Back or Forward has led to, such as `6.4.0`; `opening` on the way to any place. */
  revisitedStep = '';
  /** Where the last step of a guide leads, if not to the course. */
  guideExit: GuideExit | null = null;
  /** The element's width in pixels, which decides the layout. */
  width = 0;

  /** `isWhole`: the element is the whole page, so it owns the URL, history and storage. */
  constructor(readonly isWhole = false) {
    super();
  }

  get place(): Place {
    return this.#place;
  }

  /** A class and a lecture override it, so a feature reads `offers` instead. */
  get layout(): LayoutName {
    return this.#place.layout;
  }

  get view(): string {
    return this.#place.view;
  }

  /** Records a change within the current place. To reach another place, use `go`. */
  adjust(change: Partial<Place>): void {
    this.#place = { ...this.#place, ...change };
    this.changed();
  }

  /** Returns an event handler that goes to a place. */
  link(to: Destination): () => void {
    return () => this.guard(this.go(to));
  }

  /** `page.css` has the same breakpoint. */
  get isPhone(): boolean {
    return this.width < 720;
  }

  /** Whether there is room for a column on each side of the ring. */
  get isWide(): boolean {
    return this.width >= 1200;
  }

  /** Drops everything that refers to the previous run. */
  reset(): void {
    this.hidden.clear();
    this.wanted = [];
    this.selection = { ...NOTHING };
    this.isKeyChosen = false;
    this.why = null;
    this.notice = '';
    this.emit('reset');
  }

  changed(): void {
    this.emit('change');
  }

  select(change: Partial<Selection>): void {
    this.selection = { ...this.selection, event: null, message: -1, ...change };
    if (change.key !== undefined) this.isKeyChosen = change.key !== '';
    // An explanation stays open while the user follows its events.
    if (!('event' in change)) this.why = null;
    this.emit('select');
    this.changed();
  }

  unselect(): void {
    this.select(NOTHING);
  }

  showView(id: string): void {
    this.adjust({ view: id });
    this.emit('view');
  }

  showReplay(progress: UiState['replay']): void {
    this.replay = progress;
    this.changed();
  }

  closeWhy(): void {
    this.why = null;
    this.changed();
  }

  /** Shows an error or a message as the notice. */
  say = (error: unknown): void => {
    const text = error instanceof Error ? error.message : String(error);
    this.notice = IMPORT_FAILED.test(text) ? notLoaded('A part of the page') : text;
    this.needsUpdate = error instanceof NeedsUpdate ? error : null;
    this.changed();
  };

  dismissNotice = (): void => this.say('');

  /** Lets work finish in the background, and shows its error if it fails. */
  guard = (work: Promise<unknown>): void => void work.catch(this.say);
}
