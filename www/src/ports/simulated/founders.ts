/** The nodes with which a whiteboard begins. */

import type { ConfigForm, NodeForm } from '../../../shared/generated/scenario';
import type { ScenarioJson } from '../../state/content/scenarios';
import { NEW_WHITEBOARD } from '../../state/whiteboard-runs';
import { freeName } from '../../ui/names';

/** The simulator's default. */
const NODES = 6;

export const configOf = ({ config }: Pick<ScenarioJson, 'config'>): ConfigForm => config ?? {};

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

/** The usual six nodes have their usual positions. Any further one halves the widest range. */
export function newWhiteboard(size: number): ScenarioJson {
  const config = configOf(NEW_WHITEBOARD);
  const nodes = foundersOf(NEW_WHITEBOARD).slice(0, size);
  while (nodes.length < size) {
    const name = freeName(nodes.map((node) => node.name));
    nodes.push({ name, tokens: [middleOfWidestRange(nodes, config.hash_space ?? [])] });
  }
  const [n, r, w] = [config.n, config.r, config.w].map((quorum) => Math.min(quorum ?? 1, size));
  return { ...NEW_WHITEBOARD, config: { ...config, nodes, n, r, w } };
}
