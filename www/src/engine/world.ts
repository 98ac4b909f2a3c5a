/**
 * Owns worlds, and answers what the page asks of them. Time passes in slices, so that a command is
 * never kept waiting. How the time to a moment is sliced changes nothing that happens.
 */

import init, { type Replay, Sim } from '../../pkg/dynamo_playground.js';
import { FrameHead } from '../../pkg/frame.js';
import { faultsIn, incidentSince } from './actions';
import { KeyNames } from './key-names';
import { latestNews } from './news';
import {
  type Ask,
  MEMBERS_MAX,
  type Moved,
  type Reply,
  type SimCalls,
  type SimRequest,
  type SimulatedSnapshot,
  type Snapshot,
  type Spot,
  type TrialQuestion,
} from './protocol';
import { Replays } from './replays';
import { once, replyTo } from './reply';
import type { About, LoadAct, Why } from './types';

const SLICE_MS = 100;
const SLICE_EVENTS = 4000;
const BUDGET_MS = 8;
const SEEK_BUDGET_MS = 200;
const SERIES_SAMPLES = 120;
const RECENT = 80;
const CHUNK = 2000;
/** After a long way the newest are enough, and a person who seeks does not wait for the rest. */
const MARKS_AT_ONCE = 1000;
/** A search for the next marker gives up after so many events: the ring is at rest. */
const MARKER_EVENTS = 5000;

/** A world, and what was last seen of it. On the page's own thread each element has one. */
export interface Own {
  sim: Sim | null;
  /** If `sim` is a fork: the real run, and then the forks in between. */
  origins: Sim[];
  frame: Float64Array;
  loads: LoadAct[];
  replays: Replays;
  /** Present on a ring with given numbers. */
  keyNames?: KeyNames;
}
export const nothing = (): Own => ({
  sim: null,
  origins: [],
  frame: new Float64Array(16),
  loads: [],
  replays: new Replays(),
});

/** Whose call is being answered. */
let own = nothing();

function world(): Sim {
  if (!own.sim) throw new Error('no scenario is loaded yet');
  return own.sim;
}

/** What a script asks about, even while the page shows a fork. */
const realWorld = (): Sim => own.origins[0] ?? world();

function fork({ from_ms }: SimCalls['fork']['in']): null {
  const copy = world().fork(from_ms);
  own.origins.push(world());
  own.sim = copy;
  return null;
}

function discardForks(depth = 0): void {
  while (own.origins.length > depth) {
    own.sim?.free();
    own.sim = own.origins.pop() ?? null;
  }
}

function look(moved = true, name = ''): Moved {
  own.frame = world().frame();
  // The copy that stays here is read for its header only; the one that leaves is transferred.
  return { frame: own.frame.slice(), moved, name, isFork: own.origins.length > 0 };
}

function now(): number {
  return own.frame[FrameHead.Now] ?? 0;
}

function load({ scenario, isReplay }: SimCalls['load']['in']): Moved {
  const next = isReplay ? Sim.withoutHistory(scenario) : new Sim(scenario);
  discardForks();
  own.sim?.free();
  own.replays.clear();
  own.sim = next;
  next.monitorHealth();
  return { ...look(), ...script() };
}

function turn({ scenario, given, at_ms }: SimCalls['turn']['in']): Moved {
  discardForks();
  own.sim ??= new Sim(scenario);
  own.sim.turn(scenario, given);
  own.sim.monitorHealth();
  own.sim.seek(at_ms);
  return { ...look(), ...script() };
}

/** Adds a label to the scenario. The run stays where it is. */
function label({ position, text }: SimCalls['label']['in']): Moved {
  const form = JSON.parse(realWorld().scenario());
  form.position_labels[position] = text;
  return turn({ scenario: JSON.stringify(form), given: world().given(), at_ms: now() });
}

const script = () => ({
  ...(own.origins.length === 0 && { scenario: readScript(), given: world().given() }),
  settings: world().settings(),
  actions: world().actions(world().frame()[FrameHead.Until]),
  incidents: world().incidents(world().frame()[FrameHead.Until]),
});

function tick(to: number, until = ''): Moved {
  const deadline = performance.now() + BUDGET_MS;
  let at = now();
  while (at < to) {
    const slice = Math.min(to, at + SLICE_MS);
    const reached = until && world().playUntil(until, slice, SLICE_EVENTS);
    if (reached === 'goal') return { ...look(), met: true };
    if (until ? reached === 'moment' : world().advance(slice, SLICE_EVENTS)) at = slice;
    if (performance.now() > deadline) break;
  }
  return look();
}

function seek({ ms, isSliced }: SimCalls['seek']['in']): Moved {
  const deadline = isSliced ? performance.now() + SEEK_BUDGET_MS : Number.POSITIVE_INFINITY;
  while (!world().approach(ms, SLICE_EVENTS)) {
    if (performance.now() > deadline) return { ...look(), isPartial: true };
  }
  return look();
}

/** Back to the moment of the event before this one. */
function back(): Moved {
  const here = now();
  const next = own.frame[FrameHead.NextEvent] ?? 0;
  const window = world().events(Math.max(0, next - 400), 400);
  let target = 0;
  for (const event of window) if (event.at_ms < here - 1e-9) target = Math.max(target, event.at_ms);
  world().seek(target);
  return look(here > 0);
}

function command({ json, further = [] }: SimCalls['command']['in']): Moved {
  const name = world().commands([json, ...further]);
  return { ...look(true, name), ...script() };
}

/** The script changes only when somebody loads or commands, so it is read only then. */
function readScript(): string {
  const scenario = world().scenario();
  const form = JSON.parse(scenario);
  own.keyNames = form.config?.hash_space ? new KeyNames(form) : undefined;
  const { script = [] } = form as { script?: ({ at_ms: number } | LoadAct)[] };
  script.sort((a, b) => a.at_ms - b.at_ms);
  own.loads = script.filter((entry): entry is LoadAct => 'workload' in entry);
  return scenario;
}

/** On to the next notable event; false when none came within sight. */
function next(from: number): Moved {
  for (let i = 0; i < MARKER_EVENTS && world().step('event'); i++) {
    const head = world().frame();
    const news = world().events(from, CHUNK);
    if (news.some((event) => event.notable)) return look();
    from = head[FrameHead.NextEvent] ?? from;
  }
  return look(false);
}

function snapshot(ask: Ask): SimulatedSnapshot {
  const w = world();
  const head = w.frame();
  const next = head[FrameHead.NextEvent] ?? 0;
  const isPast = ({ at_ms }: { at_ms: number }) => at_ms <= (head[FrameHead.Now] ?? 0);
  const ring = w.ring();
  // A key may be called `__proto__`.
  const spots: Record<string, Spot> = Object.create(null);
  for (const key of ask.spots) {
    const view = w.key(key);
    const listed = view.walk.filter((step) => step.place !== undefined && step.place <= ring.n);
    const list = listed.map((step) => step.node);
    spots[key] = { angle: view.angle, partition: view.partition, first: list[0] ?? -1, list };
  }
  const state = ring.nodes.length > MEMBERS_MAX ? w.glance() : w.state();
  const [actions, incidents] = [w.actions(), w.incidents()];
  const health = w.healthReport();
  return {
    isFork: own.origins.length > 0,
    revision: head[FrameHead.Revision] ?? 0,
    now: head[FrameHead.Now] ?? 0,
    state,
    ring,
    ops: w.ops(),
    beliefs: w.beliefs(),
    recent: w.events(Math.max(0, next - RECENT), RECENT),
    marks: w.marks(ask.marksFrom, MARKS_AT_ONCE),
    marksTo: next,
    actions,
    incident: incidentSince(incidents, health.outcomes.from_ms),
    faults: faultsIn(incidents),
    news: latestNews(w, {
      ring,
      actions,
      state,
      now: head[FrameHead.Now] ?? 0,
      selected: ask.node,
    }),
    loads: own.loads.filter(isPast),
    failed: state.load ? w.failedLoadOps() : [],
    health,
    series: ask.series && w.healthSeries(ask.series.from_ms, ask.series.to_ms, SERIES_SAMPLES),
    key: ask.key ? w.key(ask.key) : null,
    buffering: ask.key ? [...w.buffering(ask.key)] : [],
    // What was chosen in the run before may not be there.
    node: ring.nodes[ask.node] ? w.node(ask.node) : null,
    spots,
    answers: answersOf(ask.questions),
    labels: own.keyNames?.labels,
    keyNames: own.keyNames?.names,
  };
}

function read(sim: Sim, [reader, ...args]: TrialQuestion): unknown {
  return (sim[reader] as (...args: unknown[]) => unknown).apply(sim, args);
}

function answersOf(questions: Ask['questions']): Snapshot['answers'] {
  const answers = Object.entries(questions).map(([name, one]) => [name, read(world(), one)]);
  return Object.fromEntries(answers);
}

function trial({ scenario, questions, isReplay }: SimCalls['trial']['in']): unknown[] {
  const sim = isReplay ? Sim.withoutHistory(scenario) : new Sim(scenario);
  try {
    if (questions[0]?.[0] !== 'seek') sim.seek(sim.frame()[FrameHead.Until] ?? 0);
    return questions.map((question) => read(sim, question));
  } finally {
    sim.free();
  }
}

function peek({ from_ms, questions }: SimCalls['peek']['in']): unknown[] {
  const sim = world().fork(from_ms);
  try {
    return questions.map((question) => read(sim, question));
  } finally {
    sim.free();
  }
}

function why(about: About): Why {
  const w = world();
  if ('event' in about) return w.whyEvent(about.event);
  if ('op' in about) return w.whyOp(about.op);
  if ('key' in about) return w.whyKey(about.key);
  if ('belief' in about) return w.whyBelief(about.belief.node, about.belief.whom);
  return w.whyHint(about.hint.holder, about.hint.target, about.hint.key);
}

const HANDLERS: { [K in keyof SimCalls]: (args: SimCalls[K]['in']) => SimCalls[K]['out'] } = {
  load,
  read: (a) => read(world(), a.question),
  resetOutcomes: () => void world().resetOutcomes(),
  check: (a) => ({
    ...Sim.check(a.text),
    warnings: Sim.warnings(a.text),
    unknown: Sim.unknownNames(a.text),
  }),
  tick: (a) => tick(a.to, a.until),
  begin: () => {
    world().beginStep();
    return null;
  },
  holds: (a) => a.questions.map((question) => world().holds(question)),
  foresee: (a) => world().foresee(a.goal, a.to_ms),
  step: (a) => look(world().step(a.by)),
  back: () => back(),
  next: (a) => next(a.from),
  seek,
  replay: ({ slot, start, to_ms }) => {
    if (start) own.replays.start(slot, read(world(), start) as Replay | undefined);
    return own.replays.advance(slot, to_ms);
  },
  turn,
  fork,
  unfork: ({ depth }) => {
    discardForks(depth);
    return { ...look(), ...script() };
  },
  label,
  counted: (a) => world().lastCounted(a.name),
  log: () => world().events(0, 2 ** 32 - 1),
  difference: (a) => world().nextDifference(a.key),
  beat: () => world().beat(),
  command,
  plan: (a) => world().plan(a.json),
  trial,
  peek,
  why: (a) => why(a.about),
  snapshot,
  event: (a) =>
    world()
      .events(a.id, 1)
      .find((e) => e.id === a.id) ?? null,
  state: () => realWorld().state(),
  digest: () => realWorld().digest(),
  scenario: () => realWorld().scenario(),
  seed: () => Sim.freshSeed(),
};

/** How far a world has come, and how far its scenario goes. */
export const reached = ({ frame }: Own): [now: number, until: number] => [
  frame[FrameHead.Now] ?? 0,
  frame[FrameHead.Until] ?? 0,
];

let downloaded: ArrayBuffer | undefined;
/** One module serves all worlds of a thread. */
const start = once(() => init(downloaded && { module_or_path: downloaded }));

/** Instantiates the module before the first call, which reports any failure. */
export function prepare(module: ArrayBuffer | undefined): void {
  downloaded = module;
  start().catch(() => {});
}

export function answer(request: SimRequest, whose: Own): Promise<Reply> {
  // The request's type ties its arguments to its handler.
  const handle = HANDLERS[request.call] as (args: SimRequest['args']) => unknown;
  return replyTo(request.id, start, () => {
    own = whose;
    const reply = handle(request.args);
    if (request.call !== 'trial') own.keyNames?.apply(world(), reply);
    return reply;
  });
}
