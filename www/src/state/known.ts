/**
 * What the page knows of the run that it shows: the engine's last frame and JSON, and
 * what is selected. Views read it here. There is no other model of the ring.
 */

import { FrameView } from '../engine/frame';
import type { RingLink } from '../engine/link';
import type { Question, Snapshot, Spot } from '../engine/protocol';
import type { RealView } from '../engine/real';
import type { Report } from '../engine/report';
import type { About, LogEvent, OpView, StepKind, Why } from '../engine/types';
import type { Classroom } from './classroom';
import { opening, type ScenarioJson } from './content/scenarios';
import { NOTHING, type Selection } from './selection';
import type { Versioning } from './versions';

export class Known extends EventTarget {
  readonly frame = new FrameView();
  /** Kinds of message seen so far, and those that people chose to hide. */
  readonly seen = new Set<number>();
  readonly hidden = new Set<number>();
  readonly spots = new Map<string, Spot>();
  /** Keys besides those of requests whose place a view wants to show. */
  wanted: string[] = [];
  /** Partitions that would move by the plan that stands open. */
  planned: ReadonlySet<number> = new Set();
  snap: Snapshot | null = null;
  marks: LogEvent[] = [];
  selection: Selection = { ...NOTHING };
  /** The answer that stands open, and to what. */
  why: (Why & { about: About; what: string }) | null = null;
  stepBy: StepKind = 'event';
  /** Somebody has acted: the sentence in the middle has done its work. */
  acted = false;
  notice = '';
  /** The class that this page is in, as its wall or as a seat. */
  room: Classroom | null = null;
  fatal: Report | null = null;
  /** The engine's scenario with every command so far: what is left when the engine is gone. */
  kept = '';
  /** So many lines of its script came with it; the others are people's acts. */
  given = 0;
  source: ScenarioJson = opening().scenario;
  /** Fulfilled once there is a run to act on; rejected with the reason when none comes. */
  ready: Promise<void> = Promise.resolve();
  /** The view that the stage shows, by its id; the first one where none is named. */
  view = '';
  /** What views were asked, by their ids, each in its own words: for links, and for coming back. */
  asked: Record<string, unknown> = {};
  /** How wide the element is, in pixels: that decides how it is laid out, and not the window. */
  width = 0;
  /** What that view asks the engine at each pull. */
  questions: () => Record<string, Question> = () => ({});
  /** Each is called once for each frame of the screen; their order does not matter. */
  readonly drawers = new Set<(realMs: number) => void>();

  /**
   * With a link: this tab is a node of that ring, and there is no simulated world. `isWhole` says
   * that the element is the whole page: the address, the browser's history and what it keeps are
   * its own.
   */
  constructor(
    readonly link: RingLink | null,
    readonly isWhole: boolean,
  ) {
    super();
  }

  /** Another run begins: nothing is known of it. */
  protected clear(): void {
    this.seen.clear();
    this.hidden.clear();
    this.spots.clear();
    this.wanted = [];
    this.marks = [];
    this.selection = { ...NOTHING };
    this.why = null;
    this.acted = false;
    this.notice = '';
  }

  /** There is room for one thing at a time; `page.css` has the same widths. */
  get isPhone(): boolean {
    return this.width < 720;
  }

  /** Whether what was opened goes by itself: then the story's tasks are not for it. */
  get isScripted(): boolean {
    return (this.source.script?.length ?? 0) > 0;
  }

  /** How the ring was made to hold versions against each other. */
  get versioning(): Versioning {
    if (this.link) return 'dotted';
    return (this.source.config?.versioning as Versioning | undefined) ?? 'vector-clock';
  }

  /** What the node of a real ring tells of itself; nothing in a simulated one. */
  get real(): RealView | null {
    return this.snap?.real ?? null;
  }

  nodeName(index: number): string {
    return this.snap?.ring.nodes[index]?.name ?? '';
  }

  nodeIndex(name: string): number {
    return this.snap?.ring.nodes.findIndex((n) => n.name === name) ?? -1;
  }

  /** The newest operation that still waits for answers: the one whose tally is drawn. */
  pending(): OpView | null {
    return this.snap?.ops.find((op) => op.outcome === 'pending' && op.coordinator) ?? null;
  }

  /** When the network was cut last. */
  cutSince(): number {
    return this.snap?.faults.findLast((fault) => fault.kind === 'cut')?.from_ms ?? 0;
  }
}
