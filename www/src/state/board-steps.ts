/**
 * The steps of a whiteboard's Undo and Redo. Each is a whole board. They are plain data that is
 * stored with the place, and boards whose scripts begin alike share one scenario.
 */

import { type Command, ROUNDING_MS } from '../engine/actions';
import { type BoardFile, type Choices, cardsOf, choicesIn } from './board-value';
import type { ScenarioJson } from './content/scenarios';
import type { StoredAs } from './stored-boards';
import type { UiState } from './ui-state';

/** One token for each node, evenly spaced or at random, or so many at random. */
export const TOKEN_CHOICES = ['even', 'random', 8, 64] as const;

export type TokenChoice = (typeof TOKEN_CHOICES)[number];

/** What a step changes. `other` is a change by the editor, a script or the timeline. */
export type Change =
  | { is: 'action'; actions: Command[] }
  | { is: 'quorum'; name: 'r' | 'w'; size: number }
  | { is: 'n'; n: number }
  | { is: 'tokens'; choice: TokenChoice }
  | { is: 'settings' | 'start-over' | 'other' };

export interface BoardValue {
  scenario: ScenarioJson;
  at_ms: number;
  choices: Choices;
  /** The selected key. */
  key: string;
}

export interface Step extends BoardValue {
  change: Change;
  /** Only Start over leads to another stored board. Null for one that is not stored. */
  storedAs?: StoredAs | null;
}

/** `scenario` and `choices` are indices, and `length` is that of the script. */
type PackedStep = Omit<Step, 'scenario' | 'choices'> &
  Record<'scenario' | 'length' | 'choices', number>;

interface Packed {
  undo: PackedStep[];
  redo: PackedStep[];
  scenarios: ScenarioJson[];
  choices: string[];
}

export type Direction = 'undo' | 'redo';

export const STEPS_MAX = 1000;
/** The oldest steps go beyond this size, so that the place still fits into the tab's storage. */
const CHARACTERS_MAX = 1_000_000;
/** The engine stamps a command this long after the present. */
const NANOSECOND_MS = ROUNDING_MS / 10;

export const lengthOf = ({ script = [] }: ScenarioJson): number => script.length;

const upTo = (scenario: ScenarioJson, length: number): ScenarioJson => ({
  ...scenario,
  script: (scenario.script ?? []).slice(0, length),
});

/** Whether two scenarios have the same ring, and the same first entries. */
export const beginAlike = (one: ScenarioJson, other: ScenarioJson, length: number): boolean =>
  JSON.stringify(upTo(one, length)) === JSON.stringify(upTo(other, length));

export class BoardSteps {
  readonly #packed: Packed;

  /** Continues the steps of the open place. */
  constructor({ asked }: Pick<UiState, 'asked'>) {
    asked.steps ??= { undo: [], redo: [], scenarios: [], choices: [] } satisfies Packed;
    this.#packed = asked.steps as Packed;
  }

  has(direction: Direction): boolean {
    return this.#packed[direction].length > 0;
  }

  /** Returns the next step in a direction, or with `depth` 0 the furthest one. */
  peek(direction: Direction, depth = -1): Step | undefined {
    const packed = this.#packed[direction].at(depth);
    if (!packed) return undefined;
    const { length, ...step } = packed;
    const scenario = upTo(this.#packed.scenarios[step.scenario] as ScenarioJson, length);
    return { ...step, scenario, choices: JSON.parse(this.#packed.choices[step.choices] ?? '') };
  }

  drop(direction: Direction, count = 1): void {
    this.#packed[direction].splice(-count);
  }

  push(direction: Direction, step: Step): void {
    const { scenarios, choices } = this.#packed;
    const length = lengthOf(step.scenario);
    const isAlike = (other: ScenarioJson): boolean =>
      beginAlike(step.scenario, other, Math.min(length, lengthOf(other)));
    let scenario = scenarios.findLastIndex(isAlike);
    if (scenario < 0) scenario = scenarios.length;
    if (length >= (scenarios[scenario]?.script?.length ?? 0)) scenarios[scenario] = step.scenario;
    const text = JSON.stringify(step.choices);
    if (!choices.includes(text)) choices.push(text);
    this.#packed[direction].push({ ...step, scenario, length, choices: choices.indexOf(text) });
  }

  /** Drops what no step uses, and the oldest steps beyond the limits. */
  trim(): void {
    const packed = this.#packed;
    packed.undo = packed.undo.slice(-STEPS_MAX);
    do {
      const steps = [...packed.undo, ...packed.redo];
      packed.scenarios = used(packed.scenarios, steps, 'scenario');
      packed.choices = used(packed.choices, steps, 'choices');
    } while (
      JSON.stringify(packed).length > CHARACTERS_MAX &&
      packed.undo.splice(0, packed.undo.length >> 2).length > 0
    );
  }

  /** Adds a step for each gesture of a board that comes without any, such as from a link. */
  derive(board: BoardValue, gestures?: readonly number[] | null): void {
    const script = board.scenario.script ?? [];
    const starts = [...script.keys()].filter((i) => i === 0 || (gestures?.includes(i) ?? true));
    const packed = this.#packed;
    packed.scenarios = [board.scenario];
    packed.choices = [JSON.stringify(board.choices)];
    packed.undo = starts.map((length, i): PackedStep => {
      const at_ms = script[length]?.at_ms ?? 0;
      const actions = script.slice(length, starts[i + 1]) as Command[];
      return {
        ...{ scenario: 0, choices: 0, length, key: board.key },
        at_ms: Math.min(
          board.at_ms,
          Math.max(at_ms - NANOSECOND_MS, script[length - 1]?.at_ms ?? 0),
        ),
        change: changeBy(actions),
      };
    });
  }

  /** Returns the entries at which the gestures of the present script begin. */
  gestures(length: number): number[] {
    const starts: number[] = [];
    let end = length;
    for (const step of this.#packed.undo.toReversed()) {
      if (step.change.is === 'start-over') break;
      if (step.length >= end) continue;
      end = step.length;
      starts.push(end);
    }
    return [...Array(end).keys(), ...starts.reverse()];
  }
}

/** Returns the items that the steps use, and gives the steps their new indices. */
function used<T>(items: readonly T[], steps: PackedStep[], field: 'scenario' | 'choices'): T[] {
  const indices = new Map<number, number>();
  for (const step of steps) {
    const index = indices.get(step[field]) ?? indices.size;
    indices.set(step[field], index);
    step[field] = index;
  }
  return [...indices.keys()].map((index) => items[index] as T);
}

/** A step only names its actions, so it needs neither their values nor the read before a delete. */
export function changeBy(actions: readonly Command[]): Change {
  const named = actions.filter((action) => !action.get || actions.length === 1);
  const brief = (action: Command): Command =>
    action.put ? { put: { ...action.put, value: '', metadata: undefined } } : action;
  return { is: 'action', actions: named.map(brief) };
}

/** Returns the open whiteboard as a link and a file have it: without earlier settings and Redo. */
export function fileOf(ui: Pick<UiState, 'asked'>, value: BoardValue): BoardFile {
  const { scenario, at_ms, choices, key } = value;
  const gestures = new BoardSteps(ui).gestures(lengthOf(scenario));
  const { r, w } = choices;
  return { ...scenario, board: { at_ms, r, w, key, cards: cardsOf(choices), gestures } };
}

export function valueOfFile({ board, ...scenario }: BoardFile): BoardValue {
  return { scenario, at_ms: board.at_ms, choices: choicesIn(board), key: board.key ?? '' };
}
