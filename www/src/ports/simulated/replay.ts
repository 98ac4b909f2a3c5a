/** Replays a whiteboard's actions under other settings, and finds what comes out differently. */

import type { ConfigForm } from '../../../shared/generated/scenario';
import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { Batches, KeyView, Version, WorldState } from '../../engine/types';
import type { BoardValue } from '../../state/board-steps';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Difference, RequestEnd } from '../../state/ring-port';
import type { Session } from '../../state/session';
import { keysOf } from '../../state/stored-boards';
import { configOf } from './founders';

type Entry = Command & { at_ms: number };
type Engine = Pick<Session, 'ask'>;

/** A ring is at rest after this time, so a replay shortens longer waits to it. */
const IDLE_MAX_MS = 120_000;
/** Every request has its outcome this long after the board's moment, unless its timeout is longer. */
const SETTLING_MS = 5_000;

const requestIn = (entry: Command) => entry.put ?? entry.get ?? entry.delete;
const writeIn = (entry: Command) => entry.put ?? entry.delete;

/** Only a `hash_space` has positions, and an empty list of labels hides their numbers. */
function withLabelsFor(scenario: ScenarioJson, { hash_space }: ConfigForm): ScenarioJson {
  const { position_labels: labels, ...unlabelled } = scenario;
  if (hash_space)
    return configOf(scenario).hash_space ? scenario : { ...scenario, position_labels: {} };
  const hasPosition = (entry: Command): boolean => requestIn(entry)?.key_at !== undefined;
  if (
    Object.keys(labels ?? {}).length > 0 ||
    ((scenario.script ?? []) as Entry[]).some(hasPosition)
  )
    throw new Error('This board uses numbered positions, which only tokens in a hash_space have.');
  return unlabelled;
}

/**
 * Returns the board with other settings, and only the actions so far. Quorums above N are lowered,
 * and those that an earlier N has lowered return.
 */
export function withSettings(
  board: BoardValue,
  settings: Pick<ScenarioJson, 'seed'> & { config: ConfigForm & Record<'n' | 'r' | 'w', number> },
): BoardValue {
  const { scenario, choices } = structuredClone(board);
  const { n } = settings.config;
  const lowered: Record<string, number> = {};
  const fitted = (name: string, size: number): number => {
    const wanted = choices.lowered?.[name] ?? size;
    if (wanted > n) lowered[name] = wanted;
    return Math.min(wanted, n);
  };
  let previous_ms = 0;
  let skipped_ms = 0;
  const timeOf = (at_ms: number): number => {
    skipped_ms += Math.max(0, Math.floor(at_ms - previous_ms - IDLE_MAX_MS));
    previous_ms = at_ms;
    return at_ms - skipped_ms;
  };
  const script = ((scenario.script ?? []) as Entry[])
    .filter(({ at_ms }) => at_ms <= board.at_ms + ROUNDING_MS)
    .sort((one, other) => one.at_ms - other.at_ms);
  for (const entry of script) {
    const request: { as?: string | null; r?: number | null; w?: number | null } =
      requestIn(entry) ?? {};
    if (request.r) request.r = fitted(`${request.as} r`, request.r);
    if (request.w) request.w = fitted(`${request.as} w`, request.w);
    if (entry.join && !settings.config.hash_space) delete entry.join.tokens;
    entry.at_ms = timeOf(entry.at_ms);
  }
  const config = {
    ...settings.config,
    r: fitted('r', settings.config.r),
    w: fitted('w', settings.config.w),
  };
  return {
    ...board,
    scenario: { ...withLabelsFor(scenario, config), ...settings, config, script },
    at_ms: timeOf(board.at_ms) + ROUNDING_MS,
    choices: { ...choices, lowered },
  };
}

/** Corrects the first write whose context had not succeeded in time. Returns nothing if none needs it. */
function withUsableContext(
  original: readonly Entry[],
  ops: WorldState['ops'],
): Entry[] | undefined {
  for (const [i, entry] of original.entries()) {
    const isUsable = (id: string): boolean => {
      const { outcome, started_ms = 0, latency_ms = 0 } = ops[id] ?? {};
      return outcome === 'ok' && started_ms + latency_ms <= entry.at_ms + ROUNDING_MS;
    };
    const { context, client, key } = writeIn(entry) ?? {};
    if (!context || isUsable(context)) continue;
    const source = original
      .slice(0, i)
      .map(requestIn)
      .findLast((one) => one?.as && one.client === client && one.key === key && isUsable(one.as));
    const corrected = structuredClone(entry);
    Object.assign(writeIn(corrected) ?? {}, { context: source?.as ?? undefined });
    return original.with(i, corrected);
  }
  return undefined;
}

interface Result {
  ops: WorldState['ops'];
  values: Map<string, string[]>;
  /** The value of each key that some node stores. It is empty if only a hint has the key. */
  stored: Map<string, string[]>;
  batches: Batches;
}

function storedIn({ nodes }: WorldState): Result['stored'] {
  const all = Object.values(nodes);
  const hinted = all.flatMap(({ hints }) => hints.map(({ key }) => [key, []] as const));
  const held = all.flatMap(({ keys }) => Object.entries(keys));
  return new Map([...hinted, ...held].map(([key, versions]) => [key, valuesOf(versions)]));
}

const valuesOf = (versions: readonly Version[] = []): string[] =>
  versions
    .flatMap(({ value, deleted }) => (deleted || typeof value !== 'string' ? [] : value))
    .sort();

async function resultOf(engine: Engine, { scenario, at_ms }: BoardValue): Promise<Result> {
  const script = (scenario.script ?? []).filter((entry) => entry.at_ms <= at_ms + ROUNDING_MS);
  const keys = keysOf({ script });
  const end_ms = Math.min(Number(scenario.until_ms), at_ms + SETTLING_MS);
  const questions = [
    ['seek', end_ms],
    ['glance'],
    ['batches'],
    ...keys.map((key) => ['key', key] as const),
  ] as const;
  const trial = { scenario: JSON.stringify({ ...scenario, script }), questions };
  const [, state, batches, ...views] = await engine.ask('trial', trial);
  const values = new Map(
    (views as KeyView[]).map((view, i) => [keys[i] ?? '', valuesOf(view.alive)]),
  );
  const { ops } = state as WorldState;
  return { ops, values, stored: storedIn(state as WorldState), batches: batches as Batches };
}

/** Compares how many of the added keys' writes have failed, and which of those keys exist. */
function differencesOfFills(before: Result, after: Result): Difference[] {
  const fills = after.batches.fills.map(({ from, to, failed }, i): Difference => {
    const earlier = before.batches.fills[i]?.failed;
    const action = { fill: { from, to } };
    return {
      is: 'request',
      action,
      before: { outcome: 'ok', failed: earlier },
      after: { outcome: 'ok', failed },
    };
  });
  const keys = [...new Set([...before.stored.keys(), ...after.stored.keys()])]
    .filter((key) => !after.values.has(key) && before.stored.has(key) !== after.stored.has(key))
    .map(
      (key): Difference => ({
        is: 'key',
        key,
        before: before.stored.get(key) ?? [],
        after: after.stored.get(key) ?? [],
      }),
    );
  return [...fills, ...keys];
}

function differencesOf(script: readonly Entry[], before: Result, after: Result): Difference[] {
  const requests = script.flatMap((action): Difference | [] => {
    const id = requestIn(action)?.as ?? '';
    const endIn = ({ ops }: Result): RequestEnd => {
      const { outcome = 'pending', versions } = ops[id] ?? {};
      return { outcome, values: action.get && outcome === 'ok' ? valuesOf(versions) : undefined };
    };
    return { is: 'request', action, before: endIn(before), after: endIn(after) };
  });
  const keys = [...after.values].map(
    ([key, values]): Difference => ({
      is: 'key',
      key,
      before: before.values.get(key) ?? [],
      after: values,
    }),
  );
  return [...requests, ...keys, ...differencesOfFills(before, after)].filter(
    (it) => JSON.stringify(it.before) !== JSON.stringify(it.after),
  );
}

/**
 * Runs both boards. A request may fail under the new settings, and the engine rejects a write that
 * needs its context, so such a write gets its client's latest usable one. Throws if the settings are
 * invalid.
 */
export async function replayed(
  engine: Engine,
  before: BoardValue,
  changed: BoardValue,
): Promise<{ board: BoardValue; differences: Difference[] }> {
  let board = changed;
  let result = await resultOf(engine, board);
  for (let left = board.scenario.script?.length ?? 0; left > 0; left--) {
    const script = withUsableContext(board.scenario.script as Entry[], result.ops);
    if (!script) break;
    board = { ...board, scenario: { ...board.scenario, script } };
    result = await resultOf(engine, board);
  }
  const script = board.scenario.script as Entry[];
  return { board, differences: differencesOf(script, await resultOf(engine, before), result) };
}
