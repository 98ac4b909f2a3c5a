/**
 * Each kind of fault, for both rings: its command, when that applies, what undoes it, and its words.
 * A new `ActionKind` of the engine does not compile until it has a record here.
 */

import type { Command } from '../engine/actions';
import type { ActionKind, RunAction } from '../engine/types';

type Repair = 'restart' | 'resume' | 'repair-disk' | 'reconnect' | 'heal';
type Change = 'join' | 'leave' | 'workload' | 'shop' | 'traffic' | 'switch';

export type FaultKind = Exclude<ActionKind, Repair | Change>;

/** What a command may depend on besides its nodes. */
interface Surroundings {
  others?: readonly string[];
  hasShedding?: boolean;
}

export interface NodeCondition extends Surroundings {
  /** `unknown` if the page cannot reach the node or its disk. */
  state: 'up' | 'paused' | 'crashed' | 'left' | 'unknown';
  /** Whether a partition separates it from all other nodes. */
  isIsolated: boolean;
  /** Whether it is alone on one side of a partition. */
  isOneSide: boolean;
  isSlow?: boolean;
  isSkewed?: boolean;
  /** Whether it is between two windows, so that its journal cannot be erased. */
  isMoving?: boolean;
  /** How long a kill lasts, if it ends by itself. */
  downFor?: string;
}

/** Begins or ends a fault. */
export interface Control {
  id: string;
  label(whom: string): string;
  title?(node: string, condition: NodeCondition): string | undefined;
  /** Whether a node's menu offers it. */
  applies?(condition: NodeCondition): boolean;
  commands(nodes: readonly string[], surroundings?: Surroundings): Command[];
}

/** The form for one node and, if it differs, for several. */
export type Phrase = readonly [one: string, many?: string];

export interface Fault {
  /** Null if only a script, a form or the inspector begins it. */
  begin: Control | null;
  undo: Control;
  /** Whether the page can cause it on real nodes. */
  isLive: boolean;
  /** "Since the kill". */
  noun: string;
  /** "You killed E". */
  caused: Phrase;
  /** "E went down". The subject of a fault of links is "The network". */
  began: Phrase;
  /** "E is slow". Null if it blocks the ring, or leaves it healthy. */
  impairs: Phrase | null;
  /** Whether its node is down while it lasts. */
  stopsNode: boolean;
  /** Whether it holds messages or writes back, so that they can still arrive. */
  delays?: boolean;
}

/** A machine of the shop would saturate at the larger factor, and be avoided like a dead one. */
const slowdown = ({ hasShedding }: Surroundings = {}): number => (hasShedding ? 3 : 20);

const restartTitle = (node: string, { downFor }: NodeCondition): string | undefined =>
  downFor && `${node} restarts by itself after ${downFor}`;

const RESTART = {
  id: 'restart',
  label: (whom) => `Restart ${whom}`,
  applies: ({ state }) => state === 'crashed',
  commands: (nodes) => nodes.map((node) => ({ restart: { node } })),
} satisfies Control;

export const HEAL = {
  id: 'heal',
  label: () => 'Heal all faults',
  commands: () => [{ heal: {} }],
} satisfies Control;

const SIMULATED = {
  begin: null,
  undo: HEAL,
  isLive: false,
  noun: 'fault',
  impairs: null,
  stopsNode: false,
} satisfies Partial<Fault>;

const OF_NETWORK = { ...SIMULATED, impairs: ['is impaired'] } satisfies Partial<Fault>;

const OF_DISK = {
  ...SIMULATED,
  undo: {
    id: 'repair-disk',
    label: (whom) => `Repair ${whom}`,
    commands: (nodes) => nodes.map((node) => ({ disk: { node, is: 'well' } })),
  },
  impairs: ['has a faulty disk', 'have faulty disks'],
} satisfies Partial<Fault>;

/** A node's menu has this order. */
export const FAULTS = {
  kill: {
    begin: {
      id: 'kill',
      label: (whom) => `Kill ${whom}`,
      title: restartTitle,
      applies: ({ state }) => state !== 'crashed' && state !== 'unknown',
      commands: (nodes) => nodes.map((node) => ({ crash: { node, disk: 'keep' } })),
    },
    undo: RESTART,
    isLive: true,
    noun: 'kill',
    caused: ['killed'],
    began: ['went down'],
    impairs: null,
    stopsNode: true,
  },
  pause: {
    ...SIMULATED,
    undo: {
      id: 'resume',
      label: (whom) => `Resume ${whom}`,
      applies: ({ state }) => state === 'paused',
      commands: (nodes) => nodes.map((node) => ({ resume: { node } })),
    },
    caused: ['paused'],
    began: ['stopped responding'],
    delays: true,
    stopsNode: true,
  },
  erase: {
    begin: {
      id: 'erase',
      label: () => 'Lose the disk',
      title: (node, it) => restartTitle(node, it) ?? `Kill ${node} and erase its disk`,
      applies: ({ state, isMoving }) => state !== 'unknown' && !isMoving,
      commands: (nodes) => nodes.map((node) => ({ crash: { node, disk: 'lose' } })),
    },
    undo: RESTART,
    isLive: true,
    noun: 'disk loss',
    caused: ['erased the disk of', 'erased the disks of'],
    began: ['lost its disk', 'lost their disks'],
    impairs: null,
    stopsNode: true,
  },
  restore: {
    ...SIMULATED,
    undo: RESTART,
    noun: 'kill',
    caused: ['restored an old backup on', 'restored old backups on'],
    began: ['fell back to a backup', 'fell back to backups'],
    stopsNode: true,
  },
  cut: {
    begin: {
      id: 'cut',
      label: () => 'Isolate',
      title: (node) => `Drop all messages to and from ${node}`,
      applies: ({ state, isIsolated, others = [] }) =>
        state === 'up' && !isIsolated && others.length > 0,
      commands: (nodes, { others = [] } = {}) => [{ cut: { from: [...nodes], to: [...others] } }],
    },
    undo: {
      id: 'reconnect',
      label: (whom) => (whom ? `Reconnect ${whom}` : 'Heal the network'),
      applies: ({ isOneSide }) => isOneSide,
      /** Without nodes, it ends every partition. */
      commands: (nodes) => [{ reconnect: nodes.length > 0 ? { nodes: [...nodes] } : {} }],
    },
    isLive: true,
    noun: 'partition',
    caused: ['partitioned the network'],
    began: ['split'],
    impairs: null,
    stopsNode: false,
  },
  slow: {
    ...SIMULATED,
    begin: {
      id: 'slow',
      label: () => 'Slow down',
      title: (_, condition) => `${slowdown(condition)} times`,
      applies: ({ state, isSlow }) => state === 'up' && !isSlow,
      commands: (nodes, ring) => nodes.map((node) => ({ slow: { node, factor: slowdown(ring) } })),
    },
    undo: {
      id: 'speed-up',
      label: (whom) => `Speed ${whom} up`,
      applies: ({ isSlow = false }) => isSlow,
      commands: (nodes) => nodes.map((node) => ({ slow: { node, factor: 1 } })),
    },
    caused: ['slowed down'],
    began: ['slowed down'],
    impairs: ['is slow', 'are slow'],
    delays: true,
  },
  skew: {
    ...SIMULATED,
    begin: {
      id: 'skew',
      label: () => 'Set its clock back',
      title: () => 'By one minute',
      applies: ({ state, isSkewed }) => state === 'up' && !isSkewed,
      commands: (nodes) => nodes.map((node) => ({ skew: { node, ms: -60_000 } })),
    },
    caused: ['moved the clock of', 'moved the clocks of'],
    began: ['got a wrong clock', 'got wrong clocks'],
  },
  'full-disk': {
    ...OF_DISK,
    undo: { ...OF_DISK.undo, label: () => 'Free the disk' },
    caused: ['filled the disk of', 'filled the disks of'],
    began: ['ran out of disk space'],
  },
  'failing-disk': {
    ...OF_DISK,
    caused: ['broke the disk of', 'broke the disks of'],
    began: ['got a failing disk', 'got failing disks'],
    stopsNode: true,
  },
  'slow-disk': {
    ...OF_DISK,
    caused: ['slowed the disk of', 'slowed the disks of'],
    began: ['got a slow disk', 'got slow disks'],
    delays: true,
  },
  clog: { ...SIMULATED, caused: ['clogged the network'], began: ['became clogged'], delays: true },
  message: {
    ...SIMULATED,
    caused: ['stopped a message'],
    began: ['stopped a message'],
    delays: true,
  },
  latency: {
    ...OF_NETWORK,
    caused: ['changed the network’s latency'],
    began: ['changed its latency'],
    impairs: ['has a different latency'],
    delays: true,
  },
  loss: {
    ...OF_NETWORK,
    caused: ['made the network lose messages'],
    began: ['began to lose messages'],
  },
  duplicates: {
    ...OF_NETWORK,
    caused: ['made the network duplicate messages'],
    began: ['began to duplicate messages'],
  },
  damage: {
    ...OF_NETWORK,
    caused: ['made the network damage messages'],
    began: ['began to damage messages'],
  },
} satisfies Record<FaultKind, Fault>;

type LiveControl = Extract<(typeof FAULTS)[FaultKind], { isLive: true }>['begin' | 'undo'];
type VerbOf<C> = C extends { commands(...all: never): (infer One)[] } ? keyof One : never;

/** The commands that a live ring must implement to begin and to end its faults. */
export type LiveFaultVerb = VerbOf<LiveControl>;

export const isFault = (kind: ActionKind): kind is FaultKind => kind in FAULTS;

export const faultOf = ({ kind }: Pick<RunAction, 'kind'>): Fault | undefined =>
  isFault(kind) ? FAULTS[kind] : undefined;

export const ALL_FAULTS: readonly Fault[] = Object.values(FAULTS);

/** Returns the controls of some faults that apply to a node, each once. */
export const controlsFor = (faults: readonly Fault[], node: NodeCondition): Control[] =>
  [...new Set(faults.flatMap(({ begin, undo }) => (begin ? [begin, undo] : undo)))].filter(
    (control) => control.applies?.(node),
  );
