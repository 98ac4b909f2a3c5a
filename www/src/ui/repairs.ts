/** What the page offers to end a fault, or to finish a recovery that nothing enabled will. */

import type { Command } from '../engine/actions';
import type { RingHealth } from '../engine/types';
import type { App } from '../state/app';
import { hasLeft } from '../state/members';
import { shoppersOf } from '../state/shop/traffic';
import { replay } from '../state/shop-runs';
import { asZones, reconnections, zonesOf } from '../state/zones';
import type { Offer } from './health-panel';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'playback' | 'guide'>;

/** A node with such a disk restarts only when the disk is repaired. */
const FAILING_DISK = 3;

export function offersFor(app: Deps, { status, outstanding }: RingHealth): Offer[] {
  const { run, ui, actions, guide } = app;
  const ring = run.snap?.ring;
  // A lesson and a class's presenter decide for themselves what happens next.
  if (status !== 'degraded' || !ring || guide.isLesson || ui.room?.title) return [];
  const { down, full, is_partitioned, need_handoff, need_anti_entropy } = outstanding;
  const command = (label: string, ...entries: Command[]): Offer => ({
    label,
    act: () => actions.actAtOnce(entries),
  });
  const enable = (label: string, setting: string): Offer => ({
    label: `Replay with ${label}`,
    act: () => ui.guard(replay(app, { ...run.source.config, [setting]: true })),
  });
  const revival = (node: string): Command => {
    if (run.snap?.state.nodes[node]?.state === 'paused') return { resume: { node } };
    const isFailing = run.frame.nodeDisk(run.nodeIndex(node)) === FAILING_DISK;
    return isFailing ? { disk: { node, is: 'well' } } : { restart: { node } };
  };
  const [node] = down;
  const offers: Offer[] = [];
  const all = down.length === 2 ? 'both' : `all ${down.length}`;
  const zones = shoppersOf(run.actions) ? zonesOf(ring) : [];
  const dark = asZones(zones, down);
  const restartAll = dark.length === 1 ? `Switch ${dark[0]} on` : `Restart ${all}`;
  if (down.length > 1) offers.push(command(restartAll, ...down.map(revival)));
  else if (node !== undefined) {
    offers.push(
      command(`${'resume' in revival(node) ? 'Resume' : 'Restart'} ${node}`, revival(node)),
    );
    if (ring.nodes.some(({ name }) => name !== node && !hasLeft(ring, name))) {
      offers.push(command(`Remove ${node} for good`, { leave: { node } }));
    }
  }
  if (is_partitioned) {
    const zone = zones.find(({ name }) => reconnections(ring, name).length === ring.cuts.length);
    // Clogged links and a total loss of messages also divide a ring.
    const offer =
      ring.cuts.length > 0
        ? command(zone ? `Reconnect ${zone.name}` : 'Heal the network', { reconnect: {} })
        : command('Heal all faults', { heal: {} });
    // The first offer undoes the latest fault.
    if (run.snap?.faults.at(-1)?.kind === 'cut') offers.unshift(offer);
    else offers.push(offer);
  }
  if (offers.length > 0) return offers;
  const repairs = full.map((name): Command => ({ disk: { node: name, is: 'well' } }));
  if (repairs.length > 0) offers.push(command('Free the disk', ...repairs));
  if (need_handoff > 0) offers.push(enable('hinted handoff', 'hinted_handoff'));
  if (need_anti_entropy > 0) offers.push(enable('anti-entropy', 'anti_entropy'));
  const removed = ring.nodes.filter(
    ({ name }) => hasLeft(ring, name) && run.snap?.state.nodes[name]?.state === 'crashed',
  );
  if (offers.length === 0 && outstanding.missing_members === 0 && removed.length > 0) {
    offers.push(command('Restart the removed nodes', ...removed.map(({ name }) => revival(name))));
  }
  return offers;
}
