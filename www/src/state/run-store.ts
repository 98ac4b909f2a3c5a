/** The page's only model of a run: the engine's latest frame and snapshot. It does no I/O. */

import { FrameView, LOST_KIND } from '../engine/frame';
import { type Handoff, MARKS_MAX, type Moved, type Snapshot, type Spot } from '../engine/protocol';
import type { Report } from '../engine/report';
import type { Incident, LogEvent, OpView, RunAction, RunSettings } from '../engine/types';
import { opening, type ScenarioJson } from './content/scenarios';
import { OWN, type Subject } from './content/subject';
import { reused } from './same';
import { withDefaults } from './settings';
import type { Versioning } from './versions';

/** The store as features see it: they cannot assign to it or feed it. */
export type RunView = Readonly<Omit<RunStore, 'reset' | 'takeFrame' | 'takeSnapshot'>>;

export class RunStore {
  readonly frame = new FrameView();
  snap: Snapshot | null = null;
  /** The events on the timeline, oldest first. */
  marks: LogEvent[] = [];
  /** The id of the first event that has not been fetched. */
  marksFrom = 0;
  /** Increases on every load and rewind, which make pending snapshots obsolete. */
  epoch = 0;
  /** The message kinds seen so far. */
  readonly seen = new Set<number>();
  /** Ring positions by key. */
  readonly spots = new Map<string, Spot>();
  /** The scenario as it was opened. */
  source: ScenarioJson = opening().scenario;
  /** What the run was opened as. */
  subject: Subject = OWN;
  /** The scenario's JSON with every command so far: enough to replay the run. */
  kept = '';
  /** How many script entries came with the scenario; the rest are the user's commands. */
  given = 0;
  /** The actions of the whole script, including those that are still to come. */
  scheduled: readonly RunAction[] = [];
  /** The incidents of the whole script. */
  incidents: readonly Incident[] = [];
  #settings?: RunSettings;
  /** Whether the frame shows a throwaway copy of the run. `kept` stays that of the real run. */
  isFork = false;
  /** Whether the user or a script has done anything yet. */
  acted = false;
  /** The crash report, once the engine has failed. */
  fatal: Report | null = null;

  reset(): void {
    this.seen.clear();
    this.spots.clear();
    this.marks = [];
    this.marksFrom = 0;
    this.epoch += 1;
    this.acted = false;
  }

  takeFrame(moved: Moved): void {
    const { frame } = this;
    frame.take(moved.frame);
    this.isFork = moved.isFork ?? false;
    this.kept = moved.scenario ?? this.kept;
    this.given = moved.given ?? this.given;
    this.scheduled = moved.actions ?? this.scheduled;
    this.incidents = moved.incidents ?? this.incidents;
    this.#settings = moved.settings ?? this.#settings;
    if (frame.nextEvent < this.marksFrom) {
      // Time was rewound: drop the events that now lie in the future.
      this.marks = this.marks.filter((event) => event.id < frame.nextEvent);
      this.marksFrom = frame.nextEvent;
      this.epoch += 1;
    }
    for (let i = 0; i < frame.messages; i++) this.seen.add(frame.kind(i));
    if (frame.lost > 0) this.seen.add(LOST_KIND);
  }

  takeSnapshot(snap: Snapshot): void {
    snap.ring = reused(this.snap?.ring, snap.ring);
    snap.key = reused(this.snap?.key, snap.key);
    this.snap = snap;
    for (const [key, spot] of Object.entries(snap.spots)) this.spots.set(key, spot);
    this.marks = [...this.marks, ...(snap.marks ?? [])].slice(-MARKS_MAX);
    this.marksFrom = snap.marksTo ?? 0;
  }

  get isScripted(): boolean {
    return (this.source.script?.length ?? 0) > 0;
  }

  /** The settings in force. A live ring and a precomputed frame have no engine to ask. */
  get settings(): RunSettings {
    return this.#settings ?? withDefaults(this.source.config);
  }

  /** The actions so far, in the order of time. */
  get actions(): readonly RunAction[] {
    return this.snap?.actions ?? [];
  }

  /** The latest incident so far, with those that share its recovery. It may have ended. */
  get incident(): Incident | undefined {
    return this.snap?.incident;
  }

  get versioning(): Versioning {
    return this.settings.versioning;
  }

  /** The exercise's own numbers, if the ring is scaled. */
  get labels(): Record<string, string> | undefined {
    return this.snap?.labels;
  }

  /** Returns what people call a key: "key at 80" if it was generated for that position. */
  keyName(key: string): string {
    const names = this.snap?.keyNames;
    return (names && Object.hasOwn(names, key) && names[key]) || key;
  }

  nodeName(index: number): string {
    return this.snap?.ring.nodes[index]?.name ?? '';
  }

  nodeIndex(name: string): number {
    return this.snap?.ring.nodes.findIndex((n) => n.name === name) ?? -1;
  }

  /** The newest operation that is waiting for its quorum. */
  pending(): OpView | null {
    return this.snap?.ops.find((op) => op.outcome === 'pending' && op.coordinator) ?? null;
  }

  latestHandoff(key: string): Handoff | undefined {
    const shown = this.snap?.handoff;
    if (shown !== undefined) return shown?.key === key ? shown : undefined;
    return this.marks.findLast((event) => event.kind === 'hint-delivered' && event.key === key);
  }
}
