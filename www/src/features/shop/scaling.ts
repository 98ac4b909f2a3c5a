/** The commands that add a node to each data centre, and that remove such nodes again. */

import type { Command } from '../../engine/actions';
import { hasLeft } from '../../engine/members';
import type { RingNode } from '../../engine/types';
import type { ShopSituation } from '../../state/shop/situation';
import { count } from '../../state/text';
import { freeName } from '../../ui/names';

export interface Scaling {
  label: string;
  commands: Command[];
  /** Why the shop has no such plan now. Empty if it has. The ring may still object to it. */
  obstacle: string;
}

type Shop = Pick<ShopSituation, 'ring' | 'running' | 'actions' | 'report' | 'room'>;

/** Enough for twice a rush. */
const ADDED_MAX = 36;

/** Returns each zone's members, those of them that have joined, and its removed nodes. */
function groupsOf({ ring, actions }: Shop) {
  const joined = new Set(actions.flatMap(({ kind, nodes }) => (kind === 'join' ? nodes : [])));
  return [...new Set(ring.nodes.map(({ zone }) => zone))].map((zone) => {
    const all = ring.nodes.filter((node) => node.zone === zone);
    const members = all.filter(({ name }) => !hasLeft(ring, name));
    const added = members.filter(({ name }) => joined.has(name));
    return { zone, members, added, removed: all.filter((node) => !members.includes(node)) };
  });
}

/**
 * Among the widest ranges, finds the one with the most carts. Returns its node, and a free position
 * in its middle. A zone has one replica of each cart, so only its own tokens bound the ranges.
 */
function busiestRange({ ring, report }: Shop, members: readonly RingNode[], taken: Set<number>) {
  if (!ring.hash_space) return undefined;
  const { low, high, start } = ring.hash_space;
  const size = high - low + 1;
  const wrap = (distance: number) => ((distance % size) + size) % size;
  const carts = report.keys.map(({ angle }) => low + (angle - start) * size);
  const ends = members
    .flatMap((node) => (node.tokens ?? []).map((end) => ({ node, end })))
    .sort((one, other) => one.end - other.end);
  const ranges = ends.map(({ node, end }, i) => {
    const width = wrap(end - (ends.at(i - 1)?.end ?? end)) || size;
    return { node, end, width, carts: carts.filter((cart) => wrap(end - cart) < width).length };
  });
  const [busiest] = ranges.sort((one, other) => other.width - one.width || other.carts - one.carts);
  for (let back = (busiest?.width ?? 0) >> 1; busiest && back > 0; back--) {
    const token = low + wrap(busiest.end - back - low);
    if (!taken.has(token)) return { node: busiest.node, token };
  }
  return undefined;
}

export function growth(shop: Shop): Scaling {
  const { ring } = shop;
  const groups = groupsOf(shop).filter(({ members }) => members.length > 0);
  const names = ring.nodes.map(({ name }) => name);
  const taken = new Set(ring.nodes.flatMap(({ tokens = [] }) => tokens));
  const commands = groups.map(({ zone, members, removed: [former] }): Command => {
    const range = busiestRange(shop, members, taken);
    const running = members.filter(({ index }) => shop.running.includes(index));
    // The node that gives carts up is to hear of the join like any other.
    const via = (running.findLast((node) => node !== range?.node) ?? running[0])?.name;
    // A removed node keeps its place in the picture, so it is the first to return.
    if (former) return { join: { name: former.name, via } };
    const name = freeName(names);
    names.push(name);
    if (range) taken.add(range.token);
    return { join: { name, via, zone: zone || undefined, tokens: range && [range.token] } };
  });
  const obstacle =
    (commands.some(({ join }) => !join?.via) && 'Restart a node in each data centre first.') ||
    (shop.room === undefined &&
      groups.flatMap(({ added }) => added).length >= ADDED_MAX &&
      `This button adds up to ${ADDED_MAX} nodes. The settings allow a larger ring.`) ||
    '';
  return { label: `Add ${count(commands.length, 'node')}`, commands, obstacle };
}

export function shrinkage(shop: Shop): Scaling {
  const groups = groupsOf(shop);
  const commands = groups.flatMap(({ added }) =>
    added.slice(-1).map(({ name }): Command => ({ leave: { node: name } })),
  );
  const obstacle =
    commands.length > 0 ? '' : 'This removes added nodes. To remove another, click it on the ring.';
  return { label: `Remove ${commands.length || groups.length}`, commands, obstacle };
}
