/** For unit tests: random settings and commands for the shop. */

import type { Rng } from '../../shared/rng.ts';
import type { Snapshot } from '../engine/protocol';
import { type Config, SHOP, withPlacement } from './shop/scenario';

export const kill = (node: string, disk = 'keep') => ({ crash: { node, disk } });
export const restart = (node: string) => ({ restart: { node } });
export const traffic = (requests_per_second: number) => ({ traffic: { requests_per_second } });
export const HALVES = { cut: { from: [...'ABCDEF'], to: [...'GHIJKL'] } };
export const STOP = { shop: { carts: 120, requests_per_second: 0 } };

export function randomSettings(rng: Rng): Config {
  const n = 1 + rng.below(4);
  const isOn = () => rng.below(3) > 0;
  return {
    ...withPlacement(SHOP.config ?? {}, rng.below(3) === 0),
    ...{ n, r: 1 + rng.below(n), w: 1 + rng.below(n) },
    quorum: rng.pick(['sloppy', 'sloppy', 'strict', 'primaries']),
    versioning: rng.pick(['dotted', 'vector-clock', 'record-clock', 'last-write-wins']),
    coordination: rng.pick(['server', 'client']),
    failure_detection: rng.pick(['gossip', 'local']),
    read_repair: rng.pick([true, false, 'blocking']),
    hinted_handoff: isOn(),
    anti_entropy: isOn(),
    write_buffer: rng.pick([0, 0, 50]),
    profile: rng.pick(['paper', 'production']),
    load_shedding: isOn(),
  };
}

export const EAST_CUT_OFF = { cut: { from: [...'CFIL'], to: [...'ABDEGHJK'] } };

export function randomCommand(rng: Rng, { state, ring }: Snapshot): object {
  const names = Object.keys(state.nodes);
  const [node = 'A', ...others] = rng.shuffled(names);
  const down = names.find((name) => state.nodes[name]?.state === 'crashed') ?? node;
  // The oracles know the names up to N.
  const name = [...'MN'].find((one) => !names.includes(one));
  const join = { name, zone: rng.pick(ring.nodes)?.zone, via: node };
  return rng.pick([
    ...[traffic(rng.pick([0, 30, 70, 210]) ?? 0), name ? { join } : traffic(30)],
    ...[kill(node), kill(node, 'lose'), restart(down), restart(down), { heal: {} }, { heal: {} }],
    ...[{ reconnect: {} }, { reconnect: { nodes: [node] } }],
    ...[{ cut: { from: [node], to: others } }, { leave: { node } }, { pause: { node } }],
    ...[{ slow: { node, factor: 20 } }, { disk: { node, is: 'full' } }],
  ]) as object;
}
