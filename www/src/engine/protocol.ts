/** What the page and the worker say to each other: each call's arguments and its answer. */

import type { Sim } from '../../pkg/dynamo_playground.js';
import type { Runtime } from '../../shared/observer/protocol';
import type { SearchAnswer, SearchOptions, Step } from '../../shared/search';
import type { News } from './news';
import type { ReplayProgress, ReplaySlot } from './replays';
import type {
  About,
  BeatView,
  Belief,
  Comparison,
  Growth,
  HealthReport,
  HealthSeries,
  Incident,
  KeyView,
  LoadAct,
  LogEvent,
  NodeView,
  OpView,
  PaperPoint,
  Plan,
  Ring,
  RunAction,
  RunSettings,
  ScenarioError,
  StaleCase,
  StaleModel,
  StalePlayed,
  StepKind,
  Tried,
  ValidScenario,
  Why,
  WorldNode,
  WorldState,
} from './types';

/** What a call that moves the world answers: where it stands now. */
export interface Moved {
  frame: Float64Array;
  /** False when there was nothing left to do. */
  moved: boolean;
  /** The operation's name, when the call was a put or a get. */
  name: string;
  /** A seek has used its budget before it arrived. */
  isPartial?: boolean;
  /** The frame shows a fork. Its scenario is not reported, because nothing may store it. */
  isFork?: boolean;
  /** The last event has met the goal. */
  met?: boolean;
  /** The scenario with every command so far, each time that it has changed. */
  scenario?: string;
  /** So many lines of its script came with it. */
  given?: number;
  /** With `scenario`: its settings, and the actions and incidents of its whole script. */
  settings?: RunSettings;
  actions?: RunAction[];
  incidents?: Incident[];
}

/** Readers of the engine that change nothing. */
export type Reader = Exclude<
  Extract<keyof Sim, string>,
  'advance' | 'command' | 'commands' | 'fork' | 'frame' | 'free' | 'resetOutcomes' | 'seek' | 'step'
>;

/** A question of a view: which reader, and its arguments. */
export type Question = readonly [Reader, ...unknown[]];

/** `seek` sets the time of the questions that follow it. */
export type TrialQuestion = Question | readonly ['seek', ms: number];

/** What of the JSON the page wants to see now. */
export interface Ask {
  key: string;
  node: number;
  /** Keys whose place on the ring the page does not know yet. */
  spots: string[];
  /** Marks are events with this id or a later one. */
  marksFrom: number;
  /** By the name of their reader. */
  questions: Record<string, Question>;
  /** The time that the timeline shows, if it shows the ring's health. */
  series?: { from_ms: number; to_ms: number };
}

/** What of a key never changes: where its hash lies, and whose list it is. */
export interface Spot {
  angle: number;
  first: number;
  partition: number;
  /** The nodes of the first N places. */
  list: number[];
}

/** In a ring of more nodes it is not told whom each knows: nobody reads a larger matrix. */
export const MEMBERS_MAX = 12;

/** The page keeps no more marks: a cut through a ring of a thousand makes as many in a second. */
export const MARKS_MAX = 4000;

/** The part of a snapshot that real nodes cannot report. */
interface SimulatedPast {
  revision: number;
  beliefs: Belief[];
  /** The newest events of every kind, oldest first. */
  recent: LogEvent[];
  /** Since `marksFrom`: those that a timeline shows, of very many the newest. */
  marks: LogEvent[];
  marksTo: number;
  /** The faults of all incidents. */
  faults: RunAction[];
  /** The loads begun up to now, in the order of time. */
  loads: LoadAct[];
  /** The newest operations of loads that were refused or had no answer, newest first. */
  failed: OpView[];
  node: NodeView | null;
}

/** Of a node that reports, only its state and its hints are always known. */
export interface NodeState extends Partial<WorldNode> {
  state: WorldNode['state'];
  hints: WorldNode['hints'];
  runtime?: Runtime;
  isRefilling?: boolean;
  /** Set if it has lost its disk, and is not yet a member in its own view. */
  isJoining?: boolean;
  /** Set if the page reaches it only through a gateway, and so cannot send it a request. */
  isUnlinked?: boolean;
  /** Set if the page may neither kill it nor cut it off. */
  refusesFaults?: boolean;
}

/** A node that does not report is left out. */
export interface RingState extends Partial<Omit<WorldState, 'nodes'>> {
  nodes: Record<string, NodeState>;
}

export type SimulatedSnapshot = Snapshot & SimulatedPast & { state: WorldState };

/** `unreported` has the indices of the nodes that have not reported their copies of the key. */
export type ShownKey = KeyView & { unreported?: number[] };

export interface Snapshot extends Partial<SimulatedPast>, Partial<Reported> {
  isFork?: boolean;
  now: number;
  state: RingState;
  ring: Ring;
  ops: OpView[];
  /** The run's actions up to now, in the order of time. */
  actions: RunAction[];
  /** The latest one, which may have ended. */
  incident?: Incident;
  /** The latest join, leave, failure or recovery, and who knows of it. */
  news?: News | null;
  health?: HealthReport;
  series?: HealthSeries;
  key: ShownKey | null;
  /** The nodes whose copy of that key is only in their write buffer. */
  buffering?: number[];
  spots: Record<string, Spot>;
  /** To the view's questions, under the same names. */
  answers?: { [R in Reader]?: ReturnType<Sim[R]> };
  /** The scenario's `position_labels`. */
  labels?: Record<string, string>;
  /** What to call the keys that `key_at` has generated. */
  keyNames?: Record<string, string>;
}

/** Returns when a fault last began or ended, or `-Infinity` if there has been none. */
export const faultAtOf = ({ faults = [], fault_ms, now }: Snapshot): number =>
  Math.max(
    fault_ms || -Infinity,
    ...faults.map(({ from_ms, to_ms = Infinity }) => (to_ms <= now ? to_ms : from_ms)),
  );

/** The part of a snapshot that the page gathers from the nodes' reports. Each field may be absent. */
interface Reported {
  /** The order of the zones, if the ring does not list the former members that would give it. */
  zones: string[];
  /** Where each node runs, in a word or two. Empty if that is unknown. */
  places: string[];
  /** The nodes that may store more than they have reported. Absent if the page reads every disk. */
  unreported: string[];
  /** The former members that are still transferring their data. The ring does not list them. */
  leavers: string[];
  /** The dot of each version, by the version's id, if the ring uses dots. */
  dots: Record<string, string>;
  /** The number of each node's colour, if that is not its index. */
  tints: number[];
  /** The page may hear of an event this much later than it happens. */
  delay_ms: number;
  /** When a fault last began or ended, or else 0. */
  fault_ms: number;
  /** The latest one that the picture has shown, if it shows them later than they happen. */
  handoff: Handoff | null;
}

/** `node` has delivered its hint to `peer`. */
export type Handoff = Pick<LogEvent, 'node' | 'peer' | 'key' | 'at_ms'>;

/** What a worker with a simulated world answers. */
export interface SimCalls {
  /** `until` is a predicate: time stops after the event that meets it. */
  tick: { in: { to: number; until?: string }; out: Moved };
  /** No event comes between the command and the `further` ones. */
  command: { in: { json: string; further?: string[] }; out: Moved };
  snapshot: { in: Ask; out: SimulatedSnapshot };
  event: { in: { id: number }; out: LogEvent | null };
  state: { in: Record<never, never>; out: WorldState };
  /** A replay keeps no log and no checkpoints. */
  load: { in: { scenario: string; isReplay?: boolean }; out: Moved };
  read: { in: { question: Question }; out: unknown };
  /** Makes the readers of outcomes count from now on. */
  resetOutcomes: { in: Record<never, never>; out: undefined };
  /** What is to be known of the text of a scenario without playing it. */
  check: {
    in: { text: string };
    out: (ValidScenario | ScenarioError) & { warnings: string[]; unknown: ScenarioError[] };
  };
  step: { in: { by: StepKind }; out: Moved };
  back: { in: Record<never, never>; out: Moved };
  /** On, event by event, to the next one that is worth a sentence. */
  next: { in: { from: number }; out: Moved };
  /** A run that was left comes back, at its moment; what it shares with this one stays. */
  turn: { in: { scenario: string; given: number; at_ms: number }; out: Moved };
  /** Further calls go to a copy of the run, which rewinds quickly as far as `from_ms`. */
  fork: { in: { from_ms: number }; out: null };
  /** Discards all but the first `depth` forks. */
  unfork: { in: { depth: number }; out: Moved };
  /** Answers questions on a fork that it then discards. No `seek` should go before `from_ms`. */
  peek: { in: { from_ms: number; questions: readonly TrialQuestion[] }; out: unknown[] };
  /** Gives a position of a scaled ring its number. */
  label: { in: { position: number; text: string }; out: Moved };
  /** When a counter last rose; nothing while it is zero. */
  counted: { in: { name: string }; out: number | undefined };
  /** All events that the log still has, oldest first. */
  log: { in: Record<never, never>; out: LogEvent[] };
  /** The next key after this one that its homes do not hold alike; nothing where there is none. */
  difference: { in: { key: string }; out: string | undefined };
  /** What comes next; nothing where nothing happens until somebody acts. */
  beat: { in: Record<never, never>; out: BeatView | null };
  /** With `isSliced`, a long seek returns early, and has to be repeated. */
  seek: { in: { ms: number; isSliced?: boolean }; out: Moved };
  /** Runs a slice of a replay. `start` is a reader that makes a new one. */
  replay: { in: { slot: ReplaySlot; start?: Question; to_ms: number }; out: ReplayProgress };
  /** Of a join or a leave, as the script has it. */
  plan: { in: { json: string }; out: Plan };
  /** A step of a guide begins: its questions count from now on. */
  begin: { in: Record<never, never>; out: null };
  /** Which of these predicates are so now. */
  holds: { in: { questions: string[] }; out: boolean[] };
  /** When the predicate will hold if nobody acts; undefined if not by `to_ms`. */
  foresee: { in: { goal: string; to_ms: number }; out: number | undefined };
  /** Runs another scenario, and answers the questions in order, by default at its end. */
  trial: {
    in: { scenario: string; questions: readonly TrialQuestion[]; isReplay?: boolean };
    out: unknown[];
  };
  why: { in: { about: About }; out: Why };
  digest: { in: Record<never, never>; out: string };
  scenario: { in: Record<never, never>; out: string };
  seed: { in: Record<never, never>; out: string };
}

/** Each engine opens its own copy of a search, under the same id. */
export interface SearchCalls {
  searchOpen: { in: { id: number; scenario: string; options: SearchOptions }; out: null };
  searchStep: { in: { id: number; tally: string | undefined; wanted: number }; out: Step };
  searchWork: { in: { id: number; job: string }; out: string };
  searchResult: { in: { id: number }; out: SearchAnswer };
  searchClose: { in: { id: number }; out: null };
}

/** What a worker with experiments answers; `scenario` is whose settings a hostile run has. */
export interface SwarmCalls extends SearchCalls {
  trySeed: { in: { scenario: string; seed: number }; out: Tried };
  /** The same run, to be opened. */
  hostileScenario: { in: { scenario: string; seed: number }; out: string };
  /**
   * Of so many futures from number `first` on: whether the predicate `ask` holds in each at
   * `at_ms`, chance being drawn anew at `from_ms`.
   */
  futures: { in: Asked & { first: number; count: number }; out: boolean[] };
  /** Two scenarios up to one moment: where they part, and what each has come to. */
  compareRuns: { in: { one: string; other: string; to_ms: number }; out: Comparison };
  /** Plays a ring of so many machines; it takes seconds. */
  throughput: { in: { machines: number }; out: Growth };
  /** Plays so many puts, each with a get some time after its answer. */
  staleness: { in: StaleCase & { puts: number; seed: number }; out: StalePlayed };
  /** The same by the model WARS. */
  stalenessModel: { in: StaleCase & { trials: number }; out: StaleModel };
  /** A scenario with a get that begins so long after the put's answer, and misses it. */
  staleRun: { in: StaleCase & { after_ms: number }; out: string | undefined };
  /** Of so many heartbeats, the rounds of gossip until everybody has each. */
  gossip: { in: { nodes: number; news: number; seed: number }; out: readonly number[] };
  /** A part of one of the paper's figures. */
  compared: { in: { name: string; part: number }; out: readonly PaperPoint[] };
  /** Their mean by a model without messages. */
  gossipModel: { in: { nodes: number }; out: number };
}

export type Calls = SimCalls & SwarmCalls;
export type CallName = keyof Calls;

type RequestOf<C> = {
  [K in keyof C]: C[K] extends { in: infer In } ? { id: number; call: K; args: In } : never;
}[keyof C];
export type SimRequest = RequestOf<SimCalls>;
export type SwarmRequest = RequestOf<SwarmCalls>;

/** The worker has ended: the module trapped, or it never started. */
export interface Fatal {
  started: boolean;
  message: string;
}

export type Reply =
  | { id: number; ok: true; value: unknown }
  | { id: number; ok: false; error: string }
  | { id: number; fatal: Fatal };

/** What one question to many futures is made of, as the engine takes it. */
export interface Asked {
  scenario: string;
  ask: string;
  from_ms: number;
  at_ms: number;
}
