/** Rewrites a scenario for another N or another number of nodes. */

import type { ConfigForm, NodeForm } from '../../../shared/generated/scenario';
import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { RunSettings, WorldState } from '../../engine/types';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Shape } from '../../state/ring-port';
import { NEW_WHITEBOARD } from '../../state/whiteboard-runs';
import { freeName } from '../../ui/names';

export type Entry = Command & { at_ms: number };

interface Moment {
  scenario: ScenarioJson;
  at_ms: number;
}

/** The simulator's default. */
const NODES = 6;
/** A ring is at rest after this time, so a replay shortens longer waits to it. */
const IDLE_MAX_MS = 120_000;

const configOf = ({ config }: ScenarioJson): ConfigForm => config ?? {};
const requestIn = (entry: Command) => entry.put ?? entry.get ?? entry.delete;
const writeIn = (entry: Command) => entry.put ?? entry.delete;

/** Returns the nodes with which a scenario's ring begins. */
export function foundersOf(scenario: ScenarioJson): NodeForm[] {
  const nodes = configOf(scenario).nodes ?? NODES;
  if (typeof nodes !== 'number') return nodes.filter(({ member }) => member !== false);
  const names: string[] = [];
  while (names.length < nodes) names.push(freeName(names));
  return names.map((name) => ({ name }));
}

function middleOfWidestRange(nodes: readonly NodeForm[], [low = 0, high = 0]: number[]): number {
  const size = high - low + 1;
  const tokens = nodes.flatMap((node) => node.tokens ?? []).sort((one, other) => one - other);
  const ranges = tokens.map((from, i) => ({
    from,
    width: (tokens[i + 1] ?? (tokens[0] ?? low) + size) - from,
  }));
  const { from, width } = ranges.reduce((widest, one) => (one.width > widest.width ? one : widest));
  return low + ((from - low + Math.floor(width / 2)) % size);
}

/** A whiteboard's own first nodes return to their positions. Any other halves the widest range. */
export function resized(scenario: ScenarioJson, size: number): NodeForm[] {
  const { hash_space } = configOf(scenario);
  const founders = foundersOf(scenario);
  const usual = foundersOf(NEW_WHITEBOARD);
  const isUsual = JSON.stringify(founders) === JSON.stringify(usual.slice(0, founders.length));
  const nodes = (isUsual ? usual : founders).slice(0, size);
  while (nodes.length < size) {
    const name = freeName(nodes.map((node) => node.name));
    const { zone } = founders[nodes.length % founders.length] ?? {};
    const tokens = hash_space ? [middleOfWidestRange(nodes, hash_space)] : undefined;
    nodes.push({ name, zone, tokens });
  }
  return nodes;
}

/** Returns the entry for a ring of just these nodes, or nothing if it needs another node. */
function onNodes(entry: Entry, names: readonly string[], former: readonly string[]) {
  const isMember = (name: string): boolean => names.includes(name);
  const { at_ms, cut, join, leave, reconnect } = entry;
  if (join || leave) return undefined;
  if (cut) {
    const from = cut.from.filter(isMember);
    const to = cut.to.filter(isMember);
    // A new node must take a side, or it would connect the two.
    const isWhole = former.every((name) => cut.from.includes(name) || cut.to.includes(name));
    const larger = from.length > to.length ? from : to;
    if (isWhole) larger.push(...names.filter((name) => !from.includes(name) && !to.includes(name)));
    return from.length > 0 && to.length > 0 ? { at_ms, cut: { ...cut, from, to } } : undefined;
  }
  if (reconnect?.nodes) {
    const nodes = reconnect.nodes.filter(isMember);
    return nodes.length > 0 ? { at_ms, reconnect: { ...reconnect, nodes } } : undefined;
  }
  const named = Object.values(entry).flatMap((form) => {
    const { node, via, key_for, from, to } = Object(form) as Record<string, string | string[]>;
    return [node, via, key_for, from, to].flat().filter((name) => typeof name === 'string');
  });
  return named.every(isMember) ? entry : undefined;
}

function lowerQuorums(entry: Entry, n: number): void {
  const request: { r?: number | null; w?: number | null } = requestIn(entry) ?? {};
  if (request.r) request.r = Math.min(request.r, n);
  if (request.w) request.w = Math.min(request.w, n);
}

/** Gives a write the context of its client's latest usable request for the key, if there is one. */
function replaceContext(
  entry: Entry,
  earlier: readonly Entry[],
  isUsable: (id: string) => boolean,
) {
  const write = writeIn(entry);
  if (!write) return;
  const source = earlier
    .map(requestIn)
    .findLast(
      (one) => one?.as && one.client === write.client && one.key === write.key && isUsable(one.as),
    );
  write.context = source?.as ?? undefined;
}

/** Returns the scenario on the new ring, the time that matches the present, and the omitted actions. */
export function reshaped(
  before: Moment,
  settings: Pick<RunSettings, 'n' | 'r' | 'w'>,
  shape: Shape,
): Moment & { leftOut: Command[] } {
  const scenario = structuredClone(before.scenario);
  const former = foundersOf(scenario).map(({ name }) => name);
  const nodes = 'nodes' in shape ? resized(scenario, shape.nodes) : undefined;
  const names = nodes?.map(({ name }) => name);
  const n = 'n' in shape ? shape.n : Math.min(settings.n, shape.nodes);
  const quorums = { n, r: Math.min(settings.r, n), w: Math.min(settings.w, n) };
  const script: Entry[] = [];
  const leftOut: Command[] = [];
  let previous_ms = 0;
  let skipped_ms = 0;
  const timeOf = (at_ms: number): number => {
    skipped_ms += Math.max(0, Math.floor(at_ms - previous_ms - IDLE_MAX_MS));
    previous_ms = at_ms;
    return at_ms - skipped_ms;
  };
  for (const original of (scenario.script ?? []) as Entry[]) {
    const at_ms = timeOf(original.at_ms);
    const entry: Entry | undefined = names ? onNodes(original, names, former) : original;
    if (!entry) {
      leftOut.push(original);
      continue;
    }
    lowerQuorums(entry, n);
    const context = writeIn(entry)?.context;
    if (context && leftOut.some((one) => requestIn(one)?.as === context))
      replaceContext(entry, script, () => true);
    script.push({ ...entry, at_ms });
  }
  const config = { ...scenario.config, ...quorums, ...(nodes && { nodes }) };
  const at_ms = timeOf(before.at_ms) + ROUNDING_MS;
  return { scenario: { ...scenario, config, script }, at_ms, leftOut };
}

/** Corrects the first write whose context had not succeeded in time. Returns nothing if none needs it. */
export function withUsableContext(
  original: readonly Entry[],
  ops: WorldState['ops'],
): Entry[] | undefined {
  const script = structuredClone(original) as Entry[];
  for (const [i, entry] of script.entries()) {
    const isUsable = (id: string): boolean => {
      const { outcome, started_ms = 0, latency_ms = 0 } = ops[id] ?? {};
      return outcome === 'ok' && started_ms + latency_ms <= entry.at_ms + ROUNDING_MS;
    };
    const context = writeIn(entry)?.context;
    if (!context || isUsable(context)) continue;
    replaceContext(entry, script.slice(0, i), isUsable);
    return script;
  }
  return undefined;
}
