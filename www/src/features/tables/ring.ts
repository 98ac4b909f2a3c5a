/** Nodes and the parts of the hash space they own. */

import type { TemplateResult } from 'lit';
import type { App } from '../../state/app';
import type { Named } from '../../ui/membership-table';
import { stateWord } from '../../ui/names';
import { listOf, ROWS_MAX, table } from '../../ui/table';

type Deps = Pick<App, 'run'>;

const HEADS = ['Node', 'State', 'Partitions', 'Keys', 'Hints held', 'Suspected by'];
/** As many partitions as anybody would read out. */
const PARTITIONS_MAX = 128;

export function ringTable(app: Deps): TemplateResult {
  const ring = app.run.snap?.ring;
  const nodes = ring?.nodes ?? [];
  const owned = new Map<number, number[]>();
  ring?.owners.forEach((owner, partition) => {
    if (owner !== null) owned.set(owner, [...(owned.get(owner) ?? []), partition]);
  });
  const states = Object.entries(app.run.snap?.state.nodes ?? {});
  const row = (i: number) => {
    const mine = owned.get(i) ?? [];
    const name = app.run.nodeName(i);
    const by = suspectedBy(app, states, i);
    const few = (ring?.partitions ?? 0) <= PARTITIONS_MAX;
    return [
      name,
      stateOf(app, i),
      few ? `${mine.length}: ${mine.join(', ')}` : mine.length,
      app.run.frame.nodeKeys(i),
      hintsOf(app, name),
      by,
    ];
  };
  const rows = nodes.slice(0, ROWS_MAX).map((_, i) => row(i));
  const parts = ring ? `, ${ring.partitions} partitions clockwise from the top` : '';
  return table(`Ring, ${nodes.length} nodes${parts}`, HEADS, rows, nodes.length);
}

function stateOf(app: Deps, i: number): string {
  const parts: string[] = [stateWord(app.run.frame.nodeState(i))];
  if (app.run.frame.nodeSlow(i) > 1) parts.push(`slow ×${app.run.frame.nodeSlow(i)}`);
  if (app.run.frame.nodeDiskLost(i)) parts.push('disk lost');
  return parts.join(', ');
}

/** By whom; in a large ring, where that is not told, by how many of all the others. */
function suspectedBy(app: Deps, states: readonly Named[], i: number): string {
  const name = app.run.nodeName(i);
  if (states.every(([, { suspects }]) => suspects))
    return listOf(states.filter(([, { suspects }]) => suspects?.includes(name)).map(([by]) => by));
  const about = app.run.snap?.beliefs?.find((belief) => belief.about === i);
  const isDown = stateWord(app.run.frame.nodeState(i)) === 'crashed';
  if (!about) return isDown ? 'all others' : listOf([]);
  const many = isDown ? about.others - about.wrong : about.wrong;
  return `${many} of ${about.others}`;
}

function hintsOf(app: Deps, name: string): string {
  const hints = app.run.snap?.state.nodes[name]?.hints ?? [];
  const owners = new Map<string, number>();
  for (const hint of hints) owners.set(hint.for, (owners.get(hint.for) ?? 0) + 1);
  return listOf(
    [...owners].map(([owner, count]) => `${count} for ${owner}`),
    'none',
  );
}
