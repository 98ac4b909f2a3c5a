/** Chooses the things to try by what a ring can do, and adapts them where it can do less or more. */

import type { Abilities } from '../../state/ring-port';
import type { ShopSituation } from '../../state/shop/situation';
import { count } from '../../state/text';
import { hasLostDisk, memberCount } from '../../ui/shop/health-words';
import type { Pictures } from '../../ui/shop/shop-page';
import { EVERY_TENTH } from './every-tenth';
import { LIVE_WRITE } from './live-write';
import { NEVER_RETURNS } from './never-returns';
import { growth } from './scaling';
import { SILENT_FAILURE } from './silent-failure';
import {
  CUT_OFF_ZONE,
  costOfFault,
  KILL,
  LOSE_CART,
  LOSE_DISK,
  LOSE_ZONE,
  only,
  SERVE_RUSH,
  SPLIT,
  type Task,
} from './tasks';
import { costText } from './words';

/** Where no window can open, the data centre is switched off as in the simulator. */
const CLOSE_ZONE: Task = {
  ...LOSE_ZONE,
  title: 'Close a data centre',
  powerCut: ({ powerCuts }) => powerCuts?.window,
};

const STOP_SERVER: Task = {
  ...LOSE_ZONE,
  title: 'Stop the server',
  powerCut: ({ powerCuts }) => powerCuts?.server,
  remedy: 'Now start the server again.',
  isBegun: (situation) => only(situation, ({ kind }) => kind === 'pause').length > 1,
  result: (situation) => (situation.running.length > 0 ? costOfFault(situation) : ''),
};

const ADD_NODES: Task = {
  title: 'Add nodes',
  invitation: (situation) => ({
    text: 'If new nodes join and take over some of the carts, will shoppers notice?',
    label: 'Grow the ring',
    commands: () => growth(situation).commands,
  }),
  isBegun: (situation) => only(situation, ({ kind }) => kind === 'join').length > 0,
  result(situation) {
    const { health, outcomes } = situation.report;
    if (health.status !== 'healthy' || outcomes.changes.acknowledged === 0) return '';
    return `The ring grew to ${count(memberCount(situation), 'node')}. ${costText(outcomes)}`;
  },
};

/** With few replicas, the disk takes writes with it, and no later task would show that. */
const LOSE_ANY_DISK: Task = {
  ...LOSE_DISK,
  isBegun: (situation) => hasLostDisk(situation),
  result: (situation) => (LOSE_CART.isBegun(situation) ? LOSE_CART : LOSE_DISK).result(situation),
};

export function tasksFor(
  situation: ShopSituation,
  can: Abilities,
  pictures?: Pictures,
): readonly Task[] {
  const { zones = [], powerCuts, room = 0, refusingFaults = [] } = situation;
  const mayKill = refusingFaults.length < Math.max(1, memberCount(situation));
  const mayGrow = room >= Math.max(1, zones.length) || ADD_NODES.isBegun(situation);
  const ofWholeRing =
    zones.length > 1 ? [powerCuts ? CLOSE_ZONE : LOSE_ZONE, CUT_OFF_ZONE] : [SPLIT];
  // A removal needs a replica that survives, and a member that can take the dead node's place.
  const hasSpare = situation.n > 1 && memberCount(situation) > situation.n;
  const ofAbsence = hasSpare ? [NEVER_RETURNS] : [];
  // Only a run that can be rewound invites a loss.
  const ofDisks = can.clock ? [LOSE_DISK, ...ofAbsence, LOSE_CART] : [LOSE_ANY_DISK];
  const hasHeartbeats = situation.settings.failure_detection === 'gossip';
  const showsGossip = hasHeartbeats && memberCount(situation) > 1 && pictures;
  return [
    ...(powerCuts?.server ? [STOP_SERVER] : []),
    ...(mayKill ? [KILL] : []),
    ...(mayKill && showsGossip ? [SILENT_FAILURE] : []),
    ...(refusingFaults.length === 0 ? ofWholeRing : []),
    // A shop of an earlier release has no capacity.
    ...(can.setTraffic && situation.report.load ? [SERVE_RUSH] : []),
    ...(!can.setTraffic && (mayGrow || !mayKill) ? [ADD_NODES] : []),
    ...(mayKill ? ofDisks : []),
    ...(can.openShopOf ? [EVERY_TENTH] : []),
    ...(pictures?.liveWrite ? [LIVE_WRITE] : []),
  ];
}
