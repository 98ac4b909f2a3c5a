/** The scenario of the busy shop that Explore opens on, and its nodes. */

import shop from '../../../content/shop.json' with { type: 'json' };
import type { NodeForm } from '../../../shared/generated/scenario';
import type { Command } from '../../engine/actions';
import type { ScenarioJson } from '../content/scenarios';

export type Config = NonNullable<ScenarioJson['config']>;

export type Entry = Command & { at_ms: number };

export const SHOP: ScenarioJson = shop;
/** Virtual milliseconds per second on screen. */
export const REAL_TIME = 1000;
/** A shop of more nodes has no room for them on the circle, and uses virtual nodes. */
export const ONE_TOKEN_MAX = 102;
/** Such a shop can grow to this size. A larger one is drawn as a crowd, without gossip or news. */
export const CIRCLE_MAX = 140;
/** A line of gossip stays in the picture for this long. */
export const LINE_MS = 1_600;
/** Whole degrees would space more nodes than these unevenly. */
const DEGREES_MAX = 24;
/** Requests a second: about a third more than the twelve nodes can serve. */
export const RUSH = 280;

export const isShop = ({ source }: { source: ScenarioJson }): boolean =>
  source.script?.some((entry) => 'shop' in entry) ?? false;

/** Returns what people call the run's keys. */
export const nounOf = (run: { source: ScenarioJson }): string => (isShop(run) ? 'cart' : 'key');

/** Tells the carts of a simulated or real shop from a visitor's own keys. */
export const isShopCart = (key: string): boolean => /^(demo-)?cart-\d+$/.test(key);

/** Returns the `away` that a scenario's shop is written with. */
export const awayOf = ({ script = [] }: ScenarioJson): number | undefined =>
  (script as Entry[]).find(({ shop }) => shop)?.shop?.away ?? undefined;

/**
 * Returns the zones in the `given` order, and then in that of their nodes. Returns none unless there
 * are several, all with names.
 */
export function zoneNames(
  nodes: readonly { zone?: string | null }[],
  given: readonly string[] = [],
): string[] {
  const names = [...new Set([...given, ...nodes.map(({ zone }) => zone ?? '')])];
  return names.length > 1 && !names.includes('') ? names : [];
}

/** Names nodes as the engine does: A to Z, then A1 to Z1. */
const nameOf = (node: number): string =>
  String.fromCharCode(65 + (node % 26)) + (Math.floor(node / 26) || '');

/**
 * Returns the shop's settings with virtual nodes, or with one token for each node. If their number
 * changes, the nodes take turns among the zones.
 */
export function withPlacement(
  config: Config,
  isVirtual: boolean,
  length = nodeCount(config),
): Config {
  const { nodes, hash_space, partitioning, ...others } = config;
  const listed: NodeForm[] = Array.isArray(nodes) ? nodes : [];
  const zones = zoneNames(listed);
  if (isVirtual && zones.length === 0) return { ...others, nodes: length };
  const positions = length > DEGREES_MAX ? 3600 : 360;
  const placed = Array.from({ length }, (_, i) => ({
    name: nameOf(i),
    ...(listed.length === length ? listed[i] : { zone: zones[i % zones.length] }),
    tokens: isVirtual ? undefined : [Math.round((positions * i) / length)],
  }));
  return { ...others, nodes: placed, ...(!isVirtual && { hash_space: [0, positions - 1] }) };
}

export const nodeCount = ({ nodes = shop.config.nodes }: Config): number =>
  Array.isArray(nodes) ? nodes.length : Number(nodes);
